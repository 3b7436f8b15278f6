package scan

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file warns of a properties file that differs from the running broker. The next start applies it, and that can delete records.

// ordered returns some differences of the properties files, those with a loss first. Each has its largest topics first.
func (m *model) ordered(differences []observe.Difference) (all []observe.Difference) {
	var lossless []observe.Difference
	for _, d := range differences {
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
	for _, d := range m.ordered(m.in.Reading.Differences) {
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
	for _, d := range m.ordered(slices.Concat(m.in.Reading.Differences, m.in.Reading.Edits)) {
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
	if text != "" && m.in.Reading.Edits != nil {
		return sentences(text, "That is not needed if a dynamic config overrides the file.")
	}
	return text
}

// recoveryLoss is [model.startLoss] for brokers that have failed. A stopped broker cannot report the values that it ran with, so without
// such a report, the evidence of a lowered retention is segments that the file's value would have deleted before the stop.
func (m *model) recoveryLoss(brokers ...*snapshot.Broker) string {
	if loss := m.startLoss(brokers...); loss != "" {
		return loss
	}
	var lost []string
	for _, b := range brokers {
		for _, key := range []string{"retention.ms", "retention.bytes"} {
			if d := m.outlivedDefault(b, key); d.Topics != nil {
				lost = appendNew(lost, d.Lost())
			}
		}
	}
	if lost == nil {
		return ""
	}
	return fmt.Sprintf("A start applies the retention in the properties file. Unless that is overridden, it deletes %s. "+
		"To keep them, first check that nobody has lowered it there.", strings.Join(lost, ", and "))
}

// outlivedDefault returns the value that a broker's properties file has for retention.ms or retention.bytes, with the topics that may
// inherit it, and whose listed segments were already beyond it at the broker's last write.
func (m *model) outlivedDefault(b *snapshot.Broker, key string) observe.Difference {
	config := m.BrokerConfig(b)
	if file := m.fileOf(b); file != nil && file.Settings != nil {
		config = file.Settings
	}
	value, _, isSet := effect.Inherited(key, func(key string) (string, bool) { value, ok := config[key]; return value, ok })
	d := observe.Difference{Key: key, InFile: value, Other: "-1", AppliesAtStart: true}
	most, err := strconv.ParseInt(value, 10, 64)
	if !isSet || err != nil || most < 0 {
		return d
	}
	var replicas []*replica
	var lastWrite units.Millis
	for _, at := range placesOf(b) {
		for _, r := range m.dirAt(at).replicas {
			if n := len(r.Segments); n > 0 && !r.orphan {
				replicas = append(replicas, r)
				lastWrite = max(lastWrite, r.Segments[n-1].Modified)
			}
		}
	}
	stable.Sort(replicas, func(a, b *replica) int { return descending(a.Bytes, b.Bytes) })
	for _, r := range replicas {
		t, oldest := r.partition.topic, r.Segments[0]
		allowed := sum(units.Millis(most), limit.Patience(units.Millis(most), t.today.broker.RetentionCheckInterval))
		isBeyond := oldest.Bytes > 0 && oldest.Modified > 0 && lastWrite-oldest.Modified > allowed
		today := int64(t.today.log.RetentionMs)
		if key == "retention.bytes" {
			today = int64(t.today.log.RetentionBytes)
			count, _ := trimmed(r.Log, units.Bytes(most))
			isBeyond = count > 1 // one segment may have waited for the next check
		}
		isOwn := slices.ContainsFunc(m.todays(t.Name).Overrides, func(p conf.Edit) bool { return p.Key == key })
		keptMore := !t.KnowsConfig(key) || isTighter(most, today)
		// The applications that create topics for their state set the retention there.
		if isBeyond && !isOwn && keptMore && !t.holdsState() {
			d.Topics = appendNew(d.Topics, t.Name)
		}
	}
	return d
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
		f.remedy = f.Next
		if len(m.in.Reading.Differences)+len(m.in.Reading.Edits) == 0 || !m.needsStart(f) {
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
	if a.result.model.needsStart(c.finding) {
		step.Loss = sentences(step.Loss, a.result.model.startLoss(a.d.dir.Broker))
	}
	return step
}
