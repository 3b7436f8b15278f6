package scan

import (
	"math"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// This file builds the change of one topic, with what it frees at least and loses at most.

// Losses are in thousandths of a topic. The last two only rank changes: see [lossOf].
const (
	wholeTopic    int64 = 1000
	unboundedLoss       = 2 * wholeTopic // is added to a loss whose age nothing shows
	noBoundedLoss       = 4 * wholeTopic // stands in while no single topic has a bounded loss that frees enough
)

// change is a config change of one topic, or a deletion of its records by offset, with bounds for its effect.
type change struct {
	topic  *topic
	kind   string
	key    string
	value  int64
	freed  units.Bytes // in the target directory, at least
	within units.Millis

	lost      int64                       // thousandths of the topic, at most
	history   units.Millis                // the period that the topic retains today; 0 if unknown
	safe      units.Millis                // no younger record is deleted
	unbounded bool                        // nothing shows the age of the deleted records
	firstKept map[*partition]units.Offset // no record from there on is deleted

	// A deletion by offset has these instead of a key and a value.
	starts    []advice.LogStart
	freedOn   map[*snapshot.Log]units.Bytes // for each replica in the target directory
	lastWrite units.Millis                  // of any deleted record; 0 if it is unknown
}

func (c *change) isByOffset() bool { return c.starts != nil }

func (c *change) setting() conf.Edit {
	return conf.Edit{Key: c.key, Value: strconv.FormatInt(c.value, 10)}
}

// whatIf returns the setting of Partsize that has the effect of a config change.
func (c *change) whatIf() conf.Edit {
	value := units.Bytes(c.value).ShortText()
	if strings.HasSuffix(c.key, ".ms") {
		value = units.Millis(c.value).Text()
	}
	return conf.Edit{Topic: c.topic.Name, Key: c.key, Value: value}
}

func (c *change) lostHistory() units.Millis { return max(c.history-c.safe, 0) }

func freedBy(changes []change) (total units.Bytes) {
	for _, c := range changes {
		total += c.freed
	}
	return total
}

// lossOf returns the largest share that one of some changes loses. An unbounded loss counts as more than all.
func lossOf(changes []change) (most int64) {
	for _, c := range changes {
		if c.unbounded {
			most = max(most, unboundedLoss+c.lost)
		} else if c.kind == KindRetention {
			most = max(most, c.lost)
		}
	}
	return most
}

// newChange returns a change of a topic that has no key yet.
func (t *topic) newChange(kind string) change {
	c := change{topic: t, kind: kind, within: t.today.deletionTime(), firstKept: map[*partition]units.Offset{}}
	retention, limited := t.today.localTime()
	// The history is the age of the oldest record when the change takes effect. Records beyond today's retention do not count.
	if t.estimate.Oldest != nil && t.estimate.Oldest.High != units.Never {
		c.history = sum(t.estimate.Oldest.High, c.within)
	}
	if limited && (c.history == 0 || retention < c.history) {
		c.history = retention
	}
	return c
}

// cut lowers a topic's retention by some twentieths of what it holds. At step 5, a topic with 20 days of records keeps 15 days, or
// 3/4 of the size of its largest partition.
func (p *planner) cut(t *topic, step int64, byTime bool) change {
	c := t.newChange(KindRetention)
	if byTime && t.allowsCutByTime() {
		held := min(c.history, ageOf(t.estimate.Oldest))
		c.key = "retention.ms"
		c.safe = roundTime(scaled(held, cuts-step, cuts))
		if c.safe > 0 { // a limit of 0 would delete everything, so c.freed stays 0, and the caller drops the change
			c.value = int64(c.safe)
			p.bound(&c)
		}
		return c
	}
	c.key = "retention.bytes"
	if t.today.log.TieredCopy() { // only the local copies are deleted, and remote storage keeps the records
		c.kind = KindLocal
		c.key = "local.retention.bytes"
	}
	largest := t.most(func(p *partition) units.Bytes { return p.largest.Bytes })
	if _, limit := t.today.log.LocalRetention(); limit >= 0 {
		largest = min(largest, limit) // a log exceeds its limit by up to a segment, and the new limit must be lower
	}
	c.value = int64(p.model.units.Down(scaled(largest, cuts-step, cuts)))
	if c.value > 0 { // as for c.safe above
		p.bound(&c)
	}
	if c.kind == KindExpired { // that holds only for today's records, and more can arrive before the limit is set
		c.kind = KindRetention
	}
	return c
}

// allowsCutByTime reports whether the effect of a lower retention.ms is known. That needs look-ups in every partition with records,
// and timestamps that follow the clock.
func (t *topic) allowsCutByTime() bool {
	return t.estimate.Oldest != nil && !t.today.log.TieredCopy() && !t.any(func(p *partition) bool {
		if p.largest == nil { // no healthy replica shows whether it has records
			return true
		}
		lacksLookups := p.largest.Bytes > 0 && (p.last() == nil || len(p.Lookups) == 0)
		hasOddTimestamps := p.blocked() || p.estimate.Future > 0 || p.isReplay()
		return lacksLookups || hasOddTimestamps
	})
}

// removeExpired returns the change that deletes a topic's expired records. Its freed size is 0 if there is none.
func (p *planner) removeExpired(t *topic) change {
	c := t.newChange(KindExpired)
	retention, _ := t.today.localTime()
	switch {
	case t.isBlocked():
		return p.deleteByOffset(t)
	case t.rate.Mean > 0 && t.rollsLate() && t.today.log.SegmentMs > retention:
		// The expired records are in segments that roll late. With a lower segment.ms, the active segment rolls with the next record, so the
		// topic needs traffic. If segment.ms is already within the retention, the late segment is from an earlier config, and a lower value
		// would not help. The rolled segment expires a retention time later, and a tenth of that is the margin.
		c.key = "segment.ms"
		c.safe = retention
		c.within = sum(c.within, retention, max(retention/10, 10*units.Second))
		c.value = int64(t.fasterRoll())
		p.bound(&c)
	}
	return c
}

// bound sets what a change loses at most, and what it frees at least in the target directory. The freed size is what
// Kafka deletes, less what the topic receives meanwhile at the highest throughput that was observed.
func (p *planner) bound(c *change) {
	t := c.topic
	limit := units.Bytes(c.value)
	bySize := strings.HasSuffix(c.key, ".bytes")
	var lost, all int64 // bytes for a size limit, and records for a time limit
	// A config applies to every partition, including those that the input does not show. A PartitionCount of 0 means that it is unknown.
	c.unbounded = t.PartitionCount == 0 || len(t.partitions) < int(t.PartitionCount)
	if bySize { // the loop lowers it to the age of the youngest deleted record; for a time limit, the caller has set it
		c.safe = units.Never
	}
	for i := range t.partitions {
		part := &t.partitions[i]
		start, end := part.offsets()
		if part.largest == nil { // no healthy replica shows its size, so it may lose any record
			c.unbounded = true
			c.firstKept[part] = math.MaxInt64
			continue
		}
		arrives, size := written(part.peakRate(), c.within), part.largest.Bytes
		if bySize {
			// The records that arrive until the check count against the limit too: of 10 GB, 1 GB of new records leave 9 GB for today's.
			first, age, dated := p.model.lostBySize(part, max(limit-arrives, 0))
			c.firstKept[part] = first
			c.safe = min(c.safe, age)
			c.unbounded = c.unbounded || !dated
			gone := min(max(sum(size, arrives)-limit, 0), size)
			if gone > 0 && part.blocked() { // once the blocking segment is gone, all expired records follow
				c.firstKept[part] = max(first, part.firstUnexpired(c.within))
				gone = size
			}
			lost = sum(lost, int64(gone))
			all = sum(all, int64(size))
		} else {
			// The last check can be c.within from now, and the records are older by then.
			c.firstKept[part] = part.firstKeptByTime(p.model.observedAt(part) + c.within - c.safe)
			lost = sum(lost, int64(max(c.firstKept[part]-start, 0)))
			all = sum(all, int64(max(end-start, 0)))
		}
		for k := range part.replicas {
			r, kept := &part.replicas[k], units.Bytes(0)
			switch { // the loss is that of all partitions, but only the replicas on the target's volume free space there
			case p.dir == nil || !p.dir.sharesRoom(r.dir) || !r.canShrink():
				continue
			case bySize:
				kept = part.keptBySize(r, limit)
			case c.key == "retention.ms":
				kept = part.keptByTime(r, p.model.observedAt(part)-c.safe) // at worst, the check runs at once
			default:
				kept = written(part.peakRate(), units.Millis(c.value)) // one segment of the new segment.ms
			}
			const bytesPerIndexByte = 200 // by default, the indexes have 8 + 12 bytes per 4,096 bytes of records
			kept = min(kept, r.Bytes)
			c.freed += r.Bytes - kept - sum(arrives, kept/bytesPerIndexByte)
		}
	}
	c.freed = max(c.freed, 0)
	c.lost = min(wholeTopic, scaled(wholeTopic, lost, all)+1) // rounded up
	// If records arrive with old timestamps, a record that looks old may just have been written.
	// During a replay, the timestamps overstate the time since any record was written. A lag of up to a tenth of that time is tolerated.
	isReplayed := bySize && t.any(func(p *partition) bool { return p.behind() > c.safe/10 })
	c.unbounded = c.unbounded || isReplayed || t.any((*partition).isBackdated)
	switch retention, limited := t.today.localTime(); {
	case c.kind == KindLocal, c.key == "segment.ms": // neither shortens the retention of any record
		c.unbounded = false
	case !c.unbounded && limited && c.safe >= retention: // every deleted record is past today's retention
		c.kind = KindExpired
	case c.unbounded && bySize: // a size limit deletes records of any age
		c.kind = KindRetention
		c.safe = 0
	default:
		c.kind = KindRetention
	}
}

func (p *partition) isBackdated() bool { return p.estimate.Backdated }
