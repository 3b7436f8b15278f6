package sim

// expired reports whether a retention rule deletes a segment. next is the following segment, or nil
// for the active one.
type expired func(s, next *segment) bool

// deletable returns how many of the oldest segments a rule deletes. They must be below the high
// watermark, so that the log start offset never passes it. breached is true if the caller must roll the active
// segment of a tiered log, because the rule has reached it.
//
// Kafka: UnifiedLog.deletableSegments, isSegmentEligibleForDeletion.
func (l *log) deletable(rule expired) (n int, breached bool) {
	count := l.segments.len()
	for n < count {
		s := l.segments.at(n)
		var next *segment
		upper := l.logEnd // the offset after the segment
		if n+1 < count {
			next = l.segments.at(n + 1)
			upper = next.base
		}
		if l.highWatermark < upper || !rule(s, next) {
			return n, breached // a segment that stays protects all later ones, however old they are
		}
		if next == nil && (s.empty() || l.config.KeepsActive) {
			return n, breached // an empty active segment is never deleted
		}
		if l.config.RemoteStorage && next == nil && l.version >= V3_7 {
			// From 3.7 on, Kafka rolls the expired active segment, because only closed segments are uploaded, and only uploaded
			// ones deleted. It does so even with remote.log.copy.disable.
			breached = true
		}
		if l.config.TieredCopy() {
			// The local copy stays until it is uploaded, unless the log start offset has passed it. Kafka's upper > 0 keeps
			// an empty log from counting as uploaded. It is always true here, because an empty log has returned above.
			uploaded := upper > 0 && upper-1 <= l.copied // l.copied is the last uploaded offset, or −1 for none
			belowLogStart := next != nil && l.logStart >= next.base
			if !uploaded && !belowLogStart {
				return n, breached
			}
		}
		n++
	}
	return n, breached
}

// retain is the broker's retention check. It leaves compacted logs to the cleaner.
//
// Kafka: LogManager.cleanupLogs.
func (l *log) retain() {
	if !l.config.Compact {
		l.deleteOldSegments()
	}
}

// deleteOldSegments deletes segments by log start offset, then by size, then by time. Versions
// before 3.0 use the reverse order, which deletes the same segments for other reasons.
//
// If cleanup.policy does not include delete, size and time apply only to the local copies of
// uploaded segments.
//
// Kafka: UnifiedLog.deleteOldSegments.
func (l *log) deleteOldSegments() {
	policy := l.config.Delete || l.config.TieredCopy()
	if policy && l.version < V3_0 {
		l.retainTime()
		l.retainSize()
		l.retainFromStart()
		return
	}
	l.retainFromStart()
	if policy {
		l.retainSize()
		l.retainTime()
	}
}

// retainFromStart deletes the segments that lie wholly below the log start offset, as after deleteRecords. For a tiered
// log, that is the local log start offset.
//
// Kafka: UnifiedLog.deleteLogStartOffsetBreachedSegments.
func (l *log) retainFromStart() {
	start := l.logStart
	if l.config.RemoteStorage {
		start = l.localStart
	}
	if l.segments.len() < 2 || l.segments.at(1).base > start {
		return // a shortcut for the usual case, in which the oldest segment stays
	}
	l.retainBy(ByLogStart, ByLogStart, func(_, next *segment) bool { return next != nil && next.base <= start })
}

// retainSize deletes the oldest segments as long as the rest is at least the size limit. With a limit of 10 GiB and segments
// of 1 GiB, a log of 10.9 GiB loses none, and a log of 11 GiB loses one.
//
// Kafka: UnifiedLog.deleteRetentionSizeBreachedSegments.
func (l *log) retainSize() {
	_, limit := l.config.localRetention()
	excess := l.size() - limit
	if limit < 0 || excess < 0 || excess < l.segments.at(0).size {
		return // there is no limit, or the oldest segment does not fit in the excess
	}
	reason := BySize
	if l.config.TieredCopy() {
		reason = ByLocalSize
	}
	l.retainBy(reason, reason, func(s, _ *segment) bool {
		if excess < s.size {
			return false
		}
		excess -= s.size
		return true
	})
}

// retainTime deletes the oldest segments whose newest record is older than the time limit. A negative limit means none.
//
// Kafka: UnifiedLog.deleteRetentionMsBreachedSegments, LogSegment.largestTimestamp.
func (l *log) retainTime() {
	limit, _ := l.config.localRetention()
	if limit < 0 {
		return
	}
	if s := l.segments.at(0); l.segments.len() > 1 && !l.overdue(s, limit) {
		// A shortcut for the usual case. It does not apply to the active segment, whose time index the rule below may create.
		return
	}
	byTime, byMtime := ByTime, ByMtime
	if l.config.TieredCopy() {
		byTime, byMtime = ByLocalTime, ByLocalMtime
	}
	l.retainBy(byTime, byMtime, func(s, _ *segment) bool {
		s.hasTimes = true // reading its largest timestamp makes Kafka open the time index
		return l.overdue(s, limit)
	})
}

// overdue reports whether the segment's newest record is older than limit. Without timestamps, it uses the file's
// modification time.
func (l *log) overdue(s *segment, limit Millis) bool {
	if s.maxTs >= 0 {
		return l.epoch+l.now-s.maxTs > limit
	}
	return l.now-s.mtime > limit
}

// retainBy deletes the segments that a rule selects. Segments without timestamps get the reason
// withoutTime.
//
// Kafka: UnifiedLog.deleteSegments.
func (l *log) retainBy(reason, withoutTime Reason, rule expired) {
	n, breached := l.deletable(rule)
	if breached || n == l.segments.len() {
		// A log always has an active segment, so Kafka rolls before it deletes them all. It also rolls the expired
		// active segment of a tiered log, because only closed segments are uploaded.
		l.roll(l.logEnd, ByRetention)
	}
	if n == 0 {
		return // nothing is deleted, so the start offsets stay
	}
	for i := range n {
		s := l.segments.at(i)
		why := reason
		if s.maxTs < 0 { // it has no timestamps, and expired by its file's modification time
			why = withoutTime
		}
		l.closedSum.add(s, -1)
		l.wait(s, s.snapshot) // its files stay on disk for file.delete.delay.ms
		l.event(Delete, s.base, why)
	}
	if l.cleaner != nil {
		l.forgetOldest(n)
	}
	l.segments.popFront(n)
	start := l.segments.at(0).base
	if l.config.TieredCopy() {
		l.localStart = max(l.localStart, start) // the records can still be read from remote storage
	} else {
		l.startAt(start)
	}
}

// deleteRecords moves the log start offset to o, which must not be above the high watermark. The next retention check
// deletes the segments below it.
//
// Kafka: UnifiedLog.maybeIncrementLogStartOffset.
func (l *log) deleteRecords(o Offset) {
	if o > l.highWatermark {
		l.event(Reject, o, OffsetOutOfRange)
		return
	}
	l.startAt(o)
}
