package measured

import "github.com/partsize/partsize/calc/units"

// FullBelow returns the free space below which a measured volume is full: a batch of Kafka's default size limit no longer fits.
// A file system that refuses writes still reports a few free blocks.
func FullBelow(size units.Bytes) units.Bytes { return max(min(units.MiB+12, size/100), 1) }

// IsFull reports whether a volume was measured as full. A size of 0 is unknown.
func IsFull(used, size units.Bytes) bool { return size > 0 && used > 0 && size-used < FullBelow(size) }
