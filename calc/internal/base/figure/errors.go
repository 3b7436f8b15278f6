package figure

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"unicode"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

func tooLarge() *Error {
	largest := strconv.FormatInt(math.MaxInt64, 10)
	return &Error{Problem: fmt.Sprintf("is too large: the largest 64-bit number is %s", largest)}
}

func (p *parser) unexpected(text string) *Error {
	if p.Unit.Class != 0 {
		return &Error{Problem: fmt.Sprintf("has %q after the unit", textfmt.Shown(text))}
	}
	return &Error{Problem: fmt.Sprintf("has %q after the number", textfmt.Shown(text))}
}

// units lists the units of a quantity.
func (q Quantity) units() string {
	switch q {
	case Size:
		return "the units are B, KiB, MiB, GiB, TiB (binary) and kB, MB, GB, TB (decimal)"
	case Duration:
		return "the units are ms, s, min, h, d, weeks, months and years"
	case Rate:
		return "use a rate such as 5MB/s or 100 records/s"
	}
	return ""
}

// wrongUnit is the error of a word that the quantity cannot have.
func (p *parser) wrongUnit(w Word, token string) *Error {
	switch {
	case p.want.units() == "" || p.Unit.Size != 0 || !strings.ContainsFunc(token, unicode.IsLetter):
		return p.unexpected(token)
	case p.want == Duration && w.Class == Bytes:
		return &Error{Problem: fmt.Sprintf("%s is a unit of size, but a unit of time is expected", token), Hint: p.want.units()}
	case p.want == Duration:
		return p.unknownUnit(token, "a unit of time", Time)
	case w.Class == Time:
		return &Error{Problem: fmt.Sprintf("%s is a unit of time, but a unit of size is expected", token), Hint: p.want.units()}
	case p.want == Rate:
		return p.unknownUnit(token, "a valid unit for a rate", Bytes, Bits, Records, Magnitude)
	}
	return p.unknownUnit(token, "a unit of size", Bytes)
}

// unknownUnit corrects a single typing error. A word that is further from every unit may be another unit, such as microseconds.
func (p *parser) unknownUnit(token, expected string, classes ...Class) *Error {
	e := &Error{Problem: fmt.Sprintf("%s is not %s", textfmt.Shown(token), expected), Hint: p.want.units()}
	if strings.EqualFold(token, "mio") {
		e.Hint = "write million for a count, or MiB for a size"
		return e
	}
	near := nearestWord(token, classes...)
	if near == "" || len(token) < 3 || len(token) > 8 || Lookup(token).Class != 0 || Lookup(near).PerSecond || strings.Count(p.text, token) != 1 {
		return e
	}
	if w := Lookup(near); w.Class == Bytes {
		near = w.Symbol
	}
	corrected := strings.Replace(p.text, token, near, 1)
	if _, err := Parse(corrected, p.Context); err == nil {
		e.Hint, e.Nearest = "", corrected
	}
	return e
}

// fractionError is the error of a fraction of a byte, a millisecond or a count.
func (p *parser) fractionError() *Error {
	switch {
	case p.Separator != 0 && p.Context.Mark == 0:
		return SeparatorError(p.text, p.Context)
	case p.want == Count:
		return &Error{Problem: "is not a whole number"}
	case p.Unit.Class == 0:
		return &Error{Problem: "has no unit", Hint: fmt.Sprintf("add a unit; %s", p.want.units()), NoUnit: true}
	case p.want == Size:
		return &Error{Problem: "is not a whole number of bytes"}
	}
	return &Error{Problem: "is not a whole number of milliseconds"}
}
