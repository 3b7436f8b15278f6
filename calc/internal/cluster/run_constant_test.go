package cluster

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// constantTopic draws a topic of a description: plain, limited by size, tiered or compacted.
func constantTopic(t *rapid.T, name string) string {
	var settings []string
	set := func(key string, values ...string) {
		if value := rapid.SampledFrom(values).Draw(t, key); value != "" {
			settings = append(settings, fmt.Sprintf("%q:%q", key, value))
		}
	}
	switch rapid.IntRange(0, 3).Draw(t, "kind") {
	case 0:
		set("retention.ms", "1h", "6h", "1d", "7d", "90d")
	case 1:
		set("retention.ms", "-1", "3d")
		set("retention.bytes", "100MB", "1GiB", "20GB")
	case 2:
		set("remote.storage.enable", "true")
		set("local.retention.ms", "1d", "1h", "1s")
		set("retention.ms", "30d", "3d", "-1")
		set("retention.bytes", "", "1TB")
	case 3:
		set("cleanup.policy", "compact")
		set("record.keys", "1000", "100000", "2000000")
		set("record.keys.distribution", "", "zipf")
		set("min.compaction.lag.ms", "", "6h")
	}
	set("segment.bytes", "", "256MiB")
	set("segment.ms", "", "1d", "1h")
	set("produce.daily", "", "", "50,100,150,100", "300,20,80")
	set("disk.sparse.files", "", "false")
	partitions := rapid.IntRange(1, 12).Draw(t, "partitions")
	rate := partitions * rapid.IntRange(100, 999).Draw(t, "rate") * rapid.SampledFrom([]int{2000, 200, 20, 2}).Draw(t, "scale")
	return fmt.Sprintf(`{"name":%q,"partitions":%d,"produce":"%dB/s","settings":{%s}}`, name, partitions, rate, strings.Join(settings, ","))
}

func simulatedTopics(t require.TestingT, horizon units.Millis, topics ...string) *runner {
	d, err := Decode([]byte(describe(strings.Join(topics, ","), "")))
	require.NoError(t, err)
	d.Horizon = horizon
	r := newRunner(d, nil)
	r.noBrokers = true
	require.NoError(t, r.check())
	r.simulateAll()
	return r
}

// assertNearFullSimulation compares the peaks of all logs, and of the fullest log directory, with simulations to the horizon.
func assertNearFullSimulation(t require.TestingT, r *runner) {
	near := func(full, short units.Bytes, what string) {
		assert.GreaterOrEqual(t, short, full-full/1000, what)
		assert.LessOrEqual(t, short, full+full/100, what)
	}
	short, full := r.sizes(), r.sizes()
	for i, c := range r.classes {
		s, err := scenarioFor(c.input, r.horizon)
		require.NoError(t, err)
		timeline := sim.Survey(s.Plan(), nil)
		_, high := r.axis().Series(timeline, s.SparseFiles())
		full.Profiles[i] = usage.NewProfile(high)
		full.Profiles[i].Cleaning = r.axis().CleaningOf(timeline, high, s.SparseFiles(), s.Log(), 1)
		near(full.Profiles[i].Peak, c.load.Bytes, c.key.config+c.key.own)
		near(timeline.Peak().Remote.Bytes, c.remote, "remote storage of "+c.key.config+c.key.own)
	}
	fullest := func(w *usage.Workload) units.Bytes {
		dir, err := usage.Evaluate(w, usage.NewPlacement(r.cluster, w.Topics)).Fullest(usage.LogDir, usage.NoFailure)
		require.NoError(t, err)
		return dir.Peak
	}
	near(fullest(full), fullest(short), "the fullest log directory")
}

// busyTopic has so many events that the logs beside it stop early.
const busyTopic = `{"name":"busy","produce":"3MB/s","settings":{"retention.ms":"10min","segment.bytes":"128MiB"}}`

func TestConstantLogsStopNearTheirFullPeak(t *testing.T) {
	t.Parallel()
	testseed.CheckFew(t, 10, func(t *rapid.T) {
		topics := []string{busyTopic}
		for i := range rapid.IntRange(1, 5).Draw(t, "topics") {
			topics = append(topics, constantTopic(t, fmt.Sprint("t", i)))
		}
		r := simulatedTopics(t, rapid.SampledFrom([]units.Millis{30 * units.Day, 120 * units.Day}).Draw(t, "horizon"), topics...)
		assert.Less(t, len(r.classes[0].high), r.axis().Len()/2, "it stops early")
		assertNearFullSimulation(t, r)
	})
}

