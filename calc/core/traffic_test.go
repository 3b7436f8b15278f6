package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAnInvalidSeriesIsRefusedEveryTime(t *testing.T) {
	t.Parallel()
	for range 2 {
		_, err := parseSeries("0:1MB/s,2h:2MB/s,1h:3MB/s")
		assert.NotNil(t, err)
	}
}

func TestScalingLeavesARememberedSeriesUnchanged(t *testing.T) {
	t.Parallel()
	const text = "0:1MB/s,1h:7MB/s"
	want, err := parseRatePoints(text)
	require.Nil(t, err)

	var w workload
	w.series, _ = parseSeries(text)
	w.scale(fraction{num: 3, den: 1})
	require.NotEqual(t, want, w.series)

	again, err := parseSeries(text)
	require.Nil(t, err)
	assert.Equal(t, want, again)
}
