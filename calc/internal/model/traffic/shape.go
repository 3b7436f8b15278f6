package traffic

import (
	"iter"
	"slices"

	"github.com/partsize/partsize/calc/units"
)

// Side selects one of the futures of a forecast.
type Side int

// The sides.
const (
	Low     Side = iota
	Mean         // the likely one
	High         // the highest one for which there is evidence; it decides the alarm
	Lasting      // a rise or a growth lasts; it decides the early notice
	Worst        // the same with the widest margin; it gives the earliest time
	sides
)

// projection is the throughput on one side.
type projection struct {
	level    int64 // now, without the cycle
	slope    int64 // per day
	slopeFor units.Millis
	extra    int64 // the rate of a rise that will end
	extraFor units.Millis
	margin   int64 // signed
	lead     int64 // replaces margin during leadSpan
	isFlat   bool  // it does not follow the cycle
}

// Shape is how a throughput varies over time. A nil Shape is constant.
type Shape struct {
	cycle       []int64 // the relative throughput in each slot
	batches     bool
	projections [sides]projection
	rates       [sides]int64 // what the ratios of [Shape.Steps] refer to
}

// Whole is the ratio 1 in [Shape.Steps].
const Whole = million

// projection returns that of a side, which is empty for a nil Shape.
func (s *Shape) projection(side Side) *projection {
	if s == nil {
		return &projection{}
	}
	return &s.projections[side]
}

// Growth returns the expected growth per day, in thousandths.
func (s *Shape) Growth() int64 {
	return signedShare(1000, s.projection(Mean).slope, s.projection(Mean).level)
}

// Rises reports whether a constant rate would miss or overstate a rise or a growth on the upper side.
func (s *Shape) Rises() bool { return s.projection(High).extra > 0 || s.projection(High).slope > 0 }

// RiseEnds returns when the upper side expects a rise to end, or 0 if it has none that ends.
func (s *Shape) RiseEnds() units.Millis { return s.projection(High).extraFor }

// Exceeds reports whether one side is clearly above another at some time.
func (s *Shape) Exceeds(side, other Side) bool {
	return slices.ContainsFunc([]units.Millis{0, week, lastingTrend}, func(t units.Millis) bool {
		return s.projection(side).withRiseAt(t) > times(s.projection(other).withRiseAt(t), 1000+leastMargin)
	})
}

// Settles returns the time from which only the cycle remains, and the length of that cycle.
func (s *Shape) Settles(side Side) (from, period units.Millis) {
	if s == nil {
		return 0, 0
	}
	return max(s.projections[side].slopeFor, s.projections[side].extraFor, leadSpan), units.Millis(len(s.cycle)) * slot
}

// at returns the level at a time, without the rise that will end. A decline stops at a quarter.
func (c *projection) at(t units.Millis) int64 {
	level := max(c.level+signedShare(int64(min(t, c.slopeFor)), c.slope, int64(day)), c.level/4)
	if t < leadSpan {
		return times(level, 1000+c.lead)
	}
	return times(level, 1000+c.margin)
}

// withRiseAt is [projection.at] with the rise.
func (c *projection) withRiseAt(t units.Millis) int64 {
	if t < c.extraFor {
		return c.at(t) + c.extra
	}
	return c.at(t)
}

// Steps yields the times until which the throughput is constant, and its ratio before each: to the low rate of the forecast
// for [Low], to its mean for [Mean] and [Lasting], and otherwise to its high rate.
func (s *Shape) Steps(side Side, until units.Millis) iter.Seq2[units.Millis, int64] {
	return func(yield func(units.Millis, int64) bool) {
		if s == nil {
			yield(until, Whole)
			return
		}
		c := &s.projections[side]
		settled, _ := s.Settles(side)
		for from, to := units.Millis(0), units.Millis(0); from < until; from = to {
			to = from/slot*slot + slot
			rate := times(c.at(to-slot/2), s.slotRatio(side, int(from/slot)))
			if from < c.extraFor {
				to, rate = min(to, c.extraFor), rate+c.extra
			} else if from >= cycleSpan || s.cycle == nil && from >= settled {
				to, rate = until, c.at(from)
			}
			if !yield(min(to, until), share(Whole, rate, s.rates[side])) {
				return
			}
		}
	}
}

// slotRatio returns the relative throughput in a slot. Batches come one slot early at the upper end, and late at the lower.
func (s *Shape) slotRatio(side Side, i int) int64 {
	switch n := len(s.cycle); {
	case n == 0 || s.projections[side].isFlat:
		return 1000
	case !s.batches || side == Mean || side == Lasting:
		return s.cycle[i%n]
	case side == Low:
		return s.cycle[max(i-1, 0)%n] * int64(min(i, 1))
	case i == 0:
		return s.cycle[0] + s.cycle[1]
	default:
		return s.cycle[(i+1)%n]
	}
}
