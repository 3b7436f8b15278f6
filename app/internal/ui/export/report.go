package export

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

const (
	notReady = "The report is not ready yet."
	invented = "The example's cluster is invented."
)

func reportDay() view.Pair {
	return view.Pair{Key: view.ReportDay, Value: time.Now().Format(time.DateOnly)}
}

// Report returns the view that was just rendered as Markdown, and as a card if it is a running cluster. If there is no
// current result, blocked says why.
func Report(p *ui.Page, result *view.Result) (report string, card *view.Card, blocked string) {
	c := collect(p, ui.Layout{Result: result})
	if report, blocked = c.report(p); blocked == "" && c.scan != nil {
		card = &c.scan.Card
	}
	return report, card, blocked
}

// report returns the view as Markdown, or says why it cannot. Call it while rendering: a browser allows copying only during a click, so the
// text must be there before.
func (c *content) report(p *ui.Page) (text, blocked string) {
	switch {
	case c.blocked != "":
		return "", c.blocked
	case c.scan != nil:
		return c.scan.Text, ""
	}
	switch report := p.Store.Use(view.ReportPanel, c.reportRequest(p)); {
	case report.Data == nil || report.Stale:
		return "", notReady
	case report.Data.Incomplete:
		return "", invalidInput
	default:
		return report.Data.Text, ""
	}
}

// reportRequest asks for the answer on screen, with a link only if that opens it.
func (c *content) reportRequest(p *ui.Page) view.Request {
	r := c.request
	if !p.Store.ShowsPlan() {
		lead := []string{c.result.Headline.String()}
		for _, cause := range c.result.Causes {
			lead = append(lead, cause.String())
		}
		r = p.Store.Handover.WithScannedSize(p.Store.Partition.Request(slices.Concat([]string{link.Try, link.TieredTopics, view.RunningTopic}, view.AskedKeys)...))
		r.Options = r.Options.With(view.ReportLead, strings.Join(lead, "\n")).With(view.ReportLeader, string(c.result.Leader))
		r = p.Store.Handover.WithScannedLog(r)
	}
	switch plan := p.TroubleOfPlan(); {
	case plan != nil:
		r.Options = r.Options.With(view.ReportWarning, strings.TrimSpace(fmt.Sprintf("The whole plan: %s. %s", plan.Headline, p.ScopeOfLog())))
	case p.Store.ShowsPlan() && p.Store.Handover.PlanIsOfExample(), p.Store.Partition.ShowsScannedTopic() && p.Store.Running.Example:
		r.Options = r.Options.With(view.ReportWarning, invented)
	case p.Store.ShowsPlan() && len(p.Store.Plan.ExampleFields()) > 0:
		r.Options = r.Options.With(view.ReportWarning, cmp.Or(p.Store.Plan.ExampleFigures(), "Some values are still those of the example.")+" "+invented)
	}
	r.Options = append(slices.Clip(r.Options), reportDay())
	switch {
	case p.Store.Partition.ShowsScannedTopic(), p.Store.Handover.ShowsScannedLog():
		r.Options = r.Options.With(view.ReportNoLink, "a link cannot hold a scan")
	case c.link.NoLink != "":
		r.Options = r.Options.With(view.ReportNoLink, c.link.NoLink)
	default:
		r.Options = r.Options.With(view.ReportLink, browser.SiteURL()+"#"+c.link.Fragment)
	}
	return r
}