func TestALogWhoseRollsDriftAgainstTheChecksIsNotFlattened(t *testing.T) {
	t.Parallel()
	assertNearFullSimulation(t, simulatedTopics(t, 30*units.Day, busyTopic,
		`{"name":"t0","partitions":6,"produce":"32520B/s","settings":{"retention.ms":"6h","segment.bytes":"256MiB","segment.ms":"1d"}}`,
		`{"name":"t1","partitions":11,"produce":"22440B/s","settings":{"retention.ms":"7d","disk.sparse.files":"false"}}`,
		`{"name":"t2","partitions":9,"produce":"10836000B/s","settings":{"retention.ms":"-1","retention.bytes":"100MB","segment.ms":"1h"}}`,
		`{"name":"t3","partitions":2,"produce":"404B/s","settings":{"retention.ms":"3d","retention.bytes":"20GB","disk.sparse.files":"false"}}`,
		`{"name":"t4","partitions":9,"produce":"183600B/s","settings":{"retention.ms":"-1","retention.bytes":"1GiB","segment.bytes":"256MiB",
			"segment.ms":"1d","produce.daily":"300,20,80","disk.sparse.files":"false"}}`))
}

func TestSomeLogsPeakLate(t *testing.T) {
	t.Parallel()
	const large = `{"name":"large","partitions":12,"produce":"20MB/s"}`
	for _, late := range []string{
		`{"name":"daily","partitions":4,"produce":"968000B/s","settings":{"cleanup.policy":"compact","record.keys":"100000",
			"segment.ms":"1d","produce.daily":"300,20,80","disk.sparse.files":"false"}}`,
		`{"name":"rolls-in-step-with-the-cleaner","partitions":8,"produce":"1348800B/s","settings":{"cleanup.policy":"compact",
			"record.keys":"1000","record.keys.distribution":"zipf","segment.bytes":"256MiB","disk.sparse.files":"false"}}`,
		`{"name":"varying-segment-count","partitions":9,"produce":"15426B/s","settings":{"retention.ms":"3d","retention.bytes":"100MB",
			"segment.bytes":"256MiB","segment.ms":"1h","produce.daily":"300,20,80"}}`,
	} {
		for _, horizon := range []units.Millis{30 * units.Day, 120 * units.Day} {
			assertNearFullSimulation(t, simulatedTopics(t, horizon, busyTopic, large, late))
		}
	}
}

// Its batches come close to their worst case on the third day. They do so again in the fourth week, with 2 MB more of indexes.
func TestALogAtItsSizeLimitPeaksLateWithDenserIndexes(t *testing.T) {
	t.Parallel()
	for _, horizon := range []units.Millis{30 * units.Day, 120 * units.Day} {
		assertNearFullSimulation(t, simulatedTopics(t, horizon, busyTopic, `{"name":"large","partitions":12,"produce":"20MB/s"}`,
			`{"name":"limited","partitions":4,"produce":"824000B/s","settings":{"retention.ms":"3d","retention.bytes":"1GiB",
			"segment.bytes":"256MiB","segment.ms":"1h","produce.daily":"50,100,150,100","disk.sparse.files":"false"}}`))
	}
}

func TestBusyCompactedLogsStopNearTheirFullPeak(t *testing.T) {
	t.Parallel()
	testseed.CheckFew(t, 4, func(t *rapid.T) {
		segment := rapid.SampledFrom([]int{128, 256, 1024}).Draw(t, "MiB per segment")
		rolls := rapid.IntRange(2_000, 74_000).Draw(t, "milliseconds per segment")
		topic := fmt.Sprintf(`{"name":"t","produce":"%dB/s","settings":{"cleanup.policy":"compact","record.keys":"%d","segment.bytes":"%dMiB"}}`,
			segment<<20*1000/rolls, rapid.SampledFrom([]int{1000, 100_000}).Draw(t, "keys"), segment)
		r := simulatedTopics(t, 20_000*units.Millis(rolls), busyTopic, topic)
		require.NotZero(t, r.classes[1].sawtooth.busySegment)
		assertNearFullSimulation(t, r)
	})
}

