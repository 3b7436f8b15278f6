package e2e

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const fourHours = "#v=1&produce=5MiB/s&retention.bytes=50GiB&horizon=4h"

// assertBreakdownsAddUp opens the breakdown of every figure with the keyboard, and sums its lines.
func assertBreakdownsAddUp(p *tab) {
	ids := eval[[]string](p, `$$(".fig").map((b) => b.getAttribute("popovertarget"))`)
	require.GreaterOrEqual(p.t, len(ids), 1)
	for _, id := range ids {
		p.pressOn("[popovertarget="+id+"]", kb.Enter)
		p.waitFor("#" + id + ":popover-open h2")
		assert.Empty(p.t, evalBody[string](p, `const box = $("#`+id+`");
			const number = (cell) => parseFloat(cell.textContent.replace(/[^\d.]/g, ""));
			const cells = [...box.querySelectorAll("tbody td")], total = box.querySelector("tfoot td");
			if (!total) return box.querySelector("p") ? "" : "neither a sum nor a reason";
			if (/ms|min|h|d/.test(total.textContent)) return ""; // durations are summed in the native tests
			let sum = 0, rounding = 0.0015 * cells.length;
			for (const cell of cells) {
				if (cell.textContent.startsWith("×")) [sum, rounding] = [sum * number(cell), rounding * number(cell)];
				else if (!cell.textContent.startsWith("<")) sum += number(cell);
			}
			return Math.abs(sum - number(total)) <= rounding ? "" : sum + " is not " + number(total)`), id)
		p.press(kb.Escape)
	}
}

// Breakdowns are popovers that the browser opens, so they also work before the program has started.
func TestBreakdowns(t *testing.T) {
	detail(t)
	s := serve(t)
	for _, p := range []*tab{newTab(t).navigate(s.url + "partition.html" + withoutProgram), newTab(t).load(s.url + "partition.html")} {
		assertBreakdownsAddUp(p)
		p.click("[popovertarget=why-oldest]")
		p.waitText("#why-oldest", "retention.ms = 1d")
		p.waitFor(`#why-oldest a[href^="https://github.com/apache/kafka/blob/4.3."][href$="/UnifiedLog.java"]`)
		p.click(`#why-oldest [data-key="log.retention.check.interval.ms"]`)
		p.waitFocus(field("log.retention.check.interval.ms"))
		p.waitGone(":popover-open")
	}
}

func TestBreakdownsOfOtherScenarios(t *testing.T) {
	detail(t)
	p := visit(t, defaults)
	for _, link := range []string{fourHours + "&partitions=12&replication.factor=3", "#v=1&produce=5KiB/s&retention.ms=1h", "#v=1&produce=0/s"} {
		p.follow(link)
		p.waitIdle()
		assertBreakdownsAddUp(p)
	}
}

// gestures defines helpers for the surface over the chart and the segments. x is a fraction of its width.
const gestures = `
	const over = $("#over"), box = over.getBoundingClientRect();
	const onChart = box.top + 100, onSegments = $(".film").getBoundingClientRect().bottom - 40;
	const at = (x, clientY) => ({bubbles: true, cancelable: true, clientX: box.left + x * box.width, clientY});
	const pointer = async (type, x, y, more) => {
		over.dispatchEvent(new PointerEvent("pointer" + type, {...at(x, y), pointerId: 1, isPrimary: true, button: 0, buttons: 1, pointerType: "mouse", ...more}));
		await nextFrame();
	};
	const drag = async (from, to, y) => { await pointer("down", from, y); await pointer("move", to, y); await pointer("up", to, y); };
	const wheel = (x, more) => over.dispatchEvent(new WheelEvent("wheel", {...at(x, onChart), ...more}));
`

