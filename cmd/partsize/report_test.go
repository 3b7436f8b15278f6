package main

import (
	"encoding/csv"
	"fmt"
	"html"
	"maps"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// handedOver is a question whose answer leaves Partsize as a report, a link or a CSV.
type handedOver struct {
	command, service, file string
	today, change          map[string]string
}

func (q handedOver) arguments() string {
	pairs := func(settings map[string]string) (text string) {
		for _, key := range slices.Sorted(maps.Keys(settings)) {
			text += " " + key + "=" + settings[key]
		}
		return text
	}
	line := q.service + " " + q.file + pairs(q.today)
	if q.change != nil {
		line += " --with" + pairs(q.change)
	}
	return line
}

// cost returns brokers × disk × price, with some settings on top of today's.
func (q handedOver) cost(t *testing.T, changes ...map[string]string) float64 {
	s := maps.Clone(q.today)
	for _, change := range changes {
		maps.Copy(s, change)
	}
	disk, err := units.ParseBytes(s["disk"])
	require.NoError(t, err)
	brokers, _ := strconv.ParseFloat(s["brokers"], 64)
	price, _ := strconv.ParseFloat(s["disk.price"], 64)
	total := brokers * float64(disk) / float64(units.GiB) * price
	if total >= 100 { // it has no cents
		return math.Round(total)
	}
	return total
}

// handedOverForms are a command, its input and its change.
var handedOverForms = []string{
	"size plan", "cluster table", "simulate one", "cluster growth", "check growth msk", "cluster growth aiven",
	"compare table hardware", "compare one hardware", "compare growth hardware", "compare growth msk hardware", "compare endless", "compare dashboard load",
}

func drawHandedOver(t *testing.T, seed uint64) handedOver {
	r := rand.New(rand.NewPCG(seed, 182))
	pick := func(values ...int) int { return values[r.IntN(len(values))] }
	form := strings.Fields(handedOverForms[seed%uint64(len(handedOverForms))])
	brokers, size, days := pick(3, 6, 9), pick(1000, 2000, 4000), pick(2, 3, 7)
	rate := float64(size*brokers*pick(50, 70, 90, 110)) / 100 / 3 / float64(days) / 86.4 // MB/s that fill this share of the disks
	q := handedOver{command: form[0], today: map[string]string{"brokers": fmt.Sprint(brokers), "disk": fmt.Sprintf("%dGiB", size), "replicas": "3"}}
	if !slices.Contains(form, "aiven") {
		q.today["disk.price"] = fmt.Sprintf("0.%d", pick(1, 125, 25))
	}
	for _, word := range form[1:] {
		switch word {
		case "plan", "one":
			maps.Copy(q.today, map[string]string{"throughput": fmt.Sprintf("%.1fMB/s", rate), "partitions": fmt.Sprint(4 * brokers), "retention": fmt.Sprintf("%dd", days)})
		case "table":
			q.file = fileWith(t, "topics.csv", fmt.Sprintf("topic,partitions,retention,throughput\nclicks,%[1]d,%[2]dd,%.2[3]fMB/s\norders,%[1]d,%[2]dd,%.2[4]fMB/s\n", 2*brokers, days, 0.7*rate, 0.3*rate))
			q.today["growth"], q.today["horizon"] = fmt.Sprintf("%d%%/year", pick(30, 60)), "1y"
		case "dashboard":
			q.today["disk.used"], q.today["retention"] = fmt.Sprintf("%d%%", pick(45, 62, 70)), "7d"
		case "growth", "endless":
			q.today["disk.used"], q.today["disk.growth"] = fmt.Sprintf("%d%%", pick(45, 62, 70)), fmt.Sprintf("%dGiB/day", size*pick(3, 6, 10)/1000)
		case "msk", "aiven":
			q.service = "--service " + word
		case "hardware":
			q.change = []map[string]string{{"disk": fmt.Sprintf("%dGiB", size+200)}, {"disk": fmt.Sprintf("%dGiB", 4*size)}, {"brokers": fmt.Sprint(brokers + 3)}}[r.IntN(3)]
		case "load":
			q.change = map[string]string{"throughput": fmt.Sprintf("%dx", pick(2, 3, 4)), "for": fmt.Sprintf("%dd", pick(1, 2, 4))}
		}
	}
	switch form[1] {
	case "plan":
		delete(q.today, "disk")
	case "endless":
		q.today["retention"], q.change = "forever", map[string]string{"retention": fmt.Sprintf("%dd", pick(20, 45))}
	}
	return q
}

var (
	linkOfReport     = regexp.MustCompile(`https://[^\s)]*#[^\s)]+`)
	reportMarkup     = regexp.MustCompile("[*`\\\\]")
	reportFigure     = regexp.MustCompile(`\d[\d,.]* (?:%|[kMGTP]i?B\b|days?|hours?|years?|brokers)|\d[\d,]*\.\d\d\b`)
	reportAmount     = regexp.MustCompile(`\d[\d,]*(?:\.\d\d)?\b`)
	deadlineOfExport = regexp.MustCompile(`^Without the change, a disk (is full after \d+ days) at the observed growth\.\n`)
	printedSolved    = regexp.MustCompile(`needs ([\d,.]+) (\w+)`)
)

// wordsOfReport returns Markdown without its links and its markup.
func wordsOfReport(markdown string) string {
	return strings.Join(strings.Fields(reportMarkup.ReplaceAllString(html.UnescapeString(linkOfReport.ReplaceAllString(markdown, "")), "")), " ")
}

func assertHasAmount(t *testing.T, text string, want float64, what string) {
	t.Helper()
	assert.True(t, slices.ContainsFunc(reportAmount.FindAllString(text, -1), func(found string) bool {
		amount, _ := strconv.ParseFloat(strings.ReplaceAll(found, ",", ""), 64)
		return math.Abs(amount-math.Abs(want)) <= 0.02
	}), "%s is %.2f, but the text is:\n%s", what, want, text)
}

// Whoever approves an answer sees only what was handed over, so that must be the answer on the screen.
func TestWhatIsHandedOverIsTheAnswerOnTheScreen(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(1, 4) * len(handedOverForms)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			q := drawHandedOver(t, seed)
			line := q.command + " " + q.arguments()
			t.Log(line)
			b := briefOf(t, line)
			exit, report, stderr := runIn(t, strings.Fields(line+" --format md")...)
			require.Equal(t, map[bool]int{true: exitFinding, false: exitDone}[b.Status == answer.StatusFails], exit, stderr)
			assertReportHasTheScreen(t, wordsOfReport(report), b)
			assertLinkOpensTheAnswer(t, report, b)
			assertReportHasTheCosts(t, wordsOfReport(report), q, b)
			switch q.command {
			case "compare":
				assert.Equal(t, report, outputIn(t, nil, "export "+q.arguments()+" --format md"))
				assertReportHasTheExport(t, report, q)
			case "cluster":
				assert.Equal(t, report, outputIn(t, nil, "export "+q.arguments()+" --format cluster-md"))
				assertCSVStartsToday(t, outputIn(t, nil, line+" --format csv"), b)
			}
		})
	}
}

