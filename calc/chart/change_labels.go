package chart

import (
	"math"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/report"
)

// This file keeps the labels of a change's chart off its lines, and off each other.

// box is the room of a label.
type box struct{ left, top, right, bottom float64 }

func (b box) overlaps(o box) bool {
	return b.left < o.right && o.left < b.right && b.top < o.bottom && o.top < b.bottom
}

func boxAt(p point) box { return box{p.x, p.y, p.x, p.y} }

func (b box) distanceTo(o box) float64 {
	return math.Hypot(max(o.left-b.right, b.left-o.right, 0), max(o.top-b.bottom, b.top-o.bottom, 0))
}

// mark is the dot or the line that a label belongs to. The zero value admits a label anywhere.
type mark struct {
	box
	others []box   // those that a reader could take for it
	reach  float64 // the largest distance of its label
}

// admits reports whether a label is beside the mark, and clearly nearer to it than to any other.
func (m mark) admits(label box) bool {
	const clearly = 7
	own := label.distanceTo(m.box)
	isAsNear := func(other box) bool { // a mark right behind its own is not
		return label.distanceTo(other) < own+min(clearly, m.distanceTo(other)/2)
	}
	return m.reach == 0 || own <= m.reach && !slices.ContainsFunc(m.others, isAsNear)
}

// labelledPlot is a canvas that remembers what a label must not cover.
type labelledPlot struct {
	canvas
	width          float64 // of the chart
	right, bottom  float64 // of its plot
	curves, levels []curve
	labelled, dots []box
	poles          []box
}

const labelSize, labelHeight = 12.0, 16.0

// farthest is how far a label moves from its spot to find room.
const farthest = 72.0

func (p *labelledPlot) share(x float64) percent { return percent(100 * x / p.width) }

// pathOf returns a curve for [writer.paths], or "" for none.
func (p *labelledPlot) pathOf(c curve) string {
	var data strings.Builder
	command := "M" //text:no
	for _, at := range c {
		data.WriteString(command + markup(math.Round(10000*at.x/p.width)) + " " + markup(math.Round(10*at.y)))
		command = "L" //text:no
	}
	return data.String()
}

// level draws a horizontal line across the plot.
func (p *labelledPlot) level(class string, y float64) {
	p.element("line."+class, "x2", p.share(p.right), "y1", y, "y2", y)
	p.levels = append(p.levels, curve{{0, y}})
}

func (p *labelledPlot) dot(class string, at point, radius float64) {
	p.element("circle."+class, "cx", p.share(at.x), "cy", at.y, "r", radius)
	p.dots = append(p.dots, box{at.x - radius, at.y - radius/2, at.x + radius, at.y + radius/2})
}

// spot is a place for a label, above or below a point.
type spot struct {
	point
	anchor string
	side   float64
}

const above, below = -1.0, 1.0

// nameLevel labels one of the horizontal lines, if there is room beside it.
func (p *labelledPlot) nameLevel(class, text string, y float64) {
	own := mark{box: box{0, y, p.right, y}, reach: labelHeight / 3}
	for _, other := range p.levels {
		if at := other[0].y; math.Abs(at-y) > 1 {
			own.others = append(own.others, box{0, at, p.right, at})
		}
	}
	var spots []spot
	for _, side := range []float64{above, below} {
		spots = append(spots, spot{point{0, y}, "start", side}, spot{point{p.right / 2, y}, "middle", side}, spot{point{p.right, y}, "end", side})
	}
	p.placeAt(own, class, text, spots...)
}

// alongCurve returns the spots at the end of a curve. The side away from the other curve comes first.
func (p *labelledPlot) alongCurve(c curve, isHigher bool) []spot {
	end := point{p.right - 2, c.at(p.right)}
	if last := c[len(c)-1]; last.x < end.x-labelHeight && last.y < c[0].y { // it has left the plot
		return []spot{{point{last.x + 6, last.y - labelHeight/2}, "start", below}, {last, "end", above}}
	}
	if isHigher {
		return []spot{{end, "end", above}, {end, "end", below}}
	}
	underSlope := point{end.x, c.at(p.right * 2 / 3)}
	return []spot{{end, "end", below}, {end, "end", above}, {underSlope, "end", below}}
}

// bestSpot returns where a label of a mark covers least. It prefers the earlier spots, and stays close to them. found is false if the mark
// admits none.
func (p *labelledPlot) bestSpot(of mark, class, text string, spots []spot) (best spot, room box, found bool) {
	const laterSpot, halfHeight = 5.0, 7.0
	width := textWidth(report.Words{{Text: text, Strong: strings.Contains(class, "strong")}}, labelSize)
	least := math.Inf(1)
	for i, s := range spots {
		left := s.x - width*map[string]float64{"middle": .5, "end": 1}[s.anchor]
		for distance := 0.0; distance <= farthest; distance += 2 {
			middle := s.y + s.side*(halfHeight+3+distance)
			b := box{left, middle - halfHeight, left + width, middle + halfHeight}
			if cost := p.covered(b) + 2*distance + laterSpot*float64(i); cost < least && of.admits(b) {
				best, room, least, found = s, b, cost, true
			}
		}
	}
	return best, room, found
}

// place writes a label at its [labelledPlot.bestSpot].
func (p *labelledPlot) place(class, text string, spots ...spot) {
	best, room, _ := p.bestSpot(mark{}, class, text, spots)
	p.write(class, text, best, room)
}

// placeAt is [labelledPlot.place] for the label of a mark. It leaves the label out, and reports false, rather than put it at another mark
// or on a curve.
func (p *labelledPlot) placeAt(own mark, class, text string, spots ...spot) bool {
	best, room, found := p.bestSpot(own, class, text, spots)
	if found = found && p.covered(room) <= onLine; found {
		p.write(class, text, best, room)
	}
	return found
}

func (p *labelledPlot) write(class, text string, best spot, room box) {
	p.labelled = append(p.labelled, room)
	if room.crosses(p.curves) || room.crosses(p.levels) || slices.ContainsFunc(p.poles, room.overlaps) {
		class += ".halo"
	}
	p.text(class, text, "x", p.share(best.x), "y", room.bottom-3, "text-anchor", best.anchor)
}

// Results of [labelledPlot.covered].
const onLine, unreadable = 50, 1000

// covered rates how much a label would hide. A horizontal line can be followed behind it, but the usage cannot.
func (p *labelledPlot) covered(b box) float64 {
	switch {
	case b.left < 0 || b.right > p.width || b.top < 0 || b.bottom > p.bottom || slices.ContainsFunc(p.labelled, b.overlaps):
		return unreadable
	case slices.ContainsFunc(p.dots, b.overlaps), b.crosses(p.curves):
		return 4 * onLine
	case b.crosses(p.levels):
		return onLine
	}
	return 0
}

func (b box) crosses(lines []curve) bool {
	return slices.ContainsFunc(lines, func(c curve) bool {
		if c == nil {
			return false
		}
		top, bottom := c.heights(b.left, b.right)
		return top < b.bottom && b.top < bottom
	})
}

// beside writes a label right of the plot, with its middle at a height.
func (p *labelledPlot) beside(class, text string, y float64) {
	p.text(class, text, "x", p.share(p.right), "dx", 10, "y", y+4)
	p.labelled = append(p.labelled, box{p.right + 10, y - labelSize/2, p.width, y + labelSize/2})
}
