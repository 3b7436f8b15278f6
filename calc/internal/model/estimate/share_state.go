package estimate

import "github.com/partsize/partsize/calc/units"

// ShareStateTopic has the state of share groups. Its retention is unlimited, because its coordinator prunes it.
const ShareStateTopic = "__share_group_state"

// Kafka: ShareCoordinatorService.setupRecordPruning and setupSnapshotColdPartitions. Each runs every five minutes.
const (
	pruneAge = 10 * units.Minute
	// unprunedAge is the age of the oldest record from which the pruning counts as stopped.
	unprunedAge = units.Hour
)

// UsualPurgeAge returns the age at which the owner of a topic deletes its records. It is 0 unless the name shows such an owner.
func UsualPurgeAge(topic string) units.Millis {
	switch {
	case topic == ShareStateTopic:
		return pruneAge
	case IsRepartition(topic):
		return PurgeAge
	}
	return 0
}

// findPruning sets [Partition.Purged] of [ShareStateTopic], unless the log shows that Kafka does not prune it.
func (m *measurement) findPruning(c *config) {
	var stored units.Bytes
	for _, log := range m.partition.Logs {
		stored = max(stored, log.Bytes)
	}
	if c.retention != units.Never || !c.mayBePurged(stored) {
		return
	}
	var age units.Millis
	isPruned := IsPurgedSize(stored, c.segmentBytes)
	if m.Oldest != nil {
		// Pruning leaves the active segment, and the last state of a group that has stopped, however old that is.
		age = m.Oldest.Low
		isPruned = age < unprunedAge || stored <= c.segmentBytes
	}
	if isPruned {
		m.Purged, m.purgeInDoubt = max(min(age, units.Never/2)*2, pruneAge), false
	}
}
