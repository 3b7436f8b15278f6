package core

import (
	"fmt"
	"math"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// CompactedOf returns the worst case of a compacted log whose cleaner keeps up. OK is false if the
// log is not compacted, or if no worst case is known.
//
// Two limits apply, and the lower one counts. By keys: the clean part holds at most one record per
// key, each alone in its batch, and the dirty part grows by whole segments until it is due for
// cleaning. By retention, with compact,delete: the log holds its oldest segment and the records
// written after it, however segments were merged. On top of either, every cleaning within
// file.delete.delay.ms leaves one more copy of the clean part on disk.
//
// Index files, and records written while a cleaning runs, are not counted.
//
// Kafka: LogCleanerManager.cleanableOffsets, Cleaner.cleanSegments, LocalLog.replaceSegments.
func CompactedOf(s Scenario) Bound {
	c, k := &s.log, &s.cleaner
	switch {
	case !c.Compact:
		return Bound{}
	case !k.Enabled:
		return Bound{Why: "the log cleaner is disabled (log.cleaner.enable or log.cleaner.threads), so the log is never compacted"}
	case len(s.steps) > 0: // the formulas use only the initial configuration, and assume a cleaner that is never interrupted
		return Bound{Why: "the scenario has scheduled changes"}
	}
	var best Bound // the lowest of the bounds that apply
	for _, b := range [...]Bound{s.compactedByKeys(), s.compactedByTime(), s.compactedBySize()} {
		if b.OK && (!best.OK || b.Log < best.Log) {
			best = b
		}
	}
	switch {
	case best.OK:
		s.addCopies(&best)
		return best
	case !cleans(c): // the ratio is 1, and max.compaction.lag.ms does not force a cleaning either
		return Bound{Why: "the dirty ratio never exceeds min.cleanable.dirty.ratio = 1, so the log is never compacted"}
	case k.Keys == 0: // only the wording differs from the last reason: it names the setting that would give a bound
		return Bound{Why: "record.keys is not set, so every key is assumed to be unique"}
	}
	return Bound{Why: "every key is unique, so the log grows for as long as records are written"}
}

// addTerm adds a term to the bound, unless it is zero.
func (b *Bound) addTerm(t Term) {
	if t.Bytes <= 0 {
		return
	}
	b.Terms = append(b.Terms, t)
	b.OnDisk = intmath.Add(b.OnDisk, t.Bytes)
	if !t.Removed {
		b.Log = intmath.Add(b.Log, t.Bytes)
	}
}

// compactedByKeys returns the bound that the number of keys sets: the clean part, and the dirty segments that can
// accumulate until a cleaning. OK is false if the keys are unique, or if no cleaning is sure to happen.
func (s *Scenario) compactedByKeys() Bound {
	c, k := &s.log, &s.cleaner
	// max.compaction.lag.ms compares timestamps with the clock, so it is reliable only if they exist and advance with the clock.
	// At a dirty ratio of 1, only the lag can start a cleaning, and cleans is false if the lag is not set.
	timestamps := s.evenTimestamps() && s.work.stamp.Kind != sim.AbsentTimestamp
	mayNeverClean := c.MinCleanableRatio >= sim.WholeRatio && (!timestamps || !cleans(c))
	if k.Distribution == sim.UniqueKeys || mayNeverClean {
		return Bound{} // no record is ever replaced, or the dirty part can grow without limit
	}
	b := Bound{OK: true, Limit: "record.keys"}
	live := s.liveBytes()
	b.addTerm(Term{Bytes: live, Keys: []string{"record.keys"},
		Formula: fmt.Sprintf("one record per key, each in its own batch: record.keys = %s × %d B", textfmt.Number(k.Keys), s.loneBytes())})

	segment, segmentKey := s.largestRolled()
	dirty := Term{Bytes: dirtyFor(c, s.mostClean()), Keys: []string{"min.cleanable.dirty.ratio"},
		Formula: "dirty segments, up to min.cleanable.dirty.ratio = " + settings[slotRow("min.cleanable.dirty.ratio")].text(c.MinCleanableRatio)}
	lag := intmath.Add(c.MaxCompactionLagMs, s.MostAhead()) // future timestamps reach the lag that much later
	if timestamps && c.MaxCompactionLagMs != units.Never && s.MostBytes(lag) < dirty.Bytes {
		// The lag forces a cleaning before the dirty ratio is reached.
		dirty = Term{Bytes: s.MostBytes(lag), Keys: []string{"max.compaction.lag.ms"},
			Formula: "dirty segments, written within max.compaction.lag.ms = " + c.MaxCompactionLagMs.String()}
	}
	b.addTerm(dirty)
	if c.MinCompactionLagMs > 0 { // without a lag, the cleaner does not look at timestamps, so future ones hold nothing back
		b.addTerm(Term{Bytes: s.cleanedGrowth(s.MostBytes(intmath.Add(c.MinCompactionLagMs, s.MostAhead()))), Keys: []string{"min.compaction.lag.ms"},
			Formula: "too new to clean, written within min.compaction.lag.ms = " + c.MinCompactionLagMs.String()})
	}
	// The active segment is never cleaned, and the dirty part passes its limit by up to one closed segment.
	b.addTerm(Term{Bytes: s.cleanedGrowth(bytesTimes(segment, 2)), Keys: []string{segmentKey},
		Formula: "the last closed segment and the active segment, each up to " + s.sizes().Size(segment)})
	b.addTerm(s.untilNextPass())
	return b
}

// compactedByTime returns the bound that retention.ms sets with compact,delete. OK is false if it sets none.
func (s *Scenario) compactedByTime() Bound {
	c := &s.log
	if !c.Delete || c.RetentionMs < 0 {
		return Bound{}
	}
	return s.compactedByRetention(Term{
		Bytes: s.cleanedGrowth(s.MostBytes(intmath.Add(c.RetentionMs, s.MostAhead()))), Keys: []string{"retention.ms"},
		Formula: "written within retention.ms = " + c.RetentionMs.String(),
	})
}

// compactedBySize returns the bound that retention.bytes sets with compact,delete. OK is false if it sets none.
func (s *Scenario) compactedBySize() Bound {
	c := &s.log
	if !c.Delete || c.RetentionBytes < 0 {
		return Bound{}
	}
	return s.compactedByRetention(Term{
		Bytes: s.cleanedGrowth(c.RetentionBytes), Keys: []string{"retention.bytes"}, Formula: "retention.bytes = " + s.sizes().Setting(c.RetentionBytes),
	})
}

// compactedByRetention adds the oldest segment and the wait for the cleaner to the retained data.
func (s *Scenario) compactedByRetention(retained Term) Bound {
	b := Bound{OK: true, Limit: retained.Keys[0]}
	b.addTerm(retained)
	b.addTerm(Term{Bytes: s.cleanedGrowth(s.cleanedGrowth(s.log.SegmentBytes)), Keys: []string{"segment.bytes"},
		Formula: "the oldest segment, which cleanings merge up to segment.bytes = " + s.sizes().Setting(s.log.SegmentBytes)})
	b.addTerm(s.untilNextPass())
	return b
}

// untilNextPass returns the term for the data that is written while the cleaner sleeps, and while replaced files wait for removal.
func (s *Scenario) untilNextPass() Term {
	backoff := s.cleaner.Backoff
	return Term{
		Bytes: s.cleanedGrowth(s.MostBytes(intmath.Add(backoff, s.log.FileDeleteDelayMs))), Keys: []string{"log.cleaner.backoff.ms"},
		Formula: "written until the cleaner's next pass, log.cleaner.backoff.ms = " + backoff.String() + ", and while old files wait",
	}
}

// addCopies adds the bytes that cleanings write within file.delete.delay.ms, while the old files still exist.
func (s *Scenario) addCopies(b *Bound) {
	c, k := &s.log, &s.cleaner
	if !cleans(c) {
		return // no cleaning ever starts, so there are no copies
	}
	window := intmath.Add(k.Backoff, c.FileDeleteDelayMs)
	written := s.MostBytes(window)
	segment, _ := s.largestRolled()
	// A complete cleaning leaves nothing cleanable, so the next needs another pass and another segment.
	copies := int64(c.FileDeleteDelayMs/k.Backoff) + 1
	if s.evenTimestamps() && s.rollsAreFew() {
		// Timestamps follow the clock, and no segment rolls for a full index or for its offsets. So the number of rolls is known
		// too: by size, of segments that are at most one append short of full, and by time, with the largest jitter. In any other
		// case, rolls may be more frequent than this count, and only the number of passes limits the copies.
		span := max(c.MaxSegmentMs()-min(c.SegmentJitterMs, c.SegmentMs), 0)
		rolls := intmath.Add(int64(written/(c.SegmentBytes-s.LargestAppend()+1)), int64(window/intmath.Add(span, 1)))
		if c.Delete || c.MaxCompactionLagMs != units.Never {
			rolls++ // a deletion or the lag can start a cleaning just before a roll
		}
		copies = min(copies, intmath.Add(rolls, 1)) // plus 1, as a segment may have rolled just before the window
	}
	if k.reach != math.MaxInt64 {
		// The dedupe buffer is full after k.reach records; MaxInt64 means that all keys fit. A full buffer splits a cleaning into
		// rounds. They go on until the log is below the ratio again, which takes longer if the clean part shrinks.
		excess := b.Log
		if !c.Delete && k.Tombstones == 0 && c.MaxCompactionLagMs == units.Never {
			// Retention and tombstones can shrink the clean part, and a maximum lag keeps the rounds going below the ratio. Without
			// them, only the data since the last cleaning is above the ratio: the last closed segment, the active one, and the
			// writes of the window.
			excess = min(excess, intmath.Add(bytesTimes(segment, 2), written))
			excess = min(b.Log, intmath.Add(excess, dirtyFor(c, excess)))
		}
		copies = intmath.Add(copies, int64(excess/bytesTimes(s.smallestRecord(), k.reach))) // one per full buffer
	}
	each := b.Log // size of one copy
	if k.Distribution != sim.UniqueKeys {
		each = min(each, s.mostClean()) // with repeating keys, a cleaning writes at most one record per key
	}
	b.addTerm(Term{
		Bytes: bytesTimes(each, copies), Keys: []string{"file.delete.delay.ms"}, Removed: true,
		Formula: fmt.Sprintf("%s of the clean part within file.delete.delay.ms = %s", textfmt.Count(copies, "new copy", "new copies"), c.FileDeleteDelayMs),
	})
}

// largestRolled returns the largest size at which a segment rolls, and the setting that limits it.
func (s *Scenario) largestRolled() (size units.Bytes, key string) {
	// Kafka measures segment.ms by timestamps, so it limits the size only if they advance with the clock.
	if n := s.MostBytes(s.log.MaxSegmentMs()); s.evenTimestamps() && n < s.log.SegmentBytes {
		return n, "segment.ms"
	}
	return s.log.SegmentBytes, "segment.bytes"
}

// mostClean returns the maximum size of the clean part. It includes the rest of the segment at which a full dedupe
// buffer stops a cleaning.
func (s *Scenario) mostClean() units.Bytes {
	if s.cleaner.reach == math.MaxInt64 { // the dedupe buffer is never full
		return s.liveBytes()
	}
	segment, _ := s.largestRolled()
	return intmath.Add(s.liveBytes(), s.cleanedGrowth(segment))
}

// liveBytes returns the maximum size of one record per key, plus the empty batches that Kafka keeps: one per producer,
// and the last batch.
func (s *Scenario) liveBytes() units.Bytes {
	return intmath.Add(bytesTimes(s.loneBytes(), s.cleaner.Keys), bytesTimes(sim.BatchHeader, s.work.batching.producers+1))
}

// loneBytes returns the maximum size of a record that is alone in its batch. One record hardly compresses, so it is
// counted uncompressed.
func (s *Scenario) loneBytes() units.Bytes {
	b := &s.work.batching
	record := b.shape.RecordBytes(0, max(b.fixed, b.most, 1)-1) // the last record of a batch has the longest offset delta
	if compressed, plain := b.ratio.Terms(); compressed > plain {
		record = units.Bytes(intmath.MulDivUp(int64(record), compressed, plain)) // a compression.ratio above 1 enlarges the record
	}
	if b.averaged() {
		record += sim.BatchHeader/2 + 1 // the workload spreads the headers of uneven batches over their records
	}
	if b.transaction > 0 {
		record += sim.ControlBatch // each record may have a transaction marker of its own
	}
	return sim.BatchHeader + record + s.horizonBytes()
}

// horizonBytes returns the maximum number of bytes that a delete horizon adds to a record. The cleaner stores the time at which a
// batch's tombstones may be removed as its base timestamp. Each record's timestamp delta then counts from that time, and needs a
// longer varint.
func (s *Scenario) horizonBytes() units.Bytes {
	if s.cleaner.Tombstones == 0 {
		return 0
	}
	behind := intmath.Add(intmath.Add(s.horizon, s.MostBehind()), s.MostAhead())
	if s.work.stamp.Kind == sim.AbsentTimestamp {
		behind = intmath.Add(behind, Epoch) // the timestamp is -1, so the delta spans all the time since 1970
	}
	return sim.VarintBytes(int64(intmath.Add(behind, s.log.DeleteRetentionMs))) // one byte replaces the delta 0, or lengthens the record's size
}

// smallestRecord returns the minimum average record size of a batch.
func (s *Scenario) smallestRecord() units.Bytes {
	b := &s.work.batching
	compressed, plain := b.ratio.Terms()
	return max(1, units.Bytes(intmath.MulDiv(int64(b.uncompressed(1)), compressed, plain))-1)
}

// cleanedGrowth returns the maximum size of appended bytes after delete horizons are added.
func (s *Scenario) cleanedGrowth(size units.Bytes) units.Bytes {
	return intmath.Add(size, units.Bytes(intmath.MulDivUp(int64(size), int64(s.horizonBytes()), int64(s.smallestRecord()))))
}

// bytesTimes returns b × n, capped at the largest Bytes.
func bytesTimes(b units.Bytes, n int64) units.Bytes {
	return units.Bytes(intmath.MulDiv(int64(b), n, 1))
}
