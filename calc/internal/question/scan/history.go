package scan

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// piece is a part of today's log whose timestamps are taken to be evenly spaced. They are relative to the snapshot.
type piece struct {
	bytes    units.Bytes
	from, to units.Millis
	rolls    bool // a new segment begins with it
	closed   bool // no segment begins inside it
}

// maxAge limits timestamps in both directions, so that no sum of times overflows.
const maxAge = 50 * 365 * units.Day

func newPiece(bytes units.Bytes, from, to units.Millis) piece {
	to = min(max(to, -maxAge), maxAge)
	return piece{bytes: bytes, from: min(max(from, -maxAge), to), to: to}
}

// history returns the content of a log from the oldest record to the newest. It uses the best evidence: the offsets of a scan, the dates of
// a listing, or else only the size and the throughput.
func (m *model) history(p *partition, log *snapshot.Log) []piece {
	if log.Bytes == 0 {
		return nil
	}
	if last := p.last(); last != nil {
		return p.historyOfOffsets(log.Bytes, max(m.TakenAt, last.At))
	}
	if len(log.Segments) > 0 && !slices.ContainsFunc(log.Segments, func(s snapshot.Segment) bool { return s.Modified <= 0 }) {
		return p.historyOfSegments(p.redated(log))
	}
	return []piece{newPiece(log.Bytes, -p.timeFor(log.Bytes), 0)}
}

// timeFor returns the time in which a partition received some bytes, or 0 if that is unknown.
func (p *partition) timeFor(size units.Bytes) units.Millis {
	rate := p.rate.Mean
	// p.rate can be a what-if, which says nothing about the past.
	if measured := p.estimate.Throughput; measured.Known() {
		rate = measured.Mean
	}
	if rate == 0 {
		return 0
	}
	return min(timeToWrite(size, rate), maxAge)
}

// redated returns a log whose copied segments have the dates that its throughput implies, as far back as the retention allows.
// They are an estimate, so no deletion may rest on them.
func (p *partition) redated(log *snapshot.Log) *snapshot.Log {
	copied := p.estimate.CopyOf(log).Segments
	if copied == 0 {
		return log
	}
	dated := *log
	dated.Created, dated.Segments = 0, slices.Clone(log.Segments)
	var all, later units.Bytes // of the copied segments after the oldest
	for _, s := range log.Segments[1:copied] {
		all += s.Bytes
	}
	end := log.Segments[copied-1].Modified
	retention, _ := p.topic.today.localTime()
	span := min(p.timeFor(all), max(retention-(log.ListedAt-end), 0))
	for i := copied - 2; i >= 0; i-- {
		later += log.Segments[i+1].Bytes
		dated.Segments[i].Modified = min(log.Segments[i].Modified, end-scaled(span, later, max(all, 1)))
	}
	return &dated
}

// historyOfSegments takes the date of each segment as its largest timestamp. It joins the segments of a very long log.
func (p *partition) historyOfSegments(log *snapshot.Log) (pieces []piece) {
	first := log.Segments[0]
	// The oldest segment began as long before its last write as it took to fill, and at most segment.ms before.
	from := first.Modified - log.ListedAt - min(p.timeFor(first.Bytes), p.topic.today.log.MaxSegmentMs())
	// Created is the date of the producer snapshot from the roll that began the segment. At offset 0, it is that of the partition's
	// creation, which can be long before the first record.
	if log.Created > 0 && first.Base > 0 {
		from = log.Created - log.ListedAt
	} else if log.Created > 0 {
		from = max(from, log.Created-log.ListedAt)
	}
	var bytes units.Bytes
	for i, s := range log.Segments {
		// Segments are joined until a piece has its share of the log. The last closed segment, the active one, and the last one that the log
		// cleaner has written always end a piece.
		isBoundary := i >= len(log.Segments)-2 || log.Cleaned != nil && i+1 == int(*log.Cleaned)
		bytes += s.Bytes
		if bytes > 0 && (isBoundary || bytes >= log.Bytes/units.Bytes(p.topic.parts)) {
			next := newPiece(bytes, from, min(s.Modified-log.ListedAt, 0))
			next.rolls, next.closed = true, true
			pieces = append(pieces, next)
			from = next.to
			bytes = 0
		}
	}
	return pieces
}

