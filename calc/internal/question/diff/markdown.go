package diff

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	output "github.com/partsize/partsize/calc/internal/markup/layout"
	escape "github.com/partsize/partsize/calc/internal/markup/quote"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/changes"
)

const (
	// maxMarkdown is the size up to which rows are added. GitHub accepts 65,536 characters in a comment.
	maxMarkdown = 60_000
	// visibleRows is the number of rows that are not folded.
	visibleRows = 10
	// maxSettings is the number of settings in a row, and maxRemarks that of the assumptions and warnings.
	maxSettings, maxRemarks = 4, 20
	maxGaps                 = 10
	// cellBytes is the most that Markdown adds to a cell.
	cellBytes = 4
)

// Markdown returns the result as a comment for a pull request.
func (r *Result) Markdown(top *brief.Brief) []byte {
	m := output.Markdown{Quoted: true}
	var verdict brief.Part
	if r.Fails() || top.Status == brief.Fails {
		verdict = changes.CheckFailed{}
	} else if top.Deciding > 0 {
		first := top.Gaps[0]
		first.Missing = escape.Markdown(first.Missing)
		verdict = brief.UnknownWithout(first)
	}
	found := r.finding(code, r.totalParts())
	losses, laterLosses := r.alerts(code), r.steps.Losses(r.words())
	if laterLosses != nil {
		losses = append(losses, brief.PlanDeletes{})
	}
	headline := slices.Concat([]brief.Part{verdict}, losses, []brief.Part{found.Fact}, found.Also)
	if r.ofDisks != "" {
		headline = slices.Concat([]brief.Part{verdict}, losses, []brief.Part{brief.Text(escape.Markdown(r.ofDisks))}, r.whatChanges(code, r.totalParts()))
	}
	fmt.Fprintf(&m, "**%s**\n", format.SpellOut(r.words().Sentences(headline...)))
	var alerts []string
	for _, text := range r.AboutDisks {
		if text != "" {
			alerts = append(alerts, escape.Markdown(text))
		}
	}
	if r.differences != nil {
		alerts = append(alerts, r.differenceFinding(code))
	}
	alerts = append(alerts, r.findings(code, headline...)...)
	for _, loss := range textfmt.First(laterLosses, fit.NamedLosses) {
		alerts = append(alerts, escape.Markdown(format.SpellOut(loss)))
	}
	for _, fault := range r.faults() {
		alerts = append(alerts, escape.Markdown(r.words().Sentences(fault.Says)))
	}
	for i, g := range top.Gaps[:min(len(top.Gaps), maxGaps)] {
		if slices.ContainsFunc(top.Gaps[:i], func(earlier gap.Gap) bool { return g.Next.Repeats(earlier.Next) }) {
			continue
		}
		missing := fmt.Sprintf("Missing: %s", code(g.Missing))
		if g.Next.Text != "" {
			missing += fmt.Sprintf(" (%s)", code(g.Next.Text))
		}
		alerts = append(alerts, missing)
	}
	if r.growsUnchecked() && !r.fillsAnyDisk() {
		alerts = append(alerts, fmt.Sprintf("No disk was checked. Add %s.", code(diskSettings)))
	}
	for _, f := range top.Fixes {
		alerts = append(alerts, fmt.Sprintf("Fix: %s (%s)", code(brief.AsTyped(f.Settings...)), escape.Markdown(f.Consequences())))
	}
	if len(top.Unused) > 0 {
		alerts = append(alerts, fmt.Sprintf("Unused: %s", code(strings.Join(top.Unused, " "))))
	}
	if top.Price != nil {
		alerts = append(alerts, r.words().Sentences(top.Price))
	}
	m.List("", alerts)
	footer := r.footer()
	r.writeTopics(&m, maxMarkdown-len(footer))
	m.WriteString(footer)
	return m.Bytes()
}

// writeTopics writes the first topics, and folds as many others as keep the comment within a size.
func (r *Result) writeTopics(m *output.Markdown, size int) {
	if len(r.Topics) == 0 {
		return
	}
	first := min(len(r.Topics), visibleRows)
	m.Table(r.markdownTable(r.Topics[:first], size-m.Len()))
	if others := r.Topics[first:]; len(others) > 0 {
		m.Fold(textfmt.Count(len(others), "more topic", "more topics"), func() { m.Table(r.markdownTable(others, size-m.Len())) })
	}
}

// markdownTable returns the rows of the topics that fit into some bytes.
func (r *Result) markdownTable(topics []Topic, room int) output.Table {
	table := output.Table{Remarks: true, Rows: [][]string{{"Topic", "Before", "After", "Difference", "Change"}}}
	for i := range topics {
		t := &topics[i]
		before, after, difference := t.cells(r.units())
		row := []string{code(t.Name), before, after, difference, strings.Join(textfmt.First(t.what(code), maxSettings), ", ")}
		room -= len(strings.Join(row, "")) + cellBytes*len(row)
		if room < 0 {
			table.Note = fmt.Sprintf("%s not shown. `--format json` lists all.", textfmt.Count(len(topics)-i, "topic is", "topics are"))
			break
		}
		table.Add(row...)
	}
	return table
}

// footer returns the folded notes, assumptions and warnings.
func (r *Result) footer() string {
	var remarks []string
	summary := []string{"Method"}
	for _, a := range r.Assumed {
		remarks = append(remarks, fmt.Sprintf("assumed: %s=%s: %s", a.Key, a.Value, a.Why))
	}
	if len(r.Assumed) > 0 {
		summary = append(summary, textfmt.Count(len(r.Assumed), "assumption", "assumptions"))
	}
	for _, w := range r.Warnings {
		remarks = append(remarks, "warning: "+w)
	}
	if len(r.Warnings) > 0 {
		summary = append(summary, textfmt.Count(len(r.Warnings), "warning", "warnings"))
	}
	remarks = textfmt.First(remarks, maxRemarks)
	for i, remark := range remarks {
		remarks[i] = inert(remark, 400)
	}
	m := output.Markdown{Quoted: true}
	m.Fold(textfmt.And(summary), func() {
		m.Paragraph(strings.Join(r.notes(), " "))
		m.Code("text", remarks)
	})
	return m.String()
}

// escapes replaces what could end a code span or a table cell. It also replaces mentions and HTML, although code has
// neither, for tools that post the text without rendering it.
var escapes = strings.NewReplacer("`", `\x60`, "|", `\x7c`, "@", `\x40`, "<", `\x3c`, ">", `\x3e`)

// inert returns text of at most limit bytes, plus an ellipsis, that is safe in a code span or a code block.
func inert(text string, limit int) string {
	text = escapes.Replace(core.Printable(text))
	if len(text) > limit {
		return strings.ToValidUTF8(text[:limit], "") + "…"
	}
	return text
}

// code returns text from the input as a code span. The limit is above the length of any valid topic name.
func code(text string) string {
	if strings.TrimSpace(text) == "" {
		text = fmt.Sprintf("%q", text)
	}
	return "`" + inert(text, 255) + "`"
}
