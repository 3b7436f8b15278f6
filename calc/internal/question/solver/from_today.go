package solver

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// judgeFromToday gives an attempt the workload that a comparison is judged by. If that is the settled one, the disk must still hold
// today's data, and atLeast is the usage that the attempt counts as for that reason.
func (s *solver) judgeFromToday(a *attempt) (atLeast calc.Bytes, err error) {
	settled := a.workload.afterToday
	if settled == nil {
		return 0, nil
	}
	e := s.evaluate(a)
	_, way, err := e.Transition(cluster.DeltaOf(a.topics).Start, usage.Goals{Survive: failures[s.survive]})
	if err != nil {
		return 0, placementProblem(err)
	}
	if way.IsJudged {
		a.overshoots = way.Overshoots()
		return 0, nil
	}
	a.workload, a.evaluation = settled, nil
	highest := e.WithMargin(way.Highest.Fullest)
	return brief.Limit(s.maxUsage()).Of(highest+highest/100) + 1, nil
}

// holdsTodaysData reports whether the hardware for a change has something to hold, even if all producers stop.
func (s *solver) holdsTodaysData() bool {
	delta := cluster.DeltaOf(s.topics)
	return delta != nil && delta.Start.Used > 0 && (s.target == Disk || s.target == Brokers)
}

// factorSetting returns the solved throughput of a topic as a multiple of today's, if only a size shows that. The rate rests on an
// assumed age, but the factor holds for any.
func (s *solver) factorSetting(t *cluster.Topic, prefix string) (setting calc.Pair, ok bool) {
	delta := cluster.DeltaOf(s.topics)
	if delta == nil || !cluster.IsDiskUsage(t) && !cluster.RetentionAssumed(t) || cluster.SizeOf(t).Specified {
		return setting, false
	}
	i := slices.IndexFunc(delta.Topics(), func(c cluster.TopicChange) bool { return c.Name == t.Name && c.Was != nil })
	if i < 0 {
		return setting, false
	}
	if cluster.IsDiskUsage(t) { // the named topics get values of their own
		prefix = ""
	}
	today := max(during(delta.Topics()[i].Was.Produce, calc.Day), 1)
	permille := (intmath.MulDiv(during(t.Produce, calc.Day), 10_000, today) + 5) / 10
	return calc.Pair{Key: prefix + "topic.produce", Value: notation.FactorText(permille, 1000)}, true
}

// observedGrowth returns what disk.growth adds to a broker of a change in the time to plan for. Only hardware is solved with it, because no
// setting is known to stop that growth.
func (s *solver) observedGrowth(a *attempt) calc.Bytes {
	if s.scenario == nil || s.scenario.Goals.Growth == 0 || cluster.DeltaOf(a.topics) == nil || !s.buysHardware() {
		return 0
	}
	perDir := measured.PerDay(fit.GrowthPerDir(s.scenario.Goals.Growth, a.topics, a.placement.Cluster))
	return calc.Bytes(intmath.Mul(int64(perDir.In(fit.GrowthTime(a.topics, a.workload.Horizon))), int64(a.placement.FewestDirs())))
}
