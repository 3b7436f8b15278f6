package upload_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/upload"
	"github.com/partsize/partsize/calc/units"
)

func tiered(t *testing.T, settings ...string) core.Scenario {
	var in core.Input
	settings = append([]string{"remote.storage.enable", "true", "local.retention.ms", "1min", "horizon", "6h", upload.QuotaKey, "100kB"}, settings...)
	for i := 0; i < len(settings); i += 2 {
		require.NoError(t, in.Set(settings[i], settings[i+1]))
	}
	s, err := core.NewScenario(in)
	require.NoError(t, err)
	return s
}

func TestTheRuleAgreesWithTheSimulationOfOnePartition(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		rate, segment, roll string
		behind              bool
	}{
		{"80kB/s", "1MiB", "7d", false},
		{"200kB/s", "1MiB", "7d", true},
		{"800kB/s", "11MB", "7d", false}, // one segment every 11 seconds is 1 MB/s
		{"1300kB/s", "11MB", "7d", true},
		{"800kB/s", "1GiB", "5s", true}, // the segments roll by time
		{"800kB/s", "1GiB", "20s", false},
	} {
		s := tiered(t, "produce", c.rate, "segment.bytes", c.segment, "segment.ms", c.roll)
		assert.Equal(t, c.behind, s.UploadsFallBehind(s.MeanRate()), c)
		assert.Equal(t, c.behind, core.Run(s).Timeline.Peak().Log.Bytes > s.MeanBytes(30*units.Minute), c)
	}
}

func TestThePartitionsOfABrokerShareItsQuota(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		brokers, skew string
		behind        bool
	}{
		{"1", "even", true}, {"3", "even", true}, {"4", "even", false},
		{"3", "weights 2 1 1 1 1 1 1 1", true}, {"5", "weights 2 1 1 1 1 1 1 1", false}, {"8", "weights 9 1 1 1 1 1 1 1", true},
	} {
		s := tiered(t, "topic.produce", "400kB/s", "partitions", "8", "segment.bytes", "1MiB", "brokers", c.brokers, "skew", c.skew)
		assert.Equal(t, c.behind, s.UploadsFallBehind(s.MeanRate()), c)
	}
}

func TestEachSegmentSizeTakesItsOwnShareOfTheTime(t *testing.T) {
	t.Parallel()
	small, large := tiered(t, "segment.bytes", "1MiB").Log(), tiered(t, "segment.bytes", "11MB").Log()
	both := upload.Of(small, 100_000, 50_000).Plus(upload.Of(large, 100_000, 500_000))
	assert.False(t, both.FallsBehind())
	assert.EqualValues(t, 550_000, both.Allowed())
	assert.True(t, both.Plus(upload.Of(large, 100_000, 100_000)).FallsBehind())
}
