package format

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// Rounded formats a count as people say it, such as "20 000" or "38 million".
func Rounded(n int64) string {
	return inWords(n, func(scale int64) string {
		if scale == 1 {
			return textfmt.Number(n)
		}
		return textfmt.Decimal((n/(scale/2000)+1)/2, 3)
	})
}

// inWords formats a count with the word for its scale. number formats the count divided by that scale.
func inWords(n int64, number func(scale int64) string) string {
	switch {
	case n >= 1e9:
		return fmt.Sprintf("%s billion", number(1e9))
	case n >= 1e6:
		return fmt.Sprintf("%s million", number(1e6))
	}
	return number(1)
}

// PerPeriod formats the count of a day for the shortest period in which it is a whole number, such as "20 000" and "/s".
func PerPeriod(perDay int64) (count, period string) {
	for _, p := range [...]struct {
		inDay int64
		name  string
	}{{86_400, "/s"}, {1440, "/min"}, {24, "/h"}} {
		if n := perDay / p.inDay; perDay%p.inDay == 0 && (p.inDay == 86_400 || digitsOf(n) < digitsOf(perDay)) {
			return Rounded(n), p.name
		}
	}
	if perDay >= 100*86_400 && digitsOf(perDay) >= 10_000 { // it is round in no period
		return Rounded((perDay + 43_200) / 86_400), "/s"
	}
	return Rounded(perDay), "/d"
}

// digitsOf returns a number without its trailing zeros.
func digitsOf(n int64) int64 {
	for n > 0 && n%10 == 0 {
		n /= 10
	}
	return n
}
