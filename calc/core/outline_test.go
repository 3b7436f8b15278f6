package core_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// scenarioOfSettings reads settings that are separated by spaces. The last may be steps, which has spaces itself.
func scenarioOfSettings(t require.TestingT, settings string) core.Scenario {
	var in core.Input
	settings, steps, hasSteps := strings.Cut(settings, " steps=")
	if hasSteps {
		require.NoError(t, in.Set("steps", steps))
	}
	for pair := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(pair, "=")
		require.NoError(t, in.Set(key, value))
	}
	s, err := core.NewScenario(in)
	require.NoError(t, err, settings)
	return s
}

// compareOutline compares the outline of a log with its simulation, and reports whether there was an outline.
func compareOutline(t require.TestingT, settings string) (outlined bool) {
	return compareOutlineOf(t, scenarioOfSettings(t, settings).Plan(), settings)
}

// compareOutlineOf is [compareOutline] for the plan of those settings.
func compareOutlineOf(t require.TestingT, plan sim.Plan, settings string) (outlined bool) {
	plan.AllowOutline = false
	full, short := sim.Survey(plan, nil), sim.Survey(usage.Outlined(plan), nil)
	near := func(want, got units.Bytes, what string) {
		if max(want-got, got-want) > want/1000 {
			require.Equal(t, want, got, "%s of %s", what, settings)
		}
	}
	require.Equal(t, full.Peak().Log.Bytes, short.Peak().Log.Bytes, settings)
	require.Equal(t, full.Counts().OpenFiles, short.Counts().OpenFiles, settings)
	require.Equal(t, full.Counts().MemoryMaps, short.Counts().MemoryMaps, settings)
	require.Len(t, short.Envelope(), len(full.Envelope()), settings)
	near(full.Peak().Allocated.Bytes, short.Peak().Allocated.Bytes, "the peak")
	near(full.Peak().Apparent.Bytes, short.Peak().Apparent.Bytes, "the apparent peak")
	require.Equal(t, full.Peak().Remote, short.Peak().Remote, settings)
	for i, want := range full.Envelope() { // the dates of a plan come from these intervals
		got := &short.Envelope()[i]
		require.Equal(t, want.Remote, got.Remote, "interval %d of %s", i, settings)
		near(want.Allocated.Low, got.Allocated.Low, "a minimum")
		near(want.Allocated.High, got.Allocated.High, "a maximum")
		near(want.Apparent.Low, got.Apparent.Low, "an apparent minimum")
		near(want.Apparent.High, got.Apparent.High, "an apparent maximum")
	}
	return short.Counts().Events < full.Counts().Events // an outline has no events
}

func TestAnOutlineFollowsTheSimulation(t *testing.T) {
	testseed.CheckTimes(t, 200, func(t *rapid.T) {
		one := func(values ...string) string { return " " + rapid.SampledFrom(values).Draw(t, "setting") }
		settings := fmt.Sprintf("produce=%d%s horizon=%dh", 999-rapid.IntRange(0, 998).Draw(t, "rate"),
			strings.TrimSpace(one("0kB/s", "kB/s", "00kB/s", "B/s", "/s", "/h")), 500-rapid.IntRange(0, 499).Draw(t, "horizon"))
		settings += one("produce.growth=8%", "", "produce.growth=40%", "produce.growth=-20%")
		settings += one("", "produce.daily=40,160,130,70", "produce.daily=0,200", "produce.weekly=120,120,120,120,120,50,0")
		settings += one("retention.ms=1d", "retention.ms=7d", "retention.ms=12h", "retention.ms=1min", "retention.ms=-1")
		settings += one("", "", "retention.bytes=20GB", "retention.bytes=100MB", "retention.bytes=1", "retention.bytes=0")
		settings += one("", "segment.bytes=256MiB", "segment.ms=1h", "segment.index.bytes=2MiB", "index.interval.bytes=100000")
		settings += one("", "record.value=100", "record.value=4200", "batch.size=1000000 linger.ms=500", "producers=300")
		settings += one("", "log.retention.check.interval.ms=1min", "log.retention.check.interval.ms=1h", "file.delete.delay.ms=2h")
		settings += one("", "", "backlog=20GB backlog.age=2d backlog.rate=1TiB/s", "backlog=20GB", "timestamp.shift=-10h", "produce.stop=3d",
			"produce.start=2d", "kafka.version=2.8")
		compareOutline(t, settings)
	})
}

func TestAnOutlineFollowsChecksThatDeleteManySegments(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	one := func(values ...string) string { return " " + values[random.IntN(len(values))] }
	for range testsize.Pick(60, 300) {
		settings := fmt.Sprintf("produce=%dkB/s segment.bytes=%dMiB horizon=12h", 200+random.IntN(20_000), 4+random.IntN(60))
		byTime, bySize := fmt.Sprintf("retention.ms=%ds", 600+random.IntN(7200)), fmt.Sprintf("retention.bytes=%dMB", 1+random.IntN(5000))
		settings += one(byTime, bySize, byTime+" "+bySize) + one("produce.growth=40%", "produce.daily=40,160,130,70,20,180")
		settings += one("", "log.retention.check.interval.ms=1h", "file.delete.delay.ms=20min") + one("", "timestamp.shift=-5min", "record.value=100")
		settings += one("", "", "backlog=3GB backlog.age=3h backlog.rate=1TiB/s", "steps=5h retention.ms=10min", "steps=5h retention.bytes=50MB")
		assert.True(t, compareOutline(t, settings), settings)
	}
}

