package scan

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/units"
)

// This file finds the replicas on which retention does not run. One scan cannot tell when it resumes, so nothing counts as
// freed from them, and their volumes get no verdict that they fit.

// pause is the evidence that retention does not run on a replica.
type pause struct {
	// movesTo is the target of a move between the broker's log directories, or nil. The replica and its copy both have it.
	movesTo *logDir
	excess  units.Bytes // above the size limit, if that is more than Kafka's rules allow
}

// skipsRetention reports whether retention cannot be relied on to delete anything from a replica.
func (p pause) skipsRetention() bool { return p != pause{} }

// skipsRetention reports whether retention cannot be relied on for some replica of a partition.
func (p *partition) skipsRetention() bool {
	return slices.ContainsFunc(p.replicas, func(r replica) bool { return r.skipsRetention() })
}

func (p *partition) movesBetweenDirs() bool {
	return slices.ContainsFunc(p.replicas, func(r replica) bool { return r.movesTo != nil })
}

// findMoves marks the replicas that move between log directories. Kafka reports the copy, or a listing shows it.
//
// Kafka: ReplicaManager.alterReplicaLogDirs, which calls LogManager.abortAndPauseCleaning.
func (m *model) findMoves() {
	type name struct {
		broker    *snapshot.Broker
		partition string
	}
	targets := map[name]*logDir{}
	for _, d := range m.dirs {
		// Nothing is copied on a stopped broker, so the advice to await the end of the move would be wrong. Its recovery comes first.
		if d.Broker.State == snapshot.Stopped {
			continue
		}
		for _, e := range d.Other {
			// A listing shows the copy of orders-0 as orders-0.ID-future.
			if dot := strings.LastIndexByte(e.Name, '.'); e.Kind == snapshot.KindFuture && dot > 0 {
				targets[name{d.Broker, e.Name[:dot]}] = d
			}
		}
		for _, r := range d.replicas {
			if r.Future {
				targets[name{d.Broker, r.name()}] = d
			}
		}
	}
	if len(targets) == 0 { // the usual case; this saves building the name of every replica
		return
	}
	for _, d := range m.dirs {
		for _, r := range d.replicas {
			// An orphan is no longer assigned to its broker. The forecast keeps it at its size, so no retention is counted on that a move
			// could pause.
			if !r.orphan {
				r.movesTo = targets[name{d.Broker, r.name()}]
			}
		}
	}
}

// findExcess marks the replicas that a working size limit would have shortened.
func (m *model) findExcess(p *partition) {
	c := &p.topic.today
	_, limit := c.log.LocalRetention()
	// The limit says nothing about storage with other rules than Apache Kafka's, or about segments that must be uploaded first.
	if !c.isLimitedBySize() || p.topic.isUnmodeled() || p.mayAwaitUpload() {
		return
	}
	for i := range p.replicas {
		r := &p.replicas[i]
		if r.Bytes <= limit || r.orphan {
			continue
		}
		// Retention is known not to run on a moving replica or a stopped broker, and a replica that catches up can outgrow it.
		if r.movesTo != nil || r.dir.Broker.State == snapshot.Stopped || p.catchesUp(r) {
			continue
		}
		// Without a measured throughput, the allowance is that of a very fast partition. A replica within it is then only a suspect
		// (overLimit), and only if it exceeds the limit by more than the one segment that Kafka always allows.
		if r.Bytes-limit > m.allowedExcess(r) {
			r.excess = r.Bytes - limit
		} else if p.hasUnmeasuredRate() && r.Bytes-limit > r.largestSegment() {
			r.overLimit = r.Bytes - limit
		}
	}
}

// mayAwaitUpload reports whether segments may stay for any time, because they are not in remote storage yet.
func (p *partition) mayAwaitUpload() bool {
	log := &p.topic.today.log
	isDelayed := p.notUploaded > 0 || log.RemoteCopyDisable || log.CopyLagMs != 0
	return log.RemoteStorage && isDelayed
}

// catchesUp reports whether a replica may receive records much faster than they are produced.
func (p *partition) catchesUp(r *replica) bool {
	return len(p.ISR) > 0 && !slices.Contains(p.ISR, r.Broker) || slices.Contains(p.Adding, r.Broker)
}

