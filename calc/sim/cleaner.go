package sim

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// This file holds the log cleaner's rules: which part of a log it cleans, how it groups segments
// and how it swaps them. Which records survive is left to a [logContents].

// WholeRatio is 1 in the unit of ratios, shares and probabilities: billionths.
const WholeRatio = 1_000_000_000

// CleanerConfig configures the broker's log cleaner for a [Plan].
//
// Kafka: CleanerConfig.
type CleanerConfig struct {
	Backoff Millis // log.cleaner.backoff.ms, at least 1
	MapKeys int64  // keys that fit in the dedupe buffer, at least 1; see [DedupeKeys]

	// Keys describes the records statistically, and the cleaner keeps their expected bytes. If Keys
	// is nil, the cleaner follows each record, and every [Append] must have Contents.
	Keys *KeyModel
}

// DedupeEntry is the size of an entry of the dedupe buffer: an MD5 hash and an offset.
//
// Kafka: SkimpyOffsetMap.bytesPerEntry.
const DedupeEntry Bytes = 24

// DedupeKeys returns how many keys one cleaner thread can map with a dedupe buffer of the given
// size. loadFactor is in billionths.
//
// Kafka: LogCleaner.CleanerThread, Cleaner.buildOffsetMapForSegment.
func DedupeKeys(buffer Bytes, loadFactor int64) int64 {
	const maxBuffer = 1<<31 - 1 // Kafka uses at most 2 GiB per thread, the size of one ByteBuffer
	return intmath.MulDiv(int64(min(buffer, maxBuffer)/DedupeEntry), loadFactor, WholeRatio)
}

// Cleaning describes one cleaning of a log.
type Cleaning struct {
	At     Millis
	Reason Reason // [ByDirtyRatio] or [ByMaxLag]

	FirstDirty Offset
	Limit      Offset // first offset that may not be cleaned
	End        Offset // offset reached; below Limit if the dedupe buffer filled up

	Before, After         Bytes // size of the rewritten segments, and of their replacements
	Read, Kept            int64 // records in them
	Segments, NewSegments int64
}

// CleanedGroup is a run of segments that a cleaning merged into one.
type CleanedGroup struct {
	Base          Offset
	Segments      int
	Before, After Bytes
}

// logContents knows which records a log holds, and so which of them survive a cleaning. It has two
// implementations: [exactContents] and [expectedContents].
type logContents interface {
	// add records that calls from, from+1, … of a run were just appended to the active segment.
	add(l *log, f *appendRun, from, calls int64)
	// begin starts a cleaning of the range from firstDirty to limit, and returns the offset at which
	// the dedupe buffer is full, or limit.
	begin(l *log, firstDirty, limit Offset) (end Offset)
	// rewrite fills a new segment with what survives of a group that ends before the offset next.
	// Groups are passed oldest first. It returns false if an index of the new segment overflows.
	rewrite(l *log, c *Cleaning, group []segment, next Offset, into *segment) bool
	// finish ends a cleaning, and sets its record counts.
	finish(c *Cleaning)
	// dropBefore forgets the records of deleted segments.
	dropBefore(o Offset)
	// survival returns the probability, in billionths, that a cleaned offset still has its record.
	survival(o, checkpoint Offset) int64
	// size returns the number of entries that a clone has to copy.
	size() int
	clone() logContents
}

// logCleaner is the state of the log cleaner for one log.
type logCleaner struct {
	config   CleanerConfig
	contents logContents
	expected *expectedContents // contents, unless the cleaner follows each record
	files    retiredFiles

	settled    settledPrefix
	minSettled int // tests change it

	checkpoint Offset     // end of the last cleaning, as in cleaner-offset-checkpoint
	dirty      dirtyRange // call scan before reading it

	started  Millis // passes are due at started + k·Backoff, k ≥ 1
	passed   Millis // passes up to this time are over
	midRound bool   // the log was just cleaned, and the round's deletion comes next

	passAt      Millis // time of the last cleaning
	passWritten Bytes  // written by all cleanings at that time

	uncleanable bool // a cleaning failed; the cleaner ignores the log until a restart

	unswapped    segment // .cleaned files, such as those that a failed cleaning leaves
	hasUnswapped bool

	last     Cleaning
	groups   []CleanedGroup // of the last cleaning
	rewrites []segment      // the new segment of each group
	fullest  *log           // see [Simulation.MidCleaning]
}

