package kafkaconf

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestRowsOfSeveralBrokersAreNotOneSeries(t *testing.T) {
	t.Parallel()
	rows := func(label string, start int) (text string) {
		for i := range 10 {
			text += fmt.Sprintf("%d,%s,5\n", start+60*i, label)
		}
		return text
	}
	const header = "time,instance,MB/s\n"
	for _, start := range []int{0, 7} {
		_, err := ReadSeries(strings.NewReader(header+rows("a", 0)+rows("b", start)), SeriesOptions{})
		require.ErrorContains(t, err, "column 'instance' divides the rows into several series")
	}
	assert.EqualValues(t, 20*60*5_000_000, readSeries(t, header+rows("a", 0)+rows("b", 600)).Total())
}

func TestRatePerBrokerIsIncomplete(t *testing.T) {
	t.Parallel()
	notices := readSeries(t, "time,MB/s per broker\n0,1\n3600,1\n").Notices
	require.Len(t, notices, 1)
	assert.Equal(t, Incomplete, notices[0].Effect)
}

func TestLateFallOfCounterIsNoRestart(t *testing.T) {
	t.Parallel()
	counter := func(after int64) string {
		var b strings.Builder
		b.WriteString("time,bytesin_total\n")
		for i := range int64(sampleLines) {
			fmt.Fprintf(&b, "%d,%d\n", 60*i, 9_000_000+i)
		}
		return b.String() + fmt.Sprintf("%d,%d\n", 60*sampleLines, after)
	}
	_, err := ReadSeries(strings.NewReader(counter(6_000_000)), SeriesOptions{})
	require.ErrorContains(t, err, "too little for a restart")
	assert.EqualValues(t, sampleLines, readSeries(t, counter(1)).Total())
}
