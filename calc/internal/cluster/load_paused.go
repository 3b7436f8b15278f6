package cluster

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
)

// PausedTopics returns the topics of which a replica is moving between log directories. Retention does not run on that replica,
// so a lower one would delete the records of the other partitions, and free nothing of this one.
//
// Kafka: ReplicaManager.alterReplicaLogDirs, which calls LogManager.abortAndPauseCleaning.
func PausedTopics(inv *inventory.Inventory) (topics []string) {
	for i := range inv.Sizes {
		if s := &inv.Sizes[i]; s.Future {
			topics = append(topics, s.Topic)
		}
	}
	if c := Observed(inv); c != nil {
		for _, b := range c.Brokers {
			for _, dir := range b.LogDirs {
				topics = append(topics, futureTopics(dir.Other)...)
			}
		}
	}
	slices.Sort(topics)
	return slices.Compact(topics)
}

// futureTopics returns the topic of each directory with a name such as orders-0.ID-future.
func futureTopics(entries []snapshot.Entry) (topics []string) {
	for _, e := range entries {
		name := e.Name[:max(strings.LastIndexByte(e.Name, '.'), 0)]
		if p, ok := placement.ParsePartition(name); ok && e.Kind == snapshot.KindFuture {
			topics = append(topics, p.Topic)
		}
	}
	return topics
}
