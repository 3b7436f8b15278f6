package chart

import (
	"cmp"
	"math"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/stable"
)

// This file has the geometry of the lines in the chart of a change.

// point is a position in pixels, from the top left.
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

// upTo returns the part of a curve, which may be nil, before it first rises above a height.
func (c curve) upTo(y float64) curve {
	i := slices.IndexFunc(c, func(p point) bool { return p.y < y })
	if i <= 0 {
		return c
	}
	from, to := c[i-1], c[i]
	return append(slices.Clone(c[:i]), point{from.x + (to.x-from.x)*(y-from.y)/(to.y-from.y), y})
}

// lowerOf returns the curve that follows the lower of two. The other may be nil.
func (c curve) lowerOf(other curve) curve {
	if other == nil {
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

// heights returns the top and the bottom of a part of a curve.
func (c curve) heights(left, right float64) (top, bottom float64) {
	top, bottom = min(c.at(left), c.at(right)), max(c.at(left), c.at(right))
	for _, p := range c {
		if left < p.x && p.x < right {
			top, bottom = min(top, p.y), max(bottom, p.y)
		}
	}
	return top, bottom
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
		if isShort := end.x-c[from].x < c[len(c)-1].x/3; isShort && !slices.ContainsFunc(c[from:to+1], isApart) {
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
