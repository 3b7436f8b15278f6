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
	pictures     []picture
	dataNote     string // what the CSV holds; "" if there is none
	lacksData    bool   // there is neither a CSV nor a JSON
	data, config view.Panel[view.Export]

	link     store.SharedLink
	result   *view.Result
	inputs   view.Pairs // for the caption of a picture
	markdown string     // the report, once the open menu has it

	scan *view.ScanExport // the report and the card of a running cluster; nil in other views
}

type picture struct {
	title  string
	chart  view.Chart // empty if the worker draws it on request
	answer string     // replaces the view's headline in the caption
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

// collect returns the content of the view that was just rendered. result may be nil.
func collect(p *ui.Page, result *view.Result) *content {
	shared := p.Store.SharedLink()
	state := shared.With(link.At, "")
	c := &content{
		request: view.Request{Settings: p.Store.Valid, Options: state.Options.With(link.Try, p.Store.ValidTry())}, formats: configFormats, dataNote: "one partition",
		link: shared, result: result, inputs: state.Entered(), stale: result == nil || shared.IsPending(), data: view.DataPanel, config: view.ConfigPanel,
	}
	switch p.Store.ViewName() {
	case view.RunningView:
		c.addRunning(p)
		return c
	case link.SizingView, link.ServiceView, link.ClusterView:
		c.addPlan(p)
	default:
		switch overruled := c.overruled(p); {
		case overruled != nil: // the screen withholds the simulation of the partition too
			c.addPicture("Disk usage of the instance", overruled.Instance)
			c.lacksData = true
		case p.Store.IsTiered() || p.Store.ViewName() == link.TieredView:
			c.addTiered(p, state.Options)
		default:
			c.addPartition(p)
		}
		shown(c, p, view.LogPanel)
	}
	if shown(c, p, view.BriefPanel); !p.Store.IsValid() || p.Store.ShowsOneTopic() && len(p.Store.Tried()) > 0 && p.Store.ValidTry() == "" {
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

// needed is like [shown], but requests a panel that is in a closed fold.
func needed[T any](c *content, p *ui.Page, panel view.Panel[T], r view.Request) *T {
	if onScreen := p.Store.Shown(panel); onScreen.Data == nil && !onScreen.Stale {
		p.Store.Use(panel, r)
	}
	return shown(c, p, panel)
}

func (c *content) addPicture(title string, chart view.Chart) {
	if chart.Height > 0 {
		c.pictures = append(c.pictures, picture{title: title, chart: chart})
	}
}

// join joins the texts that are not empty.
func join(texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), ", ")
}

func (c *content) addTimeline(title string, t *view.Timeline, s *view.Segments) {
	c.addPicture(title, t.Detail)
	c.addPicture("Whole simulation", t.Overview)
	switch {
	case s.Chart.Height == 0:
	case s.Axis.Height == 0: // the segments share the axis of the chart above them
		c.addPicture("Segments", view.Stack(t.Detail, s.Chart))
	default:
		c.addPicture("Segments", view.Stack(s.Chart, s.Axis))
	}
}

// overruled returns the disk of a service that deletes segments before the simulation of the partition does, or nil.
func (c *content) overruled(p *ui.Page) *view.Overruled {
	if !view.InstanceOf(c.request.Options).Service.Cleans {
		return nil
	}
	return needed(c, p, view.AnswerPanel, p.Store.Request(link.Baseline)).Overruled
}

func (c *content) addPartition(p *ui.Page) {
	shown(c, p, view.AnswerPanel)
	r := p.Store.RangeRequest(append([]string{link.Baseline}, link.ServiceKeys...)...)
	c.addTimeline("Disk usage per partition", needed(c, p, view.ChartPanel, r), needed(c, p, view.SegmentsPanel, r))
}

func (c *content) addTiered(p *ui.Page, options view.Pairs) {
	lanes, m := &view.Lanes{}, shown(c, p, view.MetadataPanel)
	if r := p.Store.RangeRequest(); needed(c, p, view.TieredPanel, p.Store.Request()).Disabled == nil && !c.stale {
		r.Orphans = m.Orphans
		lanes = needed(c, p, view.LanesPanel, r)
	}
	c.addTimeline("Local and remote usage", &lanes.Timeline, &lanes.Segments)
	first := len(c.pictures)
	c.addPicture("Metadata retention", m.Lifetimes)
	c.addPicture("Orphaned data by restart time", m.Curve)
	for i := first; i < len(c.pictures); i++ {
		c.pictures[i].answer = m.Brief.Headline.String()
	}
	c.inputs = append(c.inputs, options.Only(link.MoreTopics, link.TieredTopics)...)
}

func (c *content) addPlan(p *ui.Page) {
	answer := p.Store.ShownPlan()
	plan := answer.Data
	c.request, c.stale = p.Store.PlanRequest(), c.stale || answer.Stale
	if plan.Incomplete || c.result == nil && !p.Store.Busy() {
		c.blocked = "Complete the input first. There is no answer to export."
	}
	c.data, c.config = view.PlanExportPanel, view.PlanExportPanel
	c.dataNote = map[string]string{link.SizingView: "fullest broker", link.ClusterView: "every log directory"}[p.Store.ViewName()]
	if p.Store.ViewName() == link.ServiceView && len(plan.Cases) > 0 && view.HasBrokerDisks(p.Store.Plan.Cluster) {
		c.dataNote = "every log directory"
	}
	cluster, rows := onScreen(p.Store.Plan, plan.Solved)
	if c.inputs = cluster; len(rows) == 1 { // a picture's caption has room for one topic
		c.inputs = slices.Concat(rows[0], cluster)
	}
	c.addCurve(plan)
	if plan.Usage != nil {
		c.addPicture(plan.Usage.Title, plan.Usage.Chart)
	}
	if len(p.Store.Plan.Topics) > 1 { // the brokers' defaults cannot hold the settings of several topics
		c.formats = slices.DeleteFunc(slices.Clone(c.formats), func(f view.Choice) bool { return f.Value == view.ExportProperties })
	}
	if p.Store.Plan.Baseline != nil && view.TopicsOf(p.Store.Plan) == nil && view.TopicsOf(p.Store.Plan.Baseline) == nil { // a file must name its topics
		c.formats = slices.DeleteFunc(slices.Clone(c.formats), func(f view.Choice) bool { return f.Value != view.ExportCommand })
	}
	if p.Store.ShowsFiles() && placesReplicas(p) {
		c.formats = slices.Concat(stepFormats, c.formats)
	} else if p.Store.ViewName() == link.ClusterView {
		c.formats = slices.Concat(c.formats, moveFormats)
	}
}

// addCurve adds the fullest disk of a plan over time, if its sizes are known.
func (c *content) addCurve(plan *view.Plan) {
	const title = "The fullest disk over time"
	switch course := plan.Course; {
	case course != nil && course.Scanned != nil:
		c.addPicture(title, *course.Scanned)
	case course != nil:
		c.addPicture(title, course.Charts[len(course.Charts)-1])
	case len(plan.Cases) > 0 && plan.Cases[0].Figure != "" && view.HasBrokerDisks(c.request.Plan.Cluster):
		c.pictures = append(c.pictures, picture{title: title})
	}
}

func (c *content) addRunning(p *ui.Page) {
	c.formats, c.inputs, c.scan, c.request = nil, p.Store.Running.Settings, &view.ScanExport{}, p.Store.FreeRequest(view.Pair{Key: link.Theme, Value: theme()}, reportDay())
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
			c.pictures[0].answer = fmt.Sprintf("%s. %s", running.Data.Headline, view.DeletesRecords)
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

func theme() string { return cmp.Or(ui.If(browser.IsDark(), "dark"), "light") }

// caption returns the paragraphs that let a picture stand alone.
func (c *content) caption(of picture, version string) []string {
	var inputs, assumed []string
	for _, p := range c.inputs {
		inputs = append(inputs, p.Key+"="+p.Value)
	}
	for _, a := range c.result.Assumptions {
		assumed = append(assumed, a.Key+"="+a.Value)
	}
	caption := []string{cmp.Or(of.answer, c.result.Headline.String())}
	if of.answer == "" && c.result.HasReading && len(c.result.Causes) > 0 { // it has the conditions that the headline lacks
		caption = append(caption, c.result.Causes[0].String())
	}
	if inputs != nil {
		caption = append(caption, fmt.Sprintf("Inputs: %s", join(inputs...)))
	}
	if assumed != nil {
		caption = append(caption, fmt.Sprintf("Assumed: %s", join(assumed...)))
	}
	return append(caption, fmt.Sprintf("Simulated by Partsize for Apache Kafka %s.", version))
}
