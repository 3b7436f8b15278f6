package traffic

import (
	"cmp"
	"slices"
)

// pattern describes the amounts of whole days.
type pattern struct {
	period int      // in days
	window int      // the number of young days that level is the mean of
	level  int64    // in the middle of the window
	slope  [3]int64 // the change per day, by [Side]
	noise  int64    // the usual distance of a day from the pattern, relative to level
}

const (
	trendDays = 21 // older days say little about the present trend
	calm      = 50 // the noise up to which a few days can show a trend
)

// patternOf describes some days, the youngest first. Their noise is at least leastNoise, even if few days do not show it.
func patternOf(days []int64, leastNoise int64) pattern {
	if period := rarePeriod(days); period > 0 {
		return pattern{period: 1, level: mean(days[:len(days)/period*period]), noise: 1000 / int64(len(days)/period+1)}
	}
	period, repeats := periodOf(days)
	p := pattern{period: period, window: min(len(days), 7) / period * period}
	days = days[:min(len(days), trendDays)]
	lag := 1
	if repeats {
		lag = period
	}
	slope, residuals := fitLine(days, lag)
	p.level = mean(days[:p.window])
	if p.setSlope(slope, max(mean(residuals), times(p.level, leastNoise)), len(days)); p.slope[Mean] == 0 && lag == 1 {
		residuals = deviations(days)
	}
	if period == 7 && !repeats && p.slope[Mean] == 0 {
		residuals = deviations(withoutWeekends(days))
	}
	if period == 1 && p.slope[Mean] == 0 {
		p.level = max(p.level, median(days[:p.window])) // an outage is not expected again
	}
	// The mean counts rare peaks, and the median limits the effect of an old change.
	if p.noise = ratio(mean(residuals), p.level); median(days) > 0 {
		p.noise = min(p.noise, ratio(2*median(residuals), p.level))
	}
	return p
}

// withoutWeekends leaves out the three quietest days in a row, and the same days of other weeks, if they are far below the
// others. A weekend touches three days that do not begin at midnight.
func withoutWeekends(days []int64) []int64 {
	quiet := func(first int) int64 { return days[first] + days[(first+1)%7] + days[(first+2)%7] }
	first := slices.MinFunc([]int{0, 1, 2, 3, 4, 5, 6}, func(a, b int) int { return cmp.Compare(quiet(a), quiet(b)) })
	var rest []int64
	for i, amount := range days {
		if (i+7-first)%7 > 2 {
			rest = append(rest, amount)
		}
	}
	if quiet(first)/3 > times(mean(rest), 800) {
		return days
	}
	return rest
}

// rarePeriod returns the number of days from one batch to the next, if that is over a week and the next is not overdue.
// Otherwise it returns 0.
func rarePeriod(days []int64) int {
	isBusy := func(amount int64) bool { return amount > mean(days)/2 }
	last := slices.IndexFunc(days, isBusy)
	for i := last + 1; last >= 0 && i < len(days); i++ {
		if gap := slices.IndexFunc(days[i:], isBusy); gap > 7 && i-last <= 2 && last <= gap+2 && median(days) == 0 {
			return i + gap - last
		}
	}
	return 0
}

// periodOf returns after how many days the amounts repeat, and whether the days show that they do. A week that cannot be
// compared with an earlier one is expected to repeat, because it may have a weekend.
func periodOf(days []int64) (period int, repeats bool) {
	difference := func(lag int) int64 {
		var all []int64
		for i := lag; i < min(len(days), 28); i++ {
			all = append(all, distance(days[i], days[i-lag]))
		}
		return mean(all)
	}
	period = 1
	for lag := 2; lag < 7 && 2*lag <= len(days) && period == 1; lag++ {
		if difference(lag) < difference(1)/4 && difference(1) > mean(days)/4 {
			period = lag
		}
	}
	if len(days) >= 10 && difference(7) < difference(period)*3/4 {
		period = 7
	}
	if period == 1 && len(days) >= 7 && !hasWeekBefore(days) {
		return 7, false
	}
	return period, period > 1
}

// hasWeekBefore reports whether the day that differs most within the last week can be compared with one a week earlier.
func hasWeekBefore(days []int64) bool {
	off := deviations(days[:7])
	return len(days) >= 10 && slices.Index(off, slices.Max(off))+7 < len(days)
}

// fitLine returns the change per day, and the distance of the days from that line. It is the median of the slopes between
// all days that are a multiple of lag apart (Theil and Sen), so single days do not move it.
func fitLine(days []int64, lag int) (slope int64, residuals []int64) {
	var slopes, level []int64
	for i := range days {
		for k := i + lag; k < len(days); k += lag {
			slopes = append(slopes, (days[i]-days[k])/int64(k-i))
		}
	}
	slope = median(slopes)
	for i, amount := range days {
		level = append(level, amount+slope*int64(i))
	}
	if lag == 1 {
		return slope, deviations(level)
	}
	for i := lag; i < len(level); i++ {
		residuals = append(residuals, distance(level[i], level[i-lag])*707/1000) // both days have noise
	}
	return slope, residuals
}

// deviations returns the distance of each value from their median.
func deviations(values []int64) (all []int64) {
	middle := median(values)
	for _, v := range values {
		all = append(all, distance(v, middle))
	}
	return all
}

// slopeErrors is the standard error of a slope per unit of the mean residual, by the number of days.
var slopeErrors = [trendDays + 1]int64{3: 1200, 750, 500, 380, 290, 230, 190, 160, 135, 120, 105, 90, 80, 72, 66, 60, 55, 51, 47}

// setSlope keeps as much of a slope as the noise cannot explain. In noisy traffic, a busy day is often followed by another,
// so a slope must be far clearer.
func (p *pattern) setSlope(slope, residual int64, days int) {
	doubt, size := times(residual, slopeErrors[days]), max(slope, -slope)
	switch {
	case days < 3 || size <= 6*doubt && (ratio(residual, p.level) > calm || days < 6 && size <= 4*doubt):
	case size > 2*doubt:
		p.slope[Mean] = slope - signedShare(share(2*doubt, 2*doubt, size), slope, size)
		p.slope[Low], p.slope[High] = min(slope-doubt, p.slope[Mean]*3/4), max(slope+doubt, p.slope[Mean]*3/4)
	default:
		p.slope[Low], p.slope[High] = min(slope, 0), max(slope, 0)
	}
}