func newLogCleaner(config *CleanerConfig) *logCleaner {
	if config == nil {
		return nil
	}
	c := &logCleaner{config: *config, contents: &exactContents{}, passed: -1, minSettled: MinSettled, last: Cleaning{At: Never}}
	c.config.Backoff, c.config.MapKeys = max(config.Backoff, 1), max(config.MapKeys, 1)
	if config.Keys != nil {
		c.expected = newExpectedContents(config.Keys, c.config.MapKeys)
		c.contents = c.expected
	}
	c.dirty.reset()
	return c
}

func (c *logCleaner) clone() *logCleaner {
	if c == nil {
		return nil
	}
	d := *c
	d.contents, d.files.removals = c.contents.clone(), c.files.removals.clone()
	d.expected, _ = d.contents.(*expectedContents)
	d.groups, d.rewrites, d.fullest = nil, nil, nil
	return &d
}

// firstDirty returns the first offset that no cleaning has covered.
func (l *log) firstDirty() Offset { return max(l.cleaner.checkpoint, l.logStart) }

// dirtyRange divides a log's segments into clean, cleanable and uncleanable ones. Its bounds only
// move forward between cleanings, so that a scan does not look at a segment twice.
type dirtyRange struct {
	first     int   // index of the segment that spans the first dirty offset
	limit     int   // index of the first segment that may not be cleaned
	before    Bytes // size of the segments before first
	cleanable Bytes // size of the segments from first to before limit

	seen   int    // index of the first dirty segment that is not included in oldest
	oldest Millis // smallest positive timestamp of the first batch of a dirty segment
}

func (d *dirtyRange) reset() { *d = dirtyRange{oldest: Never} }

// scan brings the cleaner's division of the log up to date.
//
// As a simplification, the high watermark limits the cleanable range, where Kafka uses the last stable offset. The two differ
// while a transaction is open. So a hanging transaction stops compaction in Kafka, but a [LastStable] step stops only uploads.
//
// Kafka: LogCleanerManager.cleanableOffsets, findFirstUncleanableSegment, maxCompactionDelay.
func (l *log) scan() *dirtyRange {
	d, all, firstDirty := &l.cleaner.dirty, l.segments.all(), l.firstDirty()
	active := len(all) - 1
	// A segment is clean once it lies wholly below the first dirty offset. The active segment can still grow, so it stays dirty.
	for d.first < active && all[d.first+1].base <= firstDirty {
		d.before += all[d.first].size
		if d.limit > d.first { // it was counted as cleanable
			d.cleanable -= all[d.first].size
		}
		d.first++
		d.limit = max(d.limit, d.first)
		d.seen, d.oldest = d.first, Never // the oldest timestamp may have been that of this segment
	}
	// A dirty segment is cleanable once it has rolled, lies below the high watermark, and is past min.compaction.lag.ms.
	for d.limit < active && all[d.limit+1].base <= l.highWatermark && l.cleanableAt(&all[d.limit]) <= l.now {
		d.cleanable += all[d.limit].size
		d.limit++
	}
	// Only max.compaction.lag.ms needs the oldest timestamp. Kafka ignores timestamps that are not positive.
	for ; d.seen < active && l.config.MaxCompactionLagMs != Never; d.seen++ {
		if first := all[d.seen].batchTs; first > 0 {
			d.oldest = min(d.oldest, first)
		}
	}
	return d
}

// cleanableAt returns the time from which min.compaction.lag.ms allows cleaning a segment. Without a lag, Kafka ignores the
// timestamps, so even one in the future delays nothing.
func (l *log) cleanableAt(s *segment) Millis {
	if l.config.MinCompactionLagMs <= 0 {
		return 0
	}
	return intmath.Add(l.newest(s)-l.epoch, l.config.MinCompactionLagMs)
}

// overdueAt returns the time from which max.compaction.lag.ms forces a cleaning.
func (l *log) overdueAt(d *dirtyRange) Millis {
	if d.oldest == Never {
		return Never
	}
	return intmath.Add(d.oldest-l.epoch+1, l.config.MaxCompactionLagMs) // the lag must be exceeded, not only reached
}

// cleanBytes returns the size of the segments that begin below the first dirty offset. A segment with that offset in
// its middle is both clean and cleanable.
//
// Kafka: LogToClean.
func (l *log) cleanBytes() Bytes {
	d := &l.cleaner.dirty
	if s := l.segments.at(d.first); s.base < l.firstDirty() {
		return d.before + s.size
	}
	return d.before
}

// reasonToClean returns the setting that makes the log due for cleaning, or "".
//
// Kafka: LogCleanerManager.grabFilthiestCompactedLog.
func (l *log) reasonToClean() Reason {
	switch d := l.scan(); {
	case d.cleanable == 0:
		return "" // not even max.compaction.lag.ms forces a cleaning then
	case int64(d.cleanable) > intmath.MulDiv(int64(l.cleanBytes()+d.cleanable), l.config.MinCleanableRatio, WholeRatio):
		return ByDirtyRatio
	case l.overdueAt(d) <= l.now:
		return ByMaxLag
	}
	return ""
}

