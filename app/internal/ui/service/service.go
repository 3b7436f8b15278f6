// Package service is the Service view: what a managed Kafka service reserves, rejects and deletes.
package service

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// View is the Service view.
type View struct{}

// Render implements [ui.View].
func (View) Render(p *ui.Page) ui.Layout {
	r := p.Request(link.ServiceKeys...)
	if p.Shows("service-chart-table") {
		r.Index = 1
	}
	result := store.Use(p.Store, view.ServicePanel, r)
	s := result.Data
	form := ui.FormOptions{Sections: []ui.Section{ui.TopicSection, ui.RetentionSection}, PerTopic: true}
	if s == nil {
		return ui.Layout{Top: []any{p.Result(nil, true), ui.El("div.to-come")}, Form: p.Form(form)}
	}
	form.Top = instanceFields(p, s, result.Stale)
	for _, f := range s.Fields {
		form.Hidden = append(form.Hidden, f.Key)
	}

	questions := &view.Questions{}
	if s.Admits || s.Cleans {
		questions = cmp.Or(store.Use(p.Store, view.QuestionsPanel, p.Request(slices.Concat(link.ServiceKeys, link.QuestionKeys)...)).Data, questions)
	}
	all := store.Use(p.Store, view.AllServicesPanel, p.Request(link.ServiceKeys...))
	return ui.Layout{
		Result: &s.Result, Form: p.Form(form),
		Top: []any{p.Result(&s.Result, result.Stale, ui.When(len(s.Gauges) > 0, ui.El("div.dirs.gauges",
			ui.Each(s.Gauges, func(g view.Gauge) ui.Node { return ui.Gauge(g, nil) }))))},
		Rest: []any{
			ui.When(!s.SelfManaged || len(s.Findings) > 0, ui.Memo(s.Findings, ui.Findings)),
			ui.When(s.Cleans, whyExpired(p, s, questions)),
			reservation(p, s, questions),
			ui.El("div.stack", ui.Each(s.Plots, func(plot view.Plot) ui.Node { return drawPlot(p, plot) })),
			p.MoreTopics("All topics share the instance's limits and storage. The other views use these topics too.", link.ServiceList),
			ui.El("section.block.svc#services", ui.Attrs{"data-focus-after", link.Service, "class", ui.If(all.Stale, "old")},
				ui.El("div.row.split", ui.El("h2#h-services", "This scenario at every service"), ui.El("p.small", ui.Anchor("services.html", "All limits, with sources"))),
				ui.Table(all.Data)),
		},
	}
}

// instanceFields draws the choice of service and plan, and the options that matter for them.
func instanceFields(p *ui.Page, s *view.Service, stale bool) ui.Node {
	id, plan := s.ID, s.Plan
	if stale { // the selects must not jump back while the engine works
		id, plan = cmp.Or(p.Text(link.Service), s.Services[0].Value), cmp.Or(p.Text(link.Plan), plan)
	}
	return ui.El("fieldset#instance", ui.El("legend", "Service"),
		ui.El("div.cells.single", ui.Cell(view.Field{Key: link.Service, Label: "Provider", Choices: s.Services, Text: id}),
			ui.When(len(s.Plans) > 1, ui.Cell(view.Field{Key: link.Plan, Label: "Plan", Choices: s.Plans, Text: plan}))),
		ui.Each(s.Fields, func(f view.Field) ui.Node {
			f.Text, f.Set = cmp.Or(p.Text(f.Key), f.Text), p.Text(f.Key) != ""
			return ui.Field(f)
		}))
}

func drawPlot(p *ui.Page, plot view.Plot) ui.Node {
	return ui.El("section.block", ui.Attrs{"id", plot.ID}, ui.El("h2", plot.Title),
		ui.When(plot.Chart.Height > 0, []any{ui.El("figure", ui.Chart(plot.Chart)), ui.Legend(plot.Chart.Legend)}),
		ui.Each(plot.Notices, ui.Notice),
		ui.Each(plot.Tables, func(t view.Table) ui.Node { return ui.Table(&t) }),
		ui.When(plot.Chart.Height > 0, p.Disclosure(plot.ID+"-table", []any{"Chart as a table", ui.El("span.vh", ": "+plot.Title)}, func() any { return ui.Table(&plot.Data) })))
}

// question draws a field for an option, followed by the answer to it.
func question(p *ui.Page, f view.Field, answer *view.Notice) ui.Node {
	f.Text = cmp.Or(p.Text(f.Key), f.Text)
	if answer != nil && answer.Title == "" {
		f.Problem, answer = answer.Text.String(), nil
	}
	if answer == nil {
		return ui.El("div.question", ui.Cell(f))
	}
	return ui.El("div.question", ui.Cell(f), ui.El("div.legend.small", ui.El("p", ui.Verdict(answer.Level, answer.Title), " ", answer.Text),
		ui.Each(answer.Details, func(w view.Words) ui.Node { return ui.El("p", w) }), ui.El("div.row", ui.Buttons("", answer.Actions))))
}

func topicChoice(p *ui.Page, s *view.Service, key string) any {
	return ui.When(len(s.Topics) > 1, ui.Cell(view.Field{Key: key, Label: "Topic", Choices: s.Topics, Text: p.Text(key)}))
}

func reservation(p *ui.Page, s *view.Service, q *view.Questions) any {
	r := s.Reservation
	if r == nil {
		return nil
	}
	return ui.El("section.block#account", ui.El("h2", "Reserved storage"), ui.Each(r.Notices, ui.Notice),
		ui.El("div.pair",
			ui.El("div.sub", ui.El("h3", r.PerPartition.Title), p.Breakdown(&r.PerPartition)),
			ui.When(s.Admits, ui.El("div.card#ask", ui.El("h3", "Would the service allow it?"),
				question(p, view.Field{Key: link.AskCreate, Label: "Create a topic", Reading: "Name, partitions and settings: audit 6 retention.bytes=5GiB"}, q.Create),
				topicChoice(p, s, link.AskTopic),
				question(p, view.Field{Key: link.AskAdd, Label: "Add partitions", Text: "1"}, q.Add),
				question(p, view.Field{Key: link.AskSet, Label: "Change a setting", Reading: "For example retention.bytes=20GiB"}, q.Set)))),
		ui.Table(&r.Topics))
}

func whyExpired(p *ui.Page, s *view.Service, q *view.Questions) ui.Node {
	return ui.El("section.block#why-expired", ui.El("h2", "Why is an expired message still there?"),
		ui.El("div.halves", topicChoice(p, s, link.WhyTopic), question(p, view.Field{Key: link.WhyRecord, Label: "The message was written at", Text: "0"}, nil)),
		question(p, view.Field{Key: link.WhyAt, Label: "You look for it at", Text: q.WhyAt}, q.Why))
}

// Handle implements [ui.View]. All fields and buttons of this view set a key, which the page does.
func (View) Handle(*ui.Page, ui.Event) bool { return false }
