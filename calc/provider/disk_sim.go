package provider

import (
	"cmp"
	"math"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// diskTopic is a topic on the disk. Its partitions are identical. deleted counts the segments of all partitions, which
// are deleted in round-robin order.
type diskTopic struct {
	written
	name      string
	parts     int64
	copies    int64
	segment   int64
	retention calc.Millis // negative: no limit
	deleted   int64
	history   []deletion
	kept      Kept

	// The last result of newest, and the bytes that it is for.
	headWritten calc.Millis
	headEnd     int64
}

type deletion struct {
	at      calc.Millis
	deleted int64
	kind    Cleaning
}

// closed returns the number of rolled segments in all partitions, including deleted ones.
func (t *diskTopic) closed(at calc.Millis) int64 { return t.by(at) / t.segment * t.parts }

// expired returns the number of expired segments in all partitions, including deleted ones.
func (t *diskTopic) expired(at calc.Millis) int64 {
	if t.retention < 0 {
		return 0
	}
	return t.by(at-t.retention) / t.segment * t.parts
}

// next returns the index, within its partition, of the oldest remaining segment.
func (t *diskTopic) next() int64 { return t.deleted / t.parts }

// newest returns the write time of the newest message in the oldest remaining segment.
func (t *diskTopic) newest() calc.Millis {
	if end := (t.next() + 1) * t.segment; end != t.headEnd {
		t.headEnd, t.headWritten = end, t.when(end)
	}
	return t.headWritten
}

// diskSim simulates the disk.
type diskSim struct {
	d         *Disk
	size      int64
	plan      string
	zone      calc.Millis
	period    calc.Millis
	now       calc.Millis
	beat      calc.Millis // next periodic cleaning; Never: none
	protected bool
	span      int
	goOn      func() bool

	// total is the data written to all topics, including copies. Keeping this sum makes a usage lookup independent of
	// the number of topics. It is accurate to one byte per topic and copy.
	total written
	gone  int64 // bytes deleted, with their copies
	// heads has the oldest remaining segment of each topic. nil means that it must be rebuilt.
	heads heads
}

// used returns the usage at a future time, assuming no event before it.
func (p *diskSim) used(at calc.Millis) int64 { return p.total.by(at) - p.gone }

// mostPoints limits the points of the summed traffic. Above it, every other point is dropped repeatedly.
const mostPoints = 4096

// sum calculates the total traffic of all topics, at the times at which any of them has a point. It returns false if it was
// stopped.
func (p *diskSim) sum() bool {
	var instants []calc.Millis
	for i := range p.d.topics {
		for _, a := range p.d.topics[i].source.points {
			instants = append(instants, a.At)
		}
		if i%100 == 99 { // topics mostly have the same times, so dropping the duplicates early keeps the list short
			slices.Sort(instants)
			instants = slices.Compact(instants)
		}
	}
	slices.Sort(instants)
	instants = slices.Compact(instants)
	for len(instants) > mostPoints { // keep every second one
		n := 0
		for i := 0; i < len(instants); i += 2 {
			instants[n] = instants[i]
			n++
		}
		instants = instants[:n]
	}
	points := make([]Arrived, len(instants))
	start := int64(0) // bytes that are stored at time 0
	for i := range p.d.topics {
		t := &p.d.topics[i]
		weight := intmath.Mul(t.parts, t.copies) // a topic's traffic is that of one copy of one partition
		if !p.goOn() {
			return false
		}
		for j, at := range instants {
			points[j].At = at
			points[j].Bytes = calc.Bytes(intmath.Add(int64(points[j].Bytes), intmath.Mul(weight, t.source.by(at))))
		}
		p.total.source.rate = intmath.Add(p.total.source.rate, intmath.Mul(weight, t.source.rate))
		start = intmath.Add(start, intmath.Mul(weight, t.by(0)))
	}
	p.total.source.points = points
	p.total.played.points = []Arrived{{Bytes: calc.Bytes(start)}}
	return true
}

// threshold is a share of the disk in bytes; no use reaches it on a service without thresholds.
func (p *diskSim) threshold(percent int64) int64 {
	if p.size == 0 {
		return math.MaxInt64
	}
	return intmath.MulDivUp(p.size, percent, 100)
}

func (p *diskSim) thresholds() (soft, hard, stop int64) {
	if p.plan == "local-storage" {
		return p.threshold(83), p.threshold(83), p.threshold(88)
	}
	return p.threshold(75), p.threshold(85), p.threshold(90)
}

// at0400 is the first 04:00 after a time.
func (p *diskSim) at0400(after calc.Millis) calc.Millis {
	clock := (int64(calc.Epoch) + int64(p.zone) + int64(after)) % int64(calc.Day)
	wait := int64(4*calc.Hour) - clock
	if wait <= 0 {
		wait += int64(calc.Day)
	}
	return after + calc.Millis(wait)
}

// stepsBetween is the number of steps between calls of [Request.Yield].
const stepsBetween = 32

// play runs the simulation, from one possible event to the next. It returns false if it was stopped.
func (p *diskSim) play() bool {
	d := p.d
	// The spans of the envelope begin empty.
	width := max((d.Until+diskBuckets-1)/diskBuckets, 1)
	for from := calc.Millis(0); from < d.Until; from += width {
		d.Spans = append(d.Spans, Span{From: from, To: min(from+width, d.Until), Used: calc.Range[calc.Bytes]{Low: math.MaxInt64, High: math.MinInt64}})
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
			d.Cut = true
			d.Until = p.now
			break
		}
		at, daily := p.next()
		p.advance(at)
		if p.now >= d.Until {
			break
		}
		p.clean(daily)
	}
	d.finish()
	return true
}

