package report

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

// ChartCompared is like [ChartWith], with a baseline's total in [Plot.Baseline]. The size axes cover both answers. The
// baseline ends at its own horizon.
func ChartCompared(a *core.Answer, look *Look, baseline *core.Answer, baselineLook *Look, w Window, yield func() bool) (c Chart, ok bool) {
	c = chartOf(a, look, w)
	until := baseline.Timeline.Until()
	c.Overview = overview(a, columnTops(envelopeColumns(baseline.Timeline, Window{0, min(until, a.Timeline.Until())})))
	if w.From < until {
		if c.Detail.baseline, ok = totals(baseline, baselineLook, Window{w.From, min(w.To, until)}, yield); !ok {
			return c, false
		}
	}
	return c, c.Detail.detail(a, look, w, yield)
}

// totals returns the disk usage in a window, in as much detail as a plot can show.
func totals(a *core.Answer, look *Look, w Window, yield func() bool) (all []sample, ok bool) {
	if look.tooMany(w) {
		return columnTops(envelopeColumns(a.Timeline, w)), true
	}
	if !look.Approach(w.From, yield) {
		return nil, false
	}
	if all, _, ok = samples(look.At(w.From).Clone(), w, yield); len(all) > 2*columns {
		all = columnTops(joined(all, w))
	}
	return all, ok
}

// columnTops returns the maximum of each column as a stepped line.
func columnTops(cols []column) (all []sample) {
	for _, c := range cols {
		all = append(all, sample{at: c.from, log: c.high}, sample{at: c.to, log: c.high})
	}
	return all
}

// covering widens a range of sizes so that it includes the samples.
func covering(low, high units.Bytes, all []sample) (units.Bytes, units.Bytes) {
	for i := range all {
		low, high = min(low, all[i].total()), max(high, all[i].total())
	}
	return low, high
}

// totalLine returns the path of the samples' totals.
func totalLine(all []sample, w Window, s scale) string {
	points := make([]point, len(all))
	for i := range all {
		points[i] = point{px(min(w.percent(all[i].at), 100)), py(s.y(all[i].total()))}
	}
	return line(points)
}
