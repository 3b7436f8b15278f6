package sim

import (
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"pgregory.net/rapid"
)

// The result does not depend on where a run of appends is split, or on whether a step ends with a roll. See
// [Simulation.StepBefore].
func TestSplitsChangeNothing(t *testing.T) {
	check(t, 3_000, func(t *rapid.T, p Plan) {
		alone := rapid.Bool().Draw(t, "alone")
		sim, o := NewSimulation(p), newOracle(p)
		play(t, sim, o, func(t *rapid.T) (Millis, bool) {
			next, _ := sim.Next()
			return plus(next, near(t, "limit", p.Until/7+1, 2)), alone
		})
	})
}

// A clone continues as the original would, and does not affect the original.
func TestCloneGoesOn(t *testing.T) {
	check(t, 3_000, func(t *rapid.T, p Plan) {
		sim, o, twin := NewSimulation(p), newOracle(p), newOracle(p)
		for range rapid.IntRange(0, 20).Draw(t, "steps before") {
			if _, ok := sim.Next(); !ok {
				break
			}
			playStep(t, sim, o, Never, false)
		}
		for twin.count < o.count {
			twin.step()
		}
		clone := sim.Clone()
		play(t, clone, twin, whole)
		play(t, sim, o, whole)
	})
}

// Equal plans give equal timelines, even if the first plan's steps are consumed.
func TestEqualPlansEqualTimelines(t *testing.T) {
	check(t, 1_000, func(t *rapid.T, p Plan) {
		a, b := RunPlan(p, Regular{0, 1, true}, nil), RunPlan(p, Regular{0, 1, true}, nil)
		if !reflect.DeepEqual(a.Peak(), b.Peak()) || !reflect.DeepEqual(a.Envelope(), b.Envelope()) ||
			!reflect.DeepEqual(a.Counts(), b.Counts()) || !reflect.DeepEqual(a.Ages(), b.Ages()) || !reflect.DeepEqual(a.band, b.band) {
			t.Fatal("two runs of one plan differ")
		}
	})
}

// Fast-forwarding gives the same timeline as stepping, for the plans of the other tests and for plans with one long
// run.
func TestFastForwardChangesNothing(t *testing.T) {
	check(t, 6_000, func(t *rapid.T, p Plan) {
		if oneIn(t, "any plan", 4) {
			sameTimeline(t, p)
			return
		}
		p.Log = uniformLog(t)
		p.Version = V4_3
		unit := p.Broker.RetentionCheckInterval
		p.Until = unit * Millis(rapid.IntRange(1, 300).Draw(t, "until, in checks"))
		run := Append{
			Count: rapid.Int64Range(1, 3000).Draw(t, "count"), IntervalNum: rapid.Int64Range(1, 30).Draw(t, "interval"),
			IntervalDen: rapid.Int64Range(1, 30).Draw(t, "interval den"), Batch: 100, Records: 2, Batches: 1, Offset: -1, Producer: -1,
			Producers: 1,
		}
		if oneIn(t, "producers", 2) {
			run.Producer, run.Producers = 0, rapid.Int64Range(1, 20).Draw(t, "producers")
		}
		list := StepList{{0, run}}
		if oneIn(t, "two runs", 3) {
			run.Count = 5
			list = append(StepList{{0, run}}, Step{rapid.Just(Millis(7)).Draw(t, "later"), list[0].Do})
		}
		if oneIn(t, "changing throughput", 2) { // each run begins when the one before ends, or in its last millisecond
			for range rapid.IntRange(1, 6).Draw(t, "changes") {
				last := list[len(list)-1]
				before := last.Do.(Append)
				run.Count, run.IntervalNum = rapid.Int64Range(1, 3000).Draw(t, "count"), rapid.Int64Range(1, 30).Draw(t, "interval")
				ends := Millis((before.Count - rapid.Int64Range(0, 1).Draw(t, "early")) * before.IntervalNum / before.IntervalDen)
				list = append(list, Step{last.At + ends, run})
			}
		} else if oneIn(t, "steps", 2) {
			for _, step := range listed(p) {
				list = append(list, Step{step.At + 8, step.Do})
			}
		}
		p.Steps = &list
		sameTimeline(t, p)
	})
}

