package usage

import (
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// Today is the state of a running cluster that limits a reassignment. It does not affect where Kafka places new replicas.
type Today struct {
	Reassignment

	Down      []int32               // IDs of the brokers whose replicas are lost
	Closed    []int32               // IDs of running brokers that cannot receive replicas
	Staying   []placement.Partition // partitions that must not move
	Uncounted OtherData             // logs that no assignment includes, such as the copies of a move in progress
	// Crowded has the log directories that are above the usage limit. Free has the bytes that each one of known size can receive.
	Crowded map[DirID]bool
	Free    map[DirID]units.Bytes
	// KnowsRacks makes balancing restore the spread over the racks, up to [Cluster.UsageLimit].
	KnowsRacks bool
	// AssumesRacks reports that nothing shows the racks, or that there are none. No move between brokers can then be exported, so
	// balancing plans one only if that lowers the peak.
	AssumesRacks bool
	// WithinBrokers allows only moves between the log directories of a broker.
	WithinBrokers bool
}
