package traffic

import "github.com/partsize/partsize/calc/units"

// This file completes a history that is a little shorter than a day. Otherwise the rules for a young log would take the busy hours of a
// daily cycle, or today's run of a batch, for the usual throughput.

// ShowsDay reports whether a history lacks only a few hours of a day, and looks like a daily cycle. Its oldest hour then has nearly the
// time of day of the present, so a present that is far above it is a rise.
func (h History) ShowsDay() bool {
	if h.Span < nearlyDay || h.Span >= day || h.IsSparse() {
		return false
	}
	present := max(h.busiest(period{0, hour}, hour), h.Live, h.Unconfirmed, h.Recent)
	apart := day - h.Span + hour // the times of day in the middle of both hours
	hasRisen := up.beyond(present, h.oldestRate(), leastChange+share(cycleSlope, apart, hour))
	hasBatch := up.beyond(h.busiest(period{0, h.Span}, hour), share(h.Since(h.Span), day, h.Span), batchPeak)
	return !hasRisen && !hasBatch
}

func (h History) oldestRate() int64 { return h.busiest(period{h.Span - hour, h.Span}, hour) }

// beginsWithBatch reports whether a history of under a day begins with yesterday's run of a batch that is running again.
func (h History) beginsWithBatch() bool {
	if h.Listed || h.Span >= day || h.Kept < day || !IsSurge(h.Live, h.Since(h.Span)) {
		return false
	}
	return h.around(day) > times(h.usualAmount(), burstLevel)
}

// withWholeDay extends either kind of history to a day.
func (h History) withWholeDay() History {
	var before int64 // the rate of the missing hours
	if h.isCycle = h.ShowsDay(); h.isCycle {
		before = h.oldestRate()
	} else if !h.beginsWithBatch() {
		return h
	}
	span, since := h.Span, h.Since
	h.Span, h.Since = day, func(age units.Millis) int64 { return since(min(age, span)) + share(before, age-span, day) }
	return h
}
