package estimate

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

const (
	// clockTolerance is the difference between a producer's clock and the scan's that counts as none.
	clockTolerance = 2 * units.Second
	// futureTolerance is the difference from which a timestamp is reported as being in the future.
	futureTolerance = units.Minute
	// averagingPeriod is the period of the mean, if the log is older and the snapshot has its history.
	averagingPeriod = 7 * units.Day
)

// measureOffsets estimates the partitions that have readings, and returns the topic's traffic during the scan.
func measureOffsets(all []measurement, c *config, takenAt units.Millis) sample {
	var logs []leaderLog
	var grown, replayed int64
	for i := range all {
		if p := all[i].partition; len(p.Readings) > 0 {
			l := leaderLog{measurement: &all[i], first: p.Readings[0], last: p.Readings[len(p.Readings)-1]}
			l.now = max(takenAt, l.last.At)
			if grown = intmath.Add(grown, l.growth()); l.isReplay() {
				replayed = intmath.Add(replayed, l.growth())
			}
			logs = append(logs, l)
		}
	}
	for i := range logs {
		l := &logs[i]
		l.readTimestamps()
		l.findPurge(c)
		if replayed <= grown/2 || l.Backdated && grown < significant { // a few records show less than the time since the newest
			l.countByTimestamps(c)
		}
		if !l.Records.Known() {
			l.countByGrowth(grown > 0)
		}
	}
	return measureBytes(logs, c)
}

// leaderLog is a partition with readings.
type leaderLog struct {
	*measurement
	first, last snapshot.Reading
	now         units.Millis // no look-up is later
	count       int64        // offsets in Records.Span
}

// growth returns the number of offsets that were written during the scan.
func (l *leaderLog) growth() int64 { return int64(max(l.last.End-l.first.End, 0)) }

func (l *leaderLog) isEmpty() bool { return l.last.End <= max(l.last.Start, 0) }

// firstRecord returns the oldest record that a look-up found.
func (l *leaderLog) firstRecord() (record snapshot.Lookup, ok bool) {
	for _, found := range l.partition.Lookups {
		if found.Offset != snapshot.None && found.Timestamp != snapshot.None {
			return found, true
		}
	}
	return record, false
}

// newest returns the largest timestamp. Without it, it returns the earliest time after which Kafka found no record.
func (l *leaderLog) newest() (timestamp units.Millis, ok bool) {
	if r := l.partition.Newest; r != nil && r.Timestamp != snapshot.None {
		return r.Timestamp, true
	}
	first, found := l.firstRecord()
	for _, lookup := range l.partition.Lookups {
		if found && lookup.Offset == snapshot.None && lookup.Time > first.Timestamp {
			return lookup.Time, true
		}
	}
	return 0, false
}

// isReplay reports whether records with old timestamps were written during the scan.
func (l *leaderLog) isReplay() bool {
	first, hasFirst := l.firstRecord()
	newest, hasNewest := l.newest()
	return hasFirst && hasNewest && l.growth() > 0 &&
		l.first.At-newest > min(max((l.now-first.Timestamp)/20, clockTolerance), 6*units.Hour)
}

// readTimestamps sets the age of the oldest record and the distance of the largest timestamp.
func (l *leaderLog) readTimestamps() {
	first, ok := l.firstRecord()
	if age := l.now - first.Timestamp; ok && first.Time == 0 && age >= -clockTolerance {
		l.Oldest = &Age{max(age, 0), max(age, 0)}
	} else if ok && age >= 0 {
		l.Oldest = &Age{age, units.Never}
	}
	var largest units.Millis
	for _, lookup := range l.partition.Lookups {
		largest = max(largest, lookup.Timestamp)
	}
	if l.partition.Newest != nil {
		largest = max(largest, l.partition.Newest.Timestamp)
	}
	if r := l.partition.Newest; ok && r != nil && r.Timestamp != snapshot.None && r.Offset > first.Offset && l.now-r.Timestamp > units.Hour {
		l.Backdated = l.last.End-r.Offset > 100+(l.last.End-first.Offset)/100
	}
	if largest-l.now > futureTolerance {
		l.Future, l.ClockAhead = largest-l.now, l.isLastAhead()
	}
}

// isLastAhead reports whether the largest timestamp is in the future and belongs to one of the last records.
func (l *leaderLog) isLastAhead() bool {
	r := l.partition.Newest
	return r != nil && r.Timestamp-l.now > clockTolerance && l.first.End-r.Offset <= 1+(l.last.End-max(l.last.Start, 0))/100
}

// hasJumped reports whether the timestamps jump from the past far into the future, and do not pass through the present.
func (l *leaderLog) hasJumped(first snapshot.Lookup) bool {
	ahead := l.partition.Newest.Timestamp - l.now
	if first.Timestamp > l.now || ahead <= futureTolerance {
		return false
	}
	probe := l.partition.Lookups[len(l.partition.Lookups)-1]
	return probe.Time < l.last.At || probe.Timestamp-probe.Time > ahead/2
}

