package cluster

import (
	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/sim"
)

// This file simulates the time before a later load once. The probes of a search change only the load, and continue from there.

// openings has that time of each log. It belongs to the [Baseline] whose data the logs start with.
type openings = memo.Table[sim.OpeningKey, *sim.Opening]

func newOpenings() *openings {
	const limit = 24 << 20 // in bytes; it suffices for about 400 logs
	return memo.NewField(limit, func(_ sim.OpeningKey, o *sim.Opening) int { return o.Size() })
}

// openingOf returns [sim.Plan.Opening] for a plan that continues today's data. It may be nil.
func (r *runner) openingOf(plan sim.Plan, logs *surveyor) *sim.Opening {
	key, hasOpening := plan.OpeningKey(r.span())
	if !hasOpening || r.d.change == nil {
		return nil
	}
	return r.d.change.baseline.openings.GetIn(&r.openingPass, key, func() (*sim.Opening, bool) {
		if r.d.isTrial && r.d.Horizon == 0 { // the automatic horizon follows the load, so the next probe has another one
			return nil, false
		}
		return sim.SurveyOpening(plan, logs.spent, r.span(), logs.alive)
	})
}
