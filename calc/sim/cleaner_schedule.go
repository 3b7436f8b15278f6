package sim

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// The cleaner thread wakes every log.cleaner.backoff.ms and makes a pass: rounds of cleaning and
// deleting, until a round cleans nothing. A cleaning takes no time, but see [log.removedWhileCleaning].
// Passes that would do nothing are skipped, so the cost of a simulation does not depend on the backoff.
//
// Kafka: LogCleaner.CleanerThread.doWork, cleanFilthiestLog.

// nextPass returns the time of the next pass that may clean or delete something.
func (s *Simulation) nextPass() Millis {
	l, c := s.log, s.log.cleaner
	if !l.config.Compact || c.uncleanable {
		return Never
	}
	ready := min(l.cleaningReady(), s.deletionReady())
	if ready == Never {
		return Never
	}
	// Passes are due every backoff after the cleaner started, and those up to c.passed are over. With a start at 0 and a
	// backoff of 15 s, a log that is ready at 40 s is cleaned at 45 s.
	wait := max(ready, l.now, c.passed+1, c.started+1) - c.started
	passes := intmath.MulDivUp(int64(wait), 1, int64(c.config.Backoff))
	return intmath.Add(c.started, Millis(intmath.MulDiv(passes, int64(c.config.Backoff), 1)))
}

// cleaningReady returns a time before which the log is not cleaned, unless a segment rolls or a step changes something.
func (l *log) cleaningReady() Millis {
	if l.reasonToClean() != "" {
		return 0
	}
	d, ready := &l.cleaner.dirty, Never
	if d.cleanable > 0 { // the dirty ratio is too low, but max.compaction.lag.ms can force a cleaning
		ready = l.overdueAt(d)
	}
	// Segment d.limit is the first that may not be cleaned. If it has rolled and is below the high watermark, it only waits
	// for min.compaction.lag.ms, and then raises the dirty ratio.
	if d.limit+1 < l.segments.len() && l.segments.at(d.limit+1).base <= l.highWatermark {
		ready = min(ready, l.cleanableAt(l.segments.at(d.limit)))
	}
	return ready
}

// deletionReady returns a time before which the cleaner deletes no segment, unless a segment rolls or a step changes
// something. Segments are deleted from the front, so only the oldest matters. 0 means that the next pass must look.
func (s *Simulation) deletionReady() Millis {
	l := s.log
	oldest := l.segments.at(0)
	alone := l.segments.len() == 1
	upper := l.logEnd // the offset after the oldest segment
	if !alone {
		upper = l.segments.at(1).base
	}
	ms, bytes := l.config.RetentionMs, l.config.RetentionBytes
	switch {
	case l.highWatermark < upper:
		return Never // Kafka deletes only segments that are wholly below the high watermark
	case !alone && upper <= l.logStart:
		return 0 // a segment below the log start offset is deleted under any cleanup.policy, unless it is the active one
	case !l.config.Delete || (ms < 0 && bytes < 0):
		return Never // no retention limit applies
	case ms >= 0 && !oldest.hasTimes:
		return 0 // retention.ms makes the pass read the segment's age, which creates its time index and changes the disk usage
	case alone && oldest.empty():
		return s.nextStep() // an empty active segment is never deleted
	}
	ready := Never
	if ms >= 0 {
		// The limit is strict: with retention.ms=1000, a timestamp of 0 expires at 1001.
		ready = intmath.Add(l.newest(oldest)-l.epoch+1, ms)
		if alone && oldest.maxTs < 0 && slices.ContainsFunc(s.runs, func(f appendRun) bool { return !f.stamps.absent }) {
			// The segment has no timestamp yet, and ages by modification time. It is the active one, so a run with timestamps
			// may append an old one, which expires it at once. If it had a timestamp, appends could only delay its expiry.
			ready = min(ready, s.nextStep())
		}
	}
	if bytes >= 0 {
		// The oldest segment is deleted once the others alone reach retention.bytes.
		missing := intmath.Add(bytes, oldest.size) - l.size()
		if missing <= 0 {
			return 0
		}
		if !alone { // otherwise appends go to the oldest segment itself, until it rolls
			ready = min(ready, s.earliestAppendOf(missing))
		}
	}
	return ready
}

// runCleaner runs one round of a pass. A round that cleans takes two calls, so that the caller sees
// both copies of the log before anything is deleted.
func (s *Simulation) runCleaner(at Millis) {
	l, c := s.log, s.log.cleaner
	l.now, s.turn = max(l.now, at), TaskTurn
	if !c.midRound {
		if reason := l.reasonToClean(); reason != "" {
			l.clean(reason)
			s.turn, c.midRound = CleaningTurn, true
			return
		}
		c.passed = l.now // a round that cleans nothing ends the pass
	}
	c.midRound = false
	if !c.uncleanable { // after a failed cleaning, the cleaner does not apply retention to the log either
		l.deleteOldSegments()
	}
	l.remove("")
}

// restart resets what the cleaner keeps in memory, and removes its .cleaned files. The checkpoint
// is on disk, and stays.
//
// Kafka: LogLoader.removeTempFilesAndCollectSwapFiles, LogCleanerManager.allCleanerCheckpoints.
func (c *logCleaner) restart(now Millis) {
	c.started = now
	c.uncleanable = false
	c.hasUnswapped = false
}
