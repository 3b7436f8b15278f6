package estimate_test

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// These tests cover days of traffic and cases that the recorded cluster does not have.

const now, day, hour = 1_800_000_000_000, units.Day, units.Hour

// written is a log of records with 1,000 bytes each.
type written struct {
	age     units.Millis                   // of the first record
	rate    func(age units.Millis) float64 // records per second
	configs []string
	history bool
}

func steady(rate float64) func(units.Millis) float64 {
	return func(units.Millis) float64 { return rate }
}

// offsetAt returns the number of records that were written until a time.
func (w written) offsetAt(at units.Millis) units.Offset {
	total := 0.0
	for from := now - w.age; from < at; from += 10 * units.Minute {
		length := min(10*units.Minute, at-from)
		total += w.rate(now-from-5*units.Minute) * float64(length) / 1000
	}
	return units.Offset(total)
}

func (w written) topic(p snapshot.Partition) *snapshot.Snapshot {
	config := map[string]string{}
	for _, pair := range w.configs {
		key, value, _ := strings.Cut(pair, "=")
		config[key] = value
	}
	return &snapshot.Snapshot{TakenAt: now, Topics: []snapshot.Topic{{Name: "t", Config: config, Partitions: []snapshot.Partition{p}}}}
}

// scan returns the estimate from what the collector would see, after edit has changed it.
func (w written) scan(edit func(*snapshot.Partition)) estimate.Topic {
	p := snapshot.Partition{Lookups: []snapshot.Lookup{{Timestamp: now - w.age}}}
	for at := units.Millis(now - 10_000); at <= now; at += 5000 {
		end := w.offsetAt(at)
		p.Readings = append(p.Readings, snapshot.Reading{At: at, End: end, Stable: end, Bytes: units.Bytes(end) * 1000})
	}
	p.Newest = &snapshot.Record{Offset: w.offsetAt(now) - 1, Timestamp: now}
	for span, i := min(w.age, 7*day), units.Millis(0); w.history && i < 28; i++ {
		at := now - span + span*i/28
		p.Lookups = append(p.Lookups, snapshot.Lookup{Time: at, Offset: w.offsetAt(at), Timestamp: at})
	}
	if edit != nil {
		edit(&p)
	}
	return estimate.Topics(w.topic(p))[0]
}

// list returns the log that a listing shows if a segment rolls every hour.
func (w written) list() snapshot.Log {
	log := snapshot.Log{ListedAt: now, Created: now - w.age, Cleaned: new(int32(0))}
	for at := now - w.age; at < now; at += hour {
		base, end := w.offsetAt(at), w.offsetAt(min(at+hour, now))
		if end > base {
			log.Segments = append(log.Segments, snapshot.Segment{Base: base, Bytes: units.Bytes(end-base) * 1000, Modified: min(at+hour, now)})
		}
	}
	log.Bytes = sizeOf(log.Segments)
	return log
}

// assertRate checks a rate in kB/s, which is the number of records per second.
func assertRate(t *testing.T, r estimate.Rate, source estimate.Source, low, mean, high float64) {
	t.Helper()
	assert.Equal(t, source, r.Source)
	assert.InDeltaSlice(t, []float64{low, mean, high}, []float64{float64(r.Low) / 864e5, float64(r.Mean) / 864e5, float64(r.High) / 864e5}, mean/50)
}

func TestLongHistories(t *testing.T) {
	since := func(change units.Millis, before, after float64) func(units.Millis) float64 {
		return func(age units.Millis) float64 {
			if age < change {
				return after
			}
			return before
		}
	}
	daily := func(age units.Millis) float64 { return 100 + 80*math.Cos(2*math.Pi*float64(age)/float64(day)) }
	for name, test := range map[string]struct {
		written
		low, mean, high float64
	}{
		"a daily cycle does not widen the range": {written{age: 7 * day, rate: daily}, 100, 100, 100},
		"a rise":                                 {written{age: 7 * day, rate: since(30*hour, 50, 150)}, 150, 150, 150},
		"traffic before the last week is old":    {written{age: 40 * day, rate: since(10*day, 10, 100)}, 100, 100, 100},
	} {
		t.Run(name, func(t *testing.T) {
			test.history = true
			assertRate(t, test.scan(nil).Throughput, estimate.Offsets, test.low, test.mean, test.high)
			assertRate(t, estimate.Topics(test.topic(snapshot.Partition{Logs: []snapshot.Log{test.list()}}))[0].Throughput, estimate.Segments, test.low, test.mean, test.high)
		})
	}
	surge := written{age: 7 * day, rate: since(20*units.Minute, 100, 1000), history: true}
	assertRate(t, surge.scan(nil).Throughput, estimate.Offsets, 102, 1000, 1010)
	paused := written{age: 7 * day, rate: since(20*units.Minute, 100, 0)}
	assertRate(t, paused.scan(nil).Throughput, estimate.Offsets, 100, 100, 100)
}

