package cluster

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

// With growth, the two sides of a change can be compared only at the same time.
func TestAlignGivesBothSidesTheLongerHorizon(t *testing.T) {
	t.Parallel()
	merge := func(more string) *Description {
		settings := pairs("brokers=3 disk=100TB partitions=3 topic.produce=1MB/s retention.ms=1d " + more)
		m := Merge(Input{Settings: settings}, Options{FollowsGrowth: true})
		_, err := m.Review()
		require.NoError(t, err)
		return m.Description
	}
	const growth = "produce.growth=5%/month"
	longer := merge(growth).Horizon
	require.Greater(t, longer, max(merge("").Horizon, 60*units.Day))
	for sides, want := range map[[2]string][2]units.Millis{
		{"", growth}:            {longer, longer},
		{growth, ""}:            {longer, longer},
		{"horizon=10d", growth}: {10 * units.Day, longer},
	} {
		before, after := merge(sides[0]), merge(sides[1])
		Align(before, after)
		assert.Equal(t, want, [2]units.Millis{before.Horizon, after.Horizon}, sides)
	}
}
