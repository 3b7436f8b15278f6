package scan

import "github.com/partsize/partsize/calc/internal/markup/layout"

// Markdown returns the summary and the details of a report, which need no brief.
func (r *Result) Markdown() []byte {
	var m layout.Markdown
	m.WriteString("# Kafka disk usage\n")
	m.Paragraph(r.Summary)
	r.writeBody(&m, MarkdownRows)
	return m.Bytes()
}

// DetailedText returns the summary and the details for a terminal.
func (r *Result) DetailedText() []byte {
	var t layout.Terminal
	t.Paragraph(r.Summary)
	r.writeBody(&t, AllRows)
	return t.Bytes()
}
