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

// equals reports whether two series have the same length and sizes. A shared one needs no comparison.
func (c Series) equals(other Series) bool {
	return len(c) == len(other) && (&c[0] == &other[0] || slices.Equal(c, other))
}

// Adder adds series to a sum. The constant end of a series costs one addition.
type Adder struct {
	sum  []units.Bytes
	ends []units.Bytes // what is added from each interval on
	// waiting are long series, which are added four at a time. Reading them side by side hides much of the wait for memory.
	waiting *batch
}

type batch struct {
	series [4]Series // without their ends
	counts [4]units.Bytes
	n      int
}

// NewAdder returns an Adder for a sum, which is complete after [Adder.Finish].
func NewAdder(sum []units.Bytes) Adder { return Adder{sum, make([]units.Bytes, len(sum)), new(batch)} }

// Add adds count times a series.
func (a Adder) Add(c Series, count int64) {
	last := min(len(c), len(a.sum)) - 1
	a.ends[last] += units.Bytes(count) * c[last]
	if last < len(a.sum)/4 {
		Add(a.sum[:last], c, count)
		return
	}
	b := a.waiting
	b.series[b.n], b.counts[b.n] = c[:last], units.Bytes(count)
	if b.n++; b.n == len(b.series) {
		common := min(len(b.series[0]), len(b.series[1]), len(b.series[2]), len(b.series[3]))
		b.addAll(a.sum[:common])
		b.addEach(a.sum, common)
	}
}

// addAll adds the start of a full batch.
func (b *batch) addAll(sum []units.Bytes) {
	w, x, y, z := b.series[0][:len(sum)], b.series[1][:len(sum)], b.series[2][:len(sum)], b.series[3][:len(sum)]
	k, l, m, n := b.counts[0], b.counts[1], b.counts[2], b.counts[3]
	for i := range sum {
		sum[i] += k*w[i] + l*x[i] + m*y[i] + n*z[i]
	}
}

// addEach adds the series from an interval on, and empties the batch.
func (b *batch) addEach(sum []units.Bytes, from int) {
	for i, c := range b.series[:b.n] {
		Add(sum[from:len(c)], c[from:], int64(b.counts[i]))
	}
	b.n = 0
}

// Finish adds the waiting series and the constant ends. More series can be added afterwards.
func (a Adder) Finish() {
	a.waiting.addEach(a.sum, 0)
	var end units.Bytes
	for i, more := range a.ends {
		end += more
		a.sum[i] += end
	}
	clear(a.ends)
}
