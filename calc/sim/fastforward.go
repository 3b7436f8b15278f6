package sim

import "github.com/partsize/partsize/calc/internal/base/intmath"

// fastForward simulates a log in its [steadyState] up to the time stop, records the statistics, and
// reports whether it did anything. It covers one uniform run, retention by time and by size, and the
// removal of files. It returns before anything else, which [runner.step] then handles: a step of the
// plan, an expiring producer, a roll for another reason than size, the first deletion, or a check
// that reaches the active segment. If cut is true, it also makes the appends between the last task and stop.
//
// It jumps from one retention check, removal or bucket end to the next, however many segments fill
// in between. Disk usage only grows between two of them, so the rolls need not be visited.
//
// The [steadyState] numbers the equal segments that the run fills: firstOnDisk is the oldest that has files, firstLive the
// oldest that is not deleted, and active the newest. A call is one append of one batch. Calls are num/den milliseconds apart,
// and full of them fill a segment. Older segments of another size are off the pattern, and only stepping deletes them.
//
// The rules of [log.roll], [log.retain], [log.wait] and [log.remove] are repeated here, which is 13 times faster than
// stepping. Function calls are expensive in WebAssembly, and stepping makes about sixty per segment. So the common path
// makes few, and leaves rare work to methods that are not inlined.
//
// If you change one of those rules, change it here too, or make canFastForward decline it. The same goes for [outline].
// TestFastForwardChangesNothing compares the result with stepping.
func (r *runner) fastForward(stop Millis, cut bool) bool {
	w, s := &r.steadyState, r.sim
	stop = min(stop, intmath.Add(r.t.plan.Until, 1))
	if s.more {
		stop = min(stop, s.ahead.At) // the next step of the plan may change anything
	}
	if stop <= s.log.now || !w.enter(r, stop) {
		return false // no time is left, or the log is not in a steady state
	}
	// w.halt is the first event that the steady state cannot describe, and r.mark the time of the next checkpoint.
	f := forwarder{
		r: r, w: w, bucket: &r.t.envelope[len(r.t.envelope)-1], stop: stop, end: Never, halt: min(w.halt, stop, r.mark),
		expiry: s.tasks.expiry.at, removal: w.groups.at(0).due,
	}
	if cut {
		// The loop must visit the instant stop itself to make the appends before it, unless the state ends earlier.
		// It does not halt at r.mark, so a checkpoint that is due meanwhile is considered afterwards.
		f.end = stop
		f.halt = w.halt
		if w.halt >= stop {
			f.halt = intmath.Add(stop, 1)
		}
	}

	// Find the first retention check that may delete something.
	retention := &s.tasks.retention
	scheduled := *retention
	s.skipRetention()
	f.check, f.period = retention.at, retention.period
	if scheduled.at > min(f.removal, f.expiry, w.halt) {
		// Another task precedes the check. Stepping skips checks only once one is the next task, so the scheduler must
		// keep this check, in case the fast-forward ends before it.
		*retention = scheduled
	}
	f.scheduledAt, f.armed = retention.at, retention.armed
	f.run()
	if !f.acted && w.done == w.was.done {
		return false // no task ran and nothing was appended, so there is nothing to write back
	}
	retention.at, retention.armed = f.scheduledAt, f.armed
	w.leave(r)
	return true
}

// leap fast-forwards if that is faster than stepping. Segments from an earlier run are deleted by stepping, so until they
// are gone, it only pays to skip the rolls before the next task, and only if there are several.
func (r *runner) leap() bool {
	const fewestRolls = 4
	s, l := r.sim, r.sim.log
	if len(s.runs) != 1 || s.runs[0].uniform.base < 0 {
		return false // no uniform run fills the active segment
	}
	if s.remote != nil || l.cleaner != nil || l.segments.len() < 2 {
		return false // a shortcut: canFastForward declines these too
	}
	e := &s.runs[0].uniform
	skipsIdleChecks := l.config.RetentionBytes < 0 || s.skipsBySize
	if skipsIdleChecks && l.segments.at(0).base < e.since {
		// The oldest segment precedes the run's equal ones. Idle checks are skipped, so the next task may well delete it,
		// which ends a fast-forward. e.ends is the end of the run, and e.lasts the time in which a segment fills.
		// A step of the plan would end the fast-forward before those rolls. Where every check runs, most delete nothing, so
		// an ordinary fast-forward gets further. These conditions affect only the speed.
		task, _ := s.Due()
		task = min(task, e.ends)
		severalRolls := (task-l.now)/fewestRolls >= e.lasts
		stepComesFirst := s.more && s.ahead.At < task
		return severalRolls && !stepComesFirst && r.fastForward(task, true)
	}
	return r.fastForward(Never, false)
}

