package scan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file warns of a properties file that differs from the running broker. The next start applies it, and that can delete records.

// differences returns where the properties files differ, those with a loss first. Each has its largest topics first.
func (m *model) differences() (all []observe.Difference) {
	var lossless []observe.Difference
	for _, d := range m.in.Reading.Differences {
		inherits := map[string]bool{}
		for _, name := range d.Topics {
			inherits[name] = true
		}
		d.Topics = nil
		for _, t := range m.largest {
			if inherits[t.Name] {
				d.Topics = append(d.Topics, t.Name)
			}
		}
		if d.Lost() != "" {
			all = append(all, d)
		} else {
			lossless = append(lossless, d)
		}
	}
	return append(all, lossless...)
}

// aboutDifferences returns a sentence for each difference.
func (m *model) aboutDifferences() (parts []brief.Part) {
	for _, d := range m.differences() {
		text := d.Clause() + "."
		if !d.IsReported { // otherwise it starts with the name of the tool
			text = textfmt.Capital(text)
		}
		parts = append(parts, brief.Text(text))
	}
	return parts
}

// startLoss returns the sentences for a step that starts or restarts some brokers, or "" if their properties files delete nothing.
// Without brokers, it is for a start of any.
func (m *model) startLoss(brokers ...*snapshot.Broker) string {
	var text string
	for _, d := range m.differences() {
		affected := slices.DeleteFunc(slices.Clone(brokers), func(b *snapshot.Broker) bool { return !d.IsOf(b.ID) })
		which := "a broker"
		switch {
		case d.Lost() == "" || len(brokers) > 0 && len(affected) == 0:
			continue
		case len(affected) > 0:
			which = brokerNames(affected)
		case d.Brokers != nil:
			which = brokerList(d.Brokers)
		}
		text = sentences(text, fmt.Sprintf("A start of %s applies the properties file, and deletes %s. To keep them, first set %s there.",
			which, d.Lost(), d.Restoring()))
	}
	return text
}

// needsStart reports whether the remedy for a finding can be a start or a restart of its broker.
func (m *model) needsStart(f *Finding) bool {
	switch f.ID {
	case StrayDirectory:
		return f.kind != snapshot.KindFuture
	case NotInReplicas: // the broker may be the process that has a deleted file open
		return f.volume != nil && len(m.openFilesOn(f.volume)) > 0
	}
	return f.ID == CleanerStalled || f.ID == MetadataLost || f.ID == SegmentsEmptied || f.ID == WriteFailed
}

// withStartLoss adds the loss to the findings whose next step starts a broker.
func (m *model) withStartLoss(findings []Finding) []Finding {
	for i := range findings {
		f := &findings[i]
		if len(m.in.Reading.Differences) == 0 || !m.needsStart(f) {
			continue
		}
		var brokers []*snapshot.Broker
		if f.Broker != nil && m.Broker(*f.Broker) != nil {
			brokers = append(brokers, m.Broker(*f.Broker))
		}
		f.Next = sentences(f.Next, m.startLoss(brokers...))
	}
	return findings
}

// stepOf returns the step of a cause, with the loss if it starts the broker.
func (a *adviser) stepOf(c *cause) *FirstStep {
	step := c.step(a, c)
	// A step may quote the next step of its finding, which has the loss already.
	if loss := a.model.startLoss(a.d.dir.Broker); a.model.needsStart(c.finding) && !strings.Contains(step.Text, loss) {
		step.Loss = sentences(step.Loss, loss)
	}
	return step
}