func TestCompactedLogsWithRetentionStopNearTheirFullPeak(t *testing.T) {
	t.Parallel()
	testseed.CheckFew(t, 2, func(t *rapid.T) {
		one := func(values ...string) string { return rapid.SampledFrom(values).Draw(t, "value") }
		topic := fmt.Sprintf(`{"name":"t","produce":"%dkB/s","settings":{"cleanup.policy":"compact,delete","record.keys":%q,
			"record.keys.distribution":%q,"retention.ms":%q,"retention.bytes":%q,"segment.bytes":%q}}`,
			8000-rapid.IntRange(0, 7900).Draw(t, "rate"), one("1000000", "100000", "5000000", "1000", "20000000"), one("uniform", "zipf"),
			one("1d", "4h", "7d", "1h", "-1"), one("-1", "50GB", "5GB"), one("1GiB", "256MiB"))
		assertNearFullSimulation(t, simulatedTopics(t, 120*units.Day, topic))
	})
}

func TestACompactedLogStopsEarlyUnlessRetentionLimitsIt(t *testing.T) {
	t.Parallel()
	for keys, stops := range map[int]bool{100_000: true, 20_000_000: false} {
		r := simulatedTopics(t, 365*units.Day, fmt.Sprintf(`{"name":"t","partitions":6,"produce":"20MB/s",
			"settings":{"cleanup.policy":"compact,delete","retention.ms":"4h","record.keys":"%d"}}`, keys))
		assert.Equal(t, stops, r.classes[0].stops, keys)
		assertNearFullSimulation(t, r)
	}
}

// It writes its size limit in two hours, but never reaches it, and has all keys only after half a day.
func TestASizeLimitThatIsNeverReachedDoesNotEndACompactedLogSooner(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	assertNearFullSimulation(t, simulatedTopics(t, 120*units.Day, busyTopic, `{"name":"t","produce":"6995kB/s","settings":{"segment.bytes":"256MiB",
		"cleanup.policy":"compact,delete","record.keys":"5000000","record.keys.distribution":"zipf","retention.bytes":"50GB"}}`))
}

func TestALogWhoseKeysExceedTheDedupeBufferPeaksLate(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for _, policy := range []string{"compact", "compact,delete"} {
		assertNearFullSimulation(t, simulatedTopics(t, 120*units.Day, busyTopic,
			fmt.Sprintf(`{"name":"t","produce":"7897kB/s","settings":{"cleanup.policy":%q,"record.keys":"20000000"}}`, policy)))
	}
}

func TestABusyCompactedLogStopsEarly(t *testing.T) {
	t.Parallel()
	r := simulatedTopics(t, 30*units.Day, `{"name":"t","produce":"47MB/s","settings":{"cleanup.policy":"compact","record.keys":"100000"}}`)
	assert.Less(t, len(r.classes[0].high), r.axis().Len()/10)
}

func TestALogThatAwaitsItsUploadsPeaksLate(t *testing.T) {
	t.Parallel()
	for _, local := range []string{`"local.retention.ms":"1s"`, `"local.retention.bytes":"1MB"`} {
		tiered := `{"name":"tiered","partitions":12,"produce":"7536000B/s","settings":{"remote.storage.enable":"true",
			"retention.ms":"-1","segment.bytes":"256MiB",` + local + `}}`
		assertNearFullSimulation(t, simulatedTopics(t, 120*units.Day, busyTopic, tiered))
	}
}

func TestALongRetentionDoesNotFlattenQuietTopics(t *testing.T) {
	t.Parallel()
	topics := []string{busyTopic, `{"name":"year","produce":"1B/s","settings":{"retention.ms":"365d"}}`}
	for i := range 20 {
		topics = append(topics, fmt.Sprintf(`{"name":"t%d","partitions":6,"produce":"%dkB/s","settings":{"retention.ms":"1d"}}`, i, 12+3*i))
	}
	assertNearFullSimulation(t, simulatedTopics(t, 0, topics...))
}

func TestAnEditSimulatesOnlyItsTopic(t *testing.T) {
	memo.ClearAll()
	before := simulatedTopics(t, 0, busyTopic, `{"name":"t","produce":"1MB/s"}`)
	after := simulatedTopics(t, 0, busyTopic, `{"name":"t","produce":"2MB/s"}`)
	assert.Same(t, &before.classes[0].high[0], &after.classes[0].high[0])
	assert.InEpsilon(t, 2*int64(slices.Max(before.classes[1].high)), int64(slices.Max(after.classes[1].high)), 0.01)
}
