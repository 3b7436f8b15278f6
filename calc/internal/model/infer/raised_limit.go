package infer

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// This file raises a size limit that all partitions can reach to the largest one that fits at the known traffic.

// LimitProbe is the fullest disk under a size limit. Its zero value does not fit.
type LimitProbe struct {
	Size          units.Bytes // the limit
	Used, Allowed units.Bytes // both are 0 if the level is unknown
	// Reaching is the number of replicas on that disk which grow with the limit, byte for byte. It is 0 if that is unknown.
	Reaching int64
	Fits     bool // also false if something other than the level speaks against the limit
}

// allLevel is the level of a disk that has all it is allowed.
const allLevel = 1_000_000

func (p LimitProbe) level() int64 {
	return intmath.MulDiv(int64(p.Used), allLevel, int64(max(p.Allowed, 1)))
}

// Projected returns the limit at which the disk has all it is allowed, if the same replicas reach it. It is 0 if those are unknown.
func (p LimitProbe) Projected() units.Bytes {
	if p.Reaching == 0 {
		return 0
	}
	return max(p.Size+(p.Allowed-p.Used)/units.Bytes(p.Reaching), 1)
}

// LimitSearch finds the largest size limit that fits.
type LimitSearch struct {
	From  LimitProbe  // a limit that is known to fit
	First units.Bytes // the first limit to try; 0 to estimate it
	Most  units.Bytes
	Units format.Units
	Try   func(size units.Bytes) LimitProbe
}

// Largest returns a limit that has been tried, and that can be written in the units. It is 0 unless that is at least 2 % above From.
// Unlike [Highest], it needs few probes for a level that hardly rises with the limit, because most partitions stay below it.
func (s LimitSearch) Largest() units.Bytes {
	const mostProbes = 16
	var earlier, over LimitProbe
	projected := s.First
	fits, most := s.From, s.rounded(s.Most)
	for n := range mostProbes {
		least := s.above(fits.Size, max(fits.Size/200, s.From.Size+s.From.Size/50-fits.Size))
		isExhausted := earlier.Size > 0 && fits.Used <= fits.Allowed && fits.Reaching > 0 && fits.Projected() < least
		if least > most || isExhausted {
			break
		}
		guess := nextLimit(earlier, fits, over, n)
		if n == 0 && projected > 0 || fits.Size < projected && projected <= most {
			guess = projected
		}
		size := min(max(s.rounded(guess), least), most)
		p := s.Try(size)
		p.Size = size
		projected = p.Projected()
		if p.Fits {
			earlier, fits = fits, p
		} else {
			over, most = p, s.rounded(size-1)
		}
	}
	if fits.Size == s.From.Size {
		return 0
	}
	return fits.Size
}

// nextLimit estimates the limit at which the disk has all it is allowed. earlier is the probe that fitted before, and over the lowest that
// does not. Both may be empty. n counts the probes.
func nextLimit(earlier, fits, over LimitProbe, n int) units.Bytes {
	// Each partition that stays below a limit makes the level rise more slowly, so this estimate is low.
	guess := intmath.Add(fits.Size, fits.Size)
	if fits.level() < allLevel && earlier.level() < fits.level() {
		guess = min(crossing(earlier, fits), units.Bytes(intmath.Mul(int64(fits.Size), 16)))
	}
	middle := fits.Size + (over.Size-fits.Size)/2
	switch isTooFull := over.level() >= allLevel; {
	case over.Size == 0:
		return guess
	case !isTooFull && earlier.Size == 0: // what speaks against that limit may speak against any
		return 0
	case !isTooFull, fits.level() >= allLevel, n > 4 && n%2 == 1: // the level does not show the way, or rises in steps
		return middle
	case earlier.Size == 0:
		return crossing(fits, over)
	}
	return min(guess, crossing(fits, over))
}

// crossing returns the limit at which the line through two probes reaches the allowed level. The second has the higher level.
func crossing(low, high LimitProbe) units.Bytes {
	return intmath.Add(low.Size, units.Bytes(intmath.MulDiv(int64(high.Size-low.Size), allLevel-low.level(), high.level()-low.level())))
}

// rounded returns a size as a setting has it.
func (s LimitSearch) rounded(size units.Bytes) units.Bytes {
	return s.Units.DownAsSetting(max(size, 1))
}

// above returns a rounded size that exceeds another by at least a step, and by little more.
func (s LimitSearch) above(size, step units.Bytes) units.Bytes {
	least := size + max(step, 1)
	for next := least; ; next += next/1000 + 1 {
		if rounded := s.rounded(next); rounded >= least {
			return rounded
		}
	}
}
