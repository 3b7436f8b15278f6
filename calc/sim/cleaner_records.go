package sim

import (
	"maps"
	"slices"
	"sort"

	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// Contents describes the records of an [Append] one by one. Record j of a run is record r of its
// batch i, where j = i·Records + r.
type Contents struct {
	Key        Bytes                // size of each key, or [Null]
	Values     []Bytes              // size of each value, or [Null]; the batches use these in turn
	KeyNumber  func(j int64) uint64 // identifies the key of record j; nil if all keys are equal
	Tombstones int64                // every n-th record has a null value; 0 for none
}

// shape returns the sizes of record r of batch i, in a run with n records per batch.
func (c *Contents) shape(i, n, r int64) RecordShape {
	if c.Tombstones > 0 && (i*n+r+1)%c.Tombstones == 0 {
		return RecordShape{Key: c.Key, Value: Null}
	}
	return RecordShape{Key: c.Key, Value: c.Values[i%int64(len(c.Values))]}
}

// tombstoneSavings returns how much smaller batch i is than it would be without Tombstones.
func (c *Contents) tombstoneSavings(i, n int64, spread Millis) (saved Bytes) {
	full := RecordShape{Key: c.Key, Value: c.Values[i%int64(len(c.Values))]}
	tombstone := RecordShape{Key: c.Key, Value: Null}
	// If every 5th record is a tombstone, those are the records 4, 9, … of the run. With 3 per batch, batch 1 has one at r = 1.
	for r := c.Tombstones - 1 - i*n%c.Tombstones; r < n; r = intmath.Add(r, c.Tombstones) {
		saved += full.RecordBytes(spread*Millis(r), r) - tombstone.RecordBytes(spread*Millis(r), r)
	}
	return saved
}

// recordKey identifies a key: its size, and as many bytes of its number as fit.
type recordKey struct {
	size   Bytes
	number uint64
}

// key returns the key of record j of the run.
func (c *Contents) key(j int64) recordKey {
	k := recordKey{size: c.Key}
	if c.KeyNumber != nil {
		k.number = c.KeyNumber(j)
	}
	if c.Key < 8 { // a key shorter than a uint64 wraps around: with 1 byte, the numbers 0 and 256 are the same key
		k.number &= 1<<(8*c.Key) - 1
	}
	return k
}

// storedBatch is a record batch in the log.
type storedBatch struct {
	contents *Contents
	number   int64   // within its run
	base     Offset  // base and span stay when records are removed
	span     int64   // offsets in the batch
	records  []int32 // offset deltas of the remaining records; shared, never modified
	size     Bytes

	appended      Millis
	first, spread Millis // record r has the timestamp first + r·spread
	maxTs         Millis
	horizon       Millis // delete horizon, or Never before a cleaning sets it
	producer      int64  // negative for none
}

func (b *storedBatch) end() Offset               { return b.base + Offset(b.span) }
func (b *storedBatch) timestamp(r int32) Millis  { return b.first + b.spread*Millis(r) }
func (b *storedBatch) shape(r int32) RecordShape { return b.contents.shape(b.number, b.span, int64(r)) }
func (b *storedBatch) key(r int32) (recordKey, bool) {
	if b.contents.Key == Null {
		return recordKey{}, false
	}
	return b.contents.key(b.number*b.span + int64(r)), true
}

// exactContents is the [logContents] that follows every record. It replays Kafka's traces, and is
// the oracle for [expectedContents].
type exactContents struct {
	batches []storedBatch    // sorted by offset
	lastEnd map[int64]Offset // end of the last batch of each producer
	deltas  []int32          // 0, 1, 2, …: the records of batches that have lost none

	// The state of a cleaning.
	newest        map[recordKey]Offset // Kafka's offset map
	read, written int                  // batches[:written] replace batches[:read]
}

func (e *exactContents) size() int { return len(e.batches) }

func (e *exactContents) clone() logContents {
	return &exactContents{batches: slices.Clone(e.batches), lastEnd: maps.Clone(e.lastEnd), deltas: slices.Clip(e.deltas)}
}

// add implements [logContents]. It stores each batch of the calls, which end at the log end offset.
func (e *exactContents) add(l *log, f *appendRun, from, calls int64) {
	// All complete batches share one list of offset deltas, which must be as long as the longest.
	for int64(len(e.deltas)) < f.Records {
		e.deltas = append(e.deltas, int32(len(e.deltas)))
	}
	if e.lastEnd == nil {
		e.lastEnd = map[int64]Offset{}
	}
	base := l.logEnd - Offset(calls*f.Batches*f.Records)
	for i := from * f.Batches; i < (from+calls)*f.Batches; i++ {
		b := storedBatch{
			contents: f.Contents, number: i, base: base, span: f.Records, records: e.deltas[:f.Records],
			appended: f.arrival(i / f.Batches), horizon: Never, producer: -1,
		}
		b.size, b.first, b.maxTs = f.batch(i, l.epoch, b.appended)
		if l.config.LogAppendTime && !f.Follower {
			// The leader gives all records of the batch the time of the append.
			b.first, b.maxTs = l.epoch+b.appended, l.epoch+b.appended
		} else if b.first >= 0 { // a batch without timestamps has no spread
			b.spread = f.Spread
		}
		base = b.end()
		if f.Producer >= 0 { // the run has idempotent producers, which write in turn
			b.producer = f.Producer + i%f.Producers
			e.lastEnd[b.producer] = base // see [exactContents.keepsEmpty]
		}
		e.batches = append(e.batches, b)
	}
}

// search returns the index of the first batch that ends after an offset.
func (e *exactContents) search(o Offset) int {
	return sort.Search(len(e.batches), func(i int) bool { return e.batches[i].end() > o })
}

func (e *exactContents) dropBefore(o Offset) { e.batches = e.batches[e.search(o):] }

func (e *exactContents) survival(o, _ Offset) int64 {
	if i := e.search(o); i < len(e.batches) && e.batches[i].base <= o {
		if _, ok := slices.BinarySearch(e.batches[i].records, int32(o-e.batches[i].base)); ok {
			return WholeRatio
		}
	}
	return 0
}

// begin maps each dirty key to its newest offset. Once the map is full, the next record with a key
// stops it, even if that key is in the map.
//
// Kafka: Cleaner.buildOffsetMap, buildOffsetMapForSegment.
func (e *exactContents) begin(l *log, firstDirty, limit Offset) (end Offset) {
	e.newest, e.read, e.written = map[recordKey]Offset{}, 0, 0
	for i := e.search(firstDirty); i < len(e.batches) && e.batches[i].base < limit; i++ {
		b := &e.batches[i]
		for _, r := range b.records {
			o := b.base + Offset(r)
			key, ok := b.key(r)
			if !ok || o < firstDirty {
				continue // the record has no key, or an earlier cleaning ended within this batch
			}
			if int64(len(e.newest)) >= l.cleaner.config.MapKeys {
				// The cleaning ends after the last mapped record. Earlier segments count as mapped to their end, even if
				// their last offsets have no records.
				return max(end, l.segments.at(l.segmentIndex(o)).base)
			}
			e.newest[key], end = o, o+1
		}
		end = b.end()
	}
	return limit
}

// cleanerReadBuffer is how much of a segment the cleaner reads at a time: half of the default
// log.cleaner.io.buffer.size. It only decides what a failed cleaning leaves behind.
const cleanerReadBuffer = 256 * KiB

// rewrite implements [logContents]. Like Kafka, it reads each old segment one buffer at a time, filters the buffer's
// batches, and appends those that stay to the new segment. If that fails, the stored batches are unchanged.
//
// Kafka: Cleaner.cleanInto.
func (e *exactContents) rewrite(l *log, c *Cleaning, group []segment, next Offset, into *segment) bool {
	var kept []storedBatch
	var read, survivors int64
	i := e.read
	for k := range group {
		end := next // of segment k; a buffer never spans two segments
		if k+1 < len(group) {
			end = group[k+1].base
		}
		for i < len(e.batches) && e.batches[i].base < end {
			from := len(kept)
			for size := Bytes(0); i < len(e.batches) && e.batches[i].base < end; i++ {
				b := e.batches[i]
				if size > 0 && size+b.size > cleanerReadBuffer {
					break // the buffer is full; it always takes one batch, however large
				}
				size += b.size
				read += int64(len(b.records))
				if e.filter(l, c, &b) {
					kept = append(kept, b)
					survivors += int64(len(b.records))
				}
			}
			if !into.writeBatches(kept[from:]) {
				return false
			}
		}
	}
	e.read = i
	e.written += copy(e.batches[e.written:], kept)
	c.Read += read
	c.Kept += survivors
	return true
}

func (e *exactContents) finish(*Cleaning) {
	e.batches, e.newest = slices.Delete(e.batches, e.written, e.read), nil
}

// filter removes from a batch the records that a cleaning discards, and reports whether the batch
// stays. The first cleaning that keeps a tombstone stores the delete horizon as the batch's base
// timestamp, which makes every record of the batch longer.
//
// Kafka: Cleaner.shouldRetainRecord, MemoryRecords.filterTo, buildRetainedRecordsInto.
func (e *exactContents) filter(l *log, c *Cleaning, b *storedBatch) bool {
	now, horizon := l.epoch+l.now, b.horizon
	discard := func(r int32) bool {
		o := b.base + Offset(r)
		if o >= c.End {
			return false // the offset map does not reach this far
		}
		key, hasKey := b.key(r)
		if !hasKey || o < e.newest[key] {
			return true // Kafka discards a record without a key, and one whose key has a newer record
		}
		return now >= b.horizon && b.shape(r).Value == Null // an expired tombstone
	}
	kept := b.records
	if slices.ContainsFunc(kept, discard) {
		kept = slices.DeleteFunc(slices.Clone(kept), discard)
	}
	if len(kept) == 0 { // at most the header stays
		b.records, b.horizon, b.size = nil, Never, BatchHeader
		return e.keepsEmpty(l, c, b)
	}
	// A horizon is set only once. If each cleaning renewed it, a tombstone in a busy log would never expire.
	if horizon == Never && slices.ContainsFunc(kept, func(r int32) bool { return b.shape(r).Value == Null }) {
		horizon = min(intmath.Add(now, l.config.DeleteRetentionMs), Never-1) // Never stands for a batch without a horizon
	}
	if len(kept) == len(b.records) && horizon == b.horizon {
		return true // Kafka copies an unchanged batch as it is
	}
	// Timestamps are varints relative to the batch's base timestamp. With a horizon of one day, a delta takes 4 bytes
	// instead of 1, so a batch with one tombstone grows from 69 to 72 bytes.
	base := horizon
	if horizon == Never {
		base = b.timestamp(kept[0]) // without a horizon, the first remaining record sets it
	}
	b.records, b.horizon, b.size, b.maxTs = kept, horizon, BatchHeader, NoTimestamp
	for _, r := range kept {
		b.size += b.shape(r).RecordBytes(b.timestamp(r)-base, int64(r))
		b.maxTs = max(b.maxTs, b.timestamp(r))
	}
	return true
}

// keepsEmpty reports whether a batch without records stays as a header. The last batch of an active producer stays, to
// preserve its sequence number. The last batch of the cleaning (from 4.4 on, of the committed log) stays, to preserve its offset.
//
// Kafka: Cleaner.cleanInto, UnifiedLog.lastRecordsOfActiveProducers.
func (e *exactContents) keepsEmpty(l *log, c *Cleaning, b *storedBatch) bool {
	last := c.Limit
	if l.version >= V4_4 {
		last = l.highWatermark
	}
	if b.end() == last {
		return true
	}
	return b.producer >= 0 && e.lastEnd[b.producer] == b.end() && l.producers.knows(b.producer)
}

// writeBatches appends batches to a segment that the cleaner is writing. It returns false if one
// needs an entry in a full index; the .log then holds all of them.
//
// Kafka: LogSegment.append.
func (s *segment) writeBatches(batches []storedBatch) bool {
	if s.empty() && len(batches) > 0 {
		s.firstTs, s.batchTs, s.firstAt = batches[0].maxTs, batches[0].maxTs, batches[0].appended
	}
	for i := range batches {
		s.size += batches[i].size
	}
	for i := range batches {
		// Kafka creates each index file on first use: the time index with the first batch, the offset index with its first entry.
		s.hasTimes = true
		s.hasIndex = s.hasIndex || s.acc > s.interval
		s.maxTs = max(s.maxTs, batches[i].maxTs)
		if s.indexEntry() != nil {
			if !s.indexFull() {
				s.entries++ // the offset index is written before the time index fails
			}
			return false
		}
		s.acc += batches[i].size
	}
	return true
}
