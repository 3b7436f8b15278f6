package scan

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// This file calculates the free space that a broker needs before it starts. Recovery writes a producer snapshot and
// checkpoints for each replica. It takes a failed write for corruption, and empties the segment.
//
// Kafka: LogLoader.recoverLog.

const (
	// recoveryWrites is what recovery can write for one replica: a few blocks of 4 KiB. It needs at least one.
	recoveryWrites = 16 * units.KiB
	// replicaReserve is the same with a wide margin.
	replicaReserve = 256 * units.KiB

	// The reserve of a volume is a hundredth of it, within these bounds.
	minVolumeReserve = 4 * units.MiB
	maxVolumeReserve = units.GiB

	// cleanerSpeed is the most that the log cleaner is assumed to write per second.
	cleanerSpeed = 512 * units.MiB
)

func perReplica(size units.Bytes, replicas int) units.Bytes { return size * units.Bytes(replicas) }

// room is the free space that a volume needs before its broker starts.
type room struct {
	reserve units.Bytes // for the recovery, and for the first writes
	missed  units.Bytes // what the replicas then copy from their leaders
	copies  units.Bytes // what the log cleaner then writes before the old segments are deleted
}

func (r room) afterStart() units.Bytes { return sum(r.missed, r.copies) }

// roomSize returns the room, rounded up as it is printed.
func (m *model) roomSize(r room) units.Bytes { return m.units.Up(sum(r.reserve, r.afterStart())) }

// roomAt returns the room that the volume of a log directory needs. The replicas in gone have left it.
func (m *model) roomAt(at place, gone []*replica) room {
	need := room{reserve: maxVolumeReserve}
	if at.Total != nil { // an unknown capacity gets the largest reserve
		need.reserve = min(max(*at.Total/100, minVolumeReserve), maxVolumeReserve)
	}
	var stopped []*replica
	for _, d := range placesOf(at.broker) {
		if !d.sharesVolume(at) {
			continue
		}
		down := m.isDown(d)
		for _, r := range m.dirAt(d).replicas {
			if slices.ContainsFunc(gone, func(other *replica) bool { return other.Log == r.Log }) {
				continue
			}
			need.reserve += replicaReserve
			if down { // a log directory that is still served has missed nothing
				need.missed = sum(need.missed, r.missed())
				stopped = append(stopped, r)
			}
		}
	}
	need.copies = cleanerCopies(stopped)
	return need
}

// cleanerCopies returns the room that the log cleaner needs for the topics in which it was interrupted. A start removes the
// unfinished copy, and the cleaning begins again. Each old segment then stays beside its copy for file.delete.delay.ms.
//
// Kafka: LogLoader.removeTempFilesAndCollectSwapFiles, LocalLog.replaceSegments.
func cleanerCopies(replicas []*replica) units.Bytes {
	var unfinished, closed, most units.Bytes
	interrupted := map[*topic]bool{}
	for _, r := range replicas {
		if t := r.partition.topic; r.CleanerBytes != nil {
			interrupted[t] = true
			unfinished = sum(unfinished, *r.CleanerBytes)
			// At any time, the copies are at most one segment, and what the log cleaner writes during the delay.
			most = max(most, sum(t.today.log.SegmentBytes, scaled(cleanerSpeed, t.today.log.FileDeleteDelayMs, units.Second)))
		}
	}
	for _, r := range replicas {
		// The log cleaner never copies the active segment, which is the last.
		if n := len(r.Segments); n > 0 && interrupted[r.partition.topic] {
			closed = sum(closed, r.Bytes-r.Segments[n-1].Bytes)
		}
	}
	// The start frees the unfinished copies, so their space counts as room.
	return max(min(closed, most)-unfinished, 0)
}

// lacksRoom reports whether a volume was measured, and has too little room for a start.
func (m *model) lacksRoom(d place) bool {
	return d.isMeasured() && *d.Usable < m.roomSize(m.roomAt(d, nil))
}

// unseenRoom returns the reserve for a broker whose files were not listed, from the partitions that are assigned to it.
func (m *model) unseenRoom(b *snapshot.Broker) room {
	need := room{reserve: maxVolumeReserve}
	for _, t := range m.topics {
		for _, p := range t.Partitions {
			if slices.Contains(p.Replicas, b.ID) {
				need.reserve += replicaReserve
			}
		}
	}
	return need
}

// reserveAt returns [LogDir.Reserve].
func (m *model) reserveAt(d place) *units.Bytes {
	if !d.isMeasured() || !m.isDown(d) {
		return nil
	}
	reserve := m.roomAt(d, nil).reserve
	return new((reserve + units.MiB - 1) / units.MiB * units.MiB) // rounded up to whole MiB
}

// dirAt returns a log directory with its replicas. The forecast omits an offline one, so that is built from its listing.
func (m *model) dirAt(at place) *logDir {
	if i := slices.IndexFunc(m.dirs, func(d *logDir) bool { return d.LogDir == at.LogDir }); i >= 0 {
		return m.dirs[i]
	}
	d := &logDir{Broker: at.broker, LogDir: at.LogDir, volume: &volume{total: valueOf(at.Total)}}
	for _, t := range m.topics {
		for i := range t.partitions {
			p := &t.partitions[i]
			for k := range p.Logs {
				log := &p.Logs[k]
				if log.Broker == at.broker.ID && &at.broker.LogDirs[log.Dir] == at.LogDir {
					d.replicas = append(d.replicas, &replica{Log: log, partition: p, dir: d, orphan: p.disowns(log)})
					d.Replicas += log.Bytes
				}
			}
		}
	}
	return d
}

// disowns reports whether a log is on a broker that the partition is not assigned to. That needs the assignment, and the broker's ID.
func (p *partition) disowns(log *snapshot.Log) bool {
	return len(p.Replicas) > 0 && log.Broker >= 0 && !slices.Contains(p.Replicas, log.Broker)
}

// missed returns about how much a listed replica grows when it catches up. A follower fetches only from its log end, so it
// never copies back older segments that it lacks. The result is 0 if nothing shows the leader's offsets.
func (r *replica) missed() units.Bytes {
	p := r.partition
	if p.largest == nil || r.orphan || len(r.Segments) == 0 {
		return 0
	}
	active := r.Segments[len(r.Segments)-1]
	if start, _ := p.offsets(); start > active.Base { // the follower also deletes what the leader has deleted
		return max(p.largest.Bytes-r.Bytes, 0)
	}
	if p.last() != nil { // a scan has the leader's offsets; otherwise, the listings of the other replicas show what is newer
		return max(p.bytesFrom(active.Base)-active.Bytes, 0)
	}
	var newest units.Bytes
	for _, other := range p.replicas {
		newest = max(newest, listedFrom(other.Segments, active.Base))
	}
	return max(newest-active.Bytes, 0)
}

// listedFrom returns the size of the records from an offset on, in a listed log.
func listedFrom(segments []snapshot.Segment, offset units.Offset) (size units.Bytes) {
	for i, s := range segments {
		if s.Base >= offset {
			size += s.Bytes
		} else if i+1 < len(segments) { // its share from the offset on, which is 0 if it ends before
			end := segments[i+1].Base
			size += scaled(s.Bytes, end-offset, end-s.Base)
		}
	}
	return size
}
