package sim

import "slices"

// log is one replica's log: Kafka's UnifiedLog with the files of its directory. It holds the state and applies
// operations. [Simulation] schedules them.
type log struct {
	config  LogConfig
	broker  BrokerConfig
	version Version
	epoch   Millis // wall clock at time 0
	now     Millis

	segments   segments // empty only once the directory of a deleted topic is removed
	logStart   Offset
	localStart Offset
	logEnd     Offset

	highWatermark Offset
	held          bool   // the high watermark does not follow the log end
	copied        Offset // highest offset in remote storage, or −1

	epochStart Offset // start offset of the only leader epoch entry
	hasEpoch   bool
	epochFile  Bytes // length of leader-epoch-checkpoint

	producers producerState
	deleted   deque[deletedFiles] // in order of removal
	replaced  []Offset            // base offsets of recreated segments, whose earlier files may still be pending deletion
	alone     int                 // snapshots pending deletion whose segment files are already removed
	armed     Millis              // when the running retention check was scheduled
	cleaner   *logCleaner         // nil if no log cleaner runs
	gone      bool                // the topic's directory is being or was deleted

	random uint64 // state of the jitter's random number generator
	events []Event

	closedSum byteTotals // totals of all segments except the active one
	waitSum   byteTotals // totals of the files pending deletion
}

// byteTotals holds the size of a set of segments, for each way of counting; see [Usage].
type byteTotals struct{ log, apparent, allocated, index Bytes }

// add adds a segment to the totals, or subtracts it if sign is −1. A file that does not exist has the length −1, and counts as 0.
func (s *byteTotals) add(g *segment, sign Bytes) {
	s.log += sign * g.size
	s.apparent += sign * g.apparent()
	s.allocated += sign * g.allocated()
	s.index += sign * (max(g.indexFile(), 0) + max(g.timesFile(), 0) + max(g.txn, 0))
}

// newLog returns the log of a partition that was just created on a running broker.
func newLog(p Plan) *log {
	l := &log{
		config: p.Log, broker: p.Broker, version: p.Version, epoch: p.Epoch,
		copied: -1, random: p.Seed, cleaner: newLogCleaner(p.Cleaner),
	}
	l.beginEpoch(0)
	l.segments.back.items = make([]segment, 0, 1) // a survey continues in the memory of the last one
	s := l.addSegment(0)
	s.hasIndex, s.hasTimes = true, true // unlike a segment after a roll, a new log's first segment has its index files at once
	l.producers.init()
	return l
}

// clone returns a deep copy.
func (l *log) clone() *log {
	c := *l
	c.segments = l.segments.clone()
	c.deleted = l.deleted.clone()
	c.producers = l.producers.clone()
	c.replaced = slices.Clone(l.replaced)
	c.cleaner = l.cleaner.clone()
	c.events = nil
	return &c
}

// addSegment creates an empty active segment that has only its .log file.
//
// Kafka: LogSegment.open.
func (l *log) addSegment(base Offset) *segment {
	s := l.segments.extend()
	l.initSegment(s, base)
	s.jitter = l.drawJitter()
	return s
}

// initSegment makes s an empty segment with the current settings.
func (l *log) initSegment(s *segment, base Offset) {
	*s = segment{
		base: base, firstTs: NoTimestamp, batchTs: NoTimestamp, maxTs: NoTimestamp, lastTime: NoTimestamp,
		created: l.now, mtime: l.now, firstAt: l.now,
		interval: l.config.IndexIntervalBytes, capacity: l.config.SegmentIndexBytes, txn: noFile, snapshot: noFile,
	}
	if l.config.Preallocate {
		s.prealloc = l.config.SegmentBytes
	}
}

