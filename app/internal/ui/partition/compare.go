package partition

import (
	"cmp"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// An embed still shows the baseline of its link. The page opens such a link as Today and Try.

const actSwap = "swap"

// comparison draws the settings that differ from the baseline, if there is one.
func comparison(p *ui.Page, a *view.Answer) any {
	if p.Store.Partition.Options.Get(link.Baseline) == "" {
		return nil
	}
	side := func(class, label string, settings view.Pairs) ui.Node {
		return ui.El("p", ui.Shape("svg.ln", ui.Attrs{"aria-hidden", "true"}, ui.Shape("line."+class, ui.Attrs{"x2", "22", "y1", "6", "y2", "6"})), label,
			ui.Each(settings, func(s view.Pair) ui.Node { return ui.El("code", s.Key+"="+view.Clip(s.Value)) }))
	}
	return ui.El("div.compare#compare", side("l-base", "Baseline", a.Before), side("l-now", "Current", a.After),
		ui.El("p", ui.Button(".bare#swap", view.Action{Label: "Swap", Act: actSwap}),
			ui.Button(".bare#unpin", view.Action{Label: "Unpin", Act: view.ActSet, Key: link.Baseline}, "aria-label", "Unpin the baseline")))
}

func handleSwap(p *ui.Page, e ui.Event) bool {
	if e.Act == actSwap {
		baseline, _ := link.Parse(p.Store.Partition.Options.Get(link.Baseline))
		current := cmp.Or(link.Encode(p.Store.Partition.Valid), view.DefaultLink) // an empty option would be no baseline
		p.Store.Partition.Replace(link.State{Settings: baseline.Settings, Options: p.Store.Partition.Options.With(link.Baseline, current)})
	}
	return e.Act == actSwap
}
