// Package cluster is the view of a planned cluster: how replicas fill the log directories of all brokers.
package cluster

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// View is the Cluster view.
type View struct {
	page    *ui.Page
	cluster *view.Cluster
}

// Actions of this view.
const (
	actPolicy = "place"
	actDrop   = "drop"
)

func isExample(p *ui.Page) bool {
	return len(p.Files) == 0 && len(p.Options.Only(link.ClusterSource, link.ClusterTopics)) == 0
}

// Render implements [ui.View].
func (v *View) Render(p *ui.Page) ui.Layout {
	// The response has links to other states, so the request carries all options.
	r := view.Request{Settings: p.Valid, Options: p.Options}
	if len(p.Files) > 0 {
		r.Files, r.FilesID = p.Files, p.FilesID
	}
	response := store.Use(p.Store, view.ClusterPanel, r)
	c := response.Data
	if v.page, v.cluster = p, c; c == nil {
		return ui.Layout{Top: []any{p.Result(nil, true), ui.El("div.to-come")}, Form: form(p, &view.Cluster{})}
	}
	layout := ui.Layout{Result: &c.Result, Form: form(p, c), Topics: topics(p, c), Top: []any{
		origin(p), p.Result(&c.Result, response.Stale || c.Simulated && len(c.Problems) > 0),
	}}
	var bars, replicas any
	if c.Simulated {
		bars, replicas = v.directories(p, c), ui.When(c.Replicas != nil, ui.El("section.block#replicas", ui.Table(c.Replicas)))
	}
	if p.Embed != nil { // its part "summary" includes the bars
		layout.Top, bars = append(layout.Top, bars), nil
	}
	layout.Rest = []any{bars, replicas, layout.Topics, ui.El("div.folds.cluster-tables", ui.Each(c.Tables, func(t view.ClusterTable) ui.Node {
		p.OpenWhen(t.ID, t.Alarming)
		return p.Fold(t.ID, t.Title, "", func() any {
			isMoves := slices.ContainsFunc(c.Fixes, func(fix view.Action) bool { return fix.Key == t.ID }) && p.Embed == nil
			t.ID, t.Title = "", ""
			return []any{ui.Table(&t.Table), ui.When(isMoves, ui.El("p", ui.Button("", view.Action{Label: "Export as reassignment JSON…", Act: view.ActExport, Value: view.ExportMoves})))}
		})
	}))}
	return layout
}

// origin says if the cluster is the example, or is not the one that the link's author saw.
func origin(p *ui.Page) any {
	var notices []view.Notice
	if len(p.Files) == 0 && p.Text(link.ClusterFeed) != "" { // only files have this field
		notices = append(notices, view.Noticef(view.Warning, "%s A link cannot hold them, so this is another cluster. Paste them again.",
			view.Strong("This link was made with pasted files.")).With(view.Action{Label: "Dismiss", Act: view.ActReset, Key: link.ClusterFeed}))
	}
	if isExample(p) && p.ExampleLabel() == nil {
		notices = append(notices, view.Noticef(view.Info, "%s Edit it, or paste your own files.", view.Strong("This is an example cluster.")).
			With(view.Action{Label: "Use my scenario", Act: view.ActClusterSource, Value: link.FromScenario}))
	}
	return ui.When(notices != nil, ui.El("div.notices#example", ui.Each(notices, ui.Notice)))
}

// topics draws the table of topics, or nil if files define them.
func topics(p *ui.Page, c *view.Cluster) any {
	if len(p.Files) > 0 {
		return nil
	}
	t := ui.TopicTable{List: link.ClusterList, Problems: c.Problems, Note: ui.If(p.Text(link.ClusterSteps) != "", "It does not include the scheduled changes.")}
	if p.Text(link.ClusterSource) == link.FromScenario {
		t.List = link.MoreList
	}
	return p.TopicSection(p.WithResults(t))
}

