package remedy

import (
	"math/bits"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file builds attempts, and rounds their values.

// either returns an option that tries each fix on its own.
func either(fixes ...conf.Edit) (o Option) {
	for _, fix := range fixes {
		o.attempts = append(o.attempts, conf.Edits{fix})
	}
	return o
}

// cumulative returns attempts with the first setting, then the first two, and so on. Each starts with base.
func cumulative(settings conf.Edits, base ...conf.Edit) (attempts []conf.Edits) {
	for _, p := range settings {
		if p.Value != "" {
			base = append(slices.Clone(base), p)
			attempts = append(attempts, base)
		}
	}
	return attempts
}

// SegmentTime returns the segment.ms that every question proposes for a retention time: about a tenth of it.
func SegmentTime(retention units.Millis) units.Millis { return RoundTime(tolerated(retention)) }

// tolerated returns the delay that a segment and the retention check may each add, so that records do not stay much longer.
func tolerated(retention units.Millis) units.Millis { return max(retention/10, outcome.Negligible/3) }

// rollFor returns the segment.ms for a retention time, unless the current one is as short.
func (s *Search) rollFor(retention units.Millis) conf.Edit {
	if retention < 0 {
		return conf.Edit{}
	}
	return shorterTime("segment.ms", s.Log.SegmentMs, SegmentTime(retention))
}

// RoundTime returns the longest round time that is at most some time, or 0.
func RoundTime(most units.Millis) (round units.Millis) {
	for _, steps := range [...]struct {
		unit   units.Millis
		counts []units.Millis
	}{
		{units.Second, []units.Millis{1, 2, 5, 10, 15, 30}},
		{units.Minute, []units.Millis{1, 2, 5, 10, 15, 30}},
		{units.Hour, []units.Millis{1, 2, 3, 6, 12}},
		{units.Day, []units.Millis{1, 2, 3, 5, 7, 14, 30, 90}},
	} {
		for _, n := range steps.counts {
			if n*steps.unit <= most {
				round = n * steps.unit
			}
		}
	}
	return round
}

// shorterTime returns a fix that lowers a duration to a round value of about want. The fix is empty if it would not
// lower the duration, or if want is so short that it is valid but impractical.
func shorterTime(key string, current, want units.Millis) conf.Edit {
	shortest := units.Second
	if key == "segment.ms" {
		shortest = 5 * units.Second
	}
	if to := max(RoundTime(want), shortest); to < current && want >= shortest/3 {
		return conf.Edit{Key: key, Value: to.Text()}
	}
	return conf.Edit{}
}

// powerOfTwo returns the largest power of two that is at most want, raised to the least value that a fix may set.
func (s *Search) powerOfTwo(key conf.Key[units.Bytes], want units.Bytes) units.Bytes {
	row, _, _ := core.SettingOf(key.String())
	row = row.In(s.Simulated.Scenario.Version())
	n := units.Bytes(1) << (bits.Len64(uint64(max(min(want, units.Bytes(row.Max)), 1))) - 1)
	if key == conf.SegmentBytes {
		n = max(n, LeastSegment(s.Log))
	}
	return max(n, units.Bytes(row.Min))
}

// LeastSegment returns the smallest segment.bytes that a fix may set, or 0. Kafka rejects a batch that is larger than a segment, and a
// raised max.message.bytes shows that the producers send large ones.
func LeastSegment(log sim.LogConfig) units.Bytes {
	if log.MaxMessageBytes < 2*units.MiB { // the default is just above 1 MiB
		return 0
	}
	return min((log.MaxMessageBytes+units.MiB-1)/units.MiB*units.MiB, log.SegmentBytes)
}

// value formats a size exactly, as the value of a fix.
func (s *Search) value(b units.Bytes) string {
	if s.Units == format.Decimal {
		return b.ShortText()
	}
	return b.Text()
}

// roundUp rounds a size up to two significant digits of the answer's units, and formats it as the value of a fix.
func (s *Search) roundUp(b units.Bytes) string {
	step := s.Units.UnitFor(b / 10).Size
	for b/step >= 100 {
		step *= 10
	}
	return s.value((min(b, outcome.MaxBytes-step) + step - 1) / step * step)
}

// smallerSegments returns a fix that limits segments to want bytes: by size or, below the minimum size, by time.
func (s *Search) smallerSegments(want units.Bytes) conf.Edit {
	if size, _ := s.LargestSegment(); size <= want {
		return conf.Edit{}
	}
	if size := s.powerOfTwo(conf.SegmentBytes, want); size <= want && size >= s.Simulated.Scenario.LargestAppend() {
		return conf.SegmentBytes.To(size)
	}
	return shorterTime("segment.ms", s.Log.SegmentMs, outcome.TimeFor(want, s.Simulated.Scenario.MeanBytes(units.Day), units.Day))
}
