package traffic

import (
	"iter"
	"slices"

	"github.com/partsize/partsize/calc/units"
)

// Side selects the lower end, the middle or the upper end of a forecast.
type Side int

// The sides.
const (
	Low Side = iota
	Mean
	High
)

// TrendSpan is for how long a trend continues. After that, the throughput keeps its level.
const TrendSpan = 30 * day

const leadSpan = 2 * day

// Shape is how a throughput varies over time. A nil Shape is constant.
type Shape struct {
	cycle   []int64  // the relative throughput in each slot
	growth  [3]int64 // per day, in millionths of the present level, by Side
	lead    int64    // what the ends of the range add during leadSpan, because days vary more than weeks
	batches bool
}

func (s *Shape) isFlat() bool {
	return slices.Min(s.cycle) > 980 && slices.Max(s.cycle) < 1020 && s.growth[Low] > -200 && s.growth[High] < 200 && s.lead < 20 ||
		slices.Max(s.cycle) == 0
}

// Growth returns the expected growth per day, in thousandths.
func (s *Shape) Growth() int64 {
	if s == nil {
		return 0
	}
	return s.growth[Mean] / 1000
}

// Period returns the length of the cycle, or 0.
func (s *Shape) Period() units.Millis {
	if s == nil {
		return 0
	}
	return units.Millis(len(s.cycle)) * slot
}

// Settles returns the time from which only the cycle remains.
func (s *Shape) Settles(side Side) units.Millis {
	switch {
	case s == nil:
		return 0
	case s.growth[side] == 0:
		return leadSpan
	}
	return TrendSpan
}

// cycleSpan limits the steps of a long forecast. After it, the throughput keeps its level and has no cycle.
const cycleSpan = 400 * day

// Steps yields the times until which the throughput is constant, and its ratio to the present level before each.
func (s *Shape) Steps(side Side, until units.Millis) iter.Seq2[units.Millis, int64] {
	return func(yield func(units.Millis, int64) bool) {
		level, at := int64(million), units.Millis(0)
		for i := 0; s != nil && at < min(until, cycleSpan); i++ {
			if at += slot; at <= TrendSpan {
				level = max(level+s.change(side, level), million/10)
			}
			ratio := share(s.slotRatio(side, i), level, million)
			if at <= leadSpan {
				ratio = times(ratio, 1000+int64(side-Mean)*s.lead)
			}
			if !yield(min(at, until), ratio) {
				return
			}
		}
		if at < until {
			yield(until, level/1000)
		}
	}
}

// slotRatio returns the relative throughput in a slot. Batches come one slot early at the upper end, and late at the lower.
func (s *Shape) slotRatio(side Side, i int) int64 {
	switch n := len(s.cycle); {
	case !s.batches || side == Mean:
		return s.cycle[i%n]
	case i == 0 && side == Low:
		return 0
	case i == 0:
		return s.cycle[0] + s.cycle[1]
	default:
		return s.cycle[(i+int(side-Mean))%n]
	}
}

// change returns what a trend adds to a level in one slot. Growth is linear, and a decline slows down. The upper end also
// covers growth by a constant percentage, up to a limit.
func (s *Shape) change(side Side, level int64) int64 {
	const fastestCompound = million / 25
	growth := s.growth[side]
	perDay := growth
	if growth < 0 && side != Low || growth > 0 && side == High {
		compound := min(growth, fastestCompound)
		perDay = growth - compound + signedShare(level, compound, million)
	}
	return perDay / int64(day/slot)
}
