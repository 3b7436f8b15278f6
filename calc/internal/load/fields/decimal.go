package fields

import (
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// decimal is the number of a field, in thousandths of its unit.
type decimal int64

const (
	places            = 3
	one       decimal = 1000
	hundredth         = one / 100
)

func ratio(num, den int64) decimal { return decimal(intmath.MulDiv(num, int64(one), den)) }

func (d decimal) times(n int64) decimal { return decimal(intmath.Mul(int64(d), n)) }

// cutUnit returns the number that a value starts with, or 0, and the rest.
func cutUnit(value string) (number decimal, unit string) {
	unit = strings.TrimLeft(value, "0123456789.")
	whole, fraction, _ := strings.Cut(strings.TrimSuffix(value, unit), ".")
	fraction += strings.Repeat("0", places)
	n, err := strconv.ParseInt(whole+fraction[:places], 10, 64)
	if err != nil {
		return 0, unit
	}
	return decimal(n), unit
}

func withUnit(number decimal, unit string) string { return textfmt.Decimal(number, places) + unit }