// uniformLog draws a configuration with equal segments of a few 100-byte batches, and a retention of a few segments.
func uniformLog(t *rapid.T) LogConfig {
	c := DefaultLogConfig()
	c.SegmentBytes = Bytes(rapid.IntRange(100, 3000).Draw(t, "segment.bytes"))
	c.IndexIntervalBytes = Bytes(rapid.IntRange(0, 1000).Draw(t, "index.interval.bytes"))
	c.RetentionMs = Millis(rapid.IntRange(-1, 2000).Draw(t, "retention.ms"))
	if oneIn(t, "by size", 3) {
		c.RetentionBytes = Bytes(rapid.IntRange(0, 20000).Draw(t, "retention.bytes"))
	}
	c.FileDeleteDelayMs = Millis(rapid.IntRange(0, 500).Draw(t, "file.delete.delay.ms"))
	c.Preallocate = oneIn(t, "preallocate", 5)
	if oneIn(t, "jitter", 5) {
		c.SegmentJitterMs = Hour
	}
	return c
}

// sameTimeline simulates a plan with and without fast-forwarding, and compares the results.
func sameTimeline(t *rapid.T, p Plan) {
	regular := Regular{rapid.SampledFrom([]Millis{0, 100}).Draw(t, "regular from"), 1, rapid.Bool().Draw(t, "regular")}
	fast := runner{t: &Timeline{plan: p}, sim: NewSimulation(p), regular: regular}
	fast.run()
	slow := runner{t: &Timeline{plan: p}, sim: NewSimulation(p), regular: regular, stepByStep: true}
	slow.run()
	stepped, forwarded := slow.t, fast.t
	samePeak(t, stepped, forwarded.Peak())
	assert.Equal(t, stepped.Counts(), forwarded.Counts())
	assert.Equal(t, stepped.Ages(), forwarded.Ages())
	if want, got := stepped.band, forwarded.band; want != nil && got != nil {
		got.MostAt = onPlateau(stepped, Moment{want.MostAt, want.Allocated.High}, got.MostAt, allocatedBytes)
	}
	assert.Equal(t, stepped.band, forwarded.band)
	if !slices.Equal(stepped.envelope, forwarded.envelope) {
		for i := range stepped.envelope {
			assert.Equal(t, stepped.envelope[i], forwarded.envelope[i])
		}
	}
	surveyed := Survey(p, nil) // it also skips checks under a size limit
	samePeak(t, stepped, surveyed.Peak())
	assert.Equal(t, stepped.Counts(), surveyed.Counts())
	assert.True(t, slices.Equal(stepped.envelope, surveyed.envelope), "the envelope of a survey")
	a, b := slow.sim.state(), fast.sim.state()
	if stepped.Err() == nil && !a.equal(&b) {
		t.Fatalf("at the end:\nstep by step %+v\nfast-forwarded %+v", a, b)
	}
	if stepped.Err() == nil {
		sameLog(t, slow.sim.log, fast.sim.log)
	}
	if t.Failed() {
		t.Log("\n" + describe(p))
	}
}

// samePeak compares a peak with that of a timeline. The sizes must be equal.
func samePeak(t *rapid.T, line *Timeline, got Peak) {
	want := line.Peak()
	got.Apparent.At = onPlateau(line, want.Apparent, got.Apparent.At, func(u Usage) Bytes { return u.Apparent })
	got.Allocated.At = onPlateau(line, want.Allocated, got.Allocated.At, allocatedBytes)
	assert.Equal(t, want, got)
}

func allocatedBytes(u Usage) Bytes { return u.Allocated }

// onPlateau returns the time of a peak if the log keeps that size between it and another time, and otherwise the other time.
// Appends to a block or a preallocated file do not change the size, so each of them is a time of the peak.
func onPlateau(line *Timeline, peak Moment, other Millis, size func(Usage) Bytes) Millis {
	for at := min(peak.At, other); at < max(peak.At, other); at++ {
		if size(line.At(at).Usage()) != peak.Bytes {
			return other
		}
	}
	return peak.At
}

// Stepping sees this peak at 62 ms, and a survey after the last append, at 63 ms.
func TestFastForwardOverAPlateau(t *testing.T) {
	run := func(count, interval int64) Append {
		return Append{Count: count, IntervalNum: interval, IntervalDen: 4, Batch: 100, Records: 2, Batches: 1, Offset: -1, Producers: 2}
	}
	p := testPlan([]setting{checks(14, 49)}, Step{0, run(6, 18)}, Step{27, run(29, 4)}, Step{56, run(1, 2)}, Step{56, run(16, 2)})
	p.Until = 3920
	p.Log.SegmentBytes = 888
	p.Log.IndexIntervalBytes = 76
	p.Log.RetentionBytes = 11623
	p.Log.Preallocate = true
	p.Broker.ProducerExpiration, p.Broker.ProducerExpirationCheck = 106, 35
	assert.Equal(t, Moment{63, 118784}, Survey(p, nil).Peak().Allocated)
	rapid.Check(t, func(t *rapid.T) { sameTimeline(t, p) })
}

