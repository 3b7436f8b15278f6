package chart

import (
	"cmp"
	"math"
	"slices"

	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// Outlook is the usage of one disk over time. Its marks have all figures, and the chart calculates none.
type Outlook struct {
	// Usage and Without are the maximum in each interval of Span, after Start. Without is the usage without a change, or nil.
	Usage, Without []units.Bytes
	Start          units.Bytes
	StartName      string       // for the readout; "" is "Today"
	Span, End      units.Millis // End is that of the axis
	LoadAt         units.Millis // the start of a load on a later day, or 0
	Size           units.Bytes  // 0 if unknown
	IsChange       bool
	IsUndated      bool // the axis has no ticks
	StartsLate     bool // the axis starts shortly before LoadAt, and its times count from that
	Marks          []Mark
	Summary        string
	// Read, unless it is nil, words the levels at a time for the readout under the pointer. without is negative if there is none.
	Read func(at units.Millis, used, without units.Bytes) (level, other string)
	// Width and Height are the room in pixels that the chart is laid out for. It may be shown wider. 0 suits a phone.
	Width, Height float64
}

// Mark is a fact of an answer, with its place in an [Outlook].
type Mark struct {
	Kind  MarkKind
	At    units.Millis
	Level units.Bytes
	Text  []string // as in [Label]; nil for none
	Rank  Rank
}

// MarkKind says how a mark is drawn.
type MarkKind int

// The kinds of marks.
const (
	// Moments, which are named below the axis
	Time MarkKind = iota // it has no level
	Today
	After
	AboveLimit
	Full
	FullWithout // on the curve without the change

	Peak

	// Horizontal lines
	SizeLine
	LimitLine
	EvenLine
	TodayLine

	// The names of the curves
	UsageName
	WithoutName

	// Where time plays no part, bars replace the curves.
	LevelBar
	TightBar
	FullBar
)

// markStyles have the classes of each kind's shape and of its text.
var markStyles = [...]struct{ shape, ink string }{
	Today: {"a-index", "today-text"}, After: {"cursor-dot", "try-text"}, AboveLimit: {"at-limit", "past-text"},
	Full: {"at-size", "harm-text"}, FullWithout: {"a-index", "today-text"}, Peak: {"cursor-dot", "try-text"},
	SizeLine: {"l-size", ""}, LimitLine: {"l-size.l-limit", ""}, TodayLine: {"today-curve.l-limit", "today-text"},
	EvenLine: {"l-changed", "try-text"}, UsageName: {"", "try-text"}, WithoutName: {"", "today-text"},
	LevelBar: {"t0", ""}, TightBar: {"t1", "past-text"}, FullBar: {"excess", "harm-text"},
}

// outlookPlot draws an outlook. Its curves are in a square field, so that they are the same at every size.
type outlookPlot struct {
	canvas
	Outlook
	high           units.Bytes // at the top
	usage, without curve
	exits          [2]float64 // where each of them leaves the plot for good, or 0
}

const field, phoneWidth = 400.0, 320

// Chart draws the outlook.
func (o Outlook) Chart() Chart {
	const phoneHeight, wideFrom, lowestPlot = 288, 600, 30
	if len(o.Usage) == 0 || o.Span <= 0 || o.End <= 0 {
		return Chart{}
	}
	o.Marks = slices.DeleteFunc(slices.Clone(o.Marks), func(m Mark) bool { return m.At > o.End })
	p := &outlookPlot{Outlook: o}
	bars := slices.DeleteFunc(slices.Clone(o.Marks), func(m Mark) bool { return m.Kind < LevelBar })
	highest := p.chooseTop(bars)
	p.lanes = LabelLanes{Top: labelLeading / 2, Room: usualRoom}
	if o.Width >= wideFrom {
		p.lanes.Room = wideRoom
	}
	if highest > p.high || slices.ContainsFunc(o.Marks, func(m Mark) bool { return m.Kind == Peak }) {
		p.lanes.Top = AboveHeight
	}
	p.lanes.Bottom = max(cmp.Or(o.Height, phoneHeight)-belowHeight, p.lanes.Top+lowestPlot)
	if len(bars) > 0 {
		p.drawBars(bars)
	} else {
		p.drawCurves()
	}
	for _, m := range slices.Backward(o.Marks) { // the first ones are on top
		p.draw(m)
	}
	slices.Reverse(p.lanes.Below)
	slices.Reverse(p.lanes.Beside)
	chart := p.chart(p.lanes.Bottom+belowHeight, o.Summary)
	chart.Wide, chart.Width = true, cmp.Or(o.Width, phoneWidth)-p.lanes.Room
	if o.Read != nil && len(bars) == 0 {
		chart.Readings = p.readings()
	}
	return chart
}

// chooseTop ends the plot at 125 % of the disk at most, and returns the highest level within its time.
func (p *outlookPlot) chooseTop(bars []Mark) (highest units.Bytes) {
	highest = slices.Max(slices.Concat(p.shown(p.Usage), p.shown(p.Without)))
	if len(bars) > 0 {
		highest = slices.MaxFunc(bars, func(a, b Mark) int { return cmp.Compare(a.Level, b.Level) }).Level
	}
	p.high = highest
	if p.Size > 0 {
		p.high = min(highest, p.Size+p.Size/4)
	}
	p.high = max(p.high, p.Size, p.Start, 1)
	return highest
}

func (p *outlookPlot) shown(series []units.Bytes) []units.Bytes {
	return series[:min(units.Millis(len(series)), (p.End-1)/p.Span+1)]
}

// pointOf returns a place in the field.
func (p *outlookPlot) pointOf(at units.Millis, level units.Bytes) point {
	return point{field * min(float64(at)/float64(p.End), 1), field * (1 - float64(level)/float64(p.high))}
}

// place converts a point of the field to percent of the width, and pixels.
func (p *outlookPlot) place(at point) point {
	return point{100 * at.x / field, p.lanes.Top + (p.lanes.Bottom-p.lanes.Top)*max(at.y, 0)/field}
}

// curveOf follows the peaks of a series, because only they can fill a disk. Smoothing moves neither the start of a load, nor the marks of
// some kinds.
func (p *outlookPlot) curveOf(series []units.Bytes, kinds ...MarkKind) curve {
	const tooth = field / 16
	if len(series) == 0 {
		return nil
	}
	points := curve{p.pointOf(0, p.Start)}
	if p.StartsLate { // the two curves may have parted by then
		points[0] = p.pointOf(0, series[0])
	}
	for i, b := range p.shown(series) {
		points = append(points, p.pointOf(p.Span*units.Millis(i+1), b))
	}
	var pins []point
	if first := points[1]; math.Abs(first.y-points[0].y) > tooth/2 && len(points) > 2 && math.Abs(points[2].y-first.y) < math.Abs(first.y-points[0].y)/2 {
		pins = append(pins, point{min(1, first.x/2), first.y}) // records are deleted or moved at once
	}
	if i := int(p.LoadAt / p.Span); 0 < i && i < len(points)-1 {
		before := slices.MinFunc(points[max(i-2, 1):i+1], byHeight)
		pins = append(pins, point{p.pointOf(p.LoadAt, 0).x, before.y})
	}
	for _, m := range p.Marks { // a mark is more exact than the intervals around it
		at, i := p.pointOf(m.At, m.Level), min(int(m.At/p.Span), len(points)-1)
		near := points[max(i-1, 0):min(i+3, len(points))]
		isNear := slices.MinFunc(near, byHeight).y-tooth/2 <= at.y && at.y <= slices.MaxFunc(near, byHeight).y+tooth/2
		if slices.Contains(kinds, m.Kind) && at.x > 1 && (isNear || p.StartsLate && m.Kind == After) { // a late axis has long intervals
			pins = append(pins, at)
		}
	}
	line := points.smoothed(pins, tooth)
	if last := line[len(line)-1]; last.x < field && math.Abs(line.at(last.x*3/4)-last.y) < 2 { // the simulation of a steady log may end early
		line = append(line, point{field, last.y})
	}
	return line
}

// drawCurves fills the data that is there in any case, and in the accent what the change adds.
func (p *outlookPlot) drawCurves() {
	p.usage, p.without = p.curveOf(p.Usage, After, AboveLimit, Full, Peak), p.curveOf(p.Without, FullWithout)
	top := curve{{0, 0}}
	usage, without := p.usage.straightened().lowerOf(top), p.without.straightened().lowerOf(top)
	height := p.lanes.Bottom - p.lanes.Top
	scale := point{10000 / field, 10 * height / field}
	area := func(c curve) string { return c.scaled(scale).data() + "V" + markup(height*10) + "H0Z" }
	line := func(c, whole curve) (data string) {
		for _, part := range c.without(func(at point) bool { return whole.at(at.x) < -1 }) {
			data += part.scaled(scale).data()
		}
		return data
	}
	if !p.IsChange {
		p.paths(p.lanes.Top, height, path{"a-today", area(usage)}, path{"l-now", line(usage, p.usage)})
	} else {
		p.paths(p.lanes.Top, height, path{"a-added", area(usage)}, path{"a-today", area(usage.lowerOf(without))},
			path{"l-now", line(without, p.without)}, path{"l-changed", line(usage, p.usage)})
	}
	var ticks []report.Tick
	if !p.IsUndated {
		ticks = monthTicks(p.End - p.origin())[1:]
	}
	for i, before := 0, float64(p.origin())/float64(p.End); i < len(ticks); i++ {
		ticks[i].At = 100*before + ticks[i].At*(1-before)
	}
	p.ticks(ticks)
	for i, c := range []curve{p.usage, p.without} {
		if x := c.leavesAt(); x > 0 && !(i == 1 && math.Abs(x-p.exits[0]) < 4) {
			p.exits[i] = x
			p.arrow(p.place(point{x, 0}), p.inkOf(UsageName+MarkKind(i)))
		}
	}
}

// origin returns the moment from which the times of the axis count.
func (p *outlookPlot) origin() units.Millis {
	if p.StartsLate {
		return p.LoadAt
	}
	return 0
}

// rejoins reports whether a change has only a peak, such as a load that ends.
func (p *outlookPlot) rejoins() bool {
	hasPeak := slices.ContainsFunc(p.Marks, func(m Mark) bool { return m.Kind == Peak })
	return hasPeak && p.without != nil && math.Abs(p.usage.at(field)-p.without.at(field)) < 4
}

func (p *outlookPlot) inkOf(kind MarkKind) string {
	if !p.IsChange && (kind == UsageName || kind == Peak) {
		kind = Today
	}
	return markStyles[kind].ink
}

// arrow says that the usage goes on above the plot.
func (p *outlookPlot) arrow(at point, ink string) {
	p.open("svg", "x", percent(at.x), "y", at.y, "overflow", "visible")
	p.element("path."+ink, "d", "M0 -4l6 10h-12z") //text:no
	p.close("svg")
}

// drawBars draws levels side by side, each in the outline of its disk.
func (p *outlookPlot) drawBars(bars []Mark) {
	const widest, filled = 36.0, .9
	pitch, bottom := min(100/float64(len(bars)), widest), p.lanes.Bottom
	for i, m := range bars {
		middle := 50 + pitch*(float64(i)-float64(len(bars)-1)/2)
		upTo := func(class string, level units.Bytes) {
			y := p.place(p.pointOf(0, level)).y
			p.bar(class, report.Bar{X: middle - pitch*filled/2, Width: pitch * filled, Height: bottom - y}, y)
		}
		upTo("disk-space", p.Size)
		upTo(markStyles[m.Kind].shape, m.Level)
		upTo("disk-rim", p.Size)
		if m.Level > p.high {
			p.arrow(point{middle, p.lanes.Top - 6}, markStyles[m.Kind].ink)
		}
		p.lanes.Below = append(p.lanes.Below, Label{middle, bottom + 2, m.Text, markStyles[m.Kind].ink, true, m.Rank})
	}
}

// draw draws the shape of a mark, and puts its label into a lane.
func (p *outlookPlot) draw(m Mark) {
	at, shape := p.place(p.pointOf(m.At, m.Level)), markStyles[m.Kind].shape
	label := Label{at.x, at.y, m.Text, p.inkOf(m.Kind), m.Kind != Time && m.Kind <= Peak, m.Rank}
	lane := &p.lanes.Beside
	switch {
	case m.Kind >= LevelBar, m.Level > p.high && m.Kind != Peak:
		return
	case m.Kind == Time:
		lane, label.Y = &p.lanes.Below, p.lanes.Bottom
	case m.Kind == Peak && m.Level > p.high:
		if lane = &p.lanes.Above; p.exits[0] == 0 {
			label.X = 100 * p.usage.middleAbove(label.X*field/100) / field
			p.arrow(point{label.X, label.Y}, label.Ink)
		} else {
			label.X = 100 * p.exits[0] / field
		}
	case m.Kind <= Peak:
		if lane = &p.lanes.Below; m.Kind == Peak {
			lane = &p.lanes.Above
		}
		if !p.IsChange && m.Kind == Peak {
			shape = markStyles[Today].shape
		}
		p.element("circle.moment."+shape, "cx", percent(at.x), "cy", at.y, "r", 5)
	case m.Kind <= TodayLine:
		p.horizontal(shape, at.y)
	default:
		line, exit := [...]curve{p.usage, p.without}[m.Kind-UsageName], p.exits[m.Kind-UsageName]
		if line == nil || m.Kind == UsageName && p.rejoins() {
			return
		}
		label.Y, label.Strong = p.place(point{field, line.at(field)}).y, m.Kind == UsageName
		if exit > 0 && exit < field*.9 {
			lane, label.X = &p.lanes.Above, 100*exit/field
		}
	}
	if m.Text != nil {
		*lane = append(*lane, label)
	}
}
