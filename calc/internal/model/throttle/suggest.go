package throttle

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// This file chooses the throttle to suggest.

const (
	// NoForecast stands for the time at which a disk is full, if nothing shows it.
	NoForecast = units.Millis(-1)
	// patience is how long a move may take before a higher throttle is suggested.
	patience = units.Hour
)

// choices are the values that may be suggested. One fetch can have a megabyte, so Kafka follows a lower throttle only roughly.
var choices = [...]units.ByteRate{1e6, 2e6, 5e6, 10e6, 20e6, 50e6, 100e6}

// WithMargin adds a tenth to a calculated time. A fetcher pauses once it has used its quota, and a busy broker resumes late.
func WithMargin(takes units.Millis) units.Millis { return intmath.Add(takes, takes/10) }

// Reason says why a throttle is suggested.
type Reason int

// The reasons.
const (
	TooLate   Reason = iota // no rate ends the move before a disk is full; the value only gives an idea of the time
	ForDisk                 // only a rate above [Assumed] ends the move before a disk is full
	ForWrites               // the writes need a rate above [Assumed]
	Suffices
)

// Suggestion is a throttle for a [Load].
type Suggestion struct {
	Rate units.ByteRate
	Reason
}

// Suggest returns the lowest round throttle that ends the copies within an hour, and in half the time until a disk is full. Failing
// that, or without the writes or a forecast, it returns the highest. If that is not enough, it returns the rate that is needed.
func (l Load) Suggest(fullIn units.Millis) Suggestion {
	highest := choices[len(choices)-1]
	if fullIn == 0 {
		return Suggestion{max(highest, l.lowest()), TooLate}
	}
	if fullIn != NoForecast { // the time must have room for its margin
		if needed := l.toEndWithin(max(fullIn/11*10, 1)); needed > max(highest, l.lowest()) {
			return Suggestion{needed, ForDisk}
		}
	}
	if l.lowest() > highest {
		return Suggestion{l.lowest(), ForWrites}
	}
	if fullIn != NoForecast && !l.UnknownWrites {
		for _, rate := range choices {
			if rate >= l.lowest() && l.Takes(rate) <= min(patience, fullIn/2) {
				return Suggestion{rate, Suffices}
			}
		}
	}
	return Suggestion{highest, Suffices}
}

// lowest returns the lowest throttle that may be suggested.
func (l Load) lowest() units.ByteRate { return intmath.Add(l.Least(), l.Least()) }

// toEndWithin returns a round throttle at which the copies take no longer than some time.
func (l Load) toEndWithin(time units.Millis) (needed units.ByteRate) {
	for _, d := range l.demands {
		if d.bytes > 0 {
			needed = max(needed, intmath.Add(d.mean, units.ByteRate(intmath.MulDivUp(int64(d.bytes), int64(units.Second), int64(time)))))
		}
	}
	return roundUp(needed)
}
