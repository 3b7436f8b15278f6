package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/units"
)

// Series is a size in each interval of an [Axis]. It may be shorter than the axis: its last size then continues. Series are
// shared, and never changed.
type Series []units.Bytes

// At returns the size in an interval.
func (c Series) At(interval int) units.Bytes { return c[min(interval, len(c)-1)] }

// From returns the series from an interval on.
func (c Series) From(interval int) Series { return c[min(interval, len(c)-1):] }

// Expanded returns a new slice with the size in each of n intervals.
func (c Series) Expanded(n int) []units.Bytes {
	sizes := make([]units.Bytes, n)
	for i := copy(sizes, c); i < n; i++ {
		sizes[i] = c[len(c)-1]
	}
	return sizes
}

// Trimmed returns the same series without repetitions of its last size.
func (c Series) Trimmed() Series {
	n := len(c)
	for n > 1 && c[n-2] == c[n-1] {
		n--
	}
	if n == len(c) {
		return c
	}
	return slices.Clone(c[:n])
}

// Adder adds series to a sum. The constant end of a series costs one addition.
type Adder struct {
	sum  []units.Bytes
	ends []units.Bytes // what is added from each interval on
}

// NewAdder returns an Adder for a sum, which is complete after [Adder.Finish].
func NewAdder(sum []units.Bytes) Adder { return Adder{sum, make([]units.Bytes, len(sum))} }

// Add adds count times a series.
func (a Adder) Add(c Series, count int64) {
	last := min(len(c), len(a.sum)) - 1
	Add(a.sum[:last], c, count)
	a.ends[last] += units.Bytes(count) * c[last]
}

// Finish adds the constant ends.
func (a Adder) Finish() {
	var end units.Bytes
	for i, more := range a.ends {
		end += more
		a.sum[i] += end
	}
}
