package core

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/units"
)

func TestABacklogIsNoDailyTraffic(t *testing.T) {
	assert.InEpsilon(t, 8.64e9, int64(scenarioOf(t, "produce", "100kB/s", "backlog", "1TB").MeanBytes(units.Day)), 0.001)
	assert.InEpsilon(t, 1e9, int64(scenarioOf(t, "produce", "0", "backlog", "30GB", "horizon", "30d").MeanBytes(units.Day)), 0.001)
}

func TestNoEstimateWithoutACleanupPolicy(t *testing.T) {
	assert.False(t, Run(scenarioOf(t, "produce", "1kB/s", "cleanup.policy", "")).Short.OK)
}

func TestNoWorstCaseBelowAMeasuredSize(t *testing.T) {
	run := func(size string) Answer {
		return Run(scenarioOf(t, "produce", "100kB/s", "retention.ms", "30d", "partition.size", size, "oldest.record", "10d"))
	}
	assert.True(t, run("86GB").Bound.OK)
	above := run("990GB")
	assert.False(t, above.Bound.OK)
	assert.Equal(t, []string{"the log starts with its measured size"}, above.Short.Why)
}
