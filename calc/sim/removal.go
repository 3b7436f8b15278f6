package sim

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// deletedFiles are files of one base offset that were renamed to .deleted and wait to be removed.
type deletedFiles struct {
	base                         Offset
	log, index, times, txn, snap Bytes // lengths, or noFile
	size                         Bytes // size of the batches
	blocks, snapBlocks           Bytes // allocated for the segment's files and for the snapshot
	due                          Millis
	snapDue                      Millis // when the snapshot is removed, which a separate task does
	made                         Millis // when they were renamed
	firstAt                      Millis // when the segment's first batch was appended
	replaced                     bool   // a cleaning retired the segment, not retention
}

func (d *deletedFiles) totals() byteTotals {
	return byteTotals{
		log:       d.size,
		apparent:  max(d.log, 0) + max(d.index, 0) + max(d.times, 0) + max(d.txn, 0) + max(d.snap, 0),
		allocated: d.blocks + d.snapBlocks,
		index:     max(d.index, 0) + max(d.times, 0) + max(d.txn, 0),
	}
}

func (s *byteTotals) addDeleted(d *deletedFiles, sign Bytes) {
	t := d.totals()
	s.log += sign * t.log
	s.apparent += sign * t.apparent
	s.allocated += sign * t.allocated
	s.index += sign * t.index
}

// wait renames a segment's files to .deleted, including the snapshot with its base offset, and schedules their removal
// after file.delete.delay.ms.
//
// Kafka: LocalLog.deleteSegmentFiles.
func (l *log) wait(s *segment, snapshot Bytes) {
	if l.cleaner != nil {
		l.retire(s, snapshot, false)
		return
	}
	var d deletedFiles
	l.describeDeleted(&d, s, snapshot)
	if i := slices.Index(l.replaced, s.base); i >= 0 {
		// A roll recreated this segment while it was empty, and the files of the empty one may still wait.
		l.replaced = slices.Delete(l.replaced, i, i+1)
		l.overwrite(&d)
	}
	l.waitSum.addDeleted(&d, 1)
	l.deleted.push(d)
	// The delay may have been lowered since the earlier files were deleted.
	for i := l.deleted.len() - 1; i > 0 && l.deleted.at(i-1).due > d.due; i-- {
		*l.deleted.at(i), *l.deleted.at(i - 1) = *l.deleted.at(i - 1), *l.deleted.at(i)
	}
}

// describeDeleted sets d to the files of a segment that is deleted now.
func (l *log) describeDeleted(d *deletedFiles, s *segment, snapshot Bytes) {
	d.base, d.size, d.firstAt = s.base, s.size, s.firstAt
	d.log, d.index, d.times, d.txn, d.snap = s.logFile(), s.indexFile(), s.timesFile(), s.txn, snapshot
	d.blocks, d.snapBlocks = s.allocated()-blocks(max(s.snapshot, 0)), blocks(max(snapshot, 0))
	d.made, d.due = l.now, intmath.Add(l.now, l.config.FileDeleteDelayMs)
	d.snapDue = d.due
}

// overwrite merges into d the pending files of a replaced segment with the same base offset. They have the same names,
// so the rename overwrites them, and the earlier of the two removals deletes them. The snapshot stays until the later
// one.
func (l *log) overwrite(d *deletedFiles) {
	all := l.deleted.all()
	for i := range all {
		old := &all[i]
		if old.base != d.base {
			continue
		}
		l.waitSum.addDeleted(old, -1)
		// Tasks of one millisecond run in the order of their scheduling, and l.armed is when the running check was scheduled.
		// If the removal of the old files is due now and was scheduled before that, they are already removed.
		if old.due > l.now || old.made >= l.armed {
			d.take(old)
		}
		copy(all[i:], all[i+1:])
		l.deleted.dropLast()
		return
	}
}

// take gives d the earlier of the two removal times, and the files of old that d lacks.
func (d *deletedFiles) take(old *deletedFiles) {
	d.due = min(d.due, old.due)
	for _, f := range [...]struct{ to, from *Bytes }{{&d.index, &old.index}, {&d.times, &old.times}, {&d.txn, &old.txn}} {
		if *f.to == noFile {
			*f.to = *f.from
		}
	}
}

// nextRemoval returns when the next files pending deletion are removed. Those of a deleted topic (gone) are removed only with
// its directory.
func (l *log) nextRemoval() Millis {
	if c := l.cleaner; c != nil {
		if c.files.removals.len() == 0 || l.gone {
			return Never
		}
		return c.files.removals.at(0).due
	}
	if l.deleted.len() == 0 || l.gone {
		return Never
	}
	return l.deleted.at(0).due
}

// remove removes the files that are due. With the reason [ByStart] it removes all, as a broker does when it loads the log.
func (l *log) remove(reason Reason) {
	if l.cleaner != nil { // cleanings can delete one base offset repeatedly, so such a log has its own list; see [retiredFiles]
		if reason == ByStart {
			l.removeAllRetired()
		} else {
			l.removeRetired(Never) // all that are due, whenever they were scheduled
		}
		return
	}
	n := 0
	for n < l.deleted.len() && (l.deleted.at(n).due <= l.now || reason == ByStart) {
		d := l.deleted.at(n)
		l.waitSum.addDeleted(d, -1)
		if d.snap != noFile && d.snapDue > l.now && reason != ByStart {
			// The snapshot has a later removal task than the other files; see [log.overwrite]. A start does not wait for it.
			l.leaveSnapshot(n)
			continue
		}
		if d.log == noFile { // only the snapshot was left, and l.alone counts such entries
			l.alone--
		}
		l.event(Remove, d.base, reason)
		n++
	}
	l.deleted.popFront(n)
}

// leaveSnapshot keeps only the snapshot of the deleted files i, until its own removal time.
func (l *log) leaveSnapshot(i int) {
	d := l.deleted.at(i)
	d.log, d.index, d.times, d.txn = noFile, noFile, noFile, noFile
	d.size, d.blocks = 0, 0
	d.due = d.snapDue
	l.waitSum.addDeleted(d, 1)
	l.alone++
	// Keep the list in order of removal.
	for ; i+1 < l.deleted.len() && l.deleted.at(i+1).due < l.deleted.at(i).due; i++ {
		*l.deleted.at(i), *l.deleted.at(i + 1) = *l.deleted.at(i + 1), *l.deleted.at(i)
	}
}
