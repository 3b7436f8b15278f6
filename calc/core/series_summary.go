package core

import (
	"iter"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// WholeTopic starts a value of produce.series whose rates are those of all partitions together.
const WholeTopic = "topic," //text:no

// CutWholeTopic returns a value of produce.series without [WholeTopic], and whether it had that.
func CutWholeTopic(series string) (entries string, isWhole bool) {
	entries, isWhole = strings.CutPrefix(strings.TrimSpace(series), WholeTopic)
	if !isWhole || strings.TrimFunc(entries, betweenRatePoints) == "" {
		return series, false
	}
	return entries, true
}

// SeriesRates yields the times and rates of a value of produce.series. It skips a repetition, and invalid entries.
func SeriesRates(series string) iter.Seq2[units.Millis, units.Rate] {
	return func(yield func(units.Millis, units.Rate) bool) {
		for entry := range strings.FieldsFuncSeq(series, endsRatePoint) {
			if p, err := parseRatePoint(entry); err == nil && p.repeat == 0 && !yield(p.at, p.rate) {
				return
			}
		}
	}
}

// LastRate returns the rate that a valid value of produce.series ends with. ok is false if the series repeats.
func LastRate(series string) (rate units.Rate, ok bool) {
	series = strings.TrimRightFunc(series, betweenRatePoints)
	p, err := parseRatePoint(series[strings.LastIndexFunc(series, endsRatePoint)+1:])
	return p.rate, err == nil && p.repeat == 0
}

// partitionSeries returns the points of a valid series for the average partition.
func partitionSeries(series string, partitions int64) []ratePoint {
	points, _ := parseSeries(series)
	if _, isWhole := CutWholeTopic(series); !isWhole {
		return points
	}
	shares := make([]ratePoint, len(points))
	for i, p := range points {
		p.rate = p.rate.Scaled(1, partitions)
		shares[i] = p
	}
	return shares
}

// SeriesSummary describes the measured part of a value of produce.series.
type SeriesSummary struct {
	IsWhole    bool // see [WholeTopic]
	Period     units.Millis
	Mean, Peak units.Rate
	Curve      []int // the highest rate in equal parts of the period, in percent of Peak
}

// SummarizeSeries returns the summary of a series with a curve of some steps. ok is false if the series is invalid, or has only one rate.
func SummarizeSeries(series string, steps int) (s SeriesSummary, ok bool) {
	points, err := parseSeries(series)
	if err != nil || len(points) < 2 {
		return s, false
	}
	points = measuredPoints(points)
	_, s.IsWhole = CutWholeTopic(series)
	s.Period = points[len(points)-1].at
	s.Mean = meanRate(points, 0, s.Period)
	for _, p := range points {
		if p.rate.Above(s.Peak) {
			s.Peak = p.rate
		}
	}
	s.Curve = make([]int, steps)
	stepAt := func(at units.Millis) int {
		return min(int(intmath.MulDiv(int64(at), int64(steps), int64(s.Period))), steps-1)
	}
	for i, p := range points[:len(points)-1] {
		for step := stepAt(p.at); step <= stepAt(points[i+1].at-1) && !p.rate.Zero(); step++ {
			s.Curve[step] = max(s.Curve[step], int(permilleOf(p.rate, s.Peak)/10))
		}
	}
	return s, true
}

// measuredPoints leaves out a last cycle that is only a coarser copy of the one before, as a series from a file has it. The last point
// marks the end.
func measuredPoints(points []ratePoint) []ratePoint {
	last := points[len(points)-1]
	if last.repeat == 0 || last.repeat > last.at/2 {
		return points
	}
	var w workload
	w.setSeries(points)
	start, earlier := last.at-last.repeat, last.at-2*last.repeat
	measured := w.entriesUntil(start - 1)
	isCoarser := len(w.series)-measured < measured-max(w.entriesUntil(earlier)-1, 0)
	if r := permilleOf(meanRate(points, start, last.at), meanRate(points, earlier, start)); !isCoarser || r < 999 || r > 1000 {
		return points
	}
	return append(points[:measured:measured], ratePoint{at: start})
}

// meanRate returns the average of a series between two times before its last point.
func meanRate(points []ratePoint, from, to units.Millis) (mean units.Rate) {
	for i, p := range points[:len(points)-1] {
		if length := min(points[i+1].at, to) - max(p.at, from); length > 0 {
			mean = mean.Plus(p.rate.Scaled(int64(length), int64(to-from)))
		}
	}
	return mean
}

// permilleOf returns a/b in thousandths, or 0 if b is zero.
func permilleOf(a, b units.Rate) int64 {
	if b.Zero() {
		return 0
	}
	daily := func(r units.Rate) int64 { return intmath.MulDivUp(r.Amount(), int64(units.Day), int64(r.Per())) }
	return intmath.MulDiv(daily(a), 1000, daily(b))
}
