// Package figure is the one grammar for figures as people write them:
//
//	figure = ["~"] [sign] term {"×" term} [scope] ["(" remark ")"]
//	term   = number [magnitude] [unit | noun] [period] ["per" noun]
//
// Examples are ~500B, 6 × 16 TB, 2 billion messages/day and 18% YoY. Sizes and durations may be sums, such as 1d12h, and ratios may
// be quotients. A text with two readings is an [Error] with both, or, if one is established or far more likely, has a [Figure.Doubt].
package figure

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/memo"
)

// Quantity is what a text is read as.
type Quantity uint8

// The quantities, with the unit of their [Figure.Value].
const (
	Size       Quantity = iota + 1 // bytes
	Duration                       // milliseconds
	Count                          // a whole number
	Rate                           // bytes or records in Divisor milliseconds
	Ratio                          // compressed bytes for Divisor uncompressed ones
	Factor                         // a multiple of 1/Divisor
	Decimal                        // a multiple of 1/[Context.Scale]
	Percentage                     // like Decimal, with an optional percent sign
	Share                          // hundredths of a percent: 80%, 80, 0.8 or 0.8x
	Growth                         // hundredths of a percent per 30 days
)

// Context is what is known about a text from its key or its column.
type Context struct {
	Want   Quantity
	Unit   string // of a number that has none, such as "MB" or "k records"
	Period int64  // of a rate or a growth that has none, in milliseconds
	Scale  int64
	Mark   byte // the decimal separator, or 0 if it is not known
	Signed bool // the value may be negative; a growth always may
	Scoped bool // the caller checks [Figure.Scope]

	OnlyBytes bool // a rate cannot count records
}

// Figure is the meaning of a text.
type Figure struct {
	Value, Divisor int64
	Number         Number // as written, times its magnitude
	Unit           Word   // the zero value if neither the text nor its context has one
	Period         int64  // in milliseconds, or 0
	Scope          string // the "partition" of 10 GB per partition
	Copies         int64  // the 4 of a size such as 4 × 1 TB, or 0
	Doubt          Readings

	Bare      bool // the text has no unit of its own
	Plain     bool // the text needs no rewriting: it is a simple number with its unit, and owes nothing to its context
	Separator byte // a point or comma that may be decimal or group thousands, or 0

	want      Quantity
	negative  bool
	magnified bool
	over      Number // the 1 of 4:1, or 0
	inPeriod  int64  // a growth before it was converted to a month
}

// Reading is one meaning of an ambiguous text.
type Reading struct {
	Text string // has only this meaning
	When string // such as "for bytes"
}

// Readings are two meanings, or none. Of a doubt, the first is used.
type Readings []Reading

// Hint offers both readings, as key=value if there is a key.
func (r Readings) Hint(key string) string {
	return fmt.Sprintf("use %s %s, or %s %s", Argument(key, r[0].Text), r[0].When, Argument(key, r[1].Text), r[1].When)
}

// Argument returns key=value in a form that needs no quotes in a shell, or the value if there is no key.
func Argument(key, value string) string {
	if key == "" {
		return value
	}
	return key + "=" + strings.Replace(value, " records/", "msg/", 1) //text:no
}

// Error says why a text has no single meaning.
type Error struct {
	Problem  string // a clause
	Hint     string
	Nearest  string // a valid text with the meaning that was intended, or ""
	Readings Readings
	NoUnit   bool // only a unit or a period is missing
}

// ProblemNegative is the problem of a number below 0.
const ProblemNegative = "is negative"

// maxLength is the length of the longest text in bytes.
const maxLength = 1 << 10

// Parse reads a figure.
func Parse(text string, c Context) (Figure, *Error) {
	if c.Want <= Count && c.Unit == "" && isDigits(text) { // as all of Kafka's own values
		if n, err := strconv.ParseInt(text, 10, 64); err == nil {
			return Figure{Value: n, Divisor: 1, Number: Number{mantissa: uint64(n)}, Bare: true, Plain: true, want: c.Want}, nil
		}
	}
	var err *Error
	f := validFigures.GetComplete(textInContext{text, c}, func() (*Figure, bool) {
		var f Figure
		f, err = parseAnew(text, c)
		return &f, err == nil
	})
	return *f, err
}

