package trace

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// GenerateCompacted draws a scenario of a compacted topic, with the log cleaner running. As with
// [Generate], a seed always gives the same scenario.
//
// Sizes and times are drawn in units of one segment and of the time to fill it, so that a small
// trace holds several cleanings, and the lags and retentions matter.
func GenerateCompacted(seed uint64) *Setup {
	g := compactedGenerator{draw: newDraw(^seed)}
	g.shape()
	t := Trace{Setup: g.scenario()}
	t.Name = fmt.Sprintf("compacted-%04d", seed)
	t.Description = fmt.Sprintf("conformance -compact -seeds %d", seed)
	if err := complete(&t); err != nil {
		panic(fmt.Sprintf("trace: seed %d draws an invalid scenario: %v", seed, err))
	}
	return &t.Setup
}

type compactedGenerator struct {
	draw
	records, key, value int64 // records per batch, and their sizes
	batch               int64 // approximate bytes per batch
	batches             int64 // per segment
	segments            int64 // to fill in total
	period              int64 // between calls
	backoff             int64
	smallIndex          bool
	end                 int64 // records drawn so far
}

func (g *compactedGenerator) shape() {
	g.records = g.one(1, 1, g.between(2, 10), g.between(2, 10), g.between(11, 80))
	g.key = g.one(1, 2, g.between(4, 40), g.between(4, 40), g.between(4, 40), g.between(4, 40))
	// Around 55 bytes, a delete horizon also makes the record's length field longer.
	g.value = g.one(g.logUniform(1, 1000), g.logUniform(1, 1000), g.logUniform(1, 1000), g.between(52, 58)-g.key)
	g.batch = 61 + g.records*(g.key+g.value+9)
	g.batches = g.logUniform(3+1024/g.batch, min(150, 1500/g.records))
	g.segments = g.between(8, 26)
	g.period = g.one(10, 100, second, second, 5*second, minute)
	span := g.segments * g.batches * g.period
	g.backoff = g.one(15*second, g.period*g.logUniform(1, 2*g.batches), g.period*g.logUniform(1, g.batches), g.time(3))
	g.backoff = min(max(g.backoff, span/400), span/4)
	g.smallIndex = g.chance(150)
}

// time draws up to n times the time to fill a segment. Most results are next to a multiple of the
// period, so that they hit the boundaries of comparisons.
func (g *compactedGenerator) time(n int64) int64 {
	t := g.part(g.batches*g.period, 200, n*1000)
	return max(1, g.one(t, t/g.period*g.period, g.near(t/g.period*g.period)))
}

func numberSetting(key string, n int64) Setting { return Setting{key, strconv.FormatInt(n, 10)} }

// settings draws one topic setting, or both compaction lags, which depend on each other.
func (g *compactedGenerator) settings(key string) Settings {
	segment := g.batch * g.batches
	word := func(words ...string) Settings { return Settings{{key, words[g.below(int64(len(words)))]}} }
	number := func(numbers ...int64) Settings { return Settings{numberSetting(key, g.one(numbers...))} }
	switch key {
	case "cleanup.policy":
		return word("compact", "compact", "compact", "compact", "compact,delete", "compact,delete", "compact,delete", "delete")
	case "segment.bytes":
		size := max(1024, g.part(segment, 800, 1300))
		return number(size, size, size, size, segment*8)
	case ratioKey:
		return word("0.5", "0.5", "0.5", "0.5", "0", "1", "0.01", "0.1", "0.25", "0.35", "0.6", "0.8")
	case "min.compaction.lag.ms":
		minLag := g.one(0, 0, g.time(4))
		return Settings{numberSetting(key, minLag), numberSetting("max.compaction.lag.ms", max(minLag, g.one(math.MaxInt64, math.MaxInt64, g.time(5))))}
	case "delete.retention.ms":
		return number(day, 0, g.backoff, g.time(5), g.time(5))
	case "retention.ms":
		return number(-1, g.time(g.segments/2), g.time(g.segments/2), g.time(2))
	case "retention.bytes":
		return number(-1, -1, g.part(segment, 0, 5000))
	case "file.delete.delay.ms":
		return number(minute, minute, 0, g.backoff, g.time(1), g.time(4))
	}
	return number(4096, 4096, 0, g.part(g.batch, 300, 4000))
}

