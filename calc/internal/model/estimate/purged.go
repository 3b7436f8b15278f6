package estimate

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

const (
	// PurgeAge is the usual age at which Kafka Streams has deleted a record. It commits and purges every 30 s.
	PurgeAge = units.Minute
	// stalledAge is the age of the oldest record from which an application counts as stopped.
	stalledAge = 15 * units.Minute
)

// IsPurgedSize reports whether a replica of a repartition topic is as small as a running application keeps it. That is
// all the evidence there is if nothing shows the age of its records.
func IsPurgedSize(stored, segment units.Bytes) bool { return (stored-units.GiB)/2 <= segment }

// mayBePurged reports whether only DeleteRecords or the retention time can have shortened a log of some size.
func (c *config) mayBePurged(stored units.Bytes) bool {
	return !c.compacted && !c.tiered && c.retention != 0 && (c.sizeLimit < 0 || stored < c.sizeLimit/2)
}

// findPurge sets [Partition.Purged] from the readings. One manual purge leaves the same log as an application does, so
// only the topic's name or a purge during the scan shows that it goes on.
func (l *leaderLog) findPurge(c *config) {
	stored := l.last.End - l.last.Start
	if l.last.Start == snapshot.None || !c.mayBePurged(l.last.Bytes) {
		return
	}
	var age units.Millis
	if l.Oldest != nil {
		age = l.Oldest.High
	} else if _, found := l.firstRecord(); found || stored > 0 && len(l.partition.Lookups) == 0 {
		return
	}
	// Retention deletes whole segments. After DeleteRecords, the first segment keeps the bytes of the deleted records.
	grown := l.grownSize(c)
	hollow := grown.known() && (stored == 0 || ratio{int64(l.last.Bytes), int64(stored)}.exceeds(grown, 200))
	unlimited := c.retention == units.Never
	mostlyDeleted := l.last.Start/4 > stored
	switch {
	case !unlimited && (age >= c.retention/10 || !hollow):
		return
	case l.first.Start != snapshot.None && l.last.Start > l.first.Start:
	case age >= stalledAge:
		return
	case c.repartition:
		l.purgeInDoubt = !mostlyDeleted && age > PurgeAge
	case unlimited && mostlyDeleted:
		l.purgeInDoubt = true
	default:
		return
	}
	l.Purged = max(min(age, units.Never/2)*2, PurgeAge) // the scan sees any time between two purges
}

// findPurgeInFiles sets [Partition.Purged] of a repartition topic that has no readings.
func (m *measurement) findPurgeInFiles(c *config) {
	var stored units.Bytes
	for _, log := range m.partition.Logs {
		stored = max(stored, log.Bytes)
	}
	if !c.repartition || c.retention != units.Never || !c.mayBePurged(stored) {
		return
	}
	switch {
	case m.Oldest == nil && IsPurgedSize(stored, c.segmentBytes):
		m.Purged = PurgeAge
	case m.Oldest == nil:
	case len(m.listed.Segments) == 1: // a purge leaves the active segment
		m.Purged = PurgeAge
	case m.Oldest.Low < stalledAge:
		m.Purged = max(m.Oldest.Low, PurgeAge)
		m.purgeInDoubt = m.listed.Segments[0].Base == 0
	}
}

// IsPurged reports whether an application deletes the records of all partitions that receive any.
func (t *Topic) IsPurged() bool {
	return slices.ContainsFunc(t.Partitions, func(p Partition) bool { return p.Purged > 0 }) &&
		!slices.ContainsFunc(t.Partitions, func(p Partition) bool {
			return p.Purged == 0 && p.Records.Source != Idle && (p.Records.Mean > 0 || !p.Records.Known())
		})
}
