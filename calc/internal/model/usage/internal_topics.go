package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/units"
)

// InternalTopics are the topics that brokers create for themselves. Their size depends on consumer groups and
// transactions, which are unknown, so they are not part of any sum. [Evaluation.InternalBytes] gives their bound.
//
// Kafka: GroupCoordinatorConfig, TransactionLogConfig.
var InternalTopics = []string{"__consumer_offsets", "__transaction_state"}

const (
	// InternalPartitions is the default partition count of each internal topic.
	InternalPartitions = 50
	// InternalReplicaBytes bounds a replica of an internal topic: its active segment of 100 MiB, and one that waits for
	// the log cleaner. The records that compaction keeps come on top.
	InternalReplicaBytes = 2 * 100 * units.MiB
	// MetadataLogBytes is the size of a node's copy of __cluster_metadata: a segment of 1 GiB, and 100 MiB of retention.
	//
	// Kafka: MetadataLogConfig.
	MetadataLogBytes = units.GiB + 100*units.MiB
)

// InternalReplication returns the replication factor of the internal topics on a cluster.
func InternalReplication(brokers int) int { return min(3, brokers) }

// InternalBytes returns the disk space that a broker needs for the internal topics and the metadata log, if each of its
// log directories needs as much as the one with the most. It is 0 if the cluster has no internal topics of its own.
func (e *Evaluation) InternalBytes() (units.Bytes, error) {
	if !e.Placement.Internal {
		return 0, nil
	}
	l, err := e.layout(0)
	if err != nil {
		return 0, err
	}
	dir := slices.Index(l.internalIn, slices.Max(l.internalIn))
	return e.Placement.scale(dir, units.Bytes(l.internalIn[dir])*InternalReplicaBytes+MetadataLogBytes, e.disk), nil
}