var compactedKeys = []string{"cleanup.policy", "segment.bytes", ratioKey, "min.compaction.lag.ms", "delete.retention.ms",
	"retention.ms", "retention.bytes", "file.delete.delay.ms", "index.interval.bytes"}

func (g *compactedGenerator) topic() Settings {
	t := Settings{numberSetting("message.timestamp.after.max.ms", math.MaxInt64)}
	for _, key := range compactedKeys {
		t = append(t, g.settings(key)...)
	}
	if size, _ := t.Get("segment.bytes"); size == strconv.FormatInt(g.batch*g.batches*8, 10) || g.chance(200) {
		t = append(t, numberSetting("segment.ms", g.time(2)))
	}
	if g.smallIndex {
		t = append(t, numberSetting("segment.index.bytes", g.logUniform(48, 600)))
	}
	if g.chance(100) {
		t = append(t, Setting{"preallocate", "true"})
	}
	if g.chance(100) {
		t = append(t, Setting{"message.timestamp.type", "LogAppendTime"})
	}
	return t
}

func (g *compactedGenerator) broker() Settings {
	b := Settings{{enableKey, "true"}, numberSetting(backoffKey, g.backoff),
		numberSetting("log.retention.check.interval.ms", g.one(5*minute, g.backoff, g.time(2)))}
	if g.chance(250) {
		perSegment := g.records * g.batches
		b = append(b, numberSetting(dedupeKey, 24*g.logUniform(max(2, perSegment/3), 3*perSegment)))
	}
	if g.chance(300) {
		b = append(b, numberSetting("producer.id.expiration.ms", g.time(6)), numberSetting("producer.id.expiration.check.interval.ms", g.time(2)))
	}
	return b
}

func (g *compactedGenerator) keys() KeyPattern {
	perSegment := g.records * g.batches
	n := g.logUniform(max(1, perSegment/20), perSegment*6)
	p := []KeyPattern{
		{Kind: "cycle", Keys: n},
		{Kind: "unique"},
		{Kind: "uniform", Keys: n, Seed: g.below(1000)},
		{Kind: "zipf", Keys: n, Seed: g.below(1000)},
		{Kind: "window", Keys: n, Every: g.logUniform(1, perSegment*2), Slide: g.one(1, n)},
	}[g.weighted(3, 1, 4, 2, 2)]
	p.First = g.one(0, 0, 0, n/2, g.end)
	return p
}

func (g *compactedGenerator) timestamp() sim.Timestamp {
	switch g.weighted(14, 1, 1, 1, 2) {
	case 1:
		return sim.Timestamp{Kind: sim.AbsentTimestamp}
	case 2:
		return sim.Timestamp{Shift: units.Millis(-g.time(6))}
	case 3:
		return sim.Timestamp{Shift: units.Millis(g.time(3))}
	case 4:
		return sim.Timestamp{Kind: sim.CycledTimestamp, Shifts: []units.Millis{units.Millis(-g.time(1)), 0, units.Millis(g.time(1))}}
	}
	return sim.Timestamp{}
}

