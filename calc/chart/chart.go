// Package chart draws all of Partsize's charts as SVG.
//
// Each function takes geometry from package report and returns a [Chart]. A chart has no
// fixed width: x positions are percentages and y positions are pixels, so text keeps its size.
// [Chart.HTML] returns markup for a page that includes [CSS] and [Patterns]. [Chart.SVG] returns a
// self-contained image.
package chart

import (
	"cmp"
	_ "embed"
	"html"
)

// CSS defines the colours and the classes of all charts, for light and dark backgrounds.
//
//go:embed chart.css
var CSS string

// Chart is a plot with an axis to its left, and labels in lanes around it.
type Chart struct {
	Height  float64 // in pixels; 0 if there is nothing to draw
	Summary string  // what the chart shows, for screen readers
	Labels  string  // SVG elements left of the plot
	Plot    string  // SVG elements of the plot
	Wide    bool    // the labels are words, and need more room than numbers
	Legend  []LegendItem

	Lanes    LabelLanes `json:",omitzero"`
	Width    float64    `json:",omitzero"` // the least that the plot has on a page; 0 suits a phone
	Readings string     `json:",omitzero"` // the figures along the curves for the readout of the page, as JSON; may be ""
}

// LegendItem explains a part of a chart.
type LegendItem struct {
	Swatch string // an svg element; empty for a remark
	Label  string
}

// HTML returns the chart as one element of a page.
func (c Chart) HTML() string {
	var w writer
	w.open(c.container() + map[float64]string{usualRoom: ".named", wideRoom: ".named.long-named"}[c.Lanes.Room])
	w.open("svg", "height", c.Height, "aria-hidden", "true")
	w.WriteString(c.Labels)
	w.close("svg")
	if c.Summary == "" {
		w.open("svg", "height", c.Height, "aria-hidden", "true")
	} else {
		w.open("svg", "height", c.Height, "role", "img", "aria-label", c.Summary)
	}
	w.WriteString(c.Plot + c.Lanes.SVG(cmp.Or(c.Width, narrowestPlot)))
	if c.Readings != "" { // the readout is drawn into it, on top of all else
		w.element("g", "data-readings", c.Readings)
	}
	w.close("svg")
	w.close("div")
	return w.String()
}

func (c Chart) container() string {
	switch {
	case c.Labels == "" && c.Wide:
		return "div.plot.full"
	case c.Wide:
		return "div.plot.meta"
	}
	return "div.plot"
}

// gutter returns the room left of the plot.
func (c Chart) gutter() float64 {
	return map[string]float64{"div.plot": 56, "div.plot.meta": 86}[c.container()]
}

// Within returns the chart as SVG elements that fill a width in pixels.
func (c Chart) Within(width float64) string {
	var w writer
	width -= c.gutter() + c.Lanes.Room
	w.viewport(0, 0, c.gutter(), c.Height, c.Labels)
	w.viewport(c.gutter(), 0, width, c.Height, c.Plot+c.Lanes.SVG(width))
	return w.String()
}

// SVG returns the chart with its legend as a self-contained image of the given width in pixels.
func (c Chart) SVG(width float64) string {
	const margin, legendLine = 12.0, 20.0
	gutter := c.gutter()
	height := c.Height + 2*margin + legendLine*float64(len(c.Legend))
	var w writer
	w.open("svg.standalone", "xmlns", "http://www.w3.org/2000/svg", "width", width, "height", height, "role", "img")
	w.WriteString("<title>" + html.EscapeString(c.Summary) + "</title><style>" + html.EscapeString(CSS) + "</style>" + patternDefs) //text:no
	w.element("rect.background", "width", "100%", "height", "100%")
	w.viewport(margin, margin, width-2*margin, c.Height, c.Within(width-2*margin))
	for i, item := range c.Legend {
		y := margin + c.Height + legendLine*float64(i) + 6
		w.viewport(margin+gutter, y, 20, 12, item.Swatch)
		w.text("", item.Label, "x", margin+gutter+28, "y", y+10)
	}
	w.close("svg")
	return w.String()
}

func (w *writer) viewport(x, y, width, height float64, content string) {
	w.open("svg", "x", x, "y", y, "width", width, "height", height, "overflow", "visible")
	w.WriteString(content)
	w.close("svg")
}

// Swatch returns a small square with the fill of a class.
func Swatch(class string) string { return swatch("rect." + class) }

func swatch(selectors ...string) string {
	var w writer
	w.open("svg.sw", "aria-hidden", "true")
	for _, selector := range selectors {
		w.element(selector, "x", .5, "y", .5, "width", 11, "height", 11)
	}
	w.close("svg")
	return w.String()
}

// legend collects the items of a legend.
type legend []LegendItem

// fill adds an item for a filled area, if the chart has that area.
func (l *legend) fill(present bool, class, label string) {
	if present {
		*l = append(*l, LegendItem{Swatch(class), label})
	}
}

// line adds an item for a line, if the chart has that line.
func (l *legend) line(present bool, class, label string) {
	if present {
		var w writer
		w.open("svg", "aria-hidden", "true")
		w.element("line."+class, "x2", 20, "y1", 6, "y2", 6)
		w.close("svg")
		*l = append(*l, LegendItem{w.String(), label})
	}
}

func (l *legend) remark(present bool, text string) {
	if present {
		*l = append(*l, LegendItem{Label: text})
	}
}

// Patterns is the element with the fill patterns that [CSS] refers to.
const Patterns = `<svg width="0" height="0" aria-hidden="true" class="defs">` + patternDefs + `</svg>` //text:no

//text:no
const patternDefs = `<defs>` +
	`<pattern id="hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect class="p-ground" width="6" height="6"></rect><line class="p-ink" y2="6"></line></pattern>` +
	`<pattern id="dots" width="4" height="4" patternUnits="userSpaceOnUse"><rect class="q-ground" width="4" height="4"></rect><circle class="q-ink" cx="1" cy="1" r=".7"></circle></pattern>` +
	`<pattern id="cross" width="6" height="6" patternUnits="userSpaceOnUse"><rect class="x-ground" width="6" height="6"></rect><path class="x-ink" d="M0 0 6 6M6 0 0 6"></path></pattern>` +
	`<pattern id="slash" width="10" height="10" patternUnits="userSpaceOnUse" patternTransform="rotate(-45)"><line class="s-ink" y2="10"></line></pattern>` +
	`</defs>`
