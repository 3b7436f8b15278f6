package diff

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/units"
)

// simulate simulates the topics that have a throughput, and returns the profiles of their partitions. An unchanged topic is
// simulated once, so that it has the same size on both sides.
func (r *Result) simulate(before, after *side, topics []Topic, progress func(done, all int) bool) (*usage.Workload, error) {
	r.handOver(before, after, topics, progress)
	var same, old, now []*state
	for _, t := range topics {
		if t.unchanged() {
			same = append(same, t.after)
			continue
		}
		old = append(old, t.before)
		now = append(now, t.after)
	}
	if len(before.Description.Changes)+len(after.Description.Changes) > 0 {
		r.Warnings = append(r.Warnings, "the sizes of the topics leave out the steps of the cluster description")
	}

	var states []*state
	var workloads []*usage.Workload
	for _, group := range []struct {
		*side
		topics []*state
	}{{after, same}, {before, old}, {after, now}} {
		simulated, sizes, err := r.simulateGroup(group.side, group.topics, group.side == after, progress)
		if err != nil {
			return nil, err
		}
		states = append(states, simulated...)
		workloads = append(workloads, sizes)
	}
	all := usage.Join(workloads...)
	settled := all.Settled()
	for i, s := range states {
		if t := all.Topics[i]; !s.grows {
			s.simulation = simulation{profiles: t.Profiles, peak: sizeOf(all, t.Profiles, s.Replication), remote: t.Remote.Bytes}
			if s.was != nil && s.was.Partitions < s.Partitions { // the old partitions shrink while the added ones fill
				alone := usage.Workload{Axis: all.Axis, Profiles: settled.Profiles, Topics: all.Topics[i : i+1]}
				s.peak = min(s.peak, slices.Max(alone.Total()))
			}
		}
	}
	for _, s := range same {
		s.was.simulation = s.simulation
	}
	return all, nil
}

// handOver starts the topics that have a throughput from the data that they have before the change. Without it, they start empty.
func (r *Result) handOver(before, after *side, topics []Topic, progress func(done, all int) bool) {
	var old, now []*state
	for _, t := range topics {
		if t.before != nil && t.before.isSimulated(before) {
			old = append(old, t.before)
		}
		if t.before != nil && t.after != nil && t.after.HasThroughput() && (!t.unchanged() || t.after.Present == nil) {
			now = append(now, t.after)
		}
	}
	var err error
	if r.baseline, err = cluster.NewBaseline(before.describing(old), usage.Goals{}, usage.Goals{}, progress); err != nil {
		r.baseline = new(cluster.Baseline) // there are no such topics, or their simulation reports the error
	}
	r.baseline.Brokers = cluster.BrokersOf(before.Description)
	startFromToday := func(on *side, states []*state) *cluster.Delta {
		d := on.describing(states)
		d.Brokers = on.Description.Brokers
		r.baseline.HandOver(d)
		for i, s := range states {
			s.Topic = d.Topics[i]
		}
		return cluster.DeltaOf(d)
	}
	if r.baseline.OutlastsHorizon() {
		startFromToday(before, old)
	}
	r.delta = startFromToday(after, now)
}

// describing returns the description of some topics of a side, without brokers and steps.
func (s *side) describing(topics []*state) *cluster.Description {
	d := *s.Description
	d.Brokers = nil
	d.Changes = nil
	d.Topics = nil
	for _, t := range topics {
		d.Topics = append(d.Topics, t.Topic)
	}
	return &d
}

// isSimulated reports whether a topic has a throughput, and either a horizon or a steady state to simulate.
func (s *state) isSimulated(on *side) bool {
	return s.HasThroughput() && !s.isUnsized && (on.Description.Horizon > 0 || !s.receivesData() || s.hasSizeLimit || s.hasTimeLimit || s.input.IsSet(conf.RecordKeys))
}

// sizeOf adds up the settled peaks of all replicas of some partitions. The result leaves room for differences.
func sizeOf(w *usage.Workload, profiles []int, replication int) (sum units.Bytes) {
	for _, p := range profiles {
		sum = intmath.Add(sum, times(cmp.Or(w.Profiles[p].Settled, &w.Profiles[p]).Peak, replication))
	}
	return min(sum, unlimitedSize)
}

// simulateGroup simulates some topics of a side, which may be nil. It returns those that have a throughput and may reach a
// steady state, and their sizes. Only the new side warns, because the change may give a setting its effect.
func (r *Result) simulateGroup(s *side, topics []*state, isNew bool, progress func(done, all int) bool) ([]*state, *usage.Workload, error) {
	var states []*state
	for _, t := range topics {
		switch {
		case t == nil || !t.HasThroughput():
		case !t.isSimulated(s):
			t.grows = true
		default:
			states = append(states, t)
		}
	}
	d := s.describing(states)
	if states == nil {
		return nil, &usage.Workload{}, nil
	}
	w, sizes, err := cluster.SimulateSizes(d, progress)
	if err != nil {
		return nil, nil, err
	}
	for i, t := range states {
		growing := slices.ContainsFunc(w.Topics[i].Profiles, func(p int) bool { return w.Profiles[p].Growing })
		t.grows = growing && d.Horizon == 0 && t.receivesData()
	}
	if isNew && slices.ContainsFunc(w.Profiles, func(p cluster.Profile) bool { return p.Growing || outcome.ThroughputGrows(p.Scenario) }) {
		r.growsAfter = w.Horizon
	}
	r.Assumed = cluster.MergeAssumptions(r.Assumed, w.Assumed)
	r.ModelLimits = append(r.ModelLimits, w.ModelLimits...)
	for _, warning := range w.Warnings {
		if isNew && !slices.Contains(r.Warnings, warning) {
			r.Warnings = append(r.Warnings, warning)
		}
	}
	return states, sizes, nil
}

func (s *state) receivesData() bool { return !s.Produce.Zero() || s.input.IsSet(conf.ProduceSeries) }

// addTo adds a topic's figure and its remote storage to a sum. The topic may be nil.
func (s *state) addTo(sum *fit.Storage, figure units.Bytes) {
	sum.Disks = intmath.Add(sum.Disks, figure)
	if s != nil && s.remote > 0 {
		sum.Remote.Bytes = intmath.Add(sum.Remote.Bytes, s.remote)
		sum.Settings = s.input
	}
}
