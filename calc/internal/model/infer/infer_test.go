package infer_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/units"
)

func input(t require.TestingT, settings string) (in core.Input) {
	for pair := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(pair, "=")
		require.NoError(t, in.Set(key, value))
	}
	return in
}

func explain(t require.TestingT, settings string, size units.Bytes, age units.Millis, rates ...measured.PerDay) *measured.Size {
	s := new(infer.Cache).Explain(infer.Topic{Input: input(t, settings), Sizes: []units.Bytes{size}, Replicas: 1, Age: age, Rates: rates})
	require.NotNil(t, s)
	return s
}

func perSecond(b units.Bytes) measured.PerDay { return measured.Over(b, units.Second) }

// workload draws the settings of a topic and its throughput.
func workload(t *rapid.T) (settings string, rate measured.PerDay) {
	pick := func(key string, values ...string) {
		if value := rapid.SampledFrom(values).Draw(t, key); value != "" {
			settings += " " + key + "=" + value
		}
	}
	pick("retention.ms", "", "10min", "1h", "6h", "1d", "3d", "14d")
	pick("segment.ms", "", "", "10min", "1h", "1d")
	pick("segment.bytes", "", "", "16MiB", "128MiB")
	pick("retention.bytes", "", "", "", "1GiB", "50GiB")
	pick("log.retention.check.interval.ms", "", "", "30s", "1h")
	pick("record.value", "", "100", "20000")
	pick("produce.daily", "", "", "", "20,100,180,100")
	if rapid.IntRange(0, 5).Draw(t, "tiered") == 0 {
		settings += " remote.storage.enable=true local.retention.ms=5min"
	}
	return settings, perSecond(units.Bytes(rapid.Int64Range(10, 99).Draw(t, "digits") << rapid.IntRange(0, 16).Draw(t, "scale")))
}

// The size of a random workload at a random time in its steady state implies a range that contains its throughput.
func TestTheTrueThroughputIsWithinTheRange(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		settings, rate := workload(t)
		s, err := core.NewScenario(input(t, settings+" horizon=60d produce="+rate.Rate().Text()))
		require.NoError(t, err)
		settled, _ := s.SteadyHorizon()
		at := units.Millis(rapid.Int64Range(int64(settled), int64(s.Horizon())).Draw(t, "at"))
		usage := core.Run(s).Timeline.At(at).Usage()
		size := usage.Log
		if rapid.Bool().Draw(t, "du") {
			size = usage.Allocated
		}

		got := explain(t, settings, size, 0)
		assert.LessOrEqual(t, got.Low, rate, "size %d", size)
		assert.GreaterOrEqual(t, got.High, rate, "size %d", size)
		assert.True(t, got.Low <= got.Rate && got.Rate <= got.High)
		if !rapid.Bool().Draw(t, "compare") || size < units.MiB { // du counts whole blocks
			return
		}
		assert.Equal(t, measured.Agrees, explain(t, settings, size, 0, rate).Agreement)
	})
}

// A slow log with a retention of seconds is explained with fewer retention checks than others.
func TestThePeakOfAPurgedLogHasItsThroughputWithinTheRange(t *testing.T) {
	testseed.CheckFew(t, 2, func(t *rapid.T) {
		settings := "retention.ms=" + rapid.SampledFrom([]string{"1s", "0", "10s"}).Draw(t, "retention")
		rate := perSecond(units.Bytes(rapid.Int64Range(10, 99).Draw(t, "digits") << rapid.IntRange(4, 14).Draw(t, "scale")))
		s, err := core.NewScenario(input(t, settings+" produce="+rate.Rate().Text()))
		require.NoError(t, err)
		peak := core.Run(s).Timeline.Peak().Allocated.Bytes
		got := explain(t, settings, peak, 0)
		assert.True(t, got.Low <= rate && rate <= got.High, "%d is not within %d to %d for size %d", rate, got.Low, got.High, peak)
	})
}

