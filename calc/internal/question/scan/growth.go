package scan

import (
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file applies disk.growth, which the user has observed for each disk.

// timeToGrow returns the time in which disk.growth uses some free space, or [units.Never] if it is not set.
func (m *model) timeToGrow(free units.Bytes) units.Millis {
	if m.growth == 0 {
		return units.Never
	}
	return scaled(units.Day, free, m.growth)
}

// freeOn returns the free space of a volume once the what-ifs have deleted their records.
func (m *model) freeOn(v *volume) units.Bytes { return sum(v.usable, m.tried.freedOn(v)) }

// judgeWithGrowth returns when a volume is full with the given replicas, or by disk.growth if that is sooner.
func (m *model) judgeWithGrowth(v *volume, u trajectory) (Verdict, Period) {
	verdict, full := m.judgeForecast(v, u)
	free := m.freeOn(v)
	if u != nil {
		free = max(free+v.replicas-u[0].low, 0)
	}
	at := m.timeToGrow(free)
	switch {
	case v.total == 0 || verdict == Full || at > m.horizon:
		return verdict, full
	case full.Latest != nil && *full.Latest <= at: // the forecast fills it sooner, even at the lowest throughput
		return verdict, full
	case verdict != Unknown && full.Earliest != nil && *full.Earliest < at:
		return Fills, Period{full.Earliest, &at}
	}
	return Fills, Period{&at, &at} // see [model.isByGrowth]
}

// isByGrowth reports whether a time is that of disk.growth, for which both bounds are the same pointer. Equal values do not show
// that, because a forecast at a constant throughput has them too.
func (m *model) isByGrowth(full Period) bool {
	return m.growth > 0 && full.Latest != nil && full.Earliest == full.Latest && *full.Latest > 0
}

// fullAtGrowth returns when disk.growth fills the first disk, or nil if that is unknown. named is the subject of the headline.
func (r *Result) fullAtGrowth(named *LogDir) brief.Part {
	m := r.model
	var first *volume
	for _, v := range m.volumes {
		if v.total > 0 && (first == nil || m.freeOn(v) < m.freeOn(first)) {
			first = v
		}
	}
	if first == nil || m.growth == 0 {
		return nil
	}
	fact := brief.FullAtGrowth{Disk: brief.Name(first.dirs[0].name()), Growth: brief.DailyGrowth(m.growth), In: m.timeToGrow(m.freeOn(first))}
	if named != nil && named.dir.volume == first {
		fact.Disk = brief.TheDisk
	}
	return fact
}
