package e2e

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

const metadataRetention = "rlmm.config.remote.log.metadata.topic.retention.ms"

// assertPicture checks a state on a phone and on a desktop. With PARTSIZE_SHOTS, it checks both themes, and saves each.
func (p *tab) assertPicture(axe, name string) {
	p.t.Helper()
	saves := os.Getenv("PARTSIZE_SHOTS") != ""
	for _, width := range []int64{390, 1366} {
		for _, theme := range []string{"dark", "light"} {
			if saves || (width == 390) == (theme == "dark") {
				p.assertAccessible(axe, theme, width)
			}
			if saves {
				p.saveScreenshot(fmt.Sprint(name, " ", width, " ", theme))
			}
		}
	}
	p.media("prefers-reduced-motion", "no-preference")
}

// assertAsFigure checks that the picture of a command has every label of a drawing on the page.
func (p *tab) assertAsFigure(drawing, svg string) {
	p.t.Helper()
	labels := eval[[]string](p, `$$(`+quote(drawing+" text")+`).map((label) => label.textContent)`)
	assert.NotEmpty(p.t, labels)
	for _, label := range labels {
		assert.True(p.t, strings.Contains(svg, ">"+label+"<"), "the CLI does not draw %q", label)
	}
}

func TestTryOpensOnItsEffect(t *testing.T) {
	detail(t)
	run, axe := figureCLI(t), axeSource(t)
	p := visit(t, quietLink)
	p.typeAll("produce=50kB/s retention.ms=2d")
	p.typeOver(tryField("segment.bytes"), "100MiB")
	p.waitText(tryTotal, "in 83 segments")
	p.waitText(todayTotal, "in 9 segments")
	p.waitText(clock, "2 d after the change")
	assert.Equal(t, 83, p.count("#log-try [data-segment]"))
	compared := run("compare throughput=50kB/s retention=2d --with segment.bytes=100MiB --details")
	for _, figure := range []string{"#peak", "#peak-try", "#segments-try"} {
		assert.Contains(t, compared, strings.Fields(p.text(figure))[0])
	}
	p.assertPicture(axe, "effect")

	p.click("#log-play[aria-label=Replay]")
	p.until(`/in [2-6]\d segments/.test(textOf("#log-try-total")) && textOf("#log-try").includes("1.07 GB")`)
	p.waitFor("#log-play[aria-label=Replay]")
	p.waitText(tryTotal, "in 83 segments")

	p.typeOver(tryField("retention.ms"), "1d")
	p.waitText(clock, "At the change")
	p.waitText(tryTotal, "in 9 segments; falls to 5.")
	p.assertPicture(axe, "deletion")

	p.set(scrubber, "273600000")
	p.waitText(clock, "1 d after the change")
	p.typeOver(tryField("retention.ms"), "2d")
	p.waitText(tryTotal, "in 47 segments")
	p.waitText(clock, "1 d after the change")
	p.assertPicture(axe, "half way")

	p.typeAll("partition.size=9GB oldest.record=2d produce=50kB/s")
	p.waitText(tryTotal, "9.00 GB in 9 segments; 83 segments in 2 d")
	assert.Equal(t, "now", p.text(clock))
	p.waitText(headline, "to "+p.text("#peak-try"))
	p.assertPicture(axe, "measured")
	p.click("#log-effect")
	p.waitText(tryTotal, "in 83 segments")
	p.waitFocus("#log-play[aria-label=Replay]")

	p.follow("#v=1&produce=50kB/s&retention.ms=2d&try=segment.bytes%3D100MiB&at=76h")
	p.waitText(clock, "1 d after the change")
}

func TestTryOfACompactedAndATieredLog(t *testing.T) {
	detail(t)
	run, axe := figureCLI(t), axeSource(t)
	p := visit(t, quietLink)
	for _, c := range []struct{ example, key, value string }{{"compact", "segment.bytes", "64MiB"}, {"view=tiered", "local.retention.ms", "1d"}} {
		p.click(`.examples a[href*="` + c.example + `"]`)
		p.waitLink(c.example)
		today := eval[string](p, `[...new URLSearchParams(location.hash.slice(1))].filter(([key]) => !["v", "view"].includes(key)).map((pair) => pair.join("=")).join(" ")`)
		p.typeOver(tryField(c.key), c.value)
		p.waitText(clock, "after the change")
		p.waitFor("#log-play[aria-label=Replay]")
		assert.NotEqual(t, p.text(todayTotal), p.text(tryTotal))
		compared := strings.Join(strings.Fields(run("compare "+today+" --with "+c.key+"="+c.value)), " ")
		assert.Contains(t, compared, p.text("#peak")+" → "+p.text("#peak-try"))
		p.assertPicture(axe, c.example)
	}
}