// forwarder is the state of one call of [runner.fastForward].
type forwarder struct {
	r      *runner
	w      *steadyState
	bucket *Bucket // the last of the envelope

	stop, halt Millis // the caller's limit, and the time from which nothing is simulated; see [runner.passMark]
	end        Millis // appends are made up to this time; Never unless the caller cuts there

	check, period   Millis // the next retention check that may delete something, and their interval
	expiry, removal Millis // the next producer expiry check, and the next removal of files

	scheduledAt, armed Millis // the retention task as the scheduler has it
	acted              bool   // a task ran or a bucket ended
}

// run handles one instant after the other: the next retention check, removal, producer expiry check or end of a bucket.
// After a method has changed the thresholds or the totals, as recordHigh and fill do, the loop starts the same instant again.
func (f *forwarder) run() {
	r, w := f.r, f.w
	for {
		next := min(f.check, f.removal, f.expiry, f.bucket.To, f.end)
		if next >= f.halt {
			// If f.halt is only the time of a checkpoint that is not worth making, passMark postpones it and the loop continues.
			f.halt = r.passMark(next, f.halt, f.stop)
			if next >= f.halt {
				return
			}
			continue
		}
		if next == f.expiry {
			// Skip the producer expiry checks that would find nothing.
			f.expiry = w.skipExpiry(next)
			if f.expiry == next {
				return // a producer may expire, which changes the size of the snapshots
			}
			continue
		}
		if w.filled < next { // w.filled is Never if all segments have equal time indexes
			w.fill(next) // the time indexes differ in size, so those of the new segments are added one by one
			continue
		}

		// Make the appends before this instant, and add up what is then on disk.
		w.done = max(w.done, min(w.last, int64((uint64(next-w.at)*w.den+w.num-1)/w.num)))
		w.active = int64(uint64(w.done-1-w.first) / uint64(w.full))
		calls := w.done - w.first - w.active*w.full       // in the active segment
		entries := int64(uint64(calls-1) / uint64(w.gap)) // in its offset index
		live := w.active - w.firstLive                    // closed segments in the log
		onDisk := w.active - w.firstOnDisk                // the same, and those that wait for removal
		activeBytes := w.size * Bytes(calls)
		log := w.closed.log + w.unit.log*Bytes(live) + activeBytes
		index := w.indexes + w.unit.index*Bytes(live)
		apparent := w.apparent + w.unit.apparent*Bytes(onDisk) + max(activeBytes, w.prealloc)
		allocated := w.allocated + w.unit.allocated*Bytes(onDisk) + blocks(activeBytes) +
			blocks(OffsetIndexEntry*Bytes(entries)) + blocks(TimeIndexEntry*Bytes(entries-w.missingTimes))

		// Usage has only grown since the last instant, so a maximum is recorded before anything is deleted or removed.
		// The thresholds are the highest byte totals, segment count and number of open files recorded so far.
		isNewHigh := log > w.high.log || apparent > w.high.apparent || allocated > w.high.allocated ||
			live > w.mostSegments || onDisk > w.mostFiles
		switch {
		case isNewHigh:
			w.recordHigh(r, log, apparent, allocated)
		case next == f.end:
			return // the caller wanted only the appends before this instant
		case next == f.bucket.To: // the next time span of the envelope begins
			f.acted = true
			w.recordGrowth(r, f.bucket, log, index, apparent, allocated)
			r.open(next)
			f.bucket = &r.t.envelope[len(r.t.envelope)-1]
			if r.hasEnded() {
				return // the caller has cancelled the run, or has seen enough
			}
		case next != f.check: // only a removal is left; a check in the same millisecond runs first
			f.removeFiles(next, log, index, apparent, allocated)
		case !f.checkRetention(next, log, index, apparent, allocated): // the check is left to stepping
			w.recordGrowth(r, f.bucket, log, index, apparent, allocated)
			return
		}
	}
}

