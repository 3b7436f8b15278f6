package paste

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// This file has the review of a throughput series, which belongs to one topic.

const (
	actUseSeries = "paste-series"
	seriesTopic  = "paste-series-topic"
	seriesScope  = "paste-series-scope"
)

var scopes = []view.Choice{{Value: store.PerTopic, Label: "The whole topic"}, {Value: store.PerPartition, Label: "One partition"}}

// seriesReview is a series that waits for its topic.
type seriesReview struct {
	*view.SeriesPaste
	into *store.PlanTab // the plan that takes it; nil on the Partition tab
	row  string         // of the chosen topic, or "" until there is one
}

func (d *Dialog) readSeries(files []view.File) {
	p := d.Page
	d.startReading()
	p.Store.Ask(view.SeriesPastePanel, view.Request{Files: files, FilesID: p.Store.NewFilesID()}, func(read *view.SeriesPaste) {
		if !p.IsOpen(dialogID) {
			return
		} else if read.IsOther {
			d.routeSettings(files)
			return
		} else if read.Errors != nil {
			d.fail(read.Errors...)
			return
		}
		r := &seriesReview{SeriesPaste: read}
		switch {
		case p.AtStart || p.Store.ShowsRunning():
			r.into = store.New(nil).Plan
		case p.Store.ShowsPlan():
			r.into = p.Store.Plan
		}
		r.preselect()
		d.reading, d.series = false, r
		p.Focus(statusID)
	})
}

// preselect chooses the topic that the column names, or else the only one.
func (r *seriesReview) preselect() {
	if r.into == nil {
		return
	}
	switch topics := r.topics(); {
	case r.Topic != "" && slices.ContainsFunc(topics, r.isNamed):
		r.row = strconv.Itoa(slices.IndexFunc(topics, r.isNamed))
	case len(topics) == 0:
		r.row = strconv.Itoa(store.NewRow)
	case len(topics) == 1:
		r.row = "0"
	}
}

func (r *seriesReview) isNamed(row view.Row) bool { return row.Label() == r.Topic }

func (r *seriesReview) topics() []view.Row {
	if view.IsChange(r.into.Document) {
		return view.TopicsOf(r.into.Document)
	}
	return r.into.Document.Topics
}

// growth returns the growth of the throughput that the series would end, or "". page is the store of the page.
func (r *seriesReview) growth(page *store.Store) string {
	if r.into == nil {
		return page.Partition.Growth()
	} else if row, err := strconv.Atoi(r.row); err == nil {
		return r.into.GrowthOf(row)
	}
	return ""
}

func (r *seriesReview) topicChoices() (choices []view.Choice) {
	if r.row == "" {
		choices = []view.Choice{{Label: "Choose…"}}
	}
	for i, row := range r.topics() {
		choices = append(choices, view.Choice{Value: strconv.Itoa(i), Label: view.Clip(row.Label())})
	}
	return append(choices, view.Choice{Value: strconv.Itoa(store.NewRow), Label: "Add a topic"})
}

func (d *Dialog) seriesContent() ui.Node {
	r := d.series
	s, scope := view.SeriesOf(r.Value()), cmp.Or(ui.If(r.OfPartition, store.PerPartition), store.PerTopic)
	figure := func(label, value string) ui.Node { return ui.El("div", ui.El("dt", label), ui.El("dd", value)) }
	var topic any
	note, use := "It replaces the topic's throughput and its peak. The other values stay.", "Use this series"
	if growth := r.growth(d.Page.Store); growth != "" {
		note = fmt.Sprintf("It replaces the topic's throughput and its peak. A series cannot grow, so the growth of %s no longer applies to this topic.", view.Clip(growth))
	}
	if r.into == d.Page.Store.Plan {
		topic = ui.Cell(view.Field{Key: seriesTopic, Label: "Which topic is it for?", Choices: r.topicChoices(), Text: r.row})
	} else if r.into != nil {
		note, use = "", fmt.Sprintf("Plan %s", cmp.Or(view.Clip(r.Topic), "this topic")) //text:yes
	}
	isUnchosen := r.into != nil && r.row == ""
	return ui.El("div.review", ui.El("div.review-body.series-review#"+statusID, ui.Attrs{"tabindex", "-1"},
		ui.SeriesCurve(s), ui.El("dl#paste-read", figure("Average", s.Mean), figure("Peak", s.Peak), figure("Period", s.Period)), topic,
		ui.El("fieldset.picks", ui.El("legend", "The rates are for"), ui.Each(scopes, func(c view.Choice) ui.Node {
			return ui.El("label", ui.Check("radio", seriesScope, c.Value, c.Value == scope), ui.El("span", c.Label))
		})), warnings(r.Warnings)),
		ui.El("div.review-foot", ui.El("div.decisions", ui.El("p.cap#paste-note", cmp.Or(ui.If(isUnchosen, "First choose its topic."), note)),
			ui.Button("#"+actUseSeries, view.Action{Label: use, Act: actUseSeries}, "aria-disabled", ui.If(isUnchosen, "true"), "aria-describedby", "paste-note"))))
}

func (d *Dialog) handleSeries(e ui.Event) bool {
	switch r := d.series; {
	case r == nil:
		return false
	case e.Act == ui.ActInput && e.Key == seriesTopic:
		r.row = e.Value
	case e.Act == ui.ActInput && e.Key == seriesScope:
		r.OfPartition = e.Value == store.PerPartition
	case e.Act != actUseSeries:
		return false
	case r.into == nil:
		d.Page.Store.Partition.UseSeries(r.PastedSeries)
		d.Close()
	case r.row == "":
		d.Page.Focus(seriesTopic)
	default:
		row, _ := strconv.Atoi(r.row) // one of the choices
		r.into.UseSeries(row, r.PastedSeries)
		d.showPlanOf(r.into)
	}
	return true
}
