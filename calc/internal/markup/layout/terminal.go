package layout

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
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
	t.WriteString(format.Wrap(core.Printable(text), first, rest))
}

// Heading writes a heading as a paragraph.
func (t *Terminal) Heading(text string) { t.Paragraph(text) }

// Paragraph wraps text.
func (t *Terminal) Paragraph(text string) {
	t.gap()
	t.wrap(text, "", "")
}

// Widths returns the width of each column.
func Widths(rows [][]string) (widths []int) {
	for _, row := range rows {
		for i, cell := range row {
			if i == len(widths) {
				widths = append(widths, 0)
			}
			widths[i] = max(widths[i], utf8.RuneCountInString(core.Printable(cell)))
		}
	}
	return widths
}

// Table aligns the figures on the right. A name that does not fit gets a line of its own.
func (t *Terminal) Table(table Table) {
	const remarkWidth = 30 // at least
	if len(table.Rows) == 0 {
		if table.Note != "" {
			t.Paragraph(table.Note)
		}
		return
	}
	if t.gap(); table.Title != "" {
		t.wrap(table.Title, "", "  ")
	}
	if table.Hanging {
		table.Rows = slices.Clone(table.Rows)
		for i, row := range table.Rows[1:] {
			table.Rows[i+1] = append([]string{"  " + row[0]}, row[1:]...)
		}
	}
	widths, indent := Widths(table.Rows), ""
	if table.Indented {
		indent = "  "
	}
	last := len(widths) - 1
	if table.Remarks {
		widths[last] = min(widths[last], remarkWidth)
	}
	gap, room := 2, Columns-len(indent)
	for _, width := range widths[1:] {
		room -= width
	}
	if widths[0]+gap*last > room && !table.Remarks {
		gap = 1
	}
	widths[0] = max(min(widths[0], room-gap*last), 0)
	for _, row := range table.Rows {
		name, remark := core.Printable(row[0]), ""
		if utf8.RuneCountInString(name) > widths[0] {
			t.WriteString(textfmt.Clip(indent+name, Columns) + "\n")
			name = ""
		}
		line := fmt.Sprintf("%s%-*s", indent, widths[0], name)
		for i, cell := range row[1:] {
			if table.Remarks && i+1 == last {
				remark = cell
			} else {
				line += strings.Repeat(" ", gap) + aligned(core.Printable(cell), widths[i+1], table.Numeric(i+1))
			}
		}
		if remark != "" {
			t.wrap(remark, line+"  ", strings.Repeat(" ", utf8.RuneCountInString(line)+2))
		} else if strings.TrimSpace(line) != "" {
			t.WriteString(strings.TrimRight(line, " ") + "\n")
		}
	}
	if table.More != "" {
		t.WriteString(indent + "… " + table.More + "\n")
	}
	if table.Note != "" {
		t.wrap(table.Note, "", "")
	}
}

// aligned pads a cell to the width of its column.
func aligned(cell string, width int, numeric bool) string {
	padding := strings.Repeat(" ", max(0, width-utf8.RuneCountInString(cell)))
	if numeric {
		return padding + cell
	}
	return cell + padding
}

// Stream writes the header of a hanging table, and then any number of rows without keeping them. So the caller chooses the widths.
// The cells must not contain input.
func Stream(w io.Writer, header Table, widths []int, rows iter.Seq[[]string]) error {
	out := bufio.NewWriter(w)
	write := func(indent string, row []string) error {
		line := aligned(indent+row[0], widths[0], false)
		for i, cell := range row[1:] {
			line += " " + aligned(cell, widths[i+1], header.Numeric(i+1))
		}
		_, err := out.WriteString(strings.TrimRight(line, " ") + "\n")
		return err
	}
	_ = write("", header.Rows[0]) // Flush returns the first error
	for row := range rows {
		if write("  ", row) != nil {
			break
		}
	}
	return out.Flush()
}

// ShortenPaths drops leading directories from the first cells until they fit, unless two rows would then look the same.
func ShortenPaths(rows [][]string, width int) {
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
		t.WriteString(Command(command, indent+"  "))
	}
}

// Command continues each long line of a command on further lines, so that it can still be pasted. A flag stays with its value.
func Command(command, indent string) (text string) {
	for line := range strings.SplitSeq(command, "\n") {
		statement := strings.TrimLeft(line, " ")
		text += continued(statement, indent+line[:len(line)-len(statement)])
	}
	return text
}

func continued(statement, indent string) string {
	var parts []string
	for _, word := range shellWords(statement) {
		n := len(parts) - 1
		isValue := n >= 0 && strings.HasPrefix(parts[n], "--") && !strings.Contains(parts[n], " ") && !strings.HasPrefix(word, "--")
		if isValue {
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
	start, quote := 0, byte(0)
	for i := 0; i < len(command); i++ {
		switch c := command[i]; {
		case c == '\\' && quote != '\'':
			i++
		case quote != 0 && c == quote:
			quote = 0
		case quote != 0:
		case c == '\'' || c == '"':
			quote = c
		case c == ' ':
			words, start = append(words, command[start:i]), i+1
		}
	}
	return append(words, command[start:])
}
