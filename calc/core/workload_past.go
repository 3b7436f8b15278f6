package core

import (
	"sort"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// This file dates the data that a log has at the start. Data expires in the pattern in which it was written. With evenly spread
// timestamps, the next burst would arrive while most of the expired one still counted.

// backlogPart is some calls of the backlog, whose timestamps rise evenly.
type backlogPart struct {
	first, calls int64
	from, lasts  units.Millis
}

// mostPastParts limits the work for very old data, beside which one cycle of the traffic is small. It is 170 days of hourly weights.
const mostPastParts = 4096

// backlogPart returns the part that has the next call of the backlog.
func (s *source) backlogPart() backlogPart {
	if b := &s.w.backlog; s.past == nil { // from the backlog's age before time 0 to the time of its last call
		return backlogPart{calls: b.calls, from: -b.age, lasts: b.age + units.Millis(intmath.MulDiv(b.calls-1, b.num, b.den))}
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
	parts, written := w.pastTraffic(w.storedAge())
	total := written[len(written)-1]
	if total == 0 { // the traffic does not explain the data
		return nil
	}
	for i := 1; i < len(parts); i++ {
		parts[i].first = parts[i-1].first + parts[i-1].calls
		parts[i].calls = 1 + intmath.MulDiv(b.calls-1, written[i], total) - parts[i].first
	}
	return parts
}

// storedAge returns the age of the oldest stored record. An age that follows from the average throughput counts on a part of a burst, so
// it is extended until the traffic has written that much. Otherwise the data would be denser than any that follows.
func (w *workload) storedAge() units.Millis {
	b, average := &w.backlog, w.pastRate()
	if !w.burstsInPast() {
		return b.age
	}
	byAverage := timeToWrite(bytesTimes(b.bytes*units.Bytes(w.perCall), b.calls), w.batching.counting(average, false))
	if max(byAverage-b.age, b.age-byAverage) > b.age/1000 {
		return b.age
	}
	wanted := weightOf(w.units(average), w.units(w.peak())) * int64(b.age-b.age/1000) // rounding must not add a cycle
	return b.age + units.Second*units.Millis(sort.Search(int(min(w.every, b.age, units.Millis(century/2)-b.age)/units.Second), func(seconds int) bool {
		_, written := w.pastTraffic(b.age + units.Second*units.Millis(seconds))
		return written[len(written)-1] >= wanted
	}))
}

// weightOf returns a rate as a part of the peak, so that the traffic of a century does not overflow.
func weightOf(rate, peak uint64) int64 {
	return intmath.MulDiv(int64(rate), 1<<20, max(int64(peak), 1))
}

// pastTraffic returns the times of the parts since some age, and the weight of the traffic until the end of each. That is 0 for too many parts.
func (w *workload) pastTraffic(age units.Millis) (parts []backlogPart, written []int64) {
	const week = 7 * units.Day
	now := (age/week + 1) * week
	past := source{w: w.recurringBefore(now)}
	peak := w.units(w.peak())

	parts = []backlogPart{{calls: 1, from: -age}} // the oldest record has its age, even if that falls into a pause
	written = []int64{0}
	var total int64
	for at := now - age; at < now; {
		if len(parts) > mostPastParts {
			return nil, []int64{0}
		}
		rate, end := past.rateAt(at)
		lasts := min(end, now) - at
		total += weightOf(rate, peak) * int64(lasts)
		parts = append(parts, backlogPart{from: at - now, lasts: lasts})
		written = append(written, total)
		at += lasts
	}
	return parts, written
}

// recurringBefore returns the recurring traffic with its time 0 moved to now, because a workload has no negative times. now must be whole
// weeks, so that the daily and weekly weights keep their places.
func (w *workload) recurringBefore(now units.Millis) *workload {
	w = w.withoutLoad()
	past := &workload{stop: units.Never, unit: w.unit, rate: w.rate, daily: w.daily, weekly: w.weekly, peakTime: w.peakTime}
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