func TestFigureOfTheMetadata(t *testing.T) {
	detail(t)
	run, axe := figureCLI(t), axeSource(t)
	p := visit(t, "#v=1&remote.storage.enable=true")
	p.typeAll("retention.ms=90d " + metadataRetention + "=14d")
	p.waitText("#lifetimes", "at risk for up to 76 d")
	p.waitText("#lifetimes", "Keep metadata for 92 d")
	p.assertAsFigure("#lifetimes", run("render check remote.storage.enable=true retention=90d __remote_log_metadata:retention=14d"))
	assert.Zero(t, p.count(".log-row"), "its sizes would be invented")
	p.assertPicture(axe, "lifetimes")

	p.typeAll("produce=20kB/s")
	p.waitFor("#log-today .is-risk")
	p.assertAsFigure("#lifetimes", run("render check produce=20kB/s remote.storage.enable=true retention=90d __remote_log_metadata:retention=14d"))
	p.click("#fixes " + metadataFix)
	p.waitText(tryTotal, "still at risk")
	assert.Equal(t, p.text("#log-today .harm-text"), p.text("#log-try .harm-text"))
	p.assertPicture(axe, "lost metadata")
}

func TestFigureOfAnAddedLogDirectory(t *testing.T) {
	detail(t)
	run, axe := figureCLI(t), axeSource(t)
	p := visit(t, "#v=1&view=cluster&c-source=scenario&brokers=3&log.dirs=2&replication.factor=3&partitions=12")
	p.click(p.reveal("#add-dir"))
	p.waitText("#picture", "/data/c")
	p.click("#add-step")
	p.set("#c-if-1-0", "create")
	p.waitFor("#c-if-1-5")
	p.typeOver("#c-if-1-2", "new")
	p.typeOver("#c-if-1-3", "6")
	p.set("#c-if-1-5", "")
	p.waitText("#picture", "0 → 6")
	p.waitText(headline, "/data/c gets 18")
	p.waitText(p.reveal("#peaks"), "/data/c")
	assert.NotContains(t, p.text("#picture")+p.text("#disk-detail"), "kB")
	assert.Zero(t, p.count("#sentence .title svg"), "the question is answered")
	p.assertAsFigure("#picture", run("render cluster brokers=3 replicas=3 partitions=12 log.dirs=/data/a,/data/b add_dir=/data/c new:partitions=6"))
	p.assertPicture(axe, "counts")
}

func TestFigureOfApsaraMQ(t *testing.T) {
	detail(t)
	run, axe := figureCLI(t), axeSource(t)
	p := visit(t, "#v=1&view=service&service=apsaramq&topic.produce=1MB/s&retention.ms=3d&partitions=12&disk=1800GB")
	p.waitText("#picture .plot", "70 %: recommended maximum")
	p.typeAll("topic.produce=10MB/s")
	p.waitText("#picture .plot", "85 %: deletes unexpired records")
	p.waitText("#picture .plot", "From 14 h")
	p.assertAsFigure("#picture", run("render check --service apsaramq throughput=10MB/s retention=3d partitions=12 disk=1800GB"))
	p.assertPicture(axe, "threshold")
}

func TestFigureOfApsaraMQOnPartition(t *testing.T) {
	detail(t)
	run, axe := figureCLI(t), axeSource(t)
	const topic = " --service apsaramq produce=1.3MB/s retention=3d partitions=12 disk="
	p := visit(t, quietLink)
	p.click(`.examples a[href*="apsaramq"]`)
	p.waitLink("apsaramq")
	p.typeAll("produce=1.3MB/s retention.ms=3d partitions=12 disk=30TB")
	p.waitText("#instance-today", "Full: 30 TB")
	p.waitText("#instance-today", "70 %: recommended maximum")
	p.waitFor("#log-today")

	p.typeAll("disk=900GB")
	p.waitText("#instance-today", "Full: 900 GB")
	p.waitText("#instance-today", "85 %: deletes unexpired records")
	p.assertAsFigure("#instance-today", run("render check"+topic+"900GB"))
	p.waitIdle()
	p.click("#offers button")
	p.waitText(headline, askCLI(t, repo, "compare"+topic+"900GB --with disk=23.2TB").Headline)
	p.waitText("#instance-try", "Full: 23.2 TB")
	p.assertAsFigure("#instance-try", run("render check"+topic+"23.2TB"))
	p.assertPicture(axe, "instance")

	p.typeOver(tryField("disk"), "19TB")
	p.waitText(headline, "advises against this")
}

func TestTheLifetimesFollowTheHeadline(t *testing.T) {
	detail(t)
	run := figureCLI(t)
	const check = "render check remote.storage.enable=true retention=45d __remote_log_metadata:retention="
	p := visit(t, "#v=1&remote.storage.enable=true")
	p.typeAll("retention.ms=45d " + metadataRetention + "=60d")
	p.waitText("#sentence .title", "Remote data is safe")
	p.waitIdle()
	p.assertAsFigure("#lifetimes", run(check+"60d"))
	p.typeOver(tryField(metadataRetention), "20d")
	p.waitText("#lifetimes", "at risk for up to 25 d")
	assert.Equal(t, "Try", p.text("#lifetimes .pill"))
	p.assertAsFigure("#lifetimes", run(check+"20d"))
	p.resize(390, 844).until(`$(".pinned").textContent.includes("At risk")`)
}

func TestALossLeadsAlsoForAnUnexplainedLog(t *testing.T) {
	detail(t)
	p := visit(t, quietLink)
	p.typeAll("retention.ms=36h partition.size=4.7GiB produce=3.3kB/s")
	p.typeOver(tryField("segment.bytes"), "75MB")
	p.waitIdle()
	assert.NotContains(t, p.text("#sentence .title"), "deletes")
	p.typeOver(tryField("retention.ms"), "11h")
	p.waitText("#sentence .title", "The change deletes records")
}
