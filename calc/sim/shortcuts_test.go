package sim

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// busyPlan draws uniform runs into a log with remote storage, or with a cleaner.
func busyPlan(t *rapid.T, compacted bool) Plan {
	number := func(label string, low, high int64) int64 { return rapid.Int64Range(low, high).Draw(t, label) }
	p := Plan{Log: uniformLog(t), Broker: DefaultBrokerConfig(), Version: V4_3, Epoch: 1_700_000_000_000, Until: 6000}
	p.Broker.InitialTaskDelay, p.Broker.RetentionCheckInterval = 50, Millis(number("check", 1, 400))
	batch := rapid.SampledFrom([]Bytes{100, 5000}).Draw(t, "batch")
	p.Log.SegmentBytes *= batch / 100
	p.Log.RetentionBytes = max(p.Log.RetentionBytes*(batch/100), -1)
	var steps StepList
	for at := Millis(0); at < p.Until; at += 2000 {
		num, den := number("num", 1, 30), number("den", 1, 3)
		steps = append(steps, Step{At: at, Do: Append{
			Count: number("lasts", 1000, 2000) * den / num, IntervalNum: num, IntervalDen: den, Batch: batch, Records: 2, Batches: 1, Producers: 2, Offset: -1,
		}})
	}
	p.Steps = &steps
	if compacted {
		p.Log.Compact, p.Log.Delete, p.Log.MinCompactionLagMs = true, oneIn(t, "delete", 2), Millis(max(0, number("lag", -300, 300)))
		keys := &KeyModel{Distribution: KeyDistribution(number("distribution", 0, 3)), Keys: number("keys", 1, 300), ZipfExponent: WholeRatio}
		p.Cleaner = &CleanerConfig{Backoff: Millis(number("backoff", 1, 200)), MapKeys: number("map", 50, 1000), Keys: keys}
		return p
	}
	p.Log.RemoteStorage, p.Log.LocalRetentionMs = true, min(p.Log.RetentionMs, Millis(number("local", 0, 1000)))
	p.Remote = &RemoteConfig{
		TaskInterval: Millis(number("task", 1, 200)), UploadLatency: Millis(number("upload", 0, 50)), DeleteLatency: Millis(number("deletion", 0, 20)),
		CopyQuota: math.MaxInt64,
	}
	return p
}

func TestHurryingChangesNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		p := busyPlan(t, oneIn(t, "compacted", 2))
		plain := runner{t: &Timeline{plan: p}, sim: NewSimulation(p), stepByStep: true}
		plain.run()
		for _, got := range []*Timeline{RunPlan(p, Regular{}, nil), Survey(p, nil)} {
			require.Equal(t, plain.t.envelope, got.envelope)
			require.Equal(t, plain.t.Counts(), got.Counts())
			require.Equal(t, plain.t.Ages(), got.Ages())
			require.Equal(t, plain.t.AtPeak(), got.AtPeak())
			require.Equal(t, plain.t.cleaner, got.cleaner)
			require.Equal(t, plain.t.Peak(), got.Peak())
			require.Equal(t, plain.sim.Directory(), got.At(p.Until).Directory())
		}
	})
}

func TestRememberedCleaningsChangeNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		p := busyPlan(t, true)
		remembering, forgetting := NewSimulation(p), NewSimulation(p)
		for _, ok := remembering.Next(); ok; _, ok = remembering.Next() {
			e := forgetting.log.cleaner.expected
			e.survivors, e.oldest = recent[survivors]{}, recent[int64]{}
			remembering.Step()
			forgetting.Step()
		}
		require.Equal(t, forgetting.log.segments.all(), remembering.log.segments.all())
		require.Equal(t, forgetting.log.cleaner.expected.spans, remembering.log.cleaner.expected.spans)
	})
}

func TestASimulationStopsWithinABucket(t *testing.T) {
	p := tenMiB(100_000 * Day) // the first bucket has 80,000 cleanings
	p.Log.Compact, p.Cleaner = true, &CleanerConfig{Backoff: Second, MapKeys: 1000, Keys: &KeyModel{Keys: 100}}
	calls := 0
	alive := func() bool { calls++; return calls%3 != 0 }
	surveyed, ok := SurveyWhile(p, nil, 0, nil, alive)
	assert.False(t, ok)
	assert.Less(t, surveyed.Counts().Events, int64(3*pollWork))
	assert.Less(t, RunPlan(p, Regular{}, func(Millis) bool { return alive() }).Counts().Events, int64(3*pollWork))
}
