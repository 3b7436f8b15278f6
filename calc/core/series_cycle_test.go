package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

func TestARepeatedSeriesEqualsItsRepetitions(t *testing.T) {
	t.Parallel()
	// The cycle begins in the middle of the first entry.
	repeated := scenarioOf(t, "horizon", "10h", "produce.series", "0:1MB/s,2h:4MB/s,4h:repeat 3h")
	listed := scenarioOf(t, "horizon", "10h", "produce.series", "0:1MB/s,2h:4MB/s,4h:1MB/s,5h:4MB/s,7h:1MB/s,8h:4MB/s,10h:1MB/s")
	assert.Equal(t, listed.runsOfAppends(), repeated.runsOfAppends())
	assert.Equal(t, units.ByteRate(3_000_000), repeated.MeanRate())

	doubled, err := NewScenario(repeated.Input().Doubled())
	require.NoError(t, err)
	assert.Equal(t, units.ByteRate(6_000_000), doubled.MeanRate())
}

func TestOnlyTheEndOfASeriesCanRepeat(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"1d:repeat 1d":                   "has nothing to repeat",
		"0:1MB/s,1d:repeat 1d,2d:2MB/s":  "follows an entry that repeats",
		"0:1MB/s,1d:repeat 2d":           "at most the time before the colon",
		"0:1MB/s,1d:repeat 1ms":          "at least 1h",
		"0:1MB/s,1d:repeat":              "at least 1h",
		"0:1MB/s,1d:2MB/s,1d:repeat 12h": "is not later",
	} {
		_, err := parseSeries(text)
		require.NotNil(t, err, text)
		assert.Contains(t, err.Error(), want, text)
	}
}
