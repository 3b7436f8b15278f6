package plan

import (
	"encoding/json"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// This file reads the curve of a change, or of growth, with a pointer, a finger or the arrow keys. It writes to the element itself, because
// a render of the page for each move would be slow.

// reading is one moment of a chart, as package chart writes it into the attribute data-readings.
type reading struct {
	X, Y, WithoutY       float64
	Time, Level, Without string
}

// readableChart draws a chart below a slider. The reading is drawn into the chart, so it disappears with an outdated curve.
func readableChart(chart view.Chart) ui.Node {
	if chart.Readings == "" {
		return ui.El("figure", ui.Chart(chart))
	}
	slider := ui.El("div", ui.Attrs{"role", "slider", "tabindex", "0", "aria-label", "Time on the curve", "aria-valuenow", "0", "aria-valuetext", "Today"})
	for _, event := range []string{"pointerdown", "pointermove", "pointerleave", "focus", "blur", "keydown"} {
		slider = slider.On(event, onReadout)
	}
	return ui.El("figure", ui.Chart(chart), slider)
}

func onReadout(ctx app.Context, e app.Event) {
	ctx.PreventUpdate()
	slider := ctx.JSSrc()
	layer := slider.Get("parentNode").Call("querySelector", "[data-readings]")
	var all []reading
	if json.Unmarshal([]byte(browser.Attribute(layer, "data-readings")), &all) != nil {
		return // the chart is empty
	}
	at, _ := strconv.Atoi(browser.Attribute(slider, "aria-valuenow"))
	switch kind, key := browser.Text(e.Get("type")), browser.Text(e.Get("key")); {
	case kind == "pointerleave" && e.Get("pointerType").String() == "touch": // the finger has covered the reading
		return
	case kind == "pointerleave" || kind == "blur" || key == "Escape":
		layer.Set("innerHTML", "")
		return
	case kind == "keydown":
		by := map[string]int{"ArrowLeft": -1, "ArrowDown": -1, "ArrowRight": 1, "ArrowUp": 1, "Home": -len(all), "End": len(all)}[key] //text:no
		if by == 0 {
			return
		}
		e.PreventDefault()
		at += by
	case kind != "focus":
		at = nearestReading(all, 100*browser.PointIn(slider, e).X)
	}
	at = max(0, min(at, len(all)-1))
	slider.Call("setAttribute", "aria-valuemax", len(all)-1)
	slider.Call("setAttribute", "aria-valuenow", at)
	slider.Call("setAttribute", "aria-valuetext", strings.Join(all[at].lines(), ", "))
	layer.Set("innerHTML", app.HTMLString(all[at].draw(slider.Get("clientWidth").Float(), slider.Get("clientHeight").Float())))
}

func nearestReading(all []reading, x float64) (nearest int) {
	for i, r := range all {
		if math.Abs(r.X-x) < math.Abs(all[nearest].X-x) {
			nearest = i
		}
	}
	return nearest
}

func (r reading) lines() []string {
	return slices.DeleteFunc([]string{r.Time, r.Level, r.Without}, func(line string) bool { return line == "" })
}

// draw marks both curves, and puts the figures below them if the chart has room.
func (r reading) draw(chartWidth, chartHeight float64) ui.Node {
	const lineHeight, letterWidth, padding, gap, timeAxis = 15, 7.2, 8, 10, 42
	lines, x := r.lines(), r.X*chartWidth/100
	width, height := 0.0, float64(lineHeight*len(lines)+padding)
	for _, line := range lines {
		width = max(width, letterWidth*float64(utf8.RuneCountInString(line))+2*padding)
	}
	if r.Without == "" {
		r.WithoutY = r.Y
	}
	upper, lower := min(r.Y, r.WithoutY), max(r.Y, r.WithoutY)
	left, top := max(0, min(x-width/2, chartWidth-width)), lower+gap
	if top+height > chartHeight-timeAxis {
		if top = upper - gap - height; top < 0 {
			top = upper + gap
		}
	}
	var texts []ui.Node
	for i, line := range lines {
		class := map[string]string{r.Level: ".strong.try-text", r.Without: ".today-text"}[line]
		texts = append(texts, ui.El("text"+class, ui.Attrs{"x", ui.Pixels(left + padding), "y", ui.Pixels(top + float64(lineHeight*(i+1)))}, line))
	}
	return ui.El("g",
		ui.El("line.cursor", ui.Attrs{"x1", ui.Pixels(x), "x2", ui.Pixels(x), "y1", ui.Pixels(min(upper, top)), "y2", ui.Pixels(max(lower, top))}),
		ui.El("circle.a-index", ui.Attrs{"r", "3.5", "cx", ui.Pixels(x), "cy", ui.Pixels(r.WithoutY)}),
		ui.El("circle.cursor-dot", ui.Attrs{"r", "5", "cx", ui.Pixels(x), "cy", ui.Pixels(r.Y)}),
		ui.El("rect.plate.axis", ui.Attrs{"rx", "4", "x", ui.Pixels(left), "y", ui.Pixels(top), "width", ui.Pixels(width), "height", ui.Pixels(height)}), texts)
}
