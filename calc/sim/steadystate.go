package sim

import (
	"math"

	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// steadyState describes a log by counts, for [runner.fastForward]. A [uniformRun] fills equal
// segments, so each has a number: segment k begins with call first + k·full. Disk usage then follows
// from the number of calls and from three segment numbers, whatever was rolled, deleted and removed
// in between. The lists of the [log] are read by enter and brought up to date by leave.
//
// A call is one append of the run, here of one batch. Calls are num/den milliseconds apart, and full of them fill a segment.
// Stepping is the ordinary simulation, event by event, which handles whatever the counts cannot describe. The band is the
// steady-state range of the [Timeline], and is nil until that range begins.
type steadyState struct {
	sim *Simulation
	log *log
	run *appendRun

	pattern                  // describes the closed segments
	firstStamp    Millis     // timestamp of call 0
	size          Bytes      // size of one call
	last          int64      // number of calls before the stop
	alive         int64      // producers of the run that are known once a segment is full
	entrySnapshot Bytes      // size of the snapshot of the segment that was active on entry
	prealloc      Bytes      // preallocated length of the active segment
	unit          byteTotals // totals of one closed segment

	// firstOnDisk ≤ firstLive ≤ active, where only segments that fit the pattern count. If even the active segment does not
	// fit, it has the number 0, and firstLive is 1.
	done        int64                                                // calls made
	active      int64                                                // number of the active segment
	firstLive   int64                                                // number of the oldest segment that is not deleted
	firstOnDisk int64                                                // number of the oldest segment that has files
	was         struct{ done, active, firstLive, firstOnDisk int64 } // the same on entry

	// Bytes that the counts do not cover.
	closed            byteTotals // l.closedSum without segments firstLive to active − 1
	wait              byteTotals // l.waitSum without segments firstOnDisk to firstLive − 1
	other             byteTotals // per-partition files, and the active segment's fixed lengths
	indexes, apparent Bytes      // sums of these three
	allocated         Bytes
	offPattern        int64 // live segments that do not fit the pattern; they are the oldest
	segments          int64 // live segments, minus (active − firstLive)
	files             int64 // open files, minus (active − firstOnDisk)

	groups        deque[removalGroup] // files that wait for removal; the last group is a sentinel that is never due
	entryFilesDue Millis              // when the last files that waited on entry are due
	front         Millis              // when the oldest live segment's first batch was appended
	onDisk        Millis              // the same for the oldest segment that has files
	newest        Millis              // largest timestamp of the oldest live segment
	now           Millis              // time of the last task
	tally         deletionCounts

	// If segments differ in their time indexes, these say how far those have been added up. Otherwise
	// they are at their maximum.
	filled           Millis
	dropped, removed int64
	missingTimes     int64 // offset index entries minus time index entries of the active segment

	// Only values beyond these thresholds need recording; see updateThresholds.
	low, high               byteTotals
	mostSegments, mostFiles int64  // compared with active − firstLive and active − firstOnDisk
	earliest, eldest        Millis // age of the oldest segment before a deletion
	shortest, longest       Millis // age of the oldest files before a removal

	// Limits that stay fixed until leave.
	halt             Millis // the state ends before this time
	shift            Millis // a check at time t deletes timestamps below t + shift
	sizeLimit        Bytes  // retention.bytes
	delay            Millis // file.delete.delay.ms
	skipUntil        Millis // checks may be skipped up to this time
	offPatternSize   Bytes  // size of the oldest segment if it is off the pattern; the state ends when that is due for deletion
	offPatternNewest Millis // its largest timestamp
	ceiling          int64  // retention cannot reach segments from this number on
	steppedFrom      int64  // deleting up to this number or beyond is left to stepping
	withoutSnapshot  int64  // number of the segment that was active on entry if it has no snapshot; otherwise −1
}

// removalGroup holds the files that one retention check deleted.
type removalGroup struct {
	due   Millis
	upTo  int64  // number of the oldest segment that has files after that
	front Millis // when the first batch of that segment was appended
}

// deletionCounts counts the segments deleted in a [steadyState], by reason.
type deletionCounts struct {
	checks         int64
	bySize, byTime int64
	firstBySize    int64 // segments that the first check deleted by size; decides which reason is listed first
}

// note counts a check that deleted all segments, of which bySize were beyond retention.bytes.
func (d *deletionCounts) note(bySize, all int64) {
	if d.checks == 0 {
		d.firstBySize = bySize
	}
	d.checks++
	d.bySize += bySize
	d.byTime += all - bySize
}

// canFastForward reports whether a [steadyState] can describe the log.
func (s *Simulation) canFastForward() bool {
	l := s.log
	if s.stopped || l.gone || len(s.runs) != 1 {
		return false // not exactly one run is being appended
	}
	if s.remote != nil || l.cleaner != nil || l.held {
		return false // uploads, cleanings or the high watermark decide what is deleted
	}
	if len(l.replaced) > 0 || len(l.producers.strays) > 0 {
		return false // there are files that no numbered segment accounts for
	}
	if !l.hasEpoch || l.logEnd < l.epochStart {
		return false // the next append assigns the leader epoch
	}
	if l.version < V3_0 || l.segments.len() < 2 {
		// Older versions delete by time before size, so the deletions would be counted under the wrong reasons. The oldest
		// segment must be closed, because its size and its largest timestamp are read only once, on entry.
		return false
	}
	c, p, f, g := &l.config, &l.producers, &s.runs[0], l.segments.last()
	unlimited := c.RetentionMs < 0 && c.RetentionBytes < 0
	onlyDeletes := c.Delete && !c.Compact && !c.RemoteStorage
	if unlimited || !onlyDeletes {
		return false // the counts describe only a log that retention.ms or retention.bytes limits on the local disk
	}
	if f.Producer >= 0 && len(p.lastTs) > 0 && f.done < p.began+p.of {
		// The run has idempotent producers, and not all have written yet. The others may still be in lastTs, the list of
		// earlier producers, and would be counted twice in the size of a snapshot.
		return false
	}
	if f.uniform.full <= 0 || f.done >= f.Count || !f.fills(g) {
		return false // the run's segments differ, it has ended, or it has not written the whole active segment
	}
	if c.Preallocate && g.prealloc != c.SegmentBytes {
		return false // the next segment preallocates another length
	}
	// Each future segment is counted with a snapshot, and a roll takes one only if the log has grown since the last snapshot.
	// A segment below the log start offset is deleted for that reason, and the counts know only deletions by size and by time.
	return l.logEnd > p.lastSnap && l.segments.at(1).base > l.logStart
}

// enter sets up the state for the time up to stop. It returns false if the log does not fit, or if
// the arithmetic could overflow.
func (w *steadyState) enter(r *runner, stop Millis) bool {
	s := r.sim
	if r.front == Never || !s.canFastForward() { // Never: the oldest segment has no record from which to measure ages
		return false
	}
	l, f := s.log, &s.runs[0]
	e, c, p := &f.uniform, &l.config, &l.producers
	*w = steadyState{
		sim: s, log: l, run: f, firstStamp: f.at + f.clock, size: f.bytes, done: f.done, groups: w.groups,
		at: f.at, num: uint64(f.IntervalNum), den: uint64(f.IntervalDen), clock: f.clock,
		full: e.full, gap: e.gap, entries: e.entries, stepped: e.stepped, span: Offset(e.full * f.Records),
		bytes: f.bytes * Bytes(e.full), rest: f.bytes * Bytes(e.full-e.entries*e.gap),
		interval: c.IndexIntervalBytes, capacity: c.SegmentIndexBytes,
		front: r.front, onDisk: r.onDisk, now: l.now, halt: s.tasks.copying.at,
		shift: l.epoch - min(c.RetentionMs, Never/2), sizeLimit: c.RetentionBytes, delay: c.FileDeleteDelayMs, withoutSnapshot: -1,
	}
	// An unlimited retention becomes a limit that is never reached. Half the range leaves room to add to it.
	if c.RetentionMs < 0 {
		w.shift = math.MinInt64 / 2
	}
	if c.RetentionBytes < 0 {
		w.sizeLimit = math.MaxInt64 / 2
	}

	// The loop adds to times, and multiplies times and call numbers by the run's ratio, without checking for overflow.
	// It also divides by the period.
	period := s.tasks.retention.period
	reach := max(stop-f.at, stop+w.shift-w.firstStamp) // the longest time that is converted to calls
	sumOverflows := period > Never-stop || w.delay > Never-stop
	if period <= 0 || sumOverflows || !intmath.Fits(int64(reach), f.IntervalDen) {
		return false
	}
	// Rounding up counts the calls before stop: at one call per 4 ms, those at 0, 4 and 8 precede a stop at 10.
	w.last = min(f.Count, int64((uint64(stop-f.at)*w.den+w.num-1)/w.num))
	if !intmath.Fits(w.last+2*w.full, f.IntervalNum) { // the ends of segments are also calculated beyond the last call
		return false
	}

	// All future snapshots must have one size, which depends on the number of producers.
	w.alive = p.alive
	if f.Producer >= 0 { // negative for a run without idempotent producers, which adds none
		w.alive = f.Producers
	}
	// The producers write in turn, so each call that remains before the next roll adds one.
	if p.alive+e.from+w.full-f.done < w.alive {
		return false // the next snapshot does not have all producers yet
	}
	w.snapshot = snapshotHeader + snapshotEntry*Bytes(int64(len(p.lastTs))+w.alive)
	w.numberSegments(l.segments.last())
	w.measure(l.segments.last())
	w.queueRemovals()
	w.setLimits(r)
	w.updateTotals()
	w.updateThresholds(r)
	w.updateAgeThresholds(r)
	if w.uneven {
		// Time indexes of unequal size are added up as the segments roll, are deleted and are removed.
		w.filled, w.dropped, w.removed = -1, w.firstLive, w.firstOnDisk
	}
	w.was.done, w.was.active, w.was.firstLive, w.was.firstOnDisk = w.done, w.active, w.firstLive, w.firstOnDisk
	return true
}

// numberSegments numbers the newest segments, which equal those that the run will fill, and counts the older ones as off
// the pattern. g is the active segment.
func (w *steadyState) numberSegments(g *segment) {
	l, e := w.log, &w.run.uniform
	n := int64(l.segments.len())
	w.first, w.base = e.from, e.base
	equal := int64(0) // segments that equal the future ones, including the active one
	// e.snapshot is the snapshot size of the run's segments so far, including g, so the second term is only a safeguard. If
	// the size is another, as after a producer has expired, all present segments are off the pattern.
	if e.snapshot == w.snapshot && g.snapshot == w.snapshot {
		// The segments since the offset e.since have the future snapshot size, so the first of them is segment 0.
		// Retention may have deleted some, so there can be fewer than their numbers suggest.
		w.active = int64((e.base - e.since) / w.span)
		w.first, w.base = e.from-w.active*w.full, e.since
		equal = min(n, w.active+1)
	}
	w.firstLive = w.active + 1 - equal
	w.offPattern = n - equal
	w.segments = n - (w.active - w.firstLive)
	oldest := l.segments.at(0)
	w.newest = oldest.maxTs
	w.ceiling, w.offPatternSize, w.offPatternNewest = math.MaxInt64, math.MaxInt64, Never
	if w.offPattern > 0 {
		// Retention deletes the oldest segments first, so no numbered one is deleted before stepping has deleted these.
		w.ceiling, w.offPatternSize, w.offPatternNewest = w.firstLive, oldest.size, oldest.maxTs
	}
	if oldest.maxTs < 0 {
		w.offPatternNewest = math.MinInt64 // it has no timestamps and ages by modification time, so every check is stepped
	}
}

// measure computes the size of one segment, and of what the counts do not cover. g is the active
// segment.
func (w *steadyState) measure(g *segment) {
	l, e, c := w.log, &w.run.uniform, &w.log.config
	tail := w.full - 1 - e.entries*e.gap // calls after the last entry of the offset index
	w.times = e.entries
	if e.entries == 0 || tail > 0 {
		w.times++ // the roll adds an entry for the largest timestamp, unless the last call already has one
	}
	// At these values, time indexes are never added up separately. enter lowers them if the indexes differ in size.
	w.filled, w.dropped, w.removed = Never, math.MaxInt64, math.MaxInt64
	// The time index gets an entry only for a new timestamp. If its entries can be less than a millisecond apart, their
	// number depends on when the segment began, so they are left out of unit. That applies to the entries that accompany
	// the offset index unless e.stepped, and to the entry of the roll if the tail takes less than a millisecond.
	// Without offset index entries, every time index has exactly the entry of the roll.
	tailWithinMillisecond := tail > 0 && uint64(tail)*w.num < w.den
	if e.entries > 0 && (!e.stepped || tailWithinMillisecond) {
		w.uneven = true
		w.times = 0
	}
	log, index, stamps := w.size*Bytes(w.full), OffsetIndexEntry*Bytes(e.entries), TimeIndexEntry*Bytes(w.times)
	w.unit = byteTotals{
		log: log, index: index + stamps, apparent: log + index + stamps + w.snapshot,
		allocated: blocks(log) + blocks(index) + blocks(stamps) + blocks(w.snapshot),
	}
	w.prealloc = g.prealloc
	w.trimmed = w.prealloc > log // the roll truncates the preallocated .log
	w.entrySnapshot = max(g.snapshot, 0)
	// The active segment's indexes are preallocated to segment.index.bytes, in whole entries.
	files := c.SegmentIndexBytes/OffsetIndexEntry*OffsetIndexEntry + c.SegmentIndexBytes/TimeIndexEntry*TimeIndexEntry
	w.other = byteTotals{
		apparent: files + w.entrySnapshot + l.epochFile + metadataFile, allocated: blocks(w.entrySnapshot) + smallFileBlocks, index: files,
	}
	w.closed = l.closedSum
	w.closed.plus(&w.unit, w.firstLive-w.active)
}

// queueRemovals groups the files that wait for removal by check. If any do not fit the pattern, the
// state ends when the first are due.
func (w *steadyState) queueRemovals() {
	l := w.log
	all := l.deleted.all()
	if w.groups.items == nil {
		w.groups.items = make([]removalGroup, 0, 64) // later entries into the state reuse it
	}
	w.groups.clear()
	w.groups.push(removalGroup{due: Never})
	w.firstOnDisk = w.firstLive
	w.wait = l.waitSum
	n := int64(len(all))
	w.files = w.segments + n - int64(l.alone)
	if n == 0 {
		return
	}
	w.entryFilesDue = all[n-1].due
	from := w.firstLive - n // number of the oldest waiting segment, if they all fit the pattern
	for i := range all {
		d := &all[i]
		// The waiting segments must be numbered ones that directly precede the oldest live segment. Numbers begin at 0,
		// and a live segment that is off the pattern would lie in between.
		inSequence := from >= 0 && w.offPattern <= 0 && d.base == w.base+w.span*Offset(from+int64(i))
		// A snapshot that waits alone, is removed later than its .log, or has another size is not covered by unit.
		hasUsualFiles := d.log != noFile && d.snapDue <= d.due && d.snap == w.snapshot
		if !inSequence || !hasUsualFiles {
			w.halt = min(w.halt, all[0].due)
			w.groups.clear()
			w.groups.push(removalGroup{due: Never})
			return
		}
		if i+1 < len(all) && all[i+1].due == d.due {
			continue // the next segment was deleted by the same check
		}
		front := w.front
		if i+1 < len(all) {
			front = all[i+1].firstAt
		}
		// The group takes the place of the sentinel.
		*w.groups.last() = removalGroup{d.due, from + int64(i) + 1, front}
		w.groups.push(removalGroup{due: Never})
	}
	// The counts now cover these files.
	w.firstOnDisk = from
	w.files -= n
	w.wait.plus(&w.unit, -n)
}

// setLimits decides which checks may be skipped and which deletions are left to stepping.
func (w *steadyState) setLimits(r *runner) {
	s, t, l := w.sim, r.t, w.log
	w.skipUntil = Never
	if s.more {
		w.skipUntil = s.ahead.At // the next step of the plan may change the retention settings
	}
	tasks := &s.tasks
	// The same checks are skipped as in stepping. Under retention.bytes, the longer steps would move the figures of a caller that
	// interpolates between them, so it must allow that (skipsBySize). Tasks with the same period are never skipped, because their
	// order depends on their last runs; see [tasks.skip].
	checksEverySize := l.config.RetentionBytes >= 0 && !s.skipsBySize
	if checksEverySize || tasks.sharePeriod() {
		w.skipUntil = 0 // no check is skipped
	}
	if (r.regular.OK && t.band == nil) || t.counts.FirstDeletion == Never {
		// The next deletion may begin the band, which only regular traffic has, or is the first of the simulation. Both reset
		// the recorded ages, which only stepping does. So steppedFrom stays 0, and every deletion is stepped.
		return
	}
	w.steppedFrom = math.MaxInt64
	// leader-epoch-checkpoint holds the log start offset as text, so it grows by a byte when that passes from 999 to 1000.
	// Find the first segment whose base offset has more digits. powers holds the powers of ten that fit an offset.
	// The counts assume a constant size for that file, so the deletion that reaches this segment is stepped.
	if startDigits := int(l.epochFile - epochFileText); startDigits < len(powers) {
		w.steppedFrom = int64((powers[startDigits] - w.base + w.span - 1) / w.span)
	}
	if l.segments.last().snapshot == noFile {
		// After a deletion, leave assumes that the active segment has the newest snapshot. That holds from the next roll on.
		w.withoutSnapshot = w.active
	}
}

// plus adds n times u.
func (s *byteTotals) plus(u *byteTotals, n int64) {
	s.log += u.log * Bytes(n)
	s.apparent += u.apparent * Bytes(n)
	s.allocated += u.allocated * Bytes(n)
	s.index += u.index * Bytes(n)
}

// mayDelete reports whether the segments below keep can be deleted without stepping. That excludes
// a deletion that reaches the active segment, and those that setLimits leaves to stepping. The new files must also be due
// after those that waited on entry, to keep the groups in order. They may not be if file.delete.delay.ms was lowered.
func (w *steadyState) mayDelete(keep int64, now Millis) bool {
	return keep < min(w.active, w.steppedFrom) && w.active != w.withoutSnapshot && now+w.delay > w.entryFilesDue
}

// skipExpiry skips producer expiry checks that would find nothing. It returns the time of the next
// check, which may be now.
//
//go:noinline
func (w *steadyState) skipExpiry(now Millis) Millis {
	l, p, t := w.log, &w.log.producers, &w.sim.tasks
	oldest := p.oldest
	if w.run.Producer >= 0 {
		// The run's producers write in turn, so with 3 known producers the oldest one wrote 3 calls ago. Calls are counted
		// up to the start of the segment that is active now, where stepping last looks for the oldest producer.
		_, made, _ := w.positionAt(now)
		calls := max(w.done, w.first+made*w.full)
		oldest = min(oldest, w.call(calls-min(w.alive, p.alive+calls-w.run.done))+w.run.clock)
	} else if p.alive > 0 {
		oldest = min(oldest, p.stamp(p.until-p.alive)) // the producers of an earlier run are still known
	}
	quiet := Never
	if oldest != Never {
		quiet = intmath.Add(oldest, l.broker.ProducerExpiration) - l.epoch
	}
	if w.sim.more {
		quiet = min(quiet, w.sim.ahead.At) // the next step of the plan may add producers with older timestamps
	}
	t.skip(&t.expiry, quiet)
	return t.expiry.at
}

// positionAt returns the number of calls before a time, the segment that is then active, and the
// calls in that segment.
func (w *steadyState) positionAt(now Millis) (done, made, n int64) {
	// Calls that are made already stay made, and none is made at or after the stop.
	done = max(w.done, min(w.last, int64((uint64(now-w.at)*w.den+w.num-1)/w.num)))
	made = (done - 1 - w.first) / w.full // a full segment stays active until the next call rolls it
	return done, made, done - w.first - made*w.full
}

// syncRun updates the run and its producers with the calls made.
func (w *steadyState) syncRun() {
	f, p := w.run, &w.log.producers
	if f.Producer >= 0 {
		p.alive = min(w.alive, p.alive+w.done-f.done)
		p.until = w.done
	}
	f.skipTo(w.done)
}

// updateTotals adds up the bytes that the counts do not cover.
func (w *steadyState) updateTotals() {
	w.indexes = w.closed.index + w.other.index
	w.apparent = w.closed.apparent + w.wait.apparent + w.other.apparent
	w.allocated = w.closed.allocated + w.wait.allocated + w.other.allocated
}

// timeIndexBytes returns the size of the time indexes of a range of segments. It is used if they
// differ, and are therefore not part of unit.
func (w *steadyState) timeIndexBytes(from, to int64) (all byteTotals) {
	for k := from; k < to; k++ {
		stamps := TimeIndexEntry * Bytes(w.timesOf(k))
		all.index += stamps
		all.apparent += stamps
		all.allocated += blocks(stamps)
	}
	return all
}

// fill adds the time indexes of the segments that roll before a time, and updates missingTimes.
//
//go:noinline
func (w *steadyState) fill(now Millis) {
	_, made, n := w.positionAt(now)
	more := w.timeIndexBytes(w.active, made)
	w.closed.plus(&more, 1)
	entries := (n - 1) / w.gap
	w.missingTimes = entries - w.indexed(w.first+made*w.full, entries)
	w.active = made
	w.filled = now
	w.updateTotals()
}

// drop makes room for one more removal group, and moves the time indexes of the segments below keep
// to the waiting files.
//
//go:noinline
func (w *steadyState) drop(keep int64) {
	if len(w.groups.items) == cap(w.groups.items) {
		w.groups.room(1)
	}
	if w.uneven {
		more := w.timeIndexBytes(w.firstLive, keep)
		w.closed.plus(&more, -1)
		w.wait.plus(&more, 1)
		w.dropped = keep
		w.updateTotals()
	}
}

// remove subtracts the time indexes of the segments below upTo.
//
//go:noinline
func (w *steadyState) remove(upTo int64) {
	more := w.timeIndexBytes(w.firstOnDisk, upTo)
	w.wait.plus(&more, -1)
	w.removed = upTo
	w.updateTotals()
}

// recordHigh records totals that exceed a maximum: of the whole run, of the steady-state range, or of the numbers of
// segments and open files. It then raises the thresholds.
//
//go:noinline
func (w *steadyState) recordHigh(r *runner, log, apparent, allocated Bytes) {
	t, band := r.t, r.t.band
	now := max(w.now, w.call(w.done-1)) // the totals were reached by the last append or task
	t.peak.Log.reach(now, log)
	t.peak.Apparent.reach(now, apparent)
	if allocated > t.peak.Allocated.Bytes {
		t.peak.Allocated.reach(now, allocated)
		w.use(&t.most, log, apparent, allocated)
	}
	if band != nil {
		band.Log.High = max(band.Log.High, log)
		band.Apparent.High = max(band.Apparent.High, apparent)
		if allocated > band.Allocated.High {
			band.Allocated.High, band.MostAt = allocated, now
		}
	}
	// The counts rise only at a roll, so they date from the creation of the active segment.
	created := w.log.active().created
	if w.active > w.was.active { // the log's own list does not have the segments that rolled since entry
		created = w.begins(w.active)
	}
	if n := w.segments + w.active - w.firstLive; n > t.counts.Segments {
		t.counts.Segments, t.counts.SegmentsAt = n, created
	}
	if n := w.files + w.active - w.firstOnDisk; n > t.counts.OpenFiles {
		t.counts.OpenFiles, t.counts.OpenFilesAt = n, created
	}
	w.updateThresholds(r)
}

// recordLow records totals that are below a minimum of the steady-state range.
//
//go:noinline
func (w *steadyState) recordLow(r *runner, log, apparent, allocated Bytes) {
	band := r.t.band
	band.Log.Low = min(band.Log.Low, log)
	band.Apparent.Low = min(band.Apparent.Low, apparent)
	if allocated < band.Allocated.Low {
		band.Allocated.Low, band.LeastAt = allocated, w.now
	}
	w.updateThresholds(r)
}

// recordAge records the age of the oldest record before and after a deletion. front is when the new
// oldest segment began.
//
//go:noinline
func (w *steadyState) recordAge(r *runner, now, front Millis) {
	ages := &r.t.ages
	ages.read(now, now-w.front)
	ages.AtDeletion.include(now - w.front)
	ages.read(now, now-front)
	w.updateAgeThresholds(r)
}

// recordAgeOnDisk records the age of the oldest files before and after a removal. front is when the
// new oldest segment began.
//
//go:noinline
func (w *steadyState) recordAgeOnDisk(r *runner, now, front Millis) {
	ages := &r.t.ages
	ages.AtRemoval.include(now - w.onDisk)
	ages.OnDisk.include(now - w.onDisk)
	ages.OnDisk.include(now - front)
	w.updateAgeThresholds(r)
}

// updateAgeThresholds caches the current extreme ages; only ages beyond them need recording.
func (w *steadyState) updateAgeThresholds(r *runner) {
	ages := &r.t.ages
	// Each age counts towards two ranges, so it needs recording once it exceeds the lower of their maximums.
	w.earliest, w.eldest = ages.AtDeletion.Low, min(ages.AtDeletion.High, ages.Readable.High)
	w.shortest, w.longest = ages.AtRemoval.Low, min(ages.AtRemoval.High, ages.OnDisk.High)
}

// recordGrowth records the current totals in the bucket, and in the runner for [runner.open].
//
//go:noinline
func (w *steadyState) recordGrowth(r *runner, b *Bucket, log, index, apparent, allocated Bytes) {
	u := &r.usage
	u.Log, u.Indexes, u.Apparent, u.Allocated = log, index, apparent, allocated
	u.Awaiting = w.wait.apparent + w.unit.apparent*Bytes(w.firstLive-w.firstOnDisk)
	b.grow(log, index, apparent, allocated)
}

// grow raises the maximums of the bucket to these totals.
func (b *Bucket) grow(log, index, apparent, allocated Bytes) {
	b.Log.High = max(b.Log.High, log)
	b.Indexes.High = max(b.Indexes.High, index)
	b.Apparent.High = max(b.Apparent.High, apparent)
	b.Allocated.High = max(b.Allocated.High, allocated)
}

// updateThresholds caches the current extremes; only values beyond them need recording.
func (w *steadyState) updateThresholds(r *runner) {
	t, band := r.t, r.t.band
	// Without a band, no minimum is recorded. With one, its maximums are at most the peaks, so they are exceeded first.
	w.low = byteTotals{math.MinInt64, math.MinInt64, math.MinInt64, 0}
	w.high = byteTotals{log: t.peak.Log.Bytes, apparent: t.peak.Apparent.Bytes, allocated: t.peak.Allocated.Bytes}
	if band != nil {
		w.low = byteTotals{log: band.Log.Low, apparent: band.Apparent.Low, allocated: band.Allocated.Low}
		w.high = byteTotals{log: band.Log.High, apparent: band.Apparent.High, allocated: band.Allocated.High}
	}
	w.mostSegments, w.mostFiles = t.counts.Segments-w.segments, t.counts.OpenFiles-w.files
}

// use fills in u as [log.use] does.
func (w *steadyState) use(u *Usage, log, apparent, allocated Bytes) {
	wait := w.wait
	wait.plus(&w.unit, w.firstLive-w.firstOnDisk)
	*u = Usage{
		Log: log, Apparent: apparent, Allocated: allocated, Indexes: w.closed.index + w.unit.index*Bytes(w.active-w.firstLive) + w.other.index,
		Awaiting: wait.apparent, AwaitingLog: wait.log, AwaitingAllocated: wait.allocated,
		Segments: w.segments + w.active - w.firstLive, OpenFiles: w.files + w.active - w.firstOnDisk,
	}
	u.MemoryMaps = 2 * u.OpenFiles // the offset index and the time index of each segment
}
