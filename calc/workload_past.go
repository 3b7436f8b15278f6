package calc

import (
	"sort"

	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// This file dates the data that a log has at the start. Data expires in the pattern in which it was written. With evenly spread
// timestamps, the next burst would arrive while most of the expired one still counted.

// backlogPart is some calls of the backlog, whose timestamps rise evenly.
type backlogPart struct {
	first, calls int64
	from, lasts  Millis
}

// mostPastParts limits the work for very old data, beside which one cycle of the traffic is small. It is 170 days of hourly weights.
const mostPastParts = 4096

// backlogPart returns the part that has the next call of the backlog.
func (s *source) backlogPart() backlogPart {
	if b := &s.w.backlog; s.past == nil { // from the backlog's age before time 0 to the time of its last call
		return backlogPart{calls: b.calls, from: -b.age, lasts: b.age + Millis(intmath.MulDiv(b.calls-1, b.num, b.den))}
	}
	next := sort.Search(len(s.past), func(i int) bool { return s.past[i].first > s.piled })
	return s.past[next-1]
}

// burstsInPast reports whether the bursts recur, and do not begin only later.
func (w *workload) burstsInPast() bool { return !w.burstAverage().Zero() && w.first < w.every }

// pastParts divides stored data over its age, in proportion to the traffic of that time. It returns nil if the timestamps rise evenly.
func (w *workload) pastParts() []backlogPart {
	b := &w.backlog
	varies := len(w.daily) > 1 || len(w.weekly) > 1 || w.burstsInPast()
	if !b.stored || b.age == 0 || !varies {
		return nil
	}
	const week = 7 * Day
	const peakWeight = 1 << 20 // so that the traffic of a century does not overflow
	now := (b.age/week + 1) * week
	past := source{w: w.recurringBefore(now)}
	peak := max(int64(w.units(w.peak())), 1)

	parts := []backlogPart{{calls: 1, from: -b.age}} // the oldest record has its age, even if that falls into a pause
	written := []int64{0}                            // the traffic until the end of each part
	var total int64
	for at := now - b.age; at < now; {
		if len(parts) > mostPastParts {
			return nil
		}
		rate, end := past.rateAt(at)
		lasts := min(end, now) - at
		total += intmath.MulDiv(int64(rate), peakWeight, peak) * int64(lasts)
		parts = append(parts, backlogPart{from: at - now, lasts: lasts})
		written = append(written, total)
		at += lasts
	}
	if total == 0 { // the traffic does not explain the data
		return nil
	}
	for i := 1; i < len(parts); i++ {
		parts[i].first = parts[i-1].first + parts[i-1].calls
		parts[i].calls = 1 + intmath.MulDiv(b.calls-1, written[i], total) - parts[i].first
	}
	return parts
}

// recurringBefore returns the recurring traffic with its time 0 moved to now, because a workload has no negative times. now must be whole
// weeks, so that the daily and weekly weights keep their places.
func (w *workload) recurringBefore(now Millis) *workload {
	past := &workload{stop: Never, unit: w.unit, rate: w.rate, daily: w.daily, weekly: w.weekly, peakTime: w.peakTime}
	if len(w.series) > 0 {
		past.rate = w.rateBeforeSeries()
	}
	if w.burstsInPast() {
		past.burst = w.burst
		past.every = w.every
		past.lasts = w.lasts
		past.first = (w.first+now)%w.every - w.every
	}
	return past
}
