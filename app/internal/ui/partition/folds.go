package partition

import (
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/ui/tiered"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// The folds below the picture. The third one is in the form.
const (
	findingsFold = "all-findings"
	detailFold   = "detail"
)

// folds draws the findings, which start with more, and the details. log is nil in an embed that has a chart in its place.
func (v *View) folds(p *ui.Page, a *view.Answer, log *view.Log, more any) ui.Node {
	isTiered := p.Store.Partition.IsTiered() || p.Store.ViewName() == link.TieredView
	p.OpenWhen(detailFold, p.Store.Text(link.Record) != "" || isTiered && !p.Store.Partition.IsTiered())
	return ui.El("div.folds",
		p.Fold(findingsFold, "Findings and assumptions", "With their sources", func() any { return []any{more, findings(p), assumptions(p, a, log)} }),
		p.Fold(detailFold, "Partition in detail", "How the peak adds up, and the files at the cursor", func() any {
			var remote any
			if isTiered && log != nil {
				remote = tiered.Detail(p)
			}
			return []any{remote, v.detail(p, a, log)}
		}))
}

func findings(p *ui.Page) ui.Node {
	found := p.Store.Use(view.FixesPanel, p.Store.Partition.Request())
	if found.Stale {
		return ui.Working()
	}
	if len(*found.Data) == 0 {
		return ui.El("p.small", "No findings for these settings.")
	}
	return ui.El("ul.finds", ui.Attrs{"data-focus-after", "answer"}, ui.Each(*found.Data, ui.Finding))
}

func assumptions(p *ui.Page, a *view.Answer, log *view.Log) any {
	var items []ui.Node
	for _, assumed := range a.Assumptions {
		if assumed.Key != store.PerPartition { // the picture names the throughput of an illustration
			items = append(items, ui.El("li", p.SettingLink(view.Pair{Key: assumed.Key, Value: view.Clip(assumed.Value)}), " ", assumed.Why))
		}
	}
	return ui.When(items != nil && log != nil, ui.El("div.sub#assumptions", ui.El("h3", "Assumed"), ui.El("ul.lines", items)))
}

func (v *View) detail(p *ui.Page, a *view.Answer, log *view.Log) []any {
	if a.Overruled != nil {
		return []any{nil, nil, ui.El("p.small", a.Overruled.Note)}
	}
	cursor := p.Store.Partition.CursorRequest()
	if log != nil {
		cursor = v.player.request()
		cursor.OfLog, cursor.Stage, cursor.Range = true, view.Stage{}, view.TimeRange{Preset: view.RangeCustom, Window: log.Window}
		cursor.Cursor, cursor.Options = v.player.rested, cursor.Options.With(link.Record, p.Store.Text(link.Record))
	}
	var record, peak, files any
	if log == nil || log.Traced {
		record, files = v.explanation(p, cursor), v.moment(p, cursor)
	}
	if log == nil || log.Today != nil {
		peak = ui.El("div.sub#receipt", ui.El("h3", ui.ExampleTitle("Breakdown of the peak", a.Example)), breakdown(p, view.PeakBreakdown))
	}
	return []any{record, ui.El("div.pair", peak, files), ui.When(record == nil && peak == nil, ui.El("p.small", "Details need a throughput, and settings that explain the log."))}
}
