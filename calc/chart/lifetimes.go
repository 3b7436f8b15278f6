package chart

import "github.com/partsize/partsize/calc/report"

// Lifetimes draws the lifetime of remote data above that of its metadata, and below them the fix.
func Lifetimes(l *report.MetadataLives) Chart {
	const top, rowHeight, barHeight = 24.0, 50.0, 26.0
	var c canvas
	y := top
	row := func(name, fill, ink string, bars []report.LifeBar) {
		c.labels.text("", name, "y", y+barHeight/2+4)
		for _, b := range bars {
			fill, ink := fill, ink
			if b.State == report.LifeDangling {
				fill, ink = "is-risk", "harm-text"
			}
			c.bar(fill, report.Bar{X: b.X, Width: max(b.Width, .3), Height: barHeight}, y)
			c.nameLife(b, "strong."+ink, y+barHeight/2+4, rowHeight/2)
		}
		y += rowHeight
	}
	axis := top + 2*rowHeight - 4
	if l.Fix != nil {
		axis += rowHeight
	}
	c.lanes.Top = top
	for i, m := range l.Marks { // a line passes only between the rows, so that it crosses no label
		if i < len(l.Marks)-1 {
			c.vertical("retention-line", percent(m.X), top+barHeight, top+rowHeight)
			continue
		}
		for y := top + barHeight; y < axis && m.X < 100; y += rowHeight {
			c.vertical("retention-line", percent(m.X), y, min(y+rowHeight-barHeight, axis))
		}
		c.lanes.Above = append(c.lanes.Above, Label{X: m.X, Y: top, Text: []string{m.Label}, Strong: true, Rank: Major})
	}
	row("Remote data", "remote", "", l.Segment)
	row("Metadata", "both", "", l.Records)
	if l.Fix != nil {
		row("Fix", "is-fix", "try-text", l.Fix)
	}
	c.timeAxis(l.Times, axis)
	chart := c.chart(axis+timeAxisHeight, l.Summary)
	chart.Wide = true
	return chart
}

// nameLife writes the label of a bar where it fits on a phone: in the bar, after it, or else some pixels lower.
func (c *canvas) nameLife(b report.LifeBar, class string, baseline, lower float64) {
	const leastWidth = 230
	needed := 100 * (textWidth(report.Words{{Text: b.Label, Strong: true}}, labelSize) + 8) / leastWidth
	switch end := b.X + b.Width; {
	case b.Label == "":
	case needed <= b.Width:
		c.text(class, b.Label, "x", percent(b.X+b.Width/2), "y", baseline, "text-anchor", "middle")
	case needed <= 100-end || end < 50:
		c.text(class, b.Label, "x", percent(end), "dx", 8, "y", baseline)
	default:
		c.text(class, b.Label, "x", percent(end), "dx", -6, "y", baseline+lower, "text-anchor", "end")
	}
}
