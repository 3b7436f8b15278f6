package partition

import (
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// This file hands the charts on screen to the Export menu.

// historyChart returns the chart below the row, if there is one.
func (v *View) historyChart(log *view.Log) []ui.Picture {
	if log == nil || !v.player.hasRow() || log.Window.From >= log.Window.To {
		return nil
	}
	chart := log.History
	chart.Plot += log.ChangeMark
	chart.Wide = true // the style sheet gives its labels that room
	return []ui.Picture{{Title: log.Title, Chart: chart, Note: log.Note, Rows: new(v.player.logRequest())}}
}

// instanceCharts returns the charts of [instance].
func instanceCharts(p *ui.Page, log *view.Log) []ui.Picture {
	switch {
	case log == nil || log.Instance == nil:
		return nil
	case triesInstance(p, log):
		return []ui.Picture{{Title: "Disk usage of the instance: Today", Chart: *log.Instance}, {Title: "Disk usage of the instance: Try", Chart: *log.Try.Instance}}
	}
	return []ui.Picture{{Title: "Disk usage of the instance", Chart: *log.Instance}}
}

// metadataCharts returns the lifetimes on screen, which may be nil, and today's charts in the details.
func metadataCharts(p *ui.Page, lives *lifetimes) (charts []ui.Picture) {
	add := func(title string, chart view.Chart, m *view.Metadata) {
		if chart.Height > 0 {
			charts = append(charts, ui.Picture{Title: title, Chart: chart, Answer: m.Brief.Headline.String()})
		}
	}
	if lives != nil && lives.isTried {
		add("Metadata retention: Try", lives.check.Data.Lifetimes, lives.check.Data)
	}
	today := p.Store.Shown(view.MetadataPanel).Data
	switch {
	case today == nil:
	case p.Store.Partition.ValidTry() != "":
		add("Metadata retention: Today", today.Lifetimes, today)
		add("Orphaned data by restart time: Today", today.Curve, today)
	default:
		add("Metadata retention", today.Lifetimes, today)
		add("Orphaned data by restart time", today.Curve, today)
	}
	return charts
}
