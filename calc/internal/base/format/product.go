package format

import (
	"strings"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// Product prints the factors of a size in a [Sum]. Each has three significant digits, or as many more as it takes for the printed
// factors to give the printed size.
type Product struct {
	Unit  Unit        // of the sum
	Bytes units.Bytes // what the factors give, with those that have been printed as they were rounded
}

const million = 1_000_000

// number formats a factor or a divisor that is given in millionths.
func (p *Product) number(exact int64, divides bool) string {
	step := int64(1)
	for step < million && exact/step >= 1000 {
		step *= 10
	}
	rounded := exact
	for ; step > 1; step /= 10 {
		candidate := intmath.Add(exact, step/2) / step * step
		num, den := candidate, exact
		if divides {
			num, den = den, num
		}
		if b := units.Bytes(intmath.MulDiv(int64(p.Bytes), num, den)); p.Unit.hundredths(b) == p.Unit.hundredths(p.Bytes) {
			rounded, p.Bytes = candidate, b
			break
		}
	}
	return textfmt.Number(rounded/million) + strings.TrimPrefix(textfmt.Decimal(rounded%million, 6), "0")
}

// Divisor formats num/den, by which the product is divided.
func (p *Product) Divisor(num, den int64) string {
	return p.number(intmath.MulDiv(num, million, den), true)
}

// Size formats a factor of num/den bytes.
func (p *Product) Size(u Units, num, den int64) string {
	unit := u.UnitFor(units.Bytes(num / den))
	return p.number(intmath.MulDiv(num, million, intmath.Mul(den, int64(unit.Size))), false) + " " + unit.Name
}

// Count formats a factor of num/den records or keys, as [Rounded] does.
func (p *Product) Count(num, den int64) string {
	return inWords(num/den, func(scale int64) string {
		return p.number(intmath.MulDiv(num, million, intmath.Mul(den, scale)), false)
	})
}

// ExactDuration formats a time in as many units as it has, such as "1 d 5 h 27 min".
func ExactDuration(t units.Millis) string {
	var parts []string
	for _, unit := range [...]units.Millis{units.Day, units.Hour, units.Minute, units.Second, 1} {
		if t >= unit {
			parts = append(parts, Duration(t/unit*unit))
			t %= unit
		}
	}
	if parts == nil {
		return Duration(t)
	}
	return strings.Join(parts, " ")
}
