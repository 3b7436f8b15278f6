package solver

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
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
