package report

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

func TestCompare(t *testing.T) {
	t.Parallel()
	baseline := simulated(t, "disk=500GiB segment.bytes=1GiB log.retention.hours=168")
	changed := simulated(t, "disk=500GiB segment.bytes=1073741824 log.retention.hours=72")
	c := Compare(baseline, changed)
	assert.Equal(t, []SettingChange{{"retention.ms", "Retention time", "7d", "3d"}}, c.Settings, "a value in other units is no change")
	assert.Regexp(t, `^The change deletes records older than 3 days\. The disk peaks at 51 % \(255 GiB of 500 GiB\)`, plainSpaces(c.Sentence.String()))
	figures := map[string]FigureChange{}
	for _, f := range c.Figures {
		figures[f.ID] = f
	}
	assert.EqualValues(t, baseline.Timeline.Peak().Log.Bytes, *figures["peak_log"].From)
	assert.EqualValues(t, changed.Timeline.Peak().Log.Bytes, *figures["peak_log"].To)
	assert.Equal(t, "not full", figures["disk_full_after"].After)
	assert.True(t, figures["disk_full_after"].Changed)
	assert.False(t, figures["horizon"].Changed)
	assert.NotContains(t, figures, "remote")
	assert.Empty(t, c.Added)
	require.Len(t, c.Resolved, 1)
	assert.Equal(t, "disk-full", c.Resolved[0].ID)

	reverse := Compare(changed, baseline)
	assert.Equal(t, c.Resolved, reverse.Added)
	assert.Equal(t, "+339 GiB", plainSpaces(reverse.Figures[0].Difference))
}

func TestCompareWithItself(t *testing.T) {
	t.Parallel()
	a := simulated(t, "produce=0/s")
	c := Compare(a, a)
	assert.Empty(t, c.Settings)
	assert.Equal(t, "Peak disk usage stays at 8 KiB per partition.", plainSpaces(c.Sentence.String()))
	for _, f := range c.Figures {
		assert.False(t, f.Changed, f.ID)
	}
}

func TestCompareNamesAChangeThatLeavesThePeakAlone(t *testing.T) {
	t.Parallel()
	c := Compare(simulated(t, "partitions=4"), simulated(t, "partitions=4 replication.factor=3"))
	assert.Equal(t, "The topic grows by 4.63 TiB, from 2.32 TiB to 6.95 TiB (+200 %).", plainSpaces(c.Sentence.String()))
}

func TestPercentChange(t *testing.T) {
	for want, c := range map[string][2]int64{
		"no change": {5, 5}, "": {0, 5}, "< 0.1 %": {100_000, 100_001}, "+2.5 %": {200, 205}, "-50 %": {10, 5},
		"-99.9 %": {1_000_000, 1}, "-100 %": {7, 0}, "+9900 %": {1, 100},
	} {
		assert.Equal(t, want, plainSpaces(percentChange(c[0], c[1])))
	}
}

func TestChartCompared(t *testing.T) {
	t.Parallel()
	a, baseline := simulated(t, "retention.ms=1d"), simulated(t, "horizon=15d")
	compare := func(w Window) Chart {
		c, ok := ChartCompared(a, NewLook(a.Timeline), baseline, NewLook(baseline.Timeline), w, nil)
		require.True(t, ok)
		return c
	}
	c := compare(Window{10 * units.Day, 10*units.Day + units.Hour})
	for _, p := range []Plot{c.Overview, c.Detail} {
		assert.NotEmpty(t, p.Baseline)
		assert.Greater(t, p.scale.high, 593*units.GiB, "the axis covers the baseline")
		assert.Less(t, p.scale.low, 85*units.GiB)
	}
	assert.Empty(t, compare(Window{20 * units.Day, 21 * units.Day}).Detail.Baseline, "after the baseline's horizon")
	assert.Empty(t, drawn(a, c.Window).Overview.Baseline)
}

func TestGrowingLogIsNotCalledSmaller(t *testing.T) {
	t.Parallel()
	limited, unlimited := simulated(t, "retention.ms=60d"), simulated(t, "retention.ms=-1")
	assert.Contains(t, Compare(limited, unlimited).Sentence.String(), "never stops growing")
	assert.Contains(t, Compare(unlimited, limited).Sentence.String(), "The growth stops")
}

func TestComparisonUsesKafkasPlacement(t *testing.T) {
	t.Parallel()
	const topic = "partitions=24 replication.factor=3 disk=11TB brokers="
	six, nine := simulated(t, topic+"6"), simulated(t, topic+"9")
	assert.EqualValues(t, 9, nine.Disk.Replicas, "an even spread would be 8")
	assert.Equal(t, BrokerPeak(six)/12*9, BrokerPeak(nine))
	assert.Contains(t, Compare(six, nine).Sentence.String(), "peaks at 52\u00a0%")
}