// checkRetention deletes by size, then by time. It returns false if the check has to be left to
// [runner.step]. If it only prepares something, it leaves f.check as it is, and [forwarder.run] calls it again.
func (f *forwarder) checkRetention(now Millis, log, index, apparent, allocated Bytes) bool {
	r, w, b := f.r, f.w, f.bucket
	// sizeLimit is retention.bytes, and now+w.shift the timestamp below which retention.ms deletes. If a setting is
	// unlimited, or no segment is off the pattern, the figure for it is one that is never reached.
	excess := log - w.sizeLimit
	if excess >= w.offPatternSize || now+w.shift > w.offPatternNewest {
		return false // the oldest segment is due, and is not one of the equal ones
	}

	// keep is the number of the oldest segment that stays. Only whole segments are deleted: an excess of 2.5 segments
	// deletes 2. Likewise, 25 expired calls at 10 per segment delete 2. The ceiling protects the numbered segments while
	// an older one that is off the pattern stays.
	bySize := int64(uint64(max(excess, 0)) / uint64(w.unit.log))
	expired := int64((uint64(max(now+w.shift-w.firstStamp, 0))*w.den + w.num - 1) / w.num) // calls with older timestamps
	keep := min(max(w.firstLive+bySize, int64(uint64(max(expired-w.first, 0))/uint64(w.full))), w.ceiling)
	deleted := keep - w.firstLive
	if deleted > 0 && !w.mayDelete(keep, now) {
		return false // the counts cannot describe this deletion, for example because it reaches the active segment
	}
	queue := &w.groups
	last := len(queue.items)
	if last == cap(queue.items) || w.dropped < keep {
		// Prepare: the queue needs room, or time indexes of unequal size must move to the waiting files. w.dropped is
		// the segment number up to which they have moved, and is never below keep if the time indexes are equal.
		w.recordGrowth(r, b, log, index, apparent, allocated)
		w.drop(keep)
		return true
	}
	if deleted > 0 {
		// w.front and front are when the oldest record was appended, before and after this deletion. Its age before is
		// compared with the highest and the lowest so far, and its age afterwards with the lowest.
		front := w.begins(keep)
		isNewExtreme := now-w.front > w.eldest || now-w.front < w.earliest || now-front < r.t.ages.Readable.Low
		if isNewExtreme {
			w.recordAge(r, now, front)
			return true // the next call finds the ages recorded, and deletes
		}
		// The deleted files take the place of the sentinel, which ends the queue and is never due.
		queue.items = queue.items[:last+1]
		queue.items[last-1] = removalGroup{now + w.delay, keep, front}
		queue.items[last] = removalGroup{due: Never}
		f.removal = min(f.removal, now+w.delay)
		w.tally.note(bySize, deleted)
		w.firstLive = keep
		w.front = front
		w.newest = w.call(w.first+(keep+1)*w.full-1) + w.clock // timestamp of the last call of the new oldest segment
	}

	// Schedule the next check, and skip those that would find nothing, as skipRetention does.
	tasks := &w.sim.tasks
	f.acted = true
	w.now = now
	f.scheduledAt = now + f.period
	w.log.armed, f.armed = now, now // when the check was scheduled, which orders the tasks of one millisecond
	tasks.retention.order = tasks.scheduled
	tasks.scheduled++
	// Before quiet, the oldest segment does not expire by time. The limit is strict, so it expires 1 ms after retention.ms.
	quiet := min(w.newest-w.shift+1, w.skipUntil)
	// retention.bytes can only make quiet earlier, so it need not be considered if no check is skipped anyway.
	if quiet > f.scheduledAt && w.log.config.RetentionBytes >= 0 {
		// The oldest segment is deleted by size once the segments after it reach retention.bytes. If it is off the
		// pattern, the smaller of the two sizes is assumed, which can only make the next check earlier.
		afterOldest := max(log-w.unit.log*Bytes(deleted)-min(w.unit.log, w.offPatternSize), 0)
		calls := int64((w.sizeLimit - afterOldest - 1) / w.size) // that stay below the limit
		if calls > 0 {
			quiet = min(quiet, w.call(w.done+min(calls, w.last-w.done)))
		} else {
			quiet = now // the limit is reached or one call away, so no check is skipped
		}
	}
	quiet = max(quiet, f.scheduledAt)
	f.check = f.scheduledAt + Millis(uint64(quiet-now-1)/uint64(f.period)*uint64(f.period)) // the first at or after quiet

	// The log and its indexes were at a maximum, and are at a minimum now.
	b.Log.High, b.Indexes.High = max(b.Log.High, log), max(b.Indexes.High, index)
	log -= w.unit.log * Bytes(deleted)
	b.Log.Low, b.Indexes.Low = min(b.Log.Low, log), min(b.Indexes.Low, index-w.unit.index*Bytes(deleted))
	if f.removal > now { // files that are removed at once are never seen waiting
		b.Awaiting.High = max(b.Awaiting.High, w.wait.apparent+w.unit.apparent*Bytes(w.firstLive-w.firstOnDisk))
	}
	if log < w.low.log { // a new minimum of the steady-state range
		w.recordLow(r, log, apparent, allocated)
	}
	return true
}

