package traffic

import (
	"math"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/units"
)

// restless has a daily cycle, and hours that differ from it by up to a quarter. Its noise is near the limit of calm.
func restless(random *rand.Rand) rate {
	var hours [15 * 24]float64
	phase, minutes := random.Float64()*2*math.Pi, random.Float64()
	for i := range hours {
		hours[i] = (1 + 0.5*math.Sin(phase+float64(i)*math.Pi/12)) * (0.75 + random.Float64()/2)
	}
	return func(age float64) float64 { return hours[int(age+3+minutes)] }
}

// flooded returns the traffic after some hours of a flood.
func (r rate) flooded(hours, flood float64) rate {
	return func(age float64) float64 {
		if age < hours {
			return r(age-hours) + flood
		}
		return r(age - hours)
	}
}

// scanned returns the history of a live scan.
func scanned(r rate, span units.Millis) History {
	const step = 5 * units.Minute
	amounts := make([]int64, span/step+1)
	for i := range len(amounts) - 1 {
		amounts[i+1] = amounts[i] + int64(r((float64(i)+0.5)/12)*usual*float64(step)/float64(day))
	}
	since := func(age units.Millis) int64 { return amounts[min(age, span)/step] }
	return History{Span: span, Kept: span, Step: slot, Blind: hour, Live: int64(r(0) * usual), Since: since}
}

// inThreeDays returns the relative throughput that the alarm assumes when any spike has ended.
func inThreeDays(h History) float64 { return total(Of(h), High, 3*day, 4*day) }

// isNoisy reports whether the cuts of a scan show more noise before a flood than calm traffic has.
func isNoisy(h History) bool {
	_, earlier, level := h.splitAtFlood()
	return len(earlier) > 0 && h.noiseFrom(earlier[0].from, times(level, burstLevel)) > 145
}

// Each scan has other look-ups. A small flood grows too slowly to outweigh those that make its past look noisy.
func TestAFloodThatCountsAsLastingGoesOnDoingSo(t *testing.T) {
	for seed := range uint64(testsize.Pick(24, 240)) {
		past, span := restless(rand.New(rand.NewPCG(seed, 1))), []units.Millis{3 * day, 4 * day, week, 2 * week}[seed%4]
		for _, flood := range []float64{4, 20, 300} {
			first := 0
			for minutes := 5; minutes <= 180; minutes += 5 {
				h := scanned(past.flooded(float64(minutes)/60, flood), span)
				lasts := inThreeDays(h) > 1+flood/3
				if lasts && first == 0 {
					first = minutes
				}
				if first > 0 && !assert.True(t, lasts || flood == 4 && isNoisy(h), "seed %d, %.0f times: %d min, but not %d min", seed, flood, first, minutes) {
					break
				}
			}
			assert.Positive(t, first, "seed %d, %.0f times", seed, flood)
		}
	}
}

func TestAFloodLastsOnceItExceedsAnEarlierBurst(t *testing.T) {
	past := rate(func(float64) float64 { return 1 }).between(50, 51, 41)
	assert.Less(t, inThreeDays(scanned(past.flooded(1.5, 20), week)), 2.0)
	for _, hours := range []float64{2.5, 3, 5, 12, 30} {
		assert.InEpsilon(t, 21, inThreeDays(scanned(past.flooded(hours, 20), week)), 0.2, hours)
	}
}

func TestBusyHoursThatRecurAreNoFlood(t *testing.T) {
	for _, span := range []units.Millis{2 * day, 3 * day, week} {
		for _, busy := range []struct{ hours, factor float64 }{{2, 2.5}, {3, 4}, {8, 3}, {8, 5}} {
			for elapsed := 0.25; elapsed <= busy.hours; elapsed += 0.25 {
				h := scanned(func(age float64) float64 {
					if math.Mod(elapsed-age+240, 24) < busy.hours+0.01 {
						return busy.factor
					}
					return 1
				}, span)
				unmeasured := h
				unmeasured.Live = 0
				assert.Equal(t, inThreeDays(unmeasured), inThreeDays(h), "%d d, %v, after %v h", span/day, busy, elapsed)
			}
		}
	}
}