// clean rewrites every segment below the offset that the dedupe buffer reaches, whether or not
// anything in it changes. It first writes a new segment for each group of old ones, and then swaps them all.
//
// Kafka: Cleaner.doClean, cleanSegments; CleanerThread.tryCleanFilthiestLog.
func (l *log) clean(reason Reason) {
	c, all := l.cleaner, l.segments.all()
	run := &c.last
	*run = Cleaning{At: l.now, Reason: reason, FirstDirty: l.firstDirty(), Limit: all[c.dirty.limit].base}
	run.End = c.contents.begin(l, run.FirstDirty, run.Limit)
	skipped := l.skipSettled(run)          // the oldest segments no longer change, and are counted as one block
	count := l.segmentIndex(run.End-1) + 1 // the segment in which the cleaning ends is rewritten whole
	c.groups, c.rewrites = c.groups[:0], c.rewrites[:0]
	for from := skipped; from < count; {
		n, size := l.groupSize(all[from:count], run.Limit)
		group := all[from : from+n]
		from += n
		c.rewrites = slices.Grow(c.rewrites, 1)[:len(c.rewrites)+1]
		s := &c.rewrites[len(c.rewrites)-1]
		l.initSegment(s, group[0].base)
		if !c.contents.rewrite(l, run, group, all[from].base, s) {
			// An index of the new segment overflowed. Kafka gives up on the log, and leaves the .cleaned files.
			c.uncleanable = true
			c.unswapped = *s
			break
		}
		s.close(l.now)
		s.mtime = group[n-1].mtime // Kafka keeps it, so a cleaning does not delay retention by modification time
		c.groups = append(c.groups, CleanedGroup{s.base, n, size, s.size})
		run.Before += size
		run.After += s.size
		run.Segments += int64(n)
		run.NewSegments++
	}
	c.contents.finish(run)
	if c.expected == nil {
		// A cleaner that follows each record replays traces, which also list the files during a cleaning.
		c.fullest = l.fullestMoment()
	}

	dirty := c.dirty // swap resets it
	gone := l.removedWhileCleaning(run)
	if skipped > 0 {
		gone -= l.retireSettled(gone)
	}
	l.swap(skipped, c.groups, c.rewrites, gone)
	if skipped > 0 {
		// Such a log is too long to scan from its start again, so the next scan begins at the last new segment. That segment
		// counts as cleanable until the scan passes it, and the limit moves down by the number of segments that were merged away.
		last := int(run.NewSegments) - 1
		size := c.groups[len(c.groups)-1].After
		c.dirty = dirtyRange{
			first: last, limit: dirty.limit - int(run.Segments-run.NewSegments), seen: last, oldest: Never,
			before: run.After - size, cleanable: dirty.before + dirty.cleanable - run.Before + size,
		}
	}
	c.hasUnswapped = c.uncleanable
	if c.uncleanable {
		l.event(Uncleanable, run.FirstDirty, IllegalArgument)
	} else {
		c.checkpoint = run.End // a failed cleaning leaves the checkpoint, so its range stays dirty
		l.extendSettled()
		l.event(Cleaned, run.FirstDirty, reason)
	}
}

// fastestCleaning is the most that a cleaner thread is assumed to write per second.
const fastestCleaning = 1 << 30

// removedWhileCleaning returns how many bytes of old segments are already removed when a cleaning ends.
//
// Kafka swaps each group as soon as it is rewritten, so the second copy is at most the current group and what the
// cleaner writes within file.delete.delay.ms. A trace is exempt, because its clock stands still during a cleaning.
//
// Kafka: Cleaner.doClean, cleanSegments.
func (l *log) removedWhileCleaning(run *Cleaning) Bytes {
	c := l.cleaner
	if c.expected == nil {
		return 0
	}
	// The cleanings of one pass have the same time here, but really follow each other, so their bytes add up.
	if c.passAt != l.now {
		c.passAt, c.passWritten = l.now, 0
	}
	const second = 1000 // a shorter delay counts as one second
	withinDelay := Bytes(intmath.MulDiv(fastestCleaning, int64(max(l.config.FileDeleteDelayMs, second)), second))
	// With the defaults, 60 GiB are written within the delay, plus a group of 1 GiB. A cleaning that writes 100 GiB has then
	// removed 39 GiB. If earlier cleanings of the pass have already exceeded that limit, only the bytes of this one count.
	copied := max(intmath.Add(withinDelay, l.config.SegmentBytes), c.passWritten)
	c.passWritten = intmath.Add(c.passWritten, run.After)
	return max(0, c.passWritten-copied)
}

