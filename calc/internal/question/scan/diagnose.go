package scan

import (
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// symptoms are the ways in which a partition differs from what its configs allow. They decide the findings, and the
// forecast assumes that they last. Each has a margin, so that a healthy log has none at any point of its cycle.
type symptoms struct {
	ahead   units.Millis // how far the largest timestamp is in the future, if that delays retention noticeably
	overdue units.Millis // for how long retention should have deleted a segment
	expired units.Bytes  // of one replica: the records that are older than the retention time

	// pending replaces overdue if no timestamp is in the future. The retention was probably just lowered.
	pending          units.Millis
	expiresOnArrival bool

	openTransaction bool
	notUploaded     units.Bytes // closed segments that should be in remote storage
}

func (s *symptoms) blocked() bool { return s.ahead > 0 || s.overdue > 0 }

// diagnose sets the symptoms of a topic's partitions, and chooses the replicas that stand for each. The order matters, because a
// symptom that is found later can explain an earlier one.
func (m *model) diagnose(t *topic) {
	c := &t.today
	for i := range t.partitions {
		p := &t.partitions[i]
		p.openTransaction = m.hasOpenTransaction(p)
		// A cleanup.policy that is only inferred from the logs is too weak to blame the log cleaner. Even a healthy log cleaner stops at an
		// open transaction.
		if c.log.Compact && c.policyKnown && !p.openTransaction {
			m.findStalled(p)
		}
		// A broker's log can show a failure of the log cleaner that the sizes do not show.
		for k := range p.replicas {
			if r := &p.replicas[k]; !r.orphan && m.cleanerFailure(r) != nil {
				r.stalled = true
			}
			t.stalls = t.stalls || p.replicas[k].stalled
		}
		for _, r := range p.replicas {
			if r.isHealthy() && (p.largest == nil || r.Bytes > p.largest.Bytes) {
				p.largest = r.Log
			}
		}
		retention, limited := c.localTime() // limited: a known retention time applies to the local log
		// A future timestamp delays the deletion of its segment by as much as it is ahead. A few minutes of clock skew do not count.
		if future := p.estimate.Future; limited && future > min(retention/10, 10*units.Minute) {
			p.ahead = future
		}
		if limited {
			p.findOverdue(retention)
		} else if lacksOnlyPolicy := c.timeKnown && c.log.Delete && retention > 0; lacksOnlyPolicy && p.oldestSegmentAge()/2 > retention {
			// The input shows a finite retention time, but no cleanup.policy, so Delete is only Kafka's default. The topic may be compacted, and
			// old segments are then normal. As a cautious limit, only a closed segment of over twice the retention time gets a finding, which
			// names the policy as a possible cause.
			p.findOverdue(retention)
		}
		if c.log.TieredCopy() {
			m.findNotUploaded(p)
		}
		p.expiresOnArrival = m.expiresOnArrival(p)
		if p.expiresOnArrival { // its records are older than the retention even while retention works
			p.overdue = 0
		} else if p.ahead == 0 && p.sawNoFuture() { // nothing blocks retention, so the next check should delete the segments
			p.pending, p.overdue = p.overdue, 0
		}
		if p.movesBetweenDirs() { // Kafka pauses retention during such a move, which explains the expired segments
			p.pending, p.overdue = 0, 0
		}
		m.findExcess(p) // replicas above retention.bytes; skipsRetention depends on it
		for _, r := range p.replicas {
			runsRetention := r.isHealthy() && !r.skipsRetention()
			if runsRetention && (p.retained == nil || r.Bytes > p.retained.Bytes) {
				p.retained = r.Log
			}
		}
	}
}

// isHealthy reports whether a replica is assigned to its broker, and the log cleaner does not skip it.
func (r *replica) isHealthy() bool { return !r.orphan && !r.stalled }

// hasNewest reports whether the scan has seen the largest timestamp of a partition.
func (p *partition) hasNewest() bool { return p.Newest != nil && p.Newest.Timestamp != snapshot.None }

// oldestSegmentAge returns how long ago the oldest closed segment of any listed replica was last written, or 0.
func (p *partition) oldestSegmentAge() (age units.Millis) {
	for _, r := range p.replicas {
		if len(r.Segments) > 1 && r.Segments[0].Modified > 0 && !r.orphan {
			age = max(age, r.ListedAt-r.Segments[0].Modified)
		}
	}
	return age
}

// sawNoFuture reports whether the scan has seen that no timestamp is in the future.
func (p *partition) sawNoFuture() bool {
	last := p.last()
	if last == nil || p.estimate.Future != 0 {
		return false
	}
	// Without the largest timestamp, a look-up of a future time that finds no record shows the same.
	return p.Newest != nil || slices.ContainsFunc(p.Lookups, func(l snapshot.Lookup) bool { return l.Time > last.At && l.Offset == snapshot.None })
}

// expiresOnArrival reports whether a partition receives records, and none of its timestamps is within the retention time.
func (m *model) expiresOnArrival(p *partition) bool {
	c, last := &p.topic.today, p.last()
	if !c.policyKnown || !p.topic.KnowsConfig("retention.ms") {
		return false
	}
	expiresByCreateTime := c.log.Delete && c.log.RetentionMs >= 0 && !c.log.LogAppendTime
	receivesRecords := last != nil && last.End > p.Readings[0].End
	if !expiresByCreateTime || !receivesRecords {
		return false
	}
	// A record that was written during the scan would be newer than this, even with a retention of seconds.
	limit := p.Readings[0].At - max(c.log.RetentionMs, units.Minute)
	if p.Newest != nil {
		return p.Newest.Timestamp != snapshot.None && p.Newest.Timestamp < limit
	}
	// Without the largest timestamp, the evidence is a log with records in which a look-up of the retention limit finds none. That look-up
	// lacks the margin of a minute above, so it counts only for a longer retention.
	return p.estimate.Oldest != nil && c.log.RetentionMs > units.Minute && slices.ContainsFunc(p.Lookups, func(l snapshot.Lookup) bool {
		return l.Time > 0 && l.Time <= m.observedAt(p)-c.log.RetentionMs+scanDuration && l.Offset == snapshot.None
	})
}

// last returns the last reading of a partition, or nil.
func (p *partition) last() *snapshot.Reading {
	if len(p.Readings) == 0 {
		return nil
	}
	return &p.Readings[len(p.Readings)-1]
}

// hasOpenTransaction reports whether the last stable offset stands still at a record that is older than any transaction
// may be.
func (m *model) hasOpenTransaction(p *partition) bool {
	last := p.last()
	if len(p.Readings) < 2 || last.Stable == snapshot.None { // only two readings show that an offset stands still
		return false
	}
	if standsStill := last.Stable == p.Readings[0].Stable && last.Stable < p.Readings[0].End; !standsStill {
		return false
	}
	// If new records have old timestamps, so has the first record of a transaction that has just begun.
	limit := max(m.TakenAt, last.At) - m.transactionTimeout(p) - p.behind()
	if p.hasNewest() && p.Newest.Timestamp < limit { // all records are too old, including that of the transaction
		return true
	}
	return slices.ContainsFunc(p.Lookups, func(l snapshot.Lookup) bool {
		// A look-up returns the first record from its time on, so all records before that offset are older. If it finds
		// none, all records are older; the largest timestamp has decided that above if it is known.
		isPastStable := l.Offset > last.Stable || l.Offset == snapshot.None && p.Newest == nil
		return l.Time > 0 && l.Time <= limit && isPastStable
	})
}

// transactionTimeout returns transaction.max.timeout.ms of a partition's leader, or Kafka's default.
func (m *model) transactionTimeout(p *partition) units.Millis {
	if p.Leader != nil && m.Broker(*p.Leader) != nil {
		if ms, err := strconv.ParseInt(m.brokerValue(m.Broker(*p.Leader), "transaction.max.timeout.ms"), 10, 32); err == nil {
			return units.Millis(ms)
		}
	}
	return 15 * units.Minute
}

func (m *model) brokerValue(b *snapshot.Broker, key string) string {
	if value, ok := b.Config[key]; ok {
		return value
	}
	return m.BrokerDefaults[key]
}

// cleanerIsOff reports whether a broker's config turns the log cleaner off.
func (m *model) cleanerIsOff(b *snapshot.Broker) bool {
	return strings.EqualFold(m.brokerValue(b, "log.cleaner.enable"), "false") || m.brokerValue(b, "log.cleaner.threads") == "0"
}

// findStalled marks the replicas of a compacted partition that the log cleaner should have cleaned.
func (m *model) findStalled(p *partition) {
	c := &p.topic.today
	smallest := p.smallestInSync()
	// No replica is smaller than the clean part, and the dirty part grows until it has its share. With a smallest replica of 10 GiB,
	// a min.cleanable.dirty.ratio of 0.5 and a margin of three segments of 1 GiB, a healthy replica has up to 23 GiB.
	healthy := sum(scaled(smallest, sim.WholeRatio, int64(sim.WholeRatio-c.log.MinCleanableRatio)),
		scaled(c.log.SegmentBytes, 3, int64(1)))
	for i := range p.replicas {
		r := &p.replicas[i]
		// A further quarter is tolerated. Kafka pauses the cleaning of a replica that moves between log directories, which is no stall.
		isBehind := r.movesTo == nil && (r.Bytes > sum(healthy, healthy/4) || c.leavesDirty(r.Log))
		hasNoCleaner := m.cleanerIsOff(r.dir.Broker) && r.Bytes > 0
		r.stalled = !r.orphan && (hasNoCleaner || isBehind)
	}
}

// smallestInSync returns the size of the smallest replica that has all records, or the largest possible size if there is none.
func (p *partition) smallestInSync() units.Bytes {
	smallest := units.Bytes(units.Never)
	for _, r := range p.replicas {
		// A replica that is unassigned, being copied or out of sync may lack records, so its size says nothing about compaction.
		if !r.orphan && !r.Future && !p.catchesUp(&r) {
			smallest = min(smallest, r.Bytes)
		}
	}
	return smallest
}

// leavesDirty reports whether a listed log has been due for cleaning for much longer than a cleaning takes.
func (c *config) leavesDirty(log *snapshot.Log) bool {
	if log.Cleaned == nil { // the number of segments that the log cleaner has written; only a listing shows it
		return false
	}
	const slowestCleaner = units.MiB // per second
	// A closed segment may wait for the compaction lag, four pauses of an idle log cleaner, and a slow cleaning of the whole log.
	wait := sum(c.log.MinCompactionLagMs, scaled(c.backoff, 4, int64(1)), scaled(units.Second, log.Bytes, slowestCleaner))
	var clean, dirty units.Bytes
	count := 0
	for i, s := range log.Segments[:len(log.Segments)-1] {
		if i < int(*log.Cleaned) {
			clean += s.Bytes
		} else if closed := log.Segments[i+1].Modified; closed > 0 && log.ListedAt-closed > wait {
			// This segment had rolled by the time of the last write to the next one.
			dirty = dirty + s.Bytes
			count = count + 1
		}
	}
	// Kafka cleans a log only once its dirty share exceeds min.cleanable.dirty.ratio. A single late segment is tolerated.
	return count >= 2 && dirty > scaled(clean+dirty, c.log.MinCleanableRatio, sim.WholeRatio)
}

// findOverdue measures the expired records, and finds whole segments among them. A listing shows those by their dates. A scan has
// only offsets and timestamps, and needs more expired records than a healthy log can have.
func (p *partition) findOverdue(retention units.Millis) {
	c := &p.topic.today
	interval := c.broker.RetentionCheckInterval
	if c.log.Compact {
		interval = max(interval, c.backoff) // the log cleaner applies retention to a compacted log
	} else if c.log.TieredCopy() {
		interval = sum(interval, c.uploadInterval) // a segment is deleted only after its upload
	}
	allowed := sum(retention, limit.Patience(retention, interval)) // the age at which a healthy log has deleted a segment
	// In a listing, the date of the oldest segment is its last write. Kafka does not delete a segment that is empty and active. An unassigned
	// or stalled replica keeps old segments for its own reason, which says nothing about the topic's retention.
	for _, r := range p.replicas {
		hasDatedRecords := len(r.Segments) > 0 && r.Segments[0].Bytes > 0 && r.Segments[0].Modified > 0
		if hasDatedRecords && r.isHealthy() {
			if age := r.ListedAt - r.Segments[0].Modified; age > allowed {
				p.overdue = max(p.overdue, age-retention)
			}
		}
	}
	oldest, last := p.estimate.Oldest, p.last()
	if oldest == nil || p.largest == nil { // the expired bytes need the age of the oldest record, and a healthy replica
		return
	}
	if c.log.Compact { // compaction leaves gaps in the offsets, so they do not measure bytes
		return
	}
	if ageOf(oldest) <= allowed {
		return
	}
	if last == nil { // there is only a listing, and no offsets
		p.expired = p.expiredInOldestSegment(retention)
		return
	}
	// bytesOlder returns the bytes before the last look-up that is at least some age old. All records count as equally large.
	bytesOlder := func(age units.Millis) (size units.Bytes) {
		start := max(last.Start, p.Lookups[0].Offset)
		for _, l := range p.Lookups {
			if l.Offset == snapshot.None && p.Newest != nil && p.Newest.Timestamp < l.Time { // all records are older
				l.Offset = last.End
			}
			if l.Time <= last.At-age && l.Offset != snapshot.None {
				size = scaled(p.largest.Bytes, min(l.Offset, last.End)-start, last.End-start)
			}
		}
		return size
	}
	if len(p.Lookups) == 0 {
		return
	}
	// The look-up of the retention limit was made a moment after the last reading, so it seems slightly younger than the retention.
	p.expired = bytesOlder(retention - scanDuration)
	recent := written(p.estimate.Throughput.High, allowed-retention+scanDuration)
	// Kafka deletes even the active segment once its newest record has expired, so a log that has been silent for so long is empty. The log
	// end must stand still too, because a producer that replays old timestamps also leaves an old largest timestamp.
	isSilent := p.hasNewest() && last.At-p.Newest.Timestamp > allowed && p.Readings[0].End == last.End
	shouldBeEmpty := isSilent && p.largest.Bytes > 0
	// Otherwise, one segment can be partly expired, and the recently expired records await a check. A second segment is the margin.
	// A producer that replays old timestamps writes expired records all the time, so their amount proves nothing.
	hasExpiredSegments := p.expired > sum(c.log.SegmentBytes, c.log.SegmentBytes, recent) && !p.isReplay()
	if shouldBeEmpty || hasExpiredSegments {
		p.overdue = max(p.overdue, ageOf(oldest)-retention)
	}
}

// expiredInOldestSegment returns the expired bytes in the oldest listed segment of a partition with a known age and a healthy replica.
// The records count as evenly spaced: if they are 6 to 10 days old, 3/4 are past a retention of 7 days.
func (p *partition) expiredInOldestSegment(retention units.Millis) units.Bytes {
	oldest, segments := p.estimate.Oldest, p.largest.Segments
	if len(segments) == 0 || oldest.High == units.Never { // Never: the age of the segment's first record is unknown
		return 0
	}
	return min(scaled(segments[0].Bytes, oldest.High-retention, oldest.High-oldest.Low), segments[0].Bytes)
}

// scanDuration covers the time from the last reading of a scan to its look-ups.
const scanDuration = 5 * units.Second

// isReplay reports whether a partition receives records with old timestamps. They can expire as they are written.
func (p *partition) isReplay() bool { return p.behind() > 0 }

// behind returns how old the timestamps of new records are, or 0.
func (p *partition) behind() units.Millis {
	if last := p.last(); last != nil && p.hasNewest() && last.End > p.Readings[0].End {
		if age := p.Readings[0].At - p.Newest.Timestamp; age > units.Minute {
			return age
		}
	}
	return 0
}

// uploadDuration is the time that is allowed for an upload itself.
const uploadDuration = 30 * units.Second

// findNotUploaded finds closed segments that wait for their upload. They, and not retention, explain an overdue segment.
func (m *model) findNotUploaded(p *partition) {
	c, last := &p.topic.today, p.last()
	if p.largest == nil {
		return
	}
	if last == nil { // a listing does not show which segments are uploaded, so with an overdue one, the whole log may be waiting
		if p.overdue > 0 {
			p.notUploaded, p.overdue = p.largest.Bytes, 0
		}
		return
	}
	// Without the local start offset, offsets cannot be turned into local bytes. A missing LastTiered means that nothing was uploaded, but
	// only if the broker's version can report it.
	if p.LocalStart == nil || p.LastTiered == nil && c.version < lastTieredSince {
		return
	}
	next := *p.LocalStart // the first offset that is not uploaded
	if p.LastTiered != nil {
		next = max(next, *p.LastTiered+1)
	}
	waiting := scaled(p.largest.Bytes, last.End-next, last.End-*p.LocalStart) // the share of the local offsets, in bytes
	// remote.copy.lag.ms and remote.copy.lag.bytes delay uploads on purpose, but Kafka uploads at once if either is 0.
	delay, lag := c.log.CopyLag()
	if delay == 0 || lag == 0 {
		delay, lag = 0, 0
	}
	// A healthy log has its active segment, one that is being uploaded, and the writes of two runs of the upload task.
	allowed := sum(c.log.SegmentBytes, c.log.SegmentBytes, max(lag, 0),
		written(p.estimate.Throughput.High, sum(max(delay, 0), c.uploadInterval, c.uploadInterval, uploadDuration)))
	// Only a throughput turns a delay into bytes. Without one, allowed lacks the segments that wait on purpose, and they would be reported.
	if waiting > allowed && (delay == 0 || p.estimate.Throughput.High > 0) {
		p.notUploaded, p.overdue = waiting, 0
	}
}

// lastTieredSince is the first version that reports the last offset in remote storage.
const lastTieredSince units.Version = 3_09_00

// rollsLate reports whether a quarter of a topic is past retention because its segments span over twice the retention time.
func (t *topic) rollsLate() bool {
	return t.rollsLateWith(func(p *partition) units.Bytes { return p.expired })
}

// rollsLateWith is [topic.rollsLate] for some measure of the expired bytes in a partition with a healthy replica.
func (t *topic) rollsLateWith(expired func(*partition) units.Bytes) bool {
	c := &t.today
	retention, _ := c.localTime()
	var late, all units.Bytes
	for i := range t.partitions {
		p := &t.partitions[i]
		hasOverdueSegments := p.blocked() || p.pending > 0
		if hasOverdueSegments || p.expiresOnArrival || p.skipsRetention() { // each explains old records without a late roll
			return false
		}
		if p.largest == nil {
			continue
		}
		all += p.largest.Bytes
		if expired(p) == 0 || p.isReplay() { // replayed records are old when they are written
			continue
		}
		// A segment spans the time until it rolls by age or by size. The oldest one may be from an earlier config: its newest record has
		// not expired, so with a retention of 1 day, a record of 5 days shows a span of about 4 days.
		span := min(c.log.SegmentMs, timeToWrite(c.log.SegmentBytes, p.estimate.Throughput.High))
		span = max(span, ageOf(p.estimate.Oldest)-retention-limit.Patience(retention, c.broker.RetentionCheckInterval))
		if span > sum(retention, retention) {
			late += expired(p)
		}
	}
	return late > all/4
}

// isUnlimited reports whether a topic is written to and nothing ever removes its records.
func (t *topic) isUnlimited() bool {
	c := &t.today
	if !c.policyKnown || !t.KnowsConfig("retention.ms") {
		return false
	}
	limited := c.log.Delete && (c.log.RetentionMs >= 0 || c.log.RetentionBytes >= 0)
	// A purged topic is one whose records an application deletes, as Kafka Streams does.
	if limited || c.log.Compact || t.estimate.IsPurged() {
		return false
	}
	// Other rules may limit unmodeled storage, and __remote_log_metadata is unlimited by default.
	return !t.isIdle() && t.estimate.Unmodeled == "" && t.Name != core.MetadataTopicName
}

// isIdle reports whether the throughput, the sizes or the offsets of a topic show that nothing is written to it.
func (t *topic) isIdle() bool {
	e := t.estimate
	receivesNoBytes := e.Throughput.Known() && e.Throughput.Mean == 0
	isEmpty := t.logs > 0 && t.bytes == 0
	receivesNoRecords := e.Records.Known() && e.Records.Mean == 0 && e.AtLeast == 0 // AtLeast: the bytes of the measured partitions
	return receivesNoBytes || isEmpty || receivesNoRecords
}
