package core

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// naive simulates tiered partitions, one metadata partition and the brokers' metadata cache, millisecond by
// millisecond. It is independent of the engine, and is the reference for the metadata check.
type naive struct {
	segmentBytes, retentionBytes, metaSegmentBytes, metaRetentionBytes units.Bytes
	segmentMs, retentionMs, metaSegmentMs, metaRetentionMs             units.Millis
	delay, check, beat, upload, deletion                               units.Millis // upload ≥ 1; its last millisecond is for the bytes
	downStep, downTo                                                   units.Millis // the outage starts after the tasks of downStep
	batch                                                              units.Bytes
	started, update                                                    units.Bytes // sizes of events
	num, den                                                           int64       // milliseconds between records
	stop                                                               units.Millis

	now        units.Millis
	partitions []naivePartition
	meta       []naiveMeta
	cache      map[int]bool // attempts that the brokers know
	attempts   int
}

type naivePartition struct {
	calls    int64
	local    []naiveSegment // the last is active
	end      int64
	copied   int64
	logStart int64
	remote   []naiveObject // by base; failed attempts too

	copyBeat, copyDue, expireBeat, expireDue units.Millis // due: −1 when idle
	copying                                  naiveObject
	limit                                    int64
	broken                                   bool
	copyFrom                                 units.Millis
	deleting                                 []int // attempts
}

type naiveSegment struct {
	base        int64
	bytes       units.Bytes
	first, last units.Millis
}

type naiveObject struct {
	attempt   int
	base, end int64
	bytes     units.Bytes
	last      units.Millis
	finished  bool
	deleted   bool // DELETE_SEGMENT_STARTED
	failed    bool
}

type naiveMeta struct {
	first, last units.Millis
	bytes       units.Bytes
	started     []int // attempts whose first event it has
	events      int
}

func (n *naive) clone() *naive {
	c := *n
	c.partitions = slices.Clone(n.partitions)
	for i := range c.partitions {
		p := &c.partitions[i]
		p.local, p.remote, p.deleting = slices.Clone(p.local), slices.Clone(p.remote), slices.Clone(p.deleting)
	}
	c.meta = slices.Clone(n.meta)
	for i := range c.meta {
		c.meta[i].started = slices.Clone(c.meta[i].started)
	}
	c.cache = maps.Clone(n.cache)
	return &c
}

func newNaive(n naive, partitions int) *naive {
	n.meta = []naiveMeta{{}}
	n.cache = map[int]bool{}
	for range partitions {
		n.partitions = append(n.partitions, naivePartition{local: []naiveSegment{{}}, copied: -1, copyDue: -1, expireDue: -1})
	}
	return &n
}

func (n *naive) down() bool { return n.downStep < n.now && n.now < n.downTo }

// event writes an event about an attempt.
func (n *naive) event(o *naiveObject, first bool) {
	size := n.update
	if first {
		size = n.started
	}
	g := &n.meta[len(n.meta)-1]
	if g.events > 0 && (g.bytes+size > n.metaSegmentBytes || n.now-g.first > n.metaSegmentMs) {
		n.meta = append(n.meta, naiveMeta{})
		g = &n.meta[len(n.meta)-1]
	}
	if g.events == 0 {
		g.first = n.now
	}
	g.events++
	g.last = n.now
	g.bytes += size
	if first {
		g.started = append(g.started, o.attempt)
		n.cache[o.attempt] = true
	}
}

// tick simulates the current millisecond.
func (n *naive) tick() {
	if n.now >= n.delay && (n.now-n.delay)%n.check == 0 {
		n.retainMeta()
		for i := range n.partitions {
			n.retainLocal(&n.partitions[i])
		}
	}
	for i := range n.partitions {
		p := &n.partitions[i]
		n.copyTask(p)
		n.expireTask(p)
	}
	for i := range n.partitions {
		n.produce(&n.partitions[i])
	}
}

func (n *naive) retainMeta() {
	total := units.Bytes(0)
	for _, g := range n.meta {
		total += g.bytes
	}
	for _, bySize := range []bool{true, false} {
		excess := total - n.metaRetentionBytes
		for len(n.meta) > 0 && n.meta[0].events > 0 {
			g := n.meta[0]
			if bySize {
				if n.metaRetentionBytes < 0 || excess < g.bytes {
					break
				}
				excess -= g.bytes
			} else if n.metaRetentionMs < 0 || n.now-g.last <= n.metaRetentionMs {
				break
			}
			total -= g.bytes
			n.meta = n.meta[1:]
		}
		if len(n.meta) == 0 {
			n.meta = []naiveMeta{{}}
		}
	}
}

