package report

import (
	"fmt"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file explains a measured size: which throughput it implies, whether it is normal, and what it consists of.

// withCopies converts the size of one copy of a topic to that of all its replicas, and formats it.
func withCopies(a *core.Answer, s *measured.Size, b units.Bytes) string {
	return sizeText(a, Times(b, s.Replicas))
}

// startsEmpty reports whether the simulation does not start from the measured size.
func startsEmpty(a *core.Answer) bool {
	start := a.Timeline.At(min(units.Second, a.Timeline.Until()))
	return start.Usage().Log < outcome.Placed(a).Measured.Bytes/units.Bytes(2*a.Scenario.Partitions())
}

// writeMeasuredToday writes today's usage if it is above the simulated peak, because the simulation has started empty.
func writeMeasuredToday(l layout.Writer, a *core.Answer) {
	dir, simulated := outcome.Today(a), outcome.Placed(a).Dir.Scaled
	if outcome.IsExample(a) || dir.Scaled <= simulated+simulated/50 {
		return
	}
	w := brief.Words{Units: outcome.SizesOf(a).Units}
	l.Paragraph(w.Sentences(w.Say("with the measured size, the fullest %s needs %s until Kafka has deleted the older data",
		diskNoun(a), brief.Amount{Bytes: dir.Peak, Size: dir.Size})))
}

// agesOf returns the ages of the oldest record. The simulation counts the age of measured data from its own start, so with
// such data only the maximum holds.
func agesOf(a *core.Answer) sim.Ages {
	ages := a.Timeline.Ages()
	if s := outcome.Placed(a).Measured; s != nil && s.Bytes > 0 && !startsEmpty(a) {
		for _, r := range []*sim.Range[units.Millis]{&ages.Readable, &ages.OnDisk, &ages.AtDeletion, &ages.AtRemoval} {
			if !r.Empty() {
				r.Low = 0
			}
		}
	}
	return ages
}

// writeMeasuredParts writes what a measured size consists of.
func writeMeasuredParts(l layout.Writer, a *core.Answer) {
	s := outcome.Placed(a).Measured
	if s == nil || s.Retained < 0 {
		return
	}
	facts := layout.Facts(fmt.Sprintf("Measured size with all replicas: %s", withCopies(a, s, s.Bytes)))
	facts.Add("Within retention", withCopies(a, s, s.Retained))
	if past := s.Bytes - s.Retained; past > 0 && outcome.ExpectedSize(s) == 0 && s.MaxAge == 0 {
		facts.Add("Past retention", withCopies(a, s, past)+", in segments that Kafka deletes only as a whole")
	} else if past > 0 {
		facts.Add("Past retention", withCopies(a, s, past)+", if these settings are right")
	}
	facts.Add("Indexes", "about "+withCopies(a, s, s.Indexes)+"; du counts them, and Kafka's tools do not")
	if s.Most > 0 {
		facts.Add("Steady state", withCopies(a, s, s.Least)+" to "+withCopies(a, s, s.Most))
	}
	if s.Agreement == measured.Agrees {
		facts.Note = textfmt.Sentences(facts.Note, "The measured size agrees with the throughput.")
	}
	if s.Bytes > 0 && FullDisk(a) != "" && startsEmpty(a) {
		facts.Note = textfmt.Sentences(facts.Note, "The time to a full disk counts from an empty log.")
	}
	l.Table(facts)
}

type jsonMeasured struct {
	Bytes     units.Bytes         `json:"bytes"`
	Retained  *units.Bytes        `json:"within_retention_bytes,omitempty"`
	Past      *units.Bytes        `json:"past_retention_bytes,omitempty"`
	Indexes   units.Bytes         `json:"index_bytes"`
	Least     *units.Bytes        `json:"steady_low_bytes,omitempty"`
	Most      *units.Bytes        `json:"steady_high_bytes,omitempty"`
	Agreement *measured.Agreement `json:"agreement,omitempty"`
}

func measuredOf(a *core.Answer) *jsonMeasured {
	s := outcome.Placed(a).Measured
	if s == nil {
		return nil
	}
	out := &jsonMeasured{Bytes: s.AllReplicas(), Indexes: Times(s.Indexes, s.Replicas)}
	if s.Retained >= 0 {
		out.Retained, out.Past = new(Times(s.Retained, s.Replicas)), new(Times(s.Bytes-s.Retained, s.Replicas))
	}
	if s.Most > 0 {
		out.Least, out.Most = new(Times(s.Least, s.Replicas)), new(Times(s.Most, s.Replicas))
	}
	if s.Agreement != "" {
		out.Agreement = &s.Agreement
	}
	return out
}
