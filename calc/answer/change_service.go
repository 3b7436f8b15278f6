package answer

import (
	"errors"
	"sync"

	"github.com/partsize/partsize/calc/internal/question/solver"
)

// This file answers a [Service] for a change of a running cluster.

// checkService leads with the comparison, because a service's rules know only the steady state. They lead if their verdict is worse.
func (c change) checkService(q Service) (*Answer, error) {
	if !c.after.in.Offer().HasBrokerDisks() {
		return c.checkInstance(q)
	}
	a, err := q.byRules(&job{c.ctx, &Scenario{in: c.after.in.FromEmpty(), progress: c.after.progress}})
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
	comparison, err := Compare{With: &Scenario{in: c.after.in.FromEmpty(), progress: c.after.progress}}.answer(&job{c.ctx, c.before})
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
