package estimate

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// This file recognizes a replica that a broker has copied from its leader. Its older segments have the dates of the copying,
// which say nothing about the producers.

// Copy is a listed replica that was copied.
type Copy struct {
	Broker, Dir int32
	// Segments is the number of its oldest segments that have copied records. If the listing shows no end of the copying, that is all.
	Segments int
}

// CopiedSegments returns [Copy.Segments] for a log of the partition, or 0 if it is no copy.
func (p *Partition) CopiedSegments(log *snapshot.Log) int {
	for _, c := range p.Copies {
		if c.Broker == log.Broker && c.Dir == log.Dir {
			return c.Segments
		}
	}
	return 0
}

// findCopies sets [Partition.Copies].
func (m *measurement) findCopies(c *config) {
	p := m.partition
	for i := range p.Logs {
		log := &p.Logs[i]
		if !isCopy(log, c) {
			continue
		}
		found := Copy{Broker: log.Broker, Dir: log.Dir, Segments: len(log.Segments)}
		// While a replica catches up, a slower phase is only a lower throttle.
		if isCatchingUp := len(p.ISR) > 0 && !slices.Contains(p.ISR, log.Broker); !isCatchingUp {
			found.Segments = copiedSegments(log)
		}
		m.Copies = append(m.Copies, found)
	}
}

// isCopy reports whether a replica starts above offset 0, although it is too young to have deleted that much itself.
func isCopy(log *snapshot.Log, c *config) bool {
	if log.Future || log.Bytes == 0 || log.Assigned <= 0 || len(log.Segments) == 0 || !isDated(log) {
		return false
	}
	first, age := log.Segments[0], log.ListedAt-log.Assigned
	if first.Base == 0 || first.Modified < log.Assigned || firstDirty(log, c) > 0 {
		return false
	}
	// Near the retention time, the dates span as much as the records do.
	isYoung := c.retention != units.Never && age < c.retention-c.retention/10
	isAtSizeLimit := c.sizeLimit >= 0 && intmath.Add(log.Bytes, c.segmentBytes) >= c.sizeLimit
	return isYoung && !isAtSizeLimit && !c.tiered && !c.compacted && !c.repartition && !hasDeletedOwnRecords(log)
}

// hasDeletedOwnRecords reports whether the time before the oldest segment explains the start of a log. A purge has then shortened it,
// or a retention that has been raised since.
func hasDeletedOwnRecords(log *snapshot.Log) bool {
	if len(log.Segments) < 3 { // the oldest one may have been active for most of the time
		return false
	}
	first, active := log.Segments[0], log.Segments[len(log.Segments)-1]
	before, since := first.Modified-log.Assigned, log.ListedAt-first.Modified
	// A copy is written faster than it ages, so retention deletes only a short period of its dates.
	if before > since {
		return true
	}
	next := log.Segments[1].Base
	return next/2 <= times(active.Base-next, ratio{int64(before), int64(since)})
}

// copiedSegments returns the number of segments up to the one in which the writes first slow down, or else of all.
//
// They have slowed down once they stay below half of their speed so far, for half of the time so far or until the listing.
// A shorter lull can be that of a throttle.
func copiedSegments(log *snapshot.Log) int {
	points := curve{{at: log.Assigned}}
	for _, s := range log.Segments {
		points = append(points, point{max(s.Modified, points.end().at), intmath.Add(points.end().total, int64(s.Bytes))})
	}
	speed := func(from, to int) PerDay {
		return perDay(points[to].total-points[from].total, max(points[to].at-points[from].at, 1))
	}
	fast := 1 // the last point of the fast phase, and so the number of its segments
	for i := 2; i < len(points); i++ {
		// Retention may have deleted segments before the first point, which makes the speed since the creation too low.
		copying := speed(0, fast)
		if points[fast].at-points[1].at >= shortPeriod {
			copying = max(copying, speed(1, fast))
		}
		if speed(fast, i) >= copying/2 {
			fast = i
		} else if points[i].at-points[fast].at >= max((points[fast].at-log.Assigned)/2, shortPeriod) {
			break
		}
	}
	return min(fast+1, len(log.Segments)) // the next segment has the last copied records
}

// measureCopy estimates a partition from the writes after the copied segments of a log. The age of its records is unknown.
func (m *measurement) measureCopy(log *snapshot.Log, copied int) {
	silence := log.ListedAt - lastWrite(log)
	hasCaughtUp := len(m.partition.ISR) == 0 || slices.Contains(m.partition.ISR, log.Broker)
	if hasCaughtUp && silence > max(lastWrite(log)-log.Assigned, lagTolerance) {
		m.setIdle(silence)
		return
	}
	m.measureCurve(log, writtenOverTime(log, copied, 0))
}
