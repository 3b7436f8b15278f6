package chart

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/report"
)

// This file draws an [Outlook] that starts from today.

// changeChart is the plot of a change. Its time axis ends soon after the usage has settled, or has left the plot.
type changeChart struct {
	canvas
	*usage.Course
	units     format.Units
	high      calc.Bytes
	intervals int
	placed    []markLabel
	lines     []float64 // heights that no label may cover
}

const changeTop, changeHeight = 24.0, 240.0

const fullDot = "over-flat" //text:no

func (o Outlook) changeChart(units format.Units) Chart {
	c := &changeChart{Course: usage.CourseOf(o.Change), units: units}
	c.chooseAxes()
	if c.Size > 0 {
		c.sizeAxis(c.shareTicks(), changeTop)
	} else {
		c.sizeAxis(sizeTicks(c.high, o.BinaryUnits, c.y), changeTop)
	}
	line, ground := c.line(min(c.Today.Used, c.Changed[0]), c.Changed, 0), "V"+markup(changeHeight*10)+"H0Z"
	var over string
	if c.Size > 0 && c.Peak > c.Size {
		over = c.line(0, c.Changed, c.Size) + "V" + markup(math.Round(10*c.y(c.Size))) + "H0Z"
	}
	c.paths(changeTop, changeHeight, path{"a-log", line + ground}, path{"a-over", over}, path{"l-measured", c.line(c.Today.Used, c.Unchanged, 0)}, path{"l-now", line})
	c.reserve(c.Today.Used)
	c.legend.line(true, "l-now", "With the change")
	c.legend.line(c.Unchanged != nil, "l-measured", "Without it")
	if c.Size > 0 {
		limit := calc.Bytes(float64(c.Size) * float64(o.Limit) / float64(max(o.Size, 1)))
		c.horizontal("limit", changeTop+c.y(limit))
		c.horizontal("l-total", changeTop+c.y(c.Size))
		c.reserve(limit)
		c.reserve(c.Size)
		c.legend.line(true, "limit", fmt.Sprintf("%s limit", format.Share(o.Limit, o.Size)))
		c.legend.line(true, "l-total", fmt.Sprintf("Disk: %s", cmp.Or(o.SizeText, format.Disk(units, c.Size))))
	}
	ticks := monthTicks(c.end())
	ticks[0].Label = "Today"
	c.timeAxis(ticks, changeTop+changeHeight)
	summary := []string{fmt.Sprintf("Usage of the fullest disk over the next %s", report.Span(c.end()))}
	for _, m := range c.marks() {
		c.mark(m)
		summary = append(summary, m.text)
	}
	return c.chart(changeTop+changeHeight+timeAxisHeight, strings.Join(summary, ". ")+".")
}

func (c *changeChart) chooseAxes() {
	const fewestIntervals = 6
	c.high = max(c.Peak, c.Today.Used, 1)
	c.high += c.high / 10 // room for a label
	if c.Size > 0 {
		c.high = min(max(c.high, c.Size), c.Size+c.Size/2)
	}
	end := calc.Never
	if c.SettlesAt > 0 && c.SettlesAt != calc.Never {
		end = c.SettlesAt + c.SettlesAt/2
	}
	if leaves := usage.FirstAt(c.Changed, c.high, c.Span); leaves != calc.Never && (c.SettlesAt == calc.Never || !c.Overshoots) {
		end = min(end, leaves+leaves/4)
	}
	c.intervals = min(len(c.Changed), max(int(min(end/c.Span, math.MaxInt32))+1, fewestIntervals))
}

func (c *changeChart) end() calc.Millis { return c.Span * calc.Millis(c.intervals) }

func (c *changeChart) y(b calc.Bytes) float64 { return changeHeight * (1 - float64(b)/float64(c.high)) }

// shareTicks returns a tick for each fifth of the disk.
func (c *changeChart) shareTicks() []report.Tick {
	ticks := []report.Tick{{At: c.y(0), Label: "0"}}
	for share := 20; float64(c.Size)*float64(share)/100 <= float64(c.high); share += 20 {
		ticks = append(ticks, report.Tick{At: c.y(calc.Bytes(float64(c.Size) * float64(share) / 100)), Label: strconv.Itoa(share) + "\u00a0%"})
	}
	return ticks
}

// line returns the path of a series from a first level, and never below a floor. Each point is the maximum of some intervals, which
// hides the teeth of the segments. It is "" for an empty series.
func (c *changeChart) line(first calc.Bytes, series []calc.Bytes, floor calc.Bytes) string {
	if len(series) == 0 {
		return ""
	}
	point := func(x int, b calc.Bytes) string {
		return strconv.Itoa(10000*x/c.intervals) + " " + markup(math.Round(10*max(c.y(max(b, floor)), -100*changeHeight)))
	}
	points := []string{point(0, first)}
	const mostPoints = 48
	series, x := series[:min(len(series), c.intervals)], 0
	for part := range slices.Chunk(series, (c.intervals-1)/mostPoints+1) {
		highest := slices.Max(part)
		points = append(points, point(x+slices.Index(part, highest)+1, highest))
		if x += len(part); x == len(series) {
			points = append(points, point(x, highest))
		}
	}
	return "M" + strings.Join(points, "L")
}

