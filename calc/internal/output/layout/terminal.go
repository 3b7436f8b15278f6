package layout

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/output/format"
)

// Columns is the width of a terminal.
const Columns = 80

// Terminal is a [Writer] for a terminal of 80 columns. It escapes control characters.
type Terminal struct{ bytes.Buffer }

// gap separates a part from the one before.
func (t *Terminal) gap() {
	if t.Len() > 0 {
		t.WriteString("\n")
	}
}

func (t *Terminal) wrap(text, first, rest string) {
	t.WriteString(format.Wrap(calc.Printable(text), first, rest))
}

// Heading writes a heading as a paragraph.
func (t *Terminal) Heading(text string) { t.Paragraph(text) }

// Paragraph wraps text.
func (t *Terminal) Paragraph(text string) {
	t.gap()
	t.wrap(text, "", "")
}

// Table aligns the figures on the right. A name that does not fit gets a line of its own.
func (t *Terminal) Table(table Table) {
	t.gap()
	widths := make([]int, len(table.Rows[0]))
	for _, row := range table.Rows {
		for i, cell := range row {
			widths[i] = max(widths[i], utf8.RuneCountInString(cell))
		}
	}
	gap, figures := 2, 0
	for _, width := range widths[1:] {
		figures += width
	}
	if widths[0]+figures+gap*(len(widths)-1) > Columns {
		gap = 1
	}
	widths[0] = max(min(widths[0], Columns-figures-gap*(len(widths)-1)), 0)
	if table.ShortPaths {
		shortenPaths(table.Rows[1:], widths[0])
	}
	for _, row := range table.Rows {
		name := calc.Printable(row[0])
		if utf8.RuneCountInString(name) > widths[0] {
			t.WriteString(textfmt.Clip(name, Columns) + "\n")
			name = ""
		}
		line := fmt.Sprintf("%-*s", widths[0], name)
		for i, cell := range row[1:] {
			line += fmt.Sprintf("%*s", widths[i+1]+gap, calc.Printable(cell))
		}
		t.WriteString(strings.TrimRight(line, " ") + "\n")
	}
	if table.More != "" {
		t.WriteString("… " + table.More + "\n")
	}
}

// shortenPaths drops leading directories from the first cells until they fit, unless two rows would then look the same.
func shortenPaths(rows [][]string, width int) {
	var names []string
	for _, row := range rows {
		name := row[0]
		broker, rest, _ := strings.Cut(name, "/")
		for utf8.RuneCountInString(name) > width && strings.Contains(rest, "/") {
			_, rest, _ = strings.Cut(rest, "/")
			name = broker + "…/" + rest
		}
		if slices.Contains(names, name) {
			return
		}
		names = append(names, name)
	}
	for i, name := range names {
		rows[i][0] = name
	}
}

// Item indents the text and the commands below the title.
func (t *Terminal) Item(marker, title, text string, commands []string) {
	indent := strings.Repeat(" ", len(marker)+1)
	t.wrap(title, marker+" ", indent)
	if text != "" {
		t.wrap(text, indent, indent)
	}
	for _, command := range commands {
		t.WriteString(wrapCommand(command, indent+"  "))
	}
}

// wrapCommand continues a long command on further lines, so that it can still be pasted. A flag stays with its value.
func wrapCommand(command, indent string) string {
	var parts []string
	for _, word := range shellWords(command) {
		if n := len(parts) - 1; n >= 0 && strings.HasPrefix(parts[n], "--") && !strings.Contains(parts[n], " ") &&
			!strings.HasPrefix(word, "--") {
			parts[n] += " " + word
		} else {
			parts = append(parts, word)
		}
	}
	text, line := "", indent+parts[0]
	for _, part := range parts[1:] {
		if utf8.RuneCountInString(line+part)+3 > Columns {
			text, line = text+line+" \\\n", indent+" "
		}
		line += " " + part
	}
	return text + line + "\n"
}

// List writes the items of a titled list as one paragraph, to save lines.
func (t *Terminal) List(title string, items []string) {
	if title != "" && len(items) > 0 {
		t.Paragraph(title + ": " + strings.Join(items, " "))
		return
	}
	for _, item := range items {
		t.wrap(item, "- ", "  ")
	}
}

// shellWords splits a command at the spaces that are outside of quotes.
func shellWords(command string) (words []string) {
	start, quoted := 0, false
	for i := 0; i < len(command); i++ {
		switch c := command[i]; {
		case c == '\\' && !quoted:
			i++
		case c == '\'':
			quoted = !quoted
		case c == ' ' && !quoted:
			words, start = append(words, command[start:i]), i+1
		}
	}
	return append(words, command[start:])
}
