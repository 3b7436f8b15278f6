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
	for i, m := range l.Marks { // the bars cover the lines, so that none crosses a label
		x := percent(m.X)
		if i < len(l.Marks)-1 {
			c.vertical("retention-line", x, top, top+rowHeight)
			continue
		}
		if m.X < 100 {
			c.vertical("retention-line", x, top-18, axis)
		}
		if m.X > 40 {
			c.text("strong", m.Label, "x", x, "dx", -6, "y", top-8, "text-anchor", "end")
		} else {
			c.text("strong", m.Label, "x", x, "dx", 6, "y", top-8)
		}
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
	const narrowestPlot = 230
	needed := 100 * (textWidth(report.Words{{Text: b.Label, Strong: true}}, labelSize) + 8) / narrowestPlot
	switch end := b.X + b.Width; {
	case b.Label == "":
	case needed <= b.Width:
		c.text(class, b.Label, "x", percent(b.X+b.Width/2), "y", baseline, "text-anchor", "middle")
	case needed <= 100-end || end < 50:
		c.text("halo."+class, b.Label, "x", percent(end), "dx", 8, "y", baseline)
	default:
		c.text("halo."+class, b.Label, "x", percent(end), "dx", -6, "y", baseline+lower, "text-anchor", "end")
	}
}
