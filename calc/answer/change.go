package answer

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file answers a [Cluster] for a change of a running cluster. Every figure is that of a comparison.

// plannedChange returns both sides. ok is false unless the scenario is such a plan.
func (j *job) plannedChange() (c change, ok bool) {
	before, after := j.scenario.in.PlannedChange()
	if before == nil || !after.Offer().HasBrokerDisks() && j.scenario.in.ChangesNothing() {
		return c, false
	}
	c = change{ctx: j.ctx, before: j.scenario.derived(before), after: j.scenario.derived(after)}
	c.isPlanOfFiles = !after.Input.Planned().HasTypedToday
	return c, true
}

// change is the two sides of a plan.
type change struct {
	ctx           context.Context
	before, after *Scenario
	repeats       int  // of a search whose solution did not hold
	isPlanOfFiles bool // a saved plan has both sides, and its files show today's
}

// answer answers the comparison of both sides.
func (c change) answer(q Cluster) (*Answer, error) {
	checked, err := c.compare(q)
	if err != nil {
		return nil, err
	}
	return checked.complete(), nil
}

// complete gives a comparison its other reading, its course, its fixes and its first screen.
func (both *comparison) complete() *Answer {
	c, q, a := both.change, both.question, both.changed.a
	a.amend(func(d *brief.Draft) {
		c.addOtherReading(d, both.disks(), q.Seeds)
		editReportSource(d, func(o *reportSource) { o.change = &change{ctx: c.ctx, before: c.before, after: c.after} })
		if t := both.topic; t != nil {
			t.after.judged.AddFigures(d, t.before.judged)
		}
	})
	a.drawOver(c.course(both.disks(), q.Seeds))
	q.advise(a)
	return both.changed.ranked(q.rank)
}

// verdict answers the comparison for a caller that shows none of it. It has no other reading, no course and no fixes.
func (c change) verdict(seeds int) (*Answer, error) {
	q := Cluster{Seeds: seeds, AnswerOnly: true}
	checked, err := c.compare(q)
	if err != nil {
		return nil, err
	}
	return checked.changed.ranked(q.rank), nil
}

// disks returns only the disks of the comparison.
func (c change) disks(q Cluster) (*fit.Cluster, error) {
	checked, err := c.compare(q)
	if err != nil {
		return nil, err
	}
	return checked.disks(), nil
}

// course returns a function that follows both sides over time.
func (c change) course(changed *fit.Cluster, seeds int) func() *usage.Course {
	return func() *usage.Course {
		return changed.Course(func(size units.Bytes) *fit.Curve { return c.withoutChange(changed, size, seeds) })
	}
}

// withoutChange follows the baseline of a comparison from the same data of today, on a disk of some size. It returns nil if the question is canceled.
func (c change) withoutChange(changed *fit.Cluster, size units.Bytes, seeds int) *fit.Curve {
	if !cluster.MovesReplicas(changed.Baseline.Description()) {
		seeds = -1 // the curve is that of the transition, which draws its own placements
	}
	return scenario.Remember(changed.Disks.Scenario.Input.IdentityOfUnchanged().With("curve", size, seeds), func() (*fit.Curve, bool) {
		same := &job{c.ctx, c.after.derived(changed.Disks.Scenario.Unchanged())}
		unchanged, err := Cluster{Seeds: seeds}.withoutDetails().disks(same)
		if err != nil {
			return nil, false
		}
		return unchanged.CurveOn(size), same.alive()
	})
}

// drawOver adds the course of a change to the answer's plan.
func (a *Answer) drawOver(course func() *usage.Course) {
	plan := a.plan
	a.plan = sync.OnceValue(func() *solver.Plan {
		p := plan()
		if p != nil {
			p.Course = course()
		}
		return p
	})
}

// markProblemsOfBaseline makes the problems of a plan say that they are in its baseline, if only that is invalid. Both sides have the same keys.
func (c change) markProblemsOfBaseline(a *Answer, err error) (*Answer, error) {
	invalid, isInvalid := errors.AsType[*Invalid](err)
	if !isInvalid {
		return a, err
	}
	_, ofToday := c.before.in.Cluster()
	_, ofChange := c.after.in.Cluster()
	if ofToday == nil || ofChange != nil {
		return a, err
	}
	for i, p := range invalid.Problems {
		if p.Key != scenario.UsedKey { // that is today's in any case
			invalid.Problems[i].Text = fmt.Sprintf("in the baseline: %s", p.Text)
		}
	}
	return a, err
}

// restReading returns the variation that simulates one of the two readings of today's data that the user's throughput does not explain.
// Every question, fix and export counts on the higher one.
func restReading(r cluster.RestReading) variation {
	return func(s *Scenario) *Scenario {
		return s.derived(s.in.WithRules(func(rules *cluster.Rules) { rules.Rest = r }))
	}
}

// addOtherReading adds to a draft the level of a comparison under the reading that its figures are not for.
func (c change) addOtherReading(d *brief.Draft, compared *fit.Cluster, seeds int) {
	in := compared.Disks.Scenario
	r, ok := compared.OtherReading()
	if !ok || !compared.ExceedsLimit() && !compared.Fails() {
		return
	}
	j := &job{c.ctx, c.after.derived(in)}
	if other, err := j.again(Cluster{Seeds: seeds}, restReading(r)).judge(); err == nil { // otherwise the question was canceled
		compared.AddOtherReading(d, other.ofCluster().disks)
	}
}
