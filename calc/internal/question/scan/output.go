package scan

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/output/format"
	"github.com/partsize/partsize/calc/internal/output/quote"
)

// JSON returns the result as partsize-scan/1.
func (r *Result) JSON() ([]byte, error) { return indented(r) }

// ProblemsJSON returns the problems of an input as partsize-scan/1.
func ProblemsJSON(problems []*calc.FieldError, warnings []string) ([]byte, error) {
	type problem struct {
		Key     string `json:"key"`
		Value   string `json:"value"`
		Problem string `json:"problem"`
		Hint    string `json:"hint"`
	}
	all := []problem{}
	for _, p := range problems {
		all = append(all, problem{p.Key, calc.Printable(p.Value), calc.Printable(p.Problem), p.WayOut()})
	}
	return indented(map[string]any{"format": Format, "problems": all, "warnings": append([]string{}, warnings...)})
}

func indented(v any) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	err := e.Encode(v)
	return b.Bytes(), err
}

// layout writes the parts of a result in one format.
type layout interface {
	heading(text string)
	paragraph(text string)
	table(t table)
	item(marker, title, text string, commands []string)
	list(title string, items []string)
}

// screenRows is the number of rows of a table on the first screen.
const screenRows = 4

// write writes the result. A brief one has only what an operator needs first: the next step for the worst finding, or the
// ways to free space if they were asked for.
func (r *Result) write(l layout, rows int, brief bool) {
	l.paragraph(r.Summary)
	if len(r.LogDirs) > 0 {
		t := r.logDirTable(rows)
		t.shortPaths = brief
		l.table(t)
	}
	if len(r.Topics) > 0 && (!brief || r.Target == nil) {
		l.table(r.topicTable(rows))
	}
	r.writeFindings(l, rows, brief)
	if t := r.Target; t != nil {
		l.heading(fmt.Sprintf("To free %s in %s", r.Units.Size(t.Bytes), t.Name))
		for i := range r.Free {
			o := &r.Free[i]
			l.item(fmt.Sprintf("%d.", i+1), o.Title, sentences(r.outcome(o), o.Loss, r.UnreadText(o), o.Note), o.Commands)
		}
		l.list("", t.Notes)
	}
	if brief {
		unchecked := ""
		if len(r.NotChecked) > 0 {
			unchecked = "Not checked: " + strings.Join(r.NotChecked, " ")
		}
		l.paragraph(sentences(r.scope(), sizesNote, unchecked, "Use --details for all rows, commands and assumptions."))
		return
	}
	l.list("Not checked", r.NotChecked)
	var assumed []string
	for _, a := range r.Assumed {
		assumed = append(assumed, a.Why)
	}
	l.list("Assumed", assumed)
	l.paragraph(sentences(r.scope(), sizesNote))
}

func (r *Result) writeFindings(l layout, rows int, brief bool) {
	first, others := r.FindingGroups()
	if first == nil {
		l.paragraph(r.NoFindings())
		return
	}
	l.heading("Findings")
	for i, f := range first {
		title, also := fmt.Sprintf("%s (%s)", f.Title, f.ID), ""
		if others[i] != nil {
			also = "Also affected: " + firstOf(others[i], rows) + "."
		}
		switch {
		case !brief:
			l.item("-", title, sentences(f.Cause, f.Evidence, also, f.Next), f.Commands)
		case r.Target != nil:
			l.item("-", sentences(title+".", also), "", nil)
		case i == 0:
			l.item("-", title, sentences(f.Evidence, also, f.Next), f.Commands)
		default:
			l.item("-", sentences(title+".", f.Evidence, also), "", nil)
		}
	}
}

// Text formats the first screen for a terminal of 80 columns.
func (r *Result) Text() []byte { return r.text(screenRows, true) }

// DetailedText formats the whole result for a terminal of 80 columns.
func (r *Result) DetailedText() []byte { return r.text(math.MaxInt32-1, false) }

func (r *Result) text(rows int, brief bool) []byte {
	var t terminal
	r.write(&t, rows, brief)
	return bytes.TrimPrefix(t.Bytes(), []byte("\n"))
}

