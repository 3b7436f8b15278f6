package cluster

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

var sampledKinds = []string{
	`"cleanup.policy":"compact","record.keys":"10000"`,
	`"cleanup.policy":"compact","record.keys":"300000","produce.daily":"50,100,150,100"`,
	`"remote.storage.enable":"true","local.retention.ms":"6h","retention.ms":"30d"`,
	`"remote.storage.enable":"true","local.retention.ms":"1d","retention.ms":"-1","produce.daily":"50,100,150,100"`,
	`"retention.ms":"1d","retention.bytes":"100GB"`,
	`"retention.ms":"1h"`,
	`"cleanup.policy":"compact,delete","record.keys":"10000"`,
	`"cleanup.policy":"compact,delete","record.keys":"10000","retention.bytes":"100MB"`,
	`"cleanup.policy":"compact,delete","record.keys":"10000","retention.ms":"1min"`,
	`"retention.ms":"3d","log.retention.check.interval.ms":"1min","produce.daily":"50,100,150,100"`,
}

// sampledClass returns the runner of a growing topic, and reports whether its ends were enough.
func sampledClass(t require.TestingT, rate, growth int, settings string) (r *runner, sampled bool) {
	d, err := Decode([]byte(describe(fmt.Sprintf(
		`{"name":"t","produce":"%dkB/s","settings":{"segment.bytes":"256MiB","produce.growth":"%d%%",%s}}`, rate, growth, settings), "")))
	require.NoError(t, err)
	d.Horizon = 180 * units.Day
	r = newRunner(d, nil)
	r.noBrokers = true
	require.NoError(t, r.check())
	return r, r.simulateSampled(&r.classes[0], &surveyor{})
}

// assertNearFullSeries compares a sampled log with its full simulation.
func assertNearFullSeries(t require.TestingT, r *runner) {
	c := &r.classes[0]
	timeline := sim.Survey(c.scenario.Plan(), nil)
	_, high := r.axis().Series(timeline, true)
	peak := timeline.Peak().Allocated.Bytes
	assert.LessOrEqual(t, peak, c.load.Bytes+c.margin)
	assert.LessOrEqual(t, c.load.Bytes+c.margin, peak+peak/200)
	assert.InDelta(t, int64(timeline.Peak().Remote.Bytes), int64(c.remote), float64(c.remote)/500)
	var highest, step units.Bytes
	if log := c.scenario.Log(); log.Compact { // its peak rises by a whole segment once another rolls during a cleaning
		step = log.SegmentBytes
	}
	for i, size := range high {
		if highest = max(highest, size); i%100 == 99 && i < 900 {
			assert.InDelta(t, int64(highest), int64(c.high[i]), float64(highest*3/100+step), "interval %d", i)
		}
	}
}

func TestTheEndsOfAGrowingLogHaveItsPeak(t *testing.T) {
	t.Parallel()
	for _, kind := range sampledKinds {
		rate := 777
		if kind == sampledKinds[1] {
			rate = 2777 // see TestARarelyCleanedLogWithAPatternIsNotSampled
		}
		r, sampled := sampledClass(t, rate, 8, kind)
		if assert.True(t, sampled, kind) {
			assertNearFullSeries(t, r)
		}
	}
	r, _ := sampledClass(t, 5000, 4, sampledKinds[1]) // its peak has such a step
	assertNearFullSeries(t, r)
	r, _ = sampledClass(t, 631, 13, sampledKinds[4]) // its indexes are largest two weeks before the end
	assertNearFullSeries(t, r)
	testseed.CheckFew(t, 3, func(t *rapid.T) {
		kind := rapid.SampledFrom(sampledKinds).Draw(t, "kind")
		if r, sampled := sampledClass(t, rapid.IntRange(200, 5000).Draw(t, "kB/s"), rapid.IntRange(1, 15).Draw(t, "growth"), kind); sampled {
			assertNearFullSeries(t, r)
		}
	})
}

func TestTheEndsOfALogWithFewKeysHaveItsPeak(t *testing.T) {
	t.Parallel()
	testseed.CheckFew(t, 3, func(t *rapid.T) {
		one := func(values ...string) string { return rapid.SampledFrom(values).Draw(t, "setting") }
		kind := fmt.Sprintf(`"cleanup.policy":%q,"record.keys":%q,"retention.ms":%q,"produce.daily":%q`,
			one("compact", "compact,delete"), one("1000", "10000", "25000"), one("1d", "7d"), one("100,100", "50,100,150,100", "20,20,140,180,160,80"))
		r, sampled := sampledClass(t, rapid.IntRange(200, 600).Draw(t, "kB/s"), rapid.IntRange(1, 15).Draw(t, "growth"), kind)
		require.True(t, sampled, kind)
		assertNearFullSeries(t, r)
	})
}

// The samples of these logs are 0.28 % below, and 0.25 and 0.18 % above their peaks.
func TestARarelyCleanedLogWithAPatternIsNotSampled(t *testing.T) {
	t.Parallel()
	for rate, growth := range map[int]int{205: 11, 837: 7, 1205: 5} {
		_, sampled := sampledClass(t, rate, growth, sampledKinds[1])
		assert.False(t, sampled, rate)
	}
}

func TestALogThatMayPeakEarlierIsNotSampled(t *testing.T) {
	t.Parallel()
	for _, settings := range []string{
		`"cleanup.policy":"compact","record.keys":"100000","segment.ms":"2min"`,
		`"cleanup.policy":"compact,delete","record.keys":"20000000","retention.ms":"4h"`,
		`"cleanup.policy":"compact,delete","record.keys":"1000000","retention.bytes":"1GB"`,
		`"remote.storage.enable":"true","local.retention.ms":"6h","retention.ms":"30d","remote.upload.rate":"1MB/s"`,
		`"retention.ms":"1h","produce.stop":"90d"`,
		`"retention.ms":"60d"`,
	} {
		_, sampled := sampledClass(t, 777, 8, settings)
		assert.False(t, sampled, settings)
	}
	_, sampled := sampledClass(t, 777, -8, sampledKinds[0])
	assert.False(t, sampled, "a falling throughput")
}

func TestASearchReusesTheLogOfAnAnswerUnlessItSamplesIt(t *testing.T) {
	for retention, reuses := range map[string]bool{"100d": true, "6h": false} {
		memo.ClearAll()
		topic := fmt.Sprintf(`{"name":"t","produce":"5MB/s","settings":{"retention.ms":%q,"produce.growth":"4%%"}}`, retention)
		d, err := Decode([]byte(describe(topic, "")))
		require.NoError(t, err)
		d.Horizon = 365 * units.Day
		answer := newRunner(d, nil)
		require.NoError(t, answer.check())
		answer.simulateAll()
		search := simulatedTopics(t, d.Horizon, topic)
		assert.Equal(t, reuses, &answer.classes[0].high[0] == &search.classes[0].high[0], retention)
	}
}