func assertReportHasTheScreen(t *testing.T, report string, b answer.Brief) {
	for _, figure := range reportFigure.FindAllString(wordsOfReport(b.Headline+" "+b.Cause), -1) {
		assert.Contains(t, report, figure)
	}
	for _, fix := range b.Fixes {
		assert.Contains(t, report, fix.Caution)
	}
}

func assertLinkOpensTheAnswer(t *testing.T, report string, b answer.Brief) {
	link := linkOfReport.FindString(report)
	require.NotEmpty(t, link, report)
	card := wordsOfReport(outputIn(t, nil, "render "+link+" --format md --image a.svg"))
	for _, figure := range reportFigure.FindAllString(b.Headline, -1) {
		assert.Contains(t, card, figure)
	}
}

func assertReportHasTheCosts(t *testing.T, report string, q handedOver, b answer.Brief) {
	if q.today["disk.price"] == "" {
		assert.NotContains(t, report, "Cost:")
		return
	}
	if solved := printedSolved.FindStringSubmatch(b.Headline); q.today["disk"] == "" {
		assertHasAmount(t, report, q.cost(t, map[string]string{"disk": strings.ReplaceAll(solved[1], ",", "") + solved[2]}), "the cost of the printed size")
		return
	}
	today := q.cost(t)
	assertHasAmount(t, report, today, "today's cost")
	if changed := q.cost(t, q.change); changed != today {
		for _, text := range []string{report, b.Headline + b.Cause} {
			assertHasAmount(t, text, today, "today's cost")
			assertHasAmount(t, text, changed, "the new cost")
			assertHasAmount(t, text, changed-today, "the difference")
		}
	}
	for _, fix := range b.Fixes {
		if key, value, _ := strings.Cut(fix.Settings[0], "="); key == "disk" || key == "brokers" {
			assertHasAmount(t, report, q.cost(t, q.change, map[string]string{key: value})-today, "the extra cost of "+fix.Settings[0])
		}
	}
}

