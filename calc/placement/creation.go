package placement

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/hashorder"
)

// TopicID is a topic's id, the two halves of a Uuid.
type TopicID struct{ Most, Least uint64 }

// hash is Uuid.hashCode.
func (id TopicID) hash() uint32 {
	x := id.Most ^ id.Least
	return uint32(x>>32) ^ uint32(x)
}

// NewTopic is a topic whose partitions are all new.
type NewTopic struct {
	Name     string
	ID       TopicID   // matters only for the order among topics of one update
	Replicas [][]int32 // of each partition; the first leads
}

// CreationOrder returns the order in which a broker creates the logs of new partitions from one
// metadata update: leaders first, then followers. It is the iteration order of Java's HashMap as
// measured with JDK 17; later JDKs may differ for 3, 6, 12, 24, 48, … partitions.
//
// Kafka: TopicsDelta.localChanges, ReplicaManager.applyDelta.
func CreationOrder(broker int32, topics []NewTopic) (leaders, followers []Partition) {
	var byID hashorder.Map
	for i, t := range topics {
		byID.Put(int32(i), t.ID.hash())
	}
	var logs hashorder.Logs
	var added []Partition
	led := 0
	for _, i := range byID.AppendKeys(nil) {
		for number, replicas := range topics[i].Replicas {
			at := slices.Index(replicas, broker)
			if at < 0 {
				continue
			}
			if at == 0 {
				led++
			}
			logs.Add(listOf(0, at == 0), topics[i].Name, int32(number))
			added = append(added, Partition{topics[i].Name, int32(number)})
		}
	}
	for k, i := range logs.Take() {
		if k < led {
			leaders = append(leaders, added[i])
		} else {
			followers = append(followers, added[i])
		}
	}
	return leaders, followers
}

// listOf returns the list in [hashorder.Logs] for the leaders or the followers of the broker with some index.
func listOf(broker int, leads bool) int {
	if leads {
		return 2 * broker
	}
	return 2*broker + 1
}
