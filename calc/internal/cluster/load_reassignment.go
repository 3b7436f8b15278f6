package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file finds the replicas that fewer brokers or a higher replication factor need. Package balance places them.

// reassignment is what the settings change about replicas whose brokers are known.
type reassignment struct {
	usage.Reassignment
	removed   []placement.BrokerSpec
	isNamed   bool                   // [RemoveBrokerKey] has chosen them
	positions []int                  // see [PositionsOf]
	factors   map[string]int         // today's replication factor of the topics that get another
	today     map[string]usage.Topic // the places of the topics in Kept
}

// Reassigns reports whether the planner places replicas: for placement=balanced, or because the settings remove brokers or change
// a replication factor where today's replicas are known.
func Reassigns(d *Description) bool {
	return d.balanced || d.reassignment.RemovesBrokers || d.reassignment.Kept != nil
}

// affects reports whether replicas of a topic may have to move.
func (r *reassignment) affects(topic string) bool { return r.RemovesBrokers || r.factors[topic] > 0 }

// undo returns a workload with its replicas where they are today.
func (r *reassignment) undo(w *usage.Workload) *usage.Workload {
	before := *w
	before.Topics = slices.Clone(w.Topics)
	for i := range before.Topics {
		t := &before.Topics[i]
		if today, moves := r.today[t.Name]; moves {
			t.Replication, t.Assignment, t.Dirs = today.Replication, today.Assignment, today.Dirs
		}
	}
	return &before
}

// setReplication changes the replication factor of an existing topic. [loader.reassignReplicas] then changes its assignment.
func (l *loader) setReplication(t *Topic, count int) {
	if slices.ContainsFunc(t.Assignment, func(ids []int32) bool { return len(ids) != count }) {
		if l.Description.reassignment.factors == nil {
			l.Description.reassignment.factors = map[string]int{}
		}
		l.Description.reassignment.factors[t.Name] = max(t.Replication, 1)
	}
	t.Replication, t.unset.replication = count, false
}

// restoreAssignment gives a topic without a measured size the replicas of the baseline, which a typed replication factor has dropped.
func (l *loader) restoreAssignment(t *Topic) {
	if l.Baseline == nil || t.Assignment != nil || t.Replication > len(l.Description.Brokers) {
		return
	}
	if past := l.Baseline.of(t); past != nil && len(past.Assignment) == t.Partitions && past.Replication != t.Replication {
		count := t.Replication
		t.Replication, t.Assignment = past.Replication, past.Assignment
		l.setReplication(t, count)
	}
}

// reassignReplicas notes which replicas stay, and plans the others for the measured sizes, so that the description is valid. A
// simulation plans them again for its peaks.
func (l *loader) reassignReplicas() {
	r, index, removed := &l.Description.reassignment, l.Description.brokerIndex(), RemovedBrokers(l.Description)
	isUnknown := func(id int32) bool {
		_, remains := index[id]
		return !remains && !slices.Contains(removed, id)
	}
	var unassigned []string
	for i := range l.Description.Topics {
		t := &l.Description.Topics[i]
		if l.restoreAssignment(t); t.Assignment == nil || !r.affects(t.Name) || l.Description.partial {
			continue
		}
		kept := convert(t.Assignment, func(ids []int32) []int32 {
			if r.factors[t.Name] > 0 {
				return keptOf(ids, t.Replication, removed)
			}
			return keptOf(ids, min(len(ids), len(l.Description.Brokers)), removed)
		})
		switch {
		case t.Replication > len(l.Description.Brokers): // the placement reports it
			Unassign(t)
		case slices.ContainsFunc(slices.Concat(t.Assignment...), isUnknown):
			t.Assignment, t.Dirs, unassigned = nil, nil, append(unassigned, t.Name)
		default:
			r.keep(t, kept)
		}
	}
	if unassigned != nil {
		l.warn(inventory.Place{}, "the replicas of %s are placed as for new topics, because some of their brokers are unknown", TopicList(unassigned))
	}
	if r.Kept != nil {
		l.planMeasured()
	}
}

// keptOf returns a row of [usage.Reassignment.Kept] with a number of replicas. A shorter one drops those of removed brokers, and then the last.
func keptOf(ids []int32, count int, removed []int32) []int32 {
	kept, surplus := make([]int32, 0, count), len(ids)-count
	for _, id := range ids {
		switch {
		case !slices.Contains(removed, id):
			kept = append(kept, id)
		case surplus > 0:
			surplus--
		default:
			kept = append(kept, usage.Copied)
		}
	}
	for len(kept) < count {
		kept = append(kept, usage.Copied)
	}
	return kept[:count]
}

// keep notes the replicas of a topic that stay.
func (r *reassignment) keep(t *Topic, kept [][]int32) {
	if r.Kept == nil {
		r.Kept, r.today = map[string][][]int32{}, map[string]usage.Topic{}
	}
	r.Kept[t.Name] = kept
	r.today[t.Name] = usage.Topic{Replication: longestList(t.Assignment), Assignment: t.Assignment, Dirs: t.Dirs}
	if t.isStray() && slices.Contains(slices.Concat(kept...), usage.Copied) { // nothing copies it from its removed broker
		t.Present = make([]units.Bytes, len(t.Present))
	}
}

// planMeasured assigns the replicas of the reassignment by today's sizes.
func (l *loader) planMeasured() {
	w := &usage.Workload{Axis: usage.NewAxis(units.Day, 1)}
	for _, t := range l.Description.Topics {
		topic := usage.Topic{Name: t.Name, Replication: t.Replication, Assignment: t.Assignment, Dirs: t.Dirs}
		for n := range t.Assignment {
			topic.Profiles, w.Profiles = append(topic.Profiles, len(w.Profiles)), append(w.Profiles, usage.Profile{Peak: t.presentAt(n)})
		}
		w.Topics = append(w.Topics, topic)
	}
	for i, t := range usage.Reassigned(w, BrokersOf(l.Description)) {
		l.Description.Topics[i].Assignment, l.Description.Topics[i].Dirs = t.Assignment, t.Dirs
	}
}
