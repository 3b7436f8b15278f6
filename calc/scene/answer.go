package scene

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/report"
)

// answer adds the summary and the figures. They describe the whole cluster, whatever the scope.
func (v *view) answer(s *Scene) {
	s.Sentence = report.Words{{Text: v.Result.Sentence()}}
	first, sized := v.first(), slices.ContainsFunc(v.Dirs, func(d fleet.Dir) bool { return d.Size > 0 })
	lead := Figure{Label: "First log directory full", Value: "never", Caption: "within " + report.Span(v.Horizon)} //text:yes
	switch peakSpan, peak := v.Cluster.Peak(); {
	case v.lacksThroughput():
		if lead.Value, lead.Caption = v.notFull(), "a throughput is missing"; first >= 0 {
			lead.Value, lead.Caption = day(v.full(first)), fmt.Sprintf("broker %d, %s; at the latest", v.Dirs[first].Broker, v.Dirs[first].Path)
		}
		s.Figures = []Figure{lead}
		return
	case first >= 0:
		d := &v.Dirs[first]
		s.FullFrom, s.FullBy = v.full(first), d.Surely[len(fleet.Levels)-1]
		lead.Value, lead.Caption = day(v.full(first)), fmt.Sprintf("broker %d, %s; %s", d.Broker, d.Path, v.fullWindow(first))
	case !sized:
		number, unit, _ := strings.Cut(v.sizeText(peak), "\u00a0")
		lead = Figure{"Peak disk usage (cluster)", number, unit, clockOf(calc.Millis(peakSpan) * v.Span)}
	}
	s.Figures = append(s.Figures, lead)
	here, best := v.summaryOf(v.Policy), v.summaryOf(placement.LeastBytes)
	s.Figures = append(s.Figures,
		Figure{"Size imbalance", format.Factor(here.Bytes.Permille()), "× average",
			fmt.Sprintf("%s in the fullest log directory. Kafka balances by partition count, not by size.", v.sizeText(calc.Bytes(here.Bytes.Largest)))},
		Figure{"Throughput imbalance", format.Factor(here.Rate.Permille()), "× average",
			fmt.Sprintf("%s/s to the busiest log directory. Kafka does not balance by throughput.", v.sizeText(calc.Bytes(here.Rate.Largest)))})
	placed := Figure{"If placed by size", "never full", "", "if each new replica used the log directory with the least data"}
	if best.Full != calc.Never {
		placed.Value = day(best.Full)
	}
	if !sized {
		placed.Value, placed.Unit = format.Factor(best.Bytes.Permille()), "× average"
	}
	s.Figures = append(s.Figures, placed)
}

// lacksThroughput reports whether some topic has no throughput. Usage is then no forecast: it counts that topic at its
// size limit or measured size.
func (v *view) lacksThroughput() bool { return cluster.UnknownRatesIn(v.Result).Any() }

// notFull labels a log directory that does not fill up in the simulation.
func (v *view) notFull() string {
	if v.lacksThroughput() {
		return "unknown" //text:yes
	}
	return "never full"
}

// fullWindow formats the earliest and latest time at which a directory fills.
func (v *view) fullWindow(dir int) string {
	text := "at the earliest " + clockOf(v.full(dir))
	if surely := v.Dirs[dir].Surely[len(fleet.Levels)-1]; surely != calc.Never {
		text += ", at the latest " + clockOf(surely)
	}
	return text
}

// summaryOf returns the result for a placement policy.
func (v *view) summaryOf(p placement.Policy) fleet.Choice {
	for _, one := range v.Choices {
		if one.Policy == p {
			return one
		}
	}
	return fleet.Choice{Policy: p, Full: calc.Never}
}