// allowedExcess returns by how much a healthy replica can exceed its size limit: a segment, and the writes between two
// retention checks. One check may be late.
//
// Kafka: UnifiedLog.deleteRetentionSizeBreachedSegments.
func (m *model) allowedExcess(r *replica) units.Bytes {
	c := &r.partition.topic.today
	segment := r.largestSegment()
	period := sum(c.broker.RetentionCheckInterval, c.broker.RetentionCheckInterval, scanDuration)
	if c.log.RemoteStorage { // as in [model.findNotUploaded]
		segment = sum(segment, segment)
		period = sum(period, c.uploadInterval, c.uploadInterval, uploadDuration)
	}
	return sum(segment, m.mostWritten(r, period))
}

// largestSegment returns the most that the oldest segment of a replica can use.
func (r *replica) largestSegment() units.Bytes {
	c := &r.partition.topic.today
	switch {
	case len(r.Segments) > 0:
		return max(c.log.SegmentBytes, r.Segments[0].Bytes) // it may have been written under a larger segment.bytes
	case !c.segmentKnown:
		return math.MaxInt32
	}
	return c.log.SegmentBytes
}

func (p *partition) hasUnmeasuredRate() bool { return !p.rate.Known() || p.assumesSteadyState() }

// fastestPartition stands in for a throughput that nobody has measured or specified.
const fastestPartition = estimate.PerDay(50*units.MiB) * estimate.PerDay(units.Day/units.Second)

// mostWritten returns the most that a replica has received in the last period. Look-ups and segment dates show a burst
// that an average hides.
func (m *model) mostWritten(r *replica, period units.Millis) units.Bytes {
	p := r.partition
	rate := max(p.peakRate(), p.estimate.Throughput.High)
	if p.hasUnmeasuredRate() {
		rate = max(rate, fastestPartition)
	}
	most := written(rate, period)
	isYoung := p.estimate.Oldest != nil && ageOf(p.estimate.Oldest) <= period
	// The offsets bound the recent writes if the whole log is recent, or if the look-ups divide it by time. A future timestamp makes the
	// look-ups useless.
	hasHistory := len(p.Lookups) > 2 && p.estimate.Future == 0
	isScanned := p.last() != nil && p.largest != nil
	if isScanned && (isYoung || hasHistory) {
		most = max(most, p.bytesFrom(p.olderUpTo(m.observedAt(p)-period)))
	}
	var listed units.Bytes
	for _, s := range r.Segments {
		// A segment that was written within the period counts in full.
		if s.Modified > 0 && r.ListedAt-s.Modified <= period {
			listed = sum(listed, s.Bytes)
		}
	}
	return max(most, listed)
}

// withoutRetention adapts the usage of a log on which retention does not run. It may resume at once, so the lower bound stays.
// The log keeps its size, and further growth is a guess.
func (f *forecaster) withoutRetention(p *partition, size units.Bytes) {
	_, rate := f.model.widened(p.topic, p.rate)
	for i := range f.usage {
		l := &f.usage[i]
		certain := max(l.high-l.guess, size)
		l.mean = max(l.mean, size)
		l.high = max(l.high, sum(size, written(rate, f.model.times[i])))
		l.guess = l.high - certain
	}
}

// source returns the log that a replica is a copy of, or else its own.
func (r *replica) source() *snapshot.Log {
	for _, other := range r.partition.replicas {
		if r.Future && other.Broker == r.Broker && !other.Future {
			return other.Log
		}
	}
	return r.Log
}

// largestWhere returns the largest of a topic's replicas that meet a condition, and their number. A copy does not count again.
func (t *topic) largestWhere(condition func(*replica) bool) (largest *replica, count int) {
	for r := range t.replicas {
		if condition(r) && r.source() == r.Log {
			count++
			if largest == nil || r.Bytes > largest.Bytes {
				largest = r
			}
		}
	}
	return largest, count
}

func isMovingReplica(r *replica) bool { return r.movesTo != nil }

func (m *model) hasMovingReplica() bool {
	return slices.ContainsFunc(m.volumes, func(v *volume) bool { return v.has(isMovingReplica) })
}

func exceedsLimit(r *replica) bool { return r.excess > 0 }