// retainLocal applies local retention with local.retention.* = −2.
func (n *naive) retainLocal(p *naivePartition) {
	for len(p.local) > 1 && p.local[1].base <= p.logStart {
		p.local = p.local[1:]
	}
	total := units.Bytes(0)
	for _, g := range p.local {
		total += g.bytes
	}
	for _, bySize := range []bool{true, false} {
		excess := total - n.retentionBytes
		for len(p.local) > 0 {
			g, last := p.local[0], len(p.local) == 1
			if bySize && (n.retentionBytes < 0 || excess < g.bytes) || !bySize && (n.retentionMs < 0 || n.now-g.last <= n.retentionMs) {
				break
			}
			if last && g.bytes == 0 {
				break
			}
			excess -= g.bytes
			if last {
				p.local = append(p.local, naiveSegment{base: p.end, last: n.now})
			}
			if next := p.local[1].base; next-1 > p.copied && p.logStart < next {
				break
			}
			total -= g.bytes
			p.local = p.local[1:]
			if last {
				break
			}
		}
	}
}

func (n *naive) copyTask(p *naivePartition) {
	if p.copyDue == n.now {
		n.copied(p)
	}
	if p.copyDue < 0 && p.copyBeat == n.now {
		p.limit = p.local[len(p.local)-1].base
		n.copyNext(p)
	}
}

func (n *naive) copyNext(p *naivePartition) {
	for {
		p.copyDue = -1
		from := max(p.copied+1, p.logStart)
		i := 0
		for i+1 < len(p.local) && p.local[i+1].base <= from {
			i++
		}
		if i+1 >= len(p.local) || p.local[i+1].base > p.limit {
			p.copyBeat = n.now + n.beat
			return
		}
		g := p.local[i]
		p.copying = naiveObject{attempt: n.attempts, base: g.base, end: p.local[i+1].base - 1, bytes: g.bytes, last: g.last}
		n.attempts++
		n.event(&p.copying, true)
		p.broken, p.copyFrom = n.down(), n.now
		took := n.upload
		if p.broken {
			took-- // without the bytes
		}
		p.copyDue = n.now + took
		if took > 0 {
			return
		}
		if !n.finishCopy(p) {
			return
		}
	}
}

func (n *naive) copied(p *naivePartition) {
	if n.finishCopy(p) {
		n.copyNext(p)
	}
}

// finishCopy reports whether the copy succeeded.
func (n *naive) finishCopy(p *naivePartition) bool {
	o := p.copying
	p.copyDue = -1
	if n.down() || p.broken || p.copyFrom <= n.downStep && n.downStep < n.now {
		o.failed, o.deleted = true, true
		n.event(&o, false)
		if n.down() {
			p.remote = append(p.remote, o)
		} else {
			n.event(&o, false)
		}
		p.copyBeat = n.now + n.beat
		return false
	}
	o.finished = true
	n.event(&o, false)
	at := len(p.remote)
	for at > 0 && p.remote[at-1].base == o.base {
		at--
	}
	p.remote = slices.Insert(p.remote, at, o)
	p.copied = o.end
	return true
}

func (n *naive) expireTask(p *naivePartition) {
	if p.expireDue == n.now {
		if n.down() {
			p.expireDue, p.deleting, p.expireBeat = -1, nil, n.now+n.beat
			return
		}
		n.finishDelete(p)
		n.deleteNext(p)
	}
	if p.expireDue < 0 && p.expireBeat == n.now {
		n.chooseExpired(p)
		n.deleteNext(p)
	}
}

// chooseExpired selects the segments that the expiration task deletes, among those that the brokers know.
func (n *naive) chooseExpired(p *naivePartition) {
	total := units.Bytes(0)
	for _, g := range p.local {
		if g.base > p.copied {
			total += g.bytes
		}
	}
	for _, o := range p.remote {
		if o.finished && !o.deleted && n.cache[o.attempt] {
			total += o.bytes
		}
	}
	breach := units.Bytes(0)
	if n.retentionBytes >= 0 {
		breach = max(0, total-n.retentionBytes)
	}
	start := p.logStart
	for _, o := range p.remote {
		if !n.cache[o.attempt] {
			continue
		}
		switch {
		case o.deleted, o.end < p.logStart:
		case n.retentionMs >= 0 && n.now-o.last > n.retentionMs:
			breach = max(0, breach-o.bytes)
			start = max(start, o.end+1)
		case breach > 0 && breach >= o.bytes:
			breach -= o.bytes
			start = max(start, o.end+1)
		default:
			p.logStart = start
			return
		}
		p.deleting = append(p.deleting, o.attempt)
	}
	p.logStart = start
}

