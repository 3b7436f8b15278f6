package sim

import (
	"slices"
	"sort"
)

// retiredFiles tracks the files that wait for removal in a log that has a cleaner.
//
// A cleaning can retire the same base offset again within file.delete.delay.ms. The rename then
// overwrites the earlier .deleted files, and the earlier removal, which goes by name, removes the
// later ones. Each .log stays open, and on disk, until its own removal. So names and open files are
// tracked apart: [log.deleted] lists the names, sorted by base offset, and removals the open files.
//
// Kafka: LocalLog.deleteSegmentFiles, LogSegment.deleteIfExists.
type retiredFiles struct {
	removals  deque[removalTask] // in the order in which they run
	open      Bytes              // length of the .log files that the removals will close
	named     Bytes              // length of the .log.deleted files
	openFiles int64              // number of the open .log files
	settled   int64              // segments in the newest copy of the [settledPrefix]
}

// removalTask is the scheduled removal of one segment's files.
type removalTask struct {
	base      Offset
	due       Millis
	scheduled Millis
	length    Bytes // of the open .log
	segments  int32 // 1, except for the copy of a [settledPrefix]
	snapshot  bool  // the task also removes the .snapshot.deleted
}

// unlinked returns the length of the .log files that are open but have lost their name. A stopped broker has closed its
// files while their names remain, so the difference can be negative.
func (r *retiredFiles) unlinked() Bytes { return max(0, r.open-r.named) }

// closeAll closes the open files and cancels the removals, as a broker does when it stops.
func (r *retiredFiles) closeAll() {
	r.removals.clear()
	r.open, r.openFiles = 0, 0
}

// retire renames a segment's files to .deleted and schedules their removal, as [log.wait] does for a log without a cleaner.
// replaced is true if a cleaning retires s.
func (l *log) retire(s *segment, snapshot Bytes, replaced bool) {
	d, snapshotFile := l.nameDeleted(s.base), snapshot
	if snapshot == noFile {
		snapshotFile = d.snap // of an earlier segment with this base offset
	}
	l.describeDeleted(d, s, snapshotFile)
	d.replaced = replaced
	l.scheduleRemoval(d, snapshot != noFile, 1)
}

// nameDeleted returns the entry of l.deleted for a base offset, which the caller overwrites.
func (l *log) nameDeleted(base Offset) *deletedFiles {
	i, found := l.findDeleted(base, l.deleted.len())
	if found { // the rename overwrites the earlier files, so they no longer count
		old := l.deleted.at(i)
		l.waitSum.addDeleted(old, -1)
		l.cleaner.files.named -= max(old.log, 0)
		return old
	}
	l.deleted.extend()
	all := l.deleted.all()
	copy(all[i+1:], all[i:])
	all[i].snap = noFile
	return &all[i]
}

// scheduleRemoval counts files that were just renamed, and schedules their removal.
func (l *log) scheduleRemoval(d *deletedFiles, snapshot bool, segments int32) {
	r := &l.cleaner.files
	l.waitSum.addDeleted(d, 1)
	r.named += d.log
	r.open += d.log
	r.openFiles += int64(segments)
	task := removalTask{d.base, d.due, l.now, d.log, segments, snapshot}
	r.removals.push(task)
	// file.delete.delay.ms may have been lowered since the earlier removals were scheduled.
	for k := r.removals.len() - 1; k > 0 && r.removals.at(k-1).due > task.due; k-- {
		*r.removals.at(k), *r.removals.at(k - 1) = *r.removals.at(k - 1), task
	}
}

// findDeleted returns the index of a base offset in l.deleted, or where to insert it. It tries the
// index guess first.
func (l *log) findDeleted(base Offset, guess int) (i int, found bool) {
	all := l.deleted.all()
	i = min(guess, len(all))
	guessTooHigh := i > 0 && all[i-1].base >= base
	if guessTooHigh || i < len(all) && all[i].base < base {
		i = sort.Search(len(all), func(i int) bool { return all[i].base >= base })
	}
	return i, i < len(all) && all[i].base == base
}

