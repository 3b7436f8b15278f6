// Package export is the Export menu: pictures, data and a report of the current view, and the dialog
// with the configuration change.
package export

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

const (
	menuID = "export-menu"

	actCopyReport = "export-copy-report"
	actReport     = "export-report"
	actPrint      = "export-print"
	actPicture    = "export-picture" // Key is the picture's index, and Value the file extension
	actCard       = "export-card"    // Key is todaysCard or triedCard, and Value the file extension
	actData       = "export-data"    // Value is the item of view.DataPanel

	todaysCard, triedCard = "card", "card-try"
)

// Menu is the Export menu and its dialog.
type Menu struct {
	content *content    // nil while both are closed
	format  string      // shown in the dialog
	text    string      // shown in the dialog; empty unless it is up to date
	undo    []view.Undo // of that text
	tool    string      // [view.Export.Tool] of the commands that the dialog has shown
	status  string
	printed string // the report, while the browser prints it

	balancing balancing
}

// Render draws the menu's button, the menu and the dialog. Call it after the view has been rendered.
func (m *Menu) Render(p *ui.Page, layout ui.Layout) []any {
	var items any
	if p.IsOpen(menuID) || p.IsOpen(dialogID) {
		m.content = collect(p, layout)
	} else {
		m.content, m.status = nil, ""
	}
	if m.content != nil {
		items = m.items(p)
	}
	title := "Export the change"
	var dialog any
	if p.SetOpen(ui.WantsCluster, p.IsOpen(dialogID) && m.balances(p)); p.IsOpen(ui.WantsCluster) {
		title, dialog = m.balancingDialog(p)
	} else if p.IsOpen(dialogID) {
		dialog = m.dialog(p)
	}
	return []any{
		ui.El("div.menu#"+menuID, ui.Attrs{"popover", "auto", "role", "region", "aria-label", "Export"}, items,
			ui.El("p.status#export-said", ui.Attrs{"role", "status"}, ui.If(!p.IsOpen(dialogID), m.status))),
		p.Dialog(dialogID, title, nil, dialog),
		ui.When(m.printed != "", ui.Memo(m.printed, printedReport)),
	}
}

// Button draws the button that opens the menu. In the tab order, the menu follows it.
func Button(attributes ...string) ui.Node {
	return ui.El("button#export", ui.Attrs{"type", "button", "popovertarget", menuID}, ui.Attrs(attributes), "Export", ui.El("span.wide", ui.Attrs{"aria-hidden", "true"}, " ▾"))
}

func (m *Menu) items(p *ui.Page) []any {
	c := m.content
	// aria-disabled keeps the focus on a button while its view is simulated again.
	disabled := ui.If(c.blocked != "", "true")
	entry := func(id, label, hint, act, value, disabled string) ui.Node {
		return ui.El("li", ui.El("button#export-"+id, ui.Attrs{"type", "button", "data-act", act, "data-value", value, "aria-disabled", disabled}, label, " ", ui.El("span", hint)))
	}
	item := func(id, label, hint, act, value string) ui.Node { return entry(id, label, hint, act, value, disabled) }
	if p.IsOpen(menuID) {
		c.markdown, _ = c.report(p)
	}
	lacksReport := ui.If(c.markdown == "", "true")
	group := func(id, title string, items ...any) any {
		return []any{ui.El("p#export-h-"+id, title), ui.El("ul", ui.Attrs{"aria-labelledby", "export-h-" + id}, items)}
	}
	var pictures []any
	addPicture := func(title, act, key string) {
		button := func(label string) ui.Node {
			extension := strings.ToLower(label)
			return ui.Button("#export-"+extension+"-"+key, view.Action{Label: label, Act: act, Key: key, Value: extension},
				"aria-label", label+": "+title, "aria-disabled", disabled)
		}
		pictures = append(pictures, ui.El("li.picture", ui.El("span", title), button("SVG"), button("PNG"))) //text:no
	}
	if c.request.FilesID == 0 || c.scan != nil { // the card of a planned cluster shows only what a link can hold
		addPicture(cmp.Or(ui.If(len(c.tried) > 0, "Summary card: Today"), "Summary card"), actCard, todaysCard)
	}
	if len(c.tried) > 0 {
		addPicture("Summary card: Try", actCard, triedCard)
	}
	for i, picture := range c.pictures {
		addPicture(picture.Title, actPicture, ui.Int(i))
	}
	hints := map[string]string{
		view.ExportCommand: "--alter", view.ExportStrimzi: "KafkaTopic", view.ExportTerraform: "kafka_topic", view.ExportMoves: "reassignment JSON",
	}
	if c.scan != nil {
		hints[view.ExportCommand] = "of your what-ifs"
	} else if p.Store.ShowsPlan() {
		hints[view.ExportCommand] = "--create"
		if view.HasToday(p.Store.Plan.Document) {
			hints[view.ExportCommand] = "and kafka-configs.sh"
		}
	}
	return []any{
		ui.Text("p.status#export-blocked", c.blocked),
		ui.When(c.formats != nil, group("change", "Configuration change", ui.Each(formatChoices(p, c), func(f view.Choice) ui.Node {
			return item(f.Value, f.Label+"…", hints[f.Value], view.ActExport, f.Value)
		}))),
		group("report", "Report",
			entry("copy-report", "Copy as Markdown", "one page, for a ticket", actCopyReport, "", lacksReport),
			entry("report", "Download Markdown", "", actReport, "", lacksReport),
			entry("print", "Print…", "", actPrint, "", lacksReport)),
		ui.When(pictures != nil, group("charts", "Charts", pictures)),
		ui.When(c.dataNote != "" || !c.lacksJSON, group("data", "Data",
			ui.When(c.dataNote != "", item("csv", "Download CSV", c.dataNote, actData, view.ExportCSV)),
			ui.When(!c.lacksJSON, item("json", "Download JSON", "", actData, view.ExportJSON)))),
	}
}