// sameLog compares the internal state of two logs that affects their future.
func sameLog(t *rapid.T, a, b *log) {
	assert.Equal(t, a.segments.all(), b.segments.all())
	assert.Equal(t, a.deleted.all(), b.deleted.all())
	assert.Equal(t, a.closedSum, b.closedSum)
	assert.Equal(t, a.waitSum, b.waitSum)
	assert.Equal(t, a.random, b.random)
	x, y := a.producers, b.producers
	x.oldest, y.oldest = 0, 0 // only a lower bound, which is refreshed periodically
	assert.Equal(t, x, y)
}

// The incrementally updated totals equal the sums of the directory listing. Base offsets rise from the log's start to
// its end, and no byte is lost.
func TestTotalsAreSums(t *testing.T) {
	check(t, 5_000, func(t *rapid.T, p Plan) {
		for i, step := range listed(p) {
			if c, ok := step.Do.(Configure); ok {
				c.Log.Preallocate = false
				(*p.Steps.(*StepList))[i].Do = c
			}
		}
		p.Log.Preallocate = false
		sim, o := NewSimulation(p), newOracle(p)
		sizes := map[Offset]Bytes{}
		var deleted, removed Bytes
		replaced := false
		for {
			before := sim.Now()
			if _, ok := sim.Next(); !ok {
				break
			}
			events := slices.Clone(sim.Step())
			if sim.Err() != nil {
				return
			}
			u, dir := sim.Usage(), sim.Directory()
			for _, e := range events {
				if e.At < before || e.At > sim.Now() {
					t.Fatalf("event at %d in a step from %d to %d", e.At, before, sim.Now())
				}
				switch e.Kind {
				case Replace:
					replaced = true
				case Delete:
					deleted += sizes[e.Base]
				case Remove:
					removed += sizes[e.Base]
				}
			}
			if dir.Gone {
				assert.Equal(t, Usage{}, u)
				return
			}
			var sum Usage
			add := func(f Files) Bytes {
				return max(f.Log, 0) + max(f.Index, 0) + max(f.TimeIndex, 0) + max(f.TxnIndex, 0) + max(f.Snapshot, 0)
			}
			last := Offset(-1)
			for _, f := range dir.Segments {
				sum.Apparent += add(f)
				if f.Base <= last {
					t.Fatalf("base %d after %d", f.Base, last)
				}
				last = f.Base
				if f.Log < 0 {
					continue // a snapshot
				}
				sizes[f.Base] = f.Log
				sum.Log += f.Log
				sum.Segments++
				sum.Indexes += max(f.Index, 0) + max(f.TimeIndex, 0) + max(f.TxnIndex, 0)
			}
			sum.OpenFiles = sum.Segments
			for _, f := range dir.Deleted {
				sum.Awaiting += add(f)
				sum.AwaitingLog += max(f.Log, 0)
				if f.Log >= 0 {
					sum.OpenFiles++
				}
			}
			sum.MemoryMaps = 2 * sum.OpenFiles
			sum.Apparent += sum.Awaiting + dir.LeaderEpochCheckpoint + dir.PartitionMetadata
			sum.Allocated, sum.AwaitingAllocated = u.Allocated, u.AwaitingAllocated // the oracle checks the blocks
			assert.Equal(t, sum, u)
			var apparent, allocated Bytes
			parts := sim.Parts()
			for _, part := range parts.All() {
				apparent += part.Apparent
				allocated += part.Allocated
			}
			assert.Equal(t, u.Apparent-u.Awaiting, apparent, "by kind of file")
			assert.Equal(t, u.Allocated-u.AwaitingAllocated, allocated, "by kind of file")
			start, localStart, end, high := sim.Offsets()
			first := dir.Segments[0].Base
			if start > localStart && p.Log.RemoteStorage || high > end || start > high || first > max(start, localStart) || last > end {
				t.Fatalf("log from %d (locally %d) to %d, high watermark %d, segments from %d to %d", start, localStart, end, high,
					first, last)
			}
			for o.logEnd < end {
				o.step()
			}
			if replaced {
				removed = deleted - u.AwaitingLog // if files share a name, not every removal has an event
			}
			if o.accepted != u.Log+u.AwaitingLog+removed || deleted != u.AwaitingLog+removed {
				t.Fatalf("%d bytes appended, %d deleted; %d in the log, %d awaiting removal, %d removed", o.accepted, deleted, u.Log,
					u.AwaitingLog, removed)
			}
		}
	})
}

