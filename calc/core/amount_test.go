package core

import (
	"maps"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/units"
)

func TestPairParsed(t *testing.T) {
	for p, want := range map[Pair]any{
		{"retention.ms", "2d"}:        2 * units.Day,
		{"retention.ms", "0"}:         units.Millis(0),
		{"retention.ms", "-1"}:        nil,
		{"retention.ms", "2GB"}:       nil,
		{"log.retention.hours", "48"}: 2 * units.Day,
		{"topic.peak.hours", "4"}:     4 * units.Hour,
		{"disk", "1GiB"}:              units.GiB,
		{"disk", " Unlimited"}:        nil,
		{"record.key", "null"}:        nil,
		{"produce", "1MiB/s"}:         units.RateOf(units.MiB, units.Second),
		{"kafka.version", "4.0.0"}:    units.V4_0,
		{"cleanup.policy", "compact"}: nil,
		{"retention", "2d"}:           nil,
	} {
		assert.Equal(t, want, Parsed(p.Key, p.Value), p)
	}
}

func TestTheAmountOfAnEditIsOnlyOfItsKey(t *testing.T) {
	for p, want := range map[Pair]units.Millis{
		{"retention.ms", "2d"}: 2 * units.Day, {"segment.ms", "2d"}: 0, {"retention.ms", "forever"}: 0, {"retention.ms", ""}: 0, {"a:retention.ms", "2d"}: 0,
	} {
		got, ok := AmountIn(conf.RetentionMs, conf.ReadEdit(p.Key, p.Value))
		assert.Equal(t, want, got, p)
		assert.Equal(t, want > 0, ok, p)
	}
}

func TestAppliedEditsKeepTheirText(t *testing.T) {
	var in Input
	in.Apply(conf.RetentionMs.To(units.Day), conf.RetentionMs.ToText("168h"), conf.SegmentMs.ToText("soon"))
	assert.Equal(t, "168h", in.Text(conf.RetentionMs))
	assert.True(t, in.Differs(Defaults(), "retention.ms"))
	assert.False(t, in.Differs(Defaults(), "segment.bytes"))
	_, err := NewScenario(in)
	require.ErrorContains(t, err, "segment.ms")

	other, err := Alone("retention.ms", "48h")
	require.NoError(t, err)
	in.CopyFrom(other, "retention.ms")
	in.CopyFrom(other, "segment.ms")
	assert.Equal(t, other, in)
}

func TestPutOfTextsAndBounds(t *testing.T) {
	var in Input
	assert.Equal(t, "topic", in.Value(conf.TopicName))
	in.Put(conf.Skew, "weights 8 1")
	assert.Len(t, in.Skew().Weights, 2)
	in.PutText(conf.KafkaVersion, "3.9")
	assert.Equal(t, "3.9", in.Text(conf.KafkaVersion))
	assert.True(t, in.TryPut(conf.Partitions, 1))
	assert.False(t, in.TryPut(conf.Partitions, 0))
}

func TestRatesOfASeriesValue(t *testing.T) {
	const series = "topic,0:1MiB/s; 1h:2MiB/s,\n"
	slow, fast := units.RateOf(units.MiB, units.Second), units.RateOf(2*units.MiB, units.Second)
	want := map[units.Millis]units.Rate{0: slow, units.Hour: fast}
	assert.Equal(t, want, maps.Collect(SeriesRates(series)))
	last, ok := LastRate(series)
	assert.True(t, ok)
	assert.Equal(t, fast, last)

	const repeating = series + "2h:repeat 1h"
	_, err := Alone("produce.series", repeating)
	require.NoError(t, err)
	assert.Equal(t, want, maps.Collect(SeriesRates(repeating)))
	_, ok = LastRate(repeating)
	assert.False(t, ok)
}
