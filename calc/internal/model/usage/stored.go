package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Stored is the data that a replica has when its settings change.
type Stored struct {
	Bytes units.Bytes
	Age   units.Millis // of its oldest record
	// Segment is the size of its segments, which no later setting changes.
	Segment units.Bytes
}

// StoredBy returns some data in the segments of the config that has written it.
func StoredBy(log sim.LogConfig, size units.Bytes, age units.Millis) Stored {
	s := Stored{Bytes: size, Age: age}
	s.Segment = min(log.SegmentBytes, s.since(log.MaxSegmentMs()).Bytes)
	return s
}

// since returns the data that is younger than some age.
func (s Stored) since(age units.Millis) Stored {
	if age >= s.Age {
		return s
	}
	return Stored{units.Bytes(intmath.MulDiv(int64(s.Bytes), int64(age), int64(s.Age))), age, s.Segment}
}

// Kept returns the data that outlasts the first retention check. Kafka deletes only whole segments, so half a segment is left beyond a limit
// on average.
//
// The local limits of a tiered log delete nothing at that check, because its segments have to be uploaded first. The records of a compacted log
// are not spread evenly over its age, so only a simulation shows what it loses.
func (s Stored) Kept(log sim.LogConfig) Stored {
	if !log.Delete || log.Compact || s.Bytes == 0 {
		return s
	}
	segment := s.Segment
	rollTime := units.Millis(intmath.MulDiv(int64(s.Age), int64(segment), int64(s.Bytes)))
	if log.RetentionMs >= 0 && s.Age-rollTime > log.RetentionMs {
		s = s.since(log.RetentionMs + rollTime/2)
	}
	if log.RetentionBytes >= 0 && s.Bytes-segment > log.RetentionBytes {
		kept := log.RetentionBytes + segment/2
		s = Stored{kept, units.Millis(intmath.MulDiv(int64(s.Age), int64(kept), int64(s.Bytes))), segment}
	}
	return s
}

// Then returns a series that continues with another from some interval on.
func (c Series) Then(interval int, later Series) Series {
	return slices.Concat(c.Expanded(interval), later.From(interval))
}

// FromStored returns the profile of a replica that starts with today's data. simulate follows it until some time. empty is the same replica
// without that data, and has been through a cycle of retention at the time cycled, which may be Never.
//
// Both are usually the same from then on, so the rest is that of empty, from the interval joined. Slow uploads can keep today's data for longer.
func (a Axis) FromStored(empty Profile, cycled units.Millis, simulate func(until units.Millis) Profile) (p Profile, joined int) {
	isReplacedAt := func(interval int) bool {
		peak := slices.Max(empty.High.Expanded(interval + 1))
		return p.at(interval) <= intmath.Add(peak, peak/50)
	}
	if cycled < a.Horizon-2*a.Span {
		joined = int(cycled/a.Span) + 1
		if p = simulate(units.Millis(joined+1) * a.Span); isReplacedAt(joined) {
			return p.then(joined, empty), joined
		}
	}
	if p = simulate(a.Horizon); cycled <= a.Horizon && isReplacedAt(a.Len()-1) {
		p.Settled = &empty
	}
	return p, a.Len()
}

// then returns a profile that continues with another from some interval on.
func (p Profile) then(interval int, empty Profile) Profile {
	whole := empty
	whole.High = p.High.Then(interval, empty.High)
	whole.Peak = slices.Max(whole.High)
	whole.Settled = &empty
	if c := empty.Cleaning; c != nil {
		early := p.Cleaning
		if early == nil {
			early = &Cleaning{without: p.High}
		}
		whole.Cleaning = &Cleaning{early.without.Then(interval, c.without), max(early.copy, c.copy), max(early.most, c.most)}
	}
	return whole
}

// Settled returns the workload without the data that new records replace. It returns w if there is none.
func (w *Workload) Settled() *Workload {
	profiles := w.unstaggered().Profiles
	if !slices.ContainsFunc(profiles, func(p Profile) bool { return p.Settled != nil }) {
		return w
	}
	settled := &Workload{w.Axis, w.Topics, slices.Clone(profiles)}
	for i, p := range profiles {
		if p.Settled != nil {
			settled.Profiles[i] = *p.Settled
		}
	}
	return settled
}
