package goal

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

func TestTheLimitOfADisk(t *testing.T) {
	limit := LimitAt(80)
	assert.Equal(t, []units.Bytes{800, 799, 1000, 1001}, []units.Bytes{limit.Of(1000), limit.Below(1000), limit.Disk(800), limit.DiskAbove(800)})
	for peak, want := range map[units.Bytes]string{800: OK, 801: Tight, 999: Tight, 1000: Fails} {
		assert.Equal(t, want, limit.Status(peak, 1000), peak)
	}
	assert.Equal(t, LimitAt(75), limit.AtMost(75))
	assert.Equal(t, limit, limit.AtMost(95))
}

// A disk that a fix or a sizing offers must get the status ok from the same limit.
func TestTheDiskForAPeakIsTheSmallestWithinTheLimit(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 1000 {
		limit, peak := Limit{Share: 1 + random.Int64N(wholeDisk)}, 1+units.Bytes(random.Int64N(1<<random.IntN(45)))
		disk, above := limit.Disk(peak), limit.DiskAbove(peak)
		require.Equal(t, OK, limit.Status(peak, disk), "%d at %s", peak, limit)
		require.NotEqual(t, OK, limit.Status(peak, disk-1), "%d at %s", peak, limit)
		require.True(t, limit.Below(above-1) < peak && peak <= limit.Below(above), "%d at %s", peak, limit)
	}
}
