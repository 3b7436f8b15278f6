package report

import (
	"bufio"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/output/format"
)

// width is the width of terminal output, in columns.
const width = 80

// labelWidth is the width of the first column of most tables.
const labelWidth = 26

// printer writes text for a terminal. It escapes control characters and remembers the first write error.
type printer struct {
	w   *bufio.Writer
	err error
}

func newPrinter(w io.Writer) *printer { return &printer{w: bufio.NewWriter(w)} }

func (p *printer) flush() error { return p.w.Flush() }

// line writes one line without wrapping it.
func (p *printer) line(text string, args ...any) {
	_, p.err = p.w.WriteString(calc.Printable(strings.TrimRight(plainSpaces(fmt.Sprintf(text, args...)), " ")) + "\n")
}

// heading starts a section.
func (p *printer) heading(text string, args ...any) {
	p.line("")
	p.line(text, args...)
}

// row writes a label and a value that wraps in its own column.
func (p *printer) row(label, value string) { p.paragraph(pad("  "+label, labelWidth), value) }

// paragraph wraps text after a lead. Continuation lines are indented by the length of the lead.
func (p *printer) paragraph(lead, text string) {
	// The narrow spaces between groups of digits stay until the text is wrapped.
	text = calc.Printable(strings.ReplaceAll(text, space, " "))
	for line := range strings.Lines(format.Wrap(text, lead, pad("", utf8.RuneCountInString(lead)))) {
		p.line("%s", strings.TrimSuffix(line, "\n"))
	}
}

// pad fills text with spaces to n columns. A negative n aligns it to the right.
func pad(text string, n int) string {
	text = plainSpaces(text)
	fill := max(0, max(n, -n)-utf8.RuneCountInString(text))
	if n < 0 {
		return strings.Repeat(" ", fill) + text
	}
	return text + strings.Repeat(" ", fill)
}

// shown prepares user input for a terminal: escaped, and clipped to a number of columns.
func shown(text string, limit int) string { return textfmt.Clip(calc.Printable(text), limit) }
