package chart

import (
	"fmt"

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
	c.lanes.Top, c.lanes.Bottom = top, bottom
	c.sizeAxis(p.Sizes, top)
	c.areas(&p.Plot, top)
	c.paths(top, p.Height, path{"l-total", p.Stairs})
	for _, l := range p.Levels {
		class := "limit"
		if l.Breach {
			class = "limit.breach"
		}
		c.horizontal(class, top+l.Y)
		c.name(top+l.Y, Usual, "", l.Name)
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

// decidingThreshold draws the usage of an instance in the manner of an [Outlook].
func decidingThreshold(p *report.LevelPlot) Chart {
	const top = labelLeading / 2
	var c canvas
	bottom, level := top+p.Height, top+p.Deciding.Y
	c.lanes.Top, c.lanes.Bottom = top, bottom
	c.paths(top, p.Height, path{"a-today", p.Least}, path{"l-now", p.Total})
	c.horizontal("l-size", top)
	c.name(top, Usual, "", p.Full)
	c.ticks(p.Times)
	c.lanes.Below[0].Rank = Essential
	line, style := "l-size.l-limit", markStyles[AboveLimit]
	if p.Deciding.Breach {
		line, style = "limit.breach", markStyles[Full]
	} else if p.Reached == nil {
		style = markStyles[LimitLine]
	}
	c.horizontal(line, level)
	c.name(level, Major, style.ink, p.Deciding.Name)
	if r := p.Retention; r != nil {
		c.vertical("retention-line", percent(r.At), level, bottom)
		c.lanes.Below = append(c.lanes.Below, Label{X: r.At, Y: bottom, Text: []string{r.Label}, Rank: Usual})
	}
	if r := p.Reached; r != nil {
		c.element("circle.moment."+style.shape, "cx", percent(r.At), "cy", level, "r", 5)
		c.lanes.Below = append(c.lanes.Below, Label{r.At, level, []string{r.Label}, style.ink, true, Major})
	}
	chart := c.chart(bottom+belowHeight-labelLeading, p.Summary)
	chart.Wide, chart.Width = true, phoneWidth-usualRoom // it has no labels to its left
	return chart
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
