package render

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// limit formats a retention time.
func limit(m units.Millis) string {
	if m < 0 {
		return "unlimited"
	}
	return m.String()
}

// assumedRetention returns the assumptions about retention.ms and retention.bytes.
func assumedRetention(assumed []core.Assumption) []core.Assumption {
	return slices.DeleteFunc(slices.Clone(assumed), func(a core.Assumption) bool { return !strings.HasPrefix(a.Setting(), "retention.") })
}

// metadataSummary states the result. A result that reads as safe names the retention values that it assumes.
func metadataSummary(f *core.MetadataFinding, assumed []core.Assumption) string {
	retention := assumedRetention(assumed)
	condition := ""
	if len(retention) > 0 {
		condition = ", assuming " + provider.ListAssumptions(retention)
	}
	switch {
	case f.Config.Log.Compact:
		return brief.Words{}.Sentences(brief.Finding{Verdict: brief.AtRisk, Fact: brief.CompactedMetadata{}})
	case f.Verdict == core.VerdictAtRisk:
		return fmt.Sprintf("At risk from %s%s: after that, a restart or reassignment can orphan remote segments, which no broker can then read or delete (KAFKA-15682).", format.Duration(f.From), condition)
	case f.Verdict == core.VerdictUnbounded:
		return fmt.Sprintf("Unbounded growth%s: no segment is orphaned, but %s grows by %s per year, including replicas.", condition, core.MetadataTopicName, both(f.PerYear))
	case f.Covered:
		return fmt.Sprintf("Safe%s: every remote segment is deleted before its metadata.", condition)
	case f.Config.Log.RetentionBytes >= 0:
		return fmt.Sprintf("Not safe for all traffic: %s is limited to %s per partition, so older events are deleted regardless of retention.ms. No segment is orphaned in the %s simulated.",
			core.MetadataTopicName, f.Config.Log.RetentionBytes, f.Horizon)
	}
	return fmt.Sprintf("Not safe for all traffic: the retention of %s is below the safe minimum. No segment is orphaned in the %s simulated.", core.MetadataTopicName, f.Horizon)
}

// WriteDetails writes the whole result.
func (m *Metadata) WriteDetails(l layout.Writer) {
	f := m.Finding
	if f == nil {
		return
	}
	l.Table(m.retentionTable(true))
	l.Table(termTable(f))
	if r := f.Restart; (f.Verdict == core.VerdictAtRisk || f.Chosen) && !f.Config.Log.Compact {
		l.Paragraph(brief.Words{}.Sentences(restartOf(f)) + " " + fmt.Sprintf("They cost %s per month until deleted manually (at %s per GiB).", money(r.Cost), textfmt.Decimal(f.Price, 9)))
	}
	t := layout.Table{Title: fmt.Sprintf("Metadata disk usage: peak in %s", f.Horizon), Indented: true, Rows: [][]string{{"Retention", "per broker", "total"}}} //text:yes
	names := []string{"current", "recommended", "default"}                                                                                                      //text:yes
	for i, d := range []core.MetadataDisk{f.Disk, f.Advised, f.Default} {
		t.Rows = append(t.Rows, []string{names[i] + ", " + limit(d.Retention), d.PerBroker.String(), d.Total.String()})
	}
	l.Table(t)
	if !f.Config.Log.Compact { // otherwise every segment is at risk
		l.Table(topicTable(f))
		l.Table(windowTable(f))
	}
	for _, trap := range f.TrapGroups() {
		var items []string
		some, more := trap.Where()
		for _, p := range some {
			items = append(items, p.Key+": "+p.Value)
		}
		if more > 0 {
			items = append(items, fmt.Sprintf("and %s", textfmt.Count(more, "more topic", "more topics")))
		}
		l.Heading(fmt.Sprintf("Warning: %s", trap.Kind.Title()))
		l.List("", append(items, trap.Why, trap.Way))
	}
	layout.Assumptions(l, m.Assumed)
}

