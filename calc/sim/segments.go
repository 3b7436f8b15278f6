package sim

// segments holds a log's segments, oldest first and the active one last. A long run of equal
// segments is stored as a [pattern], so that a log with 100,000 segments is copied as fast as one
// with ten.
type segments struct {
	front deque[segment] // segments that are older than the pattern's
	even  *pattern       // immutable; describes the equal segments, numbered from to to − 1
	from  int64
	to    int64
	back  deque[segment] // segments that are newer than the pattern's, or all if there is no pattern
	older int            // number of segments that are not in back
	spare []segment      // memory of an earlier front, for the next back
}

// A run of fewer than minPatternSegments equal segments is not stored as a pattern. writeOutBatch is
// the minimum number that is written out at a time.
const (
	minPatternSegments = 64
	writeOutBatch      = 8
)

func (l *segments) len() int         { return l.older + l.back.len() }
func (l *segments) last() *segment   { return l.back.last() }
func (l *segments) extend() *segment { return l.back.extend() }
func (l *segments) dropLast()        { l.back.dropLast() }

// at returns segment i. Changes through the pointer are kept only for the oldest and the newest
// segments.
func (l *segments) at(i int) *segment {
	if i >= l.older {
		return l.back.at(i - l.older)
	}
	return l.old(i)
}

// old implements at for segments that the pattern may describe. It writes out several at a time,
// because retention visits them in order.
func (l *segments) old(i int) *segment {
	if ahead := i - l.front.len(); ahead >= 0 {
		if ahead >= minPatternSegments {
			// A segment far into the pattern is returned as a copy, so that one look-up does not write out all before it.
			g := l.get(i)
			return &g
		}
		// writeOut copies front, so front at least doubles each time, which keeps the total cost linear.
		l.writeOut(min(l.to, l.from+max(writeOutBatch, int64(ahead)+1, int64(l.front.len()))))
	}
	return l.front.at(i)
}

// get returns a copy of segment i, without writing out the pattern.
func (l *segments) get(i int) (g segment) {
	switch n := l.front.len(); {
	case i >= l.older:
		return *l.back.at(i - l.older)
	case i < n:
		return *l.front.at(i)
	default:
		l.even.write(&g, l.from+int64(i-n))
		return g
	}
}

// alike returns the number of equal segments from i on, including i.
func (l *segments) alike(i int) int {
	if i < l.front.len() || i >= l.older {
		return 1
	}
	return l.older - i
}

// writeOut turns the pattern's segments below a number into ordinary ones. Existing pointers to
// other segments stay valid.
func (l *segments) writeOut(upTo int64) {
	// front moves to new memory, and the larger of the unused slices is kept for follow.
	if cap(l.front.items) > cap(l.spare) {
		l.spare = l.front.items[:0]
	}
	l.front = deque[segment]{items: append(make([]segment, 0, l.front.len()+int(upTo-l.from)), l.front.all()...)}
	for ; l.from < upTo; l.from++ {
		l.even.write(l.front.extend(), l.from)
	}
	l.forget()
}

// forget drops the pattern once it describes no segment.
func (l *segments) forget() {
	if l.from == l.to {
		l.even, l.from, l.to = nil, 0, 0
	}
}

// all writes out the pattern and returns all segments.
func (l *segments) all() []segment {
	if l.older > 0 {
		l.writeOut(l.to)
		l.front.room(l.back.len())
		l.front.items = append(l.front.items, l.back.all()...)
		*l = segments{back: l.front}
	}
	return l.back.all()
}

func (l *segments) clone() segments {
	c := *l
	c.front, c.back, c.spare = l.front.clone(), l.back.clone(), nil
	return c
}

func (l *segments) clear() {
	l.front.clear()
	l.back.clear()
	l.from, l.older = l.to, 0
	l.forget()
}

// popFront drops the n oldest.
func (l *segments) popFront(n int) {
	if l.older == 0 {
		l.back.popFront(n)
		return
	}
	inFront := min(n, l.front.len())
	l.front.popFront(inFront)
	even := min(int64(n-inFront), l.to-l.from)
	l.from += even
	l.forget()
	l.older -= inFront + int(even)
	l.back.popFront(n - inFront - int(even))
}

