package chart

import (
	"fmt"
	"html"
	"math"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/report"
)

// writer writes SVG elements. A selector is a tag with optional classes, such as "rect.part.hot".
// Attributes are pairs of a name and a string, a number or a [percent].
type writer struct{ strings.Builder }

// percent is a length relative to the width of the plot.
type percent float64

func (w *writer) open(selector string, attributes ...any) {
	tag, classes, _ := strings.Cut(selector, ".")
	w.WriteString("<" + tag)
	attributes = append(attributes, "class", strings.TrimSpace(strings.ReplaceAll(classes, ".", " ")))
	for i := 0; i < len(attributes); i += 2 {
		// Single quotes, because cmd/site reads double-quoted values of the prerendered page as Go strings.
		if value := markup(attributes[i+1]); value != "" {
			w.WriteString(" " + attributes[i].(string) + "='" + value + "'")
		}
	}
	w.WriteByte('>')
}

// markup formats a value for an attribute or the content of an element.
func markup(value any) string {
	switch v := value.(type) {
	case string:
		return html.EscapeString(core.Printable(v))
	case percent:
		return markup(float64(v)) + "%"
	case float64:
		return strconv.FormatFloat(math.Round(v*100)/100+0, 'f', -1, 64)
	}
	return fmt.Sprint(value)
}

func (w *writer) close(tag string) { w.WriteString("</" + tag + ">") }

// element writes an element without content.
func (w *writer) element(selector string, attributes ...any) {
	w.open(selector, attributes...)
	tag, _, _ := strings.Cut(selector, ".")
	w.close(tag)
}

// text writes a text element with the given classes.
func (w *writer) text(classes, content string, attributes ...any) {
	w.open("text."+classes, attributes...)
	w.WriteString(markup(content))
	w.close("text")
}

// shortText writes a text whose second part is hidden on narrow screens.
func (w *writer) shortText(classes, always, wide string, attributes ...any) {
	w.open("text."+classes, attributes...)
	w.WriteString(markup(always))
	w.open("tspan.wide")
	w.WriteString(markup(" " + wide))
	w.close("tspan")
	w.close("text")
}

func (w *writer) horizontal(class string, y float64) {
	w.element("line."+class, "x2", "100%", "y1", y, "y2", y)
}

func (w *writer) vertical(class string, x percent, y1, y2 float64) {
	w.element("line."+class, "x1", x, "x2", x, "y1", y1, "y2", y2)
}

// bar writes a rectangle whose x and width are percentages.
func (w *writer) bar(class string, b report.Bar, top float64) {
	w.element("rect."+class, "x", percent(b.X), "width", percent(b.Width), "y", top+b.Y, "height", b.Height)
}

// path is path data in a field of 10,000 units by ten units per pixel. Empty paths are skipped.
type path struct{ class, data string }

// paths writes paths that stretch with the width of the plot.
func (w *writer) paths(top, height float64, paths ...path) {
	height = max(height, 1)
	w.open("svg", "y", top, "width", "100%", "height", height, "viewBox", "0 0 10000 "+markup(height*10), "preserveAspectRatio", "none")
	for _, p := range paths {
		if p.data != "" {
			w.element("path."+p.class, "d", p.data, "vector-effect", "non-scaling-stroke")
		}
	}
	w.close("svg")
}

// canvas is a chart that is being drawn.
type canvas struct {
	writer
	labels writer
	lanes  LabelLanes
	legend legend
}

func (c *canvas) chart(height float64, summary string) Chart {
	return Chart{Height: height, Summary: summary, Labels: c.labels.String(), Plot: c.String(), Legend: c.legend, Lanes: c.lanes}
}

// sideLabel writes a label left of the plot.
func (c *canvas) sideLabel(text string, y float64) {
	c.labels.text("", text, "x", 48, "y", y, "text-anchor", "end")
}

// sizeAxis draws the labels and grid lines of a plot that starts at top.
func (c *canvas) sizeAxis(ticks []report.Tick, top float64) {
	for _, t := range ticks {
		c.sideLabel(t.Label, top+t.At+4)
		c.horizontal("grid", top+t.At)
	}
}

// timeAxisHeight is the room that timeAxis needs below its line.
const timeAxisHeight = 24

// timeAxis draws the horizontal axis at y. Names beside the plot leave a phone less room for its labels, so they are added first.
func (c *canvas) timeAxis(ticks []report.Tick, y float64) {
	c.horizontal("axis", y)
	free := math.Inf(-1)
	for _, t := range ticks {
		width := TextWidth(plain(t.Label))
		left := t.At*narrowestPlot/100 - width*map[string]float64{"middle": .5, "end": 1}[anchorAt(t.At)]
		if t.Minor = t.Minor || c.lanes.Room > 0 && left < free; !t.Minor {
			free = left + width + gap/2
		}
		c.vertical("axis", percent(t.At), y, y+4)
		class := ""
		if t.Minor {
			class = "wide"
		}
		c.text(class, t.Label, "x", percent(t.At), "y", y+17, "text-anchor", anchorAt(t.At))
	}
}

// peak marks the highest point of a plot.
func (c *canvas) peak(p *report.PeakMark) {
	if p != nil {
		c.element("circle.a-index", "cx", percent(p.X), "cy", c.lanes.Top+p.Y, "r", 3)
		c.lanes.Above = append(c.lanes.Above, Label{X: p.X, Y: c.lanes.Top + p.Y, Text: []string{p.Label}, Strong: true, Rank: Major})
	}
}

// anchorAt keeps a text at x percent inside the plot.
func anchorAt(x float64) string {
	switch {
	case x < 4:
		return "start"
	case x > 96:
		return "end"
	}
	return "middle"
}
