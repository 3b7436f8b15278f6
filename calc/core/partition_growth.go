package core

import (
	"cmp"
	"slices"
	"sort"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// The partitions of a skewed topic with a growing throughput pass through the same throughputs, one after another. So the coldest is simulated
// until it has reached the last throughput of the second hottest, and serves as a [sim.Forerunner].

// colderLogs surveys the partitions that have less throughput than the hottest.
type colderLogs struct {
	scenario   *Scenario
	forerunner *sim.Forerunner // nil if each is simulated in full
	coldest    fraction
}

// colderLogs prepares the surveys of some classes. hottest is the usage of the hottest partition at its peak.
func (s *Scenario) colderLogs(classes []class, hottest sim.Usage, alive func() bool) colderLogs {
	const (
		fewestEvents = 1_000_000 // of all partitions; fewer take no noticeable time
		leastSaving  = 3         // the forerunner is wasted if the logs never agree with it
	)
	ranked := slices.Clone(classes)
	stable.Sort(ranked, func(a, b class) int { return cmp.Compare(a.scale.num, b.scale.num) })
	logs := colderLogs{scenario: s, coldest: ranked[0].scale}
	var all int64 // the throughput of the classes, if that of the hottest is growthOne
	for _, c := range classes {
		all += intmath.MulDiv(growthOne, c.scale.num, c.scale.den)
	}
	// If retention deletes many live keys, the deletions shift the cleanings, and two such logs have different peaks.
	isRegular := s.log.Compact && s.remote == nil && (!s.log.Delete || hottest.Clean <= s.log.SegmentBytes/8)
	if !isRegular || !s.onlyGrows() || intmath.MulDiv(s.events, all, growthOne) < fewestEvents {
		return logs
	}
	// The forerunner writes at most this multiple of what the hottest partition writes. With a slow growth, that is more than all do.
	grown := s.work.grown(s.horizon)
	if written := intmath.MulDiv(grown, growthOne, max(grown-growthOne, 1)); written > all/leastSaving {
		return logs
	}
	first := s.scaled(logs.coldest)
	first.horizon = s.horizon + logs.timeToReach(ranked[len(ranked)-2].scale) + units.Day // the last bucket ends after the horizon
	if first.horizon > units.Millis(century) {
		return logs
	}
	first.work.until = first.horizon
	first.work.setUnit()
	logs.forerunner = sim.NewForerunner(first.Plan(), s.horizon, alive)
	return logs
}

// onlyGrows reports whether nothing but a rising throughput makes one week differ from another.
func (s *Scenario) onlyGrows() bool {
	w := s.work
	repeats := w.start == 0 && w.stop == units.Never && len(w.series) == 0 && w.burst.Zero() && !w.load.Ends()
	return w.growth > 0 && repeats && len(s.steps) == 0 && w.backlog.calls == 0 && w.history.bytes == 0 && w.stamp.From == 0
}

// timeToReach returns when the coldest partition has the first throughput of another one. That is rounded up to the period of the traffic.
func (l colderLogs) timeToReach(scale fraction) units.Millis {
	period := units.Day
	if uneven(l.scenario.work.weekly) {
		period = 7 * units.Day
	}
	from, to := intmath.MulDiv(growthOne, l.coldest.num, l.coldest.den), intmath.MulDiv(growthOne, scale.num, scale.den)
	return period * units.Millis(sort.Search(int(century/int64(period)), func(periods int) bool {
		return usage.Growth(l.scenario.work.growth).After(from, units.Millis(periods)*period) >= to
	}))
}

// survey simulates the sizes of a partition. spent and alive are as in [sim.SurveyWhile].
func (l colderLogs) survey(scale fraction, spent *sim.Timeline, alive func() bool) (t *sim.Timeline) {
	plan := usage.Outlined(l.scenario.scaled(scale).Plan())
	if l.forerunner == nil {
		t, _ = sim.SurveyWhile(plan, spent, 0, nil, alive)
	} else {
		t, _ = l.forerunner.Survey(plan, l.timeToReach(scale), spent, alive)
	}
	return t
}
