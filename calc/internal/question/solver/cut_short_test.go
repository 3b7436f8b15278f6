package solver

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/units"
)

// answerOnly solves a question without its other cases.
func answerOnly(t *testing.T, target Target, settings string) *Solution {
	in, q := Load(ask(target, settings))
	q.AnswerOnly = true
	r, err := SolveScenario(in, q, nil)
	require.NoError(t, err, settings)
	return r
}

func TestACostlySearchStopsAtAFastBroker(t *testing.T) {
	t.Parallel()
	const plan = "topic.produce=100MB/s partitions=3 replication.factor=3 brokers=3 "
	costly := answerOnly(t, Throughput, plan+"disk=2TB cleanup.policy=compact record.keys=10000 segment.bytes=128MiB")
	assert.True(t, costly.SearchCutShort)
	assert.Contains(t, costly.Headline, "at least")
	assert.GreaterOrEqual(t, costly.BrokerWrites, units.ByteRate(990_000_000), "the search continues up to 1 GB/s per broker")

	cheap := answerOnly(t, Throughput, plan+"disk=16TB retention.ms=1h")
	assert.False(t, cheap.SearchCutShort)
	assert.InEpsilon(t, 0.8*16e12/(3600+300+60), int64(cheap.BrokerWrites), 0.01)
}

func TestASearchForBrokersSaysWhereItStopped(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	// The two hottest replicas fit a disk only apart, and Kafka places the replicas of neighbouring partitions together.
	const plan = "topic.produce=50MB/s partitions=400 replication.factor=3 retention.ms=1d skew=zipf "
	stopped := answerOnly(t, Brokers, plan+"disk=840GB")
	assert.False(t, stopped.Fits)
	assert.True(t, stopped.SearchCutShort)
	assert.Contains(t, stopped.Sentence, "With 1000 brokers")
	assert.Contains(t, stopped.Sentence, "More brokers were not tried")
	assert.False(t, stopped.OtherPlacement.SearchCutShort)

	hopeless := answerOnly(t, Brokers, plan+"disk=500GB")
	assert.False(t, hopeless.Fits)
	assert.False(t, hopeless.SearchCutShort)
	assert.Contains(t, hopeless.Sentence, "More brokers do not help")
	assert.Equal(t, 1, hopeless.Seeds)
}

func TestASizeLimitBelowTheFirstGuessIsFound(t *testing.T) {
	t.Parallel()
	const plan = "topic.produce=1MB/s partitions=300 replication.factor=1 brokers=3 segment.bytes=64MiB "
	r := answerOnly(t, SizeLimit, plan+"disk=100GB")
	require.True(t, r.Fits)
	assert.Less(t, *r.RetentionBytes, units.GiB, "the first guess")
	assert.Greater(t, *r.RetentionBytes, units.GiB/2)
}

func TestAThroughputBeyondAFullSimulationHasNoLateStart(t *testing.T) {
	t.Parallel()
	r := answerOnly(t, Throughput, "topic.produce=10MB/s partitions=1 replication.factor=3 brokers=3 disk=16TB retention.ms=6h "+
		"segment.bytes=128MiB produce.growth=2% horizon=3650d")
	require.True(t, r.Fits)
	assert.NotContains(t, r.Description, "produce.start")
	assert.Equal(t, r.FullestBrokerBytes, r.Chart.Bytes[0], "only the peak is known")
}

// Only the ends of these logs are simulated in a search.
func TestASolvedValueFitsInAFullSimulation(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const growing = "partitions=1 replication.factor=3 brokers=3 produce.growth=4% horizon=180d topic.produce=2MB/s "
	for target, settings := range map[Target]string{
		Throughput: "disk=100GB max.disk.usage=2% cleanup.policy=compact record.keys=1000",
		Disk:       "remote.storage.enable=true local.retention.ms=1d retention.ms=30d",
		SizeLimit:  "disk=500GB retention.ms=3d",
	} {
		r := answerOnly(t, target, growing+settings)
		require.True(t, r.Fits, settings)
		assert.NotContains(t, r.Description, "produce.start")
		d, err := cluster.Decode([]byte(r.Description))
		require.NoError(t, err)
		assert.LessOrEqual(t, fullestBroker(t, d), r.LimitBytes, settings)
	}
}

func TestMorePartitionsAreOfferedForFewTopics(t *testing.T) {
	t.Parallel()
	offer := func(topics int) *MorePartitions {
		req := ask(Disk, "topic.produce=1MB/s partitions=1 replication.factor=1 retention.ms=7d brokers=10")
		req.Seeds = 2
		for i := range topics {
			req.Topics = append(req.Topics, fmt.Sprint("t", i))
		}
		in, q := Load(req)
		r, err := SolveScenario(in, q, nil)
		require.NoError(t, err)
		return r.MorePartitions
	}
	assert.NotNil(t, offer(100))
	assert.Nil(t, offer(110))
}
