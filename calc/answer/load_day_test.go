package answer_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
)

const steadyHalf = halfFull + " today=steady-state throughput=4.62MB/s"

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// judgedLevel returns the level of the changed side, in percent.
func judgedLevel(t *testing.T, b answer.Brief) float64 {
	t.Helper()
	i := slices.IndexFunc(b.Bars, func(bar answer.Bar) bool { return !bar.Aside })
	require.GreaterOrEqual(t, i, 0, b.Headline)
	return 100 * float64(b.Bars[i].Peak) / float64(b.Bars[i].Size)
}

// highestWindow returns the most that is written within a retention time, for an hourly amount, on the days up to some end.
func highestWindow(keptDays, endDay int, written func(hour int) float64) (highest float64) {
	var stored float64
	for hour := -24 * keptDays; hour < 24*endDay; hour++ {
		if stored += written(hour); hour >= 0 {
			stored -= written(hour - 24*keptDays)
		}
		highest = max(highest, stored)
	}
	return highest
}

func TestALoadHasItsPeakOnAnyDay(t *testing.T) {
	t.Parallel()
	for seed := range uint64(12) {
		r := rand.New(rand.NewPCG(seed, 3))
		used, kept, lasts, factor := float64(35+r.IntN(15)), 4+r.IntN(4), 1+r.IntN(4), 2+2*r.Float64()
		starts, monthly := []int{0, 45, 300, 365}[seed%4], []float64{0, 2, 3}[seed%3]
		rate := used / 100 * 4e12 * 6 / 3 / float64(kept) // per day
		today := fmt.Sprintf("brokers=6 disk=4TB replicas=3 partitions=12 today=steady-state retention=%dd throughput=%.0fB/d growth=%g%%/month", kept, rate, monthly)
		shape, throughput := func(int) float64 { return 1 }, fmt.Sprintf("%.3fx", factor)
		isRate := seed%2 == 1 && seed < 8
		if isRate {
			throughput = fmt.Sprintf("%.0fB/d", factor*rate)
		} else if seed >= 8 {
			today += " produce.daily=50,150"
			shape = func(hour int) float64 { return 0.5 + float64((hour+24*kept)%24/12) }
		}
		want := highestWindow(kept, max(365, starts+lasts), func(hour int) float64 {
			grown := math.Pow(1+monthly/100, float64(max(hour, 0))/720)
			switch {
			case hour < 24*starts || hour >= 24*(starts+lasts):
			case isRate:
				grown = factor
			default:
				grown *= factor
			}
			return used / float64(24*kept) * grown * shape(hour)
		})
		sale := fmt.Sprintf("throughput=%s for=%dd in=%dd", throughput, lasts, starts)
		b := changed(t, today, sale)
		assert.InDelta(t, want, judgedLevel(t, b), 1.5, "%s --with %s", today, sale)
		assert.True(t, want < 81 || b.Status != "ok", "%s --with %s: %s", today, sale, b.Headline)
	}
}

// Each expected level is that at the end of the load.
func TestATypedRateIsThatOfTheLoadsDay(t *testing.T) {
	t.Parallel()
	const today = "brokers=6 disk=4TB replicas=3 today=steady-state throughput=10MB/s retention=5d growth=4%/month" // 54 %, and 80 % after 10 months
	for change, want := range map[string]float64{
		"throughput=20MB/s":      48 + 43.2,
		"cluster.produce=20MB/s": 48 + 43.2,
		"throughput=2x":          80 * 1.4,
		"throughput=11MB/s":      87, // the growth has passed it, and continues to the end of the year
		"history:throughput=10MB/s history:retention=9d": 80.2 + 21.6,
	} {
		assert.InDelta(t, want, judgedLevel(t, changed(t, today, change+" for=2d in=10months")), 1.5, change)
	}
}