// The range also holds for a log that is still filling up, with the age of its oldest record.
func TestTheTrueThroughputIsWithinTheRangeOfAnAge(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		settings, rate := workload(t)
		settings, _, _ = strings.Cut(settings, " remote.")
		settings += " retention.ms=-1 retention.bytes=-1"
		age := units.Millis(rapid.Int64Range(int64(units.Hour), int64(3*units.Day)).Draw(t, "age"))
		s, err := core.NewScenario(input(t, settings+" horizon=3d produce="+rate.Rate().Text()))
		require.NoError(t, err)
		size := core.Run(s).Timeline.At(age).Usage().Log

		got := explain(t, settings, size, age)
		assert.Equal(t, measured.FromAge, got.Source)
		assert.LessOrEqual(t, got.Low, rate, "size %d", size)
		assert.GreaterOrEqual(t, got.High, rate, "size %d", size)
	})
}

// du counts whole blocks for each of thousands of small segments.
func TestSettingsExplainThePeakOfManySmallSegments(t *testing.T) {
	for _, settings := range []string{"retention.ms=14d segment.ms=10min", "retention.ms=3d segment.ms=1min", "retention.ms=1d segment.ms=10s"} {
		for _, rate := range []measured.PerDay{perSecond(2), perSecond(30), perSecond(900)} {
			s, err := core.NewScenario(input(t, settings+" produce="+rate.Rate().Text()))
			require.NoError(t, err)
			peak := core.Run(s).Timeline.Peak().Allocated.Bytes
			assert.LessOrEqual(t, explain(t, settings, peak, 0).Low, rate, settings)
			assert.Equal(t, measured.Agrees, explain(t, settings, peak, 0, rate).Agreement, settings)
			assert.Equal(t, measured.Larger, explain(t, settings, 3*peak, 0, rate).Agreement, settings)
		}
	}
}

// The log grows for a whole hour, although it would settle within minutes with frequent checks.
func TestSettingsExplainTheWaitForARareCheck(t *testing.T) {
	const settings = "retention.ms=14d segment.bytes=16MiB log.retention.check.interval.ms=1h record.value=20000 " +
		"remote.storage.enable=true local.retention.ms=5min"
	assert.Equal(t, measured.Agrees, explain(t, settings, 163_926_016, 0, perSecond(51*units.KiB)).Agreement)
}

func TestTheRangeIsAsNarrowAsTheSawTooth(t *testing.T) {
	large := explain(t, "retention.ms=7d", 180e9, 0)
	assert.InEpsilon(t, int64(180e9)/7, int64(large.Rate), 0.005)
	assert.Less(t, int64(large.High), int64(large.Low)*105/100)

	// A segment stays active for a week, so the log holds one to two weeks.
	small := explain(t, "retention.ms=7d", 140e6, 0)
	assert.InEpsilon(t, int64(10e6), int64(small.Low), 0.04)
	assert.InEpsilon(t, int64(20e6), int64(small.High), 0.04)
}

func TestASizeDoesNotAlwaysTell(t *testing.T) {
	for _, c := range []struct {
		settings string
		age      units.Millis
		source   measured.Source
		low      measured.PerDay
	}{
		{"retention.ms=7d retention.bytes=10GiB", 0, measured.AtLimit, measured.Over(9500*units.MiB, 7*units.Day)},
		{"retention.ms=-1 retention.bytes=10GiB", 0, measured.AtLimit, 0},
		{"retention.ms=-1 retention.bytes=1TiB", 0, measured.Unlimited, 0},
		{"retention.ms=-1", 0, measured.Unlimited, 0},
		{"cleanup.policy=compact", 0, measured.Compacted, 0},
		{"cleanup.policy=compact,delete", units.Day, measured.Compacted, measured.PerDay(10752 * units.MiB)},
	} {
		s := explain(t, c.settings, 10752*units.MiB, c.age)
		assert.False(t, s.Known(), c.settings)
		assert.Equal(t, c.source, s.Source, c.settings)
		assert.InDelta(t, int64(c.low), int64(s.Low), float64(c.low)/50, c.settings)
	}
}

