package engine

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/link"
)

// This file finds the arguments of a scheduled change that depend on where the replicas are.

// movable returns a partition, a broker that has it, and another log directory of that broker. It is nil if there is none.
func (j *job) movable(r *fleet.Result) []string {
	if len(r.Dirs) == len(r.Brokers) {
		return nil
	}
	// The answer is for one of many random placements, but a plan that moves a replica has the first one.
	if first := link.ClusterOption(j.Plan.Cluster, link.ClusterSeed); fmt.Sprint(r.Seed) != first {
		d := *j.Plan
		d.Cluster = d.Cluster.With(link.ClusterSeed, first)
		ctx, scenario := j.loadPlan(d)
		placed, invalid := j.ask(ctx, scenario, answer.Cluster{AnswerOnly: true})
		if invalid != nil {
			return nil
		}
		r = placed.Detail.(*fleet.Result)
	}
	stays := func(d fleet.Dir) bool { return d.There(0) && d.There(r.Horizon) }
	for i, from := range r.Dirs {
		to := slices.IndexFunc(r.Dirs, func(d fleet.Dir) bool { return d.Broker == from.Broker && d.Path != from.Path && stays(d) })
		if to < 0 || !stays(from) {
			continue
		}
		for _, replica := range r.Held(i, 0) {
			if !replica.Internal {
				return []string{fmt.Sprintf("%s-%d", replica.Topic, replica.Partition), fmt.Sprint(from.Broker), r.Dirs[to].Path}
			}
		}
	}
	return nil
}
