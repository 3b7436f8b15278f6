package notation

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/money"
	"github.com/partsize/partsize/calc/internal/base/regexp"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// This file reads a price as price lists write it, and converts it to a month of one broker or of one GiB. A price per hour or per TiB stays one.

// priceBasis is a kind of unit that a price is for.
type priceBasis int

const (
	perPeriod priceBasis = iota
	perSize
	perBroker
)

// priceUnit converts a price by num ÷ den.
type priceUnit struct {
	words    string
	basis    priceBasis
	num, den int64
}

// priceUnits has the words in lower case. Providers bill a GB as a GiB.
//
//text:no
var priceUnits = []priceUnit{
	{"h hr hrs hour hours hourly", perPeriod, money.HoursPerMonth, 1},
	{"d day daily", perPeriod, money.HoursPerMonth, 24},
	{"mo mth month monthly", perPeriod, 1, 1},
	{"y yr year yearly annual annually annum p.a", perPeriod, 1, 12},
	{"gb gib", perSize, 1, 1},
	{"tb tib", perSize, 1, gibPerTiB},
	{"broker node", perBroker, 1, 1},
}

//text:no
var (
	// priceUnitsStart matches the beginning of the units that follow an amount.
	priceUnitsStart = regexp.MustCompile(`(?i)/| (?:(?:per|an?|hourly|daily|monthly|yearly|annually)\b|p\.a\b)`)
	// perAnnum matches the "a" of 4800EUR/a and of 1EUR/GB-a, and the French "an". Elsewhere, both are articles.
	perAnnum = regexp.MustCompile(`(?i)(/ ?|\bper |[gt]i?b[-·*])an?\b`)
	// namesPeriod matches a remark that says what a price is for, even if that is no known unit.
	namesPeriod = regexp.MustCompile(`(?i)^\W*(?:/|per\b)|\b(?:week|fortnight|quarter)(?:ly)?\b`)
	// missingUnit matches the end of a text that announces a unit.
	missingUnit = regexp.MustCompile(`(?i)(?:/|\b(?:per|an?|and))[^\pL\d]*$`)
	// groupedDigits match thousands with commas, with points, and with spaces.
	commaGroups = regexp.MustCompile(`^[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?$`)
	pointGroups = regexp.MustCompile(`^[1-9]\d{0,2}(?:\.\d{3})+(?:,\d+)?$`)
	spaceGroups = regexp.MustCompile(`^[1-9]\d{0,2}(?:[ '’]\d{3})+(?:[.,]\d+)?$`)
)

// unitsOfPrice returns the units among the words of a text, and the other words.
func unitsOfPrice(text string) (found []priceUnit, others []string) {
	isSeparator := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '.' }
	for _, word := range strings.FieldsFunc(strings.ToLower(spellPerAnnum(text)), isSeparator) {
		word = strings.TrimSuffix(word, ".")
		if i := slices.IndexFunc(priceUnits, func(u priceUnit) bool { return slices.Contains(strings.Fields(u.words), word) }); i >= 0 {
			found = append(found, priceUnits[i])
		} else if !slices.Contains([]string{"per", "a", "an", "and", "each"}, word) { //text:no
			others = append(others, word)
		}
	}
	return found, others
}

func spellPerAnnum(text string) string { return perAnnum.ReplaceAllString(text, "${1}year") } //text:no

// readPrice reads a price with its currency, which it keeps, and with the units that it is for. A remark either has such units, or
// gets a warning.
func (f Field) readPrice(text string) (Reading, *units.FieldError) {
	amount, remark := figure.CutRemark(figure.PlainPrice(text))
	var unitText string
	if at := priceUnitsStart.FindStringIndex(amount); at != nil {
		amount, unitText = strings.TrimSpace(amount[:at[0]]), amount[at[0]:]
	}
	if found, _ := unitsOfPrice(remark); found != nil || namesPeriod.MatchString(remark) {
		unitText, remark = unitText+" "+remark, ""
	}
	number, currency := figure.CutCurrency(amount)
	if currency.Name == "" && unitText == "" && remark == "" && !commaGroups.MatchString(number) {
		return f.readFigure(text)
	}
	scale, problem := f.scaleOfPrice(unitText)
	if problem != nil {
		return Reading{}, problem.At("", text)
	}
	isHourly := scale.num == money.HoursPerMonth && scale.den == 1
	number, both := ungrouped(number, currency, isHourly)
	if both != nil {
		for i := range both {
			both[i].Text = currency.Setting(f.monthly(both[i].Text, scale))
		}
		return Reading{IsAmbiguous: true, Offered: both}, &units.FieldError{Value: text, Problem: "has two readings", Hint: both.Hint(f.Key)}
	}
	r, problem := f.readFigure(f.monthly(number, scale))
	if problem != nil {
		return Reading{}, problem.At("", text)
	}
	if r.Value = currency.Setting(r.Value); r.Other.Key != "" {
		r.Other.Value = currency.Setting(r.Other.Value)
	}
	if remark != "" && r.Doubt == "" {
		r.Doubt = fmt.Sprintf("read as %s per month; the remark in parentheses is not used", r.Value)
	}
	if hourly, problem := f.readFigure(number); problem == nil && isHourly && f.Key == goal.BrokerPrice {
		r.Value = currency.Setting(hourly.Value) + figure.PerHour
	}
	if units, _ := unitsOfPrice(unitText); f.Key == goal.Price && slices.ContainsFunc(units, priceUnit.isTiB) {
		if perTiB, err := figure.Parse(f.monthly(number, priceUnit{num: scale.num * gibPerTiB, den: scale.den}), f.Context()); err == nil {
			price, _ := perTiB.Number.Times(1_000_000, 1)
			r.Value = currency.Setting(textfmt.Decimal(price, 6)) + figure.PerTiB
		}
	}
	return r, nil
}

