package ui

import (
	"slices"
	"strings"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/view"
)

// Button returns a button. The selector adds classes and an ID, such as ".bare#reset".
func Button(selector string, a view.Action, attributes ...string) Node {
	// Out of context, buttons with the same label need different names.
	if !slices.Contains(attributes, "aria-label") && (a.Act == view.ActSet || a.Act == view.ActGo) && !strings.Contains(a.Label, a.Key) {
		attributes = append(attributes, "aria-label", view.EscapeBidi(a.Label+", "+a.Key))
	}
	return El("button"+selector, attributesOf(a), Attrs(attributes), labelOf(a))
}

// NotedButton returns a button with a note below its label, unless that is "".
func NotedButton(a view.Action, note string, attributes ...string) Node {
	return El("button", attributesOf(a), Attrs(attributes), labelOf(a), Text("small", If(note != "", " "+note)))
}

func attributesOf(a view.Action) Attrs {
	return Attrs{"type", "button", "data-act", a.Act, "data-key", a.Key, "data-value", a.Value}
}

func labelOf(a view.Action) any {
	if before, after, found := strings.Cut(a.Label, a.Figure); found && a.Figure != "" {
		return view.Sprintf("%s%s%s", before, view.Strong(a.Figure), after)
	}
	return a.Label
}

// IconButton returns a button that shows a symbol in place of its label.
func IconButton(selector, symbol string, a view.Action, attributes ...string) Node {
	attributes = append(attributes, "aria-label", a.Label, "title", a.Label)
	a.Label = symbol
	return Button(selector, a, attributes...)
}

// Buttons returns a button for each action.
func Buttons(selector string, actions []view.Action) []Node {
	return Each(actions, func(a view.Action) Node { return Button(selector, a) })
}

// Switch returns a group of buttons of which one is pressed. Each sends act with key and its value.
func Switch(selector, label, act, key string, choices []view.Choice, pressed string) Node {
	return El("div.seg-ctl"+selector, Attrs{"role", "group", "aria-label", label}, Each(choices, func(c view.Choice) Node {
		return Button("", view.Action{Label: c.Label, Act: act, Key: key, Value: c.Value}, "aria-pressed", Bool(c.Value == pressed), "aria-label", "")
	}))
}

// Anchor returns a link. A URL that starts with # shows another state of the page.
func Anchor(url string, content ...any) Node {
	if strings.HasPrefix(url, "#") {
		return El("a", Attrs{"href", url, "data-link", url}, content)
	}
	return El("a", Attrs{"href", url, "target", "_blank", "rel", "noreferrer"}, content)
}

// Links returns links separated by dots.
func Links(links []view.Link) (content []any) {
	for i, l := range links {
		content = append(content, When(i > 0, " · "), Anchor(l.URL, l.Text))
	}
	return content
}

//text:no
var icons = map[view.Level]string{
	view.OK:         `<circle class="i-ok" cx="10" cy="10" r="9"></circle><path class="i-line" d="M5 10l4 4 6-8"></path>`,
	view.OKIfSteady: `<circle class="i-if" cx="10" cy="10" r="8.5"></circle><path class="i-if" d="M5.5 10l3.5 3.5 5.5-7"></path>`,
	view.Info:       `<circle class="i-info" cx="10" cy="10" r="9"></circle><path class="i-line" d="M10 9v6M10 5v2"></path>`,
	view.Warning:    `<path class="i-warn" d="M10 1 20 19H0z"></path><path class="i-line" d="M10 7v6M10 15v2"></path>`,
	view.Error:      `<path class="i-bad" d="M6 0h8l6 6v8l-6 6H6l-6-6V6z"></path><path class="i-line" d="M6 6l8 8M14 6l-8 8"></path>`,
	view.Unknown:    `<circle class="i-unknown" cx="10" cy="10" r="9"></circle><path class="i-line" d="M7 8a3 3 0 1 1 4 2.8q-1 .4-1 1.7M10 14v2"></path>`,
}

// Icon returns the icon of a level, or nil. The text next to it must say the same.
func Icon(level view.Level) any {
	if icons[level] == "" {
		return nil
	}
	return app.Raw(`<svg class="ic" viewBox="0 0 20 20" aria-hidden="true">` + icons[level] + `</svg>`) //text:no
}

// Verdict returns a short text with its icon.
func Verdict(level view.Level, text string) Node { return El("span.verdict", Icon(level), text) }

// Notice draws a notice as a line.
func Notice(n view.Notice) Node {
	return El("p.notice."+string(n.Level), Attrs{"data-notice", n.ID}, El("span", n.Text), Buttons(".bare", n.Actions))
}

