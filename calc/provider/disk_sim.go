package provider

import (
	"cmp"
	"math"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// diskTopic is a topic on the disk. Its partitions are identical. deleted counts the segments of all partitions, which
// are deleted in round-robin order.
type diskTopic struct {
	written
	name      string
	parts     int64 // partition count
	copies    int64 // how often a record counts towards the disk
	overhead  usage.Overhead
	segment   int64        // segment.bytes
	retention units.Millis // negative: no limit
	deleted   int64
	history   []deletion
	kept      Kept

	// The last result of newest, and the bytes that it is for.
	headWritten units.Millis
	headEnd     int64
}

// deletion is one cleanup of a topic. deleted is the topic's total of deleted segments after it.
type deletion struct {
	at      units.Millis
	deleted int64
	kind    Cleaning
}

// onDisk returns the disk space that some bytes of the log use, with their copies and the overhead.
func (t *diskTopic) onDisk(bytes int64) int64 {
	return int64(t.overhead.On(units.Bytes(intmath.Mul(bytes, t.copies))))
}

// closed returns the number of rolled segments in all partitions, including deleted ones.
func (t *diskTopic) closed(at units.Millis) int64 { return t.by(at) / t.segment * t.parts }

// expired returns the number of expired segments in all partitions, including deleted ones.
func (t *diskTopic) expired(at units.Millis) int64 {
	if t.retention < 0 {
		return 0
	}
	return t.by(at-t.retention) / t.segment * t.parts
}

// next returns the index, within its partition, of the oldest remaining segment.
func (t *diskTopic) next() int64 { return t.deleted / t.parts }

// newest returns the write time of the newest message in the oldest remaining segment.
// That is when the segment rolls: a future time for the active segment, and math.MaxInt64 if it never fills up.
func (t *diskTopic) newest() units.Millis {
	if end := (t.next() + 1) * t.segment; end != t.headEnd {
		t.headEnd, t.headWritten = end, t.when(end)
	}
	return t.headWritten
}

// diskSim simulates the disk.
type diskSim struct {
	d            *Disk
	size         int64 // of the disk; 0: no thresholds apply
	internal     int64 // bytes of Kafka's internal topics, which no cleanup deletes
	plan         string
	zone         units.Millis // UTC offset of the daily cleanup
	period       units.Millis // cleanup.period
	now          units.Millis
	nextPeriodic units.Millis // time of the next periodic cleanup; Never while usage is below its threshold
	protected    bool         // writes are blocked
	span         int          // index of the entry of d.Spans that contains now
	goOn         func() bool  // returns false if the caller wants to stop

	// total is the data written to all topics, including copies. Keeping this sum makes a usage lookup independent of
	// the number of topics. It is accurate to one byte per topic and copy.
	total written
	gone  int64 // bytes deleted, with their copies
	// heads has the oldest remaining segment of each topic. nil means that it must be rebuilt.
	heads heads
}

// used returns the usage at a future time, assuming no event before it.
func (p *diskSim) used(at units.Millis) int64 { return p.total.by(at) - p.gone }

// mostPoints limits the points of the summed traffic. Above it, every other point is dropped repeatedly.
const mostPoints = 4096

// sum calculates the total traffic of all topics, at the times at which any of them has a point. It returns false if it was
// stopped.
func (p *diskSim) sum() bool {
	var instants []units.Millis
	for i := range p.d.topics {
		for _, a := range p.d.topics[i].source.points {
			instants = append(instants, a.At)
		}
		// Topics mostly have the same times, so dropping the duplicates early keeps the list short.
		const topicsPerMerge = 100
		if i%topicsPerMerge == topicsPerMerge-1 {
			slices.Sort(instants)
			instants = slices.Compact(instants)
		}
	}
	slices.Sort(instants)
	instants = slices.Compact(instants)
	for len(instants) > mostPoints { // keep every second one, because each costs one lookup per topic below
		n := 0
		for i := 0; i < len(instants); i += 2 {
			instants[n] = instants[i]
			n++
		}
		instants = instants[:n]
	}
	points := make([]Arrived, len(instants))
	start := p.internal // bytes that are stored at time 0
	for i := range p.d.topics {
		t := &p.d.topics[i]
		// A topic's traffic is that of one copy of one partition.
		whole := func(bytes int64) int64 { return t.onDisk(intmath.Mul(t.parts, bytes)) }
		if !p.goOn() { // the caller can stop between topics, each of which costs up to mostPoints lookups
			return false
		}
		for j, at := range instants {
			points[j].At = at
			points[j].Bytes = units.Bytes(intmath.Add(int64(points[j].Bytes), whole(t.source.by(at))))
		}
		p.total.source.rate = intmath.Add(p.total.source.rate, whole(t.source.rate))
		start = intmath.Add(start, whole(t.by(0)))
	}
	p.total.source.points = points
	p.total.played.points = []Arrived{{Bytes: units.Bytes(start)}}
	return true
}

// threshold returns a percentage of the disk in bytes. Without a disk size, it returns a value that usage never reaches.
func (p *diskSim) threshold(percent int64) int64 {
	if p.size == 0 {
		return math.MaxInt64
	}
	return intmath.MulDivUp(p.size, percent, 100)
}

// ApsaraMQ's thresholds, in percent of the disk. The ladders of [apsaraMQ] state the same figures.
const (
	cloudPeriodicPercent = 75
	cloudForcedPercent   = 85
	cloudBlockedPercent  = 90
	localPurgePercent    = 83
	localBlockedPercent  = 88
)

// thresholds returns the usage from which expired segments are deleted periodically (soft), unexpired segments are deleted too
// (hard), and writes are blocked (stop). Local storage always deletes expired segments, so it has no soft threshold of its own.
func (p *diskSim) thresholds() (soft, hard, stop int64) {
	if p.plan == "local-storage" {
		return p.threshold(localPurgePercent), p.threshold(localPurgePercent), p.threshold(localBlockedPercent)
	}
	return p.threshold(cloudPeriodicPercent), p.threshold(cloudForcedPercent), p.threshold(cloudBlockedPercent)
}

// at0400 is the first 04:00 after a time.
func (p *diskSim) at0400(after units.Millis) units.Millis {
	clock := (int64(core.Epoch) + int64(p.zone) + int64(after)) % int64(units.Day)
	wait := int64(4*units.Hour) - clock
	if wait <= 0 { // today's 04:00 has passed
		wait += int64(units.Day)
	}
	return after + units.Millis(wait)
}

// stepsBetween is the number of steps between calls of [Request.Yield].
const stepsBetween = 32

// play runs the simulation, from one possible event to the next. It returns false if it was stopped.
func (p *diskSim) play() bool {
	d := p.d
	// Divide the time into at most diskBuckets spans, which record the minimum and maximum usage. Each begins with an empty range.
	width := max((d.Until+diskBuckets-1)/diskBuckets, 1)
	for from := units.Millis(0); from < d.Until; from += width {
		d.Spans = append(d.Spans, Span{From: from, To: min(from+width, d.Until), Used: sim.Range[units.Bytes]{Low: math.MaxInt64, High: math.MinInt64}})
	}
	if !p.sum() {
		return false
	}
	p.note()
	p.clean(false) // the data at the start may already be above a threshold
	steps := 0
	for p.now < d.Until {
		if steps%stepsBetween == 0 && !p.goOn() {
			return false
		}
		steps++
		if steps > maxDiskSteps {
			// A short cleanup.period over a long horizon can have millions of events. The result then covers only the time so far.
			d.Cut = true
			d.Until = p.now
			break
		}
		at, daily := p.next()
		p.advance(at)
		if p.now >= d.Until {
			break // next returns the end of the simulation if there is no event before it
		}
		p.clean(daily)
	}
	d.finish()
	return true
}

// next returns the time of the next possible event, and whether it is the daily cleanup. That is the earliest of the cleanup by
// time, the periodic cleanup, a roll that a forced cleanup waits for, and the moment at which usage reaches a threshold.
func (p *diskSim) next() (at units.Millis, daily bool) {
	at = p.d.Until
	// Cloud storage deletes expired segments once a day, and the other plans soon after they expire.
	if p.plan == "cloud-storage" {
		if day := p.at0400(p.now); day <= at {
			at, daily = day, true
		}
	} else if t := p.nextExpiry(); t < at {
		at = t
	}
	if p.nextPeriodic < at {
		at, daily = p.nextPeriodic, false
	} else if p.nextPeriodic == at {
		// The periodic cleanup may coincide with the daily one, and must not replace it.
		daily = daily || (p.plan == "cloud-storage" && p.at0400(at-1) == at)
	}
	soft, hard, stop := p.thresholds()
	used := p.used(p.now)
	if !p.protected && used >= hard && p.plan == "cloud-storage" {
		// Usage is still above the threshold of the forced cleanup, so no rolled segment was left to delete. The next roll provides
		// one, and is deleted at once. While writes are blocked, no segment rolls. Local storage purges only once per period, which
		// nextPeriodic covers. A roll that is not in the future is no new event.
		p.order()
		if len(p.heads) > 0 && p.heads[0].newest > p.now && p.heads[0].newest < at {
			at, daily = p.heads[0].newest, false
		}
	}

	// Usage rises until at, unless writes are blocked. If it crosses a threshold on the way, stop there, because the service reacts at
	// that moment. A threshold that usage has reached already was handled by the last cleanup.
	then := p.used(at)
	for _, line := range [...]int64{soft, hard, stop} {
		if used < line && !p.protected && then >= line {
			// total includes the deleted bytes, so usage reaches the line when total reaches the line plus those.
			if reached := max(p.total.when(intmath.Add(line, p.gone)), p.now+1); reached < at {
				at, daily = reached, false
				then = p.used(reached)
			}
		}
	}
	return max(at, p.now+1), daily // the clock must advance, or play would repeat the same instant
}

// nextExpiry returns the first multiple of cleanup.period at which a rolled segment has expired, or math.MaxInt64.
func (p *diskSim) nextExpiry() units.Millis {
	first := units.Millis(math.MaxInt64)
	for i := range p.d.topics {
		t := &p.d.topics[i]
		if t.retention < 0 {
			continue
		}
		if closes := t.newest(); closes < math.MaxInt64-t.retention { // otherwise the segment never rolls, or the sum would overflow
			first = min(first, closes+t.retention)
		}
	}
	return up(max(first, p.now+1), p.period)
}

// advance moves the clock to the next event.
func (p *diskSim) advance(at units.Millis) {
	d := p.d
	// Usage only rises between events, so the usage at a border is an extreme of both spans that meet there.
	for p.span < len(d.Spans)-1 && d.Spans[p.span].To <= at {
		border := d.Spans[p.span].To
		used := units.Bytes(p.used(border))
		d.Spans[p.span].include(used)
		p.span++
		d.Spans[p.span].include(used)
	}
	p.now = at
	p.note()
}

func (s *Span) include(b units.Bytes) {
	s.Used.Low, s.Used.High = min(s.Used.Low, b), max(s.Used.High, b)
}

// note records the current usage in the envelope and the peak.
func (p *diskSim) note() {
	used := units.Bytes(p.used(p.now))
	if p.span < len(p.d.Spans) {
		p.d.Spans[p.span].include(used)
	}
	if used > p.d.Peak.Bytes {
		p.d.Peak = sim.Moment{At: p.now, Bytes: used}
	}
}

// clean runs the cleanups that are due.
func (p *diskSim) clean(daily bool) {
	soft, hard, stop := p.thresholds()
	switch p.plan {
	case "cloud-storage":
		// The service's documents list the daily cleanup only below the soft threshold. Above it, the periodic cleanup applies.
		if daily && p.used(p.now) < soft {
			p.expire(Daily, allExpired)
		}
		p.periodic(soft, func() { p.expire(Periodic, soft) })
		if p.used(p.now) >= hard { // measured again, so that unexpired segments are deleted only if the expired ones were not enough
			p.force(hard)
		}
	case "local-storage":
		p.expire(Expired, allExpired)
		p.periodic(hard, func() {
			// The service's documents list the purge only from 83 % to 88 %. Above that, they list only the write protection.
			if p.used(p.now) < stop {
				p.purge()
			}
		})
	default: // Serverless has no thresholds
		p.expire(Expired, allExpired)
	}
	p.protect(stop)
	p.note()
}

// periodic calls do when usage reaches from, and then once per period while usage stays there.
func (p *diskSim) periodic(from int64, do func()) {
	switch {
	case p.used(p.now) < from:
		p.nextPeriodic = units.Never
	case p.nextPeriodic == units.Never || p.nextPeriodic <= p.now: // usage has just reached from, or a period has passed
		do()
		p.nextPeriodic = p.now + p.period
		if p.used(p.now) < from {
			p.nextPeriodic = units.Never
		}
	}
}

// mark records an event.
func (p *diskSim) mark(kind Cleaning, segments int64, freed int64) {
	p.d.Counts[kind]++
	if len(p.d.Marks) < maxMarks { // Counts stays complete when the list is full
		p.d.Marks = append(p.d.Marks, Mark{p.now, kind, segments, units.Bytes(freed), units.Bytes(freed), units.Bytes(p.used(p.now))})
	}
}

// drop deletes a topic's segments until to of them are deleted in all partitions together. It records the age of the oldest and of the
// youngest deleted record, and how many of the segments had not expired.
func (p *diskSim) drop(t *diskTopic, to int64, kind Cleaning) (segments, freed int64) {
	if to <= t.deleted {
		return 0, 0
	}
	oldest := t.when(t.next()*t.segment + 1) // the first byte of the oldest remaining segment
	t.kept.Most = max(t.kept.Most, p.now-oldest)
	segments = to - t.deleted
	if before := t.expired(p.now); to > before {
		t.kept.Forced += to - max(before, t.deleted)
	}
	t.deleted = to
	// Round up: with 4 partitions, 5 deleted segments include the second segment of one partition.
	newest := t.when((to + t.parts - 1) / t.parts * t.segment)
	t.kept.Least = min(t.kept.Least, p.now-newest)
	t.history = append(t.history, deletion{p.now, to, kind})
	freed = t.onDisk(segments * t.segment)
	p.gone += freed
	return segments, freed
}

// allExpired makes expire delete every expired segment, whatever the usage is.
const allExpired = -1

// expire deletes expired segments, oldest first, until usage is less than below, which may be allExpired.
func (p *diskSim) expire(kind Cleaning, below int64) {
	segments, freed := int64(0), int64(0)
	if below >= 0 {
		segments, freed = p.oldest(kind, below)
	} else {
		for i := range p.d.topics {
			t := &p.d.topics[i]
			if t.newest() > p.now-t.retention {
				continue // even its oldest segment has not expired
			}
			if n, b := p.drop(t, t.expired(p.now), kind); n > 0 {
				segments += n
				freed += b
				p.heads = nil // the topic has another oldest segment
			}
		}
	}
	if segments > 0 {
		p.mark(kind, segments, freed)
	}
}

// order rebuilds heads if necessary. Active segments sort after rolled ones.
func (p *diskSim) order() {
	if p.heads != nil {
		return
	}
	p.heads = make(heads, 0, len(p.d.topics))
	for i := range p.d.topics {
		p.heads = append(p.heads, head{p.d.topics[i].newest(), p.d.topics[i].retention, i})
	}
	slices.SortFunc(p.heads, head.compare)
}

// force deletes the oldest rolled segments, expired or not, until usage is less than below.
func (p *diskSim) force(below int64) {
	if segments, freed := p.oldest(Forced, below); segments > 0 {
		p.mark(Forced, segments, freed)
	}
}

// oldest deletes rolled segments, oldest first, until usage is less than below. Only a forced cleanup deletes unexpired ones.
func (p *diskSim) oldest(kind Cleaning, below int64) (segments, freed int64) {
	p.order()
	order, used := p.heads, p.used(p.now)
	// Once the oldest segment has a roll time in the future, only active segments are left.
	for used-freed >= below && len(order) > 0 && order[0].newest <= p.now {
		h := &order[0]
		if kind != Forced && (h.retention < 0 || h.newest > p.now-h.retention) {
			order = order[1:] // this topic has nothing that has expired, but one with a shorter retention may
			continue
		}
		// Delete as many segments as are needed: 3 if usage is 2.5 segments too high. Stop when every partition has lost this segment,
		// because another topic's segment may be older than their next one.
		t := &p.d.topics[h.topic]
		n := min((used-freed-below)/max(t.onDisk(t.segment), 1)+1, (t.next()+1)*t.parts-t.deleted)
		s, b := p.drop(t, t.deleted+n, kind)
		segments += s
		freed += b
		h.newest = t.newest()
		order.sift()
	}
	return segments, freed
}

// head is a topic's oldest remaining segment.
type head struct {
	newest    units.Millis
	retention units.Millis
	topic     int
}

func (h head) compare(o head) int {
	return cmp.Or(cmp.Compare(h.newest, o.newest), cmp.Compare(h.topic, o.topic))
}

// heads are in order, the oldest first.
type heads []head

// sift moves the first element to its sorted position after its time has increased.
func (h heads) sift() {
	first := h[0]
	i, _ := slices.BinarySearchFunc(h[1:], first, head.compare)
	copy(h, h[1:i+1])
	h[i] = first
}

// purge deletes up to a tenth of each partition, in whole segments, oldest first.
func (p *diskSim) purge() {
	segments, freed, most := int64(0), int64(0), int64(0)
	for i := range p.d.topics {
		t := &p.d.topics[i]
		// held is the size of one partition. With 25 segments, a tenth is 2.5 segments (most), and 2 are deleted.
		held := t.by(p.now) - t.next()*t.segment
		most = intmath.Add(most, t.onDisk(intmath.Mul(held/10, t.parts)))
		n := held / 10 / t.segment * t.parts
		s, b := p.drop(t, min(t.deleted+n, t.closed(p.now)), Purge)
		segments, freed = segments+s, freed+b
	}
	if segments > 0 {
		p.heads = nil
		p.mark(Purge, segments, freed)
		if n := len(p.d.Marks); n > 0 && p.d.Marks[n-1].At == p.now { // mark adds nothing to a full list
			p.d.Marks[n-1].FreedMost = units.Bytes(max(most, freed))
		}
	}
}

// protect blocks writes while usage is at or above stop, and allows them again below it.
func (p *diskSim) protect(stop int64) {
	protected := p.used(p.now) >= stop
	if protected == p.protected {
		return
	}
	p.protected = protected
	// The active segments will roll at other times, so the cached roll times (heads and headEnd) are reset.
	p.heads = nil
	p.total.pause(p.now, protected)
	for i := range p.d.topics {
		p.d.topics[i].pause(p.now, protected)
		p.d.topics[i].headEnd = 0
	}
	if protected {
		p.mark(Protected, 0, 0)
	} else {
		p.mark(Released, 0, 0)
	}
}

// finish completes the result with the age of the records that are still on the disk.
func (d *Disk) finish() {
	for i := range d.topics {
		t := &d.topics[i]
		if oldest := t.when(t.next()*t.segment + 1); oldest < d.Until {
			t.kept.Most = max(t.kept.Most, d.Until-oldest)
		}
		d.Kept = append(d.Kept, t.kept)
	}
	d.Spans = slices.DeleteFunc(d.Spans, func(s Span) bool { return s.Used.Empty() }) // a simulation that was cut has not reached them
}

// up rounds a time up to a multiple of every. Never stays as it is.
func up(at, every units.Millis) units.Millis {
	if at > units.Never-every {
		return units.Never
	}
	return (at + every - 1) / every * every
}
