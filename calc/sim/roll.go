package sim

import (
	"math/bits"
)

// rollCause is the set of conditions that make Kafka roll, one bit each, in the order in which Kafka tests them.
type rollCause uint8

const (
	fullSegment rollCause = 1 << iota
	oldSegment
	fullIndex
	fullTimes
	farOffset
)

//text:no
var rollNames = [...]Reason{
	"segment.bytes", "segment.ms", "segment.index.bytes (offset)", "segment.index.bytes (time)", "offset overflow",
}

// rollReasons holds the text of every set of causes.
var rollReasons = func() (all [32]Reason) {
	for set := range all {
		for s := set; s != 0; s &= s - 1 { // each round clears the lowest bit
			if all[set] != "" {
				all[set] += " + "
			}
			all[set] += rollNames[bits.TrailingZeros(uint(s))]
		}
	}
	return all
}()

// timeWaitedForRoll returns the segment's age as segment.ms counts it: in record time since its first batch or, if that
// has no timestamp, in clock time since its creation.
//
// Kafka: LogSegment.timeWaitedForRoll.
func (s *segment) timeWaitedForRoll(now, timestamp Millis) Millis {
	if !s.empty() && s.firstTs >= 0 {
		return timestamp - s.firstTs
	}
	return now - s.created
}

// rollCauses returns the reasons to roll before an append with the given size, largest timestamp and last offset. Zero
// means that the log does not roll.
//
// Kafka: LogSegment.shouldRoll.
func (l *log) rollCauses(bytes Bytes, timestamp Millis, last Offset) rollCause {
	s := l.active()
	var cause rollCause
	if s.size > l.config.SegmentBytes-bytes {
		cause |= fullSegment
	}
	if s.indexFull() {
		cause |= fullIndex
	}
	if s.timesFull() {
		cause |= fullTimes
	}
	if last-s.base > MaxRelativeOffset {
		cause |= farOffset
	}
	// In a compacted log, max.compaction.lag.ms also limits the segment's age. The traces recorded from Kafka report that
	// limit only if nothing else rolls the segment, and the reasons here must match theirs.
	limit := l.config.SegmentMs
	if cause == 0 {
		limit = l.config.MaxSegmentMs()
	}
	// Kafka never rolls an empty segment by time, however long ago it was created.
	if !s.empty() && s.timeWaitedForRoll(l.now, timestamp) > limit-s.jitter {
		cause |= oldSegment
	}
	return cause
}

// roll closes the active segment and creates a new one at base. If the active segment is empty and has that base
// offset, it is deleted and recreated.
//
// Kafka: LocalLog.roll, UnifiedLog.roll.
func (l *log) roll(base Offset, reason Reason) {
	s := l.active()
	if s.empty() && s.base == base {
		// The snapshot with this base offset stays, and passes to the new segment. Only the other files are renamed to .deleted.
		old := *s
		snapshot := s.snapshot
		old.snapshot = noFile
		l.segments.dropLast()
		l.wait(&old, noFile)
		next := l.addSegment(base)
		next.snapshot = snapshot
		l.replaced = append(l.replaced, base)
		l.event(Replace, base, reason)
		return
	}
	s.close(l.now)
	l.closedSum.add(s, 1)
	snapshot := l.producers.snapshotAt(base)
	l.addSegment(base).snapshot = snapshot
	l.event(Roll, base, reason)
}