// Finding draws a notice with its title, details, actions and sources.
func Finding(n view.Notice) Node {
	return El("li.find", Attrs{"data-finding", n.ID}, Icon(n.Level), El("div",
		El("h3", When(n.Level == view.Warning, El("span.vh", "Warning: ")), n.Title),
		When(len(n.Text) > 0, El("p", n.Text)),
		Each(n.Details, func(w view.Words) Node { return El("p", w) }),
		El("div.row.fixes", Each(n.Actions, func(a view.Action) Node { return El("span.row", Button("", a), Text("span.cap", a.Effect)) })),
		When(len(n.Links) > 0, El("p.cap.links", "Source: ", Links(n.Links), When(n.Source != "", " · "+n.Source))),
	))
}

// BreakdownID returns the ID of the popover that explains a figure.
func BreakdownID(item string) string { return "why-" + item }

// Figures draws key figures. The first one is emphasized if lead is true.
func Figures(figures []view.Figure, lead bool) Node {
	return El("dl.figures", Attrs{"class", If(lead, "four")}, Each(figures, func(f view.Figure) Node {
		return El("div", El("dt", f.Label),
			El("dd", Attrs{"id", f.ID, "class", If(f.Level != "", "word")}, Icon(f.Level), FigureValue(f)),
			El("dd.cap", Text("b.delta", f.Delta), figureParts(f.Caption, "", f.Label)))
	}))
}

// FigureValue draws the value of a figure with its unit.
func FigureValue(f view.Figure) any {
	return []any{figureParts(f.Value, f.Unit, f.Label), " ", El("span.u", f.Unit)}
}

func figureParts(parts []view.Part, unit, label string) []Node {
	return Each(parts, func(p view.Part) Node {
		if p.Breakdown == "" {
			return El("span", p.Text)
		}
		return El("button.fig", Attrs{"type", "button", "popovertarget", BreakdownID(p.Breakdown), "aria-haspopup", "dialog",
			"aria-label", strings.TrimSpace(p.Text+" "+unit) + ", " + label}, p.Text)
	})
}

func leadFigures(figures []view.Figure) Node { return Figures(figures, true) }

// NoticeList draws the store's notices, followed by more.
func (p *Page) NoticeList(more ...view.Notice) Node {
	notices := append(p.Store.NoticesBeside(p.HasForm()), more...)
	for i := range notices {
		notices[i].Actions = p.Usable(notices[i].Actions)
	}
	return El("div.notices#notices", Each(notices, Notice))
}

// Usable omits the actions that lead to a field if the page has no form, and those that lead to a fold in an embed.
func (p *Page) Usable(actions []view.Action) []view.Action {
	return slices.DeleteFunc(slices.Clone(actions), func(a view.Action) bool {
		return a.Act == view.ActGo && !p.HasForm() || a.Act == view.ActUnfold && p.Embed != nil
	})
}

// Assumptions draws what a result assumes. It returns nil if that is nothing.
func (p *Page) Assumptions(all []view.Assumption) any {
	if len(all) == 0 {
		return nil
	}
	summary := []any{"Assumed: "}
	for i, a := range all {
		summary = append(summary, When(i > 0, ", "), El("code", a.Key+If(a.Value != "", "="+view.Clip(a.Value))), When(a.Value == "", " not set"))
	}
	return p.Disclosure("assumptions", summary, func() any {
		return El("ul.lines", Each(all, func(a view.Assumption) Node {
			return El("li", p.SettingLink(view.Pair{Key: a.Key, Value: view.Clip(a.Value)}), " ", a.Why)
		}))
	})
}

// SettingLink returns key=value as a button that leads to the setting's field, or nil without a key.
func (p *Page) SettingLink(setting view.Pair) any { return settingLink(setting, p.HasForm()) }

func settingLink(setting view.Pair, hasForm bool) any {
	label := strings.TrimSuffix(setting.Key+" = "+setting.Value, " = ")
	switch {
	case setting.Key == "":
		return nil
	case !hasForm:
		return El("code", label)
	}
	return Button(".bare.mono", view.Action{Label: label, Act: view.ActGo, Key: setting.Key})
}

