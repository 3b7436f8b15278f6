package sim

import (
	"fmt"
	"math"

	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// appendRun is an [Append] that is in progress.
type appendRun struct {
	Append
	at    Millis // time of call 0
	done  int64  // calls made
	due   Millis // time of the next call; Never after the last
	plain bool   // batches are equal and timestamps do not decrease, so calls can be applied in bulk

	bytes   Bytes         // size of one call, if plain
	stamps  runTimestamps // largest stored timestamp of call i, if plain
	clock   Millis        // stored timestamp minus the call's time, if steady
	steady  bool          // that difference is the same for all calls
	uniform uniformRun
}

// newAppendRun returns the run a, whose first call is at the time at. It decides whether the run is plain, which allows
// appends in bulk. Any other run is appended call by call, with the same result.
func (l *log) newAppendRun(at Millis, a Append) appendRun {
	f := appendRun{Append: a, at: at, due: at}
	f.bytes = a.Batch * Bytes(a.Batches)
	spread := a.Spread * Millis(a.Records-1) // from the first record of a batch to its last
	f.stamps = runTimestamps{num: a.IntervalNum, den: a.IntervalDen}
	equalBatches := len(a.Cycle) == 0 && !f.hasTombstones()   // Cycle lists batch sizes that take turns
	startsAtLogEnd := a.Offset < 0                            // otherwise a follower's first batch has an offset of its own
	f.plain = equalBatches && startsAtLogEnd && a.Spread >= 0 // with a negative spread, the last record is not the newest
	switch t := a.Timestamp; {
	case l.config.LogAppendTime && !a.Follower:
		// The leader overwrites the producer's timestamps with its clock. A follower stores what it fetches.
		f.stamps.from = l.epoch + at
	case t.Kind == AbsentTimestamp:
		f.stamps.absent = true
	case t.Kind == AppendTimestamp: // the time of the call, plus a constant shift
		f.stamps.from = l.epoch + at + t.Shift + spread
	case t.Kind == FixedTimestamp: // timestamps advance at their own rate, as in a backfill
		f.stamps.from = l.epoch + t.From + spread
		f.stamps.num, f.stamps.den = int64(t.Step), 1
		// Step is per batch, but stamps gives all batches of a call one timestamp. A negative Step makes timestamps decrease.
		stepIsPerCall := a.Batches == 1 || t.Step == 0
		f.plain = f.plain && t.Step >= 0 && stepIsPerCall
	default:
		f.plain = false // shifts that take turns can make a timestamp decrease
	}
	if f.stamps.from < spread && !f.stamps.absent {
		// The first record's timestamp is negative. Such a batch gets no spread, so stamps does not describe it.
		// A run without any timestamps can stay plain, because stamps.absent describes it.
		f.plain = false
	}
	f.plain = f.plain && f.accepted(l) // each rejected call needs its own event
	f.steady = !f.stamps.absent && f.stamps.num == a.IntervalNum && f.stamps.den == a.IntervalDen
	f.clock = f.stamps.from - at
	f.uniform = l.newUniformRun(&f)
	return f
}

// skipTo marks the calls before i as made, up to the end of the run.
func (f *appendRun) skipTo(i int64) {
	f.done = max(f.done, min(i, f.Count))
	f.due = Never
	if f.done < f.Count {
		f.due = f.arrival(f.done)
	}
}

// stamp returns the largest timestamp of call i, which happens at the time at.
func (f *appendRun) stamp(i int64, at Millis) Millis {
	if f.steady {
		return at + f.clock
	}
	return f.stamps.at(i)
}

// accepted reports whether the log is certain to accept every call of the run. If not, [log.refusal] decides call by call.
func (f *appendRun) accepted(l *log) bool {
	if f.bytes > l.config.SegmentBytes {
		return false // a call is never split between segments, not even on a follower
	}
	if f.Follower {
		return true // only a leader validates batches; see [log.refusal]
	}
	if f.Batch > l.config.MaxMessageBytes || l.needsKeys(f) {
		return false
	}
	if f.stamps.absent || l.config.LogAppendTime {
		return true // there is no producer's timestamp to validate
	}
	// A timestamp's distance from the clock changes linearly, so only the first and the last call are checked. If timestamps
	// advance at their own rate, 1 ms is a cautious margin for the rounding of the calls' times.
	rounding := Millis(0)
	if f.Timestamp.Kind == FixedTimestamp && f.Timestamp.Step != 0 {
		rounding = 1
	}
	spread := f.Spread * Millis(f.Records-1)
	for _, i := range [2]int64{0, f.Count - 1} {
		ahead := f.stamps.at(i) - l.epoch - f.arrival(i) // of the batch's last record
		behind := spread - ahead                         // of its first record
		if ahead > l.config.TimestampAfterMax-rounding || behind > l.config.TimestampBeforeMax-rounding {
			return false
		}
	}
	return true
}

// hasTombstones reports whether some records of the run are smaller than its batch sizes assume.
func (f *appendRun) hasTombstones() bool { return f.Contents != nil && f.Contents.Tombstones > 0 }

// needsKeys reports whether a leader rejects the run because the log is compacted and keys are null.
//
// Kafka: LogValidator.validateKey.
func (l *log) needsKeys(f *appendRun) bool {
	return l.config.Compact && f.Contents != nil && f.Contents.Key == Null
}

// arrival returns the time of call i.
func (f *appendRun) arrival(i int64) Millis {
	return intmath.Add(f.at, Millis(intmath.MulDiv(i, f.IntervalNum, f.IntervalDen)))
}

// callAt returns the number of the first call at or after t.
func (f *appendRun) callAt(t Millis) int64 {
	return intmath.FirstAt(int64(t-f.at), f.IntervalNum, f.IntervalDen)
}

// callStamped returns the number of the first call whose largest timestamp is at least t.
func (f *appendRun) callStamped(t Millis) int64 {
	if f.steady {
		return f.callAt(t - f.clock)
	}
	if f.stamps.absent {
		return math.MaxInt64
	}
	return intmath.FirstAt(int64(t-f.stamps.from), f.stamps.num, f.stamps.den)
}

// batch returns the size of batch i and the timestamps of its first and last record, as the producer sent it.
func (f *appendRun) batch(i int64, epoch, now Millis) (size Bytes, first, last Millis) {
	size = f.Batch
	if n := int64(len(f.Cycle)); n > 0 {
		size = f.Cycle[i%n]
	}
	switch t := f.Timestamp; t.Kind {
	case AppendTimestamp:
		first = epoch + now + t.Shift
	case CycledTimestamp:
		first = epoch + now + t.Shifts[i%int64(len(t.Shifts))]
	case FixedTimestamp:
		first = epoch + t.From + t.Step*Millis(i)
	case AbsentTimestamp:
		first = NoTimestamp
	}
	spread := f.Spread
	if first < 0 {
		spread = 0 // a negative timestamp means none, and then no record of the batch has one
	}
	if f.hasTombstones() {
		size = max(BatchHeader, size-f.Contents.tombstoneSavings(i, f.Records, spread))
	}
	return size, first, first + spread*Millis(f.Records-1)
}

// refusal returns why the log rejects a call of the run, or "".
//
// Kafka: LogValidator.validateTimestamp, UnifiedLog.analyzeAndValidateRecords, UnifiedLog.append.
func (l *log) refusal(f *appendRun, call int64) Reason {
	var bytes Bytes
	for b := range f.Batches {
		size, first, last := f.batch(call*f.Batches+b, l.epoch, l.now)
		bytes += size
		if f.Follower {
			continue // a follower stores what its leader has validated
		}
		if size > l.config.MaxMessageBytes {
			return RecordTooLarge
		}
		if l.needsKeys(f) {
			return InvalidRecord
		}
		if l.config.LogAppendTime || first == NoTimestamp {
			continue // only a timestamp from the producer is validated
		}
		wall := l.epoch + l.now
		earliest, latest := min(first, last), max(first, last)
		if wall-earliest > l.config.TimestampBeforeMax || latest-wall > l.config.TimestampAfterMax {
			return InvalidTimestamp
		}
	}
	// A call is never split between segments. This also applies to a follower.
	if bytes > l.config.SegmentBytes {
		return RecordBatchTooLarge
	}
	return ""
}

// failure is an exception inside Kafka during an append or a start. The state on disk is unknown
// afterwards, so the simulation ends.
type failure struct{ what string }

func (f failure) Error() string { return f.what }

// appendCall makes the next call of the run, batch by batch: it validates the call, rolls if necessary, and then writes
// and indexes the batches. rolled is true if the log has already rolled for this call. It must not roll again, even if
// the new segment counts as full, as it does with segment.index.bytes=12.
//
// Kafka: UnifiedLog.append, LogSegment.append.
func (l *log) appendCall(f *appendRun, rolled bool) error {
	i := f.done
	f.skipTo(i + 1)
	first := l.logEnd
	if i == 0 && f.Offset >= 0 { // a negative Offset stands for the log end offset
		first = max(first, f.Offset) // a follower of a compacted log can skip offsets
	}
	refused := l.refusal(f, i)
	// Kafka assigns the leader epoch after it validates the batches, but before it checks the call against segment.bytes.
	// So a rejected call can leave an entry that starts after the next append, which then replaces it.
	needsEpoch := !l.hasEpoch || first < l.epochStart
	passedValidation := refused == "" || refused == RecordBatchTooLarge
	if needsEpoch && passedValidation {
		l.beginEpoch(first)
	}
	if refused != "" {
		l.event(Reject, l.logEnd, refused)
		return nil
	}
	// The roll depends on the size and the largest timestamp of the whole call.
	var bytes Bytes
	newest := NoTimestamp
	for b := range f.Batches {
		size, _, last := f.batch(i*f.Batches+b, l.epoch, l.now)
		bytes += size
		newest = max(newest, l.stored(f, last))
	}
	end := first + Offset(f.Batches*f.Records)
	l.openIndexes()
	if cause := l.rollCauses(bytes, newest, end-1); cause != 0 && !rolled {
		l.roll(first, rollReasons[cause])
		l.openIndexes()
	}
	s := l.active()
	if s.empty() {
		s.firstAt = l.now
	}

	// Up to 3.9.0 and in 4.0.0, a call gets at most one index entry, and segment.ms counts from the largest timestamp
	// of the first call. Other versions apply both rules to batches.
	byCall := l.version.IndexesByCall()
	if byCall {
		if s.empty() {
			_, _, last := f.batch(i*f.Batches, l.epoch, l.now)
			s.firstTs = newest
			s.batchTs = l.stored(f, last) // of the first batch alone, which the cleaner and a restart read from the file
		}
		s.maxTs = max(s.maxTs, newest)
		if err := s.indexEntry(); err != nil {
			return err
		}
		s.acc += bytes
		s.size += bytes
	}
	for b := range f.Batches {
		n := i*f.Batches + b
		size, _, last := f.batch(n, l.epoch, l.now)
		last = l.stored(f, last)
		if !byCall {
			if s.empty() {
				s.firstTs, s.batchTs = last, last
			}
			s.maxTs = max(s.maxTs, last)
			if err := s.indexEntry(); err != nil {
				return err
			}
			s.acc += size
			s.size += size
		}
		if f.Producer >= 0 && !f.plain { // a negative Producer means that the batches are not idempotent
			l.producers.touch(f.Producer+n%f.Producers, last)
		}
	}

	// The producers of a plain run are stored as a range, not one by one.
	if f.Producer >= 0 && f.plain {
		l.noteProducers(f, i, 1)
	}
	s.abort(f, 1)
	s.mtime = l.now
	l.logEnd = end
	l.producers.mapEnd = end
	l.follow()
	return nil
}

// stored returns the timestamp that the log stores for a batch's last record.
func (l *log) stored(f *appendRun, last Millis) Millis {
	if l.config.LogAppendTime && !f.Follower {
		return l.epoch + l.now
	}
	return last
}

// abort adds calls that are markers of aborted transactions to the transaction index.
//
// Kafka: TransactionIndex.append, AbortedTxn.
func (s *segment) abort(f *appendRun, calls int64) {
	if f.Aborts {
		s.txn = max(s.txn, 0) + abortedTxn*Bytes(calls*f.Batches)
	}
}

// openIndexes creates the index files of the active segment, which Kafka creates on first use.
//
// Kafka: LazyIndex.get.
func (l *log) openIndexes() {
	s := l.active()
	s.hasIndex, s.hasTimes = true, true
}

// indexEntry adds index entries for the batch that is about to be written, if enough bytes were written since the last
// entry.
//
// Kafka: LogSegment.append, OffsetIndex.append, TimeIndex.maybeAppend.
func (s *segment) indexEntry() error {
	if s.acc <= s.interval {
		return nil
	}
	if s.indexFull() {
		return failure{fmt.Sprintf("attempt to append to a full index (%d entries) in segment %d. "+
			"The batches of one append need more entries than segment.index.bytes allows", s.entries, s.base)}
	}
	if s.timesFull() {
		return failure{fmt.Sprintf("attempt to append to a full time index (%d entries) in segment %d. "+
			"The batches of one append need more entries than segment.index.bytes allows", s.times, s.base)}
	}
	s.entries++
	if s.maxTs > s.lastTime {
		s.times++
		s.lastTime = s.maxTs
	}
	s.acc = 0
	return nil
}

// appendMany makes as many calls of a plain run as fit in the active segment and precede the time before, and at least one.
// It rolls first if necessary. If alone is true, it stops after a call that rolled, so that the caller can react to the roll.
func (l *log) appendMany(f *appendRun, before Millis, alone bool) error {
	l.now = f.due
	if !l.hasEpoch || l.logEnd < l.epochStart {
		// The log has no leader epoch, or only one that a rejected call left beyond the log end. Only appendCall assigns it.
		return l.appendCall(f, false)
	}
	if l.appendUniform(f, before) {
		return nil // a shortcut for a segment that holds only equal batches of this run
	}
	perCall := Offset(f.Batches * f.Records)
	newest := f.stamp(f.done, l.now)
	l.openIndexes()
	limit := int64(math.MaxInt64)
	cause := l.rollCauses(f.bytes, newest, l.logEnd+perCall-1)
	if cause != 0 {
		prealloc, capacity := l.active().prealloc, l.active().capacity
		l.roll(l.logEnd, rollReasons[cause])
		l.openIndexes()
		before = min(before, l.nextRemoval()) // a replaced empty segment schedules a removal
		// With file.delete.delay.ms=0, that removal is due now, and precedes the second call. If the new segment preallocates
		// less than the old one, disk usage is at a minimum, which further calls would hide from the caller.
		if alone || before <= l.now || l.active().preallocatesLess(prealloc, capacity) {
			limit = 1
		}
	}

	// The calls end at the next roll, or at the time before. The first call is always made, so a single one needs no limit.
	s := l.active()
	calls := min(limit, f.Count-f.done)
	if calls > 1 {
		calls = min(calls, l.appendsBeforeRoll(s, f, newest))
	}
	if calls > 1 && f.arrival(f.done+calls-1) >= before {
		calls = max(1, f.callAt(before)-f.done)
	}
	entries, times := s.indexGain(f, calls, l.version)
	if f.Batches > 1 && !l.version.IndexesByCall() && s.overfull(entries, times) {
		// Kafka checks for a full index once per call, but this version indexes each batch, so an index may overflow within a
		// call. Bisect for the calls that are safe, apply them in bulk, and leave the next one to appendCall.
		safe, most := int64(0), calls
		for most-safe > 1 {
			mid := safe + (most-safe)/2
			if s.overfull(s.indexGain(f, mid, l.version)) {
				most = mid
			} else {
				safe = mid
			}
		}
		if safe == 0 {
			return l.appendCall(f, cause != 0) // it must not roll a second time
		}
		calls = safe
		entries, times = s.indexGain(f, calls, l.version)
	}

	// A full time index also rolls the segment. Its last slot is reserved for the entry that the roll adds.
	if full := int64(s.capacity/TimeIndexEntry) - 1; s.times+times.count >= full {
		// Find the fewest calls that fill it.
		lo, hi := int64(1), calls
		for lo < hi {
			mid := lo + (hi-lo)/2
			if _, t := s.indexGain(f, mid, l.version); s.times+t.count >= full {
				hi = mid
			} else {
				lo = mid + 1
			}
		}
		calls = lo
		entries, times = s.indexGain(f, calls, l.version)
	}

	last := f.done + calls - 1
	if s.empty() { // segment.ms counts from the first batch
		s.firstTs, s.batchTs = newest, newest
		s.firstAt = l.now
		f.uniform.begin(s, f, &l.config)
	}
	l.now = f.arrival(last)
	s.maxTs = max(s.maxTs, f.stamp(last, l.now))
	s.entries += entries.count
	s.acc = entries.acc
	s.times += times.count
	if times.count > 0 { // otherwise times.last is not set
		s.lastTime = times.last
	}
	l.addCalls(s, f, calls)
	return nil
}

// addCalls completes a bulk append to the active segment s. The caller has already added the calls to its indexes.
func (l *log) addCalls(s *segment, f *appendRun, calls int64) {
	s.size += f.bytes * Bytes(calls)
	s.abort(f, calls)
	s.mtime = l.now
	l.logEnd += Offset(f.Batches * f.Records * calls)
	l.producers.mapEnd = l.logEnd
	if f.Producer >= 0 {
		l.noteProducers(f, f.done, calls)
	}
	f.skipTo(f.done + calls)
	l.follow()
}

// noteProducers adds calls of a plain run to the producer state, starting with call from.
func (l *log) noteProducers(f *appendRun, from, calls int64) {
	l.producers.touchRun(f.Producer, f.Producers, from*f.Batches, (from+calls)*f.Batches, f.Batches, f.stamps)
}

// appendsBeforeRoll returns how many calls of a plain run fit before the segment rolls by size, time, offset or a full
// offset index. newest is the timestamp of the first call.
func (l *log) appendsBeforeRoll(s *segment, f *appendRun, newest Millis) int64 {
	calls := int64((l.config.SegmentBytes - s.size) / f.bytes)

	// An index stores offsets in 31 bits, relative to the base offset. The division is skipped if the product shows
	// that the calls fit, and the product cannot overflow if both factors are below 2^31.
	perCall := f.Batches * f.Records
	left := MaxRelativeOffset + 1 + int64(s.base) - int64(l.logEnd)
	if calls > math.MaxInt32 || perCall > math.MaxInt32 || calls*perCall > left {
		calls = min(calls, left/perCall)
	}

	// segment.ms counts record time from the first batch, or clock time if that has no timestamp. The limit is
	// strict: with segment.ms=1000 and a first batch at 0, the timestamp 1000 fits and 1001 rolls.
	start := s.firstTs
	if s.empty() {
		start = newest
	}
	limit := l.config.MaxSegmentMs() - s.jitter
	if start >= 0 {
		calls = min(calls, f.callStamped(intmath.Add(start+1, limit))-f.done)
	} else {
		calls = min(calls, f.callAt(intmath.Add(s.created+1, limit))-f.done)
	}

	// Each batch adds at most one index entry, so fewer batches than free entries cannot fill the offset index.
	// As above, factors from 2^31 on could overflow the product, so they always get the exact calculation.
	free := int64(s.capacity/OffsetIndexEntry) - s.entries
	if calls > math.MaxInt32 || f.Batches > math.MaxInt32 || calls*f.Batches >= free {
		unit, each := f.Batch, f.Batches
		if l.version.IndexesByCall() { // older versions index a whole call as if it were one batch
			unit, each = f.bytes, 1
		}
		head, gap := s.indexGaps(unit) // batches before the next entry, and from one entry to the next
		if free > 1 {                  // otherwise the next entry, at head, fills the index
			head += (free - 1) * gap // the batch that gets the last free entry
		}
		calls = min(calls, head/each+1) // the call with that batch still fits
	}
	return max(calls, 1) // the caller has already rolled for the first call, if that was necessary
}