// historyOfOffsets spreads a size over the offsets, and takes the timestamps from the look-ups. A look-up is the first record at or after
// some time, and they are sorted by that time.
func (p *partition) historyOfOffsets(size units.Bytes, now units.Millis) (pieces []piece) {
	last, e := p.last(), p.estimate
	start := max(last.Start, 0) // it is -1 if unknown
	if p.LocalStart != nil {    // the size of a tiered log is that of its local part
		start = max(start, *p.LocalStart)
	}
	// position returns the bytes before an offset. If the record size has changed, the records on each side have their own average.
	repacked, newer := p.repacked(size, now)
	position := func(o units.Offset) units.Bytes {
		if o >= repacked {
			return size - min(scaled(newer, last.End-o, last.End-repacked), newer)
		}
		return scaled(size-newer, o-start, repacked-start)
	}

	// A producer whose clock is ahead has written a continuous log. Any other future record is a single outlier.
	outlier := p.firstFuture(now)
	// e.Future is how far the largest timestamp is ahead. The first future record fits a continuous log if it is the oldest record, or if
	// the timestamps still rise to more than twice as far after it.
	startsAhead := outlier == nil || outlier.Offset <= start || outlier.Timestamp-now < e.Future/2
	continuous := e.ClockAhead && startsAhead
	// end is the timestamp of the last record, relative to now.
	end := units.Millis(0)
	if p.hasNewest() && (e.Future == 0 || continuous) { // the timestamp of an outlier is not that of the last record
		end = p.Newest.Timestamp - now
	}
	// The next piece begins at the time at, after done bytes. Without a look-up of the oldest record, the throughput gives its age.
	at, done := end-p.timeFor(size), units.Bytes(0)
	for i, l := range p.Lookups {
		switch timestamp := l.Timestamp - now; {
		case l.Offset == snapshot.None || l.Timestamp == snapshot.None || timestamp > end: // it has found nothing, or the outlier
		case i == 0: // the oldest record
			at = timestamp
		// A piece ends at a look-up that advances in bytes and does not go back in time. Compaction leaves gaps in the offsets, so they give
		// no position in a compacted log.
		case !p.topic.today.log.Compact && position(l.Offset) > done && timestamp >= at:
			// A minor topic needs no detail: a period under its grain (a day) and under half a segment joins the next one, as in [run.writes].
			if timestamp-at < p.topic.grain && position(l.Offset)-done < p.topic.today.log.SegmentBytes/2 {
				continue
			}
			pieces = append(pieces, newPiece(position(l.Offset)-done, at, timestamp))
			at = timestamp
			done = position(l.Offset)
		}
	}
	pieces = append(pieces, newPiece(size-done, at, end))
	if e.Future == 0 || continuous {
		return pieces
	}
	blocking := units.Bytes(0) // an outlier of unknown offset goes first, where it keeps all segments
	if outlier != nil {
		blocking = position(outlier.Offset)
	}
	return withRecord(pieces, blocking, e.Future)
}

// repacked returns the offset from which records have a new size, and the bytes since. Without one, that is the end.
func (p *partition) repacked(size units.Bytes, now units.Millis) (units.Offset, units.Bytes) {
	end := p.last().End
	age := p.topic.estimate.Repacked
	for _, l := range p.Lookups {
		// The look-ups are sorted by time, so this is the first one since the change.
		if age > 0 && l.Offset != snapshot.None && now-l.Time <= age+units.Minute {
			return l.Offset, min(scaled(p.estimate.RecordBytes, end-l.Offset, 1), size)
		}
	}
	return end, 0
}

// firstFuture returns the first record that is known to have a future timestamp, or nil.
func (p *partition) firstFuture(now units.Millis) *snapshot.Record {
	for _, l := range p.Lookups {
		if l.Offset != snapshot.None && l.Timestamp-now > units.Minute/2 {
			return &snapshot.Record{Offset: l.Offset, Timestamp: l.Timestamp}
		}
	}
	if p.Newest != nil && p.Newest.Timestamp > now {
		return p.Newest
	}
	return nil
}

// split returns the pieces with a boundary at a position, and the index of the first piece after it.
func split(pieces []piece, position units.Bytes) ([]piece, int) {
	for i, p := range pieces {
		switch {
		case position <= 0:
			return pieces, i
		case position < p.bytes:
			before, after := p, p
			before.bytes = position
			before.to = p.from + scaled(p.to-p.from, position, p.bytes)
			after.bytes = p.bytes - position
			after.from = before.to
			after.rolls = false
			return slices.Concat(pieces[:i], []piece{before, after}, pieces[i+1:]), i + 1
		}
		position -= p.bytes
	}
	return pieces, len(pieces)
}

// withRecord returns the pieces with one more record at a position.
func withRecord(pieces []piece, position units.Bytes, timestamp units.Millis) []piece {
	pieces, i := split(pieces, position)
	record := newPiece(batchBytes, timestamp, timestamp)
	pieces = slices.Concat(pieces[:i], []piece{record}, pieces[i:])
	if i+1 < len(pieces) { // it belongs to the segment that follows
		next := &pieces[i+1]
		pieces[i].rolls = next.rolls
		pieces[i].closed = next.closed
		next.rolls = false
	}
	return pieces
}

// shifted returns the pieces with later timestamps.
func shifted(pieces []piece, by units.Millis) []piece {
	pieces = slices.Clone(pieces)
	for i := range pieces {
		pieces[i].from += by
		pieces[i].to += by
	}
	return pieces
}
