package card

import (
	"errors"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/internal/output/format"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
)

func (b *builder) sizing() error {
	if b.options.Get(link.Service) == "" {
		b.options = b.options.Without(link.InstanceKeys...)
	}
	b.options = b.options.Without(link.ServiceTopics)
	b.shownOptions = b.options.Without(link.Unknown, link.SolveFor, link.MoreTopics, "spread")
	example := false
	if b.files == nil {
		if _, err := b.scenario(); err != nil {
			return err
		}
		b.otherTopics(len(link.FurtherTopics(b.options)))
		_, example = answer.SizeOfLink(b.settings, b.options)
	}
	a, err := answer.Ask(b.ctx, b.load(), answer.Size{For: sizing.Target(b.options.Get(link.SolveFor))})
	// The topic's settings are valid, so its only problem can be that the example never stops growing.
	invalid, _ := errors.AsType[*answer.Invalid](err)
	if example && (invalid == nil || !slices.ContainsFunc(invalid.Problems, func(p answer.Problem) bool { return p.Topic == "" })) {
		return b.sizePerThroughput()
	}
	if err != nil {
		return err
	}
	r := a.Detail.(*sizing.Result)
	// The page keeps all three values, but the one that is solved for is not an input.
	b.unused = map[sizing.Target]string{sizing.Disk: "disk", sizing.Brokers: "brokers", sizing.Retention: "retention.ms", "retention.bytes": "retention.bytes"}[r.SolvedFor]
	if r.SolvedFor == sizing.Retention && !link.Input(b.settings).HasThroughput() { // it explains the measured size
		b.unused = ""
	}
	b.top(a)
	b.sizingResult(r, a.Plan())
	return nil
}

// percentOf returns the usage of a case, rounded as in the answer. plan may be nil.
func percentOf(c sizing.Case, plan *answer.Plan) string {
	if plan == nil {
		return format.Percent(c.UsagePermille)
	}
	return plan.Cases[slices.IndexFunc(plan.Cases, func(p answer.PlanCase) bool { return p.Kind == c.Kind })].Percent
}

func (b *builder) sizingResult(r *sizing.Result, plan *answer.Plan) {
	b.Warnings, b.assumed = r.Warnings, append(b.assumed, r.Assumed...)
	if r.MaxUsagePermille == 0 || r.LimitBytes == 0 {
		return
	}
	disk := r.LimitBytes / calc.Bytes(r.MaxUsagePermille) * 1000 // of the closest attempt, if nothing fits
	if r.DiskBytes != nil {
		disk = *r.DiskBytes
	}
	cases := slices.DeleteFunc(append([]sizing.Case{r.Normal}, r.Failures...), func(c sizing.Case) bool { return c.Bytes == nil })
	scale := disk
	for _, c := range cases {
		scale = max(scale, *c.Bytes)
	}
	var limitLegend, whatIfLegend []chart.LegendItem
	for _, c := range cases {
		within := min(*c.Bytes, r.LimitBytes)
		g := chart.Gauge{Label: c.Title, Parts: []calc.Bytes{within, *c.Bytes - within}, Light: !c.Limiting, Capacity: disk, Limit: r.LimitBytes, Scale: scale}
		// A case that the question does not ask to survive is no failure of the answer, so it is dotted and not red.
		whatIf := r.Fits && !c.WithinLimit && c.Kind != r.Normal.Kind
		if whatIf {
			g.Moved = min(*c.Bytes, *r.Normal.Bytes)
			g.Parts, g.Limit = []calc.Bytes{g.Moved, *c.Bytes - g.Moved}, 0
		}
		bar := chart.Bar(g)
		b.Rows = append(b.Rows, chart.Row{Label: c.Title, Value: r.Size(*c.Bytes) + " · " + percentOf(c, plan), Emphasized: c.Limiting, Bar: bar})
		if whatIf && len(bar.Legend) > 0 {
			whatIfLegend = []chart.LegendItem{{Swatch: bar.Legend[0].Swatch, Label: "What-if case, not sized for"}}
		} else if len(bar.Legend) > len(limitLegend) {
			limitLegend = bar.Legend
		}
	}
	b.Legend = slices.Concat(whatIfLegend, limitLegend)
	if len(b.Legend) > 0 {
		b.Legend[len(b.Legend)-1].Label = fmt.Sprintf("Limit: %s", r.Size(r.LimitBytes))
		b.Legend = append(b.Legend, chart.LegendItem{Label: "Each bar is the disk of the fullest broker."})
	}
}
