package engine

import (
	"errors"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

func init() { handle(view.PlanPanel, (*job).plan) }

// plan asks what partsize size or check would answer for the request's files, up to the horizon of the forecast.
func (j *job) plan() (v view.Plan) {
	const maxNotes = 8
	settings, scan, invalid := j.planningSettings()
	if invalid != nil {
		return v // the view shows the problems
	}
	var question answer.Question = answer.Metadata{}
	switch j.Item {
	case link.SizingView:
		question, settings = answer.Size{For: "disk"}, settings.Without("disk").With("horizon", scan.Horizon.Text())
	case link.ServiceView:
		question, settings = answer.Service{ID: "all"}, settings.With("horizon", scan.Horizon.Text())
	default:
		settings = settings.Without("disk")
	}
	ctx, scenario := j.loadFiles(settings)
	a, err := answer.Ask(ctx, scenario, question)
	j.check()
	if invalid, ok := errors.AsType[*answer.Invalid](err); ok {
		v.Text = view.Plain("The files do not answer this.")
		for _, p := range invalid.Problems[:min(len(invalid.Problems), maxNotes)] {
			v.Notes = append(v.Notes, view.Sentence(calc.Printable(p.Text)))
		}
		return v
	} else if err != nil {
		panic(err)
	}
	headline, rest := view.Plain(view.Sentence(calc.Printable(a.Summary))).FirstSentence()
	v.Text = append(view.Sprintf("%s", view.Strong(headline.String())), rest...)
	for _, warning := range a.Warnings[:min(len(a.Warnings), maxNotes)] {
		if j.Item == link.ServiceView { // only it uses today's disks
			v.Notes = append(v.Notes, calc.Printable(warning)+".")
		}
	}
	for _, assumed := range a.Assumed[:min(len(a.Assumed), maxNotes)] {
		v.Notes = append(v.Notes, view.Sentence(calc.Printable(assumed.Why)))
	}
	if rows, ok := a.Detail.([]provider.Row); ok {
		v.Table = new(servicesTable())
		v.Table.Intro = "Each service is checked with today's brokers and disk sizes."
		for _, row := range rows {
			name := view.Cell{Text: strings.TrimSpace(row.Service.Name + " " + row.Plan)}
			v.Table.Rows = append(v.Table.Rows, serviceRow(name, row))
		}
	}
	return v
}