func TestSlowTopicIsNotIdle(t *testing.T) {
	r := written{age: 7 * day, rate: steady(1.0 / 3600)}.scan(nil).Throughput
	assert.Equal(t, estimate.Offsets, r.Source)
	assert.InEpsilon(t, 24_000, int64(r.Mean), 0.01)
}

func TestWrongTimestamps(t *testing.T) {
	w := written{age: 2 * hour, rate: steady(100)}
	end := w.offsetAt(now)
	for name, test := range map[string]struct {
		source estimate.Source
		edit   func(*snapshot.Partition)
	}{
		"the clock is an hour ahead": {estimate.Offsets, func(p *snapshot.Partition) {
			p.Lookups[0].Timestamp += hour
			p.Newest.Timestamp += hour
			p.Lookups = append(p.Lookups, snapshot.Lookup{Time: now + units.Minute, Offset: end / 2, Timestamp: now + units.Minute})
		}},
		"the clock has jumped by years": {estimate.Offsets, func(p *snapshot.Partition) {
			p.Newest.Timestamp += 2000 * day
			p.Lookups = append(p.Lookups, snapshot.Lookup{Time: now + units.Minute, Offset: end / 2, Timestamp: p.Newest.Timestamp - hour})
		}},
		"only the first record is in the future": {estimate.Readings, func(p *snapshot.Partition) {
			p.Lookups[0].Timestamp, p.Newest = now+day, &snapshot.Record{Timestamp: now + day}
		}},
		"the first record is from 1970": {estimate.Offsets, func(p *snapshot.Partition) {
			p.Lookups = []snapshot.Lookup{{Timestamp: 1}, {Time: now - day, Offset: 1, Timestamp: now - w.age}}
		}},
		"a replay, before Kafka 3.0": {estimate.Readings, func(p *snapshot.Partition) {
			p.Newest, p.Lookups = nil, []snapshot.Lookup{{Timestamp: now - 30*day}, {Time: now - 2*day, Offset: -1, Timestamp: -1}}
		}},
		"the first record is not found": {estimate.Readings, func(p *snapshot.Partition) { p.Lookups[0] = snapshot.Lookup{Offset: -1, Timestamp: -1} }},
	} {
		t.Run(name, func(t *testing.T) { assertRate(t, w.scan(test.edit).Throughput, test.source, 100, 100, 100) })
	}
}

func TestBytesPerOffset(t *testing.T) {
	// stored sets the size of the log to what it would be without the bytes before the scan.
	stored := func(bytes units.Bytes) func(*snapshot.Partition) {
		return func(p *snapshot.Partition) {
			shift := bytes - p.Readings[0].Bytes
			for i := range p.Readings {
				p.Readings[i].Bytes += shift
			}
		}
	}
	w := written{age: 1000 * units.Second, rate: steady(100)}
	assertRate(t, w.scan(stored(24_000_000)).Throughput, estimate.Offsets, 25, 100, 100) // the records have grown fourfold

	deleted := w.scan(func(p *snapshot.Partition) { p.Readings[2].Start = 50_000 }) // between the size and the start offset
	assertRate(t, deleted.Throughput, estimate.Offsets, 100, 100, 100)

	w.configs = []string{"cleanup.policy=compact"}
	cleaned := w.scan(func(p *snapshot.Partition) {
		stored(1_000_000)(p)
		p.Readings[2].Bytes -= 400_000
	})
	assertRate(t, cleaned.Throughput, estimate.Offsets, 100, 100, 100)
	w.rate = steady(0.0335) // no record during the scan
	assert.False(t, w.scan(nil).Throughput.Known())
	assert.True(t, w.scan(nil).Records.Known())

	w = written{age: hour, rate: steady(100), configs: []string{"remote.storage.enable=true"}}
	tiered := w.scan(func(p *snapshot.Partition) {
		stored(5_000_000)(p)
		p.Readings[2].Bytes, p.Lookups = 1_000_000, nil
	})
	assertRate(t, tiered.Throughput, estimate.Readings, 100, 100, 100)

	// Kafka Streams deletes the records of a repartition topic, but their bytes stay in the first segment.
	w = written{age: 30 * units.Second, rate: steady(2), configs: []string{"retention.ms=-1"}}
	trimmed := w.scan(func(p *snapshot.Partition) {
		stored(40_000_000)(p)
		p.Lookups[0].Offset, p.Newest.Offset = 40_000, p.Newest.Offset+40_000
		for i := range p.Readings {
			p.Readings[i].Start, p.Readings[i].End = 40_000, p.Readings[i].End+40_000
		}
	})
	assertRate(t, trimmed.Throughput, estimate.Offsets, 2, 2, 2)
}