// removeRetired runs the removals that are due and were scheduled before the time scheduledBefore. That limit lets a
// retention check run between the removals of one millisecond; see [log.retainAmongRemovals]. Each removal closes its own
// .log, and removes whichever files now have its names.
func (l *log) removeRetired(scheduledBefore Millis) {
	r := &l.cleaner.files
	tasks := r.removals.all()
	n := 0       // tasks that have run
	next := 0    // where in l.deleted the next task's files probably are
	emptied := 0 // entries of l.deleted that have no file left
	for ; n < len(tasks) && tasks[n].due <= l.now && tasks[n].scheduled < scheduledBefore; n++ {
		task := &tasks[n]
		r.open -= task.length
		r.openFiles -= int64(task.segments)
		i, found := l.findDeleted(task.base, next)
		next = i
		if !found || l.deleted.at(i).gone() {
			continue // an earlier task with the same base offset has removed the names
		}
		next++
		d := l.deleted.at(i)
		l.waitSum.addDeleted(d, -1)
		r.named -= max(d.log, 0)
		d.log, d.index, d.times, d.txn, d.size, d.blocks = noFile, noFile, noFile, noFile, 0, 0
		if !task.snapshot && d.snap != noFile {
			// The snapshot belongs to another task with this base offset, and stays until that runs.
			l.waitSum.addDeleted(d, 1)
			continue
		}
		d.snap = noFile
		emptied++
		if d.replaced { // a cleaning retired the segment; if retention did, its Delete event has the reason
			l.event(Remove, d.base, ByCleaning)
		} else {
			l.event(Remove, d.base, "")
		}
	}
	r.removals.popFront(n)

	// Drop the emptied entries. They are usually the first ones, so that nothing has to move.
	front := 0
	for front < emptied && l.deleted.at(front).gone() {
		front++
	}
	l.deleted.popFront(front)
	if front < emptied {
		left := slices.DeleteFunc(l.deleted.all(), func(d deletedFiles) bool { return d.gone() })
		l.deleted.items = l.deleted.items[:l.deleted.head+len(left)]
	}
}

// gone reports whether all files of the entry are removed. The indexes are removed together with the .log.
func (d *deletedFiles) gone() bool { return d.log == noFile && d.snap == noFile }

// removeAllRetired removes all .deleted files, as a broker does when it starts.
func (l *log) removeAllRetired() {
	for _, d := range l.deleted.all() {
		l.event(Remove, d.base, ByStart)
	}
	l.deleted.clear()
	l.waitSum, l.cleaner.files.named = byteTotals{}, 0
}

// retainAmongRemovals runs a retention check after the removals of the same millisecond that were
// scheduled before it. The order matters if the check deletes a base offset that was cleaned before.
func (l *log) retainAmongRemovals() {
	// l.armed is when this check was scheduled.
	l.removeRetired(l.armed)
	l.retain()
	// As in the recorded traces, a removal is reported only when the last .deleted file of its base offset is gone. The check may
	// have just deleted that base offset again. Removals at the start of the broker are always reported.
	l.events = slices.DeleteFunc(l.events, func(e Event) bool {
		if e.Kind != Remove || e.Reason == ByStart {
			return false
		}
		_, again := l.findDeleted(e.Base, 0)
		return again
	})
}

// useCleaner adds the usage that only a log with a cleaner has.
func (l *log) useCleaner(u *Usage) {
	c := l.cleaner
	u.Clean = l.cleanBytes()
	u.Dirty = u.Log - u.Clean
	u.Unlinked = c.files.unlinked()
	u.Apparent += u.Unlinked
	u.Allocated += u.Unlinked
	u.Awaiting += u.Unlinked
	u.AwaitingLog += u.Unlinked
	u.AwaitingAllocated += u.Unlinked
	if c.hasUnswapped { // the .cleaned files of a cleaning that is under way or has failed
		u.Apparent += c.unswapped.apparent()
		u.Allocated += c.unswapped.allocated()
	}
	u.OpenFiles = u.Segments + c.files.openFiles
	u.MemoryMaps = 2 * u.OpenFiles // the offset index and the time index of each segment
}
