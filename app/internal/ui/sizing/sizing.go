// Package sizing is the Sizing view: the disk size, broker count or retention time that a cluster needs.
package sizing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// View is the Sizing view.
type View struct{}

var options = slices.Concat(link.SizingKeys, link.ServiceKeys)

// Render implements [ui.View].
func (View) Render(p *ui.Page) ui.Layout {
	response := store.Use(p.Store, view.SizingPanel, p.Request(options...))
	s := response.Data
	if s == nil {
		return ui.Layout{Top: []any{p.Result(nil, true), ui.El("div.to-come")}, Form: form(p, &view.Sizing{})}
	}
	var apply any
	if a := s.Apply; a != nil && !response.Stale && p.Embed == nil {
		apply = ui.Button(".bare#use-answer", *a)
	}
	topics := p.TopicSection(ui.TopicTable{
		List: link.MoreList, Results: s.Rows, Stale: response.Stale, Problems: s.Problems, RetentionSolved: p.SolvedKey() == "retention.ms",
	})
	layout := ui.Layout{
		Result: &s.Result, Form: form(p, s), Topics: topics, Rest: []any{topics},
		Top: []any{ui.El("div", ui.Attrs{"class", ui.If(p.Text(link.MoreTopics) != "" && p.Embed == nil, "steady")},
			p.Result(&s.Result, response.Stale, ui.When(s.Apply != nil, ui.El("div.compare", apply))))},
	}
	if !s.Solved {
		return layout
	}
	layout.Rest = []any{
		topics,
		ui.El("section.block#sizing-chart", ui.El("h2", "Fullest broker over time"), ui.El("figure", ui.Chart(s.Chart)), ui.Legend(s.Chart.Legend),
			p.Disclosure("sizing-table", "Chart as a table", func() any { return ui.Table(&s.Data) })),
		ui.El("div.folds",
			p.Fold("sizing-tables", "How it adds up", "Beside the rule of thumb", func() any { return ui.Tables(s.Tables) }),
			p.Fold("sizing-notes", "Notes", "What happens in each case", func() any {
				return ui.El("ul.lines", ui.Each(s.Notes, func(note string) ui.Node { return ui.El("li", note) }))
			})),
	}
	return layout
}

func labelledSwitch(key, label string, choices []view.Choice, pressed string) ui.Node {
	return ui.El("div.choice", ui.El("span.small", ui.Attrs{"aria-hidden", "true"}, label),
		ui.Switch(".fill#"+view.FieldID(key), label, view.ActSet, key, choices, pressed))
}

// solveFor draws the choice of the question. The link names the disk size only where the throughput would be the default.
func solveFor(p *ui.Page) ui.Node {
	disk, pressed := ui.If(p.Text("disk") != "" && !view.HasVolume(p.Valid), "disk"), p.SolvesFor()
	if pressed == "disk" {
		pressed = disk
	}
	return labelledSwitch(link.SolveFor, "Solve for", []view.Choice{
		{Value: disk, Label: "Disk"}, {Value: "brokers", Label: "Brokers"}, {Value: "retention", Label: "Retention"}, {Value: "throughput", Label: "Throughput"},
	}, pressed)
}

func form(p *ui.Page, s *view.Sizing) ui.Node {
	option := func(key string) ui.Node {
		f := p.SizingField(key)
		f.Problem = ui.ProblemOf(s.Problems, key)
		return ui.Field(f)
	}
	// The first choice of each switch is the default, which the link omits.
	choice := func(key, label string, choices ...view.Choice) ui.Node {
		value := ui.If(p.Text(key) != choices[0].Value, p.Text(key))
		choices[0].Value = ""
		return labelledSwitch(key, label, choices, value)
	}
	logDirs := p.LogDirsField()
	logDirs.Problem = cmp.Or(logDirs.Problem, ui.ProblemOf(s.Problems, logDirs.Key))
	return p.Form(ui.FormOptions{
		Result: &s.Result, Hidden: []string{p.UnusedKey()},
		Top: solveFor(p),
		Sections: []ui.Section{
			{Title: "Topic", Keys: []string{ui.Throughput, "retention.ms", "partitions", "replication.factor"}},
			{Title: "Cluster", Keys: []string{"brokers", "disk"}, Extra: []any{
				option(link.Racks), ui.Field(logDirs),
				choice("placement", "Placement", view.Choice{Value: "kafka", Label: "As Kafka"}, view.Choice{Value: "balanced", Label: "Balanced"}),
				option(link.MaxUsage),
				choice(link.Survive, "Must survive the loss of", view.Choice{Value: "none", Label: "Nothing"},
					view.Choice{Value: "broker", Label: "A broker"}, view.Choice{Value: "rack", Label: "A rack"}),
				option(link.DiskPrice),
				ui.El("div.cells.single", ui.Cell(view.Field{Key: link.Service, Label: "Managed service", Text: p.Text(link.Service),
					Choices: append([]view.Choice{}, s.Services...), Reading: ui.If(p.Text(link.Service) != "", "Choose its plan and options under “Managed service”.")})),
			}},
		},
	})
}

// Handle implements [ui.View].
func (View) Handle(p *ui.Page, e ui.Event) bool {
	if e.Act == ui.ActInput && e.Key == "disk" && strings.TrimSpace(e.Value) == "" && p.Text(link.SolveFor) == "" && p.SolvesFor() == "throughput" {
		p.Set(link.SolveFor, "throughput") // without a disk, the default would be to solve for it, and its field would vanish
	}
	return false
}
