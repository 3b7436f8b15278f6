package export

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/markup/quote"
	"github.com/partsize/partsize/calc/report"
)

// Report is one page about a result. All of its fields are plain text.
type Report struct {
	Title    string
	Summary  report.Words
	Tables   []Table
	Findings []report.Words
	Inputs   []calc.Pair
	Topics   Table // of a plan; they follow the inputs, and all are listed
	Assumed  []calc.Assumption
	Version  string // of Kafka
	URL      string // opens the scenario; may be empty
}

// Table is a table of a [Report]. Its first column names the row.
type Table struct {
	Columns []string
	Rows    [][]string
}

// Limits that keep a report on about one page.
const (
	maxRows        = 18
	maxFindings    = 12
	maxInputLength = 120
)

// Markdown returns the report as GitHub-flavored Markdown.
func (r *Report) Markdown() string {
	var m layout.Markdown
	fmt.Fprintf(&m, "# %s\n\n%s\n", quote.Markdown(r.Title), markdownWords(r.Summary))
	for _, t := range r.Tables {
		if len(t.Rows) > 0 {
			m.Table(t.shortened(maxRows))
		}
	}
	m.Quoted = true
	var findings, inputs, assumed []string
	for _, words := range r.Findings[:min(len(r.Findings), maxFindings)] {
		findings = append(findings, markdownWords(words))
	}
	if more := len(r.Findings) - maxFindings; more > 0 {
		findings = append(findings, fmt.Sprintf("%d more not shown", more))
	}
	m.List("Findings", findings)
	for _, p := range r.Inputs {
		inputs = append(inputs, quote.MarkdownCode(p.Key+"="+textfmt.Clip(p.Value, maxInputLength)))
	}
	if inputs != nil {
		m.Heading("Inputs")
		m.Paragraph(quote.MarkdownLine(strings.Join(inputs, ", ")))
	}
	if len(r.Topics.Rows) > 0 {
		m.Heading("Topics")
		m.Quoted = false
		m.Table(r.Topics.shortened(len(r.Topics.Rows)))
		m.Quoted = true
	}
	for _, a := range r.Assumed {
		assumed = append(assumed, quote.MarkdownLine(quote.MarkdownCode(a.Key+"="+a.Value)+": "+quote.Markdown(a.Why)))
	}
	m.List("Assumptions", assumed)
	footer := quote.Markdown(fmt.Sprintf("Simulated by Partsize for Apache Kafka %s.", r.Version))
	if r.URL != "" {
		footer += fmt.Sprintf(" [%s](%s)", quote.Markdown("Open this scenario"), quote.MarkdownURL(r.URL))
	}
	m.Paragraph(footer)
	return m.String()
}

// shortened returns the first rows of a table. Any of its columns may have words.
func (t Table) shortened(most int) layout.Table {
	short := layout.Table{Rows: append([][]string{t.Columns}, t.Rows[:min(len(t.Rows), most)]...)}
	for column := range t.Columns {
		short.Words = append(short.Words, column)
	}
	if more := len(t.Rows) - most; more > 0 {
		short.Note = fmt.Sprintf("%d more not shown", more)
	}
	return short
}

func markdownWords(words report.Words) string {
	var b strings.Builder
	for _, w := range words {
		switch text := strings.TrimSpace(w.Text); {
		case w.Code:
			b.WriteString(quote.MarkdownCode(w.Text))
		case w.Strong && text != "":
			before, after, _ := strings.Cut(w.Text, text)
			b.WriteString(quote.Markdown(before) + "**" + quote.Markdown(text) + "**" + quote.Markdown(after))
		default:
			b.WriteString(quote.Markdown(w.Text))
		}
	}
	return quote.MarkdownLine(b.String())
}

// Finding returns a finding's title and text as one paragraph.
func Finding(title string, text report.Words) report.Words {
	if title == "" {
		return text
	}
	return slices.Concat(report.Words{{Text: strings.TrimSuffix(title, ".") + ".", Strong: true}, {Text: " "}}, text)
}
