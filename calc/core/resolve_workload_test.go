package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

func TestASeriesWithoutEntriesIsNoThroughput(t *testing.T) {
	for _, blank := range []string{"", "|", ",|;"} {
		assert.False(t, inputOf("produce.series="+blank).HasThroughput(), "%q", blank)
	}
	assert.True(t, inputOf("produce.series=0:0").HasThroughput())
}

func TestASeriesAllowsNoGrowthInAnyNotation(t *testing.T) {
	for growth, valid := range map[string]bool{"0": true, "0%": true, "0.0%": true, "1%": false} {
		_, err := NewScenario(inputOf("produce.series=0:1MB/s produce.growth=" + growth))
		assert.Equal(t, valid, err == nil, growth)
	}
}

func TestHeaderCountCannotOverflow(t *testing.T) {
	_, err := parseHeaders("1:1,9223372036854775807x1:1")
	require.NotNil(t, err)
	assert.Equal(t, "has more than 1000 headers", err.Problem)
}

// Each of two partitions gets a record every 10 ms, so a batch has its first record and two more.
func TestEvenlySpreadKeysFillBatchesPerPartition(t *testing.T) {
	s := scenarioFrom(t, "partitions=2 topic.produce=200/s record.value=20 linger.ms=20 skew=keys|a:1|d:1")
	require.False(t, s.Skewed())
	assert.EqualValues(t, 3000, s.Batch().MilliRecords)
}

func TestOldTimestampsCountAfterAChangeToCreateTime(t *testing.T) {
	const late = "message.timestamp.type=LogAppendTime timestamp.shift=-10d horizon=9d "
	assert.Zero(t, scenarioFrom(t, late).MostBehind())
	assert.Zero(t, scenarioFrom(t, late+"steps=10d|message.timestamp.type=CreateTime").MostBehind())
	assert.Equal(t, 10*units.Day, scenarioFrom(t, late+"steps=1d|message.timestamp.type=CreateTime").MostBehind())
}

func TestDoubledIncludesTheDailyPeak(t *testing.T) {
	in := inputOf("topic.produce=1MB/s topic.peak=10MB/s topic.peak.hours=12 horizon=1d")
	twice, err := NewScenario(in.Doubled())
	require.NoError(t, err)
	assert.InEpsilon(t, 11e6, float64(twice.MeanRate()), 0.001)
}
