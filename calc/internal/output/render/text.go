// Package render writes the answers that have no renderer in a released package: as text for a terminal, and as JSON. It
// calculates nothing.
package render

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/dustin/go-humanize/english"

	"github.com/partsize/partsize/calc"
)

// mostListed limits the rows of a table of topics.
const mostListed = 20

// count formats a number with a noun whose plural ends in s.
func count(n int64, noun string) string {
	return fmt.Sprintf("%d %s", n, english.PluralWord(int(min(n, 2)), noun, noun+"s"))
}

// shorten makes a name printable and clips it to fit a column.
func shorten(name string) string {
	const most = 40
	if name = calc.Printable(name); utf8.RuneCountInString(name) > most {
		return string([]rune(name)[:most-1]) + "…"
	}
	return name
}

// both formats a size in binary and decimal units.
func both(b calc.Bytes) string {
	if b < 1000 {
		return b.String()
	}
	return b.String() + " (" + b.Decimal() + ")"
}

// fold wraps text at 80 columns. The first line starts with head, and the others are indented as far.
func fold(b *strings.Builder, head, text string) {
	const most = 80
	line := head
	for word := range strings.FieldsSeq(calc.Printable(text)) {
		if len(line) > len(head) && utf8.RuneCountInString(line)+1+utf8.RuneCountInString(word) > most {
			b.WriteString(line + "\n")
			line = strings.Repeat(" ", len(head))
		}
		if len(line) > len(head) {
			line += " "
		}
		line += word
	}
	b.WriteString(line + "\n")
}

// printCheckAssumptions lists the inputs that nobody specified.
func printCheckAssumptions(b *strings.Builder, assumed []calc.Assumption) {
	if len(assumed) > 0 {
		b.WriteString("\nAssumed:\n")
	}
	for _, a := range assumed[:min(len(assumed), mostListed)] {
		fmt.Fprintf(b, "  %s\n", calc.Printable(strings.TrimSuffix(a.Key+"="+a.Value, "=")+": "+a.Why))
	}
	if more := len(assumed) - mostListed; more > 0 {
		fmt.Fprintf(b, "  and %d more; --json lists all\n", more)
	}
}

// indentedJSON returns a value as indented JSON.
func indentedJSON(value any) ([]byte, error) {
	var b bytes.Buffer
	encoder := json.NewEncoder(&b)
	encoder.SetIndent("", "  ")
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(value)
	return b.Bytes(), err
}
