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
	// bySize has the highest part among the disks of each size.
	bySize map[units.Bytes]int64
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
		if p.Balanced && p.HasUnequalBrokers() {
			levels = p.evenLevels(u.Total())
			return p.spreadBy(levels), intmath.MulDivUp(overAverage(slices.Max(levels), levels), WholeGrowth, skew)
		}
		if p.Balanced || len(p.Brokers) != len(u.Disks.Brokers) { // the disks are evened out
			return s, intmath.MulDivUp(WholeGrowth, WholeGrowth, skew)
		}
		if levels = today; len(levels) != p.DirCount() || sumOfSizes(levels) == 0 {
			return s, WholeGrowth
		}
	}
	fastest = intmath.MulDivUp(overAverage(slices.Max(levels), levels), WholeGrowth, skew)
	if o := p.occupied; o != nil && o.ListedSum > 0 && o.ListedSum < sumOfSizes(levels) { // each rack counts as the one with the fullest disk
		fastest = intmath.MulDivUp(fastest, int64(sumOfSizes(levels)), int64(o.ListedSum))
	}
	return p.spreadBy(levels), fastest
}

// spreadBy returns the spread of disks that grow in proportion to some levels.
func (p *Placement) spreadBy(levels []units.Bytes) Spread {
	s, most := Spread{make(map[DirID]int64, len(levels)), map[units.Bytes]int64{}}, max(slices.Max(levels), 1)
	for _, b := range p.Brokers {
		for _, dir := range b.Dirs {
			part := intmath.MulDivUp(int64(levels[0]), WholeGrowth, int64(most))
			s.parts[DirID{b.ID, dir.Path}], s.bySize[dir.Size], levels = part, max(part, s.bySize[dir.Size]), levels[1:]
		}
	}
	return s
}

// partOf returns the part of a disk. One that the spread does not name is like the fastest of its size, or after a failure like the fastest of all.
func (s Spread) partOf(disk Case) (part int64, isSlower bool) {
	if part, isSlower = s.parts[DirID{disk.Broker, disk.Path}]; !isSlower && disk.Failure == NoFailure {
		part, isSlower = s.bySize[disk.Size]
	}
	return part, isSlower && part < WholeGrowth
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