func (n *naive) deleteNext(p *naivePartition) {
	for {
		p.expireDue = -1
		if len(p.deleting) == 0 {
			p.expireBeat = n.now + n.beat
			return
		}
		o := n.object(p, p.deleting[0])
		o.deleted = true
		n.event(o, false)
		p.expireDue = n.now + n.deletion
		if n.deletion > 0 {
			return
		}
		if n.down() {
			p.expireDue, p.deleting, p.expireBeat = -1, nil, n.now+n.beat
			return
		}
		n.finishDelete(p)
	}
}

func (n *naive) object(p *naivePartition, attempt int) *naiveObject {
	return &p.remote[slices.IndexFunc(p.remote, func(o naiveObject) bool { return o.attempt == attempt })]
}

func (n *naive) finishDelete(p *naivePartition) {
	a := p.deleting[0]
	n.event(n.object(p, a), false)
	p.deleting = p.deleting[1:]
	p.remote = slices.DeleteFunc(p.remote, func(o naiveObject) bool { return o.attempt == a })
	delete(n.cache, a)
}

func (n *naive) produce(p *naivePartition) {
	for n.num > 0 && p.calls*n.num/n.den == int64(n.now) && n.now < n.stop {
		g := &p.local[len(p.local)-1]
		if g.bytes+n.batch > n.segmentBytes || g.bytes > 0 && n.now-g.first > n.segmentMs {
			p.local = append(p.local, naiveSegment{base: p.end})
			g = &p.local[len(p.local)-1]
		}
		if g.bytes == 0 {
			g.first = n.now
		}
		g.bytes += n.batch
		g.last = n.now
		p.end++
		p.calls++
	}
}

// restart restarts all brokers. They reload their cache from the metadata topic, and operations in progress are
// aborted.
func (n *naive) restart() {
	n.cache = map[int]bool{}
	for _, g := range n.meta {
		for _, a := range g.started {
			n.cache[a] = true
		}
	}
	for i := range n.partitions {
		p := &n.partitions[i]
		if p.copyDue >= 0 {
			o := p.copying
			// An attempt that the outage will fail leaves no object that counts.
			o.failed = p.broken || p.copyFrom <= n.downStep && n.downStep < p.copyDue
			at := len(p.remote)
			p.remote = slices.Insert(p.remote, at, o)
			p.copyDue, p.copyBeat = -1, n.now+1
		}
		if p.expireDue >= 0 {
			p.expireDue, p.deleting, p.expireBeat = -1, nil, n.now+1
		}
	}
}

// dangling counts the objects in remote storage, finished or not, that no broker knows.
func (n *naive) dangling() (count int64) {
	for i := range n.partitions {
		for _, o := range n.partitions[i].remote {
			if !n.cache[o.attempt] && !o.failed {
				count++
			}
		}
	}
	return count
}

// wouldDangle returns the value of dangling after a restart at the current time.
func (n *naive) wouldDangle() int64 {
	c := n.clone()
	c.restart()
	return c.dangling()
}

