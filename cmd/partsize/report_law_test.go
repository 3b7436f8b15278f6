package main

import (
	"fmt"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// reported is a question with a report. A change has a part that needs room and a remedy, and either may be "". A plan has neither.
type reported struct {
	today, rest, remedy string
	volumes             int // by which the setting disk is multiplied, or 0 if it is the total of a broker
	usedPercent         int // as it was typed, or 0
}

func (q reported) with(change ...string) string {
	if all := strings.TrimSpace(strings.Join(change, " ")); all != "" {
		return "compare " + q.today + " --with " + all
	}
	return "cluster " + q.today
}

// reportedForms are an input and its change.
var reportedForms = []string{
	"plan", "dashboard purchase", "growth purchase", "dashboard sale cut", "table raise purchase", "msk purchase", "snapshot purchase", "listing purchase",
	"dashboard", "dashboard sale", "table", "aiven purchase", "dashboard topic purchase", "snapshot cut", "listing", "growth", "plan purchase", "table raise",
}

func drawReported(t *testing.T, seed uint64) (q reported) {
	r := rand.New(rand.NewPCG(seed, 193))
	pick := func(values ...int) int { return values[r.IntN(len(values))] }
	form := strings.Fields(reportedForms[seed%uint64(len(reportedForms))])
	brokers, size, days, used := pick(3, 6), pick(1000, 2000, 4000), pick(4, 7), pick(62, 70, 77, 85)
	hardware := fmt.Sprintf("brokers=%d disk=%dGB", brokers, size)
	total := float64(brokers * size)
	switch disks := pick(1, 2, 4); {
	case disks == 1 || !slices.Contains([]string{"plan", "dashboard", "growth", "table"}, form[0]):
	case r.IntN(2) == 0:
		hardware += fmt.Sprintf(" log.dirs=%d", disks)
	default:
		q.volumes, total = disks, total*float64(disks)
		hardware += fmt.Sprintf(" volumes=%d", disks)
	}
	purchase, topic := fmt.Sprintf("disk=%dGB", size*pick(3, 4)/2), ""
	dashboard := fmt.Sprintf("replicas=3 retention=%dd disk.used=%d%%", days, used)
	switch form[0] {
	case "plan":
		q.today = fmt.Sprintf("%s replicas=3 retention=%dd partitions=%d throughput=%.1fMB/s", hardware, days, 8*brokers, total*0.9/3/float64(days)/86.4)
	case "table":
		const table = "topic,partitions,replicas,retention,size\nclicks,%[1]d,3,%[2]dd,%.0[3]fGB\norders,%[1]d,3,%[2]dd,%.0[4]fGB\n"
		q.today = fileWith(t, "topics.csv", fmt.Sprintf(table, 8*brokers, days, total*float64(used)*0.007, total*float64(used)*0.003)) + " today=steady-state " + hardware
	case "dashboard":
		q.today, q.usedPercent = hardware+" today=steady-state "+dashboard, used
	case "growth":
		q.today, q.usedPercent = fmt.Sprintf("%s %s disk.growth=%dGB/day", hardware, dashboard, pick(1, 2)), used
	case "msk":
		q.today, q.usedPercent = fmt.Sprintf("--service msk brokers=%d disk=%dGiB %s disk.growth=1GiB/day", brokers, size, dashboard), used
		purchase = fmt.Sprintf("disk=%dGiB", 2*size)
	case "aiven":
		q.today, q.usedPercent = fmt.Sprintf("--service aiven brokers=3 storage=1200GiB %s disk.growth=300MiB/day", dashboard), used
		purchase = "storage=2400GiB"
	case "snapshot":
		q.today, purchase, topic = repository+"/docs/examples/snapshot.json", fmt.Sprintf("disk=%dTiB", pick(6, 8)), "orders:"
	case "listing":
		q.today, purchase = repository+"/docs/examples/kafka-2.txt", fmt.Sprintf("disk=%dGiB", pick(55, 80))
	}
	q.today += " disk.price=0.08" + []string{"", "EUR", "USD broker.price=400"}[r.IntN(3)]
	for _, word := range form[1:] {
		switch word {
		case "purchase":
			q.remedy = purchase
		case "cut":
			q.remedy = fmt.Sprintf("%sretention=%dd", topic, pick(2, 3))
		case "sale":
			q.rest = fmt.Sprintf("throughput=%dx for=%dd", pick(2, 3), pick(2, 3))
		case "raise":
			q.rest = fmt.Sprintf("retention=%dd", days+2)
		case "topic":
			q.rest = fmt.Sprintf("fraud:throughput=%.1fMB/s fraud:retention=3d fraud:partitions=%d fraud:replicas=3", total*0.2/9/86.4, 8*brokers)
		}
	}
	return q
}

// tableOf returns the rows of the table whose header starts with a word, each by the words of that header. Their markup is removed.
func tableOf(report, first string) (rows []map[string]string) {
	cells := func(line string) []string { return strings.Split(strings.Trim(strings.TrimSpace(line), "|"), "|") }
	_, table, found := strings.Cut(report, "\n| "+first+" |")
	if !found {
		return nil
	}
	table, _, _ = strings.Cut(first+" |"+table, "\n\n")
	lines := strings.Split(table, "\n")
	for _, line := range lines[2:] {
		row := map[string]string{}
		for i, cell := range cells(line) {
			name, _, _ := strings.Cut(strings.TrimSpace(cells(lines[0])[i]), " within ")
			row[name] = wordsOfReport(cell)
		}
		rows = append(rows, row)
	}
	return rows
}

var (
	numberInCell = regexp.MustCompile(`\d[\d,]*(?:\.\d+)?`)
	sizeInCell   = regexp.MustCompile(`^(?:\+ )?([\d,.]+) (\w+)`)
)

func numberIn(t *testing.T, cell string) float64 {
	n, err := strconv.ParseFloat(strings.ReplaceAll(numberInCell.FindString(cell), ",", ""), 64)
	require.NoError(t, err, cell)
	return n
}

// sizeIn returns the size that a cell starts with, and the value of its last digit.
func sizeIn(t *testing.T, cell string) (size, digit float64) {
	parts := sizeInCell.FindStringSubmatch(cell)
	require.NotNil(t, parts, "%q is no size, or a negative one", cell)
	unit, err := units.ParseBytes("1" + parts[2])
	require.NoError(t, err)
	digit = float64(unit)
	if _, decimals, found := strings.Cut(parts[1], "."); found {
		for range decimals {
			digit /= 10
		}
	}
	return numberIn(t, parts[1]) * float64(unit), digit
}

func assertSumAddsUp(t *testing.T, report string) {
	rows := tableOf(report, "Item")
	require.NotEmpty(t, rows, report)
	var sum, slack float64
	for i, row := range rows {
		cell, isNegative := strings.CutPrefix(row["Size"], "- ")
		size, digit := sizeIn(t, cell)
		switch isTerm := i == 0 || strings.HasPrefix(cell, "+"); {
		case isNegative:
			assert.Regexp(t, `(?i)delet|freed|expire`, row["Item"]+row["Note"], "only a deletion is subtracted")
			sum, slack = sum-size, slack+digit/2
		case isTerm:
			sum, slack = sum+size, slack+digit/2
		case strings.Contains(row["Note"], "÷"):
			dividend, its := sizeIn(t, row["Note"])
			_, divisor, _ := strings.Cut(row["Note"], "÷")
			assert.InDelta(t, sum, dividend, slack+its, row["Item"])
			assert.InDelta(t, dividend/numberIn(t, divisor), size, digit, row["Item"])
			sum, slack = size, digit/2
		default:
			assert.InDelta(t, sum, size, slack, row["Item"])
			sum, slack = size, digit/2
		}
	}
}

// optionWords turn the label of an option into its settings, as a reader would.
var optionWords = []struct {
	label   *regexp.Regexp
	setting string
}{
	{regexp.MustCompile(`(?i)^(\d+) brokers.*`), "brokers=$1"},
	{regexp.MustCompile(`(?i)^(?:disks of|disk size) ([\d.]+) (\w+).*`), "disk=$1$2"},
	{regexp.MustCompile(`(?i)^storage of ([\d.]+) (\w+).*`), "storage=$1$2"},
	{regexp.MustCompile(`(?i)^balanced replicas`), "placement=balanced"},
	{regexp.MustCompile(`(?i)^keep the records for (\d+) ([dh]).*`), "retention=$1$2"},
	{regexp.MustCompile(`(?i)^keep (\S+) for (\d+) ([dh]).*`), "$1:retention=$2$3"},
	{regexp.MustCompile(`(?i)^retention size \(per partition\) of (\S+) ([\d.]+) (\w+)`), "$1:retention.bytes=$2$3"},
	{regexp.MustCompile(`(?i)^([\d.]+) times the throughput$`), "throughput=${1}x"},
	{regexp.MustCompile(`(?i)^end the load after (\d+) ([dh]).*`), "for=$1$2"},
	{regexp.MustCompile(`^restore the old retention when it fits again$`), "restore=auto"},
	{regexp.MustCompile(`(?i)^segment size ([\d.]+) (\w+)`), "segment.bytes=$1$2"},
	{regexp.MustCompile(`(?i)^segment roll time (\d+) (d|h|min).*`), "segment.ms=$1$2"},
}

var (
	severalDisks = regexp.MustCompile(`^(\d+) disks of ([\d.]+) (\w+) per broker`)
	thousands    = regexp.MustCompile(`(\d),(\d{3})`)
	holdsOnly    = regexp.MustCompile(`for the next (\d+) days only`)
)

func (q reported) settingsOf(t *testing.T, row map[string]string) (settings []string) {
next:
	for words := range strings.SplitSeq(strings.TrimPrefix(row["Option"], "With this change: "), "; ") {
		if parts := severalDisks.FindStringSubmatch(words); parts != nil {
			settings = append(settings, fmt.Sprintf("disk=%.3f%s", numberIn(t, parts[1])*numberIn(t, parts[2])/float64(max(q.volumes, 1)), parts[3]))
			continue
		}
		words = thousands.ReplaceAllString(words, "$1$2")
		for _, known := range optionWords {
			if known.label.MatchString(words) {
				settings = append(settings, known.label.ReplaceAllString(words, known.setting))
				continue next
			}
		}
		require.Fail(t, "unknown option: "+words)
	}
	if days := holdsOnly.FindStringSubmatch(row["Note"]); days != nil {
		settings = append(settings, "horizon="+days[1]+"d")
	}
	return settings
}

// overriding returns some settings without those that others replace, and then the others.
func overriding(settings string, others []string) string {
	kept := slices.DeleteFunc(strings.Fields(settings), func(setting string) bool {
		key, _, _ := strings.Cut(setting, "=")
		return slices.ContainsFunc(others, func(other string) bool { return strings.HasPrefix(other, key+"=") })
	})
	return strings.Join(append(kept, others...), " ")
}

func peakPercent(t *testing.T, command string) (highest float64) {
	for _, bar := range briefOf(t, command).Bars {
		if !bar.Aside && bar.Size > 0 {
			highest = max(highest, 100*float64(bar.Peak)/float64(bar.Size))
		}
	}
	return highest
}

func (q reported) assertOptionsAreTrue(t *testing.T, report string) (fixes int) {
	base := ""
	for _, row := range tableOf(report, "Option") {
		var command string
		switch label := row["Option"]; {
		case label == "No change":
			command = q.with()
		case strings.HasPrefix(label, "Without the "):
			base, command = q.rest, q.with(q.rest)
		case label == "This change":
			command = q.with(q.rest, q.remedy)
		case strings.HasPrefix(label, "With this change: "):
			command, fixes = q.with(overriding(q.rest+" "+q.remedy, q.settingsOf(t, row))), fixes+1
		default:
			command, fixes = q.with(overriding(base, q.settingsOf(t, row))), fixes+1
		}
		shown := numberIn(t, row["Peak"])
		if own := peakPercent(t, command); own < 100 && strings.Contains(row["Note"], "at the upper end") { // an answer that fits is for the mean
			assert.GreaterOrEqual(t, shown+1, own, "%s: %s", row["Option"], command)
		} else {
			assert.InDelta(t, own, shown, max(1, shown/100), "%s: %s", row["Option"], command)
		}
		assert.InDelta(t, 12*numberIn(t, row["Extra per month"]), numberIn(t, row["Extra per year"]), 0.001, row["Option"])
	}
	return fixes
}

var (
	notProse   = regexp.MustCompile(`(?s)\n## Commands\n.*?\n## |\(https://\S+\)|` + "`[^`]*`")
	keyInProse = regexp.MustCompile(`\b[a-z.]+=\S*|\b(?:disk|retention|segment|log|topic|cleanup|produce)\.[a-z]+`)
	pricedTerm = regexp.MustCompile(`([\d,.]+) (?:GiB|brokers?) × ([\d,.]+)`)
)

// assertCostsCanBeRepeated multiplies the printed amounts by their prices, for each total and for each option.
func assertCostsCanBeRepeated(t *testing.T, report string, pricesBrokers bool) {
	_, line, found := strings.Cut(report, "- Cost per month: ")
	require.True(t, found, report)
	line, _, _ = strings.Cut(line, "\n")
	line, _, _ = strings.Cut(line, ". ")
	var totals []float64
	for calculation := range strings.SplitSeq(line, ", and ") {
		terms, total, _ := strings.Cut(calculation, " = ")
		var sum float64
		for _, term := range pricedTerm.FindAllStringSubmatch(terms, -1) {
			sum += numberIn(t, term[1]) * numberIn(t, term[2])
		}
		assert.InDelta(t, sum, numberIn(t, total), 0.51, calculation)
		totals = append(totals, numberIn(t, total))
	}
	for _, row := range tableOf(report, "Option") {
		disks, brokers, _ := strings.Cut(row["Priced"], "GiB")
		cost := numberIn(t, disks) * 0.08
		if pricesBrokers {
			cost += numberIn(t, brokers) * 400
		}
		assert.InDelta(t, math.Abs(cost-totals[0]), numberIn(t, row["Extra per month"]), 0.51, row)
	}
}

// An approver adds up a report, and picks one of its rows.
func TestEveryRowOfAReportIsTrue(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(len(reportedForms)/2, 3*len(reportedForms))) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			q := drawReported(t, seed)
			line := q.with(q.rest, q.remedy)
			exit, report, stderr := runIn(t, strings.Fields(line+" --format md")...)
			require.NotEqual(t, exitBad, exit, stderr)
			t.Log(line, "\n", linkOfReport.ReplaceAllString(report, ""))

			assert.LessOrEqual(t, utf8.RuneCountInString(report), 30_000)
			assert.NotRegexp(t, `Baseline|Existing data`, report)
			assertSumAddsUp(t, report)
			assertCostsCanBeRepeated(t, report, strings.Contains(line, "broker.price"))
			assert.Empty(t, keyInProse.FindAllString(notProse.ReplaceAllString(report, ""), -1), "an approver sees no key")
			fixes := q.assertOptionsAreTrue(t, report)
			if strings.Contains(report, "**above the limit**") && q.usedPercent > 0 && !strings.Contains(q.today, "aiven") { // it sells only some counts
				assert.Positive(t, fixes, "more brokers are always an alternative")
			}
			if q.usedPercent > 0 && line != q.with() {
				assert.Contains(t, report, fmt.Sprintf("reaches %d %% today", q.usedPercent))
			}
		})
	}
}
