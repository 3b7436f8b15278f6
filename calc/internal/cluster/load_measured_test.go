package cluster

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/units"
)

// merged returns the description of some settings, with a partition count that follows from the brokers.
func merged(t *testing.T, settings string) *Description {
	t.Helper()
	m := Merge(Input{Settings: pairs(settings)}, Options{Partitions: Automatic})
	_, err := m.Review()
	require.NoError(t, err)
	return m.Description
}

// The bursts write 86.4 GB a day, so 600 GB is what seven days keep.
func TestBurstsExplainASizeOnce(t *testing.T) {
	t.Parallel()
	const topic = "partitions=1 retention.ms=7d burst.rate=24MB/s burst.every=1d burst.for=1h topic.size=600GB"
	size := SizeOf(&merged(t, topic+" topic.produce=0").Topics[0])
	assert.LessOrEqual(t, size.Least, size.Bytes)
	assert.NotEqual(t, measured.Smaller, size.Agreement)
	assert.InEpsilon(t, float64(7*units.Day), float64(SizeOf(&merged(t, topic).Topics[0]).SteadyAge()), 0.05)
}

func TestSizeIsExplainedWithTheAssumedPartitions(t *testing.T) {
	t.Parallel()
	const topic = "topic.size=600GB retention.ms=7d retention.bytes=50GB replication.factor=3 brokers=12"
	assumed, typed := merged(t, topic), merged(t, topic+" partitions=12")
	require.Equal(t, 12, assumed.Topics[0].Partitions)
	assert.Empty(t, Unexplained(assumed))
	assert.Equal(t, typed.Topics[0].Produce, assumed.Topics[0].Produce)
}

func TestIdleTopicGetsNoShareOfTheTotal(t *testing.T) {
	t.Parallel()
	d, _, err := Load(Input{
		Files:    []File{{"plan.json", []byte(describe(`{"name":"idle","produce":"0"},{"name":"busy"}`, ""))}},
		Settings: pairs("topic.size=90GB retention.ms=7d cluster.produce=2MB/s"),
	})
	require.NoError(t, err)
	assert.True(t, d.Topics[0].Produce.Zero())
	assert.EqualValues(t, 2_000_000, d.Topics[1].Produce.PerSecond())
}

func TestShorterRetentionKeepsItsDataInAShortHorizon(t *testing.T) {
	t.Parallel()
	r, _ := load(t, "topic.size=280GB measured.retention.ms=14d retention.ms=13d horizon=1d partitions=2 brokers=1")
	assert.InEpsilon(t, 280e9, peak(r), 0.05)
}

func TestUnknownThroughput(t *testing.T) {
	t.Parallel()
	for topic, unknown := range map[string]bool{
		`{"name":"t","settings":{"backlog":"0"}}`:        true,
		`{"name":"t","settings":{"burst.rate":"0"}}`:     true,
		`{"name":"t","settings":{"backlog":"1GB"}}`:      false,
		`{"name":"t","settings":{"burst.rate":"1MB/s"}}`: false,
		`{"name":"__orders"}`:                            true,
		`{"name":"__consumer_offsets"}`:                  false,
	} {
		d := decode(t, describe(topic, ""))
		assert.Equal(t, unknown, Unknown(d, &d.Topics[0]), topic)
	}
	for size, unknown := range map[units.Bytes]bool{units.MiB: false, 100 * units.GiB: true} {
		listed := Topic{Name: "__canary", Present: []units.Bytes{size}, unset: unsetFields{produce: true}}
		assert.Equal(t, unknown, Unknown(&Description{}, &listed), size)
	}
}
