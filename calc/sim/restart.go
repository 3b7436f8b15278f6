package sim

import "fmt"

// stop shuts the broker down cleanly. It trims the active segment's files and takes a producer snapshot.
//
// Kafka: UnifiedLog.close, ProducerStateManager.takeSnapshot.
func (l *log) stop() {
	l.producers.takeStray()
	l.active().close(l.now)
	if l.cleaner != nil {
		l.cleaner.files.closeAll()
	}
	l.event(Stop, -1, Clean)
}

// start reloads the log at the current time.
//
// Kafka: LogLoader.load, UnifiedLog.rebuildProducerState.
func (l *log) start() error {
	l.event(Start, -1, Clean)
	l.remove(ByStart) // Kafka removes all .deleted files when it loads a log
	l.replaced = nil  // so no files of a replaced empty segment wait any longer
	if l.cleaner != nil {
		l.cleaner.restart(l.now) // it tries an uncleanable log again, and its passes count from now
	}
	// Kafka creates new segment objects, which draw their jitter again and read the first batch's timestamp from the file.
	for i := range l.segments.len() {
		s := l.segments.at(i)
		s.created, s.firstTs = l.now, s.batchTs
		s.jitter = l.drawJitter()
	}
	// The active segment is reopened with the current settings, and counts the bytes to its next index entry from 0.
	s := l.active()
	s.closed = false
	s.hasIndex, s.hasTimes = true, true
	s.acc = 0
	s.interval, s.capacity = l.config.IndexIntervalBytes, l.config.SegmentIndexBytes
	// Kafka resizes its indexes to segment.index.bytes, and throws if that was lowered below their entries.
	offsetsFit := Bytes(s.entries)*OffsetIndexEntry <= s.capacity/OffsetIndexEntry*OffsetIndexEntry
	timesFit := Bytes(s.times)*TimeIndexEntry <= s.capacity/TimeIndexEntry*TimeIndexEntry
	if !offsetsFit || !timesFit {
		return failure{fmt.Sprintf("the broker does not start, because segment.index.bytes=%d is smaller than the "+
			"indexes of active segment %d (%d and %d bytes)", s.capacity, s.base, Bytes(s.entries)*OffsetIndexEntry, Bytes(s.times)*TimeIndexEntry)}
	}
	if l.epochStart >= l.logEnd {
		l.dropEpoch() // Kafka drops a leader epoch without records, as that of an empty log
	}
	l.loadProducers()
	l.follow()
	return nil
}

// loadProducers rebuilds the producer state from the snapshots on disk.
//
// Kafka: ProducerStateManager.removeStraySnapshots, truncateAndReload, loadFromSnapshot; UnifiedLog.rebuildProducerState.
func (l *log) loadProducers() {
	p := &l.producers
	segments := l.segments.all()
	base := l.active().base

	// A stray snapshot has no segment with its offset. Kafka keeps only the newest, which a clean stop takes at the log end.
	// If that lies below the active segment's base offset, the log has rolled since, and Kafka deletes it too.
	kept := p.strays[:0]
	if n := len(p.strays); n > 0 {
		newest := p.strays[0]
		for _, s := range p.strays[1:] {
			if s.at > newest.at {
				newest = s
			}
		}
		if newest.at >= base {
			kept = append(kept, newest)
		}
	}
	p.strays = kept

	if !l.anySnapshot() {
		// Kafka assumes that the log was written by a release without snapshots, and skips the scan. It writes empty
		// snapshots at the base offsets of the last two segments, and at the log end.
		p.forget()
		p.mapEnd, p.lastSnap = 0, 0
		if n := len(segments); n > 1 {
			l.takeAt(segments[n-2].base)
		}
		l.takeAt(base)
		l.takeAt(l.logEnd)
		return
	}

	// Kafka deletes the snapshots at or below the log start offset, and those beyond the log end. Only a truncation, which
	// is not simulated, would leave one there.
	for i := range segments {
		if s := &segments[i]; s.snapshot != noFile && (s.base <= l.logStart || s.base > l.logEnd) {
			l.resize(s, func() { s.snapshot = noFile })
		}
	}
	kept = p.strays[:0]
	for _, s := range p.strays {
		if s.at > l.logStart && s.at <= l.logEnd {
			kept = append(kept, s)
		}
	}
	p.strays = kept
	if l.logEnd != 0 { // a log that was never written has no state to reload
		if newest := l.newestSnapshot(); newest >= 0 {
			// The state of a clean stop: the newest snapshot covers the log's end.
			p.lastSnap, p.mapEnd = newest, newest
			p.expire(l.epoch+l.now, l.broker.ProducerExpiration)
		} else {
			// No snapshot is left, as when retention has deleted every record. The producers are lost.
			p.forget()
			p.lastSnap, p.mapEnd = l.logStart, l.logStart
		}
	}
	l.takeAt(l.logEnd)
}

// takeAt takes a snapshot at an offset if the last one is older, and assigns it to the segment that begins there.
func (l *log) takeAt(o Offset) {
	l.producers.mapEnd = o
	size := l.producers.take()
	if size == noFile {
		return // the last snapshot already covers the offset
	}
	segments := l.segments.all()
	for i := range segments {
		if s := &segments[i]; s.base == o {
			l.resize(s, func() { s.snapshot = size })
			return
		}
	}
	l.producers.strays = append(l.producers.strays, snapshot{o, size})
}

// resize applies a change to a segment's files and updates the totals.
func (l *log) resize(s *segment, change func()) {
	closed := s != l.active() // the running totals leave out the active segment
	if closed {
		l.closedSum.add(s, -1)
	}
	change()
	if closed {
		l.closedSum.add(s, 1)
	}
}

// anySnapshot reports whether there is a snapshot file.
func (l *log) anySnapshot() bool { return l.newestSnapshot() >= 0 }

// newestSnapshot returns the offset of the newest snapshot, or −1.
func (l *log) newestSnapshot() Offset {
	newest := Offset(-1)
	for _, s := range l.producers.strays {
		newest = max(newest, s.at)
	}
	for i := l.segments.len() - 1; i >= 0; i-- {
		if s := l.segments.at(i); s.snapshot != noFile {
			return max(newest, s.base)
		}
	}
	return newest
}
