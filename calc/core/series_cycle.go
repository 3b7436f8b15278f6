package core

import (
	"sort"
	"strings"

	"github.com/partsize/partsize/calc/units"
)

// This file lets a series repeat its end. The last entry "14d:repeat 7d" says that from day 14 on, the 7 days before it repeat
// forever. Unlike a list of all repetitions, that holds for any horizon, and fits into a link.

// repeatWord begins the value of such an entry.
const repeatWord = "repeat"

// seriesCycle is the part of a series that repeats. It is zero if the last rate continues instead.
type seriesCycle struct {
	from, to units.Millis // the first of its repetitions begins at to
	average  units.Rate
}

func (c seriesCycle) length() units.Millis { return c.to - c.from }

func (c seriesCycle) repeats() bool { return c.to > 0 }

// parseRepeat parses the value of an entry at some time. isRepeat is false if the value is a rate.
func parseRepeat(at units.Millis, value string) (p ratePoint, isRepeat bool, err *units.FieldError) {
	text, isRepeat := strings.CutPrefix(strings.TrimSpace(value), repeatWord)
	if !isRepeat {
		return p, false, nil
	}
	length, invalid := units.ParseMillis(strings.TrimSpace(text))
	if invalid != nil || length < units.Hour || length > at || at == units.Never {
		return p, true, bad(value, "does not name a time that can be repeated").
			WithHint("use at least 1h, and at most the time before the colon, as in 14d:repeat 7d")
	}
	return ratePoint{at: at, repeat: length}, true, nil
}

// setSeries separates the rates of a series from the entry that repeats them.
func (w *workload) setSeries(points []ratePoint) {
	w.series = points
	if len(points) == 0 || points[len(points)-1].repeat == 0 {
		return
	}
	last := points[len(points)-1]
	w.series = points[:len(points)-1]
	w.cycle = seriesCycle{from: last.at - last.repeat, to: last.at}
	for t := w.cycle.from; t < w.cycle.to; {
		rate, end := w.seriesAt(t)
		w.cycle.average = w.cycle.average.Plus(rate.Scaled(int64(end-t), int64(last.repeat)))
		t = end
	}
}

// seriesAt returns the rate of the series at a time, and when it ends. Before the first entry, nothing is written.
func (w *workload) seriesAt(t units.Millis) (rate units.Rate, end units.Millis) {
	var shift units.Millis // from the cycle to the repetition that contains t
	end = units.Never
	if c := w.cycle; c.repeats() {
		shift = max(t-c.from, 0) / c.length() * c.length()
		end = c.to + shift
	}
	next := w.entriesUntil(t - shift)
	if next > 0 {
		rate = w.series[next-1].rate
	}
	if next < len(w.series) && w.series[next].at < end-shift {
		end = w.series[next].at + shift
	}
	return rate, end
}

// entriesUntil returns the number of entries of the series that have begun at a time.
func (w *workload) entriesUntil(t units.Millis) int {
	return sort.Search(len(w.series), func(i int) bool { return w.series[i].at > t })
}

// seriesRuns returns how often the rate of the series changes, at most.
func (w *workload) seriesRuns() int64 {
	runs := int64(len(w.series))
	if c := w.cycle; c.repeats() && w.until >= c.to {
		each := int64(len(w.series) - w.entriesUntil(c.from) + 1)
		runs += each * int64((w.until-c.from)/c.length())
	}
	return runs
}
