package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// This file divides a growth among the disks of [Used.Levels]. It was observed on the fullest, and each disk has as much of it as of today's data.

// Spread is how the growth differs between the disks. With the zero value, all have the same.
type Spread struct {
	parts map[DirID]int64 // of the growth of the fastest disk, in units of [WholeGrowth]
}

// SpreadOfGrowth returns that for a placement. fastest is the growth of its fastest disk, in units of [WholeGrowth] of what it would be if all
// of today's disks grew like the fullest.
func (p *Placement) SpreadOfGrowth() (s Spread, fastest int64) {
	u := p.Used
	if u == nil || u.Levels == nil {
		return s, WholeGrowth
	}
	today := u.ByLevel(u.Total())
	skew := overAverage(today[slices.Index(u.Levels, slices.Max(u.Levels))], today)
	var levels []units.Bytes
	if o := p.occupied; o != nil && p.Balanced {
		levels = o.Pinned
	} else if o != nil {
		levels = o.Listed
	}
	if sumOfSizes(levels) == 0 {
		if p.Balanced || len(p.Brokers) != len(u.Disks.Brokers) { // the disks are evened out
			return s, intmath.MulDivUp(WholeGrowth, WholeGrowth, skew)
		}
		if levels = today; len(levels) != p.DirCount() || sumOfSizes(levels) == 0 {
			return s, WholeGrowth
		}
	}
	most := slices.Max(levels)
	s.parts = make(map[DirID]int64, len(levels))
	fastest = intmath.MulDivUp(overAverage(most, levels), WholeGrowth, skew)
	if o := p.occupied; o != nil && o.ListedSum > 0 && o.ListedSum < sumOfSizes(levels) { // each rack counts as the one with the fullest disk
		fastest = intmath.MulDivUp(fastest, int64(sumOfSizes(levels)), int64(o.ListedSum))
	}
	for _, b := range p.Brokers {
		for _, dir := range b.Dirs {
			s.parts[DirID{b.ID, dir.Path}], levels = intmath.MulDivUp(int64(levels[0]), WholeGrowth, int64(most)), levels[1:]
		}
	}
	return s, fastest
}

// overAverage returns a level over the average of some, in units of [WholeGrowth]. It is at least 1.
func overAverage(level units.Bytes, all []units.Bytes) int64 {
	return max(intmath.MulDiv(int64(level), int64(len(all))*WholeGrowth, int64(max(sumOfSizes(all), 1))), 1)
}

// average returns the part of an average disk.
func (s Spread) average() int64 {
	if s.parts == nil {
		return WholeGrowth
	}
	var sum int64
	for _, part := range s.parts {
		sum += part
	}
	return sum / int64(len(s.parts))
}
