package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file gives a run the placements that agree with today's usage; see [usage.Used].

// usageOfToday is empty unless today's usage restricts the placement of the initial topics.
type usageOfToday struct {
	byUsage        *usage.Placement // nil with placement=balanced
	balancedTopUps usage.TopUps
}

// followUsage sets [usageOfToday].
func (r *runner) followUsage() {
	if r.cluster.Used == nil {
		return
	}
	if r.d.balanced {
		w := r.sizes()
		w.Topics = r.unplanned
		r.balancedTopUps = usage.Evaluate(w, usage.NewPlacement(r.cluster, w.Topics)).BalancedTopUps()
		return
	}
	isLater := func(t usage.Topic) bool { return r.topics[r.byName[t.Name]].born > 0 }
	if p := usage.NewPlacement(r.cluster, slices.DeleteFunc(r.sizes().Topics, isLater)); p.FollowsUsage() {
		r.byUsage = p
	}
}

// assignedByUsage returns the initial topics with their places for the run's seed, or nil if Kafka's draw applies.
func (r *runner) assignedByUsage() map[string]usage.Topic {
	if r.byUsage == nil {
		return nil
	}
	assigned, _ := r.byUsage.AssignedFor(r.d.Seed) // validation has already reported the error
	return assigned
}

// remainder is how the data of disk.used tops up the log directories of one placement.
type remainder struct {
	topUps       usage.TopUps
	topic, class int
	low, high    usage.Series // of one replica
	present      units.Bytes  // likewise
}

// remainderOn returns that of a cluster with the initial topics.
func (r *runner) remainderOn(c *placement.Cluster) remainder {
	topUps := r.balancedTopUps
	if r.byUsage != nil {
		topUps = r.byUsage.TopUpsOn(c)
	}
	if topUps == nil {
		return remainder{low: usage.Series{0}, high: usage.Series{0}}
	}
	i := r.byName[r.cluster.Used.Rest.Name]
	t := r.topics[i]
	class := t.classes[0]
	return remainder{topUps, int(i), class, r.classes[class].low, r.classes[class].high, t.Present[0]}
}

// addTo tops up the usage of a log directory, which starts at interval first.
func (m remainder) addTo(sum Course, dir, first int) {
	m.topUps.In(dir).AddTo(sum.Low, m.low.From(first))
	m.topUps.In(dir).AddTo(sum.High, m.high.From(first))
}

// presentIn returns what the top-up adds to the measured bytes of a log directory.
func (m remainder) presentIn(dir int) units.Bytes { return m.topUps.In(dir).Of(m.present) }
