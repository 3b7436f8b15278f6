package estimate

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/input/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// Kafka Streams purges every 30 s. A log whose oldest record is older than purgeAge needs more evidence.
const (
	shortestPurge = units.Minute
	purgeAge      = 15 * units.Minute
)

// purgedAfter returns the age at which an application deletes the records of a log, as Kafka Streams does with a
// repartition topic. It returns 0 unless records are being deleted, and retention cannot be the reason.
func (l *leaderLog) purgedAfter(c *config) units.Millis {
	stored := l.last.End - l.last.Start
	if l.last.Start <= 0 || c.compacted || c.tiered || c.retention == 0 || c.sizeLimit >= 0 && l.last.Bytes >= c.sizeLimit/2 {
		return 0
	}
	var age units.Millis
	if l.Oldest != nil {
		age = l.Oldest.High
	} else if _, found := l.firstRecord(); found || stored > 0 && len(l.partition.Lookups) == 0 {
		return 0
	}
	moved := l.first.Start != snapshot.None && l.last.Start > l.first.Start
	// Retention deletes whole segments. After DeleteRecords, the first segment keeps the bytes of the deleted records.
	grown := l.grownSize(c)
	hollow := grown.known() && (stored == 0 || ratio{int64(l.last.Bytes), int64(stored)}.exceeds(grown, 200))
	switch {
	case c.retention == units.Never && (moved || age < purgeAge && l.last.Start/4 > stored):
	case age < c.retention/10 && hollow && (moved || age < purgeAge):
	default:
		return 0
	}
	return max(min(age, units.Never/2)*2, shortestPurge) // the scan sees any time between two purges
}

// IsPurged reports whether an application deletes the records of all partitions that receive any.
func (t *Topic) IsPurged() bool {
	return slices.ContainsFunc(t.Partitions, func(p Partition) bool { return p.Purged > 0 }) &&
		!slices.ContainsFunc(t.Partitions, func(p Partition) bool { return p.Purged == 0 && p.Records.Mean > 0 })
}