func TestGuardsALoadWithoutADayIsNotClearedByToday(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ growth, change, status, says string }{
		{"growth=2%/month", "throughput=2x for=2d", "unknown", "70 % if the load starts today, and 89 % if it comes after the growth"},
		{"disk.growth=1GB/day", "throughput=2x for=2d", "unknown", "if it comes after the growth"},
		{"growth=2%/month", "throughput=3x for=2d", "tight", "the load would reach 114 %"},
		{"growth=2%/month", "throughput=2x for=2d in=0", "ok", "70 %"},
		{"growth=2%/month", "throughput=1.3x for=2d", "ok", "56 %"},
		{"disk.growth=1GB/day", "history:throughput=8MB/s history:retention=3d for=1d", "ok", "fits"},
		{"", "throughput=2x for=2d", "ok", "70 %"},
	} {
		b := changed(t, steadyHalf+" "+c.growth, c.change)
		assert.Equal(t, c.status, b.Status, c)
		assert.Contains(t, oneLine(b.Headline), c.says, c)
	}
	instance := answer.Input{Service: "apsaramq", Settings: pairs("disk=14TB brokers=3 throughput=4.6MB/s partitions=24 retention=5d growth=2%/month")}
	assert.Equal(t, "unknown", comparedWith(t, instance, "throughput=2x for=2d").Brief().Status, "its own limit is 70 %")
	assert.Equal(t, "ok", comparedWith(t, instance, "throughput=2x for=2d in=0").Brief().Status)
}

func TestASolvedValueIsForALoadThatStartsToday(t *testing.T) {
	t.Parallel()
	today := load(steadyHalf + " growth=2%/month")
	solve := func(change string) *answer.Answer {
		return ask(t, today.With(nil, pairs(change)...), answer.Size{Baseline: today, For: "disk"})
	}
	open, confirmed := solve("throughput=2x for=2d"), solve("throughput=2x for=2d in=0")
	assert.Equal(t, confirmed.Plan().Solved, open.Plan().Solved)
	assert.Equal(t, "ok", confirmed.Brief().Status)
	assert.Equal(t, "unknown", open.Brief().Status)
	assert.Regexp(t, `^Each broker needs 1\.76 TB if the load starts today\. .* 2\.2\d TB`, oneLine(open.Brief().Headline), "70 % and 89 % of 2 TB, with headroom")
}

func TestGuardsALoadDeletesRecordsOfAnotherTopicOnlyForASaleAndLast(t *testing.T) {
	t.Parallel()
	const today = "brokers=6 disk=4TB replicas=3 today=steady-state payments:throughput=2MB/s payments:retention=30d clicks:throughput=3MB/s clicks:retention=2d"
	b := changed(t, today, "clicks:throughput=6x for=2d")
	assert.Regexp(t, `\[disk=.*\[clicks:retention.ms=\S+ restore=auto\].*\[payments:retention.ms=\S+ restore=auto\]`, fmt.Sprint(b.Fixes))
	backfill := changed(t, today, "history:throughput=20MB/s history:retention=7d for=2d")
	require.NotEmpty(t, backfill.Fixes)
	for _, fix := range backfill.Fixes {
		assert.NotContains(t, strings.Join(fix.Settings, " "), "retention")
	}
}

func TestALoadIsJudgedByItsHighestLevel(t *testing.T) {
	t.Parallel()
	// The segments of so many partitions swing by more than the load adds.
	const today = "brokers=6 disk=2TB replicas=3 partitions=1200 throughput=5MB/s retention=5d today=steady-state"
	b := changed(t, today, "throughput=1.5x for=1d")
	assert.InDelta(t, 100*float64(b.Transition.Highest)/2e12, judgedLevel(t, b), 0.01)

	b = changed(t, "brokers=3 disk=4TB replicas=3 disk.used=92% retention=7d today=steady-state", "throughput=2.2x for=4d retention=3d")
	assert.InDelta(t, 92.0/7*3*2.2, judgedLevel(t, b), 1.5)
	require.NotEmpty(t, b.Fixes)
	for _, fix := range b.Fixes {
		assert.NotContains(t, fix.Effect, "settles")
	}
}

func TestATinyRaiseOfFullDisksHasAnAnswer(t *testing.T) {
	t.Parallel()
	assert.Equal(t, "fails", changed(t, "brokers=3 disk=2TB replicas=3 partitions=12 throughput=10MB/s retention=3d", "throughput=1.0001x").Status)
}
