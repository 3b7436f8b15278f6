package infer

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/measured"
)

// Highest returns the largest x from 1 to most for which usage(x) is at most limit, to within 0.2 %. It returns 0 if there is
// none. guess is the first x to try. usage must rise with x, and returns false if x cannot be simulated.
//
// bounded is false if no x was found that exceeds the limit, because the search ended at most or at the limits of the
// simulation. The result has been tried.
func Highest(guess, most int64, limit calc.Bytes, usage func(x int64) (calc.Bytes, bool)) (x int64, bounded bool) {
	type probe struct {
		x     int64
		bytes calc.Bytes // 0 if x cannot be simulated
	}
	var fits, over probe
	next := min(max(guess, 1), most)
	for round := 0; ; round++ {
		bytes, ok := usage(next)
		switch {
		case !ok:
			over = probe{next, 0}
		case bytes > limit:
			over = probe{next, bytes}
		default:
			fits = probe{next, max(bytes, 1)}
		}
		switch gap := over.x - fits.x; {
		case fits.x == most:
			return most, false
		case over.x == 0: // overshoot, to find the other side
			next = intmath.MulDiv(fits.x, int64(limit), int64(fits.bytes))
			next = min(most, intmath.Add(next, intmath.MulDiv(next, 1<<min(3*round, 12), 64)+1), intmath.MulDiv(fits.x, 1000, 1))
		case gap <= 1 || gap <= fits.x/500 || over.bytes == 0 && gap <= fits.x:
			return fits.x, over.bytes > 0
		case fits.x == 0:
			next = max(1, intmath.MulDiv(over.x, int64(limit), int64(max(over.bytes, 4*limit*calc.Bytes(min(round, 1)))))*3/4>>min(2*round, 16))
			next = min(next, over.x-1)
		case over.bytes == 0 || round > 6 && round%2 == 0: // usage rises in steps
			next = fits.x + gap/2
		default:
			next = fits.x + intmath.MulDiv(gap, int64(limit-fits.bytes), int64(over.bytes-fits.bytes))
			next = min(max(next-next/1500, fits.x+fits.x/500, fits.x+1), over.x-1) // aim just below, so that the next probe ends the search
		}
	}
}

// The range in which the highest throughput of a topic is searched.
const (
	FirstGuess measured.PerDay = 1_000_000 * 86_400
	Fastest    measured.PerDay = 1e12 * 86_400
)

// MostProbeEvents limits one simulation of a search whose result only accompanies an answer.
const MostProbeEvents = 1_000_000

// Events estimates the cost of a scenario. Periodic checks that find nothing to do are skipped by the simulation, so they
// do not count.
func Events(s calc.Scenario) int64 {
	broker := s.Broker()
	return max(0, s.EventBound()-int64(s.Horizon()/broker.RetentionCheckInterval+s.Horizon()/broker.ProducerExpirationCheck))
}

// BriefHorizon returns a horizon that is enough for the peak of a scenario to within 0.1 %: two cycles of retention, and
// a thousand segments, or a week if that is less. settled is the end of the first cycle.
func BriefHorizon(s calc.Scenario, settled calc.Millis) calc.Millis {
	segments := calc.Millis(intmath.MulDiv(mostSegments*int64(s.Log().SegmentBytes), int64(calc.Second), max(s.Rate().PerSecond(), 1)))
	return max(intmath.Add(settled, settled), min(segments, 7*calc.Day), calc.Hour)
}

// HighestOf returns the highest throughput of a whole topic at which its disk does not fill up. It returns 0 if there is none,
// and Unbounded if every throughput that can be simulated fits.
func HighestOf(in calc.Input) measured.PerDay {
	for _, key := range [...]string{"produce", "topic.size", "partition.size", "oldest.record"} {
		in.Reset(key)
	}
	planned := in.IsSet("horizon")
	const whole = 1 << 30 // the size of the disk, because log directories can differ in size
	rate, bounded := Highest(int64(FirstGuess), int64(Fastest), whole-1, func(rate int64) (calc.Bytes, bool) {
		in := in
		set(&in, "topic.produce", measured.PerDay(rate).Rate().Text())
		if !planned && !in.IsSet("skew") && !in.IsSet("steps") {
			brief := in
			set(&brief, "horizon", "1s")
			if s, err := calc.NewScenario(brief); err == nil && !in.IsSet("produce.growth") {
				if settled, _ := s.SteadyHorizon(); settled < 10*calc.Day && BriefHorizon(s, settled) < 7*calc.Day {
					set(&in, "horizon", BriefHorizon(s, settled).Text())
				}
			}
		}
		s, err := calc.NewScenario(in)
		if err != nil || Events(s) > MostProbeEvents {
			return 0, false
		}
		if _, tiered := s.Remote(); tiered && !planned && s.UploadsFallBehind(s.MeanRate()) {
			return 2 * whole, true // any disk fills up in the end
		}
		a := calc.Run(s)
		return calc.Bytes(intmath.MulDivUp(int64(a.Disk.Most.Bytes), whole, int64(max(a.Disk.Size, 1)))), a.Timeline.Err() == nil
	})
	if !bounded && rate > 0 {
		return measured.Unbounded
	}
	return measured.PerDay(rate)
}
