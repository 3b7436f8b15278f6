package kafkaconf

import (
	"errors"
	"math"
	"math/bits"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// reducer merges neighbouring rows until no more than limit pieces are left, keeping every total. The row with the highest rate
// stays a piece of its own.
type reducer struct {
	limit  int
	width  units.Millis // pieces are merged while they are no longer than this together; 0: only equal rates are merged
	pieces []rawPiece

	rows    int64 // that were added
	peak    int64 // their highest rate
	peakRow int64 // the first that has it
}

// rawPiece is a piece whose amount is the sum of rate times length, as a 128-bit number.
type rawPiece struct {
	length units.Millis
	rate   int64 // of the whole piece, or -1 if the rate varies or is not a whole number
	hi, lo uint64
	row    int64 // its first, counted from 0
}

func (p *rawPiece) join(q rawPiece) {
	if p.rate != q.rate {
		p.rate = -1
	}
	p.length += q.length
	var carry uint64
	p.lo, carry = bits.Add64(p.lo, q.lo, 0)
	p.hi += q.hi + carry
}

// add appends a piece of the given length whose amount is value times weight. For a rate, the weight is the length.
func (r *reducer) add(length units.Millis, value int64, weight units.Millis) {
	next := rawPiece{length: length, rate: -1, row: r.rows}
	r.rows++
	next.hi, next.lo = bits.Mul64(uint64(value), uint64(weight))
	if next.hi < uint64(length) {
		rate, rest := bits.Div64(next.hi, next.lo, uint64(length))
		if rest == 0 && rate <= math.MaxInt64 {
			next.rate = int64(rate)
		}
		if whole := int64(min(rate, math.MaxInt64)); whole > r.peak {
			r.peak, r.peakRow = whole, next.row
		}
	}
	if n := len(r.pieces); n > 0 {
		last := &r.pieces[n-1]
		if last.rate == next.rate && next.rate >= 0 || r.mayMerge(*last, next) {
			last.join(next)
			return
		}
	}
	if r.pieces = append(r.pieces, next); len(r.pieces) >= 4*r.limit {
		r.shrink(2 * r.limit)
	}
}

// mayMerge reports whether two neighbours may be averaged.
func (r *reducer) mayMerge(p, q rawPiece) bool {
	return p.length+q.length <= r.width && p.row != r.peakRow && q.row != r.peakRow
}

// shrink merges pieces until at most n are left. Short pieces are merged first, so that a burst is not averaged with a
// long quiet period.
func (r *reducer) shrink(n int) {
	const fewest = 3 // the peak, and a piece on each side
	for len(r.pieces) > max(n, fewest) {
		if r.width == 0 {
			r.width = math.MaxInt64
			for i := 1; i < len(r.pieces); i++ {
				r.width = min(r.width, r.pieces[i-1].length+r.pieces[i].length)
			}
		} else {
			r.width *= 2
		}
		kept := r.pieces[:1]
		for _, p := range r.pieces[1:] {
			last := &kept[len(kept)-1]
			if r.mayMerge(*last, p) {
				last.join(p)
			} else {
				kept = append(kept, p)
			}
		}
		r.pieces = kept
	}
}

// fill gives a series its pieces, and a notice if rows were merged. divisor is as in [reducer.finish].
func (r *reducer) fill(series *Series, divisor int64, backwards bool) error {
	var ok bool
	if series.Pieces, ok = r.finish(uint64(divisor), backwards); !ok {
		return seriesError(0, errors.New("the total exceeds 2^63; check the unit"))
	}
	if r.width > 0 {
		series.Notices = append(series.Notices, mergeNotice(series, r.width, intmath.MulDiv(r.peak, int64(units.Second), divisor)))
	}
	return nil
}

// finish divides the amounts by divisor. The remainder of each piece is carried to the next.
func (r *reducer) finish(divisor uint64, backwards bool) (pieces []Piece, ok bool) {
	r.shrink(r.limit)
	if backwards {
		slices.Reverse(r.pieces)
	}
	at := units.Millis(0)
	rest := uint64(0)
	total := int64(0)
	for _, p := range r.pieces {
		lo, carry := bits.Add64(p.lo, rest, 0)
		hi := p.hi + carry
		if hi >= divisor {
			return nil, false
		}
		var amount uint64
		amount, rest = bits.Div64(hi, lo, divisor)
		if amount > math.MaxInt64 || total > math.MaxInt64-int64(amount) {
			return nil, false
		}
		total += int64(amount)
		pieces = append(pieces, Piece{At: at, Length: p.length, Amount: int64(amount)})
		at += p.length
	}
	return pieces, true
}
