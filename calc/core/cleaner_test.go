package core

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// compacted is a scenario with one batch of 1078 bytes per second, so a segment of 1 MiB holds 972
// records and rolls at 16 min 12 s. Later pairs override earlier ones.
func compacted(t testing.TB, given ...string) Scenario {
	return scenario(t, append([]string{
		"cleanup.policy", "compact", "segment.bytes", "1MiB", "produce", "1/s", "batch.records", "1", "record.key", "8",
		"record.value", "1000", "record.keys", "100", "record.keys.distribution", "cycle", "horizon", "1d",
	}, given...)...)
}

const (
	lone      units.Bytes  = 1078
	firstPass units.Millis = 975 * units.Second // after the first roll
)

func cleanerStats(t *testing.T, s Scenario) sim.CleanerStats {
	stats, ok := Run(s).Timeline.Cleaner()
	require.True(t, ok)
	return stats
}

func TestFirstCleaning(t *testing.T) {
	line := Run(compacted(t)).Timeline
	before, after := line.At(firstPass-1), line.At(firstPass)
	assert.Equal(t, units.Never, before.LastCleaning().At)
	assert.Equal(t, sim.Cleaning{
		At: firstPass, Reason: sim.ByDirtyRatio, Limit: 972, End: 972, Before: 972 * lone, After: 100 * lone, Read: 972, Kept: 100,
		Segments: 1, NewSegments: 1,
	}, after.LastCleaning())

	u := after.Usage()
	assert.Equal(t, [3]units.Bytes{100 * lone, 4 * lone, 972 * lone}, [3]units.Bytes{u.Clean, u.Dirty, u.AwaitingLog})
	assert.Zero(t, line.At(firstPass+units.Minute).Usage().Awaiting)
	assert.True(t, after.Lives()[0].Replaced)

	var events []sim.Event
	for e := range line.Events(firstPass, firstPass+units.Minute) {
		events = append(events, e)
	}
	assert.Equal(t, []sim.Event{{At: firstPass, Kind: sim.Cleaned, Base: 0, Reason: sim.ByDirtyRatio}, {At: firstPass + units.Minute, Kind: sim.Remove, Base: 0, Reason: sim.ByCleaning}}, events)
}

func TestLifeOfACompactedRecord(t *testing.T) {
	line := Run(compacted(t)).Timeline
	early := line.At(15 * units.Minute)
	life, ok := early.SegmentOf(880)
	require.True(t, ok)
	assert.True(t, life.Active && life.Dirty)
	next, ok := sim.NextCleaning(early, 880, nil)
	require.True(t, ok)
	assert.Equal(t, firstPass, next.At)

	cleaned := line.At(firstPass)
	assert.Equal(t, [3]int64{0, sim.WholeRatio, sim.WholeRatio}, [3]int64{cleaned.Survival(871), cleaned.Survival(872), cleaned.Survival(973)})
	life, _ = cleaned.SegmentOf(880)
	assert.Equal(t, sim.Life{Bytes: 100 * lone, First: 872 * units.Second, Newest: 971 * units.Second}, life)

	// Of 100 equally likely keys, a record with 100 newer ones survives with 0.99^100.
	uniform := Run(compacted(t, "record.keys.distribution", "uniform")).Timeline.At(firstPass)
	assert.InDelta(t, 0.366, float64(uniform.Survival(871))/sim.WholeRatio, 0.001)
}

func TestWhatTheCleanerWaitsFor(t *testing.T) {
	for want, c := range map[sim.Reason]struct {
		at    units.Millis
		given []string
	}{
		sim.WaitsForRoll:          {10 * units.Minute, nil},
		sim.WaitsForPass:          {firstPass - 1, nil},
		sim.WaitsForLag:           {20 * units.Minute, []string{"min.compaction.lag.ms", "1h"}},
		sim.WaitsForRatio:         {35 * units.Minute, []string{"record.keys", "5000"}},
		sim.WaitsForHighWatermark: {20 * units.Minute, []string{"steps", "5min hold-high-watermark"}},
	} {
		state, ok := Run(compacted(t, c.given...)).Timeline.At(c.at).CleanerState()
		require.True(t, ok)
		assert.Equal(t, want, state.Waits)
	}
}