// next returns the time of the next possible event, and whether it is the daily cleanup. That is the earliest of the cleanup by
// time, the periodic cleanup, a roll that a forced cleanup waits for, and the moment at which usage reaches a threshold.
func (p *diskSim) next() (at calc.Millis, daily bool) {
	at = p.d.Until
	// Cloud storage deletes expired segments once a day, and the other plans soon after they expire.
	if p.plan == "cloud-storage" {
		if day := p.at0400(p.now); day <= at {
			at, daily = day, true
		}
	} else if t := p.nextExpiry(); t < at {
		at = t
	}
	if p.beat < at {
		at, daily = p.beat, false
	} else if p.beat == at {
		// The periodic cleanup may coincide with the daily one, and must not replace it.
		daily = daily || (p.plan == "cloud-storage" && p.at0400(at-1) == at)
	}
	soft, hard, stop := p.thresholds()
	used := p.used(p.now)
	if !p.protected && used >= hard && p.plan == "cloud-storage" {
		// No rolled segment was left to delete, so wake up at the next roll.
		p.order()
		if len(p.heads) > 0 && p.heads[0].newest > p.now && p.heads[0].newest < at {
			at, daily = p.heads[0].newest, false
		}
	}

	// Usage rises until then, unless writes are blocked. If it crosses a threshold on the way, stop there.
	then := p.used(at)
	for _, line := range [...]int64{soft, hard, stop} {
		if used < line && !p.protected && then >= line {
			if reached := max(p.total.when(intmath.Add(line, p.gone)), p.now+1); reached < at {
				at, daily = reached, false
				then = p.used(reached)
			}
		}
	}
	return max(at, p.now+1), daily
}

// nextExpiry is the first periodic look at which a closed segment has expired.
func (p *diskSim) nextExpiry() calc.Millis {
	first := calc.Millis(math.MaxInt64)
	for i := range p.d.topics {
		t := &p.d.topics[i]
		if t.retention < 0 {
			continue
		}
		if closes := t.newest(); closes < math.MaxInt64-t.retention {
			first = min(first, closes+t.retention)
		}
	}
	return up(max(first, p.now+1), p.period)
}

// advance moves the clock to the next event.
func (p *diskSim) advance(at calc.Millis) {
	d := p.d
	for p.span < len(d.Spans)-1 && d.Spans[p.span].To <= at {
		border := d.Spans[p.span].To
		used := calc.Bytes(p.used(border))
		d.Spans[p.span].include(used)
		p.span++
		d.Spans[p.span].include(used)
	}
	p.now = at
	p.note()
}

func (s *Span) include(b calc.Bytes) {
	s.Used.Low, s.Used.High = min(s.Used.Low, b), max(s.Used.High, b)
}

// note records the current usage in the envelope and the peak.
func (p *diskSim) note() {
	used := calc.Bytes(p.used(p.now))
	if p.span < len(p.d.Spans) {
		p.d.Spans[p.span].include(used)
	}
	if used > p.d.Peak.Bytes {
		p.d.Peak = calc.Moment{At: p.now, Bytes: used}
	}
}

// clean runs the cleanups that are due.
func (p *diskSim) clean(daily bool) {
	soft, hard, stop := p.thresholds()
	switch p.plan {
	case "cloud-storage":
		if daily && p.used(p.now) < soft {
			p.expire(Daily, -1)
		}
		p.periodic(soft, func() { p.expire(Periodic, soft) })
		if p.used(p.now) >= hard {
			p.force(hard)
		}
	case "local-storage":
		p.expire(Expired, -1)
		p.periodic(hard, func() {
			if p.used(p.now) < stop {
				p.purge()
			}
		})
	default:
		p.expire(Expired, -1)
	}
	p.protect(stop)
	p.note()
}

