package sim

import (
	"math"
)

// KeyDistribution is how a partition's records are spread over its keys.
type KeyDistribution uint8

// The distributions of keys.
const (
	UniformKeys KeyDistribution = iota // each record has any key with equal probability
	ZipfKeys                           // the probability of the k-th key is proportional to 1/k^exponent
	CycleKeys                          // the keys are written in turn
	UniqueKeys                         // no key is written twice
)

//text:no
var distributionNames = [...]string{"uniform", "zipf", "cycle", "unique"}

// String returns the distribution's name in record.keys.distribution.
func (d KeyDistribution) String() string { return distributionNames[d] }

// KeyModel describes a partition's records statistically.
type KeyModel struct {
	Distribution KeyDistribution
	Keys         int64       // distinct keys, at least 1; not used for [UniqueKeys]
	ZipfExponent int64       // in billionths
	Tombstones   int64       // share of the records that have a null value, in billionths
	Shape        RecordShape // of the other records
}

// keyCurve gives the expected number of keys that do not occur in n consecutive records. A record
// survives compaction if its key does not occur after it, so the records that have from a to b newer
// ones leave unseen(a) − unseen(b) survivors, whatever cleanings came before.
type keyCurve struct {
	distribution KeyDistribution
	keys         float64
	cells        [][4]float64 // cubic pieces of the curve from n = 1 on, for random keys
	flat         float64      // nearly all of this many newest records survive
}

// The curve of random keys is tabulated in 2^cellBits cells per power of two. The leading bits of a
// float64 are then the number of its cell, and the others its position in the cell.
const (
	cellBits  = 4
	cellShift = 52 - cellBits    // a float64 has 52 bits of fraction
	firstCell = 1023 << cellBits // the leading bits of 1.0, whose biased exponent is 1023
)

// keyClass is a set of keys that are about equally likely. n records miss one of them with the
// probability e^(−rate·n).
type keyClass struct{ keys, rate float64 }

// newKeyCurve returns the curve of a model. For random keys it is a sum of exponentials, which is too slow to evaluate in
// every cleaning, so it is tabulated.
func newKeyCurve(m *KeyModel) *keyCurve {
	c := &keyCurve{distribution: m.Distribution, keys: float64(max(m.Keys, 1))}
	if m.Distribution != UniformKeys && m.Distribution != ZipfKeys {
		return c // the curves of keys in turn and of unique keys are straight lines
	}
	classes := keyClasses(m)
	// at returns the number of records at which a cell begins, and the curve's value and slope there.
	at := func(cell int) (n, unseen, slope float64) {
		n = math.Float64frombits(uint64(firstCell+cell) << cellShift)
		for _, class := range classes {
			missed := mul(class.keys, expNegative(mul(class.rate, n)))
			unseen, slope = unseen+missed, slope-mul(class.rate, missed)
		}
		return n, unseen, slope
	}
	const (
		noKeys    = 1e-9 // the table ends once fewer keys are unseen
		nearlyAll = 0.95 // probability of survival, which is minus the slope
	)
	n0, y0, slope0 := at(0)
	for n0 < 1<<63 && y0 > noKeys { // no log has 2^63 records, because offsets are int64
		// Each cell is the cubic that has the curve's value and slope at both ends (Hermite interpolation).
		n1, y1, slope1 := at(len(c.cells) + 1)
		d0, d1, rise := mul(slope0, n1-n0), mul(slope1, n1-n0), y1-y0
		c.cells = append(c.cells, [4]float64{y0, d0, mul(3, rise) - mul(2, d0) - d1, d0 + d1 - mul(2, rise)})
		if slope1 < -nearlyAll {
			c.flat = n1 // up to here, stepFrom needs only one step
		}
		n0, y0, slope0 = n1, y1, slope1
	}
	return c
}

// keyClasses groups Zipf keys whose ranks are at most an eighth apart. Uniform keys are one class.
func keyClasses(m *KeyModel) []keyClass {
	keys := max(m.Keys, 1)
	if m.Distribution == UniformKeys {
		return []keyClass{{float64(keys), missRate(1 / float64(keys))}}
	}
	exponent := float64(m.ZipfExponent) / WholeRatio
	weight := func(rank float64) float64 { return expNegative(mul(exponent, naturalLog(rank))) }
	var classes []keyClass
	total := 0.0
	for rank := int64(1); rank <= keys; {
		// Each of the first 15 keys is a class of its own, and the class at rank 800 has 100 keys, or as many as remain.
		const ranksPerKey = 8
		n := min(max(rank/ranksPerKey, 1), keys-rank+1)
		mean := weight(float64(rank))
		if n > 1 { // the average weight of the class, by Simpson's rule
			from, width := float64(rank)-0.5, float64(n)
			mean = (weight(from) + mul(4, weight(from+mul(width, 0.5))) + weight(from+width)) / 6
		}
		classes = append(classes, keyClass{float64(n), mean})
		total += mul(float64(n), mean)
		rank += n
	}
	// So far, rate holds a key's weight. Its share of the total is the probability that a record has that key.
	for i := range classes {
		classes[i].rate = missRate(classes[i].rate / total)
	}
	return classes
}

// missRate returns −ln(1 − p). n records all miss a key of probability p with the probability (1 − p)^n = e^(−rate·n).
func missRate(p float64) float64 {
	const tiny = 1e-5
	if p < tiny {
		return p + mul(mul(p, p), 0.5) // 1 − p would lose digits of p, so use the first two terms of the series
	}
	const nearlyZero = 1e-30 // a single key has p = 1, and 0 has no logarithm
	return -naturalLog(max(1-p, nearlyZero))
}

