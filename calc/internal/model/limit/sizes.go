package limit

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// Window returns the time whose writes come on top of a size limit: until the next retention check, and until the deleted
// files are removed.
func Window(c calc.LogConfig, checkInterval calc.Millis) calc.Millis {
	return intmath.Add(checkInterval, c.FileDeleteDelayMs)
}

// WholeSegments returns what some replicas can store besides the retained data, because Kafka deletes only whole segments.
func WholeSegments(c calc.LogConfig, replicas int64) calc.Bytes {
	return calc.Bytes(intmath.Mul(int64(c.SegmentBytes+2*c.SegmentIndexBytes), replicas))
}

// OnDisk is [OfReplica] for a configuration of a scenario's log, with its brokers and their file system. Only the log cleaner applies
// retention to a compacted topic. Without sparse files, a preallocated active segment has its full size from the start.
func OnDisk(s calc.Scenario, c calc.LogConfig) (calc.Bytes, bool) {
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
func During(t calc.Millis, replicationFactor int64) calc.Bytes {
	return calc.Bytes(intmath.MulDiv(int64(t), 1000*replicationFactor, 1))
}

// implausible is a write throughput that no broker is expected to receive.
const implausible calc.ByteRate = 1_000_000_000

// Overrun returns the writes to a disk that use up the room above its size limits within a [Window]. plausible is false if
// that takes more than 1 GB/s.
func Overrun(room calc.Bytes, window calc.Millis) (rate calc.ByteRate, plausible bool) {
	rate = calc.ByteRate(intmath.MulDiv(int64(max(room, 0)), int64(calc.Second), int64(max(window, 1))))
	return rate, rate <= implausible
}
