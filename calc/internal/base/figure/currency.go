package figure

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/regexp"
)

// Currency is a symbol or a code of three letters, as it was typed. The zero Currency is that of a plain number.
type Currency struct {
	Name  string
	Leads bool // it stands before the number
}

// Dollars is the currency of our default prices.
var Dollars = Currency{Name: "USD"} //text:no

//text:no
var (
	leadingCurrency  = regexp.MustCompile(`^([A-Z]{0,2}\p{Sc}|[A-Za-z]{3})\s*([-.,\d].*)$`)
	trailingCurrency = regexp.MustCompile(`^(.*\d[.,]?[kKM]??)\s*(\p{Sc}|[A-Za-z]{3}|元|円|zł|Kč|kr|Ft)$`)
	// codesOfName has the ISO 4217 codes that a symbol or a second name can stand for.
	codesOfName = map[string]string{
		"$": "USD", "US$": "USD", "A$": "AUD", "AU$": "AUD", "C$": "CAD", "CA$": "CAD", "HK$": "HKD", "MX$": "MXN", "NT$": "TWD", "NZ$": "NZD",
		"R$": "BRL", "S$": "SGD", "€": "EUR", "£": "GBP", "¥": "JPY CNY", "￥": "JPY CNY", "円": "JPY", "元": "CNY TWD", "RMB": "CNY", "₹": "INR",
		"₩": "KRW", "₽": "RUB", "₺": "TRY", "₫": "VND", "₪": "ILS", "₴": "UAH", "₸": "KZT", "฿": "THB", "₱": "PHP", "₦": "NGN",
		"ZŁ": "PLN", "KČ": "CZK", "FT": "HUF", "KR": "SEK NOK DKK ISK",
	}
)

// CutCurrency splits a price such as 400USD, €0.08 or "0,08 €". A unit of three letters, such as GiB, is no currency. A text without one
// stays as it is.
func CutCurrency(typed string) (number string, _ Currency) {
	text := strings.TrimSpace(TrimEstimate(PlainPrice(typed)))
	if m := leadingCurrency.FindStringSubmatch(text); m != nil && Lookup(m[1]).Class == 0 {
		return m[2], Currency{Name: m[1], Leads: true}
	}
	if m := trailingCurrency.FindStringSubmatch(text); m != nil && Lookup(m[2]).Class == 0 {
		return m[1], Currency{Name: m[2]}
	}
	return typed, Currency{}
}

// PlainPrice returns a price without markup, and with the digits and single spaces of ASCII.
func PlainPrice(typed string) string {
	return strings.Join(strings.Fields(TrimMarkup(strings.Map(toASCII, typed))), " ")
}

// HasDecimalPoint reports whether prices in a currency are written as 1,200.50 wherever it is used.
func (c Currency) HasDecimalPoint() bool {
	return c.mayBe("USD", "GBP", "JPY", "CNY", "INR", "KRW", "AUD") //text:no
}

// PerHour ends the value of an hourly price.
const PerHour = "/h"

// PerTiB ends the value of a price that was specified per TB or per TiB.
const PerTiB = "/TiB"

// CurrencyOf returns the currency of a price.
func CurrencyOf(text string) Currency {
	text, _ = CutRemark(PlainPrice(text))
	_, currency := CutCurrency(strings.TrimSuffix(strings.TrimSuffix(text, PerHour), PerTiB))
	return currency
}

// Differs reports whether prices in two currencies cannot be added. A plain number is in any currency.
func (c Currency) Differs(other Currency) bool {
	return c.Name != "" && other.Name != "" && !c.mayBe(other.codes()...)
}

func (c Currency) codes() []string {
	name := strings.ToUpper(c.Name)
	return strings.Fields(cmp.Or(codesOfName[name], name))
}

// mayBe reports whether the currency can stand for one of some codes.
func (c Currency) mayBe(codes ...string) bool {
	return slices.ContainsFunc(c.codes(), func(code string) bool { return slices.Contains(codes, code) })
}

// Setting returns a number with the currency, without a space.
func (c Currency) Setting(number string) string {
	if c.Leads {
		return c.Name + number
	}
	return number + c.Name
}

// Text returns a number with the currency, such as "400 USD" or "€400".
func (c Currency) Text(number string) string {
	isCode := len(c.Name) == 3 && isLetter(c.Name[2])
	switch {
	case c.Name == "" || c.Leads && !isCode:
		return c.Setting(number)
	case c.Leads:
		return c.Name + " " + number
	}
	return number + " " + c.Name
}

func isLetter(b byte) bool { return 'a' <= b|0x20 && b|0x20 <= 'z' }