// removeFiles removes the files of the oldest group that waits. If it only prepares something, it leaves f.removal as it
// is, and [forwarder.run] calls it again.
func (f *forwarder) removeFiles(now Millis, log, index, apparent, allocated Bytes) {
	r, w, b := f.r, f.w, f.bucket
	g := w.groups.at(0)
	if w.removed < g.upTo {
		// Prepare: time indexes of unequal size are subtracted one by one. w.removed is the segment number up to which that
		// is done, and is never below g.upTo if the time indexes are equal.
		w.recordGrowth(r, b, log, index, apparent, allocated)
		w.remove(g.upTo)
		return
	}
	// w.onDisk and g.front are when the oldest record in any file was appended, before and after this removal. Its age before
	// is compared with the highest and the lowest so far, and its age afterwards with the lowest.
	isNewExtreme := now-w.onDisk > w.longest || now-w.onDisk < w.shortest || now-g.front < r.t.ages.OnDisk.Low
	if isNewExtreme {
		w.recordAgeOnDisk(r, now, g.front)
		return // the next call finds the ages recorded, and removes the files
	}
	if f.scheduledAt <= now {
		// The scheduled retention check was idle and is past, so the scheduler moves on to the next one that may delete.
		f.scheduledAt, f.armed = f.check, f.check-f.period
	}
	f.acted = true
	w.now = now
	w.log.armed = f.armed

	// Disk usage was at a maximum, and is at a minimum now.
	b.Apparent.High, b.Allocated.High = max(b.Apparent.High, apparent), max(b.Allocated.High, allocated)
	apparent -= w.unit.apparent * Bytes(g.upTo-w.firstOnDisk)
	allocated -= w.unit.allocated * Bytes(g.upTo-w.firstOnDisk)
	w.firstOnDisk = g.upTo
	w.onDisk = g.front
	w.groups.head++ // the queue ends with a sentinel, so it never becomes empty
	f.removal = w.groups.at(0).due
	b.Awaiting.include(w.wait.apparent + w.unit.apparent*Bytes(w.firstLive-w.firstOnDisk))
	b.Apparent.Low, b.Allocated.Low = min(b.Apparent.Low, apparent), min(b.Allocated.Low, allocated)
	if apparent < w.low.apparent || allocated < w.low.allocated { // a new minimum of the steady-state range
		w.recordLow(r, log, apparent, allocated)
	}
}
