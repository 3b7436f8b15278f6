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

// Each scan has other look-ups, and so finds other peaks in the same past. A small flood that has just begun may not outgrow that
// difference. Measured series have spikes of its size that end by themselves.
func TestAFloodThatCountsAsLastingGoesOnDoingSo(t *testing.T) {
	for seed := range uint64(testsize.Pick(8, 120)) {
		past, span := restless(rand.New(rand.NewPCG(seed, 1))), []units.Millis{3 * day, 4 * day, week, 2 * week}[seed%4]
		for _, flood := range []float64{4, 10, 300} {
			first := 0
			for minutes := 5; minutes <= 180; minutes += 5 {
				lasts := inThreeDays(scanned(past.flooded(float64(minutes)/60, flood), span)) > 1+flood/3
				if lasts && first == 0 {
					first = minutes
				}
				mayBeSpike := flood < 10 && minutes < 90
				if first > 0 && !assert.True(t, lasts || mayBeSpike, "seed %d, %.0f times: %d min, but not %d min", seed, flood, first, minutes) {
					break
				}
			}
			assert.Positive(t, first, "seed %d, %.0f times", seed, flood)
		}
	}
}

func steady(float64) float64 { return 1 }

func TestAFloodLastsOnceItFarExceedsAnEarlierBurst(t *testing.T) {
	past := rate(steady).between(50, 51, 11)
	assert.Less(t, inThreeDays(scanned(past.flooded(1.5, 20), week)), 2.0)
	for _, hours := range []float64{2.5, 3, 5, 12, 30} {
		assert.InEpsilon(t, 21, inThreeDays(scanned(past.flooded(hours, 20), week)), 0.2, hours)
	}
}

func TestAnOlderAndLowerRiseDoesNotShortenAFlood(t *testing.T) {
	past := rate(steady).between(100, 101, 50)
	alone, afterRise := Of(scanned(past.flooded(3, 20), week)), Of(scanned(past.between(0, 48, 1.3).flooded(3, 20), week))
	assert.InEpsilon(t, int64(9*hour/2), int64(alone.Shape.RiseEnds()), 0.1)
	assert.InEpsilon(t, int64(9*hour/2), int64(afterRise.Shape.RiseEnds()), 0.1)
}

func TestBusyHoursThatRecurAreNoFlood(t *testing.T) {
	kinds := []struct{ period, hours, factor float64 }{{24, 2, 2.5}, {24, 3, 4}, {24, 8, 2.1}, {24, 8, 3}, {24, 8, 5}, {8, 1, 50}, {5, 1, 50}, {3, 1, 50}}
	for _, span := range []units.Millis{day, 2 * day, 3 * day, week} {
		for _, busy := range kinds {
			for elapsed := 0.25; elapsed <= busy.hours; elapsed += 0.25 {
				h := scanned(func(age float64) float64 {
					if math.Mod(elapsed-age+240, busy.period) < busy.hours+0.01 {
						return busy.factor
					}
					return 1
				}, span)
				if span > day || busy.period < 24 { // otherwise retention has deleted the earlier run
					assert.Zero(t, h.findFlood().level, "%d d, %v, after %v h", span/day, busy, elapsed)
				}
			}
		}
	}
}

func TestMondayMorningIsNoFlood(t *testing.T) {
	for _, factor := range []float64{2.05, 2.2, 3, 10} {
		for elapsed := 0.25; elapsed <= 8; elapsed += 0.25 {
			h := scanned(func(age float64) float64 {
				if sinceMonday := math.Mod(elapsed-age+168, 168); sinceMonday < 120 && math.Mod(sinceMonday, 24) < 8.01 {
					return factor
				}
				return 1
			}, week)
			assert.Zero(t, h.findFlood().level, "%v times, after %v h", factor, elapsed)
		}
	}
}
