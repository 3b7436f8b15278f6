package diff

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/placement"
)

// keepReplicas returns the topics with the existing replicas of those that gain replicas where they are, or nil if there are
// none. [place] leaves such a topic to a random placement, which finds the worst brokers for the added replicas, but may take
// the existing ones off a full broker.
func keepReplicas(topics []usage.Topic, before *side, c usage.Cluster) (kept []usage.Topic) {
	found := false
	for _, t := range topics {
		was := before.byName[t.Name]
		if was == nil || t.Assignment != nil || t.Replication <= was.Replication || t.Replication > len(c.Brokers) {
			kept = append(kept, t)
			continue
		}
		brokers, dirs := assigned(was)
		if n := len(brokers); n > 0 && n <= len(t.Profiles) {
			existing := usage.Topic{Name: t.Name, Replication: t.Replication, Profiles: t.Profiles[:n]}
			existing.Assignment = withReplicas(brokers, t.Replication, c)
			for _, paths := range dirs {
				existing.Dirs = append(existing.Dirs, slices.Concat(paths, make([]string, t.Replication))[:t.Replication])
			}
			kept = append(kept, existing)
			found = true
			t.Profiles = t.Profiles[n:]
		}
		if len(t.Profiles) > 0 {
			kept = append(kept, t)
		}
	}
	if !found {
		return nil
	}
	return kept
}

// withReplicas gives each partition a number of replicas. An added one is on the broker that has received the fewest.
func withReplicas(assignment [][]int32, replication int, c usage.Cluster) (all [][]int32) {
	added := map[int32]int{}
	for _, ids := range assignment {
		ids = slices.Clone(ids[:min(len(ids), replication)])
		for len(ids) < replication {
			free := slices.DeleteFunc(slices.Clone(c.Brokers), func(b placement.BrokerSpec) bool { return slices.Contains(ids, b.ID) })
			next := slices.MinFunc(free, func(a, b placement.BrokerSpec) int { return added[a.ID] - added[b.ID] })
			added[next.ID]++
			ids = append(ids, next.ID)
		}
		all = append(all, ids)
	}
	return all
}
