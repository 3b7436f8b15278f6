// Package embed draws the page inside another site's iframe: a whole view or some of its parts,
// without the header and the footer.
package embed

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// Parts is implemented by the views whose parts can be embedded separately.
type Parts interface {
	// Part draws one of the parts that package link lists. It may return nil.
	Part(p *ui.Page, name string) any
}

// ShowsParts reports whether the page shows parts, and not a whole view.
func ShowsParts(p *ui.Page) bool {
	return !showsSections(p) && (p.Store.ViewName() == link.PartitionView || p.Embed.IsTiered() || p.Embed.Has(link.PartLog))
}

func showsSections(p *ui.Page) bool { return slices.ContainsFunc(link.ViewParts, p.Embed.Has) }

// Sections returns the parts of a view's layout that the page's parameters select, or nil if they select none.
func Sections(p *ui.Page, layout ui.Layout) (content []any) {
	for i, part := range []any{layout.Top, layout.Form, layout.Rest} {
		if name := link.ViewParts[i]; p.Embed.Has(name) {
			if name == link.PartSummary && !p.Embed.Has(link.PartInputs) {
				part = []any{part, inputList(p)}
			}
			content = append(content, ui.El("div", ui.Attrs{"data-part", name}, part))
		}
	}
	if content != nil && !p.Embed.Has(link.PartSummary) {
		content = append([]any{p.NoticeList()}, content...)
	}
	return content
}

// inputList names the scenario for a reader who cannot see the form.
func inputList(p *ui.Page) any {
	state := view.Sanitize(p.Store.Scenario())
	pairs := state.Entered()
	switch p.Store.ViewName() {
	case link.SizingView:
		pairs = slices.Concat(pairs.Without(p.Store.Plan.UnusedKey()), state.Options.Only(link.SizingKeys...).Without(link.SolveFor), state.Options.Only(link.InstanceKeys...))
	case link.ServiceView:
		pairs = append(pairs, state.Options.Only(link.InstanceKeys...).Without(link.Service, link.Plan)...)
	case link.ClusterView:
		return nil // its bars name the brokers, the log directories and the topics
	}
	text := ui.LinkText(link.Encode(pairs))
	more := len(link.FurtherTopics(state.Options))
	return ui.When(text != "", ui.El("p.small#embed-inputs", view.Sprintf("Inputs: %s", view.Code(text)),
		ui.When(more > 0, " · "+view.Count(more, "%s more topic", "%s more topics"))))
}

// IsCalculator reports whether the page shows only the row of segment files and the form. Their layout keeps the headline
// next to the fields.
func IsCalculator(p *ui.Page) bool {
	return p.Embed.Has(link.PartLog) && p.Embed.Has(link.PartForm) && len(p.Embed.Parts) == 2
}

// RenderParts draws the parts that the page's parameters select.
func RenderParts(p *ui.Page, parts Parts) (content []any) {
	for _, name := range []string{link.PartAnswer, link.PartLog, link.PartChart, link.PartSegments, link.PartLanes, link.PartMetadata, link.PartTable, link.PartForm} {
		if !p.Embed.Has(name) {
			continue
		}
		part := parts.Part(p, name)
		if name == link.PartLog && !p.Embed.Has(link.PartForm) {
			part = []any{part, inputList(p)}
		}
		if part != nil {
			content = append(content, ui.El("div", ui.Attrs{"data-part", name}, part))
		}
	}
	return append([]any{ui.When(!p.Embed.Has(link.PartAnswer), p.NoticeList())}, content...)
}

// OpenLink returns a link to the full page with the same scenario.
func OpenLink(p *ui.Page) ui.Node { return openLink(p, p.Store.Link()) }

func openLink(p *ui.Page, fragment string) ui.Node {
	return ui.El("p.cap.whole", ui.Attrs{"class", ui.If(p.Embed.Opaque, "opaque")}, ui.Anchor("./#"+cmp.Or(fragment, view.DefaultLink), "Open in Partsize"))
}
