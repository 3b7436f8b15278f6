package cluster

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

func TestTheProbesOfALaterLoadShareOneOpening(t *testing.T) {
	t.Parallel()
	atRate := func(kB int64) *Description {
		d := decode(t, describe(fmt.Sprintf(`{"name":"t","produce":"%dkB/s","settings":{"retention.ms":"2d","produce.daily":"50,150"}}`, kB), ""))
		d.Horizon = 60 * units.Day
		return d
	}
	baseline, err := NewBaseline(atRate(70), usage.Goals{}, usage.Goals{}, nil)
	require.NoError(t, err)
	var peaks []units.Bytes
	for factor := int64(2); factor <= 4; factor++ {
		d := atRate(70 * factor)
		load := usage.TimedLoad{From: 40 * units.Day, To: units.Millis(40+factor) * units.Day, Num: 1, Den: factor}
		d.Topics[0].Settings = append(d.Topics[0].Settings, conf.Edit{Key: usage.LoadKey, Value: load.Text()})
		baseline.HandOver(d)
		_, sizes, err := SimulateSizes(d, nil)
		require.NoError(t, err)
		peaks = append(peaks, sizes.Profiles[0].Peak)
	}
	assert.IsIncreasing(t, peaks)

	var kept []*sim.Opening
	baseline.openings.Find(func(o *sim.Opening) bool { kept = append(kept, o); return false })
	require.Len(t, kept, 1)
	assert.NotNil(t, kept[0])
}
