package placement

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/striped"
)

// Candidate is a broker that the controller knows.
type Candidate struct {
	ID     int32
	Rack   string
	Racked bool // false: broker.rack is not set; an empty rack is another one
	Fenced bool // it takes no leaders, and followers only when no other broker of its rack can
}

// Place assigns the replicas of new partitions as the controller does: it cycles through the racks
// and through the brokers of each rack from random offsets, and reshuffles after every broker has
// led once. The first replica is the preferred leader. The order of brokers matters only for racks
// in the same hash bucket. The error is a [*Refusal]: an InvalidReplicationFactorException, or a
// search that never ends in Kafka.
//
// Kafka: StripedReplicaPlacer.place.
func Place(brokers []Candidate, partitions, replicationFactor int, draws Draws) ([][]int32, error) {
	known := make([]striped.Broker, len(brokers))
	for i, b := range brokers {
		known[i] = striped.Broker(b)
	}
	all := make([][]int32, 0, partitions)
	err := place(striped.New(known), partitions, replicationFactor, draws, func(replicas []int32) {
		all = append(all, slices.Clone(replicas))
	})
	if err != nil {
		return nil, err
	}
	return all, nil
}

// place passes the replicas of each partition to add, which must not keep them.
func place(p *striped.Placer, partitions, replicationFactor int, draws Draws, add func(replicas []int32)) error {
	p.Start(draws)
	switch {
	case replicationFactor <= 0:
		return refuse(invalidFactor, "must be positive", "Invalid replication factor %d: the replication factor must be positive.", replicationFactor)
	case p.Unfenced() == 0:
		return refuse(invalidFactor, "All brokers are currently fenced", "All brokers are currently fenced, or have all their log directories cordoned.")
	case replicationFactor > len(p.Brokers()):
		return refuse(invalidFactor, "cannot be reached because only",
			"The target replication factor of %d cannot be reached because only %d broker(s) are registered or some brokers have all their log directories cordoned.",
			replicationFactor, len(p.Brokers()))
	}
	replicas := make([]int32, replicationFactor)
	for range partitions {
		if !p.Next(replicas) {
			return refuse("", "does not return", "Kafka does not return: its search for a broker for the replica never ends")
		}
		add(replicas)
	}
	return nil
}