func TestAnAgeThatRetentionCannotExplain(t *testing.T) {
	assert.Zero(t, explain(t, "retention.ms=1d", 100*units.MiB, 7*units.Day).MaxAge, "the segment stays active for a week")
	assert.InDelta(t, int64(units.Day), int64(explain(t, "retention.ms=1d", units.TiB, 7*units.Day).MaxAge), float64(units.Hour))

	tiered := explain(t, "retention.ms=30d remote.storage.enable=true local.retention.ms=1d", 100e9, 30*units.Day)
	assert.Zero(t, tiered.MaxAge)
	assert.InEpsilon(t, int64(100e9), int64(tiered.Rate), 0.02, "the size is local, and the oldest record is not")
}

func TestASizeIsComparedWithAThroughput(t *testing.T) {
	for size, want := range map[units.Bytes]measured.Agreement{20e9: measured.Smaller, 87e9: measured.Agrees, 260e9: measured.Larger} {
		s := explain(t, "retention.ms=1d", size, 0, perSecond(1e6))
		assert.Equal(t, want, s.Agreement, size)
		assert.Equal(t, min(size, 86_400e6), s.Retained)
	}
	assert.Empty(t, explain(t, "retention.ms=-1", 1e12, 0, perSecond(1e6)).Agreement)
	assert.Equal(t, measured.Larger, explain(t, "retention.ms=-1", 1e12, units.Day, perSecond(1e6)).Agreement)
}

func TestHighest(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		fixed, slope := rapid.Int64Range(0, 1<<30).Draw(t, "fixed"), rapid.Int64Range(1, 1000).Draw(t, "slope")
		step, limit := rapid.Int64Range(1, 1<<20).Draw(t, "step"), units.Bytes(rapid.Int64Range(1, 1<<40).Draw(t, "limit"))
		probes := 0
		usage := func(x int64) (units.Bytes, bool) {
			probes++
			return units.Bytes(fixed + x*slope/step*step), true
		}
		x, bounded := infer.Highest(rapid.Int64Range(1, 1<<30).Draw(t, "guess"), 1<<45, limit, usage)
		assert.True(t, bounded)
		assert.Less(t, probes, 100)
		if at, _ := usage(x); x > 0 {
			assert.LessOrEqual(t, at, limit)
		}
		above, _ := usage(x + x/500 + 1)
		assert.Greater(t, above, limit)
	})
}

func BenchmarkOneTopic(b *testing.B) {
	for b.Loop() {
		explain(b, "retention.ms=7d", 750e9, 0)
	}
}

// Every topic has its own retention time, so they share no simulation.
func BenchmarkThousandTopics(b *testing.B) {
	for b.Loop() {
		var cache infer.Cache
		for i := range 1000 {
			sizes := slices.Repeat([]units.Bytes{units.Bytes(i+1) * 100 * units.MiB}, 12)
			for n := range sizes {
				sizes[n] += units.Bytes(n) * 7 * units.MiB
			}
			cache.Explain(infer.Topic{Input: input(b, fmt.Sprintf("retention.ms=%dh", 24+i)), Sizes: sizes, Replicas: 3})
		}
	}
}

func TestALocalSizeLimitSaysNothingAboutTheOldestRecord(t *testing.T) {
	for _, retention := range []string{"retention.ms=30d", "retention.ms=-1"} {
		s := explain(t, retention+" remote.storage.enable=true local.retention.bytes=100GB", 100e9, 30*units.Day)
		assert.Equal(t, measured.AtLimit, s.Source, retention)
		assert.False(t, s.Known(), retention)
	}
	s := explain(t, "retention.ms=30d remote.storage.enable=true retention.bytes=100GB", 100e9, 10*units.Day)
	assert.InEpsilon(t, int64(10e9), int64(s.Rate), 0.02, "remote storage has the same records")
}
