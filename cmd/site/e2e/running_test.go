package e2e

import (
	"fmt"
	"math/rand/v2"
	"net/url"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	runningLink  = "#v=1&view=running"
	exampleFile  = "docs/examples/snapshot.json"
	measuredFile = "app/internal/engine/testdata/running-cluster-a."
)

func projectFile(t testing.TB, path string) string {
	data, err := os.ReadFile("../../../" + path)
	require.NoError(t, err)
	return string(data)
}

// A running cluster whose throughput nobody knows needs only the output of two tools.
func TestJobRunningClusterWithoutAThroughput(t *testing.T) {
	detail(t)
	p := showPasted(t, projectFile(t, measuredFile+"topics.txt")+projectFile(t, measuredFile+"log-dirs.txt"))
	p.pressOn("#sentence + .ask #each-disk", "2TB"+kb.Enter)
	p.waitText("#sentence", "93 % full")
	p.waitValue(whatIf("each.disk"), "2TB")
	assert.Contains(t, p.text("#sentence"), "ledger has no retention limit")
	assert.Equal(t, 3, p.count("#running-topics tbody tr"))
	assert.NotRegexp(t, `never full|Not full|\b0 B/s`, p.text("main"))

	for topic, rate := range map[string]string{"orders": "1.79MB/s", "clicks": "4.86MB/s", "ledger": "350kB/s"} {
		p.set(`[name="what-if:`+topic+`:topic.produce"]`, rate)
	}
	p.waitText("#sentence", "fills up in 4 to 5 d")
	p.waitFor("#running-chart svg")
	assert.True(t, strings.HasSuffix(p.url(), runningLink+"&files=own"))
}

func TestWayOutOfAFullDisk(t *testing.T) {
	detail(t)
	p := visit(t, runningLink)
	p.waitFor("#running-is-example")
	p.drop("stopped.json", projectFile(t, "docs/examples/stopped.json"), "broker-1.txt", projectFile(t, "docs/examples/broker-1.txt"))
	p.waitText("#way-out", "Stop automatic restarts")
	assert.NotContains(t, p.text("main"), "rm -r")
	p.click("#free-space")
	p.set("#free-amount", "1GiB")
	p.waitText("#running-free .way-out", "follower of orders-0")
}

func TestRunningCluster(t *testing.T) {
	detail(t)
	p := visit(t, "")
	p.run(recordExports)
	p.click("#running a + a")
	p.waitFor("#running-chart svg")
	p.waitFor("#running-is-example")
	assert.Contains(t, p.text("#sentence"), "fills up in 3 to 6 d")
	p.unfold("running-free")
	start := p.export("#running-free .opt > div > .way-out > li:nth-child(2) .cmd button")
	assert.Contains(t, start, "--execute")
	assert.NotContains(t, start, "--verify", "each step is copied alone")

	p.click(`[data-act=select-dir][data-value="/data/a on broker 1"]`)
	p.waitText("#h-time", "/data/a on broker 1")
	p.waitValue("#free-dir", "/data/a on broker 1")
	p.set("#free-amount", "much")
	p.waitFor("#free-amount-err")
	p.set("#free-amount", "100GiB")
	p.set("#topic-filter", "refund")
	p.wait(`$$("#running-topics tbody tr").length === 1`)
	p.set("#topic-filter", "")
	p.click("#more-topics")
	p.wait(`$$("#running-topics tbody tr").length === 10`)

	// Only a report or a card can be sent, and nothing is stored.
	p.click("#share")
	p.waitFor("#share-preview")
	assert.Contains(t, p.text("#share-no-link"), "A link cannot hold a snapshot")
	assert.Zero(t, p.count("#share-link, #share-frame, #share-element"))
	assert.Contains(t, p.export("#share-report-copy"), "To free 100 GiB in /data/a on broker 1")
	p.press(kb.Escape)
	assert.True(t, strings.HasSuffix(p.url(), runningLink))
	assert.NotContains(t, eval[string](p, `JSON.stringify([localStorage, sessionStorage, await indexedDB.databases()])`), "orders")
	newTab(t).load(p.url()).waitFor("#running-is-example")

	p.click("#check-services")
	p.waitText("#running-services", "Confluent Cloud")
	p.press(kb.Escape)
	p.click("#running-clear")
	p.waitFor("#running-example")
	p.click("#undo")
	p.waitFor("#running-is-example")
}

// whatIf returns the selector of the field of a what-if.
func whatIf(key string) string { return `[name="what-if:` + key + `"]` }

