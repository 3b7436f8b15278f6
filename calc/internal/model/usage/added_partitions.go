package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/placement"
)

// This file has the partitions that are added to an existing topic. The controller starts their stripes at a random broker, as for a new
// topic, so they may all join the old ones.
//
// Kafka: ReplicationControlManager.createPartitions.

// Added returns the number of a topic's last partitions that the controller places in a later request.
func (t *Topic) Added() int { return AddedTo(len(t.Profiles), t.Initial, t.Assignment) }

// AddedTo is [Topic.Added] for the fields of a topic.
func AddedTo(partitions, initial int, assignment [][]int32) int {
	if assignment != nil {
		initial = len(assignment)
	}
	if initial <= 0 {
		return 0
	}
	return max(partitions-initial, 0)
}

// IsDrawn reports whether the controller chooses the brokers of some partition.
func (t Topic) IsDrawn() bool { return t.Assignment == nil || t.Added() > 0 }

// SplitAdded returns a topic without some of its last partitions, and the request that adds them.
func SplitAdded(spec placement.TopicSpec, added int) (placement.TopicSpec, placement.AddPartitions) {
	n := len(spec.Partitions) - added
	request := placement.AddPartitions{Topic: spec.Name, Partitions: spec.Partitions[n:]}
	if added > 0 {
		spec.Partitions = slices.Clip(spec.Partitions[:n])
		spec.Assignment, spec.Dirs = spec.Assignment[:min(n, len(spec.Assignment))], spec.Dirs[:min(n, len(spec.Dirs))]
	}
	return spec, request
}

// AddPartitions applies the requests of [SplitAdded] that add anything.
func AddPartitions(c *placement.Cluster, requests []placement.AddPartitions) error {
	for _, request := range requests {
		if len(request.Partitions) == 0 {
			continue
		}
		if err := c.Apply(request); err != nil {
			return err
		}
	}
	return nil
}
