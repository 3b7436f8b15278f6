package cluster

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

// A topic from a file without its configs may keep 30 days of whatever is written to it.
func TestMissingRetentionHasABound(t *testing.T) {
	t.Parallel()
	const month, bursts = 30 * daySeconds, " burst.rate=24MB/s burst.every=1d burst.for=1h"
	for settings, most := range map[string]float64{
		"topic.produce=1MB/s":                                                  1e6 * month,
		"topic.produce=1MB/s local.retention.ms=1d":                            1e6 * month,
		"topic.produce=1MB/s local.retention.ms=-2 remote.storage.enable=true": 1e6 * month,
		"topic.produce=1MB/s local.retention.ms=1d remote.storage.enable=true": 0,
		"topic.produce=1MB/s overhead=50%":                                     1.5e6 * month,
		"topic.produce=1MB/s" + bursts:                                         3e6 * month,
		"topic.produce=0" + bursts:                                             2e6 * month,
	} {
		d := merged(t, "partitions=2 replication.factor=1 brokers=1 horizon=30d "+settings)
		d.Topics[0].Place.File = "topics.csv"
		gaps := Missing(d, true)
		if most == 0 {
			assert.Empty(t, gaps, settings)
			continue
		}
		require.Len(t, gaps, 1, settings)
		assert.InEpsilon(t, most, float64(gaps[0].AtMost), 0.05, settings)
	}
}

func TestBusiestRateFollowsSteps(t *testing.T) {
	t.Parallel()
	d := decode(t, describe(`{"name":"t","partitions":4,"produce":"1MB/s"}`, `,"steps":[{"at":"2d","traffic":5}]`))
	rate, known := d.busiestRate(&d.Topics[0], units.Day)
	require.True(t, known)
	assert.InEpsilon(t, 5e6*daySeconds, float64(rate), 0.01)
}
