package figure

import (
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/regexp"
)

// This file finds the texts that have two readings.

// in returns the figure in another unit, as a text.
func (f Figure) in(unit Word) string {
	f.Unit = unit
	return f.String()
}

// IsWhole reports whether the number counts something that nobody writes with three decimals.
func (f Figure) IsWhole() bool {
	return f.want <= Rate && !f.magnified && (f.Unit.Size <= 1 || f.Separator == ',' && f.Unit.Class == Time && f.Unit.Size <= hour)
}

// SeparatorError returns the error for a text that has a [Figure.Separator].
func SeparatorError(text string, c Context) *Error {
	e := &Error{Problem: "is ambiguous"}
	for _, c.Mark = range []byte{'.', ','} {
		f, err := Parse(text, c)
		if err != nil {
			continue
		}
		r := Reading{f.String(), "if the separator groups thousands"}
		if f.Separator == c.Mark {
			r.When = "if the separator is decimal"
		}
		digits, rest := CutDigits(r.Text)
		if _, ambiguous := DecimalMark(digits); ambiguous {
			r.Text = digits + "0" + rest
		}
		e.Readings = append(e.Readings, r)
	}
	if len(e.Readings) == 1 {
		e.Nearest, e.Hint, e.Readings = e.Readings[0].Text, fmt.Sprintf("use %s %s", e.Readings[0].Text, e.Readings[0].When), nil
	}
	return e
}

// judgeSeparator decides on 1,250 and 1.250, which have been read as in English.
func (p *parser) judgeSeparator() *Error {
	comma := p.Separator == ','
	if comma && p.IsWhole() || !comma && !p.IsWhole() && (p.want > Rate || !strings.HasSuffix(p.digits, "0")) {
		return nil
	}
	err := SeparatorError(p.text, p.Context)
	if comma && p.want != Duration && !strings.HasSuffix(p.digits, "000") || !comma && p.want != Rate && p.Unit.Size == 0 {
		return err
	}
	p.Doubt = err.Readings
	return nil
}

// judgeUnit decides on a letter that stands alone, and on the case of Mb.
func (p *parser) judgeUnit() *Error {
	if p.letter != "" {
		return p.judgeLetter()
	}
	if p.spelling == "M" {
		return &Error{Problem: "M could mean minutes or months", Readings: Readings{{p.String(), "for minutes"}, {p.in(Lookup("month")), "for months"}}}
	}
	symbol := p.spelling
	if p.Unit.PerSecond {
		symbol = symbol[:len(symbol)-len("ps")]
	}
	capitals := strings.HasSuffix(p.spelling, "PS")
	if p.CountsRecords() || len(symbol) != 2 || symbol[1] != 'b' && !capitals {
		return nil
	}
	bytes, bits := Reading{p.in(p.Unit.as(Bytes)), "for bytes"}, Reading{p.in(p.Unit.as(Bits)), "for bits"}
	switch small := symbol == strings.ToLower(symbol); {
	case p.want == Rate && (capitals || !small && !p.Unit.PerSecond):
		return &Error{Problem: fmt.Sprintf("%s could mean bits or bytes", p.spelling), Readings: Readings{bits, bytes}}
	case p.Bare: // the case of a name says little
	case p.want == Size && !small:
		bits.Text = p.Number.mul(Number{125, -3}).String() + p.Unit.Symbol
		p.Doubt, p.Plain = Readings{bytes, bits}, false
	case p.want == Rate && small && p.Unit.Class == Bits:
		p.Doubt = Readings{bits, bytes}
	case p.want == Rate && small && p.Period == second:
		p.Doubt = Readings{bytes, bits}
	}
	return nil
}

