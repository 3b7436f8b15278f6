package figure

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// This file reads the numbers and words of a text.

type parser struct {
	Context Context
	Figure
	text, rest string

	digits   string // of the number that has the Separator
	spelling string // of the unit
	letter   string // a k, M or B, until it is known to be a magnitude or a unit
	product  bool
	copies   Number   // the factors of a product, without the one that has a unit of bytes
	counted  []string // the nouns of the text, such as "devices"
	each     string   // the "device" of 1 MB/s per device
	quotient string   // the operator before Figure.over
	saved    bool     // the figure says what compression saves

	sum, lastUnit int64 // of the earlier terms of 1d12h
}

// cutToken returns the first word or character of a text, and the rest without leading spaces.
func cutToken(text string) (token, rest string) {
	end := strings.IndexFunc(text, func(r rune) bool { return !unicode.IsLetter(r) })
	switch {
	case end < 0:
		return text, ""
	case end == 0:
		_, end = utf8.DecodeRuneInString(text)
	}
	return text[:end], strings.TrimSpace(text[end:])
}

func startsWithDigit(text string) bool {
	text = strings.TrimPrefix(text, ".")
	return text != "" && isDigit(text[0])
}

func isDash(token string) bool {
	return token == "-" || token == "−" || token == "–" || token == "—"
}

func (p *parser) read() (err *Error) {
	p.rest = respell(p.text, p.want)
	p.Plain = p.rest == p.text
	if !startsWithDigit(p.rest) {
		if err := p.readStart(); err != nil {
			return err
		}
	}
	if p.Number, err = p.readNumber(); err != nil {
		return err
	}
	if err := p.readRest(); err != nil {
		return err
	}
	return p.checkEach()
}

// checkEach requires that a rate per device, or per any other source, is multiplied by their number.
func (p *parser) checkEach() *Error {
	if p.each == "" || p.product && slices.Contains(p.counted, singular(p.each)) {
		return nil
	}
	return &Error{
		Problem: fmt.Sprintf("is per %s, and must be multiplied by their number", textfmt.Shown(p.each)),
		Hint:    "write a product, such as 5000 devices x 2 msg/s, or only the rate if it is that of the whole topic",
	}
}

func singular(noun string) string { return strings.TrimRight(strings.ToLower(noun), "eisy") }

// readStart reads what precedes the first number.
func (p *parser) readStart() *Error {
	rest := TrimEstimate(p.rest)
	p.Plain, p.rest = p.Plain && rest == p.rest, rest
	signed := p.Context.Signed || p.want == Growth
	switch token, after := cutToken(rest); {
	case after == "":
	case isDash(token) && !signed:
		return &Error{Problem: ProblemNegative}
	case isDash(token), token == "+":
		p.negative, p.rest = token != "+", after
		p.Plain = p.Plain && signed && len(token) == 1
	case Lookup(token).Class == Times: // x3
		p.rest, p.Plain = after, false
		return p.setUnit(Lookup(token), token)
	}
	return nil
}

func (p *parser) readNumber() (Number, *Error) {
	if !startsWithDigit(p.rest) {
		return p.readNumeral()
	}
	digits, rest := CutDigits(p.rest)
	_, afterExponent := cutExponent(rest)
	mark, ambiguous := DecimalMark(digits)
	if ambiguous {
		if mark = digits[len(digits)-4]; afterExponent == rest {
			p.Separator, p.digits, mark = mark, digits, p.Context.Mark
		}
	}
	mark = cmp.Or(mark, '.')
	p.Plain = p.Plain && len(digits)+len(afterExponent) == len(p.rest) && mark == '.' && !strings.Contains(digits, ",")
	n, rest, ok := ParseNumber(digits, rest, mark)
	if !ok {
		return n, &Error{Problem: "has separators that do not group thousands"}
	}
	p.rest = rest
	if after, isPower := strings.CutPrefix(rest, "^"); isPower {
		return p.readPower(n, after)
	}
	return n, nil
}

