package core_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// sale is a later load on a log with some settings. rate is today's throughput in B/s.
type sale struct {
	settings     string
	rate         int64
	from, lasts  units.Millis
	timesHundred int64
}

func (s sale) plan(t require.TestingT, today usage.Stored) sim.Plan {
	load := usage.TimedLoad{From: s.from, To: s.from + s.lasts, Num: 100, Den: s.timesHundred}
	rate := units.RateOf(units.Bytes(s.rate), units.Second).Scaled(s.timesHundred, 100)
	return today.Continue(scenarioOfSettings(t, fmt.Sprintf("%s produce=%s %s=%s", s.settings, rate.Text(), usage.LoadKey, load.Text())).Plan())
}

func (s sale) today(t require.TestingT) usage.Stored {
	past := usage.PastOf(scenarioOfSettings(t, fmt.Sprintf("%s produce=%dB/s", s.settings, s.rate)).Plan())
	return past.Measured(units.Bytes(s.rate)*86_400, units.Day)
}

func drawSales(t *rapid.T) (first, second sale) {
	one := func(values ...string) string { return " " + rapid.SampledFrom(values).Draw(t, "setting") }
	first.settings = fmt.Sprintf("horizon=%dd", rapid.IntRange(30, 90).Draw(t, "horizon"))
	first.settings += one("produce.growth=8%", "", "produce.growth=-20%")
	first.settings += one("", "produce.daily=40,160,130,70", "produce.daily=0,200", "produce.weekly=120,120,120,120,120,50,10")
	first.settings += one("retention.ms=1d", "retention.ms=7d", "retention.ms=-1", "retention.bytes=20GB")
	first.settings += one("", "segment.bytes=256MiB", "segment.ms=1h", "file.delete.delay.ms=2h")
	first.settings += one("", "", "file.delete.delay.ms=0", "segment.jitter.ms=10min", "preallocate=true", "retention.ms=2h") // most need stepping
	first.settings += one("", "record.value=100", "batch.size=1000000 linger.ms=500", "producers=7")
	first.rate = rapid.Int64Range(1, 999).Draw(t, "rate") * rapid.SampledFrom([]int64{1000, 7, 3001}).Draw(t, "unit")
	first.from = units.Millis(rapid.IntRange(1, 29*24).Draw(t, "in")) * units.Hour
	second = first
	for _, s := range []*sale{&first, &second} {
		s.lasts = units.Millis(rapid.IntRange(1, 200).Draw(t, "for")) * units.Hour
		s.timesHundred = rapid.Int64Range(101, 900).Draw(t, "throughput")
	}
	return first, second
}

// stepsBefore returns the steps of a plan that precede a time.
func stepsBefore(p sim.Plan, end units.Millis) (steps []sim.Step) {
	source := p.Steps.Clone()
	for step, ok := source.Next(); ok && step.At < end; step, ok = source.Next() {
		steps = append(steps, step)
	}
	return steps
}

func TestALoadChangesNoAppendBeforeItStarts(t *testing.T) {
	testseed.CheckTimes(t, 100, func(t *rapid.T) {
		first, second := drawSales(t)
		today := first.today(t)
		require.Equal(t, stepsBefore(first.plan(t, today), first.from), stepsBefore(second.plan(t, today), first.from))
	})
}

func TestASurveyContinuesFromTheOpeningOfAnotherLoad(t *testing.T) {
	const width = 3 * units.Hour
	testseed.CheckTimes(t, 100, func(t *rapid.T) {
		first, second := drawSales(t)
		today := first.today(t)
		other, plan := first.plan(t, today), second.plan(t, today)
		otherKey, _ := other.OpeningKey(width)
		key, hasOpening := plan.OpeningKey(width)
		require.True(t, hasOpening)
		require.True(t, otherKey == key, "the keys differ")

		want := sim.SurveyUntil(plan, nil, width, nil)
		plan.Opening, _ = sim.SurveyOpening(other, nil, width, nil)
		require.NotNil(t, plan.Opening)
		var got *sim.Timeline
		for range 2 { // neither a survey nor the reuse of its memory changes the opening
			got = sim.SurveyUntil(plan, got, width, nil)
			require.Equal(t, []any{want.Peak(), want.AtPeak(), want.Counts()}, []any{got.Peak(), got.AtPeak(), got.Counts()})
			require.Equal(t, keptSizes(want), keptSizes(got))
		}
	})
}

// keptSizes returns what an opening keeps of each bucket.
func keptSizes(t *sim.Timeline) (buckets []sim.Bucket) {
	for _, b := range t.Envelope() {
		buckets = append(buckets, sim.Bucket{From: b.From, To: b.To, Log: b.Log, Apparent: b.Apparent, Allocated: b.Allocated, Remote: b.Remote})
	}
	return buckets
}

func TestAnOpeningIsOnlyForTheSameTimeBeforeTheLoad(t *testing.T) {
	base := sale{"horizon=60d retention.ms=3d", 500_000, 20 * units.Day, units.Day, 300}
	today := base.today(t)
	keyOf := func(s sale, today usage.Stored, width units.Millis) sim.OpeningKey {
		key, hasOpening := s.plan(t, today).OpeningKey(width)
		require.True(t, hasOpening)
		return key
	}
	key := keyOf(base, today, units.Hour)
	assert.True(t, key == keyOf(base, today, units.Hour))

	faster, later := base, base
	faster.rate++
	later.from++
	others := []sale{faster, later}
	for _, setting := range []string{"retention.ms=4d", "produce.daily=50,150", "produce.growth=1%", "record.value=99", "log.retention.check.interval.ms=1min"} {
		other := base
		other.settings += " " + setting
		others = append(others, other)
	}
	for _, other := range others {
		assert.False(t, key == keyOf(other, today, units.Hour), "%+v", other)
	}
	assert.False(t, key == keyOf(base, faster.today(t), units.Hour), "other data")
	assert.False(t, key == keyOf(base, today, 2*units.Hour), "other buckets")

	base.from = 0
	_, hasOpening := base.plan(t, today).OpeningKey(units.Hour)
	assert.False(t, hasOpening, "a load that starts today")
}
