package core

import (
	"cmp"
	"math/bits"
	"sync"
)

// partitionOf returns the partition that Kafka's default partitioner chooses for a key.
//
// Kafka: BuiltInPartitioner.partitionForKey, Utils.murmur2, Utils.toPositive.
func partitionOf(key string, partitions int) int {
	return int(murmur2(key)&0x7fffffff) % partitions
}

// murmur2 is Kafka's hash of a key.
func murmur2(key string) uint32 {
	const m = 0x5bd1e995
	h := uint32(0x9747b28c) ^ uint32(len(key))
	for ; len(key) >= 4; key = key[4:] {
		k := uint32(key[0]) | uint32(key[1])<<8 | uint32(key[2])<<16 | uint32(key[3])<<24
		k *= m
		k ^= k >> 24
		k *= m
		h = h*m ^ k
	}
	for i := len(key) - 1; i >= 0; i-- {
		h ^= uint32(key[i]) << (8 * i)
		if i == 0 {
			h *= m
		}
	}
	h ^= h >> 13
	h *= m
	return h ^ h>>15
}

// zipfWeights returns weights ∝ 1/i^(s/100) for i from 1, each at least 1; they add up to about 2^22, so that the rates are exact.
func zipfWeights(n int, s int64) []int64 {
	raw := make([]uint64, n)
	var sum uint64
	for i := range raw {
		raw[i] = inversePower(uint64(i+1), uint64(s))
		sum += raw[i] >> 24 // n ≤ 2^20 of at most 2^62
	}
	weights := make([]int64, n)
	for i, w := range raw {
		// The weight is w × zipfSum / sum. The 128-bit product is shifted by the same 24 bits as the sum.
		hi, lo := bits.Mul64(w, zipfSum)
		q, _ := bits.Div64(hi>>24, hi<<40|lo>>24, max(sum, 1))
		weights[i] = max(int64(q), 1)
	}
	return weights
}

// inversePower returns 2^62 / i^(s/100), and at least 1. It calculates 2^(62 − log2(i)·s/100) in fixed point, with whole
// numbers only, so that the result is the same on every platform.
func inversePower(i, s uint64) uint64 {
	// log2 of i, with 40 binary places. Squaring x doubles its logarithm, so each square yields the next place: 1 if the
	// square is at least 2, which is then halved.
	whole := uint64(bits.Len64(i) - 1)
	x := i << (62 - whole) // 1 ≤ x < 2, with 62 places
	var frac uint64
	for range 40 {
		hi, lo := bits.Mul64(x, x)
		x = hi<<2 | lo>>62 // the square has 124 places, of which 62 are kept
		frac <<= 1
		if x >= 1<<63 { // 2, with 62 places
			frac |= 1
			x >>= 1
		}
	}
	exponent := (whole<<40 | frac) * s / 100          // log2(i)·s/100 with 40 places; it fits, as i ≤ 2^20 and s ≤ 1000
	shift, places := exponent>>40, exponent&(1<<40-1) // its whole part and its fraction
	if shift > 61 {
		return 1 // the result would be below 1
	}
	// Divide 2^62 by 2 to the power of the fraction: by √2 for its first binary place, by √√2 for the second, and so on.
	value := uint64(1) << 62
	for i, root := range rootsOfHalf() {
		if places&(1<<(39-i)) != 0 {
			hi, lo := bits.Mul64(value, root)
			value = hi<<1 | lo>>63 // drops the root's 63 places
		}
	}
	return max(value>>shift, 1)
}

// rootsOfHalf returns 2^-1/2, 2^-1/4 and so on, with 63 places.
var rootsOfHalf = sync.OnceValue(func() []uint64 {
	roots, root := make([]uint64, 40), uint64(1)<<62
	for i := range roots {
		root = squareRoot(root)
		roots[i] = root
	}
	return roots
})

// squareRoot is √(x·2^63) rounded down, for x < 2^63.
func squareRoot(x uint64) uint64 {
	hi, lo := x>>1, x<<63
	least, most := uint64(0), uint64(1)<<63
	for least < most {
		middle := least + (most-least+1)/2
		h, l := bits.Mul64(middle, middle)
		if cmp.Or(cmp.Compare(h, hi), cmp.Compare(l, lo)) <= 0 {
			least = middle
		} else {
			most = middle - 1
		}
	}
	return least
}