// groupSize returns how many of the given segments, from the first on, are merged into one, and
// their size. The limits apply to the sizes before the cleaning. The last segment is taken to end
// at limit.
//
// Kafka: Cleaner.groupSegmentsBySize.
func (l *log) groupSize(segments []segment, limit Offset) (n int, size Bytes) {
	size, entries, times := segments[0].size, segments[0].entries, segments[0].times
	for n = 1; n < len(segments); n++ {
		s, next := &segments[n], limit
		if n+1 < len(segments) {
			next = segments[n+1].base
		}
		entries, times = entries+s.entries, times+s.times
		tooLarge := size+s.size > l.config.SegmentBytes
		indexTooLarge := max(OffsetIndexEntry*Bytes(entries), TimeIndexEntry*Bytes(times)) > l.config.SegmentIndexBytes
		// Kafka exempts an empty segment, or one would be left for every 2^31 offsets.
		offsetOverflows := !s.empty() && next-1-segments[0].base > MaxRelativeOffset
		if tooLarge || indexTooLarge || offsetOverflows {
			break
		}
		size += s.size
	}
	return n, size
}

// swap replaces groups of segments, from index at on, by their rewrites. The old files wait for
// removal, except the snapshot at each group's base offset, and the oldest segments of up to gone bytes in total,
// which are removed at once.
//
// Kafka: LocalLog.replaceSegments, UnifiedLog.replaceSegments.
func (l *log) swap(at int, groups []CleanedGroup, rewrites []segment, gone Bytes) {
	all, end := l.segments.all(), at
	for i, g := range groups {
		for k := range g.Segments {
			old := &all[end+k]
			l.closedSum.add(old, -1)
			snapshot := old.snapshot
			if k == 0 {
				// The new segment has this base offset, so it takes over the snapshot.
				rewrites[i].snapshot = snapshot
				snapshot = noFile
			}
			if gone > 0 && gone >= old.size { // without gone > 0, an empty segment would never wait for removal
				// Its file.delete.delay.ms passed while later groups were cleaned; see [log.removedWhileCleaning].
				gone -= old.size
				l.event(Remove, old.base, ByCleaning)
				continue
			}
			l.retire(old, snapshot, true)
		}
		l.closedSum.add(&rewrites[i], 1)
		end += g.Segments
	}

	// Merging shortens the list. The segments before index at move up, so that the newer ones stay in place.
	fewer := end - at - len(groups)
	if fewer > 0 {
		copy(all[fewer:], all[:at])
	}
	copy(all[at+fewer:end], rewrites)
	l.segments.popFront(fewer)
	l.cleaner.dirty.reset()
}

// fullestMoment returns a copy of the log at the first moment of the pending swap at which its
// files are largest: one group's .cleaned files are complete, and the earlier groups are swapped.
func (l *log) fullestMoment() (fullest *log) {
	groups, rewrites := l.cleaner.groups, l.cleaner.rewrites
	moment, most := l.filesOnly(), Bytes(-1)
	for i := range groups {
		moment.cleaner.unswapped, moment.cleaner.hasUnswapped = rewrites[i], true
		var u Usage
		if moment.use(&u); u.Apparent > most {
			fullest, most = moment.filesOnly(), u.Apparent
		}
		moment.swap(i, groups[i:i+1], []segment{rewrites[i]}, 0)
	}
	return fullest
}

// filesOnly returns a copy of the log that knows its files but not its records.
func (l *log) filesOnly() *log {
	shallow, cleaner := *l, *l.cleaner
	cleaner.contents, shallow.cleaner = &exactContents{}, &cleaner
	return shallow.clone()
}

// forgetOldest tells the cleaner that retention is about to delete the n oldest segments.
func (l *log) forgetOldest(n int) {
	d := &l.cleaner.dirty
	// The dirty range holds indexes into the list of segments, which each deletion shifts by one.
	for i := range n {
		if l.cleaner.settled.segments > 0 {
			l.cleaner.settled.include(l, i, -1)
		}
		size := l.segments.at(i).size
		if d.first > 0 { // the segment is clean
			d.before -= size
			d.first, d.limit, d.seen = d.first-1, d.limit-1, d.seen-1
			continue
		}
		if d.limit > 0 { // the segment is dirty and cleanable
			d.cleanable -= size
			d.limit--
		}
		d.seen, d.oldest = 0, Never // the oldest timestamp may have been that of this segment
	}
	l.cleaner.contents.dropBefore(l.segments.at(n).base)
}
