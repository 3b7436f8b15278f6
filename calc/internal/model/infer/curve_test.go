package infer

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/sim"
)

func TestWideBucketsHaveTheExtremesOfNarrowOnes(t *testing.T) {
	choices := []struct {
		key    string
		values []string
	}{
		{"retention.ms", []string{"1min", "1h", "1d", "7d", "90d"}},
		{"segment.bytes", []string{"1GiB", "100MB", "1MiB"}},
		{"segment.ms", []string{"7d", "1h"}},
		{"log.retention.check.interval.ms", []string{"5min", "7s", "1h"}},
		{"produce.daily", []string{"", "", "50,100,300,0"}},
		{"segment.jitter.ms", []string{"", "", "10min"}},
		{"preallocate", []string{"", "", "true"}},
		{"remote.storage.enable", []string{"", "", "true"}},
	}
	compared := 0
	rapid.Check(t, func(t *rapid.T) {
		var in core.Input
		for _, c := range choices {
			if value := rapid.SampledFrom(c.values).Draw(t, c.key); value != "" {
				require.NoError(t, in.Set(c.key, value))
			}
		}
		m := new(Cache).modelOf(in)
		require.NotNil(t, m)
		in = m.curve.input
		rate := rateAt(rapid.IntRange(0, 36*pointsPerDoubling).Draw(t, "point"))
		in.Put(conf.Produce, rate.Rate())
		if s, settled, ok := steady(in); ok {
			compared++
			require.Equal(t, envelopeFrom(sim.Survey(s.Plan(), nil), settled), envelopeFrom(surveyFrom(s, settled, nil), settled))
		}
	})
	require.Greater(t, compared, 10)
}
