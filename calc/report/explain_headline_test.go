package report

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/question/fit"
)

func TestSentence(t *testing.T) {
	t.Parallel()
	const all = "produce=1MiB/s partitions=1 replication.factor=1 "
	for scenario, want := range map[string]string{
		"":                           "Peak disk usage is 594 GiB per partition.",
		"horizon=1d|1h delete-topic": "Peak disk usage is 3.53 GiB per partition. Deleting the topic at 1 hour frees 3.53 GiB per partition after 1 minute.",
		"retention.ms=-1":            "Disk usage never stops growing: a partition reaches 2.48 TiB after 30 days.",
		"disk=700GiB":                "The disk peaks at 85 % (594 GiB of 700 GiB), assuming partitions=1, replication.factor=1 and brokers=1.",
		all + "disk=1TiB horizon=1d": "The disk peaks at 8 % (84.6 GiB of 1 TiB), but is still growing after 1 d",
		"disk=100GiB":                "The data does not fit: the disk is full after 1 day 4 hours.",
		"disk=1B":                    "The data does not fit: the disk is full from the start.",
	} {
		assert.Contains(t, plainSpaces(sentenceOf(simulated(t, scenario)).String()), want, scenario)
	}
}

func TestWorstCaseIsNeverBelowThePeak(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		a := random(t)
		if worst, ok := WorstCase(&a); ok {
			require.GreaterOrEqual(t, worst, a.Timeline.Peak().Allocated.Bytes)
		}
	})
	a := simulated(t, "")
	worst, _ := WorstCase(a)
	assert.Less(t, a.Bound.OnDisk, a.Timeline.Peak().Allocated.Bytes, "the bound on records alone is below the peak")
	assert.InEpsilon(t, int64(a.Timeline.Peak().Allocated.Bytes), int64(worst), 0.005)
}

// With skew, the fullest broker has the hottest partitions, whether or not a disk size is given.
func TestFullestBrokerWithSkew(t *testing.T) {
	t.Parallel()
	const scenario = "topic.produce=8MiB/s partitions=8 skew=zipf brokers=4 retention.ms=1d"
	a := simulated(t, scenario)
	assert.Equal(t, simulated(t, scenario+" disk=9TB").Disk.Most.Bytes, BrokerPeak(a))
	assert.Less(t, BrokerPeak(a), 2*a.Timeline.Peak().Allocated.Bytes)
}

// sentenceOf returns the headline of a simulation, and its cause.
func sentenceOf(a *core.Answer) Words { return summaryOf(fit.OfAnswer(a, outcome.RunToEnd), nil) }