// countByTimestamps divides the offsets since an old record by its age.
func (l *leaderLog) countByTimestamps(c *config) {
	first, ok := l.firstRecord()
	if !ok {
		return
	}
	if newest, ok := l.newest(); ok && l.growth() == 0 && !l.Backdated && l.last.At-newest > max(newest-first.Timestamp, 0) {
		l.Records = Rate{Source: Idle, Span: l.last.At - newest}
		return
	}
	if newest := l.partition.Newest; l.isLastAhead() && !l.hasJumped(first) { // the producer's clock measures the period
		l.setRecords(newest.Offset-first.Offset, newest.Timestamp-first.Timestamp)
		return
	}
	origin, start := l.origin(first)
	if l.setRecords(l.last.End-first.Offset-units.Offset(origin.total), l.last.At-origin.at); l.Records.Known() {
		l.setCurve(first, start, c)
	}
}

// setRecords sets the record rate, unless the readings cover a longer period.
func (l *leaderLog) setRecords(count units.Offset, span units.Millis) {
	if count > 0 && span > l.last.At-l.first.At {
		l.count, l.Records = int64(count), Rate{Mean: max(perDay(count, span), 1), Source: Offsets, Span: span}
	}
}

// origin returns the start of the period of the mean and that of the history, with the offsets that they skip after the
// first record.
func (l *leaderLog) origin(first snapshot.Lookup) (mean, history point) {
	whole := point{at: first.Timestamp}
	for _, next := range l.partition.Lookups {
		if next.Time <= first.Timestamp || l.now-next.Time > averagingPeriod+units.Hour {
			continue
		}
		if next.Offset < first.Offset || next.Offset >= l.last.End || next.Timestamp < next.Time || next.Timestamp > l.now {
			break
		}
		skipped, age := int64(next.Offset-first.Offset), l.now-first.Timestamp
		switch {
		case skipped <= int64(l.last.End-first.Offset)/100 && age/2 > l.now-next.Time: // a few records have very old timestamps
			return point{next.Timestamp, skipped}, point{next.Timestamp, skipped}
		case l.now-next.Time >= averagingPeriod:
			return point{next.Time, skipped}, whole
		}
		break
	}
	return whole, whole
}

// setCurve sets the offsets since the first record over time. A look-up also shows that nothing was written from its time
// until the record that it found.
func (l *leaderLog) setCurve(first snapshot.Lookup, start point, c *config) {
	points, end := curve{start}, point{l.last.At, int64(l.last.End - first.Offset)}
	add := func(at units.Millis, total int64) {
		if previous := points.end(); at > previous.at && at < end.at && total >= previous.total {
			points = append(points, point{at, total})
		}
	}
	var sampled []units.Millis
	newest, hasNewest := l.newest()
	untilNewest := end.total
	if l.Backdated { // the other records were written since
		untilNewest = int64(l.partition.Newest.Offset - first.Offset + 1)
	}
	for _, lookup := range l.partition.Lookups {
		total := int64(min(lookup.Offset, l.last.End) - first.Offset)
		switch {
		case lookup.Offset == snapshot.None && hasNewest && lookup.Time >= newest:
			add(newest, untilNewest)
		case lookup.Offset == snapshot.None:
			continue
		case lookup.Timestamp-l.now > clockTolerance: // a future record is the answer for all later times
			return
		case c.compacted: // the records before the one found may have been removed
			add(lookup.Timestamp, total)
		default:
			add(lookup.Time, total)
			add(lookup.Timestamp, total)
		}
		if lookup.Time > start.at && lookup.Time < end.at {
			sampled = append(sampled, lookup.Time)
		}
	}
	if hasNewest && l.growth() == 0 {
		add(newest, untilNewest)
	}
	l.curve, l.sampled, l.complete = append(points, end), sampled, first.Offset == 0
}

// countByGrowth uses the readings. A partition that did not grow has the rate 0 only if there is more evidence.
func (l *leaderLog) countByGrowth(topicGrew bool) {
	span := l.last.At - l.first.At
	newest, hasNewest := l.newest()
	uploaded := l.partition.LocalStart != nil && *l.partition.LocalStart >= l.last.End
	switch {
	case topicGrew && span > 0:
		l.count, l.Records = l.growth(), Rate{Mean: perDay(l.growth(), span), Source: Readings, Span: span}
	case l.isEmpty() || uploaded:
		l.Records = Rate{Source: Idle, Span: span}
	case hasNewest && l.now-newest > units.Day:
		l.Records = Rate{Source: Idle, Span: l.now - newest}
	}
}

// measureSizes estimates the partitions of a hidden topic, of which a scan sees only the sizes. Seconds in which none of them
// grew show nothing.
func measureSizes(all []measurement) {
	rates, grew := make([]Rate, len(all)), false
	for n := range all {
		var grown units.Bytes
		var span units.Millis
		for i, sizes := 1, all[n].partition.Sizes; i < len(sizes); i++ {
			if before, after := sizes[i-1], sizes[i]; 0 <= before.Bytes && before.Bytes <= after.Bytes && 0 <= before.At && before.At < after.At {
				grown, span = intmath.Add(grown, after.Bytes-before.Bytes), intmath.Add(span, after.At-before.At)
			}
		}
		if grew = grew || grown > 0; span > 0 {
			rates[n] = Rate{Mean: perDay(grown, span), Source: Readings, Span: span}
		}
	}
	for n := 0; n < len(all) && grew; n++ {
		if !all[n].Throughput.Known() {
			all[n].Throughput = rates[n]
		}
	}
}