func (p *parser) judgeLetter() *Error {
	letter := strings.ToLower(p.letter)
	if letter != "b" && p.Unit.Class != 0 {
		return p.unexpected(p.letter)
	}
	if p.want == Size || p.Context.OnlyBytes && letter != "b" {
		binary, decimal := p.in(Lookup(letter+"ib")), p.in(Lookup(letter+"b"))
		return &Error{Problem: fmt.Sprintf("%s could be decimal or binary", p.letter), Nearest: binary,
			Readings: Readings{{binary, "for powers of 1024"}, {decimal, "for powers of 1000"}}}
	}
	counted := *p
	counted.applyLetter()
	if letter == "b" {
		p.Unit = Lookup(letter)
		if !p.Bare && !p.product && p.Period >= hour && p.Number.isBelow(1000) {
			p.Doubt = Readings{{p.in(Word{Class: Bytes, Symbol: "bytes"}), "for bytes"}, {counted.String(), "for billions of records"}}
		}
		return nil
	}
	both := Readings{{counted.String(), "for records"}, {p.in(Lookup(letter + "b")), "for bytes"}}
	if letter != "k" || p.Context.Unit != "" || p.product {
		return &Error{Problem: fmt.Sprintf("%s could mean bytes or records", p.letter), Readings: both}
	}
	p.applyLetter()
	p.Doubt = both
	return nil
}

// judgeRatio decides on a compression ratio that is one number.
func (p *parser) judgeRatio() *Error {
	const bestRatio = 20 // a higher number is as likely a percentage
	share := func(part, whole int64) string { return Number{uint64(intmath.MulDivUp(part, 1e6, whole)), -6}.String() }
	switch percent, doubles := p.Unit.Class == Percent, p.Value/2 >= p.Divisor; {
	case doubles && (percent || !p.Number.isBelow(100)):
		return &Error{Problem: "means that compression at least doubles the size", Hint: "use a ratio such as 4:1 or 0.25"}
	case doubles:
		both := Readings{{p.Number.String() + ":1", "for a factor"}, {share(p.Value, 100*p.Divisor), "for a percentage"}}
		if !p.Number.isBelow(bestRatio) {
			return &Error{Problem: "could be a factor or a percentage", Readings: both}
		}
		p.invert()
		p.Doubt = both
	case !percent && p.Value > p.Divisor:
		p.Doubt = Readings{{p.Number.mul(Number{1, 2}).String() + "%", "if records grow"}, {p.Number.String() + ":1", "if records shrink"}}
	case percent && p.Value < p.Divisor && 2*p.Value != p.Divisor:
		p.Doubt = Readings{{share(p.Value, p.Divisor), "if that share remains"}, {share(p.Divisor-p.Value, p.Divisor), "if that share is saved"}}
	}
	return nil
}

var monthAndDay = regexp.MustCompile(`^\d\d?-\d\d?$`)

// rangeError offers both ends of a range such as 15–30 MB/s, whose second number is next.
func (p *parser) rangeError() *Error {
	if monthAndDay.MatchString(p.rest) {
		return &Error{Problem: "is a date", Hint: "enter a number with its unit"}
	}
	e := &Error{Problem: "is a range", Hint: "enter one value"}
	high, err := Parse(p.rest, p.Context)
	if err != nil {
		return e
	}
	low := *p
	if low.Unit.Class == 0 && low.letter == "" && !low.magnified && low.quotient == "" {
		_, unit := CutDigits(p.rest)
		low.Figure, err = Parse(p.Number.String()+unit, p.Context)
	} else {
		if low.Context.Period = high.Period; high.Unit.Class == Records {
			low.Context.Unit = "records"
		}
		if err = low.complete(); err == nil {
			err = low.evaluate()
		}
	}
	if err == nil && high.Scope == "" {
		e.Readings = Readings{{low.String(), "for its lower end"}, {high.String(), "for its upper end"}}
	}
	return e
}

// periodError is the error of a rate without a period.
func (p *parser) periodError() *Error {
	e := &Error{Problem: "has no time unit", NoUnit: true}
	p.Period = second
	if err := p.judgeUnit(); err != nil {
		e.Readings = err.Readings
		return e
	}
	daily := p.Figure
	daily.Period = day
	e.Readings = Readings{{p.String(), "per second"}, {daily.String(), "per day"}}
	if p.Unit.Class == 0 && !p.magnified {
		bytes := Reading{p.in(Lookup("b")), "for bytes"}
		if p.Number.isBelow(10_000) {
			bytes = Reading{p.in(Lookup("mb")), "for megabytes"}
		}
		e.Readings = Readings{bytes, {p.String(), "for records"}}
	}
	return e
}
