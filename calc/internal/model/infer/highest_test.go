package infer

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/units"
)

// The size of a compacted topic hardly depends on a low throughput, and high ones are slow to simulate.
func TestHighestDoesNotLeapFromJustBelowTheLimit(t *testing.T) {
	t.Parallel()
	const fixed, limit = 2_000_000, 8_000_000
	var farthest int64
	x, bounded := Highest(1100, 1e12, limit, func(x int64) (units.Bytes, bool) {
		farthest = max(farthest, x)
		return units.Bytes(fixed + x), true
	})
	assert.True(t, bounded)
	assert.InEpsilon(t, limit-fixed, x, 0.002)
	assert.Less(t, farthest, 2*x)
}

func TestHighestGoesOnIfTheGuessCannotBeSimulated(t *testing.T) {
	t.Parallel()
	for _, simulated := range []int64{0, 1, 500, 999_999} {
		x, _ := Highest(1_000_000, 1e12, 100, func(x int64) (units.Bytes, bool) { return units.Bytes(x), x <= simulated })
		assert.Equal(t, min(simulated, 100), x, simulated)
	}
}
