package chart

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/stable"
)

// This file has the geometry of the lines in an outlook.

// point is a position from the top left.
type point struct{ x, y float64 }

// curve is a line through points, from left to right.
type curve []point

// at returns the height of a curve, which is level beyond its ends.
func (c curve) at(x float64) float64 {
	i := slices.IndexFunc(c, func(p point) bool { return p.x >= x })
	switch i {
	case -1:
		return c[len(c)-1].y
	case 0:
		return c[0].y
	}
	from, to := c[i-1], c[i]
	return from.y + (to.y-from.y)*(x-from.x)/(to.x-from.x)
}

func byHeight(a, b point) int { return cmp.Compare(a.y, b.y) }

// data returns a curve as path data.
func (c curve) data() string {
	var parts []string
	for _, p := range c {
		parts = append(parts, markup(p.x)+" "+markup(p.y))
	}
	return "M" + strings.Join(parts, "L") //text:no
}

func (c curve) scaled(by point) (scaled curve) {
	for _, p := range c {
		scaled = append(scaled, point{math.Round(p.x * by.x), math.Round(p.y * by.y)})
	}
	return scaled
}

// without returns the parts of a curve between the segments whose middle is hidden.
func (c curve) without(isHidden func(point) bool) (parts []curve) {
	from := 0
	for to := 1; to <= len(c); to++ {
		if to == len(c) || isHidden(point{(c[to-1].x + c[to].x) / 2, (c[to-1].y + c[to].y) / 2}) {
			if to-from > 1 {
				parts = append(parts, c[from:to])
			}
			from = to
		}
	}
	return parts
}

// leavesAt returns where a curve passes the top and stays above it, or 0.
func (c curve) leavesAt() float64 {
	for i, p := range slices.Backward(c) {
		if p.y >= -1 && i == len(c)-1 {
			break
		} else if p.y >= -1 {
			return p.x + (c[i+1].x-p.x)*(p.y+1)/(p.y-c[i+1].y)
		}
	}
	return 0
}

// middleAbove returns the middle of the part above the top that has some position.
func (c curve) middleAbove(x float64) float64 {
	from, to := x, x
	for from > 0 && c.at(from) < 0 {
		from--
	}
	for to < field && c.at(to) < 0 {
		to++
	}
	return (from + to) / 2
}

// lowerOf returns the curve that follows the lower of two. Either may be nil.
func (c curve) lowerOf(other curve) curve {
	if c == nil || other == nil {
		return c
	}
	lower := slices.Concat(c, other)
	stable.Sort(lower, func(a, b point) int { return cmp.Compare(a.x, b.x) })
	for i := len(lower) - 1; i > 0; i-- {
		from, to := lower[i-1].x, lower[i].x
		before, after := c.at(from)-other.at(from), c.at(to)-other.at(to)
		if before*after < 0 { // the curves cross
			lower = slices.Insert(lower, i, point{x: from + (to-from)*before/(before-after)})
		}
	}
	for i, p := range lower {
		lower[i].y = max(c.at(p.x), other.at(p.x))
	}
	return slices.Compact(lower)
}

// smoothed returns the peaks of a curve without its teeth. It passes through the pins, and smooths only between them.
func (c curve) smoothed(pins []point, tooth float64) curve {
	const columns = 96
	stable.Sort(pins, func(a, b point) int { return cmp.Compare(a.x, b.x) })
	smooth, rest := curve{c[0]}, c[1:]
	for _, pin := range append(pins, point{x: math.Inf(1)}) {
		part, isSteep := curve{smooth[len(smooth)-1]}, false
		for len(rest) > 0 && rest[0].x < pin.x {
			n := 1
			for n < min(len(rest), len(c)/columns+1) && rest[n].x < pin.x {
				n++
			}
			fall := rest[n-1].y - part[len(part)-1].y
			if isSteep = math.Abs(fall) > 2*tooth || isSteep && fall > 1; isSteep { // such an edge keeps its corners
				n = 1
			}
			if peak := slices.MinFunc(rest[:n], byHeight); peak.x > part[0].x {
				part = append(part, peak)
			}
			if last := rest[n-1]; n == len(rest) && part[len(part)-1].x < last.x {
				part = append(part, point{last.x, part[len(part)-1].y})
			}
			rest = rest[n:]
		}
		smooth = append(smooth, part.withoutTeeth(tooth).withoutTeeth(tooth)[1:]...) // those of fast topics ride on those of slow ones
		if pin.x <= field && pin.x > smooth[len(smooth)-1].x {
			smooth = append(smooth, pin)
		}
	}
	return smooth
}

// withoutTeeth bridges the dips between two peaks up to a depth. Kafka deletes whole segments, so every log has them.
func (c curve) withoutTeeth(depth float64) curve {
	smooth, from := curve{c[0]}, 0
	for to := 1; to < len(c); to++ {
		isLast, end := to == len(c)-1, c[to]
		if !isLast && (end.y >= c[to-1].y || end.y > c[to+1].y) {
			continue
		}
		if isLast && from > 0 { // the series ends inside a tooth
			end.y = min(end.y, c[from].y)
		}
		bridge := curve{c[from], end}
		isApart := func(p point) bool { return p.y < bridge.at(p.x)-1 || p.y > bridge.at(p.x)+depth }
		if isShort := end.x-c[from].x < field/3; isShort && !slices.ContainsFunc(c[from:to+1], isApart) {
			smooth = append(smooth, end)
		} else {
			smooth = append(smooth, c[from+1:to+1]...)
		}
		from = to
	}
	return smooth
}

// straightened leaves out the points that are about a pixel from a straight line.
func (c curve) straightened() curve {
	if len(c) < 2 {
		return c
	}
	chord, farthest, distance := curve{c[0], c[len(c)-1]}, 0, 1.5
	for i := 1; i < len(c)-1; i++ {
		if d := math.Abs(c[i].y - chord.at(c[i].x)); d > distance {
			farthest, distance = i, d
		}
	}
	if farthest == 0 {
		return chord
	}
	return slices.Concat(c[:farthest+1].straightened(), c[farthest:].straightened()[1:])
}