func TestJobWhatIfOnTheExample(t *testing.T) {
	detail(t)
	p := newTab(t).resize(1440, 900).load(siteURL() + runningLink)
	p.waitFor("#running-chart")
	assert.LessOrEqual(t, eval[int](p, `document.documentElement.scrollHeight`), 2200)

	p.typeOver(whatIf("orders:retention.ms"), "3")
	p.waitText(reading, "3d")
	p.press("d")
	p.waitText("#what-if", "Full in 7 to 12 d, instead of 3 to 6 d")
	p.assertStillTyping("3d")
	p.run(`$("#running-findings").scrollIntoView()`)
	assert.Zero(t, eval[int](p, `Math.round($("#what-if").getBoundingClientRect().top)`), "the effect stays in view")
	assert.Contains(t, p.text("#sentence"), "(what-if): At risk: /data/a on broker 2 drops from 82 % to about 59 %, but it still fills up in 7 to 12 d")
	assert.Contains(t, p.text("#running-chart"), "As measured")
	assert.Contains(t, p.text("#findings .alarm"), "Permanently lost")
	assert.NotContains(t, p.text("main"), "--alter", "nobody has asked for a command that deletes")
	p.click("#free-space")
	p.waitText("#running-free .change", "--add-config retention.ms=259200000")
	assert.Contains(t, p.text("#running-free .change"), "This restores the old setting")

	p.typeOver(whatIf("2:/data/a:disk"), "8TiB")
	p.waitText("#running-dirs .vol", "Full in 63 to 97 d")
	p.assertStillTyping("8TiB")
	p.click("#what-if-reset")
	p.waitGone("#what-if")
	p.waitValue(whatIf("orders:retention.ms"), "7 d")

	p.click("#running-free .try")
	p.waitText("#what-if", "Full in 4 to 8 d, instead of 3 to 6 d")
	p.waitText("#running-free .change", "kafka-reassign-partitions.sh")
}

// People have df, du or the listing of one partition when the alert fires.
func TestJobPartialFiles(t *testing.T) {
	detail(t)
	const partial = "app/internal/engine/testdata/"
	p := showPasted(t, projectFile(t, partial+"df-and-du-a.txt"))
	p.waitText("#sentence", "88 % full")
	p.drop("du.txt", projectFile(t, partial+"df-and-du-a.du.txt"))
	p.waitText("#running-topics", "815 GiB")
	assert.Contains(t, p.text("#sentence[data-verdict=unknown]"), "88 % full")
	p.unfold("running-assumed")
	assert.Contains(t, p.text("#other-gaps"), "collect.sh")
	assert.Equal(t, 1, p.count(".script"))
	p.pressOn("#cluster-produce", "5MB/s"+kb.Enter)
	p.waitText("#running-topics tfoot", "B/s")

	p.pressOn("#running-clear", kb.Enter)
	p.waitFocus("#running-text")
	p.pasteAt("#running-text", projectFile(t, partial+"scan-refuses-partition-listing-a.txt"))
	p.click("#way-back") // one partition opens its log
	p.waitText("#running-topics", "orders")
	assert.Contains(t, p.text("#running-dirs"), "1.25 GiB")
	p.waitFor("#sentence[data-verdict=unknown]")
}

func TestSnapshotOpensFromAnyView(t *testing.T) {
	detail(t)
	p := visit(t, defaults)
	snapshot := projectFile(t, exampleFile)
	p.drop("cluster.json", snapshot[:len(snapshot)/2])
	p.waitText("#notices", "the snapshot is damaged")
	p.drop("cluster.json", snapshot)
	p.waitText("#sentence", "was 82 % full on 13 Oct 2026")
	p.unfold("running-findings")
	p.waitFor("#running-findings .old-snapshot .cmd")

	// A file that cannot be read costs only itself.
	p.drop("notes.txt", "hello")
	p.waitText("#outputs .skipped", "notes.txt")
	assert.Contains(t, p.text("#sentence"), "was 82 % full")
	p.waitFor("#input-fold .ic")
	p.click("#input-fold")
	p.click("#outputs .skipped .remove")
	p.waitGone("#outputs .skipped")
}