// drawJitter returns by how much the next segment rolls before segment.ms: uniformly from 0 to
// segment.jitter.ms, capped at segment.ms. Kafka's random numbers cannot be reproduced, so only the
// distribution matches.
//
// Kafka: LogConfig.randomSegmentJitter.
func (l *log) drawJitter() Millis {
	limit := min(l.config.SegmentJitterMs, l.config.SegmentMs)
	if limit <= 0 {
		return 0
	}
	// splitmix64
	l.random += jitterStep
	z := l.random
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	z ^= z >> 31
	return Millis(z>>33) % limit // 31 bits, as Kafka draws a non-negative int
}

// jitterStep is what splitmix64 adds to its state per draw, so that n draws can be skipped with one multiplication.
const jitterStep = 0x9e3779b97f4a7c15

// skipJitter skips n draws. Without jitter, drawJitter leaves the generator as it is.
func (l *log) skipJitter(n int64) {
	if min(l.config.SegmentJitterMs, l.config.SegmentMs) > 0 {
		l.random += jitterStep * uint64(n)
	}
}

// active returns the active segment.
func (l *log) active() *segment { return l.segments.last() }

// size returns the log size as Kafka counts it: the bytes of the batches in live segments.
//
// Kafka: UnifiedLog.size; kafka-log-dirs prints it.
func (l *log) size() Bytes {
	if l.segments.len() == 0 {
		return 0 // the topic was deleted, and its directory removed
	}
	return l.closedSum.log + l.active().size
}

// follow moves the high watermark to the log end, unless it is held.
func (l *log) follow() {
	if !l.held {
		l.highWatermark = l.logEnd
	}
}

// event records an event.
func (l *log) event(kind EventKind, base Offset, reason Reason) {
	n := len(l.events)
	if n == cap(l.events) {
		l.events = slices.Grow(l.events, 1)
	}
	l.events = l.events[:n+1]
	e := &l.events[n] // writing it in place is faster than copying it
	e.At, e.Kind, e.Base, e.Reason = l.now, kind, base, reason
}

// epochFileText is the length of leader-epoch-checkpoint, "0\n1\n0 <start>\n", without the digits of the offset.
const epochFileText Bytes = 7

// beginEpoch sets the only entry of leader-epoch-checkpoint, "0 <start>". The file has a version, a count and that
// entry.
//
// Kafka: LeaderEpochCheckpointFile.
func (l *log) beginEpoch(start Offset) {
	l.hasEpoch, l.epochStart = true, start
	l.epochFile = epochFileText + digits(start)
}

// dropEpoch removes the entry from leader-epoch-checkpoint.
func (l *log) dropEpoch() {
	l.hasEpoch = false
	l.epochFile = Bytes(len("0\n0\n"))
}

// digits returns the number of decimal digits of o ≥ 0.
func digits(o Offset) Bytes {
	n := 1
	for n < len(powers) && o >= powers[n] {
		n++
	}
	return Bytes(n)
}

// powers are the powers of ten, from 1.
var powers = func() (all [19]Offset) {
	p := Offset(1)
	for i := range all {
		all[i] = p
		p *= 10
	}
	return all
}()

// metadataFile is the length of partition.metadata: a version and the topic id.
//
// Kafka: PartitionMetadataFile.
const metadataFile Bytes = 43

// smallFileBlocks is what leader-epoch-checkpoint and partition.metadata allocate: one block each.
const smallFileBlocks = 2 * blockSize

// startAt raises the log start offset, and with it the start of the leader epoch.
//
// Kafka: UnifiedLog.updateLogStartOffset, LeaderEpochFileCache.truncateFromStartAsyncFlush,
// ProducerStateManager.onLogStartOffsetIncremented.
func (l *log) startAt(o Offset) {
	if o <= l.logStart {
		return // the log start offset never moves back
	}
	l.logStart = o
	l.localStart = max(l.localStart, o)
	if l.hasEpoch && o > l.epochStart {
		l.beginEpoch(o)
	}
	l.producers.mapEnd = max(l.producers.mapEnd, o)
	if newest := l.newestSnapshot(); newest >= 0 {
		l.producers.lastSnap = newest
	} else {
		l.producers.lastSnap = o // a log without snapshots takes none at or below its start
	}
}
