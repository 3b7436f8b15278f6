package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// The open files and memory maps of a replica of an internal topic, which has up to three segments.
const (
	internalFiles = 3
	internalMaps  = 6
)

// internalClass is the class of internal topics.
const internalClass = -1

// addsInternal reports whether Kafka's internal topics are added. The sizes in files already include them.
func (d *Description) addsInternal() bool {
	return d.Internal && !slices.ContainsFunc(d.Topics, func(t Topic) bool { return t.Present != nil && !t.sizeTyped || t.Dirs != nil })
}

func (r *runner) addInternal() {
	for _, name := range slices.Backward(usage.InternalTopics) {
		if !slices.ContainsFunc(r.d.Topics, func(o Topic) bool { return o.Name == name }) {
			r.d.Topics = slices.Insert(r.d.Topics, 0, Topic{
				Name: name, Count: 1, Partitions: usage.InternalPartitions, Replication: usage.InternalReplication(len(r.d.Brokers)),
				classes: slices.Repeat([]int{internalClass}, usage.InternalPartitions),
			})
		}
	}
}

// internal reports whether the topic was added by [runner.addInternal].
func (t *Topic) internal() bool { return len(t.classes) > 0 && t.classes[0] == internalClass }

// internalTotal returns the largest bound of all internal replicas in any period.
func (r *layout) internalTotal() (most units.Bytes) {
	for n := range r.snapshot {
		var sum units.Bytes
		for _, ref := range r.snapshot[n].refs {
			if ref.class == internalClass {
				sum += usage.InternalReplicaBytes
			}
		}
		most = max(most, sum)
	}
	return most
}
