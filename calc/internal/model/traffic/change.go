package traffic

import (
	"slices"

	"github.com/partsize/partsize/calc/units"
)

// A rise counts at once, because it fills disks. A fall counts after these times: the shorter one if the same days of the
// week before were busy, and otherwise one that exceeds a long weekend.
const (
	shortestFall = 9 * hour
	longWeekend  = 3 * day
)

// shift is a change of the level that lasts until now.
type shift struct {
	age     units.Millis // of its oldest cell, which may lie partly before it
	settled units.Millis // of the cells that lie wholly after it
	lasted  units.Millis // the best estimate of its age
	before  int64
	level   int64
	most    int64 // the highest level that the evidence allows
}

// findShift looks for a shift in the hours, and then in the days, whose noise is lower.
func (p *past) findShift() (s shift, found bool) {
	if p.hasHours() {
		s, found = p.shiftIn(p.comparable())
	}
	days := between(p.wholeDays(), 0, 14*day)
	if !found {
		s, found = p.shiftIn(days)
		found = found && p.lasts(s)
	}
	if live := p.liveLevel(); p.Blind > 3*hour/2 && !p.batches && 0 < live && live < min(2*s.before, s.level/2) {
		return s, false // it has ended since the last look-up
	}
	return s, found && (s.age <= day || !isRamp(levels(days), int(s.settled/day))) && !p.followsWeekend(s)
}

// lasts reports whether a shift of the days holds in most of their hours, and in the last ones.
func (p *past) lasts(s shift) bool {
	isShifted := func(level int64) bool { return distance(level, s.level) < distance(level, s.before) }
	return !p.hasHours() || isShifted(median(levels(between(p.cells, 0, s.settled)))) && isShifted(joined(p.cells[:2]).level()) &&
		(isShifted(p.cells[0].level()) || p.noise > 150)
}

// followsWeekend reports whether a rise is only the end of the weekend with which a log of one week begins.
func (p *past) followsWeekend(s shift) bool {
	const week, firstFriday = 7 * day, day // 1970 began on a Thursday
	weekday := ((p.Now-(s.age+p.Span)/2-firstFriday)%week + week) % week
	return s.level > s.before && s.age >= 4*day && p.Span-s.age < longWeekend && day/2 < weekday && weekday < 7*day/2
}

// shiftIn finds the longest run of young cells that are all clearly above, or all clearly below, the older ones.
func (p *past) shiftIn(cells []cell) (s shift, found bool) {
	all := levels(cells)
	for n := len(cells) - 1; n >= 1; n-- {
		earlier, age := cells[n:], cells[n-1].to
		if end := cells[len(cells)-1].to; end-age < min(day, end/4) || len(earlier) < 2 {
			continue
		}
		whole := n - min(n-1, 1) // the cells after the change
		for whole > 1 && age-cells[whole-1].to < min(p.Step, age-p.Blind) {
			whole--
		}
		clearly := int64(1300)
		if age > day && p.hasHours() {
			clearly = 1150
		}
		if cells[0].to >= day && !p.batches { // days that wander reach further than they have so far
			clearly += 2 * ratio(median(deviations(all[n:])), median(all[n:]))
		}
		low, high := p.usualRange(earlier, age)
		s = shift{age: age, settled: cells[whole-1].to, before: median(all[n:]), level: joined(cells[:whole]).level()}
		rose := slices.Min(all[:whole]) > times(high, clearly) && all[n-1] > times(high, 1050)
		fell := times(slices.Max(all[:whole]), clearly) < low && times(all[n-1], 1050) < low
		// The oldest cell may be high by chance, and the rise may have begun within the next one.
		later := rose && whole > 1 && age <= day && all[n-1] < times(high, clearly) && all[whole-1] < times(joined(cells[:whole-1]).level(), 700)
		if !rose && !fell || later {
			continue
		}
		s.most, s.lasted = s.level, age
		if live := p.liveLevel(); rose && whole == 1 && age <= day && !p.batches || rose && age <= p.Blind {
			// The rise began within the youngest interval, whose mean understates it.
			if s.most = max(s.level, live); p.Blind > 3*hour/2 {
				s.lasted, s.level = units.Millis(share(int64(age), s.level-s.before, s.most-s.before))+units.Minute, s.most
			}
		}
		return s, true
	}
	return s, false
}