// appends draws a run of count batches. A follower starts at offset, unless that is −1.
func (g *compactedGenerator) appends(at, count, offset int64) Step {
	a := sim.Append{
		Count: count, IntervalNum: g.period, IntervalDen: 1, Records: g.one(g.records, g.records, g.between(1, g.records)), Batches: 1,
		Timestamp: g.timestamp(), Follower: offset >= 0 || g.chance(200), Offset: units.Offset(offset), Producer: -1, Producers: 1,
	}
	if g.chance(300) {
		a.Spread = units.Millis(g.one(1, 20, 64, g.period))
	}
	if g.chance(400) {
		a.Producer, a.Producers = g.between(0, 40), g.one(1, 1, 3, 20)
	}
	if a.Follower && !g.smallIndex { // Kafka fails if the batches of one call overfill an index
		a.Batches = g.between(1, min(3, g.batches/2))
		a.Count, a.IntervalNum = max(1, count/a.Batches), g.period*a.Batches
	}
	values := [][]int64{{g.value}, {g.between(-1, g.value), g.value, g.between(-1, g.value)}, {-1}}[g.weighted(7, 2, 1)]
	key, keys := g.key, g.keys()
	if a.Follower && g.chance(200) || g.chance(20) {
		key, keys = -1, KeyPattern{}
		if !a.Follower {
			a.Count = min(a.Count, 5) // a compacted topic rejects each of these
		}
	}
	step := appendStep(at, a, key, values)
	if step.Keys = keys; g.chance(400) {
		step.Tombstones = g.logUniform(2, 50)
	}
	g.end += a.Count * a.Batches * a.Records
	return step
}

// changes draws the steps other than appends, up to the time last.
func (g *compactedGenerator) changes(last int64) (steps []Step) {
	add := func(perMille, most int64, draw func() (sim.Action, Settings)) {
		for n := g.between(1, most); n > 0; n-- {
			if at := g.between(0, last); g.chance(perMille) {
				do, changed := draw()
				steps = append(steps, Step{At: units.Millis(g.one(at, at/g.backoff*g.backoff)), Do: do, Changed: changed})
			}
		}
	}
	add(200, 3, func() (sim.Action, Settings) { return sim.Configure{}, g.settings("cleanup.policy") })
	add(250, 3, func() (sim.Action, Settings) {
		return sim.Configure{}, g.settings(compactedKeys[g.below(int64(len(compactedKeys)))])
	})
	add(120, 2, func() (sim.Action, Settings) {
		return sim.DeleteRecords{Before: units.Offset(g.part(g.end, 0, 600))}, nil
	})
	add(150, 2, func() (sim.Action, Settings) { return sim.Restart{Down: units.Millis(g.one(0, 1, g.time(1)))}, nil })
	if at := g.between(0, last); g.chance(100) {
		steps = append(steps,
			Step{At: units.Millis(at), Do: sim.HighWatermark{Offset: freezeHere}},
			Step{At: units.Millis(min(last, at+g.time(5))), Do: sim.HighWatermark{Offset: followLogEnd}})
	}
	return steps
}

func (g *compactedGenerator) scenario() Setup {
	topic := g.topic()
	var steps []Step
	var at, last int64
	runs := g.between(1, 4)
	for range runs {
		count := max(1, g.part(g.segments*g.batches/runs, 500, 1500))
		steps = append(steps, g.appends(at, count, -1))
		end := at + (count+3)*g.period
		last, at = max(last, end), g.one(end, end, end, at, end+g.time(5))
	}
	changes := g.changes(last)
	if g.chance(100) { // a follower's offsets jump
		steps = append(steps, g.appends(last, g.batches*4, g.end+g.one(1000, 1<<31-g.end/2, 1<<31)))
		last += (g.batches*4 + 3) * g.period
	}
	if policy, _ := topic.Get("cleanup.policy"); policy == "delete" {
		changes = append(changes, Step{
			At: units.Millis(g.between(0, last/2)), Do: sim.Configure{}, Changed: Settings{{"cleanup.policy", "compact,delete"}},
		})
	}
	steps = append(steps, changes...)
	slices.SortStableFunc(steps, func(a, b Step) int { return cmp.Compare(a.At, b.At) })
	steps, down := whileUp(steps)
	until := max(last, down) + g.one(0, 2*g.backoff, g.time(g.segments/2))
	return Setup{
		Epoch: defaultNow, Topic: topic, Broker: g.broker(), Steps: steps, Until: units.Millis(until),
		SampleEvery: units.Millis(max(1, until/g.between(4, 12))), StopAfterEvents: 400, RowLimit: 1500,
	}
}