// Handle reacts to the events of the menu and the dialog.
func (m *Menu) Handle(p *ui.Page, e ui.Event) bool {
	if m.handleBalancing(p, e) {
		return true
	}
	if e.Act == view.ActExportBalanced {
		p.Store.Plan.SetFields("", view.Pair{Key: view.PlacementKey, Value: view.Balanced})
		e.Act = view.ActExport
	}
	if !strings.HasPrefix(e.Act, "export-") {
		return false
	}
	c := m.content
	if m.status = ""; e.Act == view.ActExport && (c == nil || c.blocked == "") { // a view may have a button for it
		m.openDialog(p, e.Value)
		return true
	}
	if c == nil || c.blocked != "" {
		return true
	}
	if (e.Act == actCopyReport || e.Act == actReport || e.Act == actPrint) && c.markdown == "" {
		m.status = notReady
		return true
	}
	switch e.Act {
	case actCopyReport:
		browser.Copy(c.markdown, func(ok bool) { m.finish(p, ok, "Copied.", "The browser blocked copying. Download the report instead.") })
	case actReport:
		m.download(p, "report.md", c.markdown)
	case actPrint:
		browser.HidePopovers()
		m.printed = c.markdown
		p.AfterRender(func() { browser.Print(func() { p.Dispatch(func() { m.printed = "" }) }) })
	case actPicture:
		if i, _ := strconv.Atoi(e.Key); i < len(c.pictures) {
			m.saveChart(p, i, e.Value)
		}
	case actCard:
		if c.scan != nil {
			m.savePicture(p, "card", e.Value, c.scan.Card.SVG)
			break
		}
		if c.link.Differs {
			m.status = fmt.Sprintf("There is no card, because %s.", c.link.NoLink)
			break
		}
		m.status = "Preparing the file…"
		r := p.Store.CardRequest(c.link, theme())
		if len(c.tried) > 0 {
			r.Options = r.Options.With(view.CardSide, cmp.Or(ui.If(e.Key == triedCard, view.TrySide), view.TodaySide))
		}
		p.Store.Ask(view.CardPanel, r, func(card *view.Card) {
			if m.status = strings.Join(card.Problems, " "); m.status == "" {
				m.savePicture(p, e.Key, e.Value, card.SVG)
			}
		})
	case actData:
		r := c.request
		if e.Value == view.ExportCSV {
			r = c.rows
		}
		r.Item, m.status = e.Value, "Preparing the file…"
		if c.scan != nil {
			p.Store.Ask(view.ScanExportPanel, r, func(scan *view.ScanExport) { m.download(p, "data."+r.Item, scan.Text) })
			break
		}
		p.Store.Ask(c.data, r, func(data *view.Export) { m.download(p, "data."+r.Item, data.Text) })
	default:
		m.handleDialog(p, e)
	}
	return true
}

// finish reports the outcome of something that the browser did in the background.
func (m *Menu) finish(p *ui.Page, ok bool, success, failure string) {
	p.Dispatch(func() { m.status = cmp.Or(ui.If(ok, success), failure) })
}

func fileName(p *ui.Page, suffix string) string {
	return "partsize-" + cmp.Or(p.Store.ViewName(), "partition") + "-" + suffix
}

var mediaTypes = map[string]string{"md": "text/markdown", "svg": "image/svg+xml", "csv": "text/csv", "json": "application/json"}

func (m *Menu) download(p *ui.Page, suffix, text string) {
	_, extension, _ := strings.Cut(suffix, ".")
	name := fileName(p, suffix)
	browser.Download(name, cmp.Or(mediaTypes[extension], "text/plain"), text)
	m.status = fmt.Sprintf("Downloaded %s.", name)
}

// saveChart saves one of the content's pictures with its caption.
func (m *Menu) saveChart(p *ui.Page, i int, extension string) {
	c := m.content
	of := c.pictures[i]
	caption := c.caption(of, p.Store.KafkaVersion())
	save := func(chart view.Chart) {
		m.savePicture(p, "chart-"+ui.Int(i+1), extension, view.Picture(chart, of.Title, caption, browser.IsDark()))
	}
	if of.Chart.Height > 0 {
		save(of.Chart)
		return
	}
	r := c.request
	r.Item, m.status = view.ExportCurve, "Preparing the file…"
	p.Store.Ask(view.PlanExportPanel, r, func(e *view.Export) {
		if m.status = strings.Join(e.Warnings, " "); m.status == "" {
			save(e.Curve)
		}
	})
}

func (m *Menu) savePicture(p *ui.Page, title, extension, svg string) {
	suffix := title + "." + extension
	if extension == "svg" {
		m.download(p, suffix, svg)
		return
	}
	name := fileName(p, suffix)
	browser.DownloadPNG(name, svg, func(ok bool) {
		m.finish(p, ok, fmt.Sprintf("Downloaded %s.", name), "The browser could not create the PNG. Download the SVG instead.")
	})
}
