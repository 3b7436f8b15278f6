package paste

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// This file asks once for a whole table whether 1,500 is one and a half.

const actThousands, actDecimal = "paste-thousands", "paste-decimal"

// separated matches a number whose only separator is before its last three digits.
var separated = regexp.MustCompile(`^(\D*[1-9]\d{0,2})([.,])(\d{3})(\D*)$`) //text:no

// ambiguousParts returns the submatches of [separated] for a cell that the reader has flagged, or nil.
func ambiguousParts(c view.PastedCell) []string {
	if c.Problem+c.Doubt == "" {
		return nil
	}
	return separated.FindStringSubmatch(c.Text)
}

// firstAmbiguous returns the parts of the first ambiguous number in a used row, or nil.
func (r *review) firstAmbiguous() []string {
	for _, row := range r.Table.Rows {
		for _, c := range row.Cells {
			if parts := ambiguousParts(c); parts != nil && row.Used {
				return parts
			}
		}
	}
	return nil
}

// unambiguous rewrites a number. A decimal one keeps its separator, and gets another number of digits after it.
func unambiguous(parts []string, isDecimal bool) string {
	whole, separator, digits, unit := parts[1], parts[2], parts[3], parts[4]
	switch short := strings.TrimRight(digits, "0"); {
	case !isDecimal:
		return whole + digits + unit
	case short == "":
		return whole + unit
	case short != digits:
		return whole + separator + short + unit
	}
	return whole + separator + digits + "0" + unit
}

// separatorQuestion draws the question about the first ambiguous number, with its two answers.
func separatorQuestion(parts []string) []any {
	answer := func(act, label string) ui.Node {
		return ui.Button("#"+act, view.Action{Label: fmt.Sprintf(label, unambiguous(parts, act == actDecimal)), Act: act})
	}
	return []any{view.Sprintf("%s Your answer applies to the whole table.", view.Strong(fmt.Sprintf("What does “%s” mean?", view.Clip(parts[0])))), " ",
		answer(actThousands, "Thousands: %s"), " ", answer(actDecimal, "Decimals: %s")}
}

// resolveSeparator corrects all ambiguous numbers that have the separator of the first.
func (r *review) resolveSeparator(isDecimal bool) {
	first := r.firstAmbiguous()
	for _, row := range r.Table.Rows {
		for column, c := range row.Cells {
			if parts := ambiguousParts(c); parts != nil && first != nil && parts[2] == first[2] {
				r.correctCell(row.Number, column, unambiguous(parts, isDecimal))
			}
		}
	}
}
