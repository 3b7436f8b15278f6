package e2e

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// overflowAtResize measures before any listener of the page runs, so it sees what is still drawn for the earlier width.
const overflowAtResize = `addEventListener("resize", () => {
	const {scrollWidth, clientWidth} = document.documentElement;
	(window.overflows ??= {})[innerWidth] ??= scrollWidth - clientWidth;
}, true)`

func TestNarrowedPageNeverScrollsSideways(t *testing.T) {
	detail(t)
	p := newTab(t).beforeLoad(overflowAtResize).resize(1366, 900).load(siteURL() + defaults)
	narrow := func(what string) {
		t.Helper()
		p.waitIdle()
		p.run(`window.overflows = {}`)
		p.resize(390, 900).until(`390 in overflows`)
		assert.Zero(t, eval[int](p, `overflows[390]`), what)
		p.assertFits(what)
	}

	p.waitFor(".log-row")
	p.click("[popovertarget=why-oldest]")
	narrow("the row of segment files, and a popover")
	p.press(kb.Escape)

	p.resize(1366, 900).follow(planLink)
	p.click("#kind [data-value=change]")
	p.typeAll("today.brokers=6 today.disk=4 today.disk.used=70 throughput.factor=+30%")
	p.pressOn(curve+" figure:last-child [role=slider]", kb.End)
	p.waitFor(curve + " [data-readings] text")
	narrow("the reading of the curve")

	p.resize(1366, 900).addTopic(0, "#.topic.produce=2 #.retention.ms=14")
	p.waitText(reading, "14d")
	narrow("the reading of a field")
	assert.InDelta(t, 0, eval[float64](p, `$("`+reading+`").getBoundingClientRect().right - document.activeElement.getBoundingClientRect().right`), 1,
		"the reading stays on its field")
}
