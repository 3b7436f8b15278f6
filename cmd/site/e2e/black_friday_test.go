package e2e

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// On day 304, the disk has grown to 60 %. The load adds twice 4 of its 7 days.
func TestBlackFridayFromADashboard(t *testing.T) {
	detail(t)
	p := startChange(t)
	p.typeAll("today.disk.used=45% today.disk.growth=2GB/day today.retention.ms=7d throughput.factor=3x throughput.for=4 throughput.in=10months")
	p.waitText("#sentence .title", "A disk is full on day 3 of the load")
	p.waitText(curve, "back to 61 %")
	p.waitText(curve, "Today: 45 %")
	p.waitText(curve, "129 %")
	if os.Getenv("PARTSIZE_SHOTS") != "" {
		p.saveScreenshots("black-friday")
	}

	p.waitFor("#fixes [data-key=disk]")
	keys := eval[[]string](p, `[...document.querySelectorAll("#fixes button[data-key]")].map((fix) => fix.dataset.key)`)
	require.Subset(t, keys, []string{"disk", "retention.ms", "throughput.factor"})
	words := func(css string) string { return strings.Join(strings.Fields(p.text(css)), " ") }
	for _, key := range keys {
		fix := `#fixes [data-key="` + key + `"]`
		p.click(fix)
		p.waitText(curve, "Load peaks at")
		p.waitIdle()
		peak := regexp.MustCompile(`The load (?:peaks|fits) at (7\d|80) %`).FindStringSubmatch(words("main"))
		require.NotNil(t, peak, "%s: %s", key, words("main"))
		p.waitText(curve, peak[1]+" %")
		marks := strings.ReplaceAll(words(curve), "Load peaks", ". Load peaks") // labels have no period between them
		assert.NotRegexp(t, `(?i)(above|full)[^.]* after 30\d d`, words("#sentence")+marks, key)
		p.click(fix)
		p.waitText("#sentence .title", "A disk is full on day 3 of the load")
	}
}

func TestBlackFridayWithACutThatEnds(t *testing.T) {
	detail(t)
	p := startChange(t)
	p.run(recordExports)
	p.typeAll("today.disk.used=55% today.retention.ms=7d today.replication.factor=3 throughput.factor=3x throughput.for=4")
	date := func(days int) string {
		return eval[string](p, fmt.Sprintf(`new Date(new Date().setDate(new Date().getDate() + %d)).toLocaleDateString("sv")`, days))
	}
	p.typeAll("throughput.in=" + date(45))
	p.waitText(curve, "Load starts on "+date(45))
	assert.Zero(t, p.count(field("retention.restore")))
	p.typeAll("retention.ms=3d")
	p.waitText("main", "The cut starts today, before the load")
	p.waitText("main", "can return no earlier than 2 days after the load has ended")
	p.typeAll("retention.restore=4")
	p.waitText("#sentence .title", "after the load has ended")
	p.typeAll("retention.restore=auto")
	p.waitText("main", "Restored when the load ends, a disk would need 102 %")
	p.waitText(curve, "restore")
	if os.Getenv("PARTSIZE_SHOTS") != "" {
		p.saveScreenshots("cut-that-ends")
	}

	dates := fmt.Sprintf("Cut on %s. Restore on %s", date(45), date(52))
	p.click("#export")
	report := p.export("#export-copy-report")
	assert.Contains(t, report, dates)
	assert.Regexp(t, `(?s)\| retention.ms \| 7 days \| 3 days \|.*\| restore \| from `+date(52), report)

	p.click("#share")
	p.wait(`$("#share-link")?.value`)
	linked := newTab(t).load(p.value("#share-link"))
	linked.waitValue(field("retention.restore"), "auto")
	linked.waitValue(field("throughput.in"), date(45))
}

func TestAFullDiskGetsAFixForTonight(t *testing.T) {
	detail(t)
	p := startChange(t)
	p.typeAll("today.disk.used=93% today.disk.growth=80GB/day today.retention.ms=7d")
	p.waitFor("#fixes [data-key=disk]")
	p.waitFor(`#fixes [data-key="retention.ms"]`)
	p.waitText("#fixes", "the next 7 d only")
}
