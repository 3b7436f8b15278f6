// Package share is the dialog that offers the scenario as a link, a figure and a live calculator.
package share

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/ui/embed"
	"github.com/partsize/partsize/app/internal/ui/export"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// ActOpen opens the dialog.
const ActOpen = "share"

const (
	dialogID = "sharing"
	linkID   = "share-link"
	reportID = "share-report"
	actCopy  = "copy"

	themeField = "share-theme"
)

// Dialog is the share dialog.
type Dialog struct {
	theme  string // "light", "dark", or empty to follow the reader's system
	status string
	fields []string // the names of those that are ticked
	link   string   // of the scenario that has these fields
}

var themes = []view.Choice{
	{Value: "", Label: "Auto (the reader's)"},
	{Value: "light", Label: "Light"},
	{Value: "dark", Label: "Dark"},
}

// Render draws the dialog. result is the current view's, and may be nil.
func (d *Dialog) Render(p *ui.Page, result *view.Result) ui.Node {
	return p.Dialog(dialogID, "Share", func() any {
		shared := p.Store.SharedLink()
		if shared.NoLink != "" {
			return d.withoutLink(p, result, shared)
		}
		var address, frameURL, frame string // empty while the link is checked
		var figure store.Result[view.Card]
		if !shared.IsPending() {
			address, figure = browser.SiteURL()+"#"+shared.Fragment, d.figure(p, shared)
			frameURL, frame = liveCalculator(shared.Fragment, browser.SiteURL(), d.theme)
		}
		return []any{
			problemNotice(p),
			ui.When(p.Store.Partition.ShowsScannedTopic(), ui.Notice(view.Noticef(view.Info, "A link holds the name and the settings of this topic, and of any that share its metadata. It does not hold the scanned log."))),
			exampleNotice(p),
			snippet(linkID, "Link", "The scenario is in the part after the #, which is never sent to a server.", address, 2),
			ui.El("div.choices", ui.El("h3", "Figure for your documentation"), d.themeChoices()),
			d.fieldChoices(figure.Data), figureSection(figure),
			ui.El("div.choices", ui.El("h3", "Live calculator"), ui.El("p.cap", ui.When(frameURL != "", ui.Anchor(frameURL, "Preview in a new tab")))),
			snippet("share-frame", "Web component", "Readers can enter their own values. It adapts its height, and loads the simulator (11 MB).", frame, 3),
			ui.El("p.small#share-said", ui.Attrs{"role", "status"}, d.status),
		}
	})
}

// problemNotice repeats the first problem of the view, which the dialog may cover.
func problemNotice(p *ui.Page) any {
	problem := p.FirstProblem()
	return ui.When(problem != "", ui.El("div#share-problem", ui.Attrs{"role", "alert"},
		ui.Notice(view.Noticef(view.Error, "%s %s", view.Strong("Correct the input before you share it."), problem))))
}

// exampleNotice names the values that are not the user's own. No link or figure marks them.
func exampleNotice(p *ui.Page) any {
	figures := p.Store.Plan.ExampleFigures()
	return ui.When(p.Store.ShowsPlan() && figures != "", ui.El("div#share-example",
		ui.Notice(view.Noticef(view.Warning, "%s Your readers will take these values for your cluster's.", view.Strong(figures)))))
}

// withoutLink draws the dialog for a result that no link leads to.
func (d *Dialog) withoutLink(p *ui.Page, result *view.Result, shared store.SharedLink) []any {
	report, card, blocked := export.Report(p, result)
	var notice view.Notice
	var picture any
	switch {
	case p.Store.ShowsRunning():
		notice = view.Noticef(view.Warning, "%s Its reader would see an empty page. Send the report or the picture, or the files themselves.",
			view.Strong("A link cannot hold a snapshot or pasted files."))
	case shared.LosesFiles:
		notice = view.Noticef(view.Warning, "%s It could open another answer. Send the plan's file, or this report.",
			view.Strong("A link cannot hold all that the files say or leave open."))
	case shared.Differs:
		notice = view.Noticef(view.Warning, "%s Send the plan's file, or this report.", view.Strong("A link would open another answer."))
	case view.IsKeepable(p.Store.Plan.Document) || !p.Store.ShowsFiles():
		notice = view.Noticef(view.Warning, "%s Send its file, or this report.", view.Strong("This plan is too large for a link."))
	default:
		notice = view.Noticef(view.Warning, "%s Its reader would see another cluster. Send the plan's file, or this report.",
			view.Strong("A link cannot hold the pasted files."))
		picture = ui.El("p.cap", view.Sprintf("To draw a card of the files, run %s.", view.Code("partsize render cluster FILE")))
	}
	if p.Store.ShowsPlan() {
		notice = notice.With(view.Action{Label: "Save as a file", Act: view.ActSavePlan})
	}
	if card != nil {
		picture = ui.El("div.card-section", embed.Picture("share-preview", card), downloads([]view.Download{{Name: "partsize-running-cluster.svg", URL: card.Picture}}))
	}
	return []any{
		ui.El("div#share-no-link", ui.Notice(notice)),
		snippet(reportID, "Markdown report", cmp.Or(blocked, "It names your topics, brokers and log directories."), report, 10),
		ui.El("p.small#share-said", ui.Attrs{"role", "status"}, d.status),
		picture,
	}
}