func TestChoiceOfTheListedReplica(t *testing.T) {
	w := written{age: 2 * day, rate: steady(100)}
	rateOf := func(logs ...snapshot.Log) estimate.Rate {
		return estimate.Topics(w.topic(snapshot.Partition{Logs: logs}))[0].Throughput
	}
	original, copied, behind := w.list(), w.list(), w.list()
	copied.Created = now - hour
	for i := range copied.Segments {
		copied.Segments[i].Modified = now - units.Minute*units.Millis(len(copied.Segments)-i)
	}
	behind.Segments = behind.Segments[:5]
	for _, other := range []snapshot.Log{copied, behind} {
		assertRate(t, rateOf(original, other), estimate.Segments, 100, 100, 100)
		assertRate(t, rateOf(other, original), estimate.Segments, 100, 100, 100)
	}

	// The producers have paused since before the copy, which may have rolled its last segment at another offset.
	for _, shift := range []units.Offset{0, 7, -7} {
		paused, idleCopy := w.list(), w.list()
		paused.ListedAt, idleCopy.ListedAt, idleCopy.Created = now+4*hour, now+4*hour, now+hour
		for i := range idleCopy.Segments {
			idleCopy.Segments[i].Modified = now + hour + units.Second*units.Millis(i)
		}
		idleCopy.Segments[len(idleCopy.Segments)-1].Base += shift
		require.Equal(t, estimate.Idle, rateOf(idleCopy).Source)
		require.Equal(t, estimate.Segments, rateOf(paused).Source)
		assert.Equal(t, rateOf(paused), rateOf(paused, idleCopy))
		assert.Equal(t, rateOf(paused), rateOf(idleCopy, paused))
	}

	// A topic that nobody writes to stays idle beside its new copy.
	silent, newCopy := w.list(), w.list()
	silent.ListedAt, newCopy.ListedAt, newCopy.Created = now+9*day, now+9*day, now+9*day-hour
	for i := range newCopy.Segments {
		newCopy.Segments[i].Modified = now + 9*day - units.Minute*units.Millis(len(newCopy.Segments)-i)
	}
	assert.Equal(t, estimate.Idle, rateOf(silent, newCopy).Source)
	assert.Equal(t, estimate.Idle, rateOf(newCopy, silent).Source)

	// The topic was created long before its first record.
	late := snapshot.Log{Bytes: 5000, ListedAt: now, Created: now - 300*day, Segments: []snapshot.Segment{{Bytes: 5000, Modified: now}}}
	assert.False(t, rateOf(late).Known())
}

func TestExtremeNumbers(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		number := rapid.OneOf(rapid.Int64Range(-1, 3), rapid.Int64Range(0, 1e6), rapid.Int64Range(math.MaxInt64-2, math.MaxInt64), rapid.Int64Min(0))
		draw := func() int64 { return number.Draw(t, "number") }
		ascending := func() []int64 {
			return slices.Sorted(slices.Values(rapid.SliceOfNDistinct(number.Filter(func(n int64) bool { return n >= 0 }), 0, 7, rapid.ID).Draw(t, "series")))
		}
		s := written{configs: rapid.SliceOf(rapid.SampledFrom([]string{"cleanup.policy=compact", "retention.ms=-1", "min.compaction.lag.ms=9"})).Draw(t, "configs")}.topic(snapshot.Partition{})
		s.TakenAt, s.Topics[0].Partitions = units.Millis(max(draw(), 0)), make([]snapshot.Partition, 2)
		for i := range s.Topics[0].Partitions {
			p := &s.Topics[0].Partitions[i]
			for _, at := range ascending() {
				p.Readings = append(p.Readings, snapshot.Reading{At: units.Millis(at), Start: units.Offset(draw()), End: units.Offset(max(draw(), 0)), Bytes: units.Bytes(draw())})
			}
			for _, at := range ascending() {
				p.Lookups = append(p.Lookups, snapshot.Lookup{Time: units.Millis(at), Offset: units.Offset(draw()), Timestamp: units.Millis(draw())})
			}
			p.Newest = &snapshot.Record{Offset: units.Offset(draw()), Timestamp: units.Millis(draw())}
			log := snapshot.Log{ListedAt: units.Millis(max(draw(), 0)), Created: units.Millis(max(draw(), 0))}
			for _, base := range ascending() {
				log.Segments = append(log.Segments, snapshot.Segment{Base: units.Offset(base), Bytes: units.Bytes(max(draw(), 0)), Modified: units.Millis(draw())})
			}
			log.Bytes = sizeOf(log.Segments)
			p.Logs = []snapshot.Log{log}
		}
		assertConsistent(t, s)
		require.Len(t, estimate.Topics(s)[0].Partitions, 2)
	})
}

