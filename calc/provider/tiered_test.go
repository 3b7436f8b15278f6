package provider

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

// tieredPeaks returns the most that one partition has on a disk and in remote storage.
func tieredPeaks(t *testing.T, s *Service, text string) (local, remote units.Bytes) {
	t.Helper()
	r, err := Parse(s, "remote.storage.enable=true "+text)
	require.NoError(t, err)
	scenario, err := core.NewScenario(r.Input(0))
	require.NoError(t, err)
	a := core.Run(scenario)
	return a.Timeline.Peak().Log.Bytes, a.Timeline.Peak().Remote.Bytes
}

// At 1 MB/s, 12 hours are 43.2 GB, and 7 days are 604.8 GB.
func TestMSKTiered(t *testing.T) {
	t.Parallel()
	local, remote := tieredPeaks(t, &amazonMSK, "retention.ms=7d local.retention.ms=12h segment.bytes=1GiB produce=1MB/s horizon=9d")
	assert.GreaterOrEqual(t, local, units.Bytes(43_200_000_000))
	assert.LessOrEqual(t, local, 43_200_000_000+2*units.GiB)
	assert.InEpsilon(t, 604_800_000_000, int64(remote), 0.005)

	// With little traffic, a segment rolls only after 7 days, and is local until then.
	r, err := Parse(&amazonMSK, "remote.storage.enable=true retention.ms=7d local.retention.ms=12h produce=1kB/s")
	require.NoError(t, err)
	v := Decide(Check(r))
	assert.Equal(t, Noted, v.Effect)
	assert.Contains(t, v.Sentence, "stays on the disk longer than local.retention.ms")
}