// follow appends the equal segments of a pattern that are numbered from to to − 1.
func (l *segments) follow(p *pattern, from, to int64) {
	// Include the preceding segments that also match the pattern.
	for g := (segment{}); from > 0 && l.back.len() > 0; from-- {
		if p.write(&g, from-1); g != *l.back.last() {
			break
		}
		l.back.dropLast()
	}
	endsWithPattern := l.back.len() == 0 && l.from < l.to
	switch {
	case endsWithPattern && l.to == from && *l.even == *p: // the new segments continue it
	case l.len() == 0: // there is no older segment to keep
		l.even, l.from = clonePattern(p), from
	default: // there is only one pattern, so all present segments are written out and become the front
		l.all()
		l.front, l.back, l.spare = l.back, deque[segment]{items: l.spare}, nil
		l.even, l.from = clonePattern(p), from
	}
	l.to = to
	l.older = l.front.len() + int(l.to-l.from)
	l.back.clear()
}

func clonePattern(p *pattern) *pattern {
	c := *p
	return &c
}

// written returns the number of segments that are stored individually.
func (l *segments) written() int { return l.front.len() + l.back.len() }

// pattern describes equal closed segments that one [uniformRun] filled. Segment k begins with call
// first + k·full.
type pattern struct {
	at       Millis // time of call 0
	num, den uint64 // call i happens floor(i·num/den) after call 0
	clock    Millis // a call's timestamp minus its time
	first    int64  // call that begins segment 0
	full     int64  // calls in a segment
	gap      int64  // calls from one entry of the offset index to the next
	entries  int64  // entries in the offset index
	stepped  bool   // each entry has a later timestamp than the previous one
	times    int64  // entries in the time index, unless uneven
	uneven   bool   // the number of time index entries differs between segments
	base     Offset // base offset of segment 0
	span     Offset // offsets in a segment
	bytes    Bytes  // size of a segment's batches
	rest     Bytes  // bytes after the last entry of the offset index
	snapshot Bytes
	trimmed  bool // the .log was preallocated, and trimmed at the roll

	interval, capacity Bytes // index.interval.bytes and segment.index.bytes
}

// call returns the time of call i.
func (p *pattern) call(i int64) Millis { return p.at + Millis(uint64(i)*p.num/p.den) }

// begins returns the time of the first call of segment k.
func (p *pattern) begins(k int64) Millis { return p.call(p.first + k*p.full) }

// timesOf returns the number of time index entries of closed segment k: one per offset index entry
// and one for the last call, as far as their timestamps differ.
func (p *pattern) timesOf(k int64) int64 {
	from := p.first + k*p.full
	n := p.indexed(from, p.entries)
	// The roll adds an entry unless the last one already has the largest timestamp.
	if p.entries == 0 || p.call(from+p.entries*p.gap) < p.call(from+p.full-1) {
		n++
	}
	return n
}

// indexed returns the number of time index entries of a segment that begins with call from and has
// the given offset index entries. That is one per entry, or one per millisecond.
func (p *pattern) indexed(from, entries int64) int64 {
	if p.stepped || entries == 0 {
		return entries
	}
	return int64(p.call(from+entries*p.gap)-p.call(from+p.gap)) + 1
}

// write sets g to segment k.
func (p *pattern) write(g *segment, k int64) {
	begins := p.begins(k)
	last := p.call(p.first + (k+1)*p.full - 1)
	*g = segment{
		base: p.base + p.span*Offset(k), size: p.bytes,
		firstTs: begins + p.clock, batchTs: begins + p.clock, maxTs: last + p.clock, lastTime: last + p.clock,
		created: begins, mtime: last, firstAt: begins,
		interval: p.interval, capacity: p.capacity, acc: p.rest, entries: p.entries, times: p.times,
		snapshot: p.snapshot, txn: noFile, hasIndex: true, hasTimes: true, closed: true,
	}
	if p.trimmed {
		g.mtime = p.begins(k + 1) // truncating the file at the roll modified it
	}
	if p.uneven {
		g.times = p.timesOf(k)
	}
}