func TestDisabledCleanerDeletesNothing(t *testing.T) {
	for _, off := range [][]string{{"log.cleaner.enable", "false"}, {"log.cleaner.threads", "0"}} {
		s := compacted(t, append(off, "cleanup.policy", "compact,delete", "retention.ms", "1h")...)
		line := Run(s).Timeline
		assert.Equal(t, 86_401*lone, line.Peak().Log.Bytes)
		settings, _ := s.Compaction()
		_, runs := line.Cleaner()
		assert.False(t, settings.Enabled || runs)
	}
}

// Cleanings within file.delete.delay.ms overwrite each other's .deleted files, which stay open.
func TestPeakIncludesUnlinkedFiles(t *testing.T) {
	line := Run(compacted(t, "record.keys", "500", "file.delete.delay.ms", "1h")).Timeline
	// An hour holds four cleanings. Each retires a full segment and both clean ones, of which one is empty.
	u := line.AtPeak()
	assert.Equal(t, 4*(972+500)*lone, u.AwaitingLog)
	assert.Positive(t, u.Unlinked)
	named := units.Bytes(0)
	for _, f := range line.At(line.Peak().Allocated.At).Directory().Deleted {
		named += max(f.Log, 0)
	}
	assert.Equal(t, u.AwaitingLog-u.Unlinked, named)
	assert.Greater(t, u.Allocated, u.Log+u.AwaitingLog)
}

func TestStatisticsForFindings(t *testing.T) {
	// Hourly cleanings merge new records into the oldest segment, which then outlives retention.ms.
	merged := cleanerStats(t, compacted(t, "cleanup.policy", "compact,delete", "retention.ms", "3h", "segment.bytes", "1GiB",
		"max.compaction.lag.ms", "1h", "record.keys.distribution", "unique"))
	assert.Equal(t, units.Day, merged.OldestRecord)

	neverRolls := cleanerStats(t, compacted(t, "segment.bytes", "1GiB"))
	assert.Equal(t, sim.CleanerStats{
		First: units.Never, Last: units.Never, Latest: sim.Cleaning{At: units.Never}, LongestGap: units.Day, LargestActive: 86_401 * lone, LongestActive: units.Day, OldestRecord: units.Day,
	}, neverRolls)

	// No cleaning follows the last write, so its tombstones stay.
	idle := cleanerStats(t, compacted(t, "record.tombstones", "10%", "delete.retention.ms", "1min", "produce.stop", "1h"))
	assert.Greater(t, idle.OldestTombstone, 23*units.Hour)
	busy := cleanerStats(t, compacted(t, "record.tombstones", "10%", "delete.retention.ms", "1min"))
	assert.Less(t, busy.OldestTombstone, 25*units.Minute)
	assert.Zero(t, busy.Partial)

	small := compacted(t, "record.keys", "500", "log.cleaner.dedupe.buffer.size", "24000", "log.cleaner.threads", "2")
	settings, _ := small.Compaction()
	assert.Equal(t, int64(450), settings.MapKeys)
	assert.Positive(t, cleanerStats(t, small).Partial)
	enough := settings.DedupeBufferFor(501)
	assert.Zero(t, cleanerStats(t, compacted(t, "record.keys", "500", "log.cleaner.dedupe.buffer.size", enough.Text(), "log.cleaner.threads", "2")).Partial)
}

