package sim

import "math"

// recent remembers the last results of a function of three numbers, of which at least one is not 0.
type recent[V any] [1 << recentBits]struct {
	a, b, c float64
	value   V
}

const recentBits = 5

// find returns the place of a result. Unless it is known, the caller must set it.
func (r *recent[V]) find(a, b, c float64) (value *V, known bool) {
	const odd = 0x9e3779b97f4a7c15
	hash := (math.Float64bits(a)>>24*odd + math.Float64bits(b)>>24) * odd
	slot := &r[hash>>(64-recentBits)]
	known = slot.a == a && slot.b == b && slot.c == c
	slot.a, slot.b, slot.c = a, b, c
	return &slot.value, known
}
