package estimate

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/model/traffic"
	"github.com/partsize/partsize/calc/units"
)

// significant is the number of offsets from which the growth during a scan is compared with the stored log.
const significant = 100

// sample is a topic's traffic during the scan.
type sample struct {
	offsets int64
	// resized is the stored bytes per offset divided by the new ones. It is unknown unless they differ by over 25 %.
	resized ratio
	// enlarged is the new bytes per offset divided by the stored ones, if they are larger, but too little to count as resized.
	enlarged ratio
}

// measureBytes multiplies each record rate by the bytes per offset.
func measureBytes(logs []leaderLog, c *config) (live sample) {
	stored, grown := make([]ratio, len(logs)), make([]ratio, len(logs))
	var pooled, compared ratio
	var expected int64 // the bytes of compared, if new records were as large as the stored ones
	for i := range logs {
		l := &logs[i]
		live.offsets = intmath.Add(live.offsets, l.growth())
		stored[i], grown[i] = l.storedSize(c), l.grownSize(c)
		pooled = pooled.plus(grown[i])
		if stored[i].known() && !l.isTrimmed(c) {
			compared, expected = compared.plus(grown[i]), intmath.Add(expected, times(grown[i].den, stored[i]))
		}
	}
	change := ratio{compared.num, expected}
	if compared.den >= significant && change.known() && (change.exceeds(ratio{1, 1}, 125) || !change.exceeds(ratio{1, 1}, 75)) {
		live.resized = ratio{change.den, change.num}
	} else if compared.den >= significant && traffic.Enlarged(times(int64(1000), change), compared.den) {
		live.enlarged = change
	}
	for i := range logs {
		l, size, fresh := &logs[i], stored[i], pooled
		if grown[i].known() && grown[i].den >= significant {
			fresh = grown[i]
		}
		switch {
		case !size.known(), l.isTrimmed(c) && (fresh.den >= significant || !fresh.known() || size.exceeds(fresh, 200)):
			size = fresh
		case live.resized.known() && !l.isTrimmed(c):
			size.num = times(size.num, change)
		}
		l.recordSize, l.RecordBytes = size, times(units.Bytes(1), size)
		if size.known() || l.count == 0 && l.last.Bytes != snapshot.None {
			l.Throughput = Rate{Mean: perDay(times(l.count, size), l.Records.Span), Source: l.Records.Source, Span: l.Records.Span}
		}
	}
	return live
}

// storedSize returns the bytes per offset of the stored log, unless its offsets have gaps. The median protects against
// a deletion between the two requests of a reading.
func (l *leaderLog) storedSize(c *config) ratio {
	first, ok := l.firstRecord()
	if c.compacted || !c.policyKnown && ok && first.Time == 0 && first.Offset > l.last.Start && l.first.Start == l.last.Start {
		return ratio{}
	}
	if start := l.partition.LocalStart; c.tiered || start != nil && *start > l.last.Start {
		return ratio{} // the local start offset is not read together with the size
	}
	var all []ratio
	for _, r := range l.partition.Readings {
		if size := (ratio{int64(r.Bytes), int64(r.End - max(r.Start, 0))}); r.Start != snapshot.None && size.known() {
			all = append(all, size)
		}
	}
	if len(all) == 0 {
		return ratio{}
	}
	slices.SortFunc(all, func(a, b ratio) int { return cmp.Compare(times(units.MiB, a), times(units.MiB, b)) })
	return all[len(all)/2]
}

// isTrimmed reports whether DeleteRecords seems to have moved the start of a short log, as Kafka Streams does. The first
// segment then still has the bytes of the deleted records.
func (l *leaderLog) isTrimmed(c *config) bool {
	return l.last.Start > 0 && c.sizeLimit < 0 && l.Oldest != nil && l.Oldest.High < c.retention/2 && l.last.Bytes/4 < c.segmentBytes
}

// grownSize returns the bytes and the offsets that were appended during the scan, except while a segment was deleted.
func (l *leaderLog) grownSize(c *config) (total ratio) {
	readings := l.partition.Readings
	for i := 1; i < len(readings); i++ {
		before, after := readings[i-1], readings[i]
		if before.Bytes == snapshot.None || after.Bytes < before.Bytes || after.End < before.End {
			continue
		}
		grown := ratio{int64(after.Bytes - before.Bytes), int64(after.End - before.End)}
		// The log cleaner or retention may have removed less than was appended.
		shrinks := c.compacted || before.Start != after.Start || i > 1 && readings[i-2].Start != before.Start
		switch {
		case before.Start != after.Start && !l.isTrimmed(c), c.compacted && !grown.known():
		case shrinks && total.known() && min(grown.den, total.den) >= significant/5 && grown.exceeds(total, 125):
			total = grown
		case shrinks && total.known() && min(grown.den, total.den) >= significant/5 && total.exceeds(grown, 125):
		default:
			total = total.plus(grown)
		}
	}
	return total
}
