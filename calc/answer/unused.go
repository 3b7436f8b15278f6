package answer

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// addUnused names the user's settings that have no effect on any topic of a question.
func addUnused(d *brief.Draft, j *job, q Question, o scenario.Omissions) {
	switch q := q.(type) {
	case Partition, Cluster, Size:
		d.Unused = append(d.Unused, j.in.Idle(o, j.in.Offer())...)
	case Service:
		if offer, err := provider.ServiceOf(q.ID); err == nil { // of all services, some limit almost any setting
			d.Unused = append(d.Unused, j.in.Idle(o, offer)...)
		}
	case Compare:
		idle := q.With.in.Idle(o, q.With.in.Offer())
		fit.AddIdleChange(d, j.in, q.With.in, idle)
		if shared := j.in.Given(idle...); shared != nil {
			idleBefore := j.in.Idle(j.in.Omissions(scenario.Plan{OneTopic: true}), j.in.Offer())
			idle = slices.DeleteFunc(idle, func(key string) bool { return slices.Contains(shared, key) && !slices.Contains(idleBefore, key) })
		}
		d.Unused = append(d.Unused, idle...)
	}
}
