package units

import (
	"math"
	"math/bits"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// Rate is traffic: bytes of record batches, or records, over time. It is exact, a ratio of whole numbers in lowest terms.
// The zero Rate is nothing at all, of either kind.
type Rate struct {
	amount  int64  // bytes or records in per
	per     Millis // ≥ 1 unless amount is 0
	records bool
}

// RateOf is so many bytes of record batches in a time ≥ 1.
func RateOf(b Bytes, per Millis) Rate { return newRate(int64(b), int64(per), false) }

// RecordRateOf is so many records in a time ≥ 1.
func RecordRateOf(records int64, per Millis) Rate { return newRate(records, int64(per), true) }

func newRate(amount, per int64, records bool) Rate {
	if amount <= 0 {
		return Rate{}
	}
	g := intmath.GCD(amount, per)
	return Rate{amount / g, Millis(per / g), records}
}

// Zero reports whether it is no traffic.
func (r Rate) Zero() bool { return r.amount == 0 }

// Records reports whether it counts records; else it counts bytes.
func (r Rate) Records() bool { return r.records }

// Ratio is the amount, bytes or records, and the time in which it comes; per ≥ 1.
func (r Rate) Ratio() (amount int64, per Millis) { return r.amount, max(r.per, 1) }

// PerSecond is the amount a second, rounded up.
func (r Rate) PerSecond() int64 { return intmath.MulDivUp(r.amount, 1000, int64(max(r.per, 1))) }

// String is the rate to three significant digits, with a unit of time in which it is at least 1 where there is one:
// 5 MiB/s, 100 records/s, 2 records/h.
func (r Rate) String() string { return r.print(false) }

// Decimal is the rate like String, with its decimal unit: 5.24 MB/s.
func (r Rate) Decimal() string { return r.print(true) }

func (r Rate) print(decimal bool) string {
	if r.Zero() {
		return "0/s"
	}
	size, name := uint64(Second), "/s"
	for _, u := range [...]struct {
		size uint64
		name string
	}{{uint64(Second), "/s"}, {uint64(Minute), "/min"}, {uint64(Hour), "/h"}, {uint64(Day), "/d"}} {
		size, name = u.size, u.name
		if hi, lo := bits.Mul64(uint64(r.amount), size); hi != 0 || lo >= uint64(r.per) {
			break
		}
	}
	// amount·size/per; a product beyond 64 bits is rounded to bytes or records first
	n, d := uint64(r.amount), uint64(r.per)
	if hi, lo := bits.Mul64(n, size); hi == 0 {
		n = lo
	} else {
		n, d = uint64(intmath.MulDiv(r.amount, int64(size), int64(r.per))), 1
	}
	switch {
	case r.records && n == d:
		return "1 record" + name
	case r.records:
		return significant(n, d, 1000, "records", "k records", "M records", "G records", "T records") + name //text:yes
	case decimal:
		return significant(n, d, 1000, "B", "kB", "MB", "GB", "TB", "PB", "EB") + name
	}
	return significant(n, d, 1024, "B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB") + name
}

// Text is an exact way to write the rate. [ParseRate] reads it.
func (r Rate) Text() string { return r.text(Bytes.Text) }

// ShortText is like [Rate.Text], but uses a decimal unit where that is shorter: 50MB/s.
func (r Rate) ShortText() string { return r.text(Bytes.ShortText) }

func (r Rate) text(size func(Bytes) string) string {
	if r.Zero() {
		return "0/s"
	}
	amount, per := r.amount, int64(r.per)
	name := strconv.FormatInt(per, 10) + "ms"
	for _, u := range [...]struct {
		size int64
		name string
	}{{1000, "s"}, {60_000, "min"}, {3_600_000, "h"}, {86_400_000, "d"}} {
		if u.size%per == 0 && amount <= math.MaxInt64/(u.size/per) {
			amount, name = amount*(u.size/per), u.name
			break
		}
	}
	if r.records {
		return strconv.FormatInt(amount, 10) + " records/" + name //text:no
	}
	text := size(Bytes(amount))
	if !strings.HasSuffix(text, "B") {
		text += "B"
	}
	return text + "/" + name
}

// Ratio is compressed bytes to uncompressed bytes, in lowest terms: 1:4 for records that shrink to a quarter.
type Ratio struct{ num, den int64 }

// Terms are the ratio's compressed and uncompressed bytes, both ≥ 1; 1:1 for the zero Ratio.
func (r Ratio) Terms() (compressed, uncompressed int64) {
	if r.den == 0 {
		return 1, 1
	}
	return r.num, r.den
}

// String is the ratio as a percentage to two places after the point: 25%.
func (r Ratio) String() string {
	num, den := r.Terms()
	return textfmt.Decimal(intmath.MulDivUp(num, 10_000, den), 2) + "%"
}

// Above reports whether r is more than s.
func (r Rate) Above(s Rate) bool {
	ah, al := bits.Mul64(uint64(r.amount), uint64(max(s.per, 1)))
	bh, bl := bits.Mul64(uint64(s.amount), uint64(max(r.per, 1)))
	return ah > bh || ah == bh && al > bl
}

// Scaled is r·a/b; rounded up to a whole amount in 2^20 ms where it cannot be held exactly.
func (r Rate) Scaled(a, b int64) Rate {
	if r.Zero() || a == 0 {
		return Rate{}
	}
	if a == b {
		return r
	}
	g := intmath.GCD(a, b)
	a, b = a/g, b/g
	g = intmath.GCD(r.amount, b)
	amount, b := r.amount/g, b/g
	g = intmath.GCD(a, int64(r.per))
	a, per := a/g, int64(r.per)/g
	hi, lo := bits.Mul64(uint64(amount), uint64(a))
	perHi, perLo := bits.Mul64(uint64(per), uint64(b))
	if hi == 0 && lo <= math.MaxInt64 && perHi == 0 && perLo <= math.MaxInt64 {
		return newRate(int64(lo), int64(perLo), r.records)
	}
	const long = 1 << 20
	return newRate(intmath.MulDivUp(intmath.MulDivUp(amount, long, per), a, b), long, r.records)
}

// Plus is r+s, both of one kind, with the rounding of scaled.
func (r Rate) Plus(s Rate) Rate {
	switch {
	case s.Zero():
		return r
	case r.Zero():
		return s
	}
	g := intmath.GCD(int64(r.per), int64(s.per))
	if hi, per := bits.Mul64(uint64(r.per), uint64(int64(s.per)/g)); hi == 0 && per <= math.MaxInt64 {
		a := intmath.MulDivUp(r.amount, int64(per), int64(r.per))
		b := intmath.MulDivUp(s.amount, int64(per), int64(s.per))
		if sum := intmath.Add(a, b); sum < math.MaxInt64 {
			return newRate(sum, int64(per), r.records)
		}
	}
	const long = 1 << 20
	return newRate(intmath.Add(intmath.MulDivUp(r.amount, long, int64(r.per)), intmath.MulDivUp(s.amount, long, int64(s.per))), long, r.records)
}

// Amount returns the bytes or records in the time [Rate.Per].
func (r Rate) Amount() int64 { return r.amount }

// Per returns the time in which [Rate.Amount] is written. It is at least 1 ms.
func (r Rate) Per() Millis { return max(r.per, 1) }

// Counting returns the same amount per time, as records or as bytes.
func (r Rate) Counting(records bool) Rate {
	r.records = records
	return r
}
