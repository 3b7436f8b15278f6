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

var options = append([]string{link.MaxUsage, link.Survive}, link.ServiceKeys...)

// Render implements [ui.View].
func (View) Render(p *ui.Page) ui.Layout {
	r := p.Request(options...)
	if p.Shows("service-chart-table") {
		r.Index = 1
	}
	result := store.Use(p.Store, view.ServicePanel, r)
	s := result.Data
	form := ui.FormOptions{Sections: []ui.Section{ui.ClusterSection, ui.RetentionSection}}
	if s == nil {
		return ui.Layout{Top: []any{p.Result(nil, true), ui.El("div.to-come")}, Form: p.Form(form)}
	}
	form.Top, form.Result = instanceFields(p, s, result.Stale), &s.Result
	for _, f := range s.Fields {
		form.Hidden = append(form.Hidden, f.Key)
	}
	return ui.Layout{
		Result: &s.Result, Form: p.Form(form), Top: []any{p.Result(&s.Result, result.Stale)},
		Rest: []any{p.MoreTopics("All topics share the instance's limits and storage.", link.ServiceList), folds(p, s)},
	}
}

// folds draws the details of the verdict, and the further questions that the view answers.
func folds(p *ui.Page, s *view.Service) ui.Node {
	questions := func() *view.Questions {
		request := p.Request(slices.Concat(options, link.QuestionKeys)...)
		return cmp.Or(store.Use(p.Store, view.QuestionsPanel, request).Data, &view.Questions{})
	}
	foldIf := func(applies bool, id, title, hint string, content func() any) any {
		if !applies {
			return nil
		}
		return p.Fold(id, title, hint, content)
	}
	p.OpenWhen("ask", len(p.Options.Only(link.AskTopic, link.AskCreate, link.AskAdd, link.AskSet)) > 0)
	p.OpenWhen("why-expired", len(p.Options.Only(link.WhyTopic, link.WhyRecord, link.WhyAt)) > 0)
	p.OpenWhen("services", s.SelfManaged) // it is the way to a service
	p.OpenWhen("account", s.Reservation != nil)
	return ui.El("div.folds",
		p.Findings("Rules and their sources", len(s.Findings), func() []view.Notice { return s.Findings }),
		ui.El("div", ui.Each(s.Plots, func(plot view.Plot) ui.Node {
			p.OpenWhen(plot.ID, plot.Decisive)
			return p.Fold(plot.ID, plot.Title, "", func() any { return drawPlot(p, plot) })
		})),
		foldIf(s.Cleans, "why-expired", "Why is an expired message still there?", "", func() any { return whyExpired(p, s, questions()) }),
		foldIf(s.Reservation != nil, "account", "Reserved storage", "How the service calculates it", func() any { return ui.Tables(s.Reservation) }),
		foldIf(s.Admits, "ask", "Would the service allow it?", "A new topic, more partitions or another setting", func() any { return admission(p, s, questions()) }),
		p.Fold("services", "This scenario at every service", "", func() any {
			all := store.Use(p.Store, view.AllServicesPanel, p.Request(options...))
			return ui.El("div.sub.svc", ui.Attrs{"data-focus-after", link.Service, "class", ui.If(all.Stale, "old")},
				ui.Table(all.Data), ui.El("p.small", ui.Anchor("services.html", "All limits, with sources")))
		}))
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
			switch {
			case f.Key == "volumes": // the other views call them log directories
				problem := f.Problem
				f = p.LogDirsField()
				f.Problem = cmp.Or(f.Problem, problem)
			case f.Key == "disk" && f.Set && f.Problem == "": // the engine's is that of one log directory
				f.Reading = p.Field(f.Key).Reading
			case !f.Set && slices.ContainsFunc(s.Assumptions, func(a view.Assumption) bool { return a.Key == f.Key }):
				f.Mark = cmp.Or(f.Mark, "Assumed")
			}
			return ui.Field(f)
		}))
}

func drawPlot(p *ui.Page, plot view.Plot) ui.Node {
	return ui.El("div.sub",
		ui.When(plot.Chart.Height > 0, []any{ui.El("figure", ui.Chart(plot.Chart)), ui.Legend(plot.Chart.Legend)}),
		ui.Each(plot.Notices, ui.Notice),
		ui.Each(plot.Tables, func(t view.Table) ui.Node { return ui.Table(&t) }),
		ui.When(len(plot.Assumed) > 0, p.Disclosure(plot.ID+"-assumed", "What the service does not document", func() any {
			return ui.El("ul.lines", ui.Each(plot.Assumed, func(w view.Words) ui.Node { return ui.El("li", w) }))
		})),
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

func admission(p *ui.Page, s *view.Service, q *view.Questions) ui.Node {
	return ui.El("div.sub.narrow",
		question(p, view.Field{Key: link.AskCreate, Label: "Create a topic", Reading: "Name, partitions and settings: audit 6 retention.bytes=5GiB"}, q.Create),
		topicChoice(p, s, link.AskTopic),
		question(p, view.Field{Key: link.AskAdd, Label: "Add partitions", Text: "1"}, q.Add),
		question(p, view.Field{Key: link.AskSet, Label: "Change a setting", Reading: "For example retention.bytes=20GiB"}, q.Set))
}

func whyExpired(p *ui.Page, s *view.Service, q *view.Questions) ui.Node {
	return ui.El("div.sub",
		ui.El("div.halves", topicChoice(p, s, link.WhyTopic), question(p, view.Field{Key: link.WhyRecord, Label: "The message was written at", Text: "0"}, nil)),
		question(p, view.Field{Key: link.WhyAt, Label: "You look for it at", Text: q.WhyAt}, q.Why))
}

// Handle implements [ui.View]. All fields and buttons of this view set a key, which the page does.
func (View) Handle(*ui.Page, ui.Event) bool { return false }
