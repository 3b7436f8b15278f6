package export

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// content is what the current view has to export. It comes from the panels on screen.
type content struct {
	blocked string // why nothing can be exported, or ""
	stale   bool

	request      view.Request // for the export panels
	formats      []view.Choice
	pictures     []ui.Picture
	rows         view.Request // for the CSV
	dataNote     string       // what the CSV holds; "" if there is none
	lacksJSON    bool
	data, config view.Panel[view.Export]

	link     store.SharedLink
	result   *view.Result
	leading  *view.Result // what the headline shows
	inputs   view.Pairs   // for the caption of a picture
	tried    view.Pairs   // on a partition
	markdown string       // the report, once the open menu has it

	scan *view.ScanExport // the report and the card of a running cluster; nil in other views
}

var (
	configFormats = []view.Choice{
		{Value: view.ExportCommand, Label: "kafka-configs.sh"}, {Value: view.ExportProperties, Label: "server.properties"},
		{Value: view.ExportStrimzi, Label: "Strimzi"}, {Value: view.ExportTerraform, Label: "Terraform"},
	}
	moveFormats   = []view.Choice{{Value: view.ExportMoves, Label: "Suggested moves"}}
	whatIfFormats = []view.Choice{{Value: view.ExportCommand, Label: "Commands"}}
	stepFormats   = []view.Choice{{Value: view.ExportMoves, Label: "All steps"}}
)

const invalidInput = "Correct the input first. The result on screen is not for the current input."

// collect returns the content of the view that was just rendered.
func collect(p *ui.Page, layout ui.Layout) *content {
	result, shared := layout.Result, p.Store.SharedLink()
	state := shared.With(link.At, "")
	c := &content{
		request: view.Request{Settings: p.Store.Partition.Valid, Options: state.Options.With(link.Try, p.Store.Partition.ValidTry())}, formats: configFormats,
		pictures: slices.Clone(layout.Pictures), leading: cmp.Or(layout.Leading, result),
		link: shared, result: result, inputs: state.Entered(), stale: result == nil || shared.IsPending(), data: view.DataPanel, config: view.ConfigPanel,
	}
	switch p.Store.ViewName() {
	case view.RunningView:
		c.addRunning(p)
		return c
	case link.SizingView, link.ServiceView, link.ClusterView:
		c.addPlan(p)
	default:
		c.stale = c.stale || layout.Outdated
		c.addPartition(p)
	}
	shown(c, p, view.BriefPanel)
	if tab := p.Store.Partition; !tab.IsValid() || tab.ShowsOneTopic() && len(tab.Tried()) > 0 && tab.ValidTry() == "" {
		c.blocked = invalidInput
	} else if c.stale && c.blocked == "" {
		c.blocked = "Export is available when the simulation has finished."
	}
	return c
}

// shown returns a panel's data, or its zero value if the panel is not on screen.
func shown[T any](c *content, p *ui.Page, panel view.Panel[T]) *T {
	r := p.Store.Shown(panel)
	c.stale = c.stale || r.Stale
	return cmp.Or(r.Data, new(T))
}

func (c *content) addPicture(title string, chart view.Chart) {
	if chart.Height > 0 {
		c.pictures = append(c.pictures, ui.Picture{Title: title, Chart: chart})
	}
}

// addPartition adds the data of the Partition tab. What the screen withholds as untrue is not offered.
func (c *content) addPartition(p *ui.Page) {
	log := shown(c, p, view.LogPanel)
	isTryOverruled := log.Try != nil && log.Try.Instance != nil && log.Try.Figures == nil
	c.lacksJSON = shown(c, p, view.AnswerPanel).Overruled != nil || isTryOverruled
	c.tried = view.Tried(c.request.Options)
	for _, picture := range c.pictures {
		if picture.Rows != nil {
			c.rows, c.dataNote = *picture.Rows, cmp.Or(ui.If(log.Illustration, "the illustration"), "one partition")
		}
	}
	if p.Store.Partition.IsTiered() || p.Store.ViewName() == link.TieredView {
		shown(c, p, view.MetadataPanel)
		c.inputs = append(c.inputs, c.request.Options.Only(link.MoreTopics, link.TieredTopics)...)
	}
	c.inputs = append(c.inputs, c.request.Options.Only(link.InstanceKeys...).Without(link.ServiceTopics)...)
}