func (m *model) retentionPaused(t *topic) *Finding {
	r, count := t.largestWhere(isMovingReplica)
	if r == nil {
		return nil
	}
	f := &Finding{
		ID: RetentionPaused, Broker: idOf(r.dir.Broker), Path: &r.dir.Path,
		Title:    fmt.Sprintf("A move between log directories pauses retention of %s", r.name()),
		Cause:    "Kafka neither deletes nor compacts a replica until its copy has caught up. Both grow meanwhile.",
		Evidence: fmt.Sprintf("Replica %s has %s, and is moving to %s.", r.name(), m.units.Size(r.source().Bytes), r.movesTo.name()),
		Next: "Scan again after the move. If the copy does not catch up, raise replica.alter.log.dirs.io.max.bytes.per.second on the broker. " +
			"This command shows the copy's offsetLag:",
		Commands: []string{m.tool("kafka-log-dirs.sh", "--describe", "--topic-list", t.Name)},
	}
	if !t.today.log.Delete { // the topic is only compacted
		f.Title = fmt.Sprintf("A move between log directories pauses compaction of %s", r.name())
	}
	if count > 1 {
		f.Evidence += " " + fmt.Sprintf("In all, %s of %s are moving.", textfmt.Count(count, "replica", "replicas"), t.Name)
	}
	return f
}

func (m *model) aboveSizeLimit(t *topic) *Finding {
	r, count := t.largestWhere(func(r *replica) bool { return m.bytesOverLimit(r) > 0 })
	// A certain excess is always a finding. One that a high, unmeasured throughput could explain must be a large enough share of a disk to
	// be blamed.
	if sure, _ := t.largestWhere(exceedsLimit); sure == nil && (r == nil || m.largestShareOf(t, (*model).bytesOverLimit) < blamedFrom) {
		return nil
	}
	_, limit := t.today.log.LocalRetention()
	_, key := t.today.log.LocalRetentionKeys()
	f := &Finding{
		ID: AboveSizeLimit, Broker: idOf(r.dir.Broker), Path: &r.dir.Path,
		Title: fmt.Sprintf("Topic %s exceeds its %s", t.Name, key),
		Cause: fmt.Sprintf("Kafka allows only a segment and %s of writes above the limit. The limit was just lowered, "+
			"the oldest segment is unusually large, or retention does not run.", format.Duration(t.today.broker.RetentionCheckInterval)),
		Evidence: fmt.Sprintf("Replica %s in %s has %s; %s is %s.", r.name(), r.dir.name(), m.units.Size(r.Bytes), key, m.units.Size(limit)),
		Next: fmt.Sprintf("Scan again in %s. If the replica has not shrunk, check that its high watermark advances, "+
			"and look for errors in the broker's log.", roundedUp(t.today.deletionTime())),
	}
	if count > 1 {
		f.Evidence += " " + fmt.Sprintf("In all, %s exceed it.", textfmt.Count(count, "replica", "replicas"))
	}
	return f
}

// has reports whether a replica on the volume meets a condition.
func (v *volume) has(condition func(*replica) bool) bool {
	return slices.ContainsFunc(v.dirs, func(d *logDir) bool { return slices.ContainsFunc(d.replicas, condition) })
}

// pauseGaps returns what a volume awaits before retention can be relied on.
func (m *model) pauseGaps(v *volume) (all []volumeGap) {
	if v.has(isMovingReplica) {
		all = append(all, volumeGap{"move", m.moveGap()})
	}
	if v.has(exceedsLimit) {
		all = append(all, volumeGap{"excess", m.excessGap()})
	}
	return all
}

func (m *model) moveGap() gap.Gap {
	var names []string
	for _, t := range m.largest {
		for i := range t.partitions {
			if p := &t.partitions[i]; p.movesBetweenDirs() {
				names = append(names, p.replicas[0].name())
			}
		}
	}
	return gap.Gap{Missing: "the end of the move of " + firstOf(names, 2), Next: scanAfterIt, About: gap.Usage}
}

func (m *model) excessGap() gap.Gap {
	var names []string
	for _, t := range m.largest {
		if r, _ := t.largestWhere(exceedsLimit); r != nil {
			names = append(names, t.Name)
		}
	}
	return pendingGap(names)
}

// pauseObstacle returns why a lower retention of a topic would not free the target's volume, or "". It would still delete the
// records of the other partitions.
func (p *planner) pauseObstacle(t *topic) string {
	for r := range t.replicas {
		switch {
		case r.dir.volume != p.dir.volume:
		case r.movesTo != nil:
			return "a move between log directories, which pauses retention"
		case r.excess > 0:
			return "a replica that already exceeds its size limit"
		}
	}
	return ""
}
