package e2e

import (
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
	p.waitText("#sentence .title", "full after 302 days")
	p.waitText("main", "The load needs 129 %, and a disk is full on its third day")
	p.waitText("main", "back at 61 %")
	p.waitText(curve, "302 d")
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
		p.waitText("main", "The load peaks at")
		p.waitIdle()
		peak := regexp.MustCompile(`The load peaks at (7\d|80) %`).FindStringSubmatch(words("main"))
		require.NotNil(t, peak, "%s: %s", key, words("main"))
		p.waitText(curve, peak[1]+" %")
		assert.NotRegexp(t, `(?i)(above|full)[^.]* after 30\d d`, words("#sentence")+words(curve), key)
		p.click(fix)
		p.waitText("#sentence .title", "full after 302 days")
	}
}