func TestAnOutlineFollowsChangesOfTheRetention(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	one := func(values ...string) string { return " " + values[random.IntN(len(values))] }
	limits := func() string {
		return one("retention.ms=1d", "retention.ms=3d", "retention.ms=5h", "retention.ms=10min", "retention.ms=-1") +
			one("", "", "retention.bytes=-1", "retention.bytes=3GB", "retention.bytes=100MB")
	}
	draws, outlined := testsize.Pick(300, 1000), 0
	for range draws {
		today := fmt.Sprintf("produce=%d%s horizon=12d", 1+random.IntN(999), strings.TrimSpace(one("kB/s", "kB/s", "0B/s", "/h")))
		today += limits() + one("", "segment.bytes=64MiB", "segment.ms=1h") + one("", "", "produce.daily=0,200", "produce.growth=40%", "timestamp.shift=-2h")
		today += one("", "file.delete.delay.ms=2h", "log.retention.check.interval.ms=1h")

		var steps []string
		var at units.Millis
		for range 1 + random.IntN(4) {
			at += units.Millis(random.IntN(90)) * units.Hour
			late := []units.Millis{0, 29_999, 30_000, 30_000, 30_001}[random.IntN(5)] // a retention check is 30 s after the hour
			change := limits()
			if random.IntN(10) == 0 {
				change += one("retention.bytes=0", "segment.ms=3h")
			}
			steps = append(steps, fmt.Sprintf("%dms%s", int64(at+late), change))
		}
		settings := today + " steps=" + strings.Join(steps, "; ")
		plan := scenarioOfSettings(t, settings).Plan()
		if random.IntN(2) == 0 {
			plan, settings = usage.PastOf(scenarioOfSettings(t, today).Plan()).After(4*units.Day).Continue(plan), "4 days, and then "+settings
		}
		if compareOutlineOf(t, plan, settings) {
			outlined++
		}
	}
	assert.Greater(t, outlined, draws/3)
}

func TestATieredOutlineFollowsTheSimulation(t *testing.T) {
	testseed.CheckTimes(t, 200, func(t *rapid.T) {
		one := func(values ...string) string { return " " + rapid.SampledFrom(values).Draw(t, "setting") }
		settings := fmt.Sprintf("remote.storage.enable=true produce=%d%s horizon=%dh", 999-rapid.IntRange(0, 998).Draw(t, "rate"),
			strings.TrimSpace(one("0kB/s", "kB/s", "B/s", "/s", "/h")), 300-rapid.IntRange(0, 299).Draw(t, "horizon"))
		settings += one("produce.growth=8%", "", "produce.growth=40%", "produce.growth=-20%")
		settings += one("", "produce.daily=40,160,130,70", "produce.daily=0,200", "produce.weekly=120,120,120,120,120,50,0")
		settings += one("retention.ms=1d", "retention.ms=7d", "retention.ms=-1")
		settings += one("local.retention.ms=6h", "local.retention.ms=1d", "local.retention.ms=15min", "local.retention.ms=1min", "")
		settings += one("", "", "local.retention.bytes=20GB", "local.retention.bytes=100MB")
		settings += one("", "", "remote.upload.rate=10MB/s", "remote.upload.rate=1MB/s", "remote.upload.latency=20s", "remote.delete.latency=90s",
			"remote.log.manager.task.interval.ms=10min", "remote.upload.latency=0 remote.delete.latency=0")
		settings += one("", "segment.bytes=64MiB", "segment.ms=1h", "segment.ms=1d", "segment.index.bytes=2MiB")
		settings += one("", "record.value=100", "record.value=4200", "batch.size=1000000 linger.ms=500", "producers=300")
		settings += one("", "log.retention.check.interval.ms=1min", "log.retention.check.interval.ms=1h", "file.delete.delay.ms=2h")
		settings += one("", "", "backlog=20GB backlog.age=2d backlog.rate=1TiB/s", "backlog=2GB backlog.rate=1TiB/s", "timestamp.shift=-10h",
			"produce.stop=3d", "produce.start=2d", "kafka.version=3.6")
		compareOutline(t, settings)
	})
}

func TestWhichLogsAreOutlined(t *testing.T) {
	const plain = "produce=2MB/s retention.ms=3d produce.growth=4% horizon=20d "
	for _, other := range []string{
		"", "log.retention.check.interval.ms=1min", "log.retention.check.interval.ms=10s", "retention.bytes=100GB", "retention.ms=-1",
		"backlog=200GB backlog.age=5d backlog.rate=1TiB/s", "producers=50", "produce.daily=0,200",
		"remote.storage.enable=true", "remote.storage.enable=true local.retention.ms=6h",
		"steps=2d retention.ms=1d; 6d retention.ms=3d", "steps=4d retention.bytes=50GB; 9d retention.bytes=-1 retention.ms=7d",
	} {
		assert.True(t, compareOutline(t, plain+other), other)
	}
	for _, other := range []string{
		"produce.stop=10d", "produce.daily=0,200 retention.ms=1h", "timestamp.shift=-4d", "retention.bytes=0",
		"remote.storage.enable=true local.retention.ms=10s", "remote.storage.enable=true remote.upload.rate=1MB/s",
		"remote.storage.enable=true retention.bytes=100GB", "remote.storage.enable=true remote.log.manager.copy.max.bytes.per.second=10MB",
		"cleanup.policy=compact,delete record.keys=1000", "preallocate=true",
		"steps=2d retention.bytes=0", "steps=2d retention.ms=1d segment.ms=1h", "produce.daily=0,200 steps=2d retention.ms=1h; 3d retention.ms=3d",
		"remote.storage.enable=true steps=2d retention.ms=1d",
	} {
		assert.False(t, compareOutline(t, plain+other), other)
	}
}