func (m *Metadata) retentionTable(inDetails bool) layout.Table {
	f := m.Finding
	exact := func(time units.Millis) string { return fmt.Sprintf("%s (%d ms)", time, int64(time)) }
	current := limit(f.Retention)
	if f.Least.OK && current == limit(f.Least.Time) { // rounding hides which is longer
		current = exact(f.Retention)
	}
	t := layout.Table{Remarks: true, Rows: [][]string{{"Setting", ""}, {"Metadata retention", current}}}
	if size := f.Config.Log.RetentionBytes; size >= 0 {
		t.Rows = append(t.Rows, []string{"Metadata size limit", fmt.Sprintf("%s per partition", size)})
	}
	if inDetails { // on a first screen, the question or an assumption has it
		t.Add("Partition throughput", m.Throughput)
	}
	if !f.Least.OK {
		t.Rows = append(t.Rows, []string{"Minimum safe retention", fmt.Sprintf("unlimited: %s", f.Least.Why)})
		return t
	}
	if !m.HasTopics {
		t.Rows = append(t.Rows, []string{"Recommended retention", "unlimited, until the tiered topics are known"})
		return t
	}
	if m.asksForMinimum() && !inDetails { // the headline has it in words
		t.Add("Exact minimum", fmt.Sprintf("%d ms", int64(f.Least.Time)))
	} else {
		t.Add("Minimum safe retention", exact(f.Least.Time))
	}
	t.Add("Recommended retention", fmt.Sprintf("%s for __remote_log_metadata", exact(f.Least.Advised)))
	if f.Retention < 0 { // it is safe beside any topic
		t.Add("Both hold if", "no other tiered topic has a longer retention")
	} else {
		t.Add("Safe only if", "no other tiered topic has a longer retention")
	}
	return t
}

// termTable shows what the minimum safe retention consists of.
func termTable(f *core.MetadataFinding) layout.Table {
	t := layout.Table{Indented: true, Remarks: true, Rows: [][]string{{"Time", "part of the minimum"}}}
	for _, term := range f.Least.Terms {
		if term.Time > 0 {
			t.Rows = append(t.Rows, []string{term.Time.String(), term.Name + " (" + strings.Join(term.Keys, ", ") + ")"})
		}
	}
	var names []string
	for _, term := range f.Least.Without {
		names = append(names, term.Name)
	}
	t.Rows = append(t.Rows, []string{"not included", strings.Join(names, ", ")})
	return t
}

func restartOf(f *core.MetadataFinding) brief.Part {
	r := f.Restart
	return brief.OrphanedByRestart{At: r.At, Worst: !f.Chosen, Segments: int64(r.Segments), Bytes: r.Stored}
}

// windowTable shows the life cycle of the first segment at risk and of its metadata.
func windowTable(f *core.MetadataFinding) (t layout.Table) {
	first := byRisk(f)[0]
	if !first.AtRisk() {
		return t
	}
	w := first.First
	t = layout.Table{Indented: true, Remarks: true,
		Title: fmt.Sprintf("First segment at risk: offset %d of %s-%d (metadata partition %d)", w.Base, w.Topic, w.Partition, w.MetadataPartition),
		Rows: [][]string{
			{"Time", "event"}, //text:yes
			{w.Newest.String(), "newest record is written"},
			{w.Started.String(), "upload starts (COPY_SEGMENT_STARTED)"},
			{w.MetadataNewest.String(), "last event is written to that metadata segment"},
			{w.Lost.String(), fmt.Sprintf("metadata segment is deleted (%s); a broker that reloads the metadata loses segment %d", w.LostBy, w.Base)},
		}}
	if w.Deleted != units.Never {
		t.Rows = append(t.Rows, []string{w.Deleted.String(), fmt.Sprintf("segment %d is due for deletion", w.Base)})
	}
	return t
}

// byRisk returns the topics, starting with the first that is at risk.
func byRisk(f *core.MetadataFinding) []core.TopicRisk {
	topics := slices.Clone(f.Topics)
	stable.Sort(topics, func(x, y core.TopicRisk) int { return cmp.Compare(x.First.Lost, y.First.Lost) })
	return topics
}

func topicTable(f *core.MetadataFinding) layout.Table {
	t, risks := layout.Table{Remarks: true, Rows: [][]string{{"Topic", "Partitions", "First segment at risk"}}}, 0
	for i, topic := range byRisk(f) {
		what := "none" //text:yes
		if w := topic.First; topic.AtRisk() {
			until := "onwards" //text:yes
			if risks++; w.Deleted != units.Never {
				until = "to " + w.Deleted.String()
			}
			what = fmt.Sprintf("offset %d of partition %d, from %s %s", w.Base, w.Partition, w.Lost, until)
		}
		if i < mostListed {
			t.Rows = append(t.Rows, []string{topic.Name, fmt.Sprint(topic.Partitions), what})
		}
	}
	if more := moreTopics(len(f.Topics)); more != "" {
		t.More = fmt.Sprintf("%s; %d of %d topics are at risk", more, risks, len(f.Topics))
	}
	return t
}
