package traffic

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// This file applies the rate during the scan. The cells cannot show a flood of some minutes, because an earlier batch outweighs it.

// withLive returns the forecast in which a surge during the scan goes on.
func (f Forecast) withLive(h History) Forecast {
	usual, lasts := f.Mean, h.LiveLasts
	if f.Shape != nil && !h.Listed && IsSurge(h.Live, usual) {
		if f.MayBeBatch = h.hasPrecedent(); f.MayBeBatch {
			return f
		}
		before := usual
		if f.Change.Kind != Rose || f.Shape.batches { // a clear rise has the present rate anyway, unless only whole days show it
			before = min(usual, h.earlierMean(f.Change))
		}
		if lasts = Present; h.Live > times(before, liveFlood) {
			lasts = NovelSurge
		}
		f.Shape.sustain(h.Live, lastingTrend, Lasting, Worst)
	}
	if f.Change.isRise() { // its level is a mean, which can be far below the present rate
		f.Shape.sustain(h.Live, Present, Worst)
		f.Shape.sustain(max(h.Unconfirmed, h.Recent), lastingTrend, Worst)
	}
	if lasts == 0 {
		return f
	}
	if !f.Change.isRise() && IsSurge(h.Live, usual) { // the amounts do not show it yet
		f.Change = Change{Kind: Spiked, Live: ratio(h.Live, usual)}
	}
	if f.Shape == nil {
		f.High = max(f.High, h.Live)
		return f
	}
	f.Shape.sustain(h.Live, lasts, High)
	return f.withRates()
}

func (c Change) isRise() bool { return c.Kind == Rose || c.Kind == Spiked }

// hasPrecedent reports whether the latest writes are no larger than a batch that recurs: several times a day, or at this time of an
// earlier day.
func (h History) hasPrecedent() bool {
	largest := h.usualAmount()
	for age := day; age-h.period() < min(h.Span, longest); age += day {
		amount := h.around(age)
		if age+h.period() > max(h.Span, h.Kept) && amount > times(largest, burstLevel) {
			return true // retention is deleting that batch, so its size is unknown
		}
		largest = max(largest, amount)
	}
	return h.Since(h.period()) <= times(largest, leastChange)
}

// earlierMean returns the mean that a scan has found before the latest hours, and before a rise of up to a day. A flood raises today's.
func (h History) earlierMean(c Change) int64 {
	ago := slot
	if c.isRise() {
		ago = max(ago, min(c.For, NovelSurge))
	}
	ago = min(ago, h.Span/2)
	latest := h.Since(ago)
	earlier := History{Span: h.Span - ago, Step: h.Step, Blind: h.Blind, Kept: h.Kept}
	earlier.Since = func(age units.Millis) int64 { return h.Since(ago+min(age, h.Span-ago)) - latest }
	return Of(earlier).Mean
}

// period is the age up to which writes count as the latest.
func (h History) period() units.Millis { return min(slot, h.Span/7) }

// around returns the amount within a period on both sides of an age, because a batch can be early or late.
func (h History) around(age units.Millis) int64 {
	return h.Since(min(age+h.period(), h.Span)) - h.Since(min(age-h.period(), h.Span))
}

// usualAmount returns the median of [History.around] before the latest period.
func (h History) usualAmount() int64 {
	return intmath.Median([]int64{h.around(2 * h.period()), h.around(4 * h.period()), h.around(6 * h.period())})
}

// sustain sets the least throughput of some sides for a period.
func (s *Shape) sustain(rate int64, period units.Millis, sides ...Side) {
	for _, side := range sides {
		c := &s.projections[side]
		if lacking := rate - times(c.level, min(s.slotRatio(side, 0), 1000)); lacking > 0 {
			c.extra, c.extraFor = max(c.extra, lacking), max(c.extraFor, period)
		}
	}
}