const columns = 80

type terminal struct{ bytes.Buffer }

func (t *terminal) wrap(text, first, rest string) {
	t.WriteString(format.Wrap(calc.Printable(text), first, rest))
}

func (t *terminal) heading(text string) { t.paragraph(text) }

func (t *terminal) paragraph(text string) {
	t.WriteString("\n")
	t.wrap(text, "", "")
}

// table aligns the figures on the right. A name that does not fit gets a line of its own.
func (t *terminal) table(table table) {
	t.WriteString("\n")
	widths := make([]int, len(table.rows[0]))
	for _, row := range table.rows {
		for i, cell := range row {
			widths[i] = max(widths[i], utf8.RuneCountInString(cell))
		}
	}
	gap, figures := 2, 0
	for _, width := range widths[1:] {
		figures += width
	}
	if widths[0]+figures+gap*(len(widths)-1) > columns {
		gap = 1
	}
	widths[0] = max(min(widths[0], columns-figures-gap*(len(widths)-1)), 0)
	if table.shortPaths {
		shortenPaths(table.rows[1:], widths[0])
	}
	for _, row := range table.rows {
		name := calc.Printable(row[0])
		if utf8.RuneCountInString(name) > widths[0] {
			t.WriteString(textfmt.Clip(name, columns) + "\n")
			name = ""
		}
		line := fmt.Sprintf("%-*s", widths[0], name)
		for i, cell := range row[1:] {
			line += fmt.Sprintf("%*s", widths[i+1]+gap, calc.Printable(cell))
		}
		t.WriteString(strings.TrimRight(line, " ") + "\n")
	}
	if table.more != "" {
		t.WriteString("… " + table.more + "\n")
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

func (t *terminal) item(marker, title, text string, commands []string) {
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
		if utf8.RuneCountInString(line+part)+3 > columns {
			text, line = text+line+" \\\n", indent+" "
		}
		line += " " + part
	}
	return text + line + "\n"
}

// list writes the items of a titled list as one paragraph, to save lines.
func (t *terminal) list(title string, items []string) {
	if title != "" && len(items) > 0 {
		t.paragraph(title + ": " + strings.Join(items, " "))
		return
	}
	for _, item := range items {
		t.wrap(item, "- ", "  ")
	}
}

// Markdown formats the result for a ticket. It has more rows than the text.
func (r *Result) Markdown() []byte {
	var m markdown
	m.WriteString("# Kafka disk usage\n")
	r.write(&m, 20, false)
	return m.Bytes()
}

type markdown struct{ bytes.Buffer }

func (m *markdown) heading(text string)   { fmt.Fprintf(m, "\n## %s\n", quote.Markdown(text)) }
func (m *markdown) paragraph(text string) { fmt.Fprintf(m, "\n%s\n", quote.Markdown(text)) }

func (m *markdown) table(t table) {
	m.WriteString("\n")
	if t.more != "" {
		t.rows = append(t.rows, append([]string{"… " + t.more}, make([]string, len(t.rows[0])-1)...))
	}
	for i, row := range t.rows {
		for _, cell := range row {
			fmt.Fprintf(m, "| %s ", quote.Markdown(cell))
		}
		if m.WriteString("|\n"); i == 0 {
			m.WriteString("|---" + strings.Repeat("|--:", len(row)-1) + "|\n")
		}
	}
}

func (m *markdown) item(marker, title, text string, commands []string) {
	fmt.Fprintf(m, "\n### %s\n\n%s\n", quote.Markdown(strings.TrimPrefix(marker+" ", "- ")+title), quote.Markdown(text))
	if len(commands) > 0 { // no command starts with a fence, or has a line break
		fmt.Fprintf(m, "\n```sh\n%s\n```\n", strings.Join(commands, "\n")) //text:no
	}
}

func (m *markdown) list(title string, items []string) {
	if len(items) == 0 {
		return
	}
	if title != "" {
		m.heading(title)
	}
	m.WriteString("\n")
	for _, item := range items {
		fmt.Fprintf(m, "- %s\n", quote.Markdown(item))
	}
}