// Without a horizon, a compacted log is simulated until its steady state, if it has one.
func TestSteadyStateOfCompactedLogs(t *testing.T) {
	t.Parallel()
	for _, given := range [][]string{
		{"record.keys", "1000000"},
		{"record.keys", "1000000", "produce", "1kB/s"},
		{"record.keys", "100", "produce", "10/min"},
		{"record.keys", "100000", "produce", "10kB/s", "record.keys.distribution", "zipf"},
		{"record.keys", "5000000", "produce", "50kB/s", "record.keys.distribution", "cycle", "min.cleanable.dirty.ratio", "0.9"},
		{"record.keys", "1000000", "produce", "100kB/s", "record.tombstones", "30%", "delete.retention.ms", "40d"},
		{"record.keys", "1000000", "produce", "100kB/s", "min.compaction.lag.ms", "50d"},
		{"record.keys", "1000000", "steps", "45d min.cleanable.dirty.ratio=0.8"},
		{"record.keys", "1000000", "cleanup.policy", "delete", "steps", "45d cleanup.policy=compact"},
		{"cleanup.policy", "compact,delete", "produce", "100kB/s", "retention.ms", "60d"},
		{"cleanup.policy", "compact,delete", "produce", "100B/s", "retention.ms", "10d", "segment.ms", "1d"},
		{"cleanup.policy", "compact,delete", "produce", "1kB/s", "retention.ms", "2d", "max.compaction.lag.ms", "1h"},
		{"cleanup.policy", "compact,delete", "produce", "10kB/s", "retention.ms", "-1", "retention.bytes", "50GiB"},
	} {
		given = append([]string{"cleanup.policy", "compact", "record.key", "16"}, given...)
		a := Run(scenario(t, given...))
		band, ok := a.Timeline.Band()
		if !assert.True(t, ok, "%v", given) {
			continue
		}
		longer, _ := Run(scenario(t, append(given, "horizon", (3*a.Scenario.Horizon()).Text())...)).Timeline.Band()
		assert.InEpsilon(t, int64(longer.Allocated.High), int64(band.Allocated.High), 0.02, "%v", given)
	}
	for _, given := range [][]string{nil, {"record.keys", "100", "min.cleanable.dirty.ratio", "1"}, {"record.keys", "100", "log.cleaner.enable", "false"}} {
		s := scenario(t, append(given, "cleanup.policy", "compact", "produce", "10kB/s")...)
		_, settles := s.SteadyHorizon()
		_, steady := Run(s).Timeline.Band()
		assert.False(t, settles || steady, "%v", given)
	}
}

// The figures are equal on every platform, WebAssembly included.
func TestExpectedValuesAreReproducible(t *testing.T) {
	s := scenario(t, "cleanup.policy", "compact", "record.key", "16", "record.keys", "50000000", "record.keys.distribution", "zipf 0.9",
		"record.tombstones", "3%", "horizon", "10d")
	assert.Equal(t, units.Bytes(2_811_578_144_673), cleanerStats(t, s).Written)
}

// drawCompacted draws a compacted topic that fills up to 300 segments in a day.
func drawCompacted(t *rapid.T) (Scenario, []string) {
	var given []string
	set := func(key string, values ...string) {
		if value := rapid.SampledFrom(values).Draw(t, key); value != "" {
			given = append(given, key, value)
		}
	}
	set("horizon", "1d")
	set("cleanup.policy", "compact", "compact", "compact,delete")
	set("produce", "3kB/s", "100B/s", "2/s")
	set("segment.bytes", "1MiB", "1MiB", "7MiB")
	set("segment.ms", "", "", "10min", "3h")
	set("record.key", "16", "1", "300")
	set("record.value", "1000", "10", "45", "null")
	set("batch.records", "", "7", "200")
	set("record.keys", "1", "50", "3000", "40000", "1000000", "")
	set("record.keys.distribution", "", "zipf", "zipf 2", "cycle", "unique")
	set("record.tombstones", "", "", "5%", "90%")
	set("delete.retention.ms", "", "0", "2h")
	set("min.cleanable.dirty.ratio", "", "", "0", "0.1", "0.9", "1")
	set("min.compaction.lag.ms", "", "", "20min", "1h")
	set("max.compaction.lag.ms", "", "", "1h", "5h")
	set("retention.ms", "-1", "0", "30min", "6h")
	set("retention.bytes", "", "", "0", "3MiB")
	set("file.delete.delay.ms", "", "0", "2h")
	set("log.cleaner.backoff.ms", "", "1s", "1h")
	set("log.cleaner.dedupe.buffer.size", "", "", "10kB", "500kB")
	// Each of the others is rare, so that most scenarios stay plain.
	for _, rare := range [][]string{
		{"timestamps", "none", "fixed"}, {"timestamp.shift", "-3h", "50min"}, {"segment.jitter.ms", "9min"}, {"segment.index.bytes", "600"},
		{"compression.ratio", "0.2", "1.5"}, {"producer.arrivals", "poisson"}, {"transaction.interval.ms", "100ms"}, {"linger.ms", "2s"},
		{"produce.daily", "0,400,10"}, {"backlog", "30MiB"}, {"produce.stop", "9h"}, {"preallocate", "true"}, {"producers", "40"},
	} {
		if rapid.IntRange(0, 7).Draw(t, "rare") == 7 {
			set(rare[0], rare[1:]...)
		}
	}
	var in Input
	for i := 0; i < len(given); i += 2 {
		require.NoError(t, in.Set(given[i], given[i+1]))
	}
	s, err := NewScenario(in)
	if err != nil || s.EventBound() > 60_000 {
		t.Skip(err)
	}
	return s, given
}