// periodic calls do when usage reaches from, and then once per period while usage stays there.
func (p *diskSim) periodic(from int64, do func()) {
	switch {
	case p.used(p.now) < from:
		p.beat = calc.Never
	case p.beat == calc.Never || p.beat <= p.now:
		do()
		p.beat = p.now + p.period
		if p.used(p.now) < from {
			p.beat = calc.Never
		}
	}
}

// mark records an event.
func (p *diskSim) mark(kind Cleaning, segments int64, freed int64) {
	p.d.Counts[kind]++
	if len(p.d.Marks) < maxMarks {
		p.d.Marks = append(p.d.Marks, Mark{p.now, kind, segments, calc.Bytes(freed), calc.Bytes(freed), calc.Bytes(p.used(p.now))})
	}
}

// drop deletes a topic's segments up to number to, and records their ages.
func (p *diskSim) drop(t *diskTopic, to int64, kind Cleaning) (segments, freed int64) {
	if to <= t.deleted {
		return 0, 0
	}
	oldest := t.when(t.next()*t.segment + 1)
	t.kept.Most = max(t.kept.Most, p.now-oldest)
	segments = to - t.deleted
	if before := t.expired(p.now); to > before {
		t.kept.Forced += to - max(before, t.deleted)
	}
	t.deleted = to
	newest := t.when((to + t.parts - 1) / t.parts * t.segment)
	t.kept.Least = min(t.kept.Least, p.now-newest)
	t.history = append(t.history, deletion{p.now, to, kind})
	freed = intmath.Mul(segments*t.segment, t.copies)
	p.gone += freed
	return segments, freed
}

// expire deletes expired segments: all, or the oldest first until less than below is in use.
func (p *diskSim) expire(kind Cleaning, below int64) {
	segments, freed := int64(0), int64(0)
	if below >= 0 {
		segments, freed = p.oldest(kind, below)
	} else {
		for i := range p.d.topics {
			t := &p.d.topics[i]
			if t.newest() > p.now-t.retention {
				continue
			}
			if n, b := p.drop(t, t.expired(p.now), kind); n > 0 {
				segments += n
				freed += b
				p.heads = nil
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

// force deletes the oldest closed segments until less than below is in use.
func (p *diskSim) force(below int64) {
	if segments, freed := p.oldest(Forced, below); segments > 0 {
		p.mark(Forced, segments, freed)
	}
}

// oldest deletes rolled segments, oldest first, until usage is less than below. Only a forced cleanup deletes unexpired ones.
func (p *diskSim) oldest(kind Cleaning, below int64) (segments, freed int64) {
	p.order()
	order, used := p.heads, p.used(p.now)
	for used-freed >= below && len(order) > 0 && order[0].newest <= p.now {
		h := &order[0]
		if kind != Forced && (h.retention < 0 || h.newest > p.now-h.retention) {
			order = order[1:]
			continue
		}
		// As many as are needed, but not beyond this row of the topic's partitions: then another topic's may be older.
		t := &p.d.topics[h.topic]
		n := min((used-freed-below)/max(intmath.Mul(t.segment, t.copies), 1)+1, (t.next()+1)*t.parts-t.deleted)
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
	newest    calc.Millis
	retention calc.Millis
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
		held := t.by(p.now) - t.next()*t.segment
		most = intmath.Add(most, intmath.Mul(held/10, intmath.Mul(t.parts, t.copies)))
		n := held / 10 / t.segment * t.parts
		s, b := p.drop(t, min(t.deleted+n, t.closed(p.now)), Purge)
		segments, freed = segments+s, freed+b
	}
	if segments > 0 {
		p.heads = nil
		p.mark(Purge, segments, freed)
		if n := len(p.d.Marks); n > 0 && p.d.Marks[n-1].At == p.now {
			p.d.Marks[n-1].FreedMost = calc.Bytes(max(most, freed))
		}
	}
}

// protect stops and allows writes.
func (p *diskSim) protect(stop int64) {
	protected := p.used(p.now) >= stop
	if protected == p.protected {
		return
	}
	p.protected = protected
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

func (d *Disk) finish() {
	for i := range d.topics {
		t := &d.topics[i]
		if oldest := t.when(t.next()*t.segment + 1); oldest < d.Until {
			t.kept.Most = max(t.kept.Most, d.Until-oldest)
		}
		d.Kept = append(d.Kept, t.kept)
	}
	d.Spans = slices.DeleteFunc(d.Spans, func(s Span) bool { return s.Used.Empty() })
}
