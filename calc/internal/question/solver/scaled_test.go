package solver

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestASolvedThroughputNamesItsBursts(t *testing.T) {
	t.Parallel()
	const plan = "burst.for=6h retention.ms=3d partitions=6 replication.factor=3 brokers=3 "
	r := answerOnly(t, Throughput, plan+"disk=2TB topic.produce=10MB/s burst.rate=20MB/s")
	require.Contains(t, r.Headline, "burst.rate=3040kB/s")
	solved := ask(Disk, plan)
	solved.Settings = append(solved.Settings, r.Plan().Solved...)
	assert.InEpsilon(t, 2e12, int64(*solve(t, solved).DiskBytes), 0.01)
}
