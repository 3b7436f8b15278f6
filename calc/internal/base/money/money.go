// Package money calculates and writes monthly costs. Amounts are in cents, and prices in billionths. Nothing is ever converted.
package money

import (
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// Scale is a price of 1.
const Scale = 1_000_000_000

// HoursPerMonth is a twelfth of a year, as cloud providers count it.
const HoursPerMonth = 730

// Prices are what a user pays per month. A zero price is not set.
type Prices struct {
	PerGiB    int64 // of disk
	PerBroker int64 // without its disks
	PerTiB    int64 // the price that PerGiB was specified as, or 0
	Hourly    int64 // the price per hour that PerBroker was specified as, or 0
	Currency  figure.Currency
}

// OfSize returns the cents that a size costs at a price per GiB.
func OfSize(size units.Bytes, price int64) int64 {
	return OfCount(1, intmath.MulDiv(int64(size), price, int64(units.GiB)))
}

// OfCount returns the cents that some items cost.
func OfCount(count int, price int64) int64 {
	return intmath.Add(intmath.MulDiv(price, int64(count), Scale/200), 1) / 2
}

// Total rounds a total: from 100, it has no cents. Differences and years are derived from rounded totals, so that they add up.
func Total(cents int64) int64 { return PartOf(cents, cents) }

// PartOf rounds a part of a total like that total.
func PartOf(total, cents int64) int64 {
	if total < 100_00 {
		return cents
	}
	return intmath.Add(cents, 50) / 100 * 100
}

// Text writes an amount that is not negative, such as "3,638 USD" or "€12.50". It does not round.
func Text(cents int64, in figure.Currency) string {
	number := textfmt.Digits(cents/100, ",")
	if cents%100 != 0 {
		number = fmt.Sprintf("%s.%02d", number, cents%100)
	}
	return in.Text(number)
}

// Signed writes a difference, such as "+894 USD" or "−€12.50". No difference is "0".
func Signed(cents int64, in figure.Currency) string {
	switch {
	case cents > 0:
		return "+" + Text(cents, in)
	case cents < 0:
		return "−" + Text(-cents, in)
	}
	return "0"
}

// GiB writes a size in the unit of its price, with enough digits to repeat its cost.
func GiB(size units.Bytes) string {
	hundredths := (intmath.MulDiv(int64(size), 200, int64(units.GiB)) + 1) / 2
	number := textfmt.Digits(hundredths/100, ",")
	if hundredths%100 != 0 {
		number = fmt.Sprintf("%s.%02d", number, hundredths%100)
	}
	return number + " GiB" //text:no
}

// Price writes a price with all its digits, such as "0.023 USD", "0.10 USD" or "€400".
func Price(price int64, in figure.Currency) string {
	if price%(Scale/100) == 0 {
		return Text(price/(Scale/100), in)
	}
	_, fraction, _ := strings.Cut(textfmt.Decimal(price, 9), ".")
	return in.Text(textfmt.Digits(price/Scale, ",") + "." + fraction)
}
