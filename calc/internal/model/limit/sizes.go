package limit

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Window returns the time whose writes come on top of a size limit: until the next retention check, and until the deleted
// files are removed.
func Window(c sim.LogConfig, checkInterval units.Millis) units.Millis {
	return intmath.Add(checkInterval, c.FileDeleteDelayMs)
}

// WholeSegments returns what some replicas can store besides the retained data, because Kafka deletes only whole segments.
func WholeSegments(c sim.LogConfig, replicas int64) units.Bytes {
	return units.Bytes(intmath.Mul(int64(c.SegmentBytes+2*c.SegmentIndexBytes), replicas))
}

// OnDisk is [OfReplica] for a configuration of a scenario's log, with its brokers and their file system. Only the log cleaner applies
// retention to a compacted topic. Without sparse files, a preallocated active segment has its full size from the start.
func OnDisk(s core.Scenario, c sim.LogConfig) (units.Bytes, bool) {
	size, limited := OfReplica(c)
	if cleaner, compacts := s.Compaction(); !limited || c.Compact && compacts && !cleaner.Enabled {
		return 0, false
	}
	if c.Preallocate && !s.SparseFiles() {
		size = intmath.Add(size, c.SegmentBytes)
	}
	return size, true
}

// During returns what 1 MB/s adds to the brokers in some time.
func During(t units.Millis, replicationFactor int64) units.Bytes {
	return units.Bytes(intmath.MulDiv(int64(t), 1000*replicationFactor, 1))
}

// implausible is a write throughput that no broker is expected to receive.
const implausible units.ByteRate = 1_000_000_000

// Overrun returns the writes to a disk that use up the room above its size limits within a [Window]. plausible is false if
// that takes more than 1 GB/s.
func Overrun(room units.Bytes, window units.Millis) (rate units.ByteRate, plausible bool) {
	rate = units.ByteRate(intmath.MulDiv(int64(max(room, 0)), int64(units.Second), int64(max(window, 1))))
	return rate, rate <= implausible
}