func isDigits(text string) bool {
	for i := range len(text) {
		if text[i] < '0' || text[i] > '9' {
			return false
		}
	}
	return text != ""
}

type textInContext struct {
	text    string
	context Context
}

// validFigures has the recent results of [Parse]. Settings are kept as text, so one answer reads the same values thousands of times.
var validFigures = memo.New(1<<20, func(k textInContext, _ *Figure) int { return len(k.text) + 400 })

func parseAnew(text string, c Context) (Figure, *Error) {
	p := parser{Context: c, text: strings.TrimSpace(text), want: c.Want, Divisor: 1, Plain: true}
	switch {
	case p.text == "":
		return Figure{}, &Error{Problem: "is empty"}
	case len(text) > maxLength:
		return Figure{}, &Error{Problem: fmt.Sprintf("is %d bytes long, too long for a number", len(text))}
	}
	err := p.read()
	if err == nil {
		err = p.complete()
	}
	if err == nil {
		err = p.evaluate()
	}
	if err == nil && p.Separator != 0 && c.Mark == 0 {
		err = p.judgeSeparator()
	}
	if err != nil {
		return Figure{}, err
	}
	if p.negative {
		p.Value = -p.Value
	}
	return p.Figure, nil
}

// CountsRecords reports whether a rate is of records, and not of bytes.
func (f Figure) CountsRecords() bool { return f.Unit.Class != Bytes && f.Unit.Class != Bits }

// String returns the figure in plain notation. A size keeps its unit.
func (f Figure) String() string {
	number, suffix := f.parts()
	if f.negative {
		return "-" + number.String() + suffix
	}
	return number.String() + suffix
}

//text:no
func (f Figure) parts() (n Number, suffix string) {
	switch {
	case f.want == Growth && f.Period != 0 && f.Period != month:
		growth, period := f.GrowthAsTyped()
		return Number{uint64(max(growth, -growth)), -2}, "%/" + period
	case f.want == Share || f.want == Growth:
		return Number{uint64(max(f.Value, -f.Value)), -2}, "%"
	case f.want == Rate && f.CountsRecords():
		return f.Number, " records/" + PeriodText(f.Period)
	case f.want == Rate:
		return f.Number, f.Unit.Symbol + "/" + PeriodText(f.Period)
	case f.want == Ratio && !f.over.IsZero():
		return f.Number, ":" + f.over.String()
	case !f.over.IsZero():
		return f.Number, "/" + f.over.String()
	case f.Unit.Class == Time:
		count, symbol := timeSymbol(f.Unit.Size)
		return f.Number.mul(Number{mantissa: uint64(count)}), symbol
	case f.Unit.Class == Bytes || f.Unit.Class == Percent:
		return f.Number, f.Unit.Symbol
	}
	return f.Number, ""
}

// GrowthAsTyped returns a [Growth] in hundredths of a percent per its own period, such as "year" or "90d".
//
//text:no
func (f Figure) GrowthAsTyped() (growth int64, period string) {
	if f.Period == 0 {
		return f.Value, "month"
	}
	for _, name := range [...]string{"day", "week", "month", "quarter", "year"} {
		if Lookup(name).Size == f.Period {
			return f.inPeriod, name
		}
	}
	return f.inPeriod, PeriodText(f.Period)
}

// PeriodText returns what follows the slash of a rate, such as s or 30d.
func PeriodText(ms int64) string {
	count, symbol := timeSymbol(ms)
	if count == 1 {
		return symbol
	}
	return strconv.FormatInt(count, 10) + symbol
}

func timeSymbol(ms int64) (count int64, symbol string) {
	for _, symbol := range [...]string{"d", "h", "min", "s"} {
		if size := Lookup(symbol).Size; ms%size == 0 {
			return ms / size, symbol
		}
	}
	return ms, "ms"
}
