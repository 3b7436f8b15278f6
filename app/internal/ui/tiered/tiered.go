// Package tiered is the Tiered view: local and remote usage, outages of remote storage, and the
// check that the remote log metadata outlives the segments that it describes.
package tiered

import (
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// View is the Tiered view.
type View struct {
	outages outageEditor
}

func answerRequest(p *ui.Page) view.Request {
	r := p.Store.Partition.Request()
	_, selected := p.Store.Partition.Outages()
	r.Index = int64(selected)
	return r
}

// Metadata returns the check of the metadata topic.
func Metadata(p *ui.Page) store.Result[view.Metadata] {
	return p.Store.Use(view.MetadataPanel, p.Store.Partition.Request(link.MoreTopics, link.TieredTopics))
}

// Render draws the view as the parts summary, inputs and details of an embedded page.
func (v *View) Render(p *ui.Page) ui.Layout {
	answer := p.Store.Use(view.TieredPanel, answerRequest(p))
	if answer.Data == nil {
		return ui.Layout{Top: []any{p.Result(nil, true), ui.El("div.to-come")}, Form: p.TrialForm()}
	}
	layout := ui.Layout{Form: p.TrialForm()}
	lanes, check := v.Part(p, link.PartLanes), Metadata(p)
	result, stale := p.TopicBrief(answer.Data.Result)
	outage := outageEffect(p, answer.Data)
	// The view asks two questions, and a risk to the remote segments must not hide below a disk that fits, nor share its headline.
	atRisk := answer.Data.Enabled && check.Data != nil && check.Data.Brief.Level == view.Error && YieldsToMetadata(p, &result.Brief)
	if atRisk {
		result.Brief = check.Data.Brief
	}
	if outage != nil {
		result.Causes = slices.Concat([]view.Words{outage}, result.Causes)
	}
	layout.Result, layout.Top = result, []any{p.Result(result, answer.Stale || stale || check.Stale)}
	layout.Rest = []any{lanes, metadataSection(p, !atRisk)}
	return layout
}

// YieldsToMetadata reports whether the brief of a topic has no failure of its own, beside that of the metadata check.
func YieldsToMetadata(p *ui.Page, b *view.Brief) bool {
	fillsDisk := slices.ContainsFunc(b.Bars, func(g view.Gauge) bool { return g.Level == view.Error })
	return b.Level != view.Error || !fillsDisk && p.Store.Text(link.Service) == ""
}

// outageEffect says what the selected outage does, or returns nil if there is none.
func outageEffect(p *ui.Page, answer *view.Tiered) view.Words {
	if answer.Outage != nil && answer.HasDisk {
		if disk := p.Store.Use(view.OutageDiskPanel, answerRequest(p)); !disk.Stale {
			return slices.Concat(answer.Outage, *disk.Data)
		}
	}
	return answer.Outage
}

// Detail draws what the Partition tab has about tiered storage: the effect of an outage, and the check of the metadata.
func Detail(p *ui.Page) []any {
	var outage view.Words
	var disabled any
	if answer := p.Store.Use(view.TieredPanel, answerRequest(p)).Data; answer != nil {
		outage = outageEffect(p, answer)
		if answer.Disabled != nil {
			disabled = ui.El("div#not-tiered", ui.Notice(*answer.Disabled))
		}
	}
	return []any{disabled, ui.When(outage != nil, ui.El("p.small#outage-effect", outage)), metadataSection(p, true)}
}

// Part draws one part of the view.
func (v *View) Part(p *ui.Page, name string) any {
	if name == link.PartMetadata {
		return metadataSection(p, true)
	}
	answer := p.Store.Use(view.TieredPanel, answerRequest(p)).Data
	if answer == nil {
		return ui.Working()
	}
	if n := answer.Disabled; n != nil {
		return ui.El("section.block#not-tiered", ui.El("h2", "Local and remote usage"), ui.El("p.lede", n.Text),
			ui.El("div.row", ui.Buttons(".solid", n.Actions[:min(len(n.Actions), 1)]), ui.Buttons("", n.Actions[min(len(n.Actions), 1):])))
	}

	chart, cursor := p.Store.Partition.RangeRequest(), p.Store.Partition.CursorRequest()
	chart.Range, cursor.Range = p.Store.Partition.Range, p.Store.Partition.Range // it has its own controls, also in an embed
	if check := Metadata(p); !check.Stale {
		chart.Orphans, cursor.Orphans = check.Data.Orphans, check.Data.Orphans
	}
	if p.Shows("lane-table") {
		chart.Index = 1
	}
	lanes := p.Store.Use(view.LanesPanel, chart)
	data := ui.TimelineData{Title: ui.ExampleTitle("Local and remote usage", answer.Example), Stale: lanes.Stale, Cursor: p.Store.Use(view.LanesCursorPanel, cursor).Data}
	if lanes.Data == nil {
		return p.Timeline.Render(data)
	}
	p.Store.Partition.Drawn, data.Timeline, data.Segments = &lanes.Data.Timeline, &lanes.Data.Timeline, &lanes.Data.Segments
	data.Controls, data.Overlay = v.outages.fields(p), v.outages.handles(p, lanes.Data)
	return ui.El("div.stack.tight#lanes", p.Timeline.Render(data),
		p.Disclosure("lane-table", "Chart as a table", func() any { return ui.Table(&lanes.Data.Table) }))
}

const restartSlider = "restart-at"

// metadataSection draws the check of the metadata. withBrief is false if the top of the view has that.
func metadataSection(p *ui.Page, withBrief bool) ui.Node {
	check := Metadata(p)
	m := check.Data
	var verdict, premise, body any = nil, nil, ui.Working()
	switch {
	case m == nil || check.Stale && len(m.Problems) > 0:
	case len(m.Problems) > 0:
		p.NoteProblems(m.Problems)
		body = ui.El("div.notice.bad#meta-problems", ui.El("div", ui.El("p", "The metadata cannot be checked:"),
			ui.El("ul.lines", ui.Each(m.Problems[:min(len(m.Problems), 30)], func(p view.Problem) ui.Node { return ui.El("li", p.Text) }))))
	default:
		body = metadataResult(p, m, check.Stale)
		verdict = ui.When(withBrief, []any{ui.Headline("#meta-verdict", &m.Brief), p.Advice("meta-findings", &m.Brief, check.Stale)})
		premise = ui.When(m.Premise != "", ui.El("p.small#meta-premise", ui.El("b", m.Premise)))
	}
	attributes := ui.Attrs{"tabindex", "-1", "class", ui.If(m != nil && check.Stale, "old")}
	if m != nil && !check.Stale {
		attributes = append(attributes, "data-verdict", m.Brief.Status)
	}
	return ui.El("section.block#meta", attributes, ui.El("h2", "Does the metadata outlive the data?"),
		ui.Progress(check.Progress), premise, verdict, body)
}

func metadataResult(p *ui.Page, m *view.Metadata, stale bool) ui.Node {
	field := func(key string) ui.Node {
		f := p.Store.Partition.Field(key)
		f.ID = "m-" + strings.TrimPrefix(f.ID, "f-") // the form has a field for the same key
		return ui.Field(f)
	}
	var tables any = ui.Tables(m.Tables)
	if p.Embed != nil { // stored iframes have no room for them
		tables = p.Disclosure("meta-tables", "Minimum retention and sizes", func() any { return ui.Tables(m.Tables) })
	}
	horizon := view.Window{To: m.Horizon}
	return ui.El("div.found", ui.Attrs{"class", ui.If(stale, "old")},
		ui.El("figure", ui.Chart(m.Lifetimes)),
		ui.El("div.pair",
			ui.El("div.sub", ui.Events(m.Steps), ui.El("div.card", field(view.MetadataRetention), field("remote.outage.tolerated"))),
			ui.El("div.sub", ui.El("h3", "If all brokers restart"), ui.El("p.small#restart", m.Restart),
				ui.When(m.Curve.Height > 0, ui.El("figure", ui.Chart(m.Curve), ui.El("div.scrub", ui.El("span"),
					ui.Slider(restartSlider, "Time of the restart", horizon, horizon.Step(), p.Store.Partition.Time("restart.all", m.RestartAt), view.Span(m.RestartAt))))),
				field("restart.all"), field("remote.price"))),
		ui.El("ul.finds", ui.Each(m.Findings[:min(len(m.Findings), 30)], ui.Finding)),
		ui.El("div#least", tables))
}

// Handle implements [ui.View].
func (v *View) Handle(p *ui.Page, e ui.Event) bool {
	if e.Act == ui.ActInput && e.Key == restartSlider {
		at, _ := strconv.ParseInt(e.Value, 10, 64)
		p.Store.Set("restart.all", view.Millis(at).Text())
		return true
	}
	return v.outages.handle(p, e)
}