// unseen returns the expected number of keys that do not occur in n records. The curve is extended to n < 0, and is
// negative for unique keys, so that its differences are always numbers of survivors.
func (c *keyCurve) unseen(n float64) float64 {
	switch {
	case c.distribution == UniqueKeys:
		return -n // every record has a new key
	case c.distribution == CycleKeys || n < 1:
		return max(0, c.keys-n) // no key repeats within one cycle, or before the table begins at one record
	}
	bits := math.Float64bits(n)
	i := int(bits>>cellShift) - firstCell
	if i >= len(c.cells) {
		return 0 // the table ends where all keys have occurred
	}
	// t is the position of n within its cell, from 0 to 1.
	cell, t := &c.cells[i], mul(float64(int64(bits&(1<<cellShift-1))), 1.0/(1<<cellShift))
	return cell[0] + mul(t, cell[1]+mul(t, cell[2]+mul(t, cell[3])))
}

// stepFrom returns a number of newer records above n, up to which the probability of survival
// hardly changes.
func (c *keyCurve) stepFrom(n float64) float64 {
	switch {
	case n < 0:
		return 0 // records beyond the end of a cleaning all survive
	case c.distribution == CycleKeys && n < c.keys:
		return c.keys // so do those of the newest cycle
	case c.distribution == CycleKeys || c.distribution == UniqueKeys:
		return math.Inf(1) // no record of an older cycle survives, and every record with a unique key does
	}
	// For random keys, a step is an eighth of n. It covers at least one record, and all the newest ones that nearly all survive.
	const growth = 1.125
	return max(n+1, mul(n, growth), c.flat)
}

// recordsFor returns how many consecutive records are expected to hold the given number of distinct
// keys, or math.MaxInt64 if they never do.
func (c *keyCurve) recordsFor(distinct float64) int64 {
	const most = 1 << 62
	target := c.unseen(0) - distinct
	if c.unseen(most) > target || target == 0 && c.distribution != CycleKeys {
		// There are too few keys, or every key is needed. Keys in turn all occur within one cycle. With random keys, the
		// expected number of unseen keys never reaches 0, although the table ends with 0.
		return math.MaxInt64
	}
	return searchInt64(most, func(n int64) bool { return c.unseen(float64(n)) <= target })
}

// recordsToSettle returns after how many records all but half a percent of the keys have been
// written, or math.MaxInt64 if new keys never stop arriving.
func (c *keyCurve) recordsToSettle() int64 {
	if c.distribution == UniqueKeys {
		return math.MaxInt64
	}
	const settledShare = 0.995
	return c.recordsFor(mul(c.keys, settledShare))
}

// Milestones returns after how many records a dedupe buffer for mapKeys keys is full, and after how
// many nearly all keys have been written. math.MaxInt64 stands for never.
func (m *KeyModel) Milestones(mapKeys int64) (reach, settle int64) {
	c := newKeyCurve(m)
	return c.recordsFor(float64(mapKeys)), c.recordsToSettle()
}

// searchInt64 is [sort.Search] for int64, which int is not on every platform.
func searchInt64(n int64, holds func(int64) bool) int64 {
	low := int64(0)
	for low < n {
		if middle := low + (n-low)/2; holds(middle) {
			n = middle
		} else {
			low = middle + 1
		}
	}
	return low
}

// Results must be equal on all platforms. Package math has assembly versions of Exp and Log that
// differ in the last bit, so this file has its own. The compiler may also fuse x*y + z into one
// instruction, unless the product is converted explicitly, so every product goes through mul.

func mul(x, y float64) float64 { return float64(x * y) }

// expNegative returns e^−x for x ≥ 0.
func expNegative(x float64) float64 {
	const underflow = 700 // e^−700 is about 1e-304, near the smallest normal float64
	if x > underflow {
		return 0
	}
	// e^−x = 2^−halvings · e^−rest, where rest is below ln 2. Its Taylor series is summed to the precision of a float64.
	halvings := math.Floor(x / math.Ln2)
	rest, sum := x-mul(halvings, math.Ln2), 1.0
	for term, i := 1.0, 1.0; math.Abs(term) > 1e-17; i++ {
		term = mul(term, -rest) / i
		sum += term
	}
	return math.Ldexp(sum, -int(halvings))
}

// naturalLog returns ln x for x > 0.
func naturalLog(x float64) float64 {
	// x = fraction · 2^exponent, and ln fraction = 2·(z + z³/3 + z⁵/5 + …). With the fraction between √2/2 and √2, |z| is
	// below 0.18, so the terms up to z²³ reach the precision of a float64.
	fraction, exponent := math.Frexp(x)
	if fraction < math.Sqrt2/2 {
		fraction, exponent = mul(fraction, 2), exponent-1
	}
	z, sum := (fraction-1)/(fraction+1), 0.0
	for power, i := z, 1.0; i < 24; power, i = mul(power, mul(z, z)), i+2 {
		sum += power / i
	}
	return mul(2, sum) + mul(float64(exponent), math.Ln2)
}

// anyOf returns the probability that at least one of n records survives, if each does with probability p. A fraction in
// n stands for one more record in that share of the cases.
func anyOf(p, n float64) float64 {
	if p >= 1 {
		return min(n, 1) // every record survives, and n = 0.3 means a record in 30 % of the cases
	}
	const rare = 1e-6
	if linear := mul(p, n); linear < rare {
		return linear // two survivors are negligible, and 1 − none would lose digits
	}
	// none is the probability that no record survives. (1 − p)^whole is calculated by repeated squaring.
	whole := int64(n)
	none := 1 - mul(n-float64(whole), p)
	for factor := 1 - p; whole > 0; factor, whole = mul(factor, factor), whole>>1 {
		if whole&1 == 1 {
			none = mul(none, factor)
		}
	}
	return 1 - none
}
