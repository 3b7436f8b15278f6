package usage

import (
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// Today is the state of a running cluster that limits a reassignment. It does not affect Kafka's own placement.
type Today struct {
	Down      []int32               // IDs of the brokers whose replicas are lost
	Closed    []int32               // IDs of running brokers that cannot receive replicas
	Staying   []placement.Partition // partitions that must not move
	Uncounted OtherData             // logs that no assignment includes, such as the copies of a move in progress
	// Crowded has the log directories that are above the usage limit. Free has the bytes that each one of known size can receive.
	Crowded map[DirID]bool
	Free    map[DirID]units.Bytes
	// RackLimit is the usage up to which balancing restores the spread over the racks, in hundredths of a percent. It is 0 if
	// the racks are only assumed.
	RackLimit int64
	// WithinBrokers allows only moves between the log directories of a broker.
	WithinBrokers bool
}
