package app

import (
	"fmt"
	"slices"
	"strings"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/calc/report"
)

// Instant is the partition's directory at the moment, what tools report, and what comes next.
type Instant struct {
	app.Compo
	Page *Root
	View *instantView
}

type instantView struct {
	Moment *report.Moment
	All    bool // the directory is listed in full
}

// Render draws it.
func (n *Instant) Render() app.UI {
	m := n.View.Moment
	if m.Clock == "" {
		return el("div", at{"class=pair w"}) // it follows
	}
	var none any
	if len(m.Next) == 0 {
		none = el("p", at{"class=small"}, text.noNext)
	}
	return el("div", at{"class=pair w"},
		el("section", at{"class=block"},
			el("h2", nil, text.next),
			none,
			el("ol", at{"class=events"}, each(m.Next, upcoming)),
		),
		el("section", at{"class=block"},
			el("h2", nil, fmt.Sprintf(text.filesAt, m.Clock)),
			n.files(),
			el("h3", nil, text.tools),
			el("table", at{"class=data tools"},
				el("caption", at{"class=vh"}, text.tools),
				el("thead", at{"class=vh"}, el("tr", nil, el("th", at{"scope=col"}, text.colTool), el("th", at{"scope=col"}, timeText.colSize),
					el("th", at{"scope=col", "class=wide"}, text.colExact), el("th", at{"scope=col"}, text.colCounts))),
				el("tbody", nil, each(m.Tools, toolRow)),
			),
		),
	).On("click", n.onClick)
}

func (n *Instant) onClick(ctx app.Context, e app.Event) { n.Page.act(ctx, e) }

func toolRow(t *report.Tool) app.UI {
	return el("tr", nil,
		el("th", at{"scope=row"}, el("code", nil, t.Name)),
		el("td", at{"class=n"}, t.Size),
		el("td", at{"class=n wide"}, t.Exact),
		el("td", nil, t.Note),
	)
}

func upcoming(e *report.Upcoming) app.UI {
	var key any
	if e.Key != "" {
		key = action{Label: e.Key, Act: "go", Key: e.Key}.button("bare mono")
	}
	return el("li", nil, el("span", at{"class=at"}, e.In), el("span", nil, app.Raw(swatch(e.State)), e.What+" ", key))
}

func (n *Instant) files() app.UI {
	m := n.View.Moment
	if n.View.All {
		return el("div", nil, app.Raw(listing(m)), el("p", nil, n.all()))
	}
	var heads []app.UI
	for _, name := range [...]string{text.colBytes, text.colFile, text.colState} {
		heads = append(heads, el("th", at{"scope=col"}, name))
	}
	return el("table", at{"class=files"},
		el("caption", at{"class=cap mono"}, el("span", nil, text.filesCommand), el("span", nil, fmt.Sprintf(text.filesTotal, m.Total))),
		el("thead", at{"class=vh"}, el("tr", nil, heads)),
		el("tbody", nil, each(m.Files, n.file)),
	)
}

// linesAtOnce is how many lines of a listing are laid out together, when they come into sight; web/style.css has their height.
const linesAtOnce = 100

// listing is the directory as text, as the terminal has it: thousands of rows of a table would hold up the browser.
func listing(m *report.Moment) string {
	size := func(f *report.File) string { return strings.ReplaceAll(f.Bytes, "\u202f", "") }
	width := 0
	for i := range m.Files {
		width = max(width, len(size(&m.Files[i])))
	}
	var b strings.Builder
	b.WriteString(`<pre class="files" tabindex="0" role="region" aria-label="` + text.filesCommand + `">` + text.filesCommand + "\n" + fmt.Sprintf(text.filesTotal, m.Total) + "\n")
	b.WriteString("<span>")
	for i := range m.Files {
		if i > 0 && i%linesAtOnce == 0 {
			b.WriteString("</span><span>")
		}
		f := &m.Files[i]
		if f.Gap > 0 {
			b.WriteString(strings.Repeat(" ", width) + " " + more(f) + "\n")
			continue
		}
		line := strings.Repeat(" ", width-len(size(f))) + size(f) + " " + f.Zeros + f.Name
		if f.Note != "" {
			line += "  " + f.Note
		}
		b.WriteString(line + "\n")
	}
	return b.String() + "</span></pre>"
}

// more says how many segments a gap stands for.
func more(f *report.File) string {
	if f.State == report.Deleted {
		return fmt.Sprintf(text.moreDeleted, report.Number(f.Gap))
	}
	return fmt.Sprintf(text.moreClosed, report.Number(f.Gap))
}

func (n *Instant) file(f *report.File) app.UI {
	if f.Gap > 0 {
		var all any
		if rest := n.View.Moment.Files; f.State == report.Closed || !slices.ContainsFunc(rest, func(f report.File) bool { return f.Gap > 0 && f.State == report.Closed }) {
			all = n.all() // once
		}
		return el("tr", nil,
			el("td", at{"class=n"}, "…"),
			el("th", at{"scope=row", "class=more", "colspan=2"}, more(f), all),
		)
	}
	class := ""
	if f.State == report.Deleted {
		class = "class=gone"
	}
	var zeros, note any
	if f.Zeros != "" {
		zeros = el("span", at{"class=z"}, f.Zeros)
	}
	if f.Note != "" {
		note = app.Raw(swatch(f.State))
	}
	return el("tr", at{class},
		el("td", at{"class=n"}, f.Bytes),
		el("th", at{"scope=row"}, zeros, f.Name),
		el("td", at{"class=st wide"}, note, f.Note),
	)
}

// listID is where the button is that shows or hides the rest.
const listID = "files-all"

// all is that button.
func (n *Instant) all() app.UI {
	label := text.showFew
	if !n.View.All {
		label = fmt.Sprintf(text.showAll, report.Number(n.View.Moment.All))
	}
	return el("span", at{"id=" + listID, "tabindex=-1"}, action{Label: label, Act: "list"}.button("bare"))
}
