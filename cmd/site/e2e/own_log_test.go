package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	measuredLink = "#v=1&partitions=12&replication.factor=3&topic.size=2.4TB&retention.ms=7d"

	headline   = "#sentence .title"
	todayTotal = "#log-today-total"
	tryTotal   = "#log-try-total"
)

func TestThePictureIsTheEnteredLog(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&partition.size=300MB&oldest.record=6d&retention.ms=2d")
	p.waitText("#log-today", "200 MB past retention")
	assert.Equal(t, "now", p.text(clock))
	assert.InDelta(t, 0, eval[float64](p, `$("#log-today .retention-line").getBBox().x -
		$$("#log-today text").find((label) => /^2\sd old/.test(label.textContent)).getAttribute("x")`), 1)
	assert.Equal(t, 3, p.count("main details"))

	p.follow(measuredLink)
	p.typeOver(tryField("retention.ms"), "3d")
	p.waitText(tryTotal, "66.7 GB in 63 segments; falls to 29.1 GB")
	p.waitText(headline, "The change deletes records")
	whole := eval[float64](p, `+$("#log-at").max`)
	p.click("#log-zoom-in")
	p.wait(fmt.Sprintf(`Math.abs(4 * $("#log-at").max - %f) < 8`, whole))

	p.follow("#v=1&partition.size=50GB&oldest.record=40d&retention.ms=7d")
	p.waitText(todayTotal, "50.0 GB in 47 segments, up to 40 d old")
	p.waitText(sentence, "its deletions cannot be predicted")
	assert.Zero(t, p.count("#log-play, #peak"))

	p.follow("#v=1&oldest.record=6d&retention.ms=1d")
	p.waitText(todayTotal, "in 1 segment, up to 6 d old")
	p.waitText(".pill.today", "Illustration")

	p.follow("#v=1&partition.size=30GB&cleanup.policy=compact")
	p.waitText(todayTotal, "30.0 GB")
	p.follow("#v=1&cleanup.policy=compact")
	p.waitText("#log-note", "Enter a write throughput or a measured size")
	assert.Zero(t, p.count(".log-row"))
}

// The first render has a row for each of three widths, and the next one has only the measured width. Without workers,
// other requests are less likely to keep the page busy in between.
func TestThePageIsBusyUntilItsLogIsMeasured(t *testing.T) {
	detail(t)
	p := newTab(t).beforeLoad(`window.Worker = undefined`).load(siteURL() + planLink)
	p.run(`window.rowsWhenIdle = [];
		new MutationObserver(() => {
			if (` + idle + `) rowsWhenIdle.push($$("#log-today .log-row").length);
		}).observe(document, {subtree: true, childList: true, attributeFilter: ["data-busy"]})`)
	p.follow("#v=1&partition.size=300MB&oldest.record=6d&retention.ms=2d")
	p.wait(`rowsWhenIdle.includes(1)`)
	assert.NotContains(t, eval[[]int](p, `rowsWhenIdle`), 3)
}

// On busy cores, the program can finish all its renders before the page's scripts notice the first.
func TestTheLogIsMeasuredIfScriptsRunLate(t *testing.T) {
	detail(t)
	p := newTab(t).beforeLoad(`window.MutationObserver = class extends MutationObserver {
		constructor(notice) {
			super(async (...changes) => {
				while (document.documentElement.hasAttribute("data-busy")) await new Promise((done) => setTimeout(done, 10));
				notice(...changes);
			});
		}
	}`).load(siteURL() + "#v=1&partition.size=300MB&oldest.record=6d&retention.ms=2d")
	assert.Equal(t, 1, p.count("#log-today .log-row"))
}

func TestAnExampleLeavesNothingBehind(t *testing.T) {
	detail(t)
	p := visit(t, quietLink)
	p.fill("retention.ms", "1d")
	p.fill("oldest.record", "6d")
	p.waitText(headline, "normal")
	p.waitLink("!produce")

	p.click(`.examples a[href*="restart.all"]`)
	p.waitLink("restart.all")
	p.fill("produce", "5MB/s")
	p.fill("retention.ms", "90d")
	p.fill("local.retention.ms", "1d")
	p.fill("rlmm.config.remote.log.metadata.topic.retention.ms", "14d")
	p.waitLink("restart.all=26d")
	p.fill("restart.all", "")
	p.wait(`/^(29\.9 TiB|32\.9 TB)/.test(textOf("#orphaned"))`, `textOf("#orphaned")`)
}

