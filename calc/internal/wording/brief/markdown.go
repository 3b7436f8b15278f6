package brief

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/markup/quote"
)

// Markdown writes the brief as the top of a report.
func (b *Brief) Markdown(m *layout.Markdown) {
	fmt.Fprintf(m, "\n**%s**\n", quote.Markdown(b.Headline))
	m.Paragraph(b.Question)
	if bars := b.ShownBars(); len(bars) > 0 {
		shown := layout.FirstRows(bars, mostBars)
		t := layout.Table{Rows: [][]string{{b.BarsTitle, "", "", "", ""}}}
		for _, bar := range shown {
			filled, free := b.glyphs(bar)
			share, size := b.cells(bar)
			t.Rows = append(t.Rows, []string{bar.Shown(), strings.TrimSpace(filled + free), share, size, bar.Note})
		}
		if rest := bars[len(shown):]; len(rest) > 0 {
			t.More = moreBars(shown, rest)
		}
		m.Table(t)
	}
	var items []string
	if b.Cause != "" {
		items = append(items, b.Cause)
	}
	m.List("", append(items, b.withoutRepeatedBars(b.Remarks())...))
}

// Remarks returns what a report lists below the cause: the findings, the gaps, the fixes and the unused keys.
func (b *Brief) Remarks() []string {
	items := b.AllFindings()
	if b.Remedy != nil && b.Remedy.Step.For != "" {
		items = append(items, textfmt.Sentences(fmt.Sprintf("First step: %s", b.Remedy.Step.For), b.Remedy.Command, b.Remedy.Fallback.For))
	}
	for _, g := range b.Gaps {
		items = append(items, fmt.Sprintf("Missing: %s. Add: %s", g.Missing, format.UsualNames(g.Next.Text)))
	}
	for _, f := range b.Fixes {
		items = append(items, fmt.Sprintf("Fix: %s (%s)", cmp.Or(strings.Join(f.Settings, " "), f.Short), f.effect()))
	}
	if len(b.Unused) > 0 {
		items = append(items, fmt.Sprintf("Unused: %s", strings.Join(b.Unused, " ")))
	}
	return items
}