// readNumeral reads the number of "one week" or "a million".
func (p *parser) readNumeral() (Number, *Error) {
	token, rest := cutToken(p.rest)
	next, _ := cutToken(rest)
	p.rest, p.Plain = rest, false
	switch w := Lookup(token); {
	case w.Class == numeral:
		return Number{mantissa: uint64(w.Size)}, nil
	case (token == "a" || token == "an") && (Lookup(next).Class == Time || Lookup(next).Class == Magnitude):
		return Number{mantissa: 1}, nil
	case token == "" || isDash(token):
		return Number{}, &Error{Problem: "has no number"}
	}
	return Number{}, &Error{Problem: fmt.Sprintf("starts with %s instead of a number", textfmt.Shown(token))}
}

func (p *parser) readPower(base Number, text string) (Number, *Error) {
	digits, rest := CutDigits(text)
	power, err := strconv.ParseUint(digits, 10, 6)
	if err != nil {
		return base, p.unexpected("^")
	}
	n := Number{mantissa: 1}
	for range power {
		n = n.mul(base)
	}
	p.rest, p.Plain = strings.TrimSpace(rest), false
	return n, nil
}

// readRest reads everything after the first number.
func (p *parser) readRest() (err *Error) {
	for p.rest != "" && err == nil {
		if isDigit(p.rest[0]) {
			err = p.readSummand()
			continue
		}
		var token string
		token, p.rest = cutToken(p.rest)
		beforeNumber := startsWithDigit(p.rest)
		switch w := Lookup(token); {
		case beforeNumber && w.Class == Times:
			err = p.readFactor(token)
		case beforeNumber && (p.want == Ratio || p.want == Factor) && (token == ":" || token == "/" || token == "to" && p.rest == "1"):
			err = p.readDivisor(token)
		case beforeNumber && (isDash(token) || token == "to" || token == "~" || token == "or"):
			err = p.rangeError()
		case w.Class == Per:
			err = p.readPer(token)
		case w.Class == filler, token == "-" && p.rest != "", token == "," && p.want == Duration, !beforeNumber && strings.Contains(".,+", token),
			token == "L" && (p.want == Size || p.want == Duration) && p.Unit.Class == 0: // a long in Java
			p.Plain = false
		default:
			err = p.readWord(w, token)
		}
	}
	return err
}

// readSummand starts the next term of a sum such as 1d12h.
func (p *parser) readSummand() (err *Error) {
	if p.want != Size && p.want != Duration || p.Unit.Size == 0 || p.product {
		return p.unexpected(p.rest)
	}
	if err := p.addTerm(); err != nil {
		return err
	}
	p.Unit = Word{}
	p.Number, err = p.readNumber()
	return err
}

func (p *parser) readFactor(operator string) *Error {
	if strings.EqualFold(p.letter, "b") {
		p.Unit, p.letter = Lookup("b"), ""
	}
	if p.Number.IsZero() || p.letter != "" || p.lastUnit != 0 || p.quotient != "" { // 0x10 is no product
		return p.unexpected(operator + p.rest)
	}
	if p.Separator == ',' && p.IsWhole() { // whatever unit follows
		p.Separator = 0
	}
	n, err := p.readNumber()
	switch {
	case p.Unit.Class != Bytes: // the size has yet to come
		p.copies = p.Number
	case p.product:
		p.copies = p.copies.mul(n)
	default:
		p.copies = n
	}
	p.Number, p.product, p.Plain = p.Number.mul(n), true, false
	return err
}

func (p *parser) readDivisor(operator string) (err *Error) {
	if p.quotient != "" {
		return p.unexpected(operator)
	}
	p.quotient, p.Plain = operator, p.Plain && operator == ":"
	if p.over, err = p.readNumber(); err == nil && p.over.IsZero() {
		return &Error{Problem: "contains a zero"}
	}
	return err
}

