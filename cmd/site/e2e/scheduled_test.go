package e2e

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

func TestAScheduledCutForASaleIsOnTheScreenAndInTheReport(t *testing.T) {
	detail(t)
	const sale = "compare brokers=6 disk=4TB disk.used=40% disk.growth=64GB/month retention=7d replicas=3 --with throughput=3x for=4d in=10months --format md"
	link := linkInReport.FindStringSubmatch(outputOfCLI(t, t.TempDir(), sale))[1]
	p := visit(t, link+"&c-if=set,300,,,retention.ms%253D3d;set,307,,,retention.ms%253D7d")
	p.waitIdle()
	p.waitText("#sentence", "deletes records")
	assert.NotEqual(t, "ok", eval[string](p, `document.getElementById("sentence").dataset.verdict`))

	p.run(recordExports)
	p.pressOn("#export", kb.Enter)
	report := p.export("#export-copy-report")
	assert.Regexp(t, `\| After 300.days \| \d{4}-\d\d-\d\d \|[^|]*becomes 3.days *\|[^|]*deletes records`, report)
	assert.Regexp(t, `\| After 307.days \| \d{4}-\d\d-\d\d \|[^|]*becomes 7.days`, report)
	assert.NotContains(t, report, "log directories not set")
}

func TestPlanDatesAndDrawsTheThresholdOfAService(t *testing.T) {
	detail(t)
	const plan = "check --service aiven brokers=3 disk=900GB replicas=3 partitions=12 throughput=4MB/s retention=60h --format md"
	p := visitLinkOf(t, outputOfCLI(t, t.TempDir(), plan))
	p.waitText("#sentence", "blocks writes after")
	p.waitText("#picture", "Writes blocked")
}
