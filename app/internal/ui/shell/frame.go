package shell

import (
	"cmp"
	"fmt"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/ui/export"
	"github.com/partsize/partsize/app/internal/ui/share"
	"github.com/partsize/partsize/app/internal/view"
)

func skipLink(label string) ui.Node {
	return ui.El("a.skip", ui.Attrs{"href", "#answer", "data-act", actSkip}, label)
}

// link returns the link to a view. Each has its own prerendered page, so it also works without the program.
func (sh *Shell) link(t Tab, label string, isCurrent bool) ui.Node {
	fragment := "#" + sh.Page.Store.Partition.Address()
	if view.IsPlan(t.Name) {
		fragment = "#" + sh.Page.Store.Plan.Address()
	} else if t.Name == view.RunningView {
		fragment = "#" + sh.Page.Store.Running.Address()
	}
	if !app.IsClient { // a prerendered page has no input to return to
		fragment = "#" + t.Example()
	}
	return ui.El("a", ui.Attrs{"href", t.Page() + ".html" + fragment, "data-link", fragment, "aria-current", ui.If(isCurrent, "page")}, label)
}

func (sh *Shell) header() ui.Node {
	var tabs []ui.Node
	for i, t := range sh.tabs {
		if i == 0 || t.Group != sh.tabs[i-1].Group {
			tabs = append(tabs, sh.link(t, t.Group, t.Group == sh.tab(sh.Page.Store.ViewName()).Group && !sh.Page.AtStart))
		}
	}
	theme := view.Action{Label: "Use the dark theme", Act: actTheme, Value: "dark"}
	if app.IsClient && browser.IsDark() {
		theme.Label, theme.Value = "Use the light theme", "light"
	}
	isEmpty := ui.If(sh.Page.Store.ShowsRunning() && len(sh.Page.Store.Running.Files) == 0, "true")
	inView := func(button ui.Node) any { return ui.When(!sh.Page.AtStart, button) }
	icon := app.ElemSelfClosing("img").Attr("src", "/web/icon.svg").Attr("aria-hidden", "true").Attr("width", "20").Attr("height", "20")
	return ui.El("header.top",
		ui.El("a.brand", ui.Attrs{"href", "./", "data-link", "#", "aria-current", ui.If(sh.Page.AtStart, "page")}, icon, "Partsize"), //text:no
		ui.El("nav.views", ui.Attrs{"aria-label", "Views"}, tabs, ui.Anchor("docs/", "Manual")),
		ui.El("div.row",
			inView(ui.IconButton(".icon#undo", "↶", view.Action{Label: "Undo", Act: actUndo}, "disabled", ui.If(!sh.Page.Store.CanUndo(), "true"))),
			inView(ui.IconButton(".icon#redo", "↷", view.Action{Label: "Redo", Act: actRedo}, "disabled", ui.If(!sh.Page.Store.CanRedo(), "true"))),
			ui.IconButton(".icon#theme", "◐", theme),
			inView(export.Button("disabled", isEmpty)),
			inView(ui.Button("#share", view.Action{Label: "Share…", Act: share.ActOpen}, "aria-haspopup", "dialog", "disabled", isEmpty))))
}

// updateNotice offers a new version of the site. It is never forced.
func updateNotice() any {
	return ui.When(app.IsClient && browser.UpdateAvailable(), ui.El("p.notice.you#update", ui.Attrs{"role", "status"},
		"A new version of this page is available.", ui.Button(".bare", view.Action{Label: "Reload", Act: actUpdate})))
}

// pinned keeps the headline in view on a phone. It repeats the result, so screen readers skip it.
func pinned(layout ui.Layout) any {
	result := cmp.Or(layout.Leading, layout.Result)
	if result == nil {
		return nil
	}
	return ui.El("p.pinned", ui.Attrs{"aria-hidden", "true", "class", ui.If(layout.Outdated, "old")}, ui.El("span", ui.When(layout.IsExample, "Example: "), result.Headline))
}

func footer(kafkaVersion string) ui.Node {
	return ui.El("footer.foot",
		ui.El("p", fmt.Sprintf("Simulates Apache Kafka %s in your browser. No data is sent.", kafkaVersion), " ", ui.El("span.links", ui.Links([]view.Link{
			{Text: "Manual", URL: "docs/"},
			{Text: "Where the model departs from Kafka", URL: "docs/accuracy.html#where-the-model-departs-from-kafka"},
			{Text: "CLI", URL: "docs/cli.html"},
			{Text: "Source code", URL: ui.Repository},
			{Text: "Licences", URL: "web/licences.txt"},
		}))),
		ui.El("p#printed-link")) // web/host.js fills it in before printing
}

func (sh *Shell) helpPopover() ui.Node {
	return ui.Memo(sh.help, func(key string) ui.Node {
		h := view.HelpFor(key)
		// It takes the focus when it opens. Before that, browsers would warn about autofocus in an iframe.
		return ui.El("div#help", ui.Attrs{"popover", "auto", "role", "region", "aria-label", "Help", "tabindex", "-1", "autofocus", ui.If(key != "", "true")},
			ui.El("h3", h.Label), ui.El("p", ui.El("code", h.Key)), ui.El("p", h.Text),
			ui.El("dl.facts", ui.Each(h.Facts, func(f view.Pair) ui.Node { return ui.El("div", ui.El("dt", f.Key), ui.El("dd", f.Value)) })),
			ui.When(h.URL != "", ui.El("p", ui.Anchor(h.URL, "Kafka documentation"))),
			ui.El("p", ui.Anchor("docs/settings.html", "All settings in the manual")))
	})
}
