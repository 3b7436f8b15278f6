package diff

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
)

// simulate simulates the topics that have a throughput, and returns the profiles of their partitions. An unchanged topic is
// simulated once, so that it has the same size on both sides.
func (r *Result) simulate(before, after *side, topics []Topic, progress func(done, all int) bool) (*usage.Workload, error) {
	var same, old, now []*state
	for _, t := range topics {
		if t.unchanged() {
			same = append(same, t.after)
			continue
		}
		for _, s := range []*state{t.before, t.after} {
			switch {
			case s == nil || s.Produce.Zero():
			case t.onlyRaisesLimits() || !s.hasSizeLimit && !s.hasTimeLimit && !s.log.Compact || !s.turnsOverWithin(after.Horizon):
				s.Present = s.measured
			default:
				s.Present = nil // today's data would hide a lower steady state
			}
		}
		old = append(old, t.before)
		now = append(now, t.after)
	}
	if len(before.Changes)+len(after.Changes) > 0 {
		r.Warnings = append(r.Warnings, `the steps of a cluster description are not used; "partsize cluster" simulates them`)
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
	for i, s := range states {
		if t := all.Topics[i]; !s.grows {
			s.simulation = simulation{profiles: t.Profiles, peak: sizeOf(all, t.Profiles, s.Replication), remote: t.Remote}
			if 0 < len(s.Present) && len(s.Present) < s.Partitions { // the old partitions shrink while the added ones fill
				alone := usage.Workload{Axis: all.Axis, Profiles: all.Profiles, Topics: all.Topics[i : i+1]}
				s.peak = min(s.peak, slices.Max(alone.Total()))
			}
		}
	}
	for _, s := range same {
		s.was.simulation = s.simulation
	}
	return all, nil
}

// onlyRaisesLimits reports whether the change raises a limit of a topic, and lowers none. The stored records then stay.
func (t *Topic) onlyRaisesLimits() bool {
	if t.before == nil || t.after == nil || t.before.Partitions != t.after.Partitions {
		return false
	}
	return t.before.hasLowerLimit(t.after) && !t.after.hasLowerLimit(t.before)
}

// hasLowerLimit reports whether the time or the size for which the disks keep records is below that of another state.
func (s *state) hasLowerLimit(other *state) bool {
	return s.hasTimeLimit && (!other.hasTimeLimit || s.retention < other.retention) ||
		s.hasSizeLimit && (!other.hasSizeLimit || s.sizeLimit < other.sizeLimit)
}

// turnsOverWithin reports whether retention deletes all of today's records within the simulated time. Otherwise, a log that starts
// empty stays too small. A horizon of 0 lasts until the steady state.
func (s *state) turnsOverWithin(horizon calc.Millis) bool {
	shift, _ := calc.ParseMillis(s.input.Get("timestamp.shift"))                                      // 0 without one
	written := calc.Bytes(intmath.MulDiv(s.Produce.Amount(), int64(horizon), int64(s.Produce.Per()))) // less, for a rate in records
	return horizon == 0 || s.hasTimeLimit && intmath.Add(s.retention, max(shift, 0)) < horizon ||
		s.hasSizeLimit && times(s.sizeLimit, s.Partitions) < written
}

// sizeOf adds up the peaks of all replicas of some partitions. The result leaves room for differences.
func sizeOf(w *usage.Workload, profiles []int, replication int) (sum calc.Bytes) {
	for _, p := range profiles {
		sum = intmath.Add(sum, times(w.Profiles[p].Peak, replication))
	}
	return min(sum, unlimitedSize)
}

// simulateGroup simulates some topics of a side, which may be nil. It returns those that have a throughput and may reach a
// steady state, and their sizes. Only the new side warns, because the change may give a setting its effect.
func (r *Result) simulateGroup(s *side, topics []*state, isNew bool, progress func(done, all int) bool) ([]*state, *usage.Workload, error) {
	d := *s.Description
	d.Brokers = nil
	d.Changes = nil
	d.Topics = nil
	var states []*state
	for _, t := range topics {
		switch {
		case t == nil || !t.HasThroughput():
		case d.Horizon == 0 && t.receivesData() && !t.hasSizeLimit && !t.hasTimeLimit && !t.input.IsSet("record.keys"):
			t.grows = true
		default:
			states = append(states, t)
			d.Topics = append(d.Topics, t.Topic)
		}
	}
	if states == nil {
		return nil, &usage.Workload{}, nil
	}
	w, sizes, err := cluster.SimulateSizes(&d, progress)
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
	for _, warning := range w.Warnings {
		if isNew && !slices.Contains(r.Warnings, warning) {
			r.Warnings = append(r.Warnings, warning)
		}
	}
	return states, sizes, nil
}

func (s *state) receivesData() bool { return !s.Produce.Zero() || s.input.IsSet("produce.series") }

// addTo adds a topic's figure and its remote storage to a sum. The topic may be nil.
func (s *state) addTo(sum *fit.Storage, figure calc.Bytes) {
	sum.Disks = intmath.Add(sum.Disks, figure)
	if s != nil && s.remote > 0 {
		sum.Remote = intmath.Add(sum.Remote, s.remote)
		sum.Settings = s.input
	}
}
