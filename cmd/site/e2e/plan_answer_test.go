package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

func TestPlanFromARunningCluster(t *testing.T) {
	detail(t)
	p := visit(t, runningLink)
	p.waitFor("#running-is-example")
	p.drop("snapshot.json", projectFile(t, exampleFile))
	p.waitText("#outputs", "snapshot.json")
	p.waitFor("#running-chart svg")
	p.pressOn("#plan-from-cluster", kb.Enter)
	p.waitText("#plan-source", "kafka-1:9092")
	p.waitText("#sentence", "between 16 Oct 2026 and 18 Oct 2026")
	p.unfold("more-settings")
	p.waitValue(field("horizon"), "30d")
	p.fill("horizon", "")

	p.click(`[data-topic=audit] [aria-expanded]`)
	p.click(`[data-topic=audit] [data-act=expand-topic]`)
	p.set(`[data-topic=audit] [name$="retention.bytes"]`, "200GiB")
	p.click(`[data-topic=audit] [aria-expanded]`)
	p.set(field("log.dirs"), "3")
	p.waitFor(curve)
	p.click("#case-none")
	p.waitText("#placed", "moves no replica")
	p.waitText(fullest, "96 %")
	p.waitText(".others summary", "2 → 3")
	p.unfold("disk-detail")
	p.waitText("#peaks tbody tr:last-child", "/data/c")
	assert.Contains(t, p.text("#peaks tbody tr:last-child"), "0 B")

	p.waitChange(fullest, func() { p.pressOn(balanced, kb.Enter) })
	p.waitText(".acts", "Export the moves")
	p.waitIdle()
	assert.Regexp(t, `5\d %`, p.text(fullest))
	p.run(recordExports)
	result, file := p.text("#sentence .title"), p.export("#plan-save")
	assert.NotRegexp(t, "audit|kafka-1", p.url()+eval[string](p, `JSON.stringify([{...localStorage}, {...sessionStorage}, history.state])`))

	p.click("#plan-new")
	p.waitGone("#plan-source")
	p.drop("plan.json", file)
	p.waitText("#sentence", result)
}

func TestPlanFromLogDirsKeepsTheFullDisk(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&view=sizing")
	p.drop("log-dirs.txt", projectFile(t, measuredFile+"log-dirs.txt"))
	p.waitFor("#plan-source")
	p.set(field("today.disk"), "2TB")
	p.waitText(fullest, "93 %")

	p.set(field("topics.0.retention.ms"), "14d")
	p.waitFor(field("today.topics.0.retention.ms") + ".needed")
	p.set(field("today.topics.0.retention.ms"), "7d")
	p.wait(`/14[78]/.test(textOf("#f-disk-used"))`, `textOf("#cluster")`) // 1.08 TB more
	p.fill("disk", "4TB")
	p.waitText(field("disk.used"), "74 %")
	assert.Contains(t, p.text(field("today.disk.used")), "93 %")
}

func TestGrowthChartAndTableFollowTheCase(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&view=cluster&c-source=scenario&topic.produce=15MB/s&retention.ms=7d&partitions=36&replication.factor=3&brokers=6&disk=8TB")
	p.fill("produce.growth", "5%")
	p.waitText("#sentence", "7 months")
	p.waitText("#picture", "7 months above 80 %")
	p.unfold("disk-detail")
	p.waitText("#peaks", "103 %")
	p.click("#case-broker")
	p.waitText("#peaks", "125 %")
	assert.NotContains(t, p.text("#picture"), "7 months above 80 %")
	assert.Equal(t, 1, p.count("#disk-detail table"))
}

func TestMarkdownLinksToEveryTopic(t *testing.T) {
	detail(t)
	var rows []string
	for i := range 25 {
		rows = append(rows, fmt.Sprintf("t%d,6,3,1MB/s,,", i))
	}
	p := visit(t, "#v=1&view=sizing&topic.produce=1MB/s&partitions=6&brokers=3&more.topics="+strings.Join(rows, ";"))
	p.waitFor(disks)
	p.run(recordExports)
	p.pressOn("#export", kb.Enter)
	report := p.export("#export-report")
	assert.Contains(t, report, "26 topics with 26 MB/s")
	assert.Equal(t, 25, strings.Count(report, ",6,3,1MB/s"))
}
