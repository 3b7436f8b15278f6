package scan

import (
	"math"
	"slices"

	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// This file bounds what a lower retention deletes. It uses the offsets, look-ups and segments that were observed, and no
// average over time. Kafka deletes whole segments from the start of a log, and stops at the first that must stay.

// observedAt returns the time of a partition's look-ups.
func (m *model) observedAt(p *partition) units.Millis {
	return max(m.TakenAt, valueOf(p.last()).At)
}

// offsets returns the offsets of the local log, or two zeros if they were not read.
func (p *partition) offsets() (start, end units.Offset) {
	last := valueOf(p.last())
	return max(last.Start, valueOf(p.LocalStart), 0), last.End
}

// recordSize returns the maximum average size of the newest records, as the fraction size ÷ offsets. Records may have grown or shrunk
// over time, so it is the larger of their size in the whole log and their size during the scan.
func (p *partition) recordSize() (size units.Bytes, offsets units.Offset) {
	start, end := p.offsets()
	first, last := p.Readings[0], p.last()
	size, offsets = last.Bytes-first.Bytes, last.End-first.End
	if first.Bytes != snapshot.None && offsets > 0 &&
		scaled(size, end-start, offsets) > p.largest.Bytes {
		return size, offsets
	}
	return p.largest.Bytes, end - start
}

// bytesFrom returns the most that the records from an offset on can use.
func (p *partition) bytesFrom(offset units.Offset) units.Bytes {
	size, offsets := p.recordSize()
	return min(scaled(size, p.last().End-offset, offsets), p.largest.Bytes)
}

// peakRate returns the highest throughput that was observed: during the scan, or between two look-ups.
func (p *partition) peakRate() estimate.PerDay {
	rate := p.rate.High
	raise := func(size units.Bytes, span units.Millis) {
		rate = max(rate, scaled(estimate.PerDay(size), units.Day, span))
	}
	if last := p.last(); last != nil && p.largest != nil {
		if first := p.Readings[0]; first.Bytes != snapshot.None && last.At > first.At {
			raise(last.Bytes-first.Bytes, last.At-first.At)
		}
		// The first look-up asks for the first record, so its time starts no period. Periods under a minute are left out too.
		for i := 2; i < len(p.Lookups); i++ {
			if a, b := p.Lookups[i-1], p.Lookups[i]; a.Offset != snapshot.None && b.Offset != snapshot.None && b.Time-a.Time >= units.Minute {
				size, offsets := p.recordSize()
				raise(scaled(size, b.Offset-a.Offset, offsets), b.Time-a.Time)
			}
		}
	}
	return rate
}

// found returns the offset before which all records are older than a look-up's time, or [snapshot.None]. A look-up without a result
// gives the log end only if the largest timestamp confirms it.
func (p *partition) found(l snapshot.Lookup) units.Offset {
	if _, end := p.offsets(); l.Offset != snapshot.None {
		return min(l.Offset, end)
	} else if p.Newest != nil && p.Newest.Timestamp < l.Time {
		return end
	}
	return snapshot.None
}

// olderUpTo returns an offset before which all records are older than a time.
func (p *partition) olderUpTo(at units.Millis) units.Offset {
	offset, end := p.offsets()
	if p.Newest != nil && p.Newest.Timestamp != snapshot.None && p.Newest.Timestamp < at {
		return end
	}
	for _, l := range p.Lookups {
		if l.Time <= at {
			offset = max(offset, p.found(l))
		}
	}
	return offset
}

// keptByTime returns the most of today's log that a retention check keeps, if it deletes the records before a time.
func (p *partition) keptByTime(r *replica, cutoff units.Millis) units.Bytes {
	log, offset := &p.topic.today.log, p.olderUpTo(cutoff)
	// A listing shows the segment that contains the offset, which stays whole. Without one, up to a segment stays before the offset.
	if i := slices.IndexFunc(r.Segments, func(s snapshot.Segment) bool { return s.Base > offset }); i > 0 {
		return p.bytesFrom(r.Segments[i-1].Base)
	}
	kept := sum(p.bytesFrom(offset), log.SegmentBytes)
	if _, end := p.offsets(); offset == end && p.Readings[0].End == end { // even the active segment has expired
		return 0
	} else if span := log.MaxSegmentMs(); span < cutoff && !p.topic.rollsLate() {
		// No segment spans more than the roll time, so the records that are older than the cutoff by that much are deleted.
		kept = min(kept, p.bytesFrom(p.olderUpTo(cutoff-span)))
	}
	return kept
}

// firstKeptByTime returns the first offset that is known to survive the deletion of the records before a time.
func (p *partition) firstKeptByTime(cutoff units.Millis) units.Offset {
	_, offset := p.offsets()
	for _, l := range p.Lookups {
		if l.Offset != snapshot.None && l.Timestamp >= cutoff {
			offset = min(offset, l.Offset)
		}
	}
	return offset
}

// trimmed returns how many of a listed log's segments a size limit deletes, and the size of the others. Kafka deletes a segment only
// if the rest is still at least the limit. The active segment is left out.
func trimmed(log *snapshot.Log, limit units.Bytes) (count int, kept units.Bytes) {
	for kept = log.Bytes; count < len(log.Segments)-1 && kept-log.Segments[count].Bytes >= limit; count++ {
		kept -= log.Segments[count].Bytes
	}
	return count, kept
}

// keptBySize returns the most of today's log that a size limit keeps. A segment of a tiered log stays until it is uploaded.
func (p *partition) keptBySize(r *replica, limit units.Bytes) units.Bytes {
	log := &p.topic.today.log
	kept := sum(limit, log.SegmentBytes)
	if len(r.Segments) > 0 {
		_, kept = trimmed(r.Log, limit)
	}
	switch {
	case !log.TieredCopy():
		return kept
	case p.LastTiered != nil && p.last() != nil:
		return max(kept, p.bytesFrom(*p.LastTiered+1))
	case p.last() != nil && p.topic.today.version >= lastTieredSince: // nothing was uploaded
		return r.Bytes
	}
	// Nothing shows how far the uploads are. A healthy log keeps its active segment, and one that is being uploaded.
	return max(kept, sum(log.SegmentBytes, log.SegmentBytes))
}

// lostBySize returns the first offset that is known to survive a size limit, and the least age of the deleted records.
// dated is false if nothing shows that age.
func (m *model) lostBySize(p *partition, limit units.Bytes) (first units.Offset, age units.Millis, dated bool) {
	start, end := p.offsets()
	if p.largest.Bytes <= limit { // nothing is deleted
		return start, units.Never, true
	}
	first = math.MaxInt64 // without offsets, no record is known to survive
	age = -1              // each piece of evidence below is a lower bound, so the largest holds
	if p.last() != nil {  // a scan has read the offsets
		// With records of 1 kB, a limit of 1 GB keeps at least the last million offsets.
		size, offsets := p.recordSize()
		first = end - scaled(offsets, limit, size)
		for _, l := range p.Lookups {
			// All deleted records precede this look-up's time. A time of 0 only asks for the first record, and is no date.
			if l.Time > 0 && p.found(l) >= first {
				age = max(age, m.observedAt(p)-l.Time)
			}
		}
		// No record is newer than the largest timestamp: if that is 3 h old, so is every deleted record. Within the last minute, the
		// partition counts as being written, and its timestamp dates nothing.
		if p.hasNewest() {
			if silence := m.observedAt(p) - p.Newest.Timestamp; silence > units.Minute {
				age = max(age, silence)
			}
		}
	}
	// A segment's date is when its last record was written. The listed replica may lack the newest records, which count against the limit
	// too. Segment n is the first that stays, so the deleted records are older than its date. The active segment is not known to stay,
	// because trimmed stops before it. An unassigned replica is no longer written, so its dates would overstate the age.
	for _, r := range p.replicas {
		if n, _ := trimmed(r.Log, limit-(p.largest.Bytes-r.Bytes)); !r.orphan && n < len(r.Segments)-1 && r.Segments[n].Modified > 0 {
			age = max(age, r.ListedAt-r.Segments[n].Modified)
		}
	}
	return first, max(age, 0), age >= 0
}

// unexpired returns the most that the records within a retention time can use, and the segment before them.
func (m *model) unexpired(p *partition, retention units.Millis) units.Bytes {
	size := p.largest.Bytes
	if p.last() != nil {
		size = p.bytesFrom(p.olderUpTo(m.observedAt(p) - retention))
	}
	for _, r := range p.replicas {
		// rest is the size from segment i on. The loop ends at the first segment that has not expired, so the last expired one counts.
		for i, rest := 0, p.largest.Bytes; i < len(r.Segments) && r.Segments[i].Modified > 0 && r.ListedAt-r.Segments[i].Modified > retention; i++ {
			size = min(size, rest)
			rest = rest - r.Segments[i].Bytes
		}
	}
	return size
}

// firstUnexpired returns an offset from which no record expires within some time. It does without the look-ups, which a
// future timestamp makes useless.
func (p *partition) firstUnexpired(within units.Millis) units.Offset {
	retention, _ := p.topic.today.localTime()
	first := units.Offset(math.MaxInt64)
	if p.last() != nil {
		first = p.Readings[0].End // later records were written during the scan
	}
	for _, r := range p.replicas {
		for i := max(p.estimate.CopyOf(r.Log).Segments, 1); i < len(r.Segments); i++ {
			// The records of a segment were written after the last write to the segment before it, unless they were copied.
			if written := r.Segments[i-1].Modified; written > 0 && r.ListedAt-written < retention-within {
				first = min(first, r.Segments[i].Base)
			}
		}
	}
	return first
}
