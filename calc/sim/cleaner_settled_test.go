package sim_test

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/sim"
)

// Counting the settled segments as one block gives the same disk usage as rewriting each of them.
func TestSettledPrefixChangesNothing(t *testing.T) {
	t.Parallel()
	for _, given := range [][]string{
		nil,
		{"segment.ms", "2min", "min.cleanable.dirty.ratio", "0.01"},
		{"record.tombstones", "60%", "delete.retention.ms", "1h", "min.cleanable.dirty.ratio", "0.1"},
		{"cleanup.policy", "compact,delete", "retention.ms", "10h"},
		{"file.delete.delay.ms", "2h", "min.compaction.lag.ms", "1h", "max.compaction.lag.ms", "2h"},
		{"steps", "12h restart 1min; 15h segment.bytes=3MiB; 20h delete-records 20000"},
	} {
		var in core.Input
		for pairs := append([]string{
			"cleanup.policy", "compact", "segment.bytes", "1MiB", "produce", "1/s", "record.key", "8", "record.value", "1000",
			"log.cleaner.dedupe.buffer.size", "20kB", "horizon", "1d",
		}, given...); len(pairs) > 0; pairs = pairs[2:] {
			require.NoError(t, in.Set(pairs[0], pairs[1]))
		}
		s, err := core.NewScenario(in)
		require.NoError(t, err)
		plan := s.Plan()
		each, block := sim.NewSimulation(plan), sim.NewSimulation(plan)
		each.SetMinSettled(math.MaxInt)
		block.SetMinSettled(1)
		for _, ok := each.Next(); ok; _, ok = each.Next() {
			each.Step()
			block.Step()
			want, got := each.Usage(), block.Usage()
			require.Equal(t, [3]int64{int64(want.Clean), int64(want.Log + want.AwaitingLog), want.OpenFiles},
				[3]int64{int64(got.Clean), int64(got.Log + got.AwaitingLog), got.OpenFiles}, "%v at %v", given, each.Now())
			// The indexes of a segment that has just settled can be counted twice for one delay.
			require.InEpsilon(t, int64(want.Allocated), int64(got.Allocated), 0.002, "%v at %v", given, each.Now())
		}
		assert.Equal(t, each.LastCleaning().After, block.LastCleaning().After)
		assert.InDelta(t, each.LastCleaning().Kept, block.LastCleaning().Kept, 50)
		assert.Positive(t, block.SettledCopy(), "%v", given)
	}
}
