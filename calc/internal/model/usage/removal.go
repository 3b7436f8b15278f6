package usage

import (
	"cmp"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/placement"
)

// Shrunk returns the count brokers that remain of a running cluster, and the others. Brokers that are down are removed first, and then
// those with the highest IDs.
func (c Cluster) Shrunk(count int) (remaining, removed []placement.BrokerSpec) {
	rankOf := func(b placement.BrokerSpec) int64 {
		if b.Fenced || c.Today != nil && slices.Contains(c.Today.Down, b.ID) {
			return int64(b.ID) + 1<<32
		}
		return int64(b.ID)
	}
	ranks := make([]int64, len(c.Brokers))
	for i, b := range c.Brokers {
		ranks[i] = rankOf(b)
	}
	slices.Sort(ranks)
	for _, b := range c.Brokers {
		if rankOf(b) <= ranks[count-1] {
			remaining = append(remaining, b)
		} else {
			removed = append(removed, b)
		}
	}
	return remaining, removed
}

// AfterRemoval evaluates a workload once a running cluster has shrunk to count brokers. existing has today's replicas, by topic.
func (c Cluster) AfterRemoval(count int, w *Workload, existing map[string]Topic) *Evaluation {
	today, kept := *w, map[string][][]int32{}
	today.Topics = slices.Clone(w.Topics)
	for i := range today.Topics {
		t := &today.Topics[i]
		if old := existing[t.Name]; old.Assignment != nil && len(old.Assignment) <= len(t.Profiles) && old.Replication == t.Replication {
			t.Assignment, t.Dirs, kept[t.Name] = old.Assignment, old.Dirs, old.Assignment
		}
	}
	maps.Copy(kept, cmp.Or(c.Today, &Today{}).Kept)
	c.Brokers, _ = c.Shrunk(count)
	c = c.WithToday(func(t *Today) { t.Reassignment = Reassignment{Kept: kept, RemovesBrokers: true} })
	return Evaluate(&today, NewPlacement(c, today.Topics))
}
