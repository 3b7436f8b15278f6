package sim

import "github.com/partsize/partsize/calc/internal/base/intmath"

// indexGaps returns which of the next batches of one size gets the next index entry, and the number of batches between
// entries.
func (s *segment) indexGaps(size Bytes) (head, gap int64) {
	// A batch gets an entry if more than index.interval.bytes were written since the last one (s.acc). With 4096 and batches of
	// 1000 bytes, that is every fifth batch.
	gap = int64(s.interval/size) + 1
	if s.acc > s.interval {
		return 0, gap
	}
	return int64((s.interval-s.acc)/size) + 1, gap
}

// overfull reports whether an index could fill up before the last of the batches that add these
// entries. The last slot of the time index is reserved for the entry that the roll adds.
func (s *segment) overfull(entries offsetGain, times timeGain) bool {
	return s.entries+entries.count > int64(s.capacity/OffsetIndexEntry) || s.times+times.count >= int64(s.capacity/TimeIndexEntry)-1
}

// offsetGain is the effect of calls on the offset index: the added entries, and the bytes since the last one.
type offsetGain struct {
	count int64
	acc   Bytes
}

// timeGain is the effect of calls on the time index: the added entries, and the timestamp of the last one.
type timeGain struct {
	count int64
	last  Millis
}

// indexGain calculates, by a closed formula, what the next calls of a plain run add to the segment's indexes.
func (s *segment) indexGain(f *appendRun, calls int64, v Version) (offsetGain, timeGain) {
	size, each := f.Batch, f.Batches
	if v.IndexesByCall() { // older versions index a whole call as if it were one batch
		size, each = f.bytes, 1
	}
	n := calls * each
	head, gap := s.indexGaps(size)
	if n <= head { // the calls end before the next entry
		return offsetGain{0, s.acc + Bytes(n)*size}, timeGain{}
	}
	count := 1 + (n-1-head)/gap
	tail := head + (count-1)*gap // the batch with the last entry
	return offsetGain{count, Bytes(n-tail) * size}, s.timeGain(f, head, gap, count, each)
}

// timeGain counts the time index entries that accompany count offset index entries, at the batches head, head+gap and
// so on. each is the number of batches per call. An entry is added only if the segment's largest timestamp is above
// that of the last entry.
func (s *segment) timeGain(f *appendRun, head, gap, count, each int64) (g timeGain) {
	// call returns the call that gets offset index entry j.
	call := func(j int64) int64 {
		if each == 1 {
			return f.done + head + j*gap // the usual case needs no division
		}
		return f.done + (head+j*gap)/each
	}
	stamp := func(j int64) Millis { return f.stamps.at(call(j)) }
	// firstAbove returns the first entry whose own timestamp is above t.
	firstAbove := func(t Millis) int64 {
		if f.stamp(f.done, f.due) > t {
			return 0 // the next call is already above t, and timestamps do not decrease
		}
		i := f.callStamped(t + 1)
		if i <= call(0) {
			return 0 // timestamps pass t no later than at the first entry
		}
		if i > call(count-1) {
			return count // no entry is above t
		}
		// The first j with (head+j·gap)/each ≥ i−done.
		return max(0, ((i-f.done)*each-head+gap-1)/gap)
	}
	last := s.lastTime
	from := int64(0) // the first entry that has a new timestamp of its own
	if s.maxTs > last {
		// The segment's largest timestamp is not indexed yet, so the first entry always adds to the time index. It is counted
		// here only if it has no later timestamp of its own (from > 0), because the other entries are counted below.
		from = firstAbove(s.maxTs)
		if from > 0 {
			g = timeGain{1, s.maxTs}
		}
	} else {
		from = firstAbove(last)
	}
	if from >= count {
		return g // no entry has a new timestamp of its own
	}
	g.last = stamp(count - 1)

	// Count the distinct timestamps among the entries that remain. Calls are num/den milliseconds apart, and entries
	// are between least and most calls apart.
	num, den := f.stamps.num, f.stamps.den
	least, most := gap, gap
	if each > 1 { // entries that are 5 batches apart, at 2 batches per call, are 2 or 3 calls apart
		least, most = gap/each, (gap+each-1)/each
	}
	// The first three cases are formulas for what the default case counts one by one. num ≥ den means that each call has its
	// own millisecond. With least = 0, two entries can belong to one call, and share its timestamp however slow the calls are.
	switch {
	case least > 0 && (num >= den || intmath.MulDiv(least, num, den) >= 1):
		g.count += count - from // every entry has a later timestamp than the one before
	case most == 1 && num >= den:
		g.count += call(count-1) - call(from) + 1 // every call has an entry and a timestamp of its own
	case intmath.MulDivUp(most, num, den) <= 1:
		g.count += int64(g.last-stamp(from)) + 1 // every millisecond has an entry
	default:
		// Some neighbouring entries share a timestamp and some do not, so each is compared.
		before := NoTimestamp
		for j := from; j < count; j++ {
			if t := stamp(j); t > before {
				g.count++
				before = t
			}
		}
	}
	return g
}
