package answer

import (
	"context"

	"github.com/partsize/partsize/calc/internal/question/solver"
)

// solveChange answers a [Size] with a Baseline, as it does for a plan with both sides.
func (q Size) solveChange(ctx context.Context, changed *Scenario) (*Answer, error) {
	today := q.Baseline
	q.Baseline = nil
	if err := today.in.NeedsToday(); err != nil {
		return nil, (&job{ctx, today}).refuse(err)
	}
	today, changed = today.asToday(), changed.asToday()
	if q.For == solver.Throughput && q.Topic != "" {
		changed = &Scenario{in: changed.in.WithOpenThroughput(today.in, q.Topic), progress: changed.progress}
	}
	if added := changed.in.AddedTopics(); q.Topic == "" && len(added) == 1 { // the existing topics are not in question
		q.Topic = added[0]
	}
	changed = &Scenario{in: changed.in.ReachingSomeTopic(today.in).ForSolving(string(q.For), q.Topic), progress: changed.progress}
	return change{ctx: ctx, before: today, after: changed}.solve(q)
}
