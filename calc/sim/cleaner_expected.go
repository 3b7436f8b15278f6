package sim

import (
	"math"
	"slices"
	"sort"

	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// recordSpan is a range of offsets within one segment, whose batches are taken to be equal.
type recordSpan struct {
	low, high Offset
	from, to  Millis  // when the first and the last batch were appended
	batches   float64 // as appended
	payload   float64 // bytes as appended, without the batch headers
	records   float64 // expected number of remaining records

	horizon Millis  // when its tombstones expire; Never before its first cleaning
	expired bool    // its tombstones are gone
	longer  float64 // bytes by which the delete horizon makes a record longer
	stamped float64 // share of the surviving values whose batch has a delete horizon
}

func (p *recordSpan) offsets() float64 { return float64(p.high - p.low) }

// absorb extends p by the span that follows it.
func (p *recordSpan) absorb(next *recordSpan) {
	if total := p.records + next.records; total > 0 { // both are averages per record, so they are weighted
		p.longer = (mul(p.longer, p.records) + mul(next.longer, next.records)) / total
		p.stamped = (mul(p.stamped, p.records) + mul(next.stamped, next.records)) / total
	}
	p.high, p.to = next.high, next.to
	p.batches, p.payload, p.records = p.batches+next.batches, p.payload+next.payload, p.records+next.records
}

// expectedContents is the [logContents] that keeps the expected number and size of the surviving
// records. Its cost grows with segments and cleanings, not with records or keys.
//
// A record survives a cleaning unless a newer record has its key. curve.unseen(n) is the expected number of keys that do not
// occur in n records, so unseen(a) − unseen(b) of the records with a to b newer ones survive. A cleaning sees the records below
// its End. Products are written as mul, which rounds them equally on all platforms.
type expectedContents struct {
	curve      *keyCurve
	shape      RecordShape
	tombstones float64 // share of the records
	value      float64 // uncompressed bytes of a record with a value
	tombstone  float64 // uncompressed bytes of a tombstone
	reach      int64   // records after which the dedupe buffer is full
	settle     int64   // records after which nearly all keys have been written

	spans           []recordSpan // sorted by offset
	oldestTombstone Millis       // greatest age that a tombstone had at a cleaning

	// A busy log cleans the same spans at the same distances from its end, again and again.
	survivors recent[survivors]
	oldest    recent[int64]

	// The state of a cleaning.
	read, written int // spans[:written] replace spans[:read]
	before, after float64
}

func newExpectedContents(m *KeyModel, mapKeys int64) *expectedContents {
	e := &expectedContents{curve: newKeyCurve(m), shape: m.Shape, tombstones: float64(m.Tombstones) / WholeRatio}
	e.reach, e.settle = e.curve.recordsFor(float64(mapKeys)), e.curve.recordsToSettle()
	if m.Shape.Value == Null {
		e.tombstones = 1 // every record is a tombstone, whatever share is configured
	}
	tombstone := m.Shape
	tombstone.Value = Null
	e.value, e.tombstone = float64(m.Shape.RecordBytes(0, 0)), float64(tombstone.RecordBytes(0, 0))
	return e
}

func (e *expectedContents) size() int { return len(e.spans) }

func (e *expectedContents) clone() logContents {
	c := *e
	c.spans = slices.Clone(e.spans)
	return &c
}

// add starts a new span for each segment and each run, so that a change of the batch size or of the
// rate is kept. A span of less than a sixteenth of the segment is extended instead, which bounds
// their number.
func (e *expectedContents) add(l *log, f *appendRun, from, calls int64) {
	batches := calls * f.Batches
	p := recordSpan{
		low: l.logEnd - Offset(batches*f.Records), high: l.logEnd, from: f.arrival(from), to: l.now, horizon: Never,
		batches: float64(batches), payload: float64(Bytes(batches) * (f.Batch - BatchHeader)),
	}
	p.records = p.offsets()
	if n, base := len(e.spans), l.active().base; n > 0 {
		const shortSpanDivisor = 16
		last := &e.spans[n-1]
		inActiveSegment := last.low >= base
		continuesRun := from > 0
		if inActiveSegment && (continuesRun || last.high-last.low < (last.high-base)/shortSpanDivisor) {
			last.absorb(&p)
			return
		}
	}
	e.spans = append(e.spans, p)
}

// search returns the index of the first span that ends after an offset.
func (e *expectedContents) search(o Offset) int {
	return sort.Search(len(e.spans), func(i int) bool { return e.spans[i].high > o })
}

func (e *expectedContents) dropBefore(o Offset) { e.spans = e.spans[e.search(o):] }

// survival implements [logContents]. checkpoint is the end of the last cleaning.
func (e *expectedContents) survival(o, checkpoint Offset) int64 {
	i := e.search(o)
	if i == len(e.spans) || e.spans[i].low > o {
		return 0 // the offset's span was dropped, because no record was expected in it
	}
	newer := float64(checkpoint - 1 - o)
	p := min(max(e.curve.unseen(newer)-e.curve.unseen(newer+1), 0), 1) // the curve is interpolated, so it can be slightly off
	if e.spans[i].expired {
		p = mul(p, 1-e.tombstones)
	}
	return int64(math.Round(mul(p, WholeRatio)))
}

// begin implements [logContents]. The cleaning ends where the dedupe buffer is expected to be full, but covers at least one record.
func (e *expectedContents) begin(_ *log, firstDirty, limit Offset) Offset {
	e.read, e.written, e.before, e.after = 0, 0, 0, 0
	return min(limit, intmath.Add(firstDirty, Offset(max(e.reach, 1))))
}

func (e *expectedContents) finish(c *Cleaning) {
	e.spans = slices.Delete(e.spans, e.written, e.read)
	c.Read, c.Kept = c.Read+int64(math.Round(e.before)), c.Kept+int64(math.Round(e.after))
}

// skipTo leaves the records below an offset out of the current cleaning.
func (e *expectedContents) skipTo(o Offset) {
	e.read = e.search(o)
	e.written = e.read
}

// finalUpTo returns the offset up to which no later cleaning removes a record, given that none is
// removed below from.
func (e *expectedContents) finalUpTo(from, checkpoint Offset) Offset {
	if e.curve.distribution != UniqueKeys {
		return from // a later record can replace any record
	}
	// With unique keys, a cleaning removes only tombstones.
	for i := e.search(from); e.tombstones > 0 && i < len(e.spans); i++ {
		if !e.spans[i].expired {
			return min(e.spans[i].low, checkpoint)
		}
	}
	return checkpoint
}

// recordsBetween returns the expected number of records in a range of whole segments.
func (e *expectedContents) recordsBetween(from, to Offset) int64 {
	records := 0.0
	for i := e.search(from); i < len(e.spans) && e.spans[i].low < to; i++ {
		records += e.spans[i].records
	}
	return int64(math.Round(records))
}

// survivors holds the expected records, batches and bytes that remain after a cleaning.
type survivors struct{ records, batches, payload float64 }

// A segment is empty if fewer than halfRecord records are expected in it, and a span is forgotten
// below noRecords.
const (
	halfRecord = 0.5
	noRecords  = 1e-4
)

// rewrite implements [logContents]. It cleans the spans of a group, adds up their survivors, and sizes the new segment from
// the sum. It never fails, because the indexes are only estimated.
func (e *expectedContents) rewrite(l *log, c *Cleaning, group []segment, next Offset, into *segment) bool {
	var all survivors
	first := e.written // index of the new segment's first span
	old := 0           // index in group of the segment that holds the current span
	for ; e.read < len(e.spans) && e.spans[e.read].low < next; e.read++ {
		p := &e.spans[e.read]
		for old+1 < len(group) && group[old+1].base <= p.low {
			old++
		}
		e.before += p.records
		left := e.cleanSpan(l, c, p, &group[old])
		if all.records < halfRecord && all.records+left.records >= halfRecord {
			// The new segment's first record is expected in this span. If it was appended 10 s after the old segment's
			// first record, its timestamp is assumed to be 10 s later too, but not above the old segment's largest.
			into.firstAt = e.oldestSurvivor(p, c.End, halfRecord-all.records)
			into.batchTs = group[old].batchTs
			if into.batchTs >= 0 { // a negative one means that the records have no timestamps
				into.batchTs = max(0, min(into.batchTs+into.firstAt-group[old].firstAt, group[old].maxTs))
			}
		}
		all = survivors{all.records + left.records, all.batches + left.batches, all.payload + left.payload}
		p.records = left.records
		if p.records >= noRecords { // otherwise the span is dropped
			into.maxTs = max(into.maxTs, group[old].maxTs)
			e.keep(p, first, c.End)
		}
	}
	if all.records < halfRecord {
		// Kafka keeps the empty segment until a later cleaning merges it. Its spans are dropped.
		e.written = first
		into.maxTs = NoTimestamp
		return true
	}
	e.after += all.records
	const roundingError = 1e-3                              // 5.0001 expected batches are 5, not 6
	batches := max(1, math.Ceil(all.batches-roundingError)) // a segment with a record has a batch
	into.size = Bytes(math.Round(all.payload)) + BatchHeader*Bytes(batches)
	into.firstTs = into.batchTs
	estimateIndexes(into, group, int64(batches))
	return true
}

// keep appends a cleaned span to those of the new segment, which begin at index first. Neighbours
// are merged while they are short compared with their age, so a log keeps few spans per segment.
func (e *expectedContents) keep(p *recordSpan, first int, end Offset) {
	if e.written > first {
		last := &e.spans[e.written-1]
		// A span has one delete horizon, so only spans whose tombstones disappear at the same cleaning are merged.
		bothExpired := last.expired && p.expired
		expireTogether := last.horizon == p.horizon && last.expired == p.expired
		sameTombstones := e.tombstones == 0 || bothExpired || expireTogether
		adjacent := last.high == p.low // no dropped span lies between them
		// With 1000 newer offsets up to the end of the cleaning, a merged span has at most 250.
		const newerPerOffset = 4
		if sameTombstones && adjacent && p.high-last.low <= (end-p.high)/newerPerOffset {
			last.absorb(p)
			return
		}
	}
	if e.written != e.read {
		e.spans[e.written] = *p
	}
	e.written++
}

// cleanSpan returns what a cleaning leaves of a span in the segment s, and updates the state of its
// tombstones.
func (e *expectedContents) cleanSpan(l *log, c *Cleaning, p *recordSpan, s *segment) (left survivors) {
	firstCleaning := p.horizon == Never // must be read before ageTombstones sets the horizon
	if e.tombstones > 0 {
		e.ageTombstones(l, c, p, s)
	}
	// As appended: records per batch, and bytes per record.
	perBatch, perRecord := p.offsets()/p.batches, p.payload/p.offsets()
	var values, stamped float64 // surviving records with a value, and those of them in a batch with a delete horizon
	// A record's survival depends on how many newer records the cleaning covers: near for the span's last record, and
	// far for its first. Both are negative beyond the end of the cleaning.
	near, far := float64(c.End-p.high), float64(c.End-p.low)
	remembered, known := e.survivors.find(near, far, perBatch)
	if known && e.tombstones == 0 {
		// Only without tombstones does the result depend on nothing but these three figures.
		return survivors{remembered.records, remembered.batches, mul(remembered.records, perRecord)}
	}
	// The share of batches that survive is not linear in the probability for a record, so the span
	// is summed in steps within which that probability is nearly constant.
	for unseen, linear := e.curve.unseen(near), false; near < far; {
		to := far
		if !linear {
			to = min(far, e.curve.stepFrom(near))
		}
		following := e.curve.unseen(to)
		// The survivors of this step. The curve is interpolated, so they are limited to between none and all of its records.
		records := min(max(unseen-following, 0), to-near)
		chance, batches := records/(to-near), (to-near)/perBatch
		if e.tombstones == 0 {
			left.records += records
			left.batches += mul(batches, anyOf(chance, perBatch)) // a batch stays if any of its records does
		} else {
			alive := !p.expired || near < 0 // tombstones stay until they expire, and beyond the end of the cleaning
			kept, withHorizon := e.batchWithTombstones(chance, perBatch, alive)
			left.batches += mul(batches, kept)
			value := mul(records, 1-e.tombstones)
			values += value
			stamped += mul(value, withHorizon)
			left.records += value
			if alive {
				left.records += mul(records, e.tombstones)
			}
		}
		// If a batch has only one record, or rarely two survivors, surviving batches are proportional to surviving records.
		// That also holds for all older records, so the rest of the span is one step. A step with to ≤ 0 lies beyond the end
		// of the cleaning, where all records survive, and says nothing about older ones.
		const fewSurvivorsPerBatch = 0.02
		linear = to > 0 && (perBatch <= 1 || mul(chance, perBatch) < fewSurvivorsPerBatch)
		near, unseen = to, following
	}
	if e.tombstones == 0 {
		left.payload = mul(left.records, perRecord)
		*remembered = left // find has reserved this place for the result
		return left
	}
	// Only the first cleaning sets delete horizons, and a batch keeps its horizon after its tombstones are gone. So later
	// cleanings must not recalculate the share. Without surviving values there is no share.
	if firstCleaning && values > 0 {
		p.stamped = stamped / values
	}
	// A delete horizon lengthens every record of its batch: all tombstones, and the values that share a batch with one.
	value, tombstone := e.recordSizes(perRecord)
	left.payload = mul(values, value+mul(p.stamped, p.longer)) + mul(max(left.records-values, 0), tombstone+p.longer)
	return left
}

// ageTombstones sets a span's delete horizon at its first cleaning, and expires its tombstones at
// the first later cleaning that is not before the horizon.
//
// Kafka: MemoryRecords.filterTo, Cleaner.shouldRetainRecord.
func (e *expectedContents) ageTombstones(l *log, c *Cleaning, p *recordSpan, s *segment) {
	first := p.horizon == Never
	if p.expired || !first && l.now < p.horizon {
		return // the tombstones are gone already, or delete.retention.ms has not passed yet
	}
	e.oldestTombstone = max(e.oldestTombstone, e.tombstoneAge(p, c.FirstDirty, l.now))
	p.expired = !first
	if first {
		p.horizon = min(intmath.Add(l.now, l.config.DeleteRetentionMs), Never-1) // Never stands for a span that was not cleaned yet
		p.longer = e.horizonBytes(intmath.Add(l.epoch, p.horizon), s, e.oldestSurvivor(p, c.End, halfRecord), p.to)
	}
}

// horizonBytes returns the average number of bytes that a delete horizon adds to the records of a segment that were
// appended between two times. Timestamps are stored relative to the horizon.
func (e *expectedContents) horizonBytes(horizon Millis, s *segment, from, to Millis) float64 {
	size := func(appended Millis) Bytes {
		if s.maxTs < 0 { // the segment's records have no timestamps
			return e.shape.RecordBytes(NoTimestamp-horizon, 0)
		}
		// A record's timestamp is assumed to differ from its append time as that of the segment's newest record does.
		return e.shape.RecordBytes(s.maxTs+appended-s.mtime-horizon, 0)
	}
	if size(from) == size(to) {
		return float64(size(to)) - e.value
	}
	// The timestamp delta is a varint whose length changes within the span, so average over the middles of equal parts.
	const samples = 64
	total := Bytes(0)
	for i := range Millis(samples) {
		total += size(from + (to-from)*(2*i+1)/(2*samples))
	}
	return mul(float64(total), 1.0/samples) - e.value
}

// tombstoneAge returns the age of the oldest tombstone that a span is expected to hold, or 0.
func (e *expectedContents) tombstoneAge(p *recordSpan, checkpoint Offset, now Millis) Millis {
	if p.expired || mul(p.records, e.tombstones) < halfRecord {
		return 0
	}
	// If a tenth of the records are tombstones, the first one is expected (with half a record) among the oldest 5 survivors.
	return now - e.oldestSurvivor(p, checkpoint, halfRecord/e.tombstones)
}

// tombstoneAgeAt returns the greatest age that a tombstone has reached by a time.
func (e *expectedContents) tombstoneAgeAt(checkpoint Offset, now Millis) Millis {
	age := e.oldestTombstone
	for i := 0; i < len(e.spans) && e.tombstones > 0; i++ {
		age = max(age, e.tombstoneAge(&e.spans[i], checkpoint, now))
	}
	return age
}

// batchWithTombstones returns the probability that a batch of n records survives, and that the
// batch of a surviving value also keeps a tombstone. Tombstones are spread evenly, so a batch has
// one of two neighbouring numbers of them.
func (e *expectedContents) batchWithTombstones(chance, n float64, alive bool) (kept, withHorizon float64) {
	mean := mul(n, e.tombstones)
	fewer := math.Floor(mean)
	// With a mean of 2.3 tombstones per batch, 70 % of the batches have 2 and 30 % have 3.
	for i, share := range [2]float64{1 - (mean - fewer), mean - fewer} {
		tombstones := fewer + float64(i)
		values := max(n-tombstones, 0)
		kept += mul(share, anyOf(chance, values))
		if n > mean { // otherwise all records are tombstones, and there is no value to average over
			withHorizon += mul(mul(share, values), anyOf(chance, tombstones)) / (n - mean)
		}
	}
	if alive {
		kept = anyOf(chance, n) // a tombstone that has not expired keeps its batch as a value does
	}
	return kept, min(withHorizon, 1)
}

// recordSizes splits the average size of a stored record into those of a value and of a tombstone.
// Compression shrinks both in proportion; longer offset deltas add the same to both.
func (e *expectedContents) recordSizes(average float64) (value, tombstone float64) {
	plain := mul(e.value, 1-e.tombstones) + mul(e.tombstone, e.tombstones)
	if average < plain {
		return mul(e.value, average/plain), mul(e.tombstone, average/plain)
	}
	return e.value + (average - plain), e.tombstone + (average - plain)
}

// oldestSurvivor returns when the oldest part of a span was appended that is expected to hold the
// given number of records, after a cleaning up to end.
func (e *expectedContents) oldestSurvivor(p *recordSpan, end Offset, records float64) Millis {
	far, n := float64(end-p.low), int64(p.high-p.low)
	oldest, known := e.oldest.find(far, float64(n), records)
	if !known {
		target := e.curve.unseen(far) + records
		enough := func(oldest int64) bool { return e.curve.unseen(far-float64(oldest+1)) >= target }
		// If the oldest 4096th of the span already holds enough, the span's start is taken without a search. For a span of
		// one day, that is at most 22 seconds too early.
		const negligibleDivisor = 4096
		*oldest = 0
		if !enough(n / negligibleDivisor) {
			*oldest = searchInt64(n-1, enough)
		}
	}
	// The records of a span are evenly spaced in time. A span of one record has no interval to divide by.
	return p.from + Millis(intmath.MulDiv(int64(p.to-p.from), *oldest, max(n-1, 1)))
}

// estimateIndexes gives a rewritten segment the index entries of batches of its average size. They are capped at the
// index size, so an estimate never makes a cleaning fail.
func estimateIndexes(s *segment, group []segment, batches int64) {
	s.lastTime = s.maxTs
	if len(group) == 1 && group[0].size == s.size && group[0].interval == s.interval {
		// The cleaning removed nothing, and index.interval.bytes is the same, so the exact entries are known.
		s.entries, s.times = group[0].entries, group[0].times
		return
	}
	// A batch gets an entry once more than index.interval.bytes were written: every fifth batch of 1000 bytes, at 4096.
	gap := intmath.MulDiv(int64(s.interval), batches, int64(s.size)) + 1
	s.entries = min((batches-1)/gap, int64(s.capacity/OffsetIndexEntry))
	if s.maxTs < 0 {
		return // records without timestamps get no time index entries
	}
	var entries, times int64
	for i := range group {
		entries, times = entries+group[i].entries, times+group[i].times
	}
	s.times = s.entries + 1 // one with each offset index entry, and one when the segment is closed
	if times < entries {
		// Batches of the old segments shared timestamps. Removing records adds no new timestamp, so the old number is the limit.
		s.times = min(s.times, max(times, 1))
	}
	s.times = min(s.times, int64(s.capacity/TimeIndexEntry))
}