// DiskScope is the [Figure.Scope] of "per disk". Elsewhere that word is only a filler, as in "2 TB disk".
const DiskScope = "disk"

// readPer reads the period or the scope after a slash or "per".
func (p *parser) readPer(operator string) *Error {
	p.Plain = p.Plain && (operator == "/" || operator == "per")
	if startsWithDigit(p.rest) && p.hasPeriod() {
		text, rest := cutPeriod(p.rest)
		period, err := Parse(text, Context{Want: Duration})
		if err != nil || period.Value == 0 || period.Value > 100*year {
			return &Error{Problem: "has a time after the slash that is invalid, zero or above 100 years"}
		}
		p.rest = rest
		return p.setPeriod(period.Value, operator)
	}
	var token string
	token, p.rest = cutToken(p.rest)
	isTimed := p.Period != 0 || p.Context.Period != 0 && operator != "/"
	switch w := Lookup(token); {
	case token == "" && (p.want == Rate && p.Period == 0 || (p.want == Size || p.want == Rate && p.product) && operator == "each"):
		return nil
	case token == "M" && p.want == Rate:
		return &Error{Problem: "M could mean minutes or months", Hint: "write /min or /month"}
	case strings.EqualFold(token, "m") && p.want == Growth:
		return p.setPeriod(month, token)
	case w.Class == Time:
		return p.setPeriod(w.Size, "/"+token)
	case w.Symbol == "record" && p.want == Rate && p.product: // 1000/s × 1 kB/message
		return nil
	case w.Class == Part || w.Symbol == "record":
		return p.setScope(w.Symbol, "/"+token)
	case strings.EqualFold(token, DiskScope):
		return p.setScope(DiskScope, "/"+token)
	case p.want == Rate && p.each == "" && token != "" && (slices.Contains(p.counted, singular(token)) || isTimed && (w.Class == 0 || w.Class == Records)):
		p.each, p.Plain = token, false
		return nil
	case p.hasPeriod() && p.Period == 0 && token != "":
		return p.unknownUnit(token, "a unit of time", Time)
	}
	return p.unexpected(strings.TrimSpace(operator + " " + token))
}

// cutPeriod splits a text after a period such as 10s or 24*60min, where another factor or "per" follows its unit.
func cutPeriod(text string) (period, rest string) {
	afterUnit := false
	for rest = text; rest != ""; {
		token, after := cutToken(rest)
		class := Lookup(token).Class
		if afterUnit && (class == Times || class == Per) {
			break
		}
		rest, afterUnit = after, class == Time
	}
	return strings.TrimSuffix(text, rest), rest
}

func (p *parser) hasPeriod() bool { return p.want == Rate || p.want == Growth }

func (p *parser) setPeriod(ms int64, token string) *Error {
	if !p.hasPeriod() || p.Period != 0 {
		return p.unexpected(token)
	}
	p.Period = ms
	return nil
}

func (p *parser) setScope(scope, token string) *Error {
	if !p.Context.Scoped || p.Scope != "" {
		return p.unexpected(token)
	}
	p.Scope, p.Plain = scope, false
	return nil
}

func (p *parser) readWord(w Word, token string) *Error {
	isLetter := len(token) == 1 && (Prefix(token) > 0 || w.Class == Bytes && p.want != Size)
	switch {
	case isLetter && p.letter == "" && (p.want == Size || p.want == Rate || p.want == Count) && p.Unit.Size == 0:
		if p.letter = token; p.want == Count {
			p.applyLetter()
		}
	case w.Class == Magnitude && (p.Unit.Class == 0 || p.product) && p.want != Duration && p.letter == "" && p.quotient == "":
		p.magnify(w.Size)
	case w.Class == Periodic:
		p.Plain = false
		return p.setPeriod(w.Size, token)
	case w.Class == saving && p.want == Ratio:
		p.saved, p.Plain = true, false
	case strings.EqualFold(token, "total"):
		return p.setScope("topic", token)
	case w.Class == 0 && strings.Contains("kKM", token[:1]) && Lookup(token[1:]).Class == Records: // kmsg
		p.magnify(Prefix(token[:1]))
		return p.setUnit(Lookup(token[1:]), token)
	case w.Class == 0 && p.want != Duration && isPluralNoun(token), w.Class == Part && p.want == Count:
		p.Plain = false
		return p.setUnit(Word{Class: Records}, token)
	default:
		return p.setUnit(w, token)
	}
	return nil
}

