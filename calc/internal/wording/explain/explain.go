// Package explain has the words for the answers of package why. Each answer is a struct of figures. Its phrase is the headline,
// and its [Explanation] is the rest of the first screen.
package explain

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// Explainer is an answer that has more to say than its headline.
type Explainer interface {
	brief.Part
	Explain(brief.Words) Explanation
}

// Explanation is what follows a headline. It does not repeat it.
type Explanation struct {
	Figures    [][]string // a label, a figure and perhaps a remark
	Columns    bool       // the last column of Figures is a figure too
	Causes     []brief.Part
	Detail     brief.Part // no first screen shows it; may be nil
	Hypotheses []brief.Item
	Tells      string       // what a throughput would add, if there is none
	OrSize     bool         // a measured size would add that too
	Add        []brief.Step // other input that would tell more
	Next       []brief.Step
}

// TellsUsage is what a throughput adds to an answer that says nothing else about it.
const TellsUsage = "for the disk usage"

func about(t units.Millis) units.Millis { return format.Nearest(t) }

// rate is a throughput in the units of the answer.
type rate measured.PerDay

func (r rate) Phrase(w brief.Words) brief.Phrase {
	return w.Say("%s", measured.PerDay(r).Text(w.Units))
}

// cell writes a value for a table.
func cell(w brief.Words, value any) string { return w.Say("%s", value).String() }

// AfterSteps is an answer for the settings that scheduled changes end with.
type AfterSteps struct{ Fact brief.Part }

// Phrase returns the fact with its condition.
func (a AfterSteps) Phrase(w brief.Words) brief.Phrase {
	return w.Say("after the scheduled changes, %s", a.Fact)
}

// DependsOn is a lower bound, and the input that could raise it.
type DependsOn struct {
	Fact    brief.Part
	Missing string // as in a gap; "" for the shortest words
}

// Phrase returns words such as "the disk needs at least 40 %; the rest depends on the throughput of audit".
func (d DependsOn) Phrase(w brief.Words) brief.Phrase {
	if d.Missing == "" {
		return w.Say("%s; the rest depends on missing input", d.Fact)
	}
	return w.Say("%s; the rest depends on %s", d.Fact, d.Missing)
}

// Abridged leaves out the name of the input, which has its own line.
func (d DependsOn) Abridged() brief.Part {
	if d.Missing == "" {
		return nil
	}
	return DependsOn{Fact: d.Fact}
}

// Age writes the age of a record for a table, rounded as in a sentence.
func Age(t units.Millis) string { return format.Duration(about(t)) }