func downloads(files []view.Download) ui.Node {
	return ui.El("ul#share-download", ui.Each(files, func(f view.Download) ui.Node {
		return ui.El("li", ui.El("a", ui.Attrs{"href", f.URL, "download", f.Name}, fmt.Sprintf("Download %s", f.Name)))
	}))
}

// figure returns the figure of what the page draws.
func (d *Dialog) figure(p *ui.Page, shared store.SharedLink) store.Result[view.Card] {
	if d.link != shared.Fragment {
		d.link, d.fields = shared.Fragment, nil
	}
	r := p.Store.CardRequest(shared, d.theme)
	if p.Store.Partition.Cursor != view.AutoCursor && !p.Store.Partition.ShowsScannedTopic() {
		r.Options = r.Options.With(link.At, p.Store.Partition.Cursor.Text())
	}
	r.Options = r.Options.With(view.CardSite, browser.SiteURL()).With(view.CardFields, strings.Join(d.fields, ","))
	return p.Store.Use(view.CardPanel, r)
}

// figureSection draws the preview and the snippets of the figure. Outdated snippets are never offered.
func figureSection(result store.Result[view.Card]) ui.Node {
	c := result.Data
	switch {
	case c == nil:
		return ui.El("div.card-section", ui.Working())
	case len(c.Problems) > 0:
		return ui.El("div.card-section", ui.Each(c.Problems, func(text string) ui.Node {
			return ui.Notice(view.Noticef(view.Warning, "There is no figure. %s", text))
		}))
	}
	return ui.El("div.card-section", ui.Attrs{"class", ui.If(result.Stale, "outdated")}, embed.Picture("share-preview", c),
		ui.When(len(c.Files) > 1, ui.El("p.small#share-varies", "Readers can switch between Today and Try.")),
		snippet("share-markdown", "Markdown", "For a README. Save each picture below beside the Markdown file.", ui.If(!result.Stale, c.Markdown), 2),
		downloads(c.Files),
		snippet("share-card", "HTML or MDX", "It needs no other files. The simulator (11 MB) loads only when a reader asks for it.", ui.If(!result.Stale, c.HTML), 3))

}

func (d *Dialog) themeChoices() ui.Node {
	return ui.El("fieldset.picks", ui.El("legend", "Theme"), ui.Each(themes, func(c view.Choice) ui.Node {
		return ui.El("label", ui.Check("radio", themeField, c.Value, c.Value == d.theme), ui.El("span", c.Label))
	}))
}

func snippet(id, label, help, text string, rows int) ui.Node {
	return ui.El("div.copied", ui.El("label", ui.Attrs{"for", id}, label), ui.El("p.cap", ui.Attrs{"id", id + "-help"}, help),
		ui.El("textarea.text.mono", ui.Attrs{"id", id, "data-text", "[" + text + "]", "readonly", "true", "rows", ui.Int(rows), "spellcheck", "false", "aria-describedby", id + "-help"}),
		ui.Button("#"+id+"-copy", view.Action{Label: "Copy", Act: actCopy, Key: id}, "aria-label", fmt.Sprintf("Copy: %s", label)))
}

// Handle reacts to the dialog's events.
func (d *Dialog) Handle(p *ui.Page, e ui.Event) bool {
	switch {
	case e.Act == ActOpen:
		d.status = ""
		p.ShowDialog(dialogID, cmp.Or(ui.If(p.Store.SharedLink().NoLink != "", reportID), linkID)+"-copy")
	case e.Act == actCopy:
		d.copy(p, e.Key)
	case e.Act == ui.ActInput && e.Key == themeField:
		d.theme = e.Value
	case e.Act == ui.ActInput && strings.HasPrefix(e.Key, fieldChoice):
		d.toggleField(strings.TrimPrefix(e.Key, fieldChoice))
	default:
		return false
	}
	return true
}

func (d *Dialog) copy(p *ui.Page, id string) {
	if id == linkID && p.Store.Link() != view.DefaultLink {
		browser.AddRecentLink(p.Store.Link())
	}
	if d.status = ""; browser.Value(id) == "" {
		d.status = "The result is being updated. Try again in a moment."
		return
	}
	browser.Copy(browser.Value(id), func(ok bool) {
		p.Dispatch(func() {
			if d.status = "Copied."; !ok {
				browser.Select(id)
				d.status = "The browser blocked copying. The text is selected: press Ctrl+C or ⌘C."
			}
		})
	})
}
