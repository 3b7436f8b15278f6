package cluster

import "github.com/partsize/partsize/calc/placement"

// MovedReplicas returns the brokers of each partition in [Result.Moves], preferred leader first.
func (r *Result) MovedReplicas() map[placement.Partition][]int32 {
	brokers := make(map[placement.Partition][]int32, len(r.Moves))
	for _, m := range r.Moves {
		brokers[m.Partition] = nil
	}
	if len(brokers) == 0 {
		return brokers
	}
	for replica := range r.layout.cluster.Replicas {
		if ids, moved := brokers[replica.Partition]; moved && !replica.Leaving {
			brokers[replica.Partition] = append(ids, replica.Broker)
		}
	}
	return brokers
}