// largeSnapshot returns a snapshot of 12 brokers and topics of three partitions, of which no two are alike.
func largeSnapshot(count int) string {
	const now, day, recordBytes = 1791900600000, 86_400_000, 1000
	random := rand.New(rand.NewPCG(1, 2))
	var brokers, topics []string
	for id := range 12 {
		brokers = append(brokers, fmt.Sprintf(`{"id":%d,"state":"running","address":"kafka-%[1]d:9092",
			"log_dirs":[{"path":"/data","total_bytes":400000000000000,"usable_bytes":200000000000000}]}`, id))
	}
	for i := range count {
		retention := []int64{day / 24, day, 3 * day, 7 * day, 30 * day}[i%5]
		perSecond := 1 + random.Int64N(2<<random.IntN(8))
		var partitions []string
		for id := range 3 {
			age := retention + random.Int64N(retention/20)
			records, first := perSecond*age/1000, (3*i+id)%10
			reading := func(secondsAgo int64) string {
				n := records - secondsAgo*perSecond
				return fmt.Sprintf("[%d,1000,%d,%[2]d,%d]", now-1000*secondsAgo, 1000+n, n*recordBytes)
			}
			partitions = append(partitions, fmt.Sprintf(`{"id":%d,"leader":%d,"replicas":[%[2]d,%d,%d],"isr":[%[2]d,%d,%d],`+
				`"logs":[{"broker":%[2]d,"bytes":%[5]d},{"broker":%[3]d,"bytes":%[5]d},{"broker":%[4]d,"bytes":%[5]d}],`+
				`"readings":[%s,%s,%s],"max_timestamp":[%d,%d],"lookups":[[0,1000,%d]]}`,
				id, first, first+1, first+2, records*recordBytes, reading(10), reading(5), reading(0), 999+records, now, now-age))
		}
		topics = append(topics, fmt.Sprintf(`{"name":"topic-%d","partition_count":3,"config":{"retention.ms":"%d"},"partitions":[%s]}`,
			i, retention, strings.Join(partitions, ",")))
	}
	return fmt.Sprintf(`{"format":"partsize-snapshot/1","taken_at_ms":%d,"brokers":[%s],"topics":[%s]}`,
		now, strings.Join(brokers, ","), strings.Join(topics, ","))
}

func TestLargeSnapshot(t *testing.T) {
	exhaustive(t)
	p := visit(t, runningLink)
	p.drop("large.json", largeSnapshot(5000))
	p.waitText("#running-topics tfoot", "5000 topics in all")
	p.waitFor("#running-chart")
	assert.Less(t, p.count("main *"), 1500)
	p.click("#more-topics")
	p.wait(`$$("#running-topics tbody tr").length === 57`)
}

func TestRunningClusterIsEscaped(t *testing.T) {
	exhaustive(t)
	p := visit(t, runningLink)
	for _, text := range hostile {
		quoted := quoteJSON(text)
		p.drop(url.PathEscape(text)+text, strings.NewReplacer(`"orders"`, quoted, `"/data/a"`, `"/`+quoted[1:], `"warehouse"`, quoted).Replace(projectFile(t, exampleFile)))
		p.waitFor("#running-chart, #notices .bad")
		p.openDetails()
		p.assertEscaped(text, "a snapshot")
		p.click("#running-clear")
		p.waitFor("#running-example")
	}
}

// BenchmarkLargeSnapshot reports when the sizes and the forecast of 5,000 topics appear, and the longest blocked time.
func BenchmarkLargeSnapshot(b *testing.B) {
	p := benchTab(b).load(serve(b).url + runningLink)
	p.waitInstalled()
	p.run(`window.large = new File([` + quote(largeSnapshot(5000)) + `], "large.json")`)
	p.run(`observed.longestTask = 0; window.dropped = performance.now();
		const dataTransfer = new DataTransfer();
		dataTransfer.items.add(large);
		$("main").dispatchEvent(new DragEvent("drop", {dataTransfer, bubbles: true, cancelable: true}))`)
	for _, stage := range [][2]string{{"sizes-ms", "#running-dirs"}, {"forecast-ms", "#running-chart"}} {
		p.until(`textOf("#running-topics tfoot")?.includes("5000 topics") && $("` + stage[1] + `")`) // and not the example
		b.ReportMetric(eval[float64](p, `performance.now() - dropped`), stage[0])
	}
	b.ReportMetric(eval[float64](p, `observed.longestTask`), "blocked-ms")
}

// BenchmarkWhatIf reports the time from a new retention to its effect, in a cluster of 500 topics.
func BenchmarkWhatIf(b *testing.B) {
	p := benchTab(b).load(serve(b).url + runningLink)
	p.waitInstalled()
	p.drop("large.json", largeSnapshot(500))
	p.waitText("#running-topics tfoot", "500 topics in all")
	p.waitFor("#running-chart")
	samples := evalBody[[]float64](p, changeAndWait+`
		const samples = [];
		for (let i = 0; i < 9; i++) {
			const start = performance.now();
			setValue($('#running-topics [name$=":retention.ms"]'), (9 - i) + "d");
			while (!textOf("#sentence").includes("=" + (9 - i) + "d")) await nextFrame();
			samples.push(performance.now() - start);
			await whenIdle();
		}
		return samples`)
	b.ReportMetric(percentile(samples, 50), "median-ms")
}