// changeMark is a point of the curve with its label.
type changeMark struct {
	text, dot string // the dot is a class, or "" for none
	at        calc.Millis
	level     calc.Bytes
	isBelow   bool // the label
}

func (c *changeChart) levelText(b calc.Bytes) string {
	if c.Size == 0 {
		return c.units.Text(b)
	}
	return format.Share(b, c.Size)
}

// marks returns today's level, when the disk is full, the peak on the way, and where the usage ends.
func (c *changeChart) marks() []changeMark {
	today := format.NoBreak(format.OnDisk(c.units, c.Today.Used, c.Size))
	if c.Today.Size == c.Size { // a share of another disk would not match the axis
		today = c.levelText(c.Today.Used)
	}
	rises := c.Changed[c.intervals/4] >= c.Today.Used
	marks := []changeMark{{fmt.Sprintf("Today %s", today), "a-index", 0, c.Today.Used, rises}}
	isFull := c.FullAt != calc.Never
	if isFull {
		marks = append(marks, changeMark{c.Full, fullDot, c.FullAt, c.Size, false})
	} else if c.Overshoots && c.PeakAt > 0 && c.levelText(c.Peak) != today {
		marks = append(marks, changeMark{fmt.Sprintf("Peak %s after %s", c.levelText(c.Peak), format.About(c.PeakAt)), "past-many", c.PeakAt, c.Peak, false})
	}
	end := changeMark{dot: "a-index", at: c.SettlesAt, level: c.Settled, isBelow: c.Overshoots}
	switch settled := c.levelText(c.Settled); {
	case c.SettlesAt == calc.Never && isFull:
		return marks
	case c.SettlesAt == calc.Never:
		last := slices.Max(c.Changed[len(c.Changed)*9/10:])
		end.text, end.at, end.level = fmt.Sprintf("%s after %s", c.levelText(last), format.About(c.end())), c.end(), last
	case isFull:
		end.text, end.dot, end.at = fmt.Sprintf("Would settle at %s", settled), "", c.end()
	case c.SettlesAt == 0:
		end.text, end.dot, end.at = fmt.Sprintf("Stays at %s", settled), "", c.end()
	default:
		end.text = fmt.Sprintf("Settles at %s after %s", settled, format.About(c.SettlesAt))
	}
	if end.level > c.high {
		end.dot, end.at, end.level = "", c.end(), c.high
	}
	return append(marks, end)
}

// markLabel is the room of a label on a phone: percentages of the width, and its baseline.
type markLabel struct{ from, to, y float64 }

const labelHeight = 14

// reserve keeps the labels off a horizontal line.
func (c *changeChart) reserve(level calc.Bytes) { c.lines = append(c.lines, changeTop+c.y(level)) }

// isFree reports whether a label is inside the plot, and covers neither a line nor another label.
func (c *changeChart) isFree(room markLabel) bool {
	coversLine := func(y float64) bool { return room.y-labelHeight+2 < y && y < room.y+4 }
	coversLabel := func(other markLabel) bool {
		return room.from < other.to && other.from < room.to && math.Abs(room.y-other.y) < labelHeight
	}
	isInside := labelHeight <= room.y && room.y <= changeTop+changeHeight-4
	return isInside && !slices.ContainsFunc(c.lines, coversLine) && !slices.ContainsFunc(c.placed, coversLabel)
}

// mark draws a dot, and its label at the nearest free height.
func (c *changeChart) mark(m changeMark) {
	const percentPerLetter, farthest = 2.5, 60
	x, y := min(100*float64(m.at)/float64(c.end()), 100), changeTop+c.y(m.level)
	isFull := m.dot == fullDot
	if isFull {
		c.vertical("check", percent(x), y, changeTop+changeHeight)
	}
	if m.dot != "" {
		c.element("circle."+m.dot, "cx", percent(x), "cy", y, "r", 4.5)
	}
	width := percentPerLetter * float64(utf8.RuneCountInString(m.text))
	anchor, dx, room := "middle", 0.0, markLabel{from: x - width/2, to: x + width/2}
	switch {
	case isFull && x >= width: // the curve rises to its right, so that is below it, and the left is above it
		anchor, dx, room.from, room.to = "end", -6, x-width, x
	case isFull || room.from < 0:
		anchor, dx, room.from, room.to = "start", 8, x, x+width
		m.isBelow = m.isBelow || isFull
	case room.to > 100:
		anchor, x, room.from, room.to = "end", 100, 100-width, 100
	}
	var heights []float64
	for distance := 0.0; distance <= farthest; distance += 2 {
		preferred, other := y-9-distance, y+18+distance
		if m.isBelow {
			preferred, other = other, preferred
		}
		if heights = append(heights, preferred); distance >= labelHeight { // the curve is on the other side
			heights = append(heights, other+math.Copysign(labelHeight, y-other))
		}
	}
	room.y = heights[max(0, slices.IndexFunc(heights, func(y float64) bool { return c.isFree(markLabel{room.from, room.to, y}) }))]
	c.placed = append(c.placed, room)
	c.label(m.text, percent(x), dx, room.y, anchor)
}