// usualRange returns the levels that the cells before a run have reached. Of many days, it leaves out the two most
// extreme ones, which one burst or outage can cover. It includes the same time a week earlier, for weekly jobs.
func (p *past) usualRange(earlier []cell, age units.Millis) (low, high int64) {
	var lows, highs []int64
	for i, c := range earlier {
		if i == 0 || (c.from-age)/day != (earlier[i-1].from-age)/day {
			lows, highs = append(lows, c.level()), append(highs, c.level())
		}
		last := len(lows) - 1
		lows[last], highs[last] = min(lows[last], c.level()), max(highs[last], c.level())
	}
	slices.Sort(lows)
	slices.Sort(highs)
	skipped := 0
	if earlier[0].to-earlier[0].from < day {
		skipped = min(max(len(lows)-3, 0), 2)
	}
	low, high = lows[skipped], highs[len(highs)-1-skipped]
	if before := levels(overlapping(earlier, 7*day-slot, 7*day+age+slot)); len(before) > 0 {
		low, high = min(low, slices.Min(before)), max(high, slices.Max(before))
	}
	return low, high
}

// confirms reports whether a fall is no pause that the past is too short to show.
func (p *past) confirms(s shift) bool {
	if s.settled >= longWeekend || s.settled < shortestFall || p.Span < 7*day-slot {
		return s.settled >= longWeekend
	}
	wasQuiet := func(c cell) bool { return c.level() < (s.level+s.before)/2 }
	return !p.hasHours() || !slices.ContainsFunc(between(p.cells, 7*day-2*slot, 7*day+slot), wasQuiet)
}

// isRamp reports whether a line describes the days better than a step after some of them.
func isRamp(days []int64, after int) bool {
	if after = min(after, len(days)-2); after < 1 {
		return false
	}
	_, line := fitLine(days, 1)
	step := sum(deviations(days[:after])) + sum(deviations(days[after+1:]))
	return sum(line) < step
}

// rebase makes the cells before a shift look as if they had always had its level.
func (p *past) rebase(s shift) {
	for i := range p.cells {
		if c := &p.cells[i]; c.from >= s.age {
			c.amount = share(c.amount, s.level, s.before)
		}
	}
	from, to := s.settled, s.age
	if s.age <= day {
		from = 0
	}
	if s.before < s.level/20 { // the earlier traffic says nothing about this one
		to = units.Never
	}
	p.setLevel(from, to, s.level)
}

// removeOutliers removes an outage and a burst that have ended.
func (p *past) removeOutliers() Change {
	if p.Span < 2*day || len(p.comparable()) < 3 {
		return Change{}
	}
	usual := median(levels(p.comparable()))
	// An outage of a day or more may be a weekend, unless the week before had none.
	if dip, ok := p.outlier(usual, -1); ok && p.hasHours() && (dip.to-dip.from < day || dip.to+7*day <= p.Span) && dip.from > 0 {
		p.setLevel(dip.from, dip.to, usual)
	}
	burst, ok := p.outlier(usual, 1)
	if !ok || p.hasHours() && burst.level() < 2*usual {
		return Change{}
	}
	p.setLevel(burst.from, burst.to, usual)
	return Change{Kind: Burst, For: burst.to - burst.from, Ratio: ratio(burst.level(), usual)}
}

// outlier returns the run of cells that is furthest above the usual level, or below it for a sign of −1. ok is true if it
// far outweighs all other runs, and did not happen a week earlier too.
func (p *past) outlier(usual, sign int64) (largest cell, ok bool) {
	excess := func(c cell) int64 { return max(sign*(c.amount-share(usual, c.weight, wholeDay)), 0) }
	var all, weekBefore int64
	for cells := p.comparable(); len(cells) > 0; cells = cells[1:] {
		n := slices.IndexFunc(cells, func(c cell) bool { return sign*(c.level()-usual) <= times(usual, 330) })
		if n < 0 {
			n = len(cells)
		}
		if n > 0 {
			run := joined(cells[:n])
			if all, cells = all+excess(run), cells[n-1:]; excess(run) > excess(largest) {
				largest = run
			}
		}
	}
	for _, c := range overlapping(p.wholeDays(), largest.from+7*day, largest.to+7*day) {
		weekBefore += excess(c)
	}
	return largest, usual > 0 && largest.to-largest.from <= 2*day && excess(largest) > max(all/4*3, 2*weekBefore)
}