func (p *parser) magnify(factor int64) {
	p.Number, p.magnified, p.Plain = p.Number.shortened().mul(Number{mantissa: uint64(factor)}), true, false
}

// applyLetter reads the letter as a magnitude, in which B is a billion.
func (p *parser) applyLetter() {
	p.magnify(cmp.Or(Prefix(p.letter), 1e9))
	p.letter = ""
}

// accepts reports whether a quantity can have a unit of some class.
func (q Quantity) accepts(class Class) bool {
	switch class {
	case Bytes:
		return q == Size || q == Rate
	case Bits:
		return q == Rate
	case Time:
		return q == Duration
	case Records:
		return q == Size || q == Rate || q == Count
	case Percent:
		return q == Ratio || q == Percentage || q == Share || q == Growth
	case Times:
		return q == Count || q == Ratio || q == Factor || q == Share || q == Growth
	}
	return false
}

func (p *parser) setUnit(w Word, token string) *Error {
	switch {
	case !p.want.accepts(w.Class):
		return p.wrongUnit(w, token)
	case w.Class == Records && p.Unit.Class != 0: // 2 TB of logs
		p.Plain = false
	case p.Unit.Class != 0 && !(p.Unit.Class == Records && p.product):
		return p.unexpected(token)
	default:
		p.Unit, p.spelling = w, token
		p.Plain = p.Plain && (w.Class != Bytes || w.Size == 1 || len(token) <= len("MBps")) && (w.Class != Percent || token == "%")
	}
	if w.Class == Records && w.Symbol == "" {
		p.counted = append(p.counted, singular(token))
	}
	countsSources := p.product && p.each != "" && singular(token) == singular(p.each) // 1 msg/s per device × 50k devices
	if p.letter != "" && (p.Period == 0 || countsSources) {
		p.applyLetter()
	}
	if w.PerSecond {
		return p.setPeriod(second, token)
	}
	return nil
}

// complete adds the unit and the period of the context.
func (p *parser) complete() *Error {
	p.Bare = p.Unit.Class == 0 && p.letter == ""
	if c := p.Context; c.Unit != "" && p.Unit.Class == 0 && p.lastUnit == 0 && p.quotient == "" {
		given := parser{want: p.want, Number: Number{mantissa: 1}, rest: c.Unit}
		if err := given.readRest(); err != nil {
			return err
		}
		p.adopt(&given)
	}
	if p.Period == 0 && p.Context.Period != 0 && p.hasPeriod() {
		p.Period, p.Plain = p.Context.Period, false
	}
	return nil
}

// adopt takes the unit of the context, unless the text contradicts it.
func (p *parser) adopt(given *parser) {
	records := given.Unit.Class == Records
	value, _ := CutRemark(p.text)
	switch {
	case p.letter != "" && (!records || strings.EqualFold(p.letter, "b") && p.Period == second):
		return
	case p.letter != "":
		p.applyLetter()
	case p.Period != 0 && p.Context.Period != 0 && p.want == Rate && !p.magnified && namesPeriod(value): // 500/s is complete
		return
	}
	if !p.magnified {
		p.Number = p.Number.mul(given.Number)
	}
	p.Unit, p.spelling, p.letter, p.Period, p.Plain = given.Unit, given.spelling, given.letter, cmp.Or(p.Period, given.Period), false
}