func (v *View) directories(p *ui.Page, c *view.Cluster) ui.Node {
	at := c.At
	if n, err := strconv.ParseInt(p.Text(link.ClusterAt), 10, 64); err == nil {
		at = view.Millis(n)
	}
	return ui.El("section.block#cluster-dirs", ui.Attrs{"aria-labelledby", "cluster-title"},
		ui.When(len(c.Path) > 1, ui.Breadcrumbs(c.Path)),
		ui.El("div.row.split", ui.El("h2#cluster-title", ui.Attrs{"tabindex", "-1"}, c.Title),
			ui.Switch("", "Placement of replicas", actPolicy, "", c.Policies, p.Text(link.ClusterPolicy))),
		ui.When(c.Skyline.Height > 0, ui.El("figure",
			ui.El("figcaption.cap", "Each bar is a log directory. Click one to open it, or use the list below."),
			ui.El("div.skyline#skyline", ui.Chart(c.Skyline)).On("click", v.onSkyline))),
		ui.El("div.scrub.dirs-scrub", ui.El("span.cap", ui.Attrs{"aria-hidden", "true"}, "0"),
			ui.Slider("cluster-at", "Time", view.Window{To: c.Horizon}, c.Step, at, c.Clock),
			ui.El("span.cap", ui.Attrs{"aria-hidden", "true"}, view.Span(c.Horizon))),
		ui.El("p.readout", ui.El("b", c.Clock), ui.El("span", c.Readout)),
		ui.Memo(c.Rows, drawRows),
		ui.When(c.Range != "", ui.El("p.row.small", ui.El("span", c.Range), ui.Links(c.Pages))),
		ui.Legend(c.Legend),
		p.Disclosure("cluster-twin", "Bars as a table", func() any { return ui.Table(&c.Data) }))
}

func drawRows(rows []view.ClusterRow) ui.Node {
	var content []any
	group := ""
	for _, row := range rows {
		if row.Group != "" {
			content = append(content, ui.El("h3", row.Group, ui.El("span.cap", " · "+row.GroupNote)))
		}
		group = cmp.Or(row.Group, group) // all brokers have the same paths, so a link needs the broker's name
		content = append(content, ui.Gauge(row.Gauge, ui.When(row.Link != "", ui.Anchor(row.Link, ui.Text("span.vh", ui.If(group != "", group+", ")), ui.Breakable(row.Label, "/")))))
	}
	return ui.El("div.dirs#dirs", content)
}

func (v *View) onSkyline(ctx app.Context, e app.Event) {
	places := v.cluster.SkylinePlaces
	if i := int(browser.PointIn(ctx.JSSrc(), e).X * float64(len(places))); 0 <= i && i < len(places) {
		v.page.Navigate(view.Fragment(v.page.InCluster(places[i])))
	}
}

// Handle implements [ui.View].
func (v *View) Handle(p *ui.Page, e ui.Event) bool {
	switch {
	case e.Act == actPolicy:
		p.Set(link.ClusterPolicy, e.Value)
	case e.Act == view.ActFix: // it has the keys of the scenario, so a separate cluster becomes that
		state, pairs := p.With(link.ClusterTopics, link.ClusterOption(p.Options, link.ClusterTopics)).AdoptCluster(), link.Decode(e.Value)
		for _, replaced := range pairs.Only("disk", "brokers") {
			state = state.With(map[string]string{"disk": link.ClusterSize, "brokers": link.ClusterBrokers}[replaced.Key], "")
		}
		p.ApplyTo(state, pairs...)
	case e.Act == view.ActClusterSource:
		p.ReplaceFiles(link.State{Settings: p.Settings, Options: p.Options.Without(link.ClusterKeys...).With(link.ClusterSource, e.Value)})
	case e.Act == actDrop:
		if i, _ := strconv.Atoi(e.Value); i < len(p.Files) {
			p.SetFiles(slices.Delete(slices.Clone(p.Files), i, i+1))
		}
	case e.Act == ui.ActInput && e.Key == "cluster-at":
		p.Set(link.ClusterAt, e.Value)
	default:
		return handleSteps(p, e)
	}
	return true
}
