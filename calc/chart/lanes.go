package chart

import (
	"math"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/regexp"
	"github.com/partsize/partsize/calc/report"
)

// Rank decides which labels stay in a lane that is too short for all.
type Rank int

// The ranks, from the lowest.
const (
	Tick Rank = iota // it never moves from its mark
	Minor
	Usual
	Major
	Essential
)

// Label names a mark of a plot from one of the [LabelLanes].
type Label struct {
	X, Y   float64  // of the mark, in percent of the width and in pixels
	Text   []string // its forms, longest first. Below the plot, each may have a second line.
	Ink    string   // a class, or ""
	Strong bool     // below the plot, only the first line is
	Rank   Rank
}

// LabelLanes keep all text outside a plot: a peak above it, the names of lines beside it, and moments below it.
type LabelLanes struct {
	Above, Beside, Below []Label
	Top, Bottom          float64 // of the plot
	Room                 float64 // the width of the lane beside it
	Stretches            bool    // the plot fills the height of its viewport, which may be more than Bottom
}

// Sizes of the lanes in pixels. web/style.css has the widths too.
const (
	AboveHeight, belowHeight = 20.0, 42.0
	usualRoom, wideRoom      = 104.0, 136.0
	narrowestPlot            = 170.0 // on a phone, between an axis and a lane

	labelSize, labelLeading, leaderLength = 12.0, 14.0, 10.0
)

// TextWidth estimates the width of a label.
func TextWidth(words report.Words) float64 { return textWidth(words, labelSize) }

// SVG draws the labels of a plot that has at least some width.
func (l LabelLanes) SVG(width float64) string {
	const betweenNeighbours, betweenNames, aroundWrapped = 10, 3, 11
	var w writer
	along := func(label Label, lines []report.Words) (at, size float64) {
		return label.X * width / 100, widthOf(lines) + betweenNeighbours
	}
	for _, p := range arrange(l.Above, Label.lines, along, -betweenNeighbours/2, width+betweenNeighbours/2) {
		l.open(&w, p.X, l.Top)
		if p.Y > l.Top+leaderLength {
			w.leader(p.Ink, point{0, -3}, point{0, p.Y - l.Top})
		}
		w.labelText(p, p.shift, -7, "middle")
	}
	wrapped := func(label Label, form int) []report.Words { return label.wrapped(form, l.Room-leaderLength) }
	down := func(label Label, lines []report.Words) (at, size float64) {
		if len(lines) > 1 { // its lines must be nearer to each other than to a neighbour
			return label.Y, height(lines, labelLeading) + aroundWrapped
		}
		return label.Y, height(lines, labelLeading) + betweenNames
	}
	top := 0.0
	if l.Stretches { // it has a margin
		top = -labelLeading / 2
	}
	for _, p := range arrange(l.Beside, wrapped, down, top-betweenNames/2.0, l.Bottom+betweenNames) {
		l.open(&w, 100, p.Y)
		first := p.shift - height(p.lines[1:], labelLeading)/2
		w.leader(p.Ink, point{1, 0}, point{leaderLength - 2, max(first, min(0, 2*p.shift-first))})
		w.labelText(p, leaderLength, first+4, "start")
	}
	for _, p := range arrange(l.Below, Label.lines, along, -betweenNeighbours/2, width+l.Room+betweenNeighbours/2) {
		l.open(&w, p.X, l.Bottom)
		reach := max(widthOf(p.lines)/2-leaderLength, 0) // the leader stays upright while it meets its label
		if p.shift > 0 && p.X == 0 {
			reach += leaderLength
		}
		w.leader(p.Ink, point{0, p.Y - l.Bottom}, point{0, 2}, point{max(p.shift-reach, min(0, p.shift+reach)), leaderLength})
		w.labelText(p, p.shift, leaderLength+12, "middle")
	}
	return w.String()
}

// placedLabel is one form of a label, whose middle is some pixels along the lane from its mark.
type placedLabel struct {
	Label
	lines []report.Words
	shift float64
}

