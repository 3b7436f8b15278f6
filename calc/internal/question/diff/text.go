package diff

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/output/format"
)

// Text returns the result for a terminal. It has no warnings.
func (r *Result) Text() []byte {
	var b bytes.Buffer
	b.WriteString(format.Wrap(r.Summary(), "", ""))
	for i, alert := range r.alerts(calc.Printable) {
		if i == 0 {
			b.WriteByte('\n')
		}
		b.WriteString(format.Wrap(alert, "! ", "  "))
	}
	for _, t := range r.Topics {
		before, after, difference := t.cells(r.units())
		fmt.Fprintf(&b, "\n%s: %s\n  %s → %s\n", calc.Printable(t.Name), difference, before, after)
		for _, change := range t.what(calc.Printable) {
			fmt.Fprintf(&b, "  %s\n", change)
		}
	}
	if notes := r.notes(); notes != nil {
		b.WriteString("\n" + format.Wrap(strings.Join(notes, " "), "", ""))
	}
	if len(r.Assumed) > 0 {
		b.WriteString("\nAssumptions\n")
	}
	for _, a := range r.Assumed {
		b.WriteString(format.Wrap(calc.Printable(assumptionText(a)), "  ", "    "))
	}
	return b.Bytes()
}
