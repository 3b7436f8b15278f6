// Package limit calculates the bounds that need no throughput: what retention.bytes allows, the size per 1 MB/s, and how
// long records stay.
package limit

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// OfReplica returns the size of a replica at its local size limit, or false if it has none.
//
// Retention deletes a segment only if the rest still exceeds retention.bytes, so one segment comes on top, and so do the
// two index files of the active segment. Writes between two retention checks are not included.
//
// Kafka: UnifiedLog.deleteRetentionSizeBreachedSegments.
func OfReplica(c sim.LogConfig) (units.Bytes, bool) {
	_, retention := c.LocalRetention()
	if !c.Delete || IsUnlimited(retention) {
		return 0, false
	}
	return intmath.Add(retention, WholeSegments(c, 1)), true
}

// IsUnlimited reports whether no replica can reach a retention size. People write -1 for that, or a size such as the largest long.
func IsUnlimited(retention units.Bytes) bool { return retention < 0 || retention > 1<<50 }

// Formula describes [OfReplica] with Kafka's keys.
func Formula(c sim.LogConfig) string {
	_, key := c.LocalRetentionKeys()
	return key + " + segment.bytes + 2 × segment.index.bytes"
}

// Forever is the retention time above which none applies, because no cluster is that old.
const Forever = 25 * 365 * units.Day

// IsForever reports whether a retention time never ends. People write -1 for that, or a time such as the largest long.
func IsForever(retention units.Millis) bool { return retention < 0 || retention > Forever }

// Expires reports whether a retention time limits the local log.
func Expires(c sim.LogConfig) bool {
	retention, _ := c.LocalRetention()
	return c.Delete && !IsForever(retention)
}

// PerThroughput returns the bytes on the brokers for each 1 MB/s, or false if no time limits the log. Data stays for the retention
// time, until the next retention check, and until its files are removed. One segment per replica comes on top.
func PerThroughput(c sim.LogConfig, checkInterval units.Millis, replicas int64) (units.Bytes, bool) {
	retention, _ := c.LocalRetention()
	return During(intmath.Add(retention, Window(c, checkInterval)), replicas), Expires(c)
}

// PerDay returns the bytes that 1 MB/s adds to the brokers in a day.
func PerDay(replicas int64) units.Bytes { return During(units.Day, replicas) }

// PerThroughputText returns a sentence about the size for each 1 MB/s. It is empty for a compacted topic.
func PerThroughputText(c sim.LogConfig, checkInterval units.Millis, replicas int64, u format.Units) string {
	copies := textfmt.Count(replicas, "replica", "replicas")
	switch size, limited := PerThroughput(c, checkInterval, replicas); {
	case c.Compact:
		return ""
	case limited:
		return fmt.Sprintf("Each 1 MB/s for the topic needs %s with %s, plus up to one segment per partition and replica.", u.Size(size), copies)
	}
	return fmt.Sprintf("No retention time limits the log, so each 1 MB/s for the topic adds %s per day with %s.", u.Size(PerDay(replicas)), copies)
}

// Allocated is [OfReplica] without the unwritten part of sparse index files. Written indexes stay below 2 % of the log.
func Allocated(c sim.LogConfig) units.Bytes {
	apparent, _ := OfReplica(c)
	log := apparent - 2*c.SegmentIndexBytes
	return min(apparent, intmath.Add(log, log/50))
}