func (c *content) addPlan(p *ui.Page) {
	answer := p.Store.Plan.ShownAnswer()
	plan := answer.Data
	c.request, c.stale = p.Store.Plan.Request(), c.stale || answer.Stale
	if plan.Incomplete || c.result == nil && !p.Store.Busy() {
		c.blocked = "Complete the input first. There is no answer to export."
	}
	c.data, c.config, c.rows = view.PlanExportPanel, view.PlanExportPanel, c.request
	c.dataNote = map[string]string{link.SizingView: "fullest broker", link.ClusterView: "every log directory"}[p.Store.ViewName()]
	if p.Store.ViewName() == link.ServiceView && len(plan.Cases) > 0 && view.HasBrokerDisks(p.Store.Plan.Document.Cluster) {
		c.dataNote = "every log directory"
	}
	c.inputs, c.tried = sidesInCaption(p.Store.Plan.Document, plan.Solved)
	c.addCurve(plan)
	if len(p.Store.Plan.Document.Topics) > 1 { // the brokers' defaults cannot hold the settings of several topics
		c.formats = slices.DeleteFunc(slices.Clone(c.formats), func(f view.Choice) bool { return f.Value == view.ExportProperties })
	}
	if plan := p.Store.Plan.Document; plan.Baseline != nil && view.TopicsOf(plan) == nil && view.TopicsOf(plan.Baseline) == nil { // a file must name its topics
		c.formats = slices.DeleteFunc(slices.Clone(c.formats), func(f view.Choice) bool { return f.Value != view.ExportCommand })
	}
	if p.Store.ShowsFiles() && placesReplicas(p) {
		c.formats = slices.Concat(stepFormats, c.formats)
	} else if p.Store.ViewName() == link.ClusterView {
		c.formats = slices.Concat(c.formats, moveFormats)
	}
}

// addCurve adds the fullest disk over time, which the details of a plan have if its sizes are known and its picture has no such curve.
func (c *content) addCurve(plan *view.PlanAnswer) {
	if plan.Course == nil && len(plan.Cases) > 0 && plan.Cases[0].Chart == nil && plan.Cases[0].Figure != "" && view.HasBrokerDisks(c.request.Plan.Cluster) {
		c.pictures = append(c.pictures, ui.Picture{Title: "The fullest disk over time"})
	}
}

func (c *content) addRunning(p *ui.Page) {
	c.formats, c.inputs, c.scan, c.request = nil, p.Store.Running.Settings, &view.ScanExport{}, p.Store.Running.FreeRequest(view.Pair{Key: link.Theme, Value: theme()}, reportDay())
	running := p.Store.Shown(view.RunningPanel)
	switch {
	case len(p.Store.Running.Files) == 0:
		c.blocked = "Paste some output first."
	case running.Data == nil || running.Stale:
		c.blocked = "The forecast is not ready yet."
	case len(running.Data.Problems) > 0:
		c.blocked = invalidInput
	default:
		c.addPicture(fmt.Sprintf("%s over time", running.Data.Selected), running.Data.Chart)
		if tried := running.Data.Tried; tried != nil && len(tried.Loss) > 0 && len(c.pictures) > 0 {
			c.pictures[0].Answer = fmt.Sprintf("%s. %s", running.Data.Headline, view.DeletesRecords)
		}
		if tried := running.Data.Tried; tried != nil && tried.HasCommands {
			c.formats, c.config = whatIfFormats, view.WhatIfExportPanel
		}
		if scan := p.Store.Use(view.ScanExportPanel, c.request); scan.Data == nil || scan.Stale {
			c.blocked = notReady
		} else {
			c.scan = scan.Data
		}
	}
}

// sidesInCaption returns the inputs of a plan. Of a change to a typed cluster, those are today's, because its usage is a share of today's
// disks. tried then has the values that differ.
func sidesInCaption(d *view.Document, solved view.Pairs) (inputs, tried view.Pairs) {
	inCaption := func(d *view.Document, solved view.Pairs) view.Pairs {
		cluster, rows := onScreen(d, solved)
		if len(rows) == 1 { // a caption has room for one topic
			return slices.Concat(rows[0], cluster)
		}
		return cluster
	}
	planned := inCaption(d, solved)
	if d.Baseline == nil {
		return planned, nil
	}
	today := inCaption(d.Baseline, nil)
	return today, slices.DeleteFunc(planned, func(p view.Pair) bool { return slices.Contains(today, p) })
}

func theme() string { return cmp.Or(ui.If(browser.IsDark(), "dark"), "light") }

// caption returns the paragraphs that let a picture stand alone.
func (c *content) caption(of ui.Picture, version string) []string {
	caption := []string{cmp.Or(of.Answer, c.leading.Headline.String())}
	if of.Answer == "" && c.leading.HasReading && len(c.leading.Causes) > 0 { // it has the conditions that the headline lacks
		caption = append(caption, c.leading.Causes[0].String())
	}
	caption = append(caption, of.Note)
	var assumed view.Pairs
	for _, a := range c.result.Assumptions {
		assumed = append(assumed, view.Pair{Key: a.Key, Value: a.Value})
	}
	list := func(format string, pairs view.Pairs) {
		var texts []string
		for _, p := range pairs {
			texts = append(texts, p.Key+"="+p.Value)
		}
		if texts != nil {
			caption = append(caption, fmt.Sprintf(format, strings.Join(texts, ", ")))
		}
	}
	list("Inputs: %s", c.inputs)
	list("Try: %s", c.tried)
	list("Assumed: %s", assumed)
	return append(caption, fmt.Sprintf("Simulated by Partsize for Apache Kafka %s.", version))
}
