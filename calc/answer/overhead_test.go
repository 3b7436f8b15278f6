package answer_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/units"
)

// plansWithMargins cover the ways in which a topic is sized.
var plansWithMargins = []string{
	"throughput=5MB/s retention=1d", "retention.bytes=20GB", "topic.size=900GB retention=2d",
	"throughput=1MB/s cleanup.policy=compact total.keys=1M", "throughput=200GB/d peak=3x peak.hours=4 retention=30h",
	"throughput=1MB/s retention=1d growth=5%/month horizon=90d", "throughput=2MB/s retention=1d skew=zipf",
}

func fullestWith(t require.TestingT, q answer.Question, settings string) answer.LogDir {
	s := answer.Load(answer.Input{Settings: decisionSettings("partitions=6 rf=3 brokers=3 " + settings)})
	a, err := answer.Ask(context.Background(), s, q)
	require.NoError(t, err, settings)
	return *a.Fullest
}

func TestAHigherMarginNeverNeedsLessDisk(t *testing.T) {
	t.Parallel()
	testseed.CheckFew(t, 15, func(t *rapid.T) {
		plan := rapid.SampledFrom(plansWithMargins).Draw(t, "plan")
		disk := func(format string, shares ...any) units.Bytes {
			return fullestWith(t, answer.Size{Seeds: 1, AnswerOnly: true}, plan+" "+fmt.Sprintf(format, shares...)).Size
		}
		overhead, headroom := rapid.IntRange(0, 80).Draw(t, "overhead"), rapid.IntRange(0, 50).Draw(t, "headroom")
		more := rapid.IntRange(1, 40).Draw(t, "more")
		const both = "overhead=%d%% headroom=%d%%"
		require.GreaterOrEqual(t, disk("overhead=%d%%", overhead), disk(""))
		require.GreaterOrEqual(t, disk(both, overhead+more, headroom), disk(both, overhead, headroom))
		require.GreaterOrEqual(t, disk(both, overhead, headroom+more), disk(both, overhead, headroom))
	})
}

func TestEveryQuestionAddsTheOverhead(t *testing.T) {
	t.Parallel()
	for _, plan := range plansWithMargins {
		for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{Seeds: 1}, answer.Service{ID: "amazon-msk", FirstScreen: true}} {
			without, with := fullestWith(t, q, plan+" disk=8TiB").Peak, fullestWith(t, q, plan+" disk=8TiB overhead=50%").Peak
			assert.InEpsilon(t, 1.5*float64(without), float64(with), 0.001, "%T: %s", q, plan)
		}
	}
}

func TestADailyVolumeIncludesItsPeak(t *testing.T) {
	t.Parallel()
	for retention, want := range map[string]float64{"2d": 2e12, "6h": 0.75e12} {
		peak := fullestWith(t, answer.Size{Seeds: 1, AnswerOnly: true}, "throughput=1TB/day peak=3x peak.hours=6 retention="+retention).Peak
		assert.InEpsilon(t, want, float64(peak), 0.02, retention)
	}
}
