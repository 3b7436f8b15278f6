package usage

import (
	"cmp"
	"math"
	"slices"

	"github.com/partsize/partsize/calc/internal/model/balance"
)

// This file asks package balance where added replicas go, and those of removed brokers.

// Reassignment is the replicas that a change must copy, with either placement.
type Reassignment struct {
	// Kept has the broker IDs of each partition that exists today, by topic, with [Copied] for each replica that needs a broker.
	Kept map[string][][]int32
	// RemovesBrokers makes the planner place all new partitions too, because Kafka would use the removed brokers.
	RemovesBrokers bool
	// IsPlanned reports that the assignments of the topics are the plan. Otherwise each evaluation plans for its own sizes.
	IsPlanned bool
}

// Copied stands for the broker of a replica that the planner chooses.
const Copied = math.MinInt32

// kept returns [Reassignment.Kept] of a topic, or nil if a question has dropped its assignment.
func (r *Reassignment) kept(t *Topic) [][]int32 {
	rows := r.Kept[t.Name]
	if len(rows) > len(t.Assignment) {
		return nil
	}
	return rows
}

// reassigns reports whether the cluster's reassignment applies to some of the topics.
func (c Cluster) reassigns(topics []Topic) bool {
	return c.Today != nil && slices.ContainsFunc(topics, func(t Topic) bool { return c.Today.kept(&t) != nil })
}

// WithToday returns a copy of the cluster with a changed [Today].
func (c Cluster) WithToday(change func(*Today)) Cluster {
	c.Today = new(*cmp.Or(c.Today, &Today{}))
	change(c.Today)
	return c
}

// Planned returns the cluster for topics that [Reassigned] has returned.
func (c Cluster) Planned() Cluster { return c.WithToday(func(t *Today) { t.IsPlanned = true }) }

// Reassigned returns the topics of a workload after the [Reassignment] of a cluster. No other replica moves.
func Reassigned(w *Workload, c Cluster) []Topic {
	if !c.reassigns(w.Topics) {
		return w.Topics
	}
	return Evaluate(w, NewPlacement(c.Planned(), w.Topics)).reassigned()
}

// reassign gives an evaluation the planned topics, so that the evaluations which are derived from it have the same plan.
func (e *Evaluation) reassign() {
	if !e.Placement.reassigns(e.Topics) || e.Placement.Today.IsPlanned {
		return
	}
	planned, w := e.reassigned(), *e.Workload
	if !e.Placement.Balanced { // balancing must know which partitions are new
		w.Topics = planned
	}
	e.Workload, e.Placement = &w, NewPlacement(e.Placement.Planned(), planned)
}

// reassigned is [Reassigned]. It does not count the partitions that Kafka places, so that one plan serves every seed.
func (e *Evaluation) reassigned() []Topic {
	b := e.newBalancing(nil)
	b.today, b.safeIntervals = *e.Placement.Today, e.Len()
	b.today.KnowsRacks = false
	c, order := b.disks(), b.canonicalOrder()
	c.Topics, c.OnlyMissing = b.partitionsIn(order), true
	for i := range c.Disks { // a broker that is down keeps its replicas, because it may return
		c.Disks[i].Closed = c.Disks[i].Closed || c.Brokers[c.Disks[i].Broker].Down
	}
	for i := range c.Brokers {
		c.Brokers[i].Down = false
	}
	for k, i := range order {
		if t := &e.Topics[i]; !b.assignsNew(t) {
			c.Topics[k] = c.Topics[k][:min(len(t.Assignment), len(t.Profiles))]
		}
	}
	topics := slices.Clone(e.Topics)
	for k, planned := range balance.Plan(c) {
		if t := &topics[order[k]]; b.today.kept(t) != nil || len(planned) > len(t.Assignment) {
			t.Assignment, t.Dirs = b.placesOf(t, planned)
		}
	}
	return topics
}

// assignsNew reports whether the planner places the new partitions of a topic. If it gains replicas, the moves must name all of them.
func (b *balancing) assignsNew(t *Topic) bool {
	isDivisible := t.Assignment == nil && t.Name == b.evaluation.Placement.Divisible.Topic
	return (b.today.RemovesBrokers || b.today.kept(t) != nil) && t.Replication <= len(b.evaluation.Placement.Brokers) && !isDivisible
}

// placesOf returns the broker IDs and log directories of a topic's planned partitions. A log directory that was unknown stays so.
func (b *balancing) placesOf(t *Topic, planned [][]int32) (brokers [][]int32, dirs [][]string) {
	brokers, dirs = make([][]int32, len(planned)), make([][]string, len(planned))
	for n, indexes := range planned {
		brokers[n], dirs[n] = make([]int32, len(indexes)), make([]string, len(indexes))
		staying := b.brokersToday(t, n)
		for k, i := range indexes {
			id := b.evaluation.Placement.Brokers[b.evaluation.Placement.Dirs[i].Broker].ID
			if brokers[n][k], dirs[n][k] = id, b.evaluation.Placement.Dirs[i].Path; slices.Contains(staying, id) {
				dirs[n][k] = t.pathOn(id, n)
			}
		}
	}
	if t.Assignment != nil && t.Dirs == nil {
		dirs = nil
	}
	return brokers, dirs
}

// brokersToday returns the brokers that a partition starts from, as in [Reassignment.Kept]. It is nil for a new partition.
func (b *balancing) brokersToday(t *Topic, partition int) []int32 {
	rows := b.today.kept(t)
	if rows == nil {
		rows = t.Assignment
	}
	if partition >= len(rows) {
		return nil
	}
	return rows[partition]
}

// disksToday returns [balance.Partition.Disks] for an assigned partition of topic number i.
func (b *balancing) disksToday(i, partition int) []int32 {
	t := &b.evaluation.Topics[i]
	if b.kafka != nil && b.today.kept(t) == nil {
		return b.kafka.dirsOf[b.evaluation.Placement.firstPartition[i]+partition]
	}
	ids := b.brokersToday(t, partition)
	if ids == nil {
		return slices.Repeat([]int32{balance.New}, len(t.Assignment[partition]))
	}
	disks := make([]int32, min(len(ids), len(b.evaluation.Placement.Brokers)))
	for k := range disks {
		broker, remains := b.brokerIndex[ids[k]]
		if !remains {
			disks[k] = balance.Copy
			continue
		}
		from, to := b.evaluation.Placement.dirsOfBroker(broker)
		path := t.pathOn(ids[k], partition)
		at := slices.IndexFunc(b.evaluation.Placement.Dirs[from:to], func(d Dir) bool { return d.Path == path })
		if at < 0 { // the broker uses its log directories in turn
			at = b.unlocated[broker] % (to - from)
			b.unlocated[broker]++
		}
		disks[k] = int32(from + at)
	}
	return disks
}

// pathOn returns the log directory of an assigned partition on a broker, or "" if it is unknown.
func (t *Topic) pathOn(broker int32, partition int) string {
	if k := slices.Index(t.Assignment[partition], broker); k >= 0 && partition < len(t.Dirs) {
		return t.Dirs[partition][k]
	}
	return ""
}