func TestChartGestures(t *testing.T) {
	detail(t)
	p := visit(t, "embed/"+fourHours+"&view=details")
	timeRange := func() (from, length float64) {
		r := eval[[]float64](p, `[+$("#at").min, $("#at").max - $("#at").min]`)
		return r[0], r[1]
	}

	assert.True(t, evalBody[bool](p, gestures+`return wheel(.5, {deltaY: 100})`), "the plain wheel scrolls the page")
	from, length := timeRange()
	assert.False(t, evalBody[bool](p, gestures+`return wheel(.25, {deltaY: -120, ctrlKey: true})`), "the browser does not zoom")
	p.wait(fmt.Sprintf(`$("#at").max - $("#at").min < %f`, length))
	pointed := from + length/4
	from, length = timeRange()
	assert.InDelta(t, pointed, from+length/4, length/200, "the time under the pointer stays there")

	p.run(gestures + `await drag(.4, .6, onSegments)`)
	p.wait(fmt.Sprintf(`Math.abs($("#at").min - %f) < %f`, from-length/5, length/100))

	p.run(gestures + `for (const [type, left, right] of [["down", .4, .6], ["move", .3, .7], ["up", .3, .7]]) {
		await pointer(type, left, onChart, {pointerId: 2, pointerType: "touch"});
		await pointer(type, right, onChart, {pointerId: 3, pointerType: "touch", isPrimary: false});
	}`)
	p.wait(fmt.Sprintf(`$("#at").max - $("#at").min < %f`, 0.6*length))
	p.waitChange("#clock", func() { p.run(gestures + `await drag(.2, .3, onChart)`) })
}

func TestPlayOfAnEmbeddedChart(t *testing.T) {
	detail(t)
	p := visit(t, "embed/"+fourHours+"&view=chart")
	for _, motion := range []string{"no-preference", "reduce"} {
		p.media("prefers-reduced-motion", motion)
		p.set("#at", eval[string](p, `String((+$("#at").min + +$("#at").max) / 2)`)) // near the end, playing could stop by itself before the key does
		before := p.text("#clock")
		p.click("#play")
		p.until(`$("#play[aria-pressed=true]") && textOf("#clock") !== ` + quote(before))
		p.focus("#at")
		p.press(" ")
		p.waitFor("#play[aria-pressed=false]")
		paused := p.text("#clock")
		p.settle()
		assert.Equal(t, paused, p.text("#clock"), motion)
	}

	// With reduced motion the cursor jumped from event to event, so it is on one now.
	paused := p.value("#at")
	p.waitChange("#clock", func() { p.click(`[data-act=step][data-value="-1"]`) })
	p.click(`[data-act=step][data-value="1"]`)
	p.waitValue("#at", paused)
}

// go-app sets attributes in random order, and a slider without its maximum clamps its value to 100.
func TestSliderKeepsItsValue(t *testing.T) {
	detail(t)
	p := visit(t, "embed/#view=chart")
	want := p.value("#at")
	assert.Greater(t, len(want), len("999999999"), "the peak is days after the start")
	for range 20 {
		p.follow("#view=answer")
		p.waitGone("#at")
		p.follow("#view=chart")
		assert.Equal(t, want, p.value("#at"))
	}
}

func TestWhyIsARecordStillHere(t *testing.T) {
	detail(t)
	p := visit(t, defaults+"&retention.ms=1h&horizon=6h")
	p.click(p.reveal("#ask-record"))
	p.enter("#record", "0")
	// The first segment rolls after 17 min. The first check an hour later deletes it, and its files follow a minute after.
	p.waitText("#why", "1 h 20 min 30 s")
	p.waitText("#why", "1 h 21 min 30 s")
	p.waitLink("record=0")

	p.waitChange("#stay-says", func() { p.enter("#record", "10 min ago") })
	explanation := p.text("#stay-says")
	p.reload().waitText("#stay-says", explanation)
	assert.Equal(t, "10 min ago", p.value("#record"))

	for _, invalid := range []string{"soon", "99999999999"} {
		p.enter("#record", invalid)
		p.waitFor("#record-err")
		assert.Equal(t, invalid, p.value("#record"))
	}
}

func TestAMessageRateAsksForTheMessageSize(t *testing.T) {
	detail(t)
	p := visit(t, defaults)
	p.typeOver(field("produce"), "17 msg/s")
	p.assertStillTyping("17 msg/s")
	p.waitFor("#f-produce-field + #f-record-value-field")
	p.waitChange("#peak", func() { p.fill("record.value", "200B") })
}
