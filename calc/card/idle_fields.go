package card

import (
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/regexp"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/load/fields"
	"github.com/partsize/partsize/calc/link"
)

// IdleFields returns the names of the author's fields with which a reader cannot change the card. It simulates a few other values of each.
func (c *Card) IdleFields() (names []string) {
	if c.source == nil || !c.Linked || c.source.choosesFields {
		return nil
	}
	for _, f := range c.source.chosen {
		if c.source.isIdle(f) {
			names = append(names, f.Name)
		}
	}
	return names
}

var firstNumber = regexp.MustCompile(`^([^\d.-]*)(\d+)(?:\.(\d+))?(.*)$`)

// isIdle reports whether much higher and much lower values of a field give the same card. It is false if none can be tried.
func (b *builder) isIdle(f fields.Field) (isIdle bool) {
	parts := firstNumber.FindStringSubmatch(f.Value)
	if parts == nil {
		return false
	}
	digits, _ := strconv.ParseInt(parts[2]+parts[3], 10, 64) // the pattern matches only digits, and too many give the maximum
	authored, isValid := b.shownWith(f, f.Value)
	for _, thousandths := range []int64{2000, 500, 10_000, 1} {
		if !isValid || digits == 0 {
			return false
		}
		number := textfmt.Decimal(intmath.Mul(digits, thousandths), len(parts[3])+3)
		if shown, isValid := b.shownWith(f, parts[1]+number+parts[4]); isValid && shown != authored {
			return false
		} else if isValid {
			isIdle = true
		}
	}
	return isIdle
}

// shownWith returns the results on the card once a reader has entered a value. The list of the inputs is none.
func (b *builder) shownWith(f fields.Field, value string) (_ string, isValid bool) {
	state, _ := link.Parse(b.Fragment)
	edited, err := New(Source{State: state.With(fields.Option, b.fieldList), View: b.View, Changes: link.Pairs{{Key: f.Name, Value: value}}})
	if err != nil {
		return "", false
	}
	shown := []string{edited.Text(), edited.Note.String()}
	if edited.Drawing != nil {
		const width, height = 640, 320
		drawn, _ := edited.Drawing(width, height)
		shown = append(shown, drawn)
	}
	for _, chart := range edited.Charts {
		shown = append(shown, chart.Summary)
	}
	return strings.Join(shown, "\n"), true
}
