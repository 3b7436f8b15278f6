package chart

import (
	"fmt"
	"math"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// Thresholds draws disk usage with a service's thresholds, and the service's deletions below the axis. If one threshold decides, it draws
// only that.
func Thresholds(p *report.LevelPlot) Chart {
	if p.Deciding != nil {
		return decidingThreshold(p)
	}
	const top, laneHeight = 20, 18
	var c canvas
	bottom := top + p.Height
	c.sizeAxis(p.Sizes, top)
	c.areas(&p.Plot, top)
	c.paths(top, p.Height, path{"l-total", p.Stairs})
	for _, l := range p.Levels {
		class := "limit"
		if l.Breach {
			class = "limit.breach"
		}
		c.horizontal(class, top+l.Y)
		c.label(l.Name, [...]percent{1, 99, 50}[l.Side], 0, top+l.Y-4, [...]string{"start", "end", "middle"}[l.Side])
	}
	c.timeAxis(p.Times, bottom)

	y := bottom + timeAxisHeight + 4
	for _, lane := range p.Lanes {
		c.sideLabel(lane.Name, y+11)
		c.horizontal("grid", y+6)
		for _, b := range lane.Bars {
			if b[1] > 0 {
				c.bar("lane."+lane.Class, report.Bar{X: b[0], Width: max(b[1], 0.3), Height: 12}, y)
			} else {
				c.vertical("lane."+lane.Class, percent(b[0]), y, y+12)
			}
		}
		y += laneHeight
	}
	if p.Swing == "" {
		c.legend.fill(true, "a-log", "Disk usage")
	} else {
		c.legend.fill(true, "a-log", "Minimum")
		c.legend.fill(true, "a-swing", "Min–max range")
	}
	c.legend.line(p.Stairs != "", "l-total", "Disk size")
	c.legend.line(len(p.Levels) > 0, "limit", "Service threshold")
	return c.chart(y, p.Summary)
}

// decidingThreshold draws the usage of an instance in the manner of a change. A card changes the height of the plot, so each label
// keeps its distance from its line with dy.
func decidingThreshold(p *report.LevelPlot) Chart {
	const top, tight = 18.0, .14
	var c canvas
	bottom, level := top+p.Height, top+p.Deciding.Y
	c.paths(top, p.Height, path{"a-today", p.Least}, path{"l-now", p.Total})
	c.horizontal("l-size", top)
	c.text("", p.Full, "y", top-6)
	c.timeAxis(p.Times, bottom)
	line, ink, flag := "l-size.l-limit", "", "at-limit"
	if p.Deciding.Breach {
		line, ink, flag = "limit.breach", "alarm", "at-size"
	} else if p.Reached != nil {
		ink = "strong.past-text"
	}
	c.horizontal(line, level)
	if r := p.Retention; r != nil {
		c.vertical("retention-line", percent(r.At), level, bottom)
		dx, dy, anchor := -7, -18, "end"
		if r.At < 40 {
			dx, anchor = 7, "start"
		}
		if p.Reached != nil && math.Abs(p.Reached.At-r.At) < 55 { // above the flag
			dy = -40
		}
		c.text("", r.Label, "x", percent(r.At), "dx", dx, "y", bottom+4, "dy", dy, "text-anchor", anchor)
	}
	x, dx, dy := percent(0), 0, -10
	if p.Deciding.Y < tight*p.Height {
		dy = 12
	} else {
		ink += ".halo" // in a low card, it covers the line above
	}
	if r := p.Reached; r != nil {
		c.vertical(flag, percent(r.At), level, bottom)
		c.element("circle.moment."+flag, "cx", percent(r.At), "cy", level, "r", 6)
		c.pennant(flag, *r, bottom)
		if r.At < 25 || r.At < 50 && dy > 0 {
			x, dx = percent(r.At), 12
		}
	}
	c.text(ink, p.Deciding.Name, "x", x, "dx", dx, "y", level+4, "dy", dy)
	chart := c.chart(bottom+timeAxisHeight, p.Summary)
	chart.Wide = true // it has no labels to its left
	return chart
}

// pennant writes the label of a moment on a plate above the time axis. The plate is a path, so that [Chart.fit] keeps its height.
func (c *canvas) pennant(class string, moment report.Tick, axis float64) {
	const narrowestPlot = 280
	width := textWidth(report.Words{{Text: moment.Label, Strong: true}}, labelSize) + 8
	x := moment.At * narrowestPlot / 100
	left := max(min(-width/2, narrowestPlot-x-width-4), 4-x)
	c.open("svg", "x", percent(moment.At), "y", axis, "overflow", "visible")
	c.element("path."+class, "d", fmt.Sprintf("M%.0f -24h%.0fv12h-%.0[2]fz", left, width), "stroke-width", 8, "stroke-linejoin", "round") //text:no
	c.text("flag-text", moment.Label, "x", left+width/2, "dy", -14, "text-anchor", "middle")
	c.close("svg")
}

// Gauge is an amount of storage compared with a capacity.
type Gauge struct {
	Label    string
	Parts    []units.Bytes // drawn side by side
	Light    bool          // the amount is reserved or added, and not measured usage
	Moved    units.Bytes   // parts that start at or above it exist only after a reassignment; 0 for none
	Capacity units.Bytes   // 0 if unknown
	Limit    units.Bytes   // parts that end above it are highlighted; 0 for none
	Scale    units.Bytes   // the amount at the right edge
}

// Bar draws a gauge as one horizontal bar. Its text has the units of the capacity.
func Bar(g Gauge) Chart {
	const height = 26
	size := format.SizesFor(g.Capacity).Text
	share := func(b units.Bytes) float64 { return min(float64(b)/float64(max(g.Scale, 1)), 1) * 100 }
	var c canvas
	if g.Capacity > 0 {
		c.bar("room", report.Bar{Width: share(g.Capacity), Y: .5, Height: height + 1}, 0)
	}
	sum, exceeded, moved := units.Bytes(0), false, false
	for _, part := range g.Parts {
		class := "part"
		if exceeded = g.Limit > 0 && sum+part > g.Limit; exceeded {
			class = "part.hot"
		} else if g.Light {
			class = "part.b"
		}
		if moved = g.Moved > 0 && sum >= g.Moved; moved {
			class += ".moved"
		}
		c.bar(class, report.Bar{X: share(sum), Width: share(sum+part) - share(sum), Height: height}, 1)
		sum += part
	}
	if g.Limit > 0 {
		c.vertical("limit", percent(share(g.Limit)), -4, height+6)
	}
	c.legend.fill(moved, "part.b.moved", "Only if you move the lost replicas")
	c.legend.fill(exceeded, "part.hot", "Above the limit")
	c.legend.line(g.Limit > 0, "limit", fmt.Sprintf("Limit: %s", size(g.Limit)))
	chart := c.chart(height+2, g.Label+": "+size(sum))
	chart.Wide = true
	return chart
}