func assertReportHasTheExport(t *testing.T, report string, q handedOver) {
	_, script, stderr := runIn(t, strings.Fields("export "+q.arguments())...)
	if script == "" {
		assert.NotContains(t, report, "```")
		return
	}
	if strings.HasPrefix(script, "#!") {
		assert.NotContains(t, report, "```")
		for _, row := range regexp.MustCompile(`(?m)^#   (.*)$`).FindAllStringSubmatch(script, -1) {
			assert.Contains(t, wordsOfReport(report), wordsOfReport(regexp.MustCompile(`  +`).ReplaceAllString(row[1], " | ")))
		}
	} else {
		assert.Contains(t, report, "```sh\n"+script+"```")
	}
	for line := range strings.Lines(stderr) {
		warning := strings.TrimPrefix(line, "partsize: warning: ")
		if date := deadlineOfExport.FindStringSubmatch(warning); date != nil { // the report has it at its top
			warning = date[1]
		}
		assert.Contains(t, wordsOfReport(report), wordsOfReport(warning))
	}
}

func assertCSVStartsToday(t *testing.T, table string, b answer.Brief) {
	rows, err := csv.NewReader(strings.NewReader(table)).ReadAll()
	require.NoError(t, err)
	if bar := b.Bars[0]; bar.Used > 0 {
		first, _ := strconv.ParseFloat(rows[1][slices.Index(rows[0], "high")], 64)
		assert.InDelta(t, float64(bar.Used), first, 0.03*float64(bar.Size))
	}
}

const endlessCluster = "brokers=4 disk=3TB replicas=3 disk.used=62% disk.growth=18GB/day retention=forever disk.price=0.08"

// rowWith returns the row of a table that starts with a label.
func rowWith(t *testing.T, report, label string) string {
	for line := range strings.Lines(report) {
		if strings.HasPrefix(line, "| "+label) {
			return line
		}
	}
	require.Fail(t, "no row "+label, report)
	return ""
}

func TestGuardsAReportNamesALossWhereverItIsOffered(t *testing.T) {
	t.Parallel()
	const topic = "throughput=50MB/s retention=3d partitions=24 brokers=6 replicas=3 disk=4TB"
	cut := outputIn(t, nil, "compare "+endlessCluster+" --with retention=45d --format md")
	assert.Contains(t, rowWith(t, cut, "**This change"), "**deletes records,**")
	assert.Contains(t, cut, "Never shorten an internal")
	assert.NotContains(t, rowWith(t, cut, "15 brokers"), "deletes")
	assert.Contains(t, rowWith(t, outputIn(t, nil, "simulate "+topic+" --format md"), "Keep the records"), "**deletes records**")

	purchase := outputIn(t, nil, "compare "+topic+" --with disk=9TB --format md")
	assert.NotContains(t, rowWith(t, purchase, "**This change"), "deletes")
	assert.Contains(t, rowWith(t, purchase, "Keep the records"), "**deletes records**")
	assert.Contains(t, purchase, "Disks of 8.14 TB", "the smallest purchase that fits")
	assert.NotContains(t, purchase, "Disks of 9 TB", "that is the change itself")
}

