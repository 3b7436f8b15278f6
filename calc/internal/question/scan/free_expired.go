package scan

import (
	"fmt"
	"slices"
	"time"

	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// This file deletes the expired records of a topic whose retention is blocked. It does so by offset: a size limit would also delete
// unexpired records if many arrive before the command runs. Only a listing shows the offsets, because a future timestamp answers
// every look-up.

// expiry is the oldest segments of a listed replica, which were all last written before the retention time.
type expiry struct {
	*replica
	count int
}

// firstKept returns the offset of the first record that stays.
func (e expiry) firstKept() units.Offset { return e.Segments[e.count].Base }

// listedAt returns a time that is not after the listing of a replica. ListedAt is the latest date of any file, which a wrong clock can
// have put into the future.
func (m *model) listedAt(r *replica) units.Millis {
	at := r.ListedAt
	if file := m.fileOf(r.dir.Broker); file != nil && file.TakenAt > 0 {
		at = min(at, file.TakenAt)
	}
	if last := r.partition.last(); last != nil {
		at = min(at, last.At)
	}
	if r.dir.Broker.UTCOffset == nil { // local dates can lack their seconds, and jump by an hour
		at -= units.Hour + units.Minute
	}
	return at
}

// expiryOf returns the segments of a replica before the first that was last written within a retention time. The active one stays.
func (m *model) expiryOf(r *replica, retention units.Millis) expiry {
	e, cutoff := expiry{replica: r}, m.listedAt(r)-retention
	for e.count < len(r.Segments)-1 && r.Segments[e.count].Modified > 0 && r.Segments[e.count].Modified < cutoff {
		e.count++
	}
	// A listing that omits segments may omit unexpired ones just before the first that stays.
	if e.count > 0 && m.mayOmitSegments(r.partition.topic) {
		e.count--
	}
	return e
}

// expiryIn returns the expired segments of a partition. If its replicas differ, those with the lowest offset count. A replica without any
// shows nothing, because a new copy has new dates.
func (m *model) expiryIn(p *partition, retention units.Millis) (lowest expiry, found bool) {
	for i := range p.replicas {
		r := &p.replicas[i]
		if r.orphan || r.Future || p.catchesUp(r) { // the leader may have other records at its offsets
			continue
		}
		if e := m.expiryOf(r, retention); e.count > 0 && (!found || e.firstKept() < lowest.firstKept()) {
			lowest, found = e, true
		}
	}
	if start, end := p.offsets(); found && p.last() != nil {
		// The records are deleted already, or the listing is of another log, as after the topic was created again.
		found = start < lowest.firstKept() && lowest.firstKept() <= end
	}
	return lowest, found
}

// freedOn returns the least size that the deletion frees on a replica of the same partition.
func (e expiry) freedOn(r *replica) units.Bytes {
	if len(r.Segments) > 0 {
		return r.bytesBefore(e.firstKept())
	}
	// Its segments can roll at other offsets, and the one with the first record that stays is kept whole.
	expired := e.bytesBefore(e.firstKept())
	kept := e.Bytes - expired
	return max(min(expired, r.Bytes-kept)-r.partition.topic.today.log.SegmentBytes, 0)
}

// bytesBefore returns the size of the listed segments that end before an offset, without those that Kafka has deleted since the listing.
func (r *replica) bytesBefore(offset units.Offset) (size units.Bytes) {
	start, _ := r.partition.offsets()
	for i := 1; i < len(r.Segments) && r.Segments[i].Base <= offset; i++ {
		if r.Segments[i].Base > start {
			size += r.Segments[i-1].Bytes
		}
	}
	return size
}

// deleteByOffset returns the deletion of a topic's expired segments. Its freed size is 0 if no listing shows any.
func (p *planner) deleteByOffset(t *topic) change {
	c := t.newChange(KindExpired)
	retention, limited := t.today.localTime()
	planned, staysLimited := t.planned.localTime()
	// The records that a what-if keeps must stay too. With tiered storage, the command would also delete the remote ones.
	if !limited || !staysLimited || t.planned.log.Compact || t.today.log.RemoteStorage || t.planned.log.RemoteStorage {
		return c
	}
	c.safe = max(retention, planned)
	c.freedOn = map[*snapshot.Log]units.Bytes{}
	hasZones := true
	for i := range t.partitions {
		part := &t.partitions[i]
		e, found := p.model.expiryIn(part, c.safe)
		if found {
			c.starts = append(c.starts, advice.LogStart{Topic: t.Name, Partition: part.ID, Offset: e.firstKept()})
			c.firstKept[part] = e.firstKept()
			c.lastWrite = max(c.lastWrite, e.lastWrite(e.count))
			hasZones = hasZones && e.dir.Broker.UTCOffset != nil
		}
		for k := range part.replicas {
			r := &part.replicas[k]
			if !p.dir.sharesRoom(r.dir) || !r.canShrink() {
				continue
			}
			if found {
				c.freedOn[r.Log] = e.freedOn(r)
			}
			c.freed += c.freedOn[r.Log] - written(part.peakRate(), c.within)
		}
	}
	if !hasZones {
		c.lastWrite = 0
	}
	c.freed = max(c.freed, 0)
	return c
}

// lastWrite returns when any of the oldest segments of a replica was last written, or 0 if its listing has no dates in UTC.
func (r *replica) lastWrite(count int) (at units.Millis) {
	oldest := r.Segments[:count]
	if r.dir.Broker.UTCOffset == nil || slices.ContainsFunc(oldest, func(s snapshot.Segment) bool { return s.Modified <= 0 }) {
		return 0
	}
	for _, s := range oldest {
		at = max(at, s.Modified)
	}
	return at
}

// minuteAfter returns the first full minute after a time, such as "28 December, 10:00 UTC". It has a year unless that is the snapshot's.
//
//text:no
func (m *model) minuteAfter(at units.Millis) string {
	date := time.UnixMilli(int64(at)).UTC().Truncate(time.Minute).Add(time.Minute)
	if date.Year() != time.UnixMilli(int64(m.TakenAt)).UTC().Year() {
		return date.Format("2 January 2006, 15:04 UTC")
	}
	return date.Format("2 January, 15:04 UTC")
}

// withoutOldest returns the forecast for a replica after a deletion that frees some of it. Nothing shows whether the records that stay block
// retention too, so the log either keeps its new size, or grows at most as it would have.
func (f *forecaster) withoutOldest(r *replica, freed units.Bytes) trajectory {
	u := slices.Clone(f.usageOf(r, &r.partition.topic.planned))
	rate := r.partition.rate
	kept := r.size() - freed
	for i := range u {
		// The freed space is lost again once the old forecast deletes the same records, as when the future timestamp has expired.
		after := func(size units.Bytes, rate estimate.PerDay) units.Bytes {
			return max(size-freed, min(size, sum(kept, written(rate, f.model.times[i]))))
		}
		l := &u[i]
		l.low = min(l.low, kept)
		l.mean = after(l.mean, rate.Mean)
		l.high = after(l.high, rate.High)
	}
	return u
}

// askForOffsets returns the sentence that asks for the listing with a topic's expired segments, or "" if that would not help.
func (p *planner) askForOffsets(t *topic) string {
	isListed := slices.ContainsFunc(p.dir.replicas, func(r *replica) bool { return r.partition.topic == t && r.ListedAt > 0 })
	if isListed || p.model.platform == inMSK || t.today.log.RemoteStorage || !slices.Contains(p.candidates(), t) {
		return ""
	}
	return fmt.Sprintf("To delete only the expired records of %s, add the output of collect.sh, which partsize scan --script prints.", t.Name)
}
