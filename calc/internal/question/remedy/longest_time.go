package remedy

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/units"
)

// This file searches for the longest retention time that fits, so that a fix deletes no more than it must.

// TimeProbe is a retention time, and the fullest disk with it. Used is 0 if it is not known.
type TimeProbe struct {
	Time units.Millis
	Used units.Bytes
}

// LongestTime returns the longest time that fits, in whole units. low is known to fit, or the zero value, and high is too long.
func LongestTime(low, high TimeProbe, allowed units.Bytes, try func(units.Millis) (used units.Bytes, fits bool)) units.Millis {
	const mostProbes = 10
	for probe := range mostProbes {
		next := low.Time + (high.Time-low.Time)/2
		switch {
		case high.Used > allowed && high.Used > low.Used:
			next = low.Time + units.Millis(intmath.MulDiv(int64(high.Time-low.Time), int64(max(allowed-low.Used, 0)), int64(high.Used-low.Used)))
		case high.Used == 0 && low.Used > 0:
			next = min(units.Millis(intmath.MulDiv(int64(low.Time), int64(allowed), int64(low.Used))), high.Time-1)
		}
		if low.Time == 0 && probe > 1 { // much of the disk does not follow the retention
			next = min(next, high.Time/2)
		}
		unit := unitOfRetention(next)
		if next = max(next, low.Time+unit) / unit * unit; next >= high.Time {
			break
		}
		if used, fits := try(next); fits {
			low = TimeProbe{next, used}
		} else {
			high = TimeProbe{next, used}
		}
	}
	return low.Time
}

func unitOfRetention(t units.Millis) units.Millis {
	switch {
	case t >= 16*units.Day:
		return units.Day
	case t >= 2*units.Hour:
		return units.Hour
	}
	return 10 * units.Minute
}

// withLongestTime raises the retention time of a fix for the disks, which is only an estimate. It returns any other fix as it is.
func (v *verifier) withLongestTime(fix *Fix, o Option) *Fix {
	i := slices.IndexFunc(fix.Settings, func(p conf.Edit) bool { return p.Sets(v.search.timeKey()) })
	if i < 0 || !o.lastResort || !v.target.Kind.IsOfDisk() || fix.WorstAfter().Size == 0 {
		return fix
	}
	low, high := TimeProbe{outcome.LocalRetention(fix.After.Log).Ms, fix.WorstAfter().Peak}, TimeProbe{Time: outcome.LocalRetention(v.search.Log).Ms}
	if high.Time < 0 {
		high.Time = 2 * low.Time
	}
	search := v.search.newVerifier(v.target) // the earlier attempts may have used up the budget
	estimate, allowed := fix, v.search.Goals.Limit().Of(fix.WorstAfter().Size)
	LongestTime(low, high, allowed, func(time units.Millis) (units.Bytes, bool) {
		settings := slices.Clone(fix.Settings)
		settings[i].Value = time.Text()
		raised, resolved := search.trial(settings)
		if raised == nil {
			return 0, false
		}
		fits := resolved && !search.isWorse(raised) && !raised.After.TooFull && raised.WorstAfter().Peak <= max(allowed, low.Used)
		if fits {
			fix, raised.Estimate = raised, estimate
		}
		return raised.WorstAfter().Peak, fits
	})
	return fix
}