func TestHeadlinesLeadWithTheAnswer(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&partition.size=20GB&retention.ms=7d")
	assert.Regexp(t, `peaks at about 20\.6 GB$`, p.text(headline))
	p.follow("#v=1&produce=1MiB/s&retention.ms=1d&baseline=v%3D1%26produce%3D1MiB/s")
	p.waitText(headline, "falls by 508 GiB")
	p.click(`.examples a[href*="ibm"]`)
	p.waitText(headline, "reserves 1.56 GiB")
	p.typeOver(tryField("retention.bytes"), "2GiB")
	p.waitText(headline, "2.6")
	p.follow("#v=1&view=service&service=apsaramq&partitions=12&disk=3TB&topic.produce=5MB/s")
	p.waitText("main", "for only 1 day 22 hours")
}

func TestAListingSaysWhyItsOldRecordsStay(t *testing.T) {
	detail(t)
	listing, err := os.ReadFile(filepath.Join(repo, "app/internal/engine/testdata/old-records.txt"))
	require.NoError(t, err)
	p := visit(t, "#v=1&view=running")
	p.drop("ls.txt", string(listing))
	p.waitText(sentence, "still being written") // a lone partition opens its log
	p.waitText("main", "Kafka deletes only whole segments")
	p.follow("#v=1&view=running")
	p.waitText(headline, "its segments roll late")
	p.waitText("main", "Kafka deletes only whole segments")
}

func TestAListingOfOnePartitionOpensItsLog(t *testing.T) {
	detail(t)
	for _, page := range []string{"", quietLink} {
		t.Run(page, func(t *testing.T) {
			p := visit(t, page)
			p.drop("ls.txt", `total 614400
	-rw-r--r-- 1 kafka kafka 524288000 2026-03-05 09:00 00000000000004700000.log
	-rw-r--r-- 1 kafka kafka 104857600 2026-03-05 21:00 00000000000005200000.log
	`)
			p.waitText("#log-today", "4700000.log")
			p.fill("retention.ms", "1d")
			p.waitText(sentence, "stays for another 12 h")
		})
	}
}

func TestFromAScannedTopicToItsLogAndBack(t *testing.T) {
	detail(t)
	p := visit(t, runningLink)
	p.drop("cluster.json", projectFile(t, exampleFile))
	p.waitGone("#running-is-example")
	p.set(whatIf("orders:retention.ms"), "3d")
	p.click("[data-topic=audit]")
	p.waitText(sentence, "holds back all later segments")
	p.waitText("#log-note", "boundaries are inferred")
	assert.True(t, p.is(`$("#log-today .is-risk").getBBox().x < $("#log-today .is-past").getBBox().x`))
	p.typeOver(tryField("retention.bytes"), "20GiB")
	p.waitText(tryTotal, "falls to 2")
	assert.NotRegexp(t, "audit|retention", p.url())

	p.run(`history.back()`)
	p.waitValue(whatIf("orders:retention.ms"), "3d")
	p.click("[data-topic=audit]")
	p.set("#topic-menu", "orders")
	p.waitValue(tryField("retention.ms"), "3d")
	p.click("#way-back")
	p.waitValue(whatIf("orders:retention.ms"), "3d")

	p.reload().waitText("#notices", "gone after a reload")
	assert.Zero(t, p.count("#running-topics"))
}

// BenchmarkOpenTopic reports the time from a click on a topic to its log, in a cluster of 500 topics.
func BenchmarkOpenTopic(b *testing.B) {
	p := benchTab(b).load(serve(b).url + runningLink)
	p.waitInstalled()
	p.drop("large.json", largeSnapshot(500))
	p.waitText("#running-topics tfoot", "500 topics in all")
	samples := evalBody[[]float64](p, changeAndWait+`
		const samples = [];
		for (let i = 0; i < 7; i++) {
			const start = performance.now();
			$$("#running-topics [data-topic]")[i].click();
			while (!$("#log-today svg")) await nextFrame();
			samples.push(performance.now() - start);
			await whenIdle();
			$("#way-back").click();
			while (!$("#running-topics")) await nextFrame();
			await whenIdle();
		}
		return samples`)
	b.ReportMetric(samples[0], "first-ms")
	b.ReportMetric(percentile(samples, 50), "median-ms")
}
