package cluster

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/measured"
)

// This file divides the total throughput of an [Account].

// MayInclude reports whether a total can include the specified throughputs of some topics. Such figures are rarely within 5 %.
func MayInclude(total measured.PerDay, d *Description) bool {
	specified, _ := d.namedRates()
	return total >= specified-specified/20
}

// namedRates returns what the user's topics receive in an average day, by whether that is specified or inferred from a size.
func (d *Description) namedRates() (specified, inferred measured.PerDay) {
	for i := range d.Topics {
		t := &d.Topics[i]
		rate := measured.PerDay(intmath.Mul(d.meanDailyBytes(t), int64(max(t.Count, 1))))
		switch {
		case !IsUserTopic(t):
		case t.size.Applies():
			inferred = intmath.Add(inferred, rate)
		default:
			specified = intmath.Add(specified, rate)
		}
	}
	return specified, inferred
}

// rateLeft returns what some topics leave of a total. It is 0 if that is only a rounding error, or if their sizes imply more.
func rateLeft(total measured.PerDay, d *Description) measured.PerDay {
	if total == 0 {
		return 0
	}
	specified, inferred := d.namedRates()
	if left := total - intmath.Add(specified, inferred); left > total/100 {
		return left
	}
	return 0
}