func TestCompactedPeakIsNeverAboveTheBound(t *testing.T) {
	testseed.CheckTimes(t, 2_000, func(t *rapid.T) {
		s, given := drawCompacted(t)
		bound, sim := CompactedOf(s), sim.NewSimulation(s.Plan())
		for _, ok := sim.Next(); ok; _, ok = sim.Next() {
			sim.Step()
			u := sim.Usage()
			if bound.OK && (u.Log > bound.Log || u.Log+u.AwaitingLog > bound.OnDisk) || u.Clean < 0 || u.Dirty < 0 {
				t.Fatalf("%v at %v:\n%+v\n%+v", given, sim.Now(), u, bound)
			}
		}
	})
}

func countEvents(s Scenario) (events int64) {
	sim := sim.NewSimulation(s.Plan())
	for _, ok := sim.Next(); ok; _, ok = sim.Next() {
		events += int64(len(sim.Step()))
	}
	return events
}

// The estimate guards against long runs, so it must not be far too low.
func TestEventsOfTheCleanerAreEstimated(t *testing.T) {
	// Only the lag starts a cleaning here, and the small buffer divides it into thousands.
	overdue := compacted(t, "produce", "3kB/s", "record.key", "16", "record.value", "null", "batch.records", "7", "record.keys", "40000",
		"record.keys.distribution", "zipf", "delete.retention.ms", "2h", "min.cleanable.dirty.ratio", "1", "max.compaction.lag.ms", "1h",
		"file.delete.delay.ms", "0", "log.cleaner.backoff.ms", "1s", "log.cleaner.dedupe.buffer.size", "10kB")
	assert.LessOrEqual(t, countEvents(overdue), overdue.EventBound())

	testseed.CheckTimes(t, 2_000, func(t *rapid.T) {
		s, given := drawCompacted(t)
		require.LessOrEqual(t, countEvents(s), 5*s.EventBound()+50_000, "%v", given)
	})
}

// Seeking from a checkpoint gives the state that one run without interruption has.
func TestCompactedTimelineAtAnyMoment(t *testing.T) {
	testseed.CheckTimes(t, 300, func(t *rapid.T) {
		s, given := drawCompacted(t)
		line, at := Run(s).Timeline, units.Millis(rapid.Int64Range(0, 86_400).Draw(t, "at"))*units.Second
		want, got := sim.NewSimulation(s.Plan()).Played(at), line.At(at)
		u := got.Usage()
		require.Equal(t, want.Usage(), u, fmt.Sprint(given))
		require.LessOrEqual(t, u.Allocated, line.Peak().Allocated.Bytes)
		parts, total := got.Parts(), u.AwaitingAllocated
		for _, p := range parts.All() {
			total += p.Allocated
		}
		require.Equal(t, u.Allocated, total)
	})
}