// anyCheck draws a small scenario, and returns it both as a check and as the naive model.
func anyCheck(t *rapid.T, restart units.Millis) (MetadataCheck, *naive) {
	one := func(label string, from ...int) int64 { return int64(rapid.SampledFrom(from).Draw(t, label)) }
	horizon := units.Millis(400)
	n := naive{
		batch: sim.RecordShape{Key: sim.Null, Value: 230}.BatchBytes(1, 0), num: one("interval", 3, 7, 10, 25), den: 1,
		segmentMs: units.Millis(one("segment.ms", 15, 40, 100_000)), retentionMs: units.Millis(one("retention.ms", -1, 10, 40, 80, 120)),
		retentionBytes: -1, metaRetentionMs: units.Millis(one("metadata retention", -1, 5, 20, 40, 60, 90, 130, 200)), metaRetentionBytes: -1,
		metaSegmentMs: units.Millis(one("metadata segment.ms", 3, 10, 50, 100_000)), metaSegmentBytes: units.Bytes(one("metadata segment.bytes", 300, 700, 2000, 1<<30)),
		delay: units.Millis(one("delay", 0, 5, 30)), check: units.Millis(one("check", 1, 4, 10, 25)), beat: units.Millis(one("beat", 1, 5, 10, 30)),
		upload: units.Millis(one("upload", 0, 1, 4, 12)), deletion: units.Millis(one("deletion", 0, 1, 4, 12)), stop: units.Millis(one("stop", 100, 250, 1000)),
		downStep: units.Never, downTo: units.Never,
	}
	n.segmentBytes = n.batch * units.Bytes(one("batches in a segment", 1, 2, 5))
	if rapid.Bool().Draw(t, "size") {
		n.retentionBytes = n.batch * units.Bytes(one("retention.bytes", 1, 3, 8, 20))
	}
	if one("metadata size", 0, 0, 0, 1) == 1 {
		n.metaRetentionBytes = units.Bytes(one("metadata retention.bytes", 1, 500, 1500, 4000))
	}
	partitions := int(one("partitions", 1, 1, 2))
	shape := EventShape{Topic: 5, Epochs: 1, TxnTag: true}
	n.started, n.update = shape.Batch(sim.CopySegmentStarted), shape.Batch(sim.CopySegmentFinished)

	var in Input
	set := func(key conf.ID, value any) {
		if err := in.Set(key.String(), fmt.Sprint(value)); err != nil {
			t.Fatal(err)
		}
	}
	set(conf.KafkaVersion, "4.4")
	set(conf.TopicName, "topic")
	set(conf.Horizon, int64(horizon))
	set(conf.Partitions, partitions)
	set(conf.Produce, fmt.Sprintf("1 records/%dms", n.num))
	set(conf.ProduceStop, int64(n.stop))
	set(conf.RecordValue, 230)
	set(conf.BatchRecords, 1)
	set(conf.InternalSegmentBytes, int64(n.segmentBytes))
	set(conf.SegmentMs, int64(n.segmentMs))
	set(conf.RetentionMs, int64(n.retentionMs))
	set(conf.RetentionBytes, int64(n.retentionBytes))
	set(conf.RemoteStorageEnable, true)
	set(conf.RemoteLogManagerTaskIntervalMs, int64(n.beat))
	set(conf.RemoteUploadRate, "1TiB/s")
	set(conf.RemoteUploadLatency, int64(max(0, n.upload-1))) // its few bytes take a millisecond
	if n.upload == 0 {
		n.upload = 1
	}
	set(conf.RemoteDeleteLatency, int64(n.deletion))
	set(conf.LogInitialTaskDelayMs, int64(n.delay))
	set(conf.MessageTimestampAfterMaxMs, 0) // the default of one hour would hide all other terms of the minimum retention
	set(conf.ClockSkew, 0)
	set(conf.LogRetentionCheckIntervalMs, int64(n.check))
	set(metadataPartitions, 1)
	set(metadataRetention, int64(n.metaRetentionMs))
	if restart != units.Never {
		set(conf.RestartAll, int64(restart))
	}
	own := []Pair{{"segment.ms", fmt.Sprint(int64(n.metaSegmentMs))}, {"internal.segment.bytes", fmt.Sprint(int64(n.metaSegmentBytes))},
		{"retention.bytes", fmt.Sprint(int64(n.metaRetentionBytes))}}
	if one("outage", 0, 0, 1) == 1 {
		from := units.Millis(one("down", 20, 60, 101))
		time := units.Millis(one("for", 1, 17, 60))
		n.downStep, n.downTo = from, from+time
		set(conf.Steps, fmt.Sprintf("%d remote-down %d", int64(from), int64(time)))
	}
	c, err := newMetadataCheck([]TopicInput{{Input: in}}, own)
	if err != nil {
		t.Fatal(err)
	}
	return c, newNaive(n, partitions)
}

