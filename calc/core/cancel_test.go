package core_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

func TestACanceledRunStopsEveryPart(t *testing.T) {
	t.Parallel()
	for _, skew := range []string{"even", "zipf"} { // the first seeks the time at which the disk is full
		var in core.Input
		for key, value := range map[string]string{
			"topic.produce": "4MB/s", "partitions": "2", "skew": skew, "disk": "1TB", "retention.ms": "-1", "horizon": "5d", "segment.bytes": "100MB",
		} {
			require.NoError(t, in.Set(key, value))
		}
		s, err := core.NewScenario(in)
		require.NoError(t, err)
		for _, afterTheEnd := range []int{0, 1, 3} {
			canceled, left := false, afterTheEnd
			a := core.RunWith(s, func(at units.Millis) bool {
				assert.False(t, canceled, "a call after the cancellation")
				if at == s.Horizon() {
					left--
				}
				canceled = left <= 0
				return !canceled
			})
			require.True(t, canceled)
			assert.Equal(t, units.Never, a.Disk.Full.At, "%s, call %d", skew, afterTheEnd)
		}
		assert.NotEqual(t, units.Never, core.Run(s).Disk.Full.At)
	}
}
