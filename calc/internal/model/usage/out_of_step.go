package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// RollsOutOfStep reports whether a size, which may be nil, is that of disk.used in a typed number of partitions. They belong to many topics, so
// they do not roll together. A typed throughput or age describes one topic.
func RollsOutOfStep(size *measured.Size, s StandIn) bool {
	return size != nil && size.IsDiskUsage && !s.IsDivisible && size.Source == measured.FromSize && size.Config != nil
}

// OutOfStep returns the profile of the average replica of such data. It lacks the writes of half a roll time at its peak.
func (c Changed) OutOfStep(a Axis, p Profile, size *measured.Size) Profile {
	if c.SettlesBy() > a.Horizon || c.Plan.Log.Compact || p.High == nil || c.FallsBehind() {
		return p // its peak is not the top of a swing
	}
	partitions := int64(len(size.Sizes))
	rate := measured.Over(units.Bytes(c.Rate), units.Second)
	ofOld := rate.In(rollTime(*size.Config, size.Written/measured.PerDay(partitions)) / 2)
	ofNew := rate.In(rollTime(c.Plan.Log, rate) / 2)
	if _, limit := c.Plan.Log.LocalRetention(); limit >= 0 { // more traffic then deletes the old segments sooner
		ofOld = min(ofOld, StoredBy(*size.Config, size.Bytes/units.Bytes(partitions), size.DataAge()).Segment/2)
	}
	start := min(p.High[0], size.Bytes/units.Bytes(partitions))
	if p.Settled == nil {
		return p.cappedAt(max(start, p.Peak-min(ofOld, ofNew)))
	}
	p.Settled = new(p.Settled.cappedAt(p.Settled.Peak - min(ofNew, p.Settled.Peak/2)))
	return p.cappedAt(max(start, p.Peak-ofOld, p.Settled.Peak))
}

func rollTime(log sim.LogConfig, rate measured.PerDay) units.Millis {
	return min(log.MaxSegmentMs(), units.Millis(intmath.MulDiv(int64(log.SegmentBytes), int64(units.Day), int64(max(rate, 1)))))
}

func (p Profile) cappedAt(most units.Bytes) Profile {
	p.High, p.Peak = slices.Clone(p.High), min(p.Peak, most)
	for i := range p.High {
		p.High[i] = min(p.High[i], most)
	}
	return p
}
