package sim

import "github.com/partsize/partsize/calc/internal/base/intmath"

// Kafka rewrites the whole clean part in every cleaning. With unique keys that part grows forever
// but never changes, so rewriting it segment by segment would take quadratic time. The oldest
// segments that no cleaning can change are therefore counted as one block. Their second copy is on
// disk like any other, but it is not listed file by file.

// settledPrefix describes the oldest segments of a log, which no cleaning will change or merge.
type settledPrefix struct {
	segments int
	records  int64
	files    byteTotals // without the snapshots, which a cleaning keeps
}

// MinSettled is the number of settled segments from which they are counted as one block.
const MinSettled = 256

// settledCopy is the base offset under which the old copy of the block waits for removal.
const settledCopy Offset = -1

// include adds segment i of the log to the prefix, or removes it if sign is −1.
func (p *settledPrefix) include(l *log, i, sign int) {
	s := *l.segments.at(i)
	s.snapshot = noFile
	p.files.add(&s, Bytes(sign))
	p.records += int64(sign) * l.cleaner.expected.recordsBetween(s.base, l.segments.at(i+1).base)
	p.segments += sign
}

// extendSettled adds the segments to the settled prefix that are final after a cleaning, and that
// are too large to merge with their final successor.
func (l *log) extendSettled() {
	c, all := l.cleaner, l.segments.all()
	if c.expected == nil {
		return // a cleaner that follows each record rewrites every segment
	}
	final := c.expected.finalUpTo(all[c.settled.segments].base, c.checkpoint)
	// The successor, segment i+1, ends where segment i+2 begins. Until it is final it may shrink, and then merge with segment i.
	for i := c.settled.segments; i+2 < len(all) && all[i+2].base <= final; i++ {
		if n, _ := l.groupSize(all[i:i+2], all[i+2].base); n > 1 {
			return // the next cleaning merges the two
		}
		c.settled.include(l, i, 1)
	}
}

// skipSettled accounts for the rewrite of the settled prefix as one block, and returns the number
// of segments that the cleaning can skip.
func (l *log) skipSettled(run *Cleaning) int {
	c := l.cleaner
	p := &c.settled
	if p.segments < c.minSettled {
		return 0 // a short prefix is cleaned, and listed, segment by segment
	}
	c.expected.skipTo(l.segments.at(p.segments).base)
	run.Before, run.After, run.Read, run.Kept = p.files.log, p.files.log, p.records, p.records
	run.Segments, run.NewSegments = int64(p.segments), int64(p.segments)
	return p.segments
}

// retireSettled schedules the removal of the old copy of the settled prefix, apart from its oldest segments of up to
// gone bytes. It returns the size of those segments.
func (l *log) retireSettled(gone Bytes) Bytes {
	c := l.cleaner
	p := &c.settled
	if gone >= p.files.log { // the whole old copy was removed while the cleaning went on
		l.event(Remove, settledCopy, ByCleaning)
		return p.files.log
	}
	// The segments are taken to be equal: if a quarter of the bytes are gone, three quarters of each total wait for removal.
	segments := int64(p.segments) - intmath.MulDiv(int64(p.segments), int64(gone), int64(p.files.log))
	share := func(b Bytes) Bytes { return Bytes(intmath.MulDiv(int64(b), segments, int64(p.segments))) }
	size, due := share(p.files.log), intmath.Add(l.now, l.config.FileDeleteDelayMs)
	d := l.nameDeleted(settledCopy)
	*d = deletedFiles{
		base: settledCopy, log: size, size: size, index: share(p.files.index), times: noFile, txn: noFile, snap: noFile,
		blocks: share(p.files.allocated), made: l.now, due: due, snapDue: due, firstAt: l.segments.at(0).firstAt, replaced: true,
	}
	l.scheduleRemoval(d, false, int32(segments))
	c.files.settled = segments
	return p.files.log - size
}

// listedDeleted returns the files that wait for removal, except the copy of the settled prefix,
// which it counts.
func (l *log) listedDeleted() (listed []deletedFiles, omitted Left) {
	listed = l.deleted.all()
	if len(listed) == 0 || listed[0].base != settledCopy { // the list is sorted by base offset, so the copy, at −1, would be first
		return listed, Left{}
	}
	const filesPerSegment = 3 // .log, .index and .timeindex
	n := l.cleaner.files.settled
	return listed[1:], Left{n, n * filesPerSegment}
}