const gibPerTiB = 1024

func (u priceUnit) isTiB() bool { return u.basis == perSize && u.den == gibPerTiB }

// scaleOfPrice returns the product of the units in a text. The error has no key.
func (f Field) scaleOfPrice(text string) (priceUnit, *units.FieldError) {
	foreign, hint := perBroker, "use the price of one GiB for a month, such as 0.08USD or 80USD/TB-month"
	if f.Key == goal.BrokerPrice {
		foreign, hint = perSize, "use the price of one broker, such as 400USD/month or 0.55USD/h"
	}
	found, others := unitsOfPrice(text)
	if others != nil {
		return priceUnit{}, &units.FieldError{Problem: "has words after the price that are not its units", Hint: hint}
	}
	if missingUnit.MatchString(spellPerAnnum(text)) {
		return priceUnit{}, &units.FieldError{Problem: "ends without its unit", Hint: hint}
	}
	product := priceUnit{num: 1, den: 1}
	for i, u := range found {
		switch earlier := slices.IndexFunc(found[:i], func(other priceUnit) bool { return other.basis == u.basis }); {
		case u.basis == foreign:
			return product, &units.FieldError{Problem: "is the price of something else", Hint: hint}
		case earlier < 0:
			product.num, product.den = product.num*u.num, product.den*u.den
		case found[earlier] != u:
			return product, &units.FieldError{Problem: "has units that contradict each other", Hint: hint}
		}
	}
	return product, nil
}

// ungrouped removes the separators of thousands from a number. If its only separator may also be the decimal one, it returns both
// readings instead. An hourly price is never above a thousand of a currency that has decimals.
func ungrouped(number string, currency figure.Currency, isHourly bool) (string, figure.Readings) {
	plain := strings.NewReplacer(",", "", ".", "").Replace(number)
	isOpen := len(number)-len(plain) == 1 && (commaGroups.MatchString(number) || pointGroups.MatchString(number))
	switch {
	case isOpen && currency.HasDecimalPoint():
		return strings.ReplaceAll(number, ",", ""), nil
	case isOpen && isHourly:
		return strings.ReplaceAll(number, ",", "."), nil
	case isOpen:
		decimal := strings.TrimSuffix(strings.TrimRight(strings.ReplaceAll(number, ",", "."), "0"), ".")
		if len(decimal) == len(number) { // a fourth decimal tells it from thousands
			decimal += "0"
		}
		return "", figure.Readings{{Text: plain, When: "for thousands"}, {Text: decimal, When: "for decimals"}}
	case commaGroups.MatchString(number):
		return strings.ReplaceAll(number, ",", ""), nil
	case pointGroups.MatchString(number), spaceGroups.MatchString(number) && strings.Contains(number, ","):
		return strings.NewReplacer(".", "", " ", "", "'", "", "’", "", ",", ".").Replace(number), nil
	case spaceGroups.MatchString(number):
		return strings.NewReplacer(" ", "", "'", "", "’", "").Replace(number), nil
	}
	return number, nil
}

// monthly converts a number by the units of its price. A broker's price is rounded to cents, and any other to millionths. A text
// that is no number stays as it is.
func (f Field) monthly(number string, scale priceUnit) string {
	if scale.num == scale.den {
		return number
	}
	read, err := figure.Parse(number, f.Context())
	if err != nil {
		return number
	}
	price, _ := read.Number.Times(money.Scale, 1)
	places, step := 6, int64(1000)
	if f.Key == goal.BrokerPrice {
		places, step = 2, money.Scale/100
	}
	return textfmt.Decimal(intmath.Add(intmath.MulDiv(price, scale.num, scale.den), step/2)/step, places)
}
