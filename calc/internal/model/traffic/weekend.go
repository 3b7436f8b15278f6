package traffic

import "github.com/partsize/partsize/calc/units"

// This file uses the calendar where no log shows how a weekend compares with the working days. Its times are local Unix times.

// period is a range of ages.
type period struct{ from, to units.Millis }

func (p period) length() units.Millis { return p.to - p.from }

func (h History) amountOf(p period) int64 { return h.Since(p.to) - h.Since(p.from) }

func isWeekend(at units.Millis) bool {
	const week, firstSaturday = 7 * units.Day, 2 * units.Day // of 1970
	return ((at-firstSaturday)%week+week)%week < 2*units.Day
}

// byCalendar returns the amount and the time of the weekends in a history that ends now, and its longest period of working days.
func (h History) byCalendar(now units.Millis) (amount int64, weekend units.Millis, working period) {
	var run period
	for p := (period{0, min((now-1)%day+1, h.Span)}); p.from < h.Span; p = (period{p.to, min(p.to+day, h.Span)}) {
		if isWeekend(now - p.to) {
			amount, weekend, run.from = amount+h.amountOf(p), weekend+p.length(), p.to
		} else if run.to = p.to; run.length() > working.length() {
			working = run
		}
	}
	return amount, weekend, working
}

// ShowsWeekend reports whether a history of a week shows how its weekend compares with its working days. Long segments blur a quiet
// weekend, so they can only show that there is none.
func (h History) ShowsWeekend(now units.Millis) bool {
	if h.Step <= SharpStep {
		return true
	}
	amount, weekend, _ := h.byCalendar(now)
	working := share(h.Since(h.Span)-amount, day, h.Span-weekend)
	return !h.IsSparse() && !down.beyond(share(amount, day, weekend), working, levelWeekend)
}

// OnWorkingDays returns the highest throughput of a short log if its hours of a weekend were those of a working day. It is 0 unless
// that is clearly above its mean. The working hours that the log shows limit it.
func (h History) OnWorkingDays(now units.Millis) int64 {
	all := h.Since(h.Span)
	amount, _, working := h.byCalendar(now)
	bound := share(all-amount+times(amount, unseenWorkingDay), day, h.Span)
	// A segment that is shared with the weekend understates the working hours.
	if working.from > 0 {
		working.from += h.Step
	}
	if working.to < h.Span {
		working.to -= h.Step
	}
	if working.length() >= day {
		bound = min(bound, h.busiest(working, day))
	} else if working.length() >= day/2 { // some of any half of a daily cycle is above its mean
		bound = min(bound, h.busiest(working, hour))
	}
	if bound <= times(share(all, day, h.Span), leastChange) {
		return 0
	}
	return bound
}

// busiest returns the highest throughput over a length of time within a period.
func (h History) busiest(p period, length units.Millis) (rate int64) {
	for from := p.from; from+length <= p.to; from += hour {
		rate = max(rate, share(h.amountOf(period{from, from + length}), day, length))
	}
	return rate
}

// WithUnseenPeak returns the throughput on working days of a log that may also hide its daily peak, which has its own bound.
func WithUnseenPeak(working, peak, mean int64) int64 {
	return max(working, min(share(working, peak, mean), times(mean, unseenPeak)))
}
