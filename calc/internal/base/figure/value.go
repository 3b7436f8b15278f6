package figure

import (
	"cmp"
	"fmt"
	"math"
	"math/big"
	"sort"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// This file calculates the value of each quantity.

// Whole is 100 % as a [Share].
const Whole = 10_000

func (p *parser) evaluate() *Error {
	const maxExponent = 60
	switch {
	case p.Number.exponent > maxExponent:
		return tooLarge()
	case p.Number.exponent < -maxExponent:
		return &Error{Problem: "has too many decimals"}
	}
	switch p.want {
	case Size, Duration, Count:
		return p.evaluateWhole()
	case Rate:
		return p.evaluateRate()
	case Ratio:
		return p.evaluateRatio()
	case Factor:
		return p.divide()
	case Share:
		return p.evaluateShare()
	case Growth:
		return p.evaluateGrowth()
	}
	value, exact, ok := p.Number.shortened().times(p.Context.Scale, 1)
	switch p.Value = value; {
	case !ok:
		return &Error{Problem: "is too large"}
	case !exact:
		return &Error{Problem: fmt.Sprintf("has more than %d decimals", len(strconv.FormatInt(p.Context.Scale, 10))-1)}
	}
	return nil
}

func (p *parser) evaluateWhole() *Error {
	if p.want == Size && p.Unit.Class == Records {
		return p.wrongUnit(p.Unit, p.spelling)
	}
	isSum := p.lastUnit != 0
	if isSum && p.Unit.Class == 0 {
		return &Error{Problem: fmt.Sprintf("has no unit after %s", p.Number)}
	}
	if err := p.addTerm(); err != nil {
		return err
	}
	p.Value = p.sum
	if n, exact, ok := p.copies.times(1, 1); p.want == Size && !p.Bare && exact && ok {
		p.Copies = n
	}
	if isSum {
		p.Number, p.Unit.Size, p.Unit.Symbol = Number{mantissa: uint64(p.sum)}, 1, "B" //text:no
	}
	if p.Unit.Size == 0 && strings.TrimLeft(p.text, "+-0123456789") != "" {
		p.Plain = false
	}
	return nil
}

// addTerm adds the number with its unit to the sum. Tools print sizes such as 5.3 KiB, so large values are rounded down.
func (p *parser) addTerm() *Error {
	if err := p.judgeUnit(); err != nil {
		return err
	}
	unit := max(p.Unit.Size, 1)
	if p.lastUnit != 0 && unit >= p.lastUnit {
		return &Error{Problem: "has units in the wrong order; list each once, from largest to smallest"}
	}
	n, exact, ok := p.Number.times(unit, 1)
	switch {
	case !ok || n > math.MaxInt64-p.sum:
		return tooLarge()
	case !exact && (unit == 1 && p.Separator != 0 || p.Unit.Size == 0 || n < 100):
		return p.fractionError()
	}
	p.sum, p.lastUnit = p.sum+n, unit
	return nil
}

func (p *parser) evaluateRate() *Error {
	if p.Number.IsZero() {
		p.Period = cmp.Or(p.Period, second)
		return nil
	}
	if p.Period == 0 {
		return p.periodError()
	}
	if err := p.judgeUnit(); err != nil {
		return err
	}
	span := p.Period
	if p.Unit.Class == Bits {
		span *= 8
	}
	var ok bool
	switch p.Value, p.Divisor, ok = p.Number.fraction(max(p.Unit.Size, 1), span); {
	case !ok && !p.Number.isBelow(1):
		return &Error{Problem: "is too large"}
	case !ok || p.Divisor > 1<<53:
		return &Error{Problem: "has too many decimals"}
	}
	return nil
}

// divide sets the value to the number, or to the quotient of two.
func (p *parser) divide() *Error {
	num, den, ok := int64(1), int64(1), true
	switch {
	case p.Unit.Class == Percent && p.quotient != "":
		return p.unexpected("%")
	case p.Unit.Class == Percent:
		den = 100
	case !p.over.IsZero():
		den, num, ok = p.over.fraction(1, 1)
	}
	if ok {
		p.Value, p.Divisor, ok = p.Number.fraction(num, den)
	}
	if !ok || max(p.Value, p.Divisor) > 1<<50 {
		return &Error{Problem: "has too many digits"}
	}
	return nil
}

// evaluateRatio reads a compression ratio. Only a plain number or a percentage can say that records grow, as small batches do.
func (p *parser) evaluateRatio() *Error {
	if err := p.divide(); err != nil {
		return err
	}
	if p.saved && p.Unit.Class != Times && p.quotient != ":" {
		if p.Value >= p.Divisor {
			return &Error{Problem: "must save less than 100 %", Hint: "use a ratio such as 4:1 or 0.25"}
		}
		p.Value = p.Divisor - p.Value
		p.Number, p.over, p.Unit = Number{mantissa: uint64(p.Divisor)}, Number{mantissa: uint64(p.Value)}, Word{}
		return nil
	}
	switch {
	case p.Value == 0:
		return &Error{Problem: "is zero", Hint: "use a ratio such as 4:1 or 0.25"}
	case p.quotient == "" && p.Unit.Class != Times:
		return p.judgeRatio()
	case p.Value >= p.Divisor:
		p.invert()
	case p.quotient != "":
		p.Number, p.over, p.Plain = p.over, p.Number, false
	}
	return nil
}

// invert reads the ratio as the uncompressed size divided by the compressed one.
func (p *parser) invert() {
	p.Value, p.Divisor = p.Divisor, p.Value
	if p.over.IsZero() {
		p.over, p.Plain = Number{mantissa: 1}, false
	}
}

func (p *parser) evaluateShare() *Error {
	scale := int64(100)
	if p.Unit.Class == Times || p.Bare && p.Number.isBelow(1) {
		scale = Whole
	}
	var ok bool
	if p.Value, ok = p.Number.Times(scale, 1); !ok {
		return &Error{Problem: "is too large"}
	}
	if p.Unit.Class == 0 && p.Number.String() == "1" {
		return &Error{Problem: "is ambiguous", Readings: Readings{{"100%", "for a fraction"}, {"1%", "for a percentage"}}}
	}
	return nil
}

func (p *parser) evaluateGrowth() *Error {
	growth, ok := p.Number.Times(100, 1)
	switch {
	case !ok || growth > 1<<40:
		return &Error{Problem: "is too large"}
	case p.Unit.Class == Times && p.negative:
		return &Error{Problem: ProblemNegative}
	case p.Unit.Class == Times && p.Period == 0:
		factor := p.Number.String() + "x" //text:no
		return &Error{Problem: "has no period", NoUnit: true, Readings: Readings{{factor + "/month", "for monthly growth"}, {factor + "/year", "for yearly growth"}}}
	case p.Unit.Class == Times:
		growth, _ = p.Number.Times(Whole, 1)
		growth, p.Plain = growth-Whole, false
	case p.negative:
		growth = -growth
	}
	if p.Period != 0 {
		if p.Period%day != 0 || p.Period > 10*year {
			return &Error{Problem: "needs a period from one day to ten years", Hint: "write the growth as 2%/month or 30%/year"}
		}
		p.inPeriod = growth
		growth, p.Plain = monthlyGrowth(growth, p.Period/day), false
	}
	p.Value, p.negative = max(growth, -growth), growth < 0
	return nil
}

// monthlyGrowth converts a compound growth in some days to one per 30 days, rounded up. Both are in hundredths of a percent.
func monthlyGrowth(growth, days int64) int64 {
	const highest = 1 << 30
	power := func(base, exponent int64) *big.Int {
		return new(big.Int).Exp(big.NewInt(base), big.NewInt(exponent/intmath.GCD(days, 30)), nil)
	}
	wanted := new(big.Int).Mul(power(max(Whole+growth, 0), 30), power(Whole, days))
	factor := sort.Search(highest, func(factor int) bool {
		return new(big.Int).Mul(power(int64(factor), days), power(Whole, 30)).Cmp(wanted) >= 0
	})
	return int64(factor) - Whole
}