// arrange places the labels of a lane. They take a shorter form if fewer are then left out, or far from their marks.
func arrange(labels []Label, linesOf func(Label, int) []report.Words, measure func(Label, []report.Words) (at, size float64), from, to float64) (best []placedLabel) {
	const mostForms, near = 3, 20
	bestWorth := math.Inf(-1)
	for form := range mostForms {
		var slots []slot
		for i, label := range labels {
			if lines := linesOf(label, form); lines != nil {
				at, size := measure(label, lines)
				slots = append(slots, slot{i, at, size, label.Rank})
			}
		}
		var placed []placedLabel
		worth := 0.0
		for _, s := range spread(slots, from, to) {
			p := placedLabel{Label: labels[s.label], lines: linesOf(labels[s.label], form)}
			at, _ := measure(p.Label, p.lines)
			p.shift = s.at - at
			if worth += float64(s.rank * s.rank); math.Abs(p.shift) > max(near, s.size/2) {
				worth -= .1
			}
			placed = append(placed, p)
		}
		if worth > bestWorth {
			best, bestWorth = placed, worth
		}
	}
	return best
}

func (l Label) lines(form int) (lines []report.Words) {
	for i, text := range strings.Split(l.Text[min(form, len(l.Text)-1)], "\n") {
		lines = append(lines, report.Words{{Text: text, Strong: l.Strong && i == 0}})
	}
	return lines
}

var beforeUnit = regexp.MustCompile(`(\d) (\pL)`)

// wrapped returns the first form from some index on that needs few enough lines, or else the last.
func (l Label) wrapped(form int, width float64) []report.Words {
	const usualLines, mostLines = 3, 4
	text := beforeUnit.ReplaceAllString(l.Text[min(form, len(l.Text)-1)], "$1\u00a0$2")
	lines := wrap(report.Words{{Text: text, Strong: l.Strong}}, labelSize, width, mostLines)
	if form < len(l.Text)-1 && len(lines) > usualLines {
		return l.wrapped(form+1, width)
	}
	return lines
}

func widthOf(lines []report.Words) (width float64) {
	for _, line := range lines {
		width = max(width, TextWidth(line))
	}
	return width
}

// open starts a label at a point, from which its parts keep their distance when the plot stretches.
func (l LabelLanes) open(w *writer, x, y float64) {
	var down any = y
	if l.Stretches {
		down = percent(100 * y / l.Bottom)
	}
	w.open("svg", "x", percent(x), "y", down, "overflow", "visible")
}

func (w *writer) leader(ink string, points ...point) {
	if ink != "" {
		ink = ".to-" + ink //text:no
	}
	w.element("path.leader"+ink, "d", curve(points).data())
}

// labelText ends a label. The space keeps the words of its lines apart when the text is copied.
func (w *writer) labelText(p placedLabel, x, baseline float64, anchor string) {
	for i, line := range p.lines {
		class := p.Ink
		if line[0].Strong {
			class += ".strong"
		}
		w.text(class, line.String(), "x", x, "y", baseline+labelLeading*float64(i), "text-anchor", anchor)
		w.WriteByte(' ')
	}
	w.close("svg")
}

// moved returns the lanes of a plot whose heights have changed.
func (l LabelLanes) moved(move func(y float64) float64) LabelLanes {
	l.Top, l.Bottom = move(l.Top), move(l.Bottom)
	for _, lane := range []*[]Label{&l.Above, &l.Beside, &l.Below} {
		*lane = slices.Clone(*lane)
		for i := range *lane {
			(*lane)[i].Y = move((*lane)[i].Y)
		}
	}
	return l
}

// name labels a horizontal line, or whatever ends at its height.
func (c *canvas) name(y float64, rank Rank, ink string, text ...string) {
	c.lanes.Room = max(c.lanes.Room, usualRoom)
	c.lanes.Beside = append(c.lanes.Beside, Label{Y: y, Text: text, Ink: ink, Rank: rank})
}

// ticks draws a time axis whose labels give way to those of moments.
func (c *canvas) ticks(ticks []report.Tick) {
	c.horizontal("axis", c.lanes.Bottom)
	for _, t := range ticks {
		c.lanes.Below = append(c.lanes.Below, Label{X: t.At, Y: c.lanes.Bottom, Text: []string{t.Label}})
	}
}