func TestAReportHasAlternativesOnlyIfTodaysDisksDoNotSuffice(t *testing.T) {
	t.Parallel()
	report := outputIn(t, nil, "compare "+endlessCluster+" --with disk=11TB --format md")
	assert.Contains(t, report, "and is full after 63 days")
	assert.Regexp(t, `\+2,459 .*plus 11 brokers, not priced`, rowWith(t, report, "15 brokers"))
	assert.NotContains(t, report, "remote.storage")

	report = outputIn(t, nil, "compare brokers=4 disk=3TB replicas=3 disk.used=62% --with disk=4TB --format md")
	assert.Contains(t, report, "The fullest disk reaches 62 % today.")
	assert.Len(t, tableOf(report, "Option"), 2)
	assert.NotContains(t, report, "## Commands")
}

func TestAReportSaysWhyALoadNeedsNewDisks(t *testing.T) {
	t.Parallel()
	const sale = "compare brokers=6 disk=4TB disk.used=2TB replicas=3 retention=7d disk.price=0.08 --format md --with disk=5.5TB throughput=3x "
	report := outputIn(t, nil, sale+"for=4d") // 2 TB + 2 × 4/7 × 2 TB on each disk
	assert.Contains(t, rowWith(t, report, "Without the new disks"), "107 %")
	assert.Regexp(t, `\| (11\.9\d|12\.0\d) TB`, rowWith(t, report, "Stored data"))
	assert.Contains(t, rowWith(t, report, "Temporary load"), "+ 2.2")
	assert.Contains(t, rowWith(t, report, "9 brokers"), "+894 ")
	assert.NotContains(t, outputIn(t, nil, sale+"for=1d"), "Without the new disks")
}

func TestAReportHasALinkOrSaysWhyNot(t *testing.T) {
	const topic = "simulate throughput=5MB/s retention=3d --format md "
	t.Setenv("PARTSIZE_SITE", "https://example.org/p")
	secret := fileWith(t, "server.properties", "log.retention.hours=24\nssl.key.password=hunter2\n")
	for _, line := range []string{
		topic + secret, "compare throughput=5MB/s retention=7d --with retention=3d --format md",
		"check --service all retention.bytes=50GiB partitions=36 storage=2TB --format md",
	} {
		report := outputIn(t, nil, line)
		assert.Regexp(t, `\(https://example.org/p/#v=1\S+\) .* holds every topic's name and figures`, report, line)
		assert.NotContains(t, report, "hunter2")
	}
	for line, reason := range map[string]string{
		"cluster brokers=3 disk=1TB throughput=1MB/s partitions=6 add_dir=/b --format md": "add_dir",
		"scan " + repository + "/docs/examples/snapshot.json --format md":                 "a scan",
	} {
		report := outputIn(t, nil, line)
		assert.Contains(t, report, "This report has no link, because a link cannot hold "+reason)
		assert.NotContains(t, report, "#v=1")
	}
}

func TestInputStaysTextInAReport(t *testing.T) {
	t.Parallel()
	const dir = "/<b>|`x`[a](http://b)*c*"
	report := outputIn(t, nil, "cluster brokers=2 disk=1TB throughput=9MB/s partitions=6 log.dirs=/a,"+dir+" add_dir=/d --format md")
	assert.Contains(t, report, "&lt;b&gt;\\|\\`x\\`\\[a\\](http&#58;//b)\\*c\\*")
	assert.NotContains(t, report, "<b>")
}
