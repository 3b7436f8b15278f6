package sim

// OffsetIndexEntry is the size of an offset and a position, and TimeIndexEntry that of a timestamp and an offset.
//
// Kafka: OffsetIndex.ENTRY_SIZE, TimeIndex.ENTRY_SIZE.
const (
	OffsetIndexEntry Bytes = 8
	TimeIndexEntry   Bytes = 12
)

// abortedTxn is the size of a transaction index entry.
//
// Kafka: AbortedTxn.TOTAL_SIZE.
const abortedTxn Bytes = 34

// noFile is the size of a file that does not exist.
const noFile Bytes = -1

// MaxRelativeOffset is the largest distance of an offset from its segment's base offset that an index can hold.
const MaxRelativeOffset = 1<<31 - 1

// segment is a segment of the log, with the state of its files.
type segment struct {
	base Offset
	size Bytes // bytes of its batches

	firstTs Millis // largest timestamp of the batch from which segment.ms counts, or NoTimestamp
	batchTs Millis // largest timestamp of its first batch
	maxTs   Millis // largest timestamp, or NoTimestamp
	created Millis // when Kafka created the object: at the roll, or at the broker's start
	mtime   Millis // when its .log was last written
	firstAt Millis // when its first batch was appended
	jitter  Millis // subtracted from segment.ms

	interval Bytes  // index.interval.bytes when it was opened
	capacity Bytes  // segment.index.bytes when it was opened
	acc      Bytes  // bytes since the last index entry
	entries  int64  // entries in the offset index
	times    int64  // entries in the time index
	lastTime Millis // timestamp of the last entry in the time index, or NoTimestamp

	prealloc Bytes // preallocated length of the .log
	snapshot Bytes // size of the producer snapshot with its base offset, or noFile
	txn      Bytes // size of the .txnindex, or noFile
	hasIndex bool  // the .index exists; Kafka creates it on first use
	hasTimes bool  // the same for the .timeindex
	closed   bool  // the segment has rolled, and its files are trimmed
}

// empty reports whether nothing was appended to the segment.
func (s *segment) empty() bool { return s.size == 0 }

// indexFull and timesFull report whether an index has no room for the next append. The time index reserves one slot for
// the entry that is added when the segment rolls.
//
// Kafka: AbstractIndex.isFull, TimeIndex.isFull.
func (s *segment) indexFull() bool { return s.entries >= int64(s.capacity/OffsetIndexEntry) }
func (s *segment) timesFull() bool { return s.times >= int64(s.capacity/TimeIndexEntry)-1 }

// logFile, indexFile and timesFile return the lengths of the files, or noFile. Until the roll, an index is preallocated to
// segment.index.bytes, rounded down to whole entries.
func (s *segment) logFile() Bytes { return max(s.size, s.prealloc) }

func (s *segment) indexFile() Bytes {
	switch {
	case !s.hasIndex:
		return noFile
	case s.closed:
		return OffsetIndexEntry * Bytes(s.entries)
	}
	return s.capacity / OffsetIndexEntry * OffsetIndexEntry
}

func (s *segment) timesFile() Bytes {
	switch {
	case !s.hasTimes:
		return noFile
	case s.closed:
		return TimeIndexEntry * Bytes(s.times)
	}
	return s.capacity / TimeIndexEntry * TimeIndexEntry
}

// preallocatesLess reports whether the segment preallocates less than the previous one did. The roll then lowers the
// disk usage, and further appends would hide that minimum.
func (s *segment) preallocatesLess(prealloc, capacity Bytes) bool {
	return s.prealloc < prealloc || s.capacity < capacity
}

// blockSize is the file system's unit of allocation, as on ext4.
const blockSize Bytes = 4096

// blocks returns the disk space that n written bytes use.
func blocks(n Bytes) Bytes { return (n + blockSize - 1) &^ (blockSize - 1) }

// apparent returns the total length of the segment's files, and allocated the size of their written blocks.
func (s *segment) apparent() Bytes {
	return s.logFile() + max(s.indexFile(), 0) + max(s.timesFile(), 0) + max(s.txn, 0) + max(s.snapshot, 0)
}

func (s *segment) allocated() Bytes {
	n := blocks(s.size) + blocks(max(s.txn, 0)) + blocks(max(s.snapshot, 0))
	if s.hasIndex {
		n += blocks(OffsetIndexEntry * Bytes(s.entries))
	}
	if s.hasTimes {
		n += blocks(TimeIndexEntry * Bytes(s.times))
	}
	return n
}

// close adds the last entry to the time index, and trims the files to their used size.
//
// Kafka: LogSegment.onBecomeInactiveSegment.
func (s *segment) close(now Millis) {
	if s.closed {
		return
	}
	s.hasIndex, s.hasTimes = true, true
	if s.maxTs > s.lastTime { // the time index accepts only a later timestamp than its last
		s.times++
		s.lastTime = s.maxTs
	}
	if s.prealloc > s.size {
		s.mtime = now // truncating the preallocated .log modifies the file
	}
	s.prealloc = 0
	s.closed = true
}

// deque is a double-ended queue.
type deque[T any] struct {
	items []T
	head  int
}

func (d *deque[T]) len() int    { return len(d.items) - d.head }
func (d *deque[T]) at(i int) *T { return &d.items[d.head+i] }
func (d *deque[T]) last() *T    { return &d.items[len(d.items)-1] }
func (d *deque[T]) all() []T    { return d.items[d.head:] }
func (d *deque[T]) clear()      { d.items, d.head = d.items[:0], 0 }
func (d *deque[T]) dropLast()   { d.items = d.items[:len(d.items)-1] }

// clone returns a copy with spare capacity, so that the next push does not copy it again.
func (d *deque[T]) clone() deque[T] {
	n := d.len()
	return deque[T]{items: append(make([]T, 0, n+n/16+4), d.all()...)}
}

// push adds v at the end.
func (d *deque[T]) push(v T) { *d.extend() = v }

// extend appends an element and returns it, for the caller to set.
func (d *deque[T]) extend() *T {
	if len(d.items) == cap(d.items) {
		d.room(1)
	}
	d.items = d.items[:len(d.items)+1]
	return d.last()
}

// room makes room for n more values at the end. It reuses the free space at the front once that is a quarter of the slice.
func (d *deque[T]) room(n int) {
	frontIsLarge := d.head*4 >= len(d.items)
	const fewSlots = 32 // reusing so few slots is not worth moving all values
	if d.head > fewSlots && frontIsLarge {
		left := copy(d.items, d.items[d.head:])
		d.items, d.head = d.items[:left], 0
	}
	if len(d.items)+n > cap(d.items) {
		// With 50 % spare capacity, a queue of steady length rarely has to grow again. Most logs of a large cluster never need ample room.
		const firstSpare, ampleSpare = 4, 64
		live := d.all()
		spare := max((len(live)+n)/2, min(2*cap(d.items)+firstSpare, ampleSpare))
		d.items, d.head = append(make([]T, 0, len(live)+spare+n), live...), 0
	}
}

// popFront drops the first n values.
func (d *deque[T]) popFront(n int) {
	d.head += n
	if d.head == len(d.items) {
		d.clear()
	}
}
