package layout

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/internal/markup/quote"
)

// Markdown is a [Writer] whose text is shown literally.
type Markdown struct {
	bytes.Buffer
	Quoted bool // the caller passes inline Markdown, in which it has quoted all input
}

func (m *Markdown) quote(text string) string {
	if m.Quoted {
		return text
	}
	return quote.Markdown(text)
}

// Fold writes parts that are hidden until the reader opens their summary.
func (m *Markdown) Fold(summary string, parts func()) {
	fmt.Fprintf(m, "\n<details><summary>%s</summary>\n", m.quote(summary)) //text:no
	parts()
	m.WriteString("\n</details>\n") //text:no
}

// Code writes a block of lines, if there are any. None may start with a fence.
func (m *Markdown) Code(language string, lines []string) {
	if len(lines) > 0 {
		fmt.Fprintf(m, "\n```%s\n%s\n```\n", language, strings.Join(lines, "\n")) //text:no
	}
}

// Heading writes a heading of the second level.
func (m *Markdown) Heading(text string) { fmt.Fprintf(m, "\n## %s\n", m.quote(text)) }

// Paragraph writes text on one line.
func (m *Markdown) Paragraph(text string) { fmt.Fprintf(m, "\n%s\n", m.quote(text)) }

// Table aligns the figures on the right.
func (m *Markdown) Table(t Table) {
	if t.Title != "" {
		m.Heading(t.Title)
	}
	m.WriteString("\n")
	if t.More != "" {
		t.Rows = append(t.Rows, append([]string{"… " + t.More}, make([]string, len(t.Rows[0])-1)...))
	}
	for i, row := range t.Rows {
		for _, cell := range row {
			fmt.Fprintf(m, "| %s ", m.quote(cell))
		}
		if m.WriteString("|\n"); i == 0 {
			m.rule(t)
		}
	}
	if t.Note != "" {
		m.Paragraph(t.Note)
	}
}

// rule writes the line below the header of a table.
func (m *Markdown) rule(t Table) {
	for column := range t.Rows[0] {
		if t.Numeric(column) {
			m.WriteString("|--:")
		} else {
			m.WriteString("|---")
		}
	}
	m.WriteString("|\n")
}

// Item writes a section of the third level.
func (m *Markdown) Item(marker, title, text string, commands []string) {
	level := "###"
	if strings.HasPrefix(marker, " ") {
		level += "#"
	}
	fmt.Fprintf(m, "\n%s %s\n\n%s\n", level, m.quote(strings.TrimLeft(marker+" ", "- ")+title), m.quote(text))
	m.Code("sh", commands)
}

// List writes a bullet per item.
func (m *Markdown) List(title string, items []string) {
	if len(items) == 0 {
		return
	}
	if title != "" {
		m.Heading(title)
	}
	m.WriteString("\n")
	for _, item := range items {
		fmt.Fprintf(m, "- %s\n", m.quote(item))
	}
}