// Breakdown draws the terms of a sum, its total and its notes.
func (p *Page) Breakdown(b *view.Breakdown) Node {
	type data struct {
		*view.Breakdown
		HasForm bool
	}
	return Memo(data{b, p.HasForm()}, func(b data) Node {
		return El("div.sum",
			When(len(b.Lines) > 0, El("table",
				El("thead", Attrs{"class", If(b.Unit == "", "vh")}, El("tr", El("th", Attrs{"scope", "col"}, El("span.vh", "Term")), El("th", Attrs{"scope", "col"}, b.Unit, When(b.Unit == "", "Amount")))),
				El("tbody", Each(b.Lines, func(l view.BreakdownLine) Node {
					return El("tr", El("th", Attrs{"scope", "row"}, l.Label, El("span", l.Note, " ", settingLink(l.Setting, b.HasForm))), El("td", l.Amount))
				})),
				El("tfoot", El("tr", El("th", Attrs{"scope", "row"}, b.Total.Label, El("span", b.Total.Note)), El("td", b.Total.Amount))),
			)),
			Each(b.Notes, func(w view.Words) Node { return El("p.cap", w) }),
			When(len(b.Sources) > 0, El("p.cap.links", "Source: ", Links(b.Sources))),
		)
	})
}

// Working is the placeholder for a panel that has no data yet.
func Working() Node { return El("p.small.working", "Calculating…") }

// Table draws a table with its title and notes, or a placeholder if t is nil.
func Table(t *view.Table) Node {
	if t == nil {
		return Working()
	}
	return Memo(t, drawTable)
}

func drawTable(t *view.Table) Node {
	class := func(column int) string { return If(t.Columns[column].Numeric, "n") }
	var heads []Node
	for i, c := range t.Columns {
		heads = append(heads, El("th", Attrs{"scope", "col", "class", class(i)}, c.Label, When(c.Label == "", El("span.vh", "Value"))))
	}
	rows := Each(t.Rows, func(row []view.Cell) Node {
		cells := []Node{El("th", Attrs{"scope", "row"}, cell(row[0]))}
		for i := 1; i < len(row); i++ {
			cells = append(cells, El("td", Attrs{"class", class(i)}, cell(row[i])))
		}
		return El("tr", cells)
	})
	return El("div.legend", Text("h3", t.Title), Text("p.small", t.Intro),
		When(len(rows) > 0, El("div.wrap", Attrs{"tabindex", "0", "role", "group", "aria-label", t.Caption},
			El("table.data", Attrs{"id", t.ID}, El("caption.vh", t.Caption), El("thead", El("tr", heads)), El("tbody", rows)))),
		Text("p.cap", t.Note))
}

func cell(c view.Cell) (content []any) {
	switch {
	case c.Link != "":
		content = append(content, Anchor(c.Link, c.Text))
	case c.Level != "":
		content = append(content, Verdict(c.Level, c.Text))
	case c.Text != "":
		content = append(content, c.Text)
	}
	content = append(content, c.Words)
	for _, a := range c.Actions {
		content = append(content, " ", Button(".bare", a))
	}
	if c.Note != "" {
		content = append(content, " ", El("span.under", c.Note))
	}
	return content
}

// Events draws a numbered list of events.
func Events(events []view.Event) Node {
	return El("ol.chain", Each(events, func(e view.Event) Node {
		return El("li", Attrs{"class", If(e.Current, "now")}, El("span", e.Text, " ", settingLink(view.Pair{Key: e.Key}, true)))
	}))
}

// Swatch returns a sample of a chart's fill class, or nil.
func Swatch(class string) any {
	if class == "" {
		return nil
	}
	return app.Raw(view.Swatch(class))
}

// Chart draws a chart without its legend. It returns nil for an empty chart.
func Chart(c view.Chart) any {
	if c.Height == 0 {
		return nil
	}
	return app.Raw(c.HTML())
}

// Legend draws the legends of one or more charts.
func Legend(legends ...[]view.LegendItem) Node {
	return Memo(slices.Concat(legends...), func(items []view.LegendItem) Node {
		return El("ul.key", Attrs{"aria-label", "Legend"}, Each(items, func(item view.LegendItem) Node {
			return El("li", When(item.Swatch != "", app.Raw(item.Swatch)), item.Label)
		}))
	})
}

// Progress draws the progress of a background panel, or nil if it is not taking long.
func Progress(percent int) any {
	return When(percent > 0, El("p.notice.you", view.ProgressText("Calculating…", percent)))
}

// Gauge draws a horizontal bar between its name and its amount.
func Gauge(g view.Gauge) Node {
	return El("div.dir", Attrs{"class", string(g.Level)}, El("span", g.Label, Text("span.cap", g.Note)), Chart(g.Chart), El("span.r", g.Amount, El("span.cap", g.Share)))
}

// ElementID returns the ID of the element for an option or a field name.
func ElementID(name string) string { return strings.ReplaceAll(name, ".", "-") }

// ProblemOf returns the text of the first problem of a field, or "".
func ProblemOf(problems []view.Problem, field string) string {
	if i := slices.IndexFunc(problems, func(p view.Problem) bool { return p.Field == field }); i >= 0 {
		return problems[i].Text
	}
	return ""
}
