package usage

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file follows a doubled throughput, which is the same plan at factor 2. That does not hold for scheduled changes, existing data, or
// uploads that fall behind.

// DailyWrites returns the disk space that a day's writes use. batches is their size without indexes, and peak the usage of
// their log.
func DailyWrites(batches units.Bytes, peak sim.Usage) units.Bytes {
	stored := max(peak.Log+peak.AwaitingLog, 1)
	return units.Bytes(intmath.MulDiv(int64(batches), int64(max(peak.Allocated, stored)), int64(stored)))
}

// AfterDoubling returns the sizes from the moment at which the throughput doubles. twice has the same topics as today, at
// twice the throughput. Retention goes on deleting at today's rate, so a replica grows by half of its new writes: from today's
// peak up to its new one.
func AfterDoubling(today, twice *Evaluation) *Evaluation {
	before := make([]units.Bytes, len(twice.Profiles))
	for partition, i := range twice.profileOf {
		before[i] = min(max(before[i], today.peakOf(int32(partition))), twice.Profiles[i].Peak)
	}
	rises := make([]units.Millis, len(before)) // for how long
	longest := units.Minute
	for i, p := range twice.Profiles {
		if p.Daily > 0 {
			rises[i] = units.Millis(min(intmath.MulDiv(int64(p.Peak-before[i]), 2*int64(units.Day), int64(p.Daily)), int64(twice.Horizon)))
			longest = max(longest, rises[i])
		}
	}
	after := &Workload{NewAxis(longest, Intervals), twice.Topics, make([]Profile, len(before))}
	for i, p := range twice.Profiles {
		high := make(Series, 0, rises[i]/after.Span+1)
		for end := after.Span; end < rises[i]; end += after.Span {
			high = append(high, before[i]+units.Bytes(intmath.MulDiv(int64(p.Peak-before[i]), int64(end), int64(rises[i]))))
		}
		after.Profiles[i] = Profile{High: append(high, p.Peak), Peak: p.Peak}
	}
	e := *twice
	e.Workload = after
	return &e
}
