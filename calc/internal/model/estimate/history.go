package estimate

import (
	"slices"
	"sort"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// historyIntervals is the number of intervals of [Topic.History].
const historyIntervals = 28

// point is the total that was written until a time.
type point struct {
	at    units.Millis
	total int64
}

// curve is a series of points in which neither the time nor the total decreases.
type curve []point

// totalAt interpolates between the points.
func (c curve) totalAt(at units.Millis) int64 {
	i := sort.Search(len(c), func(i int) bool { return c[i].at > at })
	if i == 0 || i == len(c) {
		return c[max(i-1, 0)].total
	}
	before, after := c[i-1], c[i]
	return before.total + times(after.total-before.total, ratio{int64(at - before.at), int64(after.at - before.at)})
}

// setRanges sets the history, and the lowest and the highest rate of the topic. Each partition and the record rate get
// the same range, relative to their means.
func (t *Topic) setRanges(all []measurement, live sample) {
	inBytes := t.AtLeast > 0
	var mean PerDay
	for i := range all {
		mean = intmath.Add(mean, all[i].mean(inBytes))
	}
	low, high := mean, mean
	include := func(rate PerDay) { low, high = min(low, rate), max(high, rate) }
	history, windows := pastRates(all, inBytes)
	for _, rate := range windows {
		include(rate)
	}
	if inBytes && t.Throughput.Known() || !inBytes && t.Records.Known() {
		t.History = history
	}
	for _, rate := range currentRates(all, inBytes, live, history) {
		include(rate)
	}
	if inBytes && live.resized.known() {
		include(times(mean, live.resized))
	}
	widen := func(r *Rate) {
		r.Low, r.High = times(r.Mean, ratio{int64(low), int64(mean)}), max(r.Mean, times(r.Mean, ratio{int64(high), int64(mean)}))
	}
	widen(&t.Throughput)
	widen(&t.Records)
	for i := range all {
		widen(&all[i].Throughput)
		widen(&all[i].Records)
	}
}

func (m *measurement) mean(inBytes bool) PerDay {
	if inBytes {
		return m.Throughput.Mean
	}
	return m.Records.Mean
}

// convert turns a rate in the unit of the curve and the readings into bytes, if those are wanted.
func (m *measurement) convert(rate PerDay, inBytes bool) PerDay {
	if inBytes && m.listed == nil {
		return times(rate, m.recordSize)
	}
	return rate
}

// pastRates returns the history for the period that all curves cover, and the rates of the windows that make the range.
// A window is a day, so that a daily cycle does not widen the range, or a quarter of a shorter period.
func pastRates(all []measurement, inBytes bool) (history []Interval, windows []PerDay) {
	from, to := units.Millis(0), units.Never
	var covered, other PerDay
	for i := range all {
		if m := &all[i]; m.curve == nil {
			other = intmath.Add(other, m.mean(inBytes))
		} else {
			from, to = max(from, m.curve[0].at), min(to, m.curve[len(m.curve)-1].at)
			covered = intmath.Add(covered, m.mean(inBytes))
		}
	}
	// Partitions without a curve count with their mean, if they are a small part of the topic.
	if covered == 0 || other > covered/4 || to-from < historyIntervals {
		return nil, nil
	}
	rateIn := func(from, to units.Millis) PerDay {
		total := other
		for i := range all {
			if m := &all[i]; m.curve != nil {
				total = intmath.Add(total, m.convert(perDay(m.curve.totalAt(to)-m.curve.totalAt(from), to-from), inBytes))
			}
		}
		return total
	}
	span := to - from
	window := span / 4
	if span >= units.Day {
		window = units.Day
	}
	for i := range int64(historyIntervals) {
		start, end := from+times(span, ratio{i, historyIntervals}), from+times(span, ratio{i + 1, historyIntervals})
		history = append(history, Interval{start, end, rateIn(start, end)})
		if end-from >= window {
			windows = append(windows, rateIn(end-window, end))
		}
	}
	return history, windows
}

// currentRates returns the rates during the scan that belong in the range.
func currentRates(all []measurement, inBytes bool, live sample, history []Interval) []PerDay {
	var whole, firstPart, lastPart, meanRecords PerDay
	sampled := false // the readings are the source of a mean
	for i := range all {
		m := &all[i]
		readings := m.partition.Readings
		if len(readings) < 2 {
			mean := m.mean(inBytes)
			whole, firstPart, lastPart = intmath.Add(whole, mean), intmath.Add(firstPart, mean), intmath.Add(lastPart, mean)
			continue
		}
		add := func(total *PerDay, from, to int) {
			rate := perDay(readings[to].End-readings[from].End, readings[to].At-readings[from].At)
			*total = intmath.Add(*total, m.convert(rate, inBytes))
		}
		last := len(readings) - 1
		add(&whole, 0, last)
		add(&firstPart, 0, 1)
		add(&lastPart, last-1, last)
		meanRecords, sampled = intmath.Add(meanRecords, m.Records.Mean), sampled || m.Records.Source == Readings
	}
	expected := times(int64(meanRecords), ratio{int64(live.span), int64(units.Day)})
	switch {
	case sampled && live.offsets < significant: // two standard deviations of a count of independent records
		spread := times(whole, ratio{2, squareRoot(live.offsets)})
		return []PerDay{firstPart, lastPart, max(whole-spread, 0), intmath.Add(whole, spread)}
	case sampled:
		return []PerDay{firstPart, lastPart}
	case max(live.offsets, expected) < significant:
		return nil
	// Seconds vary more than the intervals of a history, so they count only if they are far above all of them.
	case slices.ContainsFunc(history, func(i Interval) bool { return i.Rate > times(whole, ratio{2, 3}) }):
		return nil
	}
	return []PerDay{whole}
}

// squareRoot returns the square root of a small number, rounded down, and at least 1.
func squareRoot(n int64) int64 {
	root := int64(1)
	for (root+1)*(root+1) <= n {
		root++
	}
	return root
}
