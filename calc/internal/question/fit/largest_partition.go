package fit

import (
	"math"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file estimates the largest partition of a topic, which must stay below a size limit.

// unboundedSize is the size of a partition that reaches every limit.
const unboundedSize = units.Bytes(math.MaxInt64)

// largestPartition bounds the size of any partition of a topic.
type largestPartition struct {
	changedSide
	simulated core.Scenario
	permille  int64 // of the bytes that the simulated partition receives
	basis     brief.SizeBasis
	measured  units.Bytes // what the basis shows for today, or 0
}

// largestPartition returns false unless the traffic is known, repeats, and explains the measured size. today is the size before the change,
// and may be nil. If that is the data of disk.used, usedOnDisk is what the fullest disk holds.
func (t changedSide) largestPartition(today *measured.Size, usedOnDisk units.Bytes) (_ largestPartition, isBounded bool) {
	in := t.input
	in.Reset("horizon")
	if !in.HasThroughput() || in.IsSet(conf.Backlog) || in.IsSet(conf.Steps) || !explainsSize(t.size) {
		return largestPartition{}, false
	}
	s, err := core.NewScenario(in)
	if err != nil {
		return largestPartition{}, false
	}
	p := largestPartition{changedSide: t, simulated: s, permille: 1000, basis: brief.EvenWrites}
	wholeCopy := 1000 * s.Partitions()
	shareOf := func(size units.Bytes) int64 {
		return max(p.permille, intmath.MulDivUp(wholeCopy, int64(size), int64(max(today.Bytes, 1))))
	}
	switch {
	case today.Applies() && today.IsDiskUsage: // one partition may have all that a disk holds
		if usedOnDisk == 0 {
			return largestPartition{}, false
		}
		p.basis, p.measured, p.permille = brief.UsedOnDisk, usedOnDisk, shareOf(usedOnDisk)
	case t.countAssumed, t.mayBeSkewed: // the real topic may have only one partition, or one that has it all
		p.basis, p.permille = brief.WholeCopy, wholeCopy
	case today != nil && today.IsListed && len(today.Sizes) > 0:
		p.basis, p.measured = brief.LargestListed, slices.Max(today.Sizes)
		if !s.Skewed() { // a hot key keeps its share, also among more partitions
			p.permille = shareOf(p.measured)
		}
	case s.Skewed(): // the busiest partition is simulated
		p.basis = brief.SkewedWrites
	case s.Partitions() == 1, today.Applies() && !t.isEven: // one partition may have it all
		p.basis, p.permille = brief.WholeCopy, wholeCopy
	}
	// The highest throughput that gives the size. That range comes from the segments, and those of disk.used are only Partsize's.
	if t.size.Applies() && t.size.Rate > 0 && p.basis != brief.UsedOnDisk {
		p.permille = intmath.MulDivUp(p.permille, int64(t.size.High), int64(t.size.Rate))
	}
	from, period, repeats := s.Steady()
	return p, repeats && intmath.Add(from, period) <= s.Horizon()
}

// explainsSize reports whether a throughput and the config account for all measured data, if there is any.
func explainsSize(size *measured.Size) bool {
	return size == nil || (size.Specified || size.Known()) && size.Agreement != measured.Larger && size.MaxAge == 0 && size.Limit == 0
}

// agesWith returns how old the records get with some retention time. ok is false unless that time deletes them.
func (p largestPartition) agesWith(retention units.Millis) (_ limit.Ages, ok bool) {
	log := p.simulated.Log()
	log.RetentionMs = retention
	log.LocalRetentionMs, log.LocalRetentionBytes = -2, -2 // retention.bytes also counts the remote segments
	ages, expires := limit.AgesOf(p.simulated, log)
	return ages, expires && !ages.Merged
}

// hasOverdue reports whether the oldest record is older than a retention time explains. The log then may not stop growing.
func (p largestPartition) hasOverdue(retention units.Millis) bool {
	ages, _ := p.agesWith(retention)
	return p.age() > ages.Most
}

// within returns the size of the records of some retention time. The oldest segment does not count, because Kafka deletes it only if the
// others alone reach the limit.
func (p largestPartition) within(retention units.Millis) units.Bytes {
	ages, ok := p.agesWith(retention)
	if !ok {
		return unboundedSize
	}
	s := p.simulated
	time, week := max(ages.Most-ages.Segment, p.age()), min(7*units.Day, s.Horizon())
	written := intmath.Add(outcome.Times(s.MostBytes(week), int64(time/week)), s.MostBytes(time%week))
	most := max(units.Bytes(intmath.MulDivUp(int64(written), p.permille, 1000)), p.measured)
	if p.size != nil && len(p.size.Sizes) > 0 && p.basis != brief.UsedOnDisk {
		most = max(most, slices.Max(p.size.Sizes))
	}
	return most
}
