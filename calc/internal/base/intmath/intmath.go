// Package intmath provides integer arithmetic that saturates instead of overflowing.
package intmath

import (
	"math"
	"math/bits"
	"runtime"
)

// hasWideProduct reports that one instruction gives a 128-bit product, which is faster than asking whether it is needed.
const hasWideProduct = runtime.GOARCH != "wasm"

// MulDiv is a·b/c rounded down, for a, b ≥ 0 and c > 0. The product may exceed 64 bits; a quotient above
// math.MaxInt64 becomes math.MaxInt64.
func MulDiv(a, b, c int64) int64 {
	if !hasWideProduct && Fits(a, b) {
		return int64(uint64(a*b) / uint64(c)) // unsigned: wasm has no signed division that Go can use as it is
	}
	hi, lo := bits.Mul64(uint64(a), uint64(b))
	if hi == 0 {
		return int64(min(lo/uint64(c), math.MaxInt64))
	}
	if hi >= uint64(c) {
		return math.MaxInt64
	}
	q, _ := bits.Div64(hi, lo, uint64(c))
	return int64(min(q, math.MaxInt64))
}

// Mul is a·b for a, b ≥ 0, held at math.MaxInt64.
func Mul(a, b int64) int64 { return MulDiv(a, b, 1) }

// Fits reports whether the product of a, b ≥ 0 is below 2^62 for sure. It is there for wasm, which has no 128-bit product.
func Fits(a, b int64) bool {
	return bits.LeadingZeros64(uint64(a))+bits.LeadingZeros64(uint64(b)) >= 66
}

// MulDivUp is a·b/c rounded up, with the limits of [MulDiv].
func MulDivUp(a, b, c int64) int64 {
	if !hasWideProduct && Fits(a, b) {
		return int64((uint64(a*b) + uint64(c-1)) / uint64(c))
	}
	hi, lo := bits.Mul64(uint64(a), uint64(b))
	lo, carry := bits.Add64(lo, uint64(c-1), 0)
	hi += carry
	if hi >= uint64(c) {
		return math.MaxInt64
	}
	q, _ := bits.Div64(hi, lo, uint64(c))
	return int64(min(q, math.MaxInt64))
}

// Add is a+b, held at the limits of int64 instead of wrapping.
func Add[T ~int64](a, b T) T {
	c := a + b
	if (c > a) == (b > 0) {
		return c
	}
	if b > 0 {
		return math.MaxInt64
	}
	if b < 0 {
		return math.MinInt64
	}
	return a
}

// GCD is the greatest common divisor of a, b ≥ 0, not both 0.
func GCD(a, b int64) int64 { return int64(GCDUint(uint64(a), uint64(b))) }

// GCDUint is [GCD] for unsigned numbers. After one division it only shifts and subtracts, which is faster.
func GCDUint(a, b uint64) uint64 {
	if b == 0 {
		return a
	}
	if a %= b; a == 0 {
		return b
	}
	twos := bits.TrailingZeros64(a | b)
	for a >>= bits.TrailingZeros64(a); b != 0; a, b = min(a, b), max(a, b)-min(a, b) {
		b >>= bits.TrailingZeros64(b)
	}
	return a << twos
}

// Simplest returns the largest fraction p/q ≤ num/den with q ≤ n, in lowest terms, for num ≥ 0 and den, n ≥ 1. For every
// i ≤ n, floor(i·p/q) equals floor(i·num/den). It follows the continued fraction, whose terms alternate between the two sides.
func Simplest(num, den, n int64) (p, q int64) {
	p, q = 0, 1
	for aboveP, aboveQ := int64(1), int64(0); aboveQ <= n; {
		if den == 0 {
			return aboveP, aboveQ
		}
		k := num / den
		if q+k*aboveQ > n {
			k = (n - q) / aboveQ
			return p + k*aboveP, q + k*aboveQ
		}
		if p, q, num = p+k*aboveP, q+k*aboveQ, num%den; num == 0 {
			break
		}
		aboveP, aboveQ, den = aboveP+den/num*p, aboveQ+den/num*q, den%num
	}
	return p, q
}

// FirstAt is the least i ≥ 0 with floor(i·num/den) ≥ d, or math.MaxInt64.
func FirstAt(d, num, den int64) int64 {
	switch {
	case d <= 0:
		return 0
	case num == 0:
		return math.MaxInt64
	}
	return MulDivUp(d, den, num)
}
