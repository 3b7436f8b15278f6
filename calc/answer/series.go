package answer

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// aboutSeries returns the entries that say how a series from a file was read and continued. A first screen shows only what may
// change the figures greatly.
func aboutSeries(s *scenario.Scenario) (entries []brief.Entry) {
	var w brief.Words
	d := s.WithSeries()
	if d == nil {
		return nil
	}
	if slices.ContainsFunc(cluster.Assumed(d), isScopeAssumption) {
		entries = append(entries, brief.Entry{Rank: brief.Doubt, Covers: []string{cluster.SeriesScopeFlag}, Says: brief.Text(w.Sentences(
			w.Say("the series is read as the throughput of each partition"),
			w.Say("if it measures the whole topic, as BytesInPerSec does, add --series-scope topic"),
		))})
	}
	end := cluster.EndOfSeries(d)
	continuation := brief.Entry{Rank: brief.Detail, Says: brief.Text(textfmt.Capital(end.Text()) + ".")}
	if end.HasRisen || end.Repeats == 0 {
		continuation.Rank = brief.Doubt
	}
	return append(entries, continuation)
}

func isScopeAssumption(a core.Assumption) bool { return a.Key == cluster.SeriesScopeFlag }