// The check reports a risk exactly when a restart at some instant orphans a segment. The start time, the number of
// segments at each time and each topic's result also match.
func TestCheckIsARestartAtEveryInstant(t *testing.T) {
	verdicts := map[Verdict]int{}
	draws := func(t *rapid.T) {
		chosen := units.Millis(rapid.IntRange(0, 400).Draw(t, "restart"))
		c, n := anyCheck(t, chosen)
		f, err := c.Run(nil)
		if err != nil {
			t.Fatal(err)
		}
		verdicts[f.Verdict]++
		from, at := units.Never, int64(0)
		for ; n.now <= c.horizon; n.now++ {
			n.tick()
			d := n.wouldDangle()
			if d > 0 && from == units.Never {
				from = n.now
			}
			if n.now == chosen {
				at = d
			}
		}
		if from != f.From || (f.Verdict == VerdictAtRisk) != (from != units.Never) {
			t.Fatalf("check: %v from %d; a restart at every instant: from %d", f.Verdict, int64(f.From), int64(from))
		}
		if at != f.Restart.Segments {
			t.Fatalf("restart at %d: check %d segments, restart %d", int64(chosen), f.Restart.Segments, at)
		}
		if f.Covered && from != units.Never {
			t.Fatalf("covered, and at risk from %d", int64(from))
		}
	}
	testseed.CheckTimes(t, 3000, draws)
	if len(verdicts) < 3 && testsize.Full() {
		t.Errorf("only %v", verdicts)
	}
}

// A tiered partition has the same local and remote segments as the naive model after each millisecond.
func TestTieredPartitionIsNaive(t *testing.T) {
	testseed.CheckTimes(t, 3000, func(t *rapid.T) {
		c, n := anyCheck(t, units.Never)
		n.partitions = n.partitions[:1]
		simulation := sim.NewSimulation(c.topics[0].Scenario.Plan())
		for ; n.now <= c.horizon; n.now++ {
			n.tick()
			for {
				if at, ok := simulation.Next(); !ok || at > n.now {
					break
				}
				simulation.StepBefore(n.now+1, false)
			}
			p := &n.partitions[0]
			var got, want []string
			for _, f := range simulation.Directory().Segments {
				if f.Log >= 0 {
					got = append(got, fmt.Sprint(f.Base, f.Log))
				}
			}
			for _, g := range p.local {
				want = append(want, fmt.Sprint(units.Offset(g.base), g.bytes))
			}
			remote := simulation.RemoteSegments()
			if p.copyDue >= 0 {
				want = append(want, fmt.Sprint("copying ", p.copying.base))
			}
			for _, o := range p.remote {
				want = append(want, fmt.Sprint("remote ", o.base, o.end, o.deleted, o.failed))
			}
			if k := len(remote) - 1; k >= 0 && remote[k].State == sim.CopySegmentStarted {
				got = append(got, fmt.Sprint("copying ", int64(remote[k].Base)))
				remote = remote[:k]
			}
			for _, g := range remote {
				got = append(got, fmt.Sprint("remote ", int64(g.Base), int64(g.End), g.State == sim.DeleteSegmentStarted, g.Failed))
			}
			if !slices.Equal(got, want) {
				t.Fatalf("at %d:\nengine %v\nnaive  %v", int64(n.now), got, want)
			}
			start, _, _, _ := simulation.Offsets()
			if int64(start) != p.logStart {
				t.Fatalf("at %d: log start %d, naive %d", int64(n.now), start, p.logStart)
			}
		}
	})
}

// A segment that a restart orphans stays forever. All others are deleted on time.
func TestDanglingIsForEver(t *testing.T) {
	testseed.CheckTimes(t, 60, func(t *rapid.T) {
		_, n := anyCheck(t, units.Never)
		if n.retentionMs < 0 {
			return
		}
		for ; n.now <= 300; n.now++ {
			n.tick()
			if n.now%3 > 0 {
				continue
			}
			after := n.clone()
			after.restart()
			lost := after.dangling()
			after.stop = after.now
			for range 1500 {
				after.now++
				after.tick()
			}
			left := int64(0)
			for _, p := range after.partitions {
				for _, o := range p.remote {
					if !o.failed {
						left++
					}
				}
			}
			if left != lost {
				t.Fatalf("restart at %d: %d dangle, %d are left in the end", int64(n.now), lost, left)
			}
		}
	})
}

// The minimum retention is safe for any traffic.
func TestLeastIsSafe(t *testing.T) {
	testseed.CheckTimes(t, 1000, func(t *rapid.T) {
		c, _ := anyCheck(t, units.Never)
		topics, err := c.simulate(nil)
		if err != nil {
			t.Fatal(err)
		}
		least := c.least(topics)
		if !least.OK {
			return
		}
		c.config.Log.RetentionMs, c.config.Log.RetentionBytes = least.Time, units.Unlimited
		if f, _ := c.Run(nil); f.Verdict != VerdictSafe || !f.Covered {
			t.Fatalf("%v from %v with %v", f.Verdict, f.From, least)
		}
	})
}
