package sim

import "github.com/partsize/partsize/calc/internal/base/intmath"

// fastForward simulates a log in its [steadyState] up to the time stop, records the statistics, and
// reports whether it did anything. It covers one uniform run, retention by time and by size, and the
// removal of files. It returns before anything else, which [runner.step] then handles: a step of the
// plan, an expiring producer, a roll for another reason than size, the first deletion, or a check
// that reaches the active segment. If cut is true, it also makes the appends up to stop.
//
// It jumps from one retention check, removal or bucket end to the next, however many segments fill
// in between. Disk usage only grows between two of them, so the rolls need not be visited.
//
// The rules of [log.roll], [log.retain], [log.wait] and [log.remove] are repeated here, which is 13 times faster than
// stepping. Function calls are expensive in WebAssembly, and stepping makes about sixty per segment. So the common path
// makes few, and leaves rare work to methods that are not inlined.
//
// If you change one of those rules, change it here too, or make canFastForward decline it.
// TestFastForwardChangesNothing compares the result with stepping.
func (r *runner) fastForward(stop Millis, cut bool) bool {
	w, s := &r.steadyState, r.sim
	stop = min(stop, intmath.Add(r.t.plan.Until, 1))
	if s.more {
		stop = min(stop, s.ahead.At) // the next step of the plan may change anything
	}
	if stop <= s.log.now || !w.enter(r, stop) {
		return false
	}
	f := forwarder{
		r: r, w: w, bucket: &r.t.envelope[len(r.t.envelope)-1], stop: stop, end: Never, halt: min(w.halt, stop, r.mark),
		expiry: s.tasks.expiry.at, removal: w.groups.at(0).due,
	}
	if cut {
		// The loop must visit the instant stop itself to make the appends before it, unless the state ends earlier.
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
		*retention = scheduled // checks are skipped only once one is the next task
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

	stop, halt Millis // see [runner.passMark]; nothing at or after halt is simulated
	end        Millis // appends are made up to this time; Never unless the caller cuts there

	check, period   Millis // the next retention check that may delete something, and their interval
	expiry, removal Millis // the next producer expiry check, and the next removal of files

	scheduledAt, armed Millis // the retention task as the scheduler has it
	acted              bool   // a task ran or a bucket ended
}

// run handles one instant after the other: the next retention check, removal, producer expiry check or end of a bucket.
// Whenever a rare call changes the thresholds or the totals, it starts the same instant again.
func (f *forwarder) run() {
	r, w := f.r, f.w
	for {
		next := min(f.check, f.removal, f.expiry, f.bucket.To, f.end)
		if next >= f.halt {
			// The halt may be only the mark for a checkpoint that is not worth making, and then moves on.
			f.halt = r.passMark(next, f.halt, f.stop)
			if next >= f.halt {
				return
			}
			continue
		}
		if next == f.expiry {
			f.expiry = w.skipExpiry(next)
			if f.expiry == next {
				return // a producer may expire, which changes the size of the snapshots
			}
			continue
		}
		if w.filled < next {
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
			blocks(OffsetIndexEntry*Bytes(entries)) + blocks(TimeIndexEntry*Bytes(entries-w.lacking))

		isNewHigh := log > w.high.log || apparent > w.high.apparent || allocated > w.high.allocated ||
			live > w.mostSegments || onDisk > w.mostFiles
		switch {
		case isNewHigh:
			w.recordHigh(r, log, apparent, allocated)
		case next == f.end:
			return
		case next == f.bucket.To:
			f.acted = true
			w.recordGrowth(r, f.bucket, log, index, apparent, allocated)
			r.open(next)
			f.bucket = &r.t.envelope[len(r.t.envelope)-1]
			if r.hasEnded() {
				return
			}
		case next != f.check: // only a removal is left; a check in the same millisecond runs first
			f.removeFiles(next, log, index, apparent, allocated)
		case !f.checkRetention(next, log, index, apparent, allocated):
			w.recordGrowth(r, f.bucket, log, index, apparent, allocated)
			return
		}
	}
}

// checkRetention deletes by size, then by time. It returns false if the check has to be left to
// [runner.step]. If it only prepares something, it leaves f.check as it is, and [forwarder.run] calls it again.
func (f *forwarder) checkRetention(now Millis, log, index, apparent, allocated Bytes) bool {
	r, w, b := f.r, f.w, f.bucket
	excess := log - w.sizeLimit
	if excess >= w.oddSize || now+w.shift > w.oddNewest {
		return false // the oldest segment is due, and is not one of the equal ones
	}

	// keep is the number of the oldest segment that stays. Only whole segments are deleted: an excess of 2.5 segments
	// deletes 2.
	bySize := int64(uint64(max(excess, 0)) / uint64(w.unit.log))
	expired := int64((uint64(max(now+w.shift-w.stamped, 0))*w.den + w.num - 1) / w.num) // calls with older timestamps
	keep := min(max(w.firstLive+bySize, int64(uint64(max(expired-w.first, 0))/uint64(w.full))), w.ceiling)
	deleted := keep - w.firstLive
	if deleted > 0 && !w.mayDelete(keep, now) {
		return false // this deletion changes more than the counts, as the first one does
	}
	queue := &w.groups
	last := len(queue.items)
	if last == cap(queue.items) || w.dropped < keep {
		// Prepare: the queue needs room, or time indexes of unequal size must move to the waiting files.
		w.recordGrowth(r, b, log, index, apparent, allocated)
		w.drop(keep)
		return true
	}
	if deleted > 0 {
		front := w.begins(keep)
		isNewExtreme := now-w.front > w.eldest || now-w.front < w.earliest || now-front < r.t.ages.Readable.Low
		if isNewExtreme {
			w.recordAge(r, now, front)
			return true
		}
		// The deleted files take the place of the sentinel, which ends the queue and is never due.
		queue.items = queue.items[:last+1]
		queue.items[last-1] = removalGroup{now + w.delay, keep, front}
		queue.items[last] = removalGroup{due: Never}
		f.removal = min(f.removal, now+w.delay)
		w.tally.note(bySize, deleted)
		w.firstLive = keep
		w.front = front
		w.newest = w.call(w.first+(keep+1)*w.full-1) + w.clock
	}

	// Schedule the next check, and skip those that would find nothing, as skipRetention does.
	tasks := &w.sim.tasks
	f.acted = true
	w.now, w.log.armed = now, now
	f.scheduledAt, f.armed = now+f.period, now
	tasks.retention.order = tasks.scheduled
	tasks.scheduled++
	quiet := min(w.newest-w.shift+1, w.ahead) // until then, the oldest segment does not expire by time
	if quiet > f.scheduledAt && w.log.config.RetentionBytes >= 0 {
		// It is deleted by size once the segments after it reach retention.bytes.
		afterOldest := max(log-w.unit.log*Bytes(deleted)-min(w.unit.log, w.oddSize), 0)
		calls := int64((w.sizeLimit - afterOldest - 1) / w.size) // that stay below the limit
		if calls > 0 {
			quiet = min(quiet, w.call(w.done+min(calls, w.last-w.done)))
		} else {
			quiet = now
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
	if log < w.low.log {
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
		// Prepare: time indexes of unequal size are subtracted one by one.
		w.recordGrowth(r, b, log, index, apparent, allocated)
		w.remove(g.upTo)
		return
	}
	isNewExtreme := now-w.onDisk > w.longest || now-w.onDisk < w.shortest || now-g.front < r.t.ages.OnDisk.Low
	if isNewExtreme {
		w.recordAgeOnDisk(r, now, g.front)
		return
	}
	if f.scheduledAt <= now {
		f.scheduledAt, f.armed = f.check, f.check-f.period // the scheduled check was skipped
	}
	f.acted = true
	w.now = now
	w.log.armed = f.armed

	// Disk usage was at a maximum, and is at a minimum now.
	b.Apparent.High, b.Allocated.High = max(b.Apparent.High, apparent), max(b.Allocated.High, allocated)
	apparent -= w.unit.apparent * Bytes(g.upTo-w.firstOnDisk)
	allocated -= w.unit.allocated * Bytes(g.upTo-w.firstOnDisk)
	w.firstOnDisk, w.onDisk = g.upTo, g.front
	w.groups.head++
	f.removal = w.groups.at(0).due
	b.Awaiting.include(w.wait.apparent + w.unit.apparent*Bytes(w.firstLive-w.firstOnDisk))
	b.Apparent.Low, b.Allocated.Low = min(b.Apparent.Low, apparent), min(b.Allocated.Low, allocated)
	if apparent < w.low.apparent || allocated < w.low.allocated {
		w.recordLow(r, log, apparent, allocated)
	}
}
