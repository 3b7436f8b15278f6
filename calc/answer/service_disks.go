package answer

import (
	"cmp"
	"errors"
	"sync"

	"github.com/partsize/partsize/calc/internal/question/solver"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// This file sets the rules of a service beside the answer about its disks. The rules know only the steady state, so the dates, and the way
// from today's data to a change, are those of the question [Cluster].

// checkedDisks returns the plan of the disks that the rules of a service have judged. It is nil unless each broker has one, and the fullest has
// the percentage of the check.
func (j *job) checkedDisks(service string, checked *Answer) *solver.Plan {
	if checked.Fullest == nil || checked.Instance.Request.Limits().Scope != provider.BrokerStorage {
		return nil
	}
	a, err := Cluster{AnswerOnly: true}.answer(j.runningOn(service))
	if err != nil || a.Fullest == nil || a.Fullest.Size != checked.Fullest.Size {
		return nil
	}
	if size := cmp.Or(checked.Fullest.Size, checked.Fullest.Peak); (LogDir{a.Fullest.Peak, size}).points() != (LogDir{checked.Fullest.Peak, size}).points() {
		return nil
	}
	return a.plan()
}

// leadWithDisks adds an answer about the disks, which may be nil, to that of a [Service].
func (a *Answer) leadWithDisks(disks *Answer) {
	if disks == nil {
		return
	}
	a.Fullest = cmp.Or(a.Fullest, disks.Fullest) // the rules have no usage without a throughput
	rules, judged := a.ofService().rules, disks.ofCluster().disks
	rules.Grown = judged.GrownLevel()
	rules.UsesGrowth = judged.CountsGrowth()
	if breach, breaks := judged.Breach(); breaks {
		all := rules.With(breach)
		a.Status, a.Summary = Fails, all.Summary()
		a.setVerdicts(all.Verdicts)
		a.showCheck(all)
	} else if disks.Status == Fails && (judged.Disks.Scenario.Input.IsCompared() || judged.IsAutoscaled()) {
		a.Status = Fails
	} else if all := rules.WithoutFullDisk(disks.Summary); all != rules && judged.IsAutoscaled() {
		a.Summary = all.Summary()
		a.setVerdicts(all.Verdicts)
		a.showCheck(all)
		if !all.Breach() {
			a.Status = disks.Status
		}
	}
	a.amend(func(d *brief.Draft) {
		if alarm := judged.GrowthAlarm(); alarm != nil {
			d.AddDeadline(alarm)
		}
	})
	if rules.BlocksAtThreshold() {
		disks.amend(func(d *brief.Draft) { d.Source = rules.Source() })
	}
	a.plan = disks.plan
	a.leadWith(disks, rulesOverrule)
}

// checkService leads with the comparison, because a service's rules know only the steady state. They lead if their verdict is worse.
func (c change) checkService(q Service) (*Answer, error) {
	if !c.after.in.Offer().HasBrokerDisks() {
		return c.checkInstance(q)
	}
	a, err := q.byRules(&job{c.ctx, c.after.derived(c.after.in.FromEmpty())})
	if err != nil {
		return nil, err
	}
	disks, err := c.answer(Cluster{AnswerOnly: q.FirstScreen})
	if err != nil && q.Lenient && c.ctx.Err() == nil {
		return a, nil
	} else if err != nil {
		return nil, err
	}
	if disks.Status == Fails {
		a.Status = Fails
	}
	a.leadWithDisks(disks)
	return a, nil
}

// checkInstance is for a service without a disk for each broker. It applies the rules to today's throughputs with the new settings. The
// comparison leads, unless only they fail.
func (c change) checkInstance(q Service) (*Answer, error) {
	_, after := compared(c.ctx, c.before, c.after, false)
	a, err := q.withoutBaseline(&job{c.ctx, after})
	if err != nil {
		return nil, err
	}
	comparison, err := Compare{With: c.after.derived(c.after.in.FromEmpty())}.answer(&job{c.ctx, c.before})
	if invalid, ok := errors.AsType[*Invalid](err); ok && invalid.NeedsTopic {
		comparison, err = c.answer(Cluster{})
	}
	if err != nil {
		return nil, err
	}
	a.plan = sync.OnceValue(func() *solver.Plan {
		if disks, err := c.answer(Cluster{AnswerOnly: true}); err == nil {
			return disks.plan()
		}
		return nil
	})
	a.leadWith(comparison, onlyRulesFail)
	return a, nil
}
