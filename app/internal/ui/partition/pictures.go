package partition

import (
	"slices"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/ui/tiered"
	"github.com/partsize/partsize/app/internal/view"
)

// This file chooses the pictures of the tab. A figure that explains the headline precedes the log.

// pictures draws the log with the disk of an instance, or with the lifetimes, which may be nil. It also returns the charts among them.
func (v *View) pictures(p *ui.Page, log store.Result[view.Log], lives *lifetimes, offers any) (drawn any, charts []ui.Picture) {
	charts = slices.Concat(instanceCharts(p, log.Data), metadataCharts(p, lives))
	withLog := slices.Concat(v.historyChart(log.Data), charts)
	if log.Data != nil && log.Data.Instance != nil && !v.player.hasRow() {
		return []any{instance(p, log, offers), nil}, charts
	}
	if lives == nil {
		return []any{instance(p, log, nil), v.figure(p, log, offers)}, withLog
	}
	if p.Store.Partition.Settings.IsSetByName("restart.all") && view.HasVolume(p.Store.Partition.Valid) { // as in a card, the question is what that restart orphans
		return []any{nil, v.figure(p, log, offers), lives.draw(p)}, withLog
	}
	// The lifetimes need no throughput, so an illustration appears only to show a change or a chosen moment.
	tab := p.Store.Partition
	hasMoment := tab.ValidTry() != "" || tab.Cursor != view.AutoCursor || tab.Settings.IsSetByName("steps") || tab.Settings.IsSetByName("restart.all")
	if log.Data != nil && log.Data.Illustration && !hasMoment {
		return []any{lives.draw(p), v.withoutLog(p, "Enter a write throughput to see the segments and their sizes.", offers)}, charts
	}
	return []any{lives.draw(p), v.figure(p, log, offers)}, withLog
}

// lifetimes is the check of the metadata whose chart is shown.
type lifetimes struct {
	check   store.Result[view.Metadata]
	isTried bool
}

// lifetimesOf chooses the chart of how long remote data and its metadata are kept. It returns nil unless that was asked, or is a risk.
func lifetimesOf(p *ui.Page) *lifetimes {
	if !p.Store.Partition.IsTiered() {
		return nil
	}
	check, isTried := tiered.Metadata(p), false
	if p.Store.Partition.ValidTry() != "" && check.Data != nil {
		// As in the headline, a fix does not replace today's risk.
		tried := triedMetadata(p)
		if m := tried.Data; m != nil && m.Lifetimes.Height > 0 && (m.Brief.Level == view.Error || check.Data.Brief.Level != view.Error) {
			check, isTried = tried, true
		}
	}
	m := check.Data
	if m == nil || m.Lifetimes.Height == 0 || m.Brief.Level != view.Error && !p.Store.Partition.Settings.IsSetByName(view.MetadataRetention) {
		return nil
	}
	return &lifetimes{check, isTried}
}

func (l *lifetimes) draw(p *ui.Page) ui.Node {
	side := ui.El("b.pill.today", "Today")
	if l.isTried {
		side = ui.El("b.pill", "Try")
	}
	return ui.El("figure.log#lifetimes", ui.Attrs{"class", ui.If(l.check.Stale || !p.Store.Partition.IsValid(), "outdated-part")},
		ui.El("div.lane-head", ui.El("p", side, "One segment, in the worst case")), ui.Chart(l.check.Data.Lifetimes))
}

// instance draws the disk of a service that deletes by disk usage, or returns nil. offers is nil if a log follows, which has them.
func instance(p *ui.Page, result store.Result[view.Log], offers any) any {
	log := result.Data
	if log == nil || log.Instance == nil {
		return nil
	}
	var tried, loss any
	if triesInstance(p, log) {
		tried = ui.El("div#instance-try", ui.Chart(*log.Try.Instance))
		loss = caution(log.Try)
	}
	return ui.El("figure.log#instance", ui.Attrs{"class", ui.If(result.Stale || !p.Store.Partition.IsValid(), "outdated-part")},
		ui.El("div.lane-head", ui.El("p", ui.El("b.pill.today", "Today"), "Disk usage of the instance")),
		ui.El("div#instance-today", ui.Chart(*log.Instance)),
		ui.When(tried != nil || offers != nil,
			ui.El("div.lane-head.tried", ui.El("p", ui.Attrs{"id", ui.If(offers != nil, "offers")}, ui.El("b.pill", "Try"), offers), loss)),
		tried)
}

func triesInstance(p *ui.Page, log *view.Log) bool {
	return log.Try != nil && log.Try.Instance != nil && p.Store.Partition.ValidTry() != ""
}
