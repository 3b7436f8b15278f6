package kafkaconf

import (
	"math"
	"math/bits"
	"slices"

	"github.com/partsize/partsize/calc/units"
)

// reducer merges neighbouring rows until no more than limit pieces are left, keeping every total.
type reducer struct {
	limit  int
	width  units.Millis // pieces are merged while they are no longer than this together; 0: only equal rates are merged
	pieces []rawPiece
	peak   int64 // the highest rate that was added
}

// rawPiece is a piece whose amount is the sum of rate times length, as a 128-bit number.
type rawPiece struct {
	length units.Millis
	rate   int64 // of the whole piece, or -1 if the rate varies or is not a whole number
	hi, lo uint64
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
	next := rawPiece{length: length, rate: -1}
	next.hi, next.lo = bits.Mul64(uint64(value), uint64(weight))
	if next.hi < uint64(length) {
		rate, rest := bits.Div64(next.hi, next.lo, uint64(length))
		if rest == 0 && rate <= math.MaxInt64 {
			next.rate = int64(rate)
		}
		r.peak = max(r.peak, int64(min(rate, math.MaxInt64)))
	}
	if n := len(r.pieces); n > 0 {
		last := &r.pieces[n-1]
		if last.rate == next.rate && next.rate >= 0 || last.length+length <= r.width {
			last.join(next)
			return
		}
	}
	if r.pieces = append(r.pieces, next); len(r.pieces) >= 4*r.limit {
		r.shrink(2 * r.limit)
	}
}

// shrink merges pieces until at most n are left. Short pieces are merged first, so that a burst is not averaged with a
// long quiet period.
func (r *reducer) shrink(n int) {
	for len(r.pieces) > n {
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
			if last.length+p.length <= r.width {
				last.join(p)
			} else {
				kept = append(kept, p)
			}
		}
		r.pieces = kept
	}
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
