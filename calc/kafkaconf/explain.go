package kafkaconf

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// explanation says why Kafka rejects a value.
type explanation struct {
	problem string // a predicate that follows the value
	fix     string // an imperative clause
	nearest string // the value that was probably intended, if any
}

// cutComment finds what looks like a comment after a value.
func cutComment(value string) (before string, found bool) {
	before, _, found = strings.Cut(value, "#")
	return javaTrim(before), found
}

// explain expands a problem that [parseValue] found.
func (f *field) explain(value, problem string) explanation {
	plain := javaTrim(value)
	if before, comment := cutComment(plain); comment {
		outer := explanation{problem: "includes a comment, but '#' after a value is part of the value", fix: "move the comment to its own line"}
		return f.explainAround(outer, before)
	}
	switch {
	case plain == "":
		return explanation{problem: "is empty", fix: "specify a value, or remove the line to use the default"}
	case strings.Contains(plain, "${") || strings.Contains(plain, "{{"):
		return explanation{problem: "is an unresolved placeholder", fix: "replace it with the actual value"}
	case plain[0] == '"' || plain[0] == '\'':
		outer := explanation{problem: "has quotes, which Kafka reads as part of the value", fix: "remove the quotes"}
		return f.explainAround(outer, strings.Trim(plain, `"' `))
	case strings.HasSuffix(plain, "...") || strings.HasSuffix(plain, "…"):
		return explanation{problem: "is cut off", fix: "copy the whole line"}
	case f.typ.numeric():
		return f.explainNumber(plain, problem)
	}
	if word := f.nearestWord(plain); word != "" {
		return explanation{problem, "use " + word, word}
	}
	return explanation{problem: problem, fix: "use one of these values"}
}

// explainAround adds the fix for the value inside quotes or before a comment, if that value is wrong too.
func (f *field) explainAround(outer explanation, inside string) explanation {
	if inside == "" {
		return outer
	}
	outer.nearest = inside
	if _, problem := parseValue(f.typ, f.words, inside); problem != "" {
		inner := f.explain(inside, problem)
		outer.fix, outer.nearest = fmt.Sprintf("%s, and %s", outer.fix, inner.fix), inner.nearest
	}
	return outer
}

// explainNumber explains a value that is not a number, or is too large.
func (f *field) explainNumber(plain, problem string) explanation {
	if _, rest := cutDigits(plain); rest == "" {
		maximum := strconv.FormatInt(f.typ.maximum(), 10)
		return explanation{problem, fmt.Sprintf("use %s or less", maximum), maximum}
	}
	meant, hasUnit := f.numbersMeant(plain)
	if meant == nil {
		return explanation{problem: problem, fix: "use " + f.wanted()}
	}
	e := explanation{problem: "is not a plain number", fix: "use " + textfmt.Or(meant)}
	if hasUnit {
		e.problem = fmt.Sprintf("has a unit, but Kafka expects a plain number of %s", f.unit())
	}
	if len(meant) == 1 {
		e.nearest = meant[0]
	}
	return e
}

// nearestWord returns the word or list that was probably intended, or "".
func (f *field) nearestWord(plain string) string {
	var words []string
	for _, part := range splitList(plain) {
		if i := slices.IndexFunc(f.words, func(w string) bool { return strings.EqualFold(w, part) }); i >= 0 {
			part = f.words[i]
		}
		words = append(words, part)
	}
	if v, problem := parseValue(f.typ, f.words, strings.Join(words, ",")); problem == "" {
		return v.String()
	}
	in := core.Defaults()
	wrong := new(units.FieldError)
	if f.row.Key == "" || !errors.As(in.Set(f.row.Key, plain), &wrong) {
		return ""
	}
	if _, problem := parseValue(f.typ, f.words, wrong.Nearest); problem != "" {
		return ""
	}
	return wrong.Nearest
}

// wanted describes a valid number.
func (f *field) wanted() string {
	switch {
	case f.row.Kind == core.KindSize, f.row.Kind == core.KindDuration:
		return "a whole number of " + f.unit()
	case f.typ == doubleType:
		return "a number, such as 0.5"
	}
	return "a whole number"
}

// unit is what a plain number of a size or a duration counts.
//
//text:yes
func (f *field) unit() string {
	switch {
	case f.row.Kind == core.KindSize:
		return "bytes"
	case f.synonym != nil && f.synonym.Unit == int64(units.Hour):
		return "hours"
	case f.synonym != nil && f.synonym.Unit == int64(units.Minute):
		return "minutes"
	}
	return "milliseconds"
}

// numbersMeant returns the plain numbers that a figure may stand for. In Kafka's files, 1G and 1GB may be decimal or binary.
//
//text:no
func (f *field) numbersMeant(text string) (meant []string, hasUnit bool) {
	c, step := figure.Context{Want: figure.Count}, int64(1)
	switch {
	case f.typ == doubleType:
		return nil, false
	case f.row.Kind == core.KindSize:
		if c.Want = figure.Size; strings.ContainsAny(text[len(text)-1:], "kKmMgGtT") {
			text += "B"
		}
	case f.row.Kind == core.KindDuration:
		if f.synonym != nil {
			step = max(f.synonym.Unit, 1)
		}
		c.Want, c.Unit = figure.Duration, figure.PeriodText(step)
	}
	read, err := figure.Parse(text, c)
	if err != nil || read.Value%step != 0 {
		return nil, false
	}
	meant = []string{strconv.FormatInt(read.Value/step, 10)}
	if symbol := read.Unit.Symbol; c.Want == figure.Size && len(symbol) == len("GB") {
		if binary, ok := read.Number.Times(figure.Prefix(symbol[:1]+"i"), 1); ok {
			meant = append(meant, strconv.FormatInt(binary, 10))
		}
	}
	return meant, !read.Bare && c.Want != figure.Count
}