func TestRecordsWithOldTimestampsAreTraffic(t *testing.T) {
	w := written{age: 7 * day, rate: steady(0.01), history: true}
	for _, duringTheScan := range []units.Offset{0, 2} {
		topic := w.scan(func(p *snapshot.Partition) { // a day ago, the producer began to date its records back
			p.Newest = &snapshot.Record{Offset: w.offsetAt(now - day), Timestamp: now - day}
			for i, l := range p.Lookups {
				if l.Time > now-day {
					p.Lookups[i].Offset, p.Lookups[i].Timestamp = snapshot.None, snapshot.None
				}
			}
			p.Readings[0].End, p.Readings[1].End = p.Readings[2].End-duringTheScan, p.Readings[2].End
		})
		assert.True(t, topic.Partitions[0].Backdated)
		assert.InEpsilon(t, 864, int64(topic.Records.Mean), 0.05)
		assert.Less(t, int64(topic.Records.High), int64(2*864))
	}
}

// sizeOf returns the size that a snapshot reports for a log with these segments.
func sizeOf(segments []snapshot.Segment) (total units.Bytes) {
	for _, s := range segments {
		total = intmath.Add(total, s.Bytes)
	}
	return total
}

func TestAReplicaThatFellBehindIsNotMeasured(t *testing.T) {
	w := written{age: 10 * day, rate: steady(100)}
	rateOf := func(logs ...snapshot.Log) estimate.Rate {
		return estimate.Topics(w.topic(snapshot.Partition{Logs: logs}))[0].Throughput
	}
	leader := w.list()
	for hours := 1; hours < 240; hours += 7 {
		stuck := w.list()
		stuck.Segments = stuck.Segments[:240-hours]
		stuck.Bytes = sizeOf(stuck.Segments)
		assertRate(t, rateOf(stuck, leader), estimate.Segments, 100, 100, 100)
		assertRate(t, rateOf(leader, stuck), estimate.Segments, 100, 100, 100)
	}

	empty := snapshot.Log{Segments: []snapshot.Segment{{}}}
	undated := snapshot.Log{Bytes: 5000, Segments: []snapshot.Segment{{Bytes: 5000, Modified: snapshot.None}}}
	assert.False(t, rateOf(empty, undated).Known())
	assert.False(t, rateOf(undated, empty).Known())
}

func TestSmallRecordsAreNoRepeatedKeys(t *testing.T) {
	const records = 7 * 86_400 * 100
	silent := func(first units.Offset, size units.Bytes) estimate.Topic {
		p := snapshot.Partition{
			Readings: []snapshot.Reading{{At: now - 10_000, End: records, Bytes: size}, {At: now, End: records, Bytes: size}},
			Newest:   &snapshot.Record{Offset: records - 1, Timestamp: now - units.Minute},
			Lookups:  []snapshot.Lookup{{Offset: first, Timestamp: now - 7*day}},
			Logs:     []snapshot.Log{{Bytes: size}},
		}
		return estimate.New(written{configs: []string{"cleanup.policy=compact"}}.topic(p)).Estimates[0]
	}
	unique := silent(0, records*200)
	assert.False(t, unique.Keys.Repeat)
	assert.InEpsilon(t, 20_000, unique.Throughput.Mean.PerSecond(), 0.01)
	assert.True(t, silent(5000, records*200).Keys.Repeat, "the first records were removed")
	assert.True(t, silent(0, records*5).Keys.Repeat, "no record is that small")
}

// The last week has five days at 140, and two at 70.
func TestAFallEntersTheWeekAndMayLast(t *testing.T) {
	w := written{age: 7 * day, history: true, rate: func(age units.Millis) float64 {
		if age < 2*day {
			return 70
		}
		return 140
	}}

	listed := estimate.Topics(w.topic(snapshot.Partition{Logs: []snapshot.Log{w.list()}}))[0]
	for _, e := range []estimate.Topic{w.scan(nil), listed} {
		assert.InEpsilon(t, 120, float64(e.Throughput.Mean)/864e5, 0.03) // a listing shows six whole days
		assert.InEpsilon(t, 70, float64(e.Throughput.Low)/864e5, 0.2)
		assert.InEpsilon(t, 70, float64(e.IfFallLasts.Mean)/864e5, 0.02)
	}
}
