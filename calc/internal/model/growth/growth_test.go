package growth

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// bound returns the scenario of some settings, and its shortcut or nil.
func bound(t require.TestingT, settings string) (calc.Scenario, usage.Axis, *Replica) {
	var in calc.Input
	for pair := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(pair, "=")
		require.NoError(t, in.Set(key, value))
	}
	s, err := calc.NewScenario(in)
	require.NoError(t, err)
	in.Reset("produce.growth")
	constant, err := calc.NewScenario(in)
	require.NoError(t, err)
	settles, _ := constant.SteadyHorizon()
	shortcut := Shortcut{Axis: usage.NewAxis(s.Horizon(), usage.Intervals), PeaksOnly: true}
	return s, shortcut.Axis, shortcut.Bound(s, settles, func(p calc.Plan) *calc.Timeline { return calc.Survey(p, nil) })
}

func TestBoundIsJustAboveTheFullSimulation(t *testing.T) {
	testsize.Slow(t)
	taken := 0
	rapid.Check(t, func(t *rapid.T) {
		one := func(values ...string) string { return " " + rapid.SampledFrom(values).Draw(t, "setting") }
		settings := fmt.Sprintf("produce=%d%s produce.growth=%d%% retention.ms=%dh horizon=%dd",
			4000-rapid.IntRange(0, 3990).Draw(t, "rate"), strings.TrimSpace(one("kB/s", "/s")), rapid.IntRange(1, 15).Draw(t, "growth"),
			240-rapid.IntRange(0, 239).Draw(t, "retention"), rapid.IntRange(120, 400).Draw(t, "horizon"))
		settings += one("", "produce.daily=40,160,130,70", "produce.weekly=120,120,120,120,120,50,0")
		settings += one("", "segment.bytes=256MiB", "segment.ms=1h", "segment.index.bytes=100KiB", "retention.bytes=900GB")
		settings += one("", "record.value=100", "record.value=4200", "batch.size=1000000 linger.ms=500", "backlog=200GB backlog.age=1d", "log.retention.check.interval.ms=1h")
		s, axis, r := bound(t, settings)
		if r == nil {
			return
		}
		_, full := axis.Series(calc.Survey(s.Plan(), nil), true)
		peak := slices.Max(full)
		require.GreaterOrEqual(t, slices.Max(r.High), peak, settings)
		require.LessOrEqual(t, slices.Max(r.High), peak+peak/200, settings)
		for i := 0; i < len(full) && !s.Rate().Records(); i++ {
			require.InDelta(t, int64(full[i]), int64(r.High[i]), float64(peak/100), "%s: interval %d", settings, i)
		}
		taken++
	})
	assert.Positive(t, taken)
}

func TestOtherLogsAreSimulatedInFull(t *testing.T) {
	const plain = "produce=2MB/s retention.ms=3d produce.growth=4% horizon=365d "
	_, _, r := bound(t, plain)
	require.NotNil(t, r)
	for _, other := range []string{
		"produce.growth=-4%", "horizon=60d", "retention.ms=1h", "retention.ms=-1", "retention.bytes=100GB", "produce=1kB/s", "produce.stop=100d",
		"remote.storage.enable=true", "timestamp.shift=-1d", "backlog=5TB",
	} {
		_, _, r := bound(t, plain+other)
		assert.True(t, r == nil, other)
	}
}