// The peak is the maximum over all instants, and the envelope contains every instant. Seeking to a time or a range
// gives the oracle's state.
func TestTimelineIsOracle(t *testing.T) {
	check(t, 4_000, func(t *rapid.T, p Plan) {
		line, o := RunPlan(p, Regular{}, nil), newOracle(p)
		if line.Err() != nil {
			return
		}
		at := rapid.Int64Range(0, int64(p.Until)).Draw(t, "at")
		from, to := rapid.Int64Range(0, int64(p.Until)).Draw(t, "from"), rapid.Int64Range(0, int64(p.Until)).Draw(t, "to")
		envelope := line.Envelope()
		var want, all []Event
		var then *state
		// Log bytes rise with every append. The other two totals rise in blocks and files, so the engine may report a
		// later time with the same value.
		atPeak := [2]bool{}
		inBucket := func() {
			u := o.usage()
			atPeak[0] = atPeak[0] || line.Peak().Apparent == Moment{o.now, u.Apparent}
			atPeak[1] = atPeak[1] || line.Peak().Allocated == Moment{o.now, u.Allocated}
			i := int(o.now / (envelope[0].To - envelope[0].From))
			b := envelope[i]
			for _, x := range []struct {
				in Range[Bytes]
				is Bytes
			}{{b.Log, u.Log}, {b.Indexes, u.Indexes}, {b.Awaiting, u.Awaiting}, {b.Apparent, u.Apparent}, {b.Allocated, u.Allocated}} {
				if x.is < x.in.Low || x.is > x.in.High {
					t.Fatalf("at %d ms %+v is not in the envelope %+v", o.now, u, b)
				}
			}
		}
		inBucket()
		for {
			next, ok := o.next()
			if then == nil && (!ok || next > Millis(at)) {
				x := o.state()
				then = &x
			}
			if !ok {
				break
			}
			events := o.step()
			inBucket()
			all = append(all, events...)
			for _, e := range events {
				if e.At >= Millis(from) && e.At <= Millis(to) {
					want = append(want, e)
				}
			}
		}
		if got := line.At(Millis(at)).state(); !got.equal(then) {
			t.Fatalf("At(%d):\nengine %+v\noracle %+v", at, got, *then)
		}
		if got := slices.Collect(line.Events(Millis(from), Millis(to))); !slices.Equal(got, want) {
			t.Fatalf("Events(%d, %d):\nengine %v\noracle %v", from, to, got, want)
		}
		peak := line.Peak()
		if peak.Log != o.peak.Log || peak.Apparent.Bytes != o.peak.Apparent.Bytes || peak.Allocated.Bytes != o.peak.Allocated.Bytes ||
			peak.Apparent.At < o.peak.Apparent.At || peak.Allocated.At < o.peak.Allocated.At || !atPeak[0] || !atPeak[1] {
			t.Fatalf("peak:\nengine %+v\noracle %+v", peak, o.peak)
		}
		if line.Counts().Events != int64(len(all)) {
			t.Fatalf("%d events counted of %d", line.Counts().Events, len(all))
		}
		end := Millis(0)
		for _, b := range envelope {
			if b.From != end || b.To <= b.From {
				t.Fatalf("bucket from %d to %d after %d", b.From, b.To, end)
			}
			end = b.To
		}
		if end <= p.Until {
			t.Fatalf("the envelope ends at %d, before %d", end, p.Until)
		}
	})
}

// Types with thousands of instances have no pointers. Otherwise Go's garbage collector would scan them, and block a
// browser's thread meanwhile.
func TestManyHaveNoPointers(t *testing.T) {
	var pointers func(t reflect.Type) bool
	pointers = func(t reflect.Type) bool {
		switch t.Kind() {
		case reflect.Struct:
			for field := range t.Fields() {
				if pointers(field.Type) {
					return true
				}
			}
			return false
		case reflect.Array:
			return pointers(t.Elem())
		}
		return t.Kind() > reflect.Complex128
	}
	for _, one := range []any{segment{}, deletedFiles{}, RemoteSegment{}, RemoteEvent{}, Bucket{}} {
		assert.False(t, pointers(reflect.TypeOf(one)), "%T", one)
	}
	assert.True(t, pointers(reflect.TypeFor[Event]()), "it has a string")
}
