package core

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/units"
)

var growingForAYear = []string{"produce", "300kB/s", "produce.growth", "8%", "horizon", "365d"}

func TestScenariosWithOtherLimitsShareTheirRuns(t *testing.T) {
	memo.ClearAll()
	firstRun := func(pairs ...string) *runAt {
		s := scenario(t, slices.Concat(growingForAYear, pairs)...)
		return &s.runsOfAppends()[0]
	}
	assert.Same(t, firstRun(), firstRun("retention.bytes", "100GB"))
	assert.Same(t, firstRun(), firstRun("retention.ms", "1d"))
	assert.NotSame(t, firstRun(), firstRun("linger.ms", "50"))
}

func TestMostBytesDoesNotDependOnEarlierScenarios(t *testing.T) {
	changes := [][]string{
		nil, {"retention.bytes", "100GB"}, {"produce", "301kB/s"}, {"produce", "300/s"}, {"produce.growth", "9%"}, {"horizon", "300d"},
		{"produce.daily", "50,150"}, {"produce.daily", "150,50"}, {"produce.start", "9d"}, {"produce.stop", "250d"}, {"record.value", "100"},
		{"record.headers", "10:200"}, {"linger.ms", "50"}, {"backlog", "900GB"}, {"partitions", "3", "skew", "zipf"}, {"partition.size", "1GB"},
		{"steps", "100d retention.ms=1d"}, {"burst.rate", "9MB/s", "burst.for", "1h", "burst.every", "2d"},
	}
	for _, base := range [][]string{nil, {"produce.weekly", "120,120,120,120,120,50,0"}, {"producers", "50"}} {
		for _, change := range changes {
			own := scenario(t, slices.Concat(growingForAYear, base, change)...) // the earlier scenarios have left their runs
			plain := own
			plain.work = new(*own.work)
			plain.work.runCache = nil
			for _, window := range []units.Millis{units.Minute, 7 * units.Day, 400 * units.Day} {
				require.Equal(t, plain.MostBytes(window), own.MostBytes(window), "%s of %v %v", window, base, change)
			}
		}
	}
}
