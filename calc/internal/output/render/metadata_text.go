package render

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/provider"
)

// limit formats a retention time.
func limit(m calc.Millis) string {
	if m < 0 {
		return "unlimited"
	}
	return m.String()
}

// metadataSummary states the result. A result that reads as safe names the retention values that it assumes.
func metadataSummary(f *calc.MetadataFinding, assumed []calc.Assumption) string {
	retention := slices.DeleteFunc(slices.Clone(assumed), func(a calc.Assumption) bool {
		return !strings.HasPrefix(a.Key[strings.LastIndexByte(a.Key, ':')+1:], "retention.")
	})
	condition := ""
	if len(retention) > 0 {
		condition = ", assuming " + provider.ListAssumptions(retention)
	}
	switch {
	case f.Verdict == calc.VerdictAtRisk:
		return fmt.Sprintf("At risk from %s%s: after that, a restart or reassignment can orphan remote segments, which no broker can then read or delete (KAFKA-15682).", f.From, condition)
	case f.Verdict == calc.VerdictUnbounded:
		return fmt.Sprintf("Unbounded growth%s: no segment is orphaned, but %s grows by %s per year, including replicas.", condition, calc.MetadataTopicName, both(f.PerYear))
	case f.Covered:
		return fmt.Sprintf("Safe%s: every remote segment is deleted before its metadata.", condition)
	case f.Config.Log.RetentionBytes >= 0:
		return fmt.Sprintf("Not safe for all traffic: %s is limited to %s per partition, so older events are deleted regardless of retention.ms. No segment is orphaned in the %s simulated.",
			calc.MetadataTopicName, f.Config.Log.RetentionBytes, f.Horizon)
	}
	return fmt.Sprintf("Not safe for all traffic: the retention of %s is below the safe minimum. No segment is orphaned in the %s simulated.", calc.MetadataTopicName, f.Horizon)
}

func printMetadata(b *strings.Builder, f *calc.MetadataFinding, traffic string, assumed []calc.Assumption) {
	b.WriteString(calc.Printable(metadataSummary(f, assumed)) + "\n")
	fmt.Fprintf(b, "\n%-24s %s\n", "Metadata retention", limit(f.Retention))
	if size := f.Config.Log.RetentionBytes; size >= 0 {
		fmt.Fprintf(b, "%-24s %s per partition\n", "Metadata size limit", size)
	}
	fmt.Fprintf(b, "%-24s %s\n", "Partition throughput", calc.Printable(traffic))
	if f.Least.OK {
		fmt.Fprintf(b, "%-24s %s (%d ms)\n", "Minimum safe retention", f.Least.Time, int64(f.Least.Time))
		fmt.Fprintf(b, "%-24s %s (%d ms)\n", "Recommended retention", f.Least.Advised, int64(f.Least.Advised))
	} else {
		fmt.Fprintf(b, "%-24s unlimited: %s\n", "Minimum safe retention", f.Least.Why)
	}
	for _, term := range f.Least.Terms {
		if term.Time > 0 {
			fmt.Fprintf(b, "    %14s  %s (%s)\n", term.Time, term.Name, strings.Join(term.Keys, ", "))
		}
	}
	names := make([]string, len(f.Least.Without))
	for i, term := range f.Least.Without {
		names[i] = term.Name
	}
	fold(b, "      not included  ", strings.Join(names, ", "))
	if r := f.Restart; f.Verdict == calc.VerdictAtRisk || f.Chosen {
		worst := " (the worst time simulated)"
		if f.Chosen {
			worst = ""
		}
		fmt.Fprintf(b, "\nIf all brokers restart at %s%s:\n    %s orphaned, %s\n    cost: %s per month until deleted manually (at %s per GiB)\n", r.At, worst,
			count(r.Segments, "segment"), both(r.Stored), money(r.Cost), price(f.Price))
	}
	fmt.Fprintf(b, "\n%-24s %12s %12s  peak in %s\n", "Metadata disk usage", "per broker", "total", f.Horizon)
	for _, d := range []struct {
		name string
		disk calc.MetadataDisk
	}{{"current", f.Disk}, {"recommended", f.Advised}, {"default", f.Default}} {
		fmt.Fprintf(b, "%-24s %12s %12s\n", d.name+", "+limit(d.disk.Retention), d.disk.PerBroker, d.disk.Total)
	}
	printMetadataTopics(b, f)
	printWindow(b, f)
	for i, trap := range f.TrapGroups() {
		if i == 0 {
			b.WriteByte('\n')
		}
		fmt.Fprintf(b, "Warning: %s\n", trap.Kind.Title())
		some, more := trap.Where()
		for _, p := range some {
			fmt.Fprintf(b, "  %s: %s\n", shorten(p.Key), calc.Printable(p.Value))
		}
		if more > 0 {
			fmt.Fprintf(b, "  and %s\n", count(int64(more), "more topic"))
		}
		fold(b, "  ", trap.Why)
		fold(b, "  ", trap.Way)
	}
	printCheckAssumptions(b, assumed)
}

// printWindow shows the life cycle of the first segment at risk and of its metadata.
func printWindow(b *strings.Builder, f *calc.MetadataFinding) {
	var first *calc.TopicRisk
	for i := range f.Topics {
		if t := &f.Topics[i]; t.AtRisk() && (first == nil || t.First.Lost < first.First.Lost) {
			first = t
		}
	}
	if first == nil {
		return
	}
	w := first.First
	fmt.Fprintf(b, "\nFirst segment at risk: offset %d of %s-%d (metadata partition %d)\n", w.Base, shorten(w.Topic), w.Partition, w.MetadataPartition)
	fmt.Fprintf(b, "  %22s  newest record is written\n", w.Newest)
	fmt.Fprintf(b, "  %22s  upload starts (COPY_SEGMENT_STARTED)\n", w.Started)
	fmt.Fprintf(b, "  %22s  last event is written to that metadata segment\n", w.MetadataNewest)
	fmt.Fprintf(b, "  %22s  metadata segment is deleted (%s); a broker\n  %22s  that reloads the metadata loses segment %d\n", w.Lost, w.LostBy, "", w.Base)
	if w.Deleted != calc.Never {
		fmt.Fprintf(b, "  %22s  segment %d is due for deletion\n", w.Deleted, w.Base)
	}
}

// printMetadataTopics lists the topics, starting with the first that is at risk.
func printMetadataTopics(b *strings.Builder, f *calc.MetadataFinding) {
	topics := slices.Clone(f.Topics)
	slices.SortStableFunc(topics, func(x, y calc.TopicRisk) int { return cmp.Compare(x.First.Lost, y.First.Lost) })
	width := len("topic")
	for _, t := range topics[:min(len(topics), mostListed)] {
		width = max(width, utf8.RuneCountInString(shorten(t.Name)))
	}
	fmt.Fprintf(b, "\n%-*s  %10s  %s\n", width, "Topic", "Partitions", "First segment at risk")
	for _, t := range topics[:min(len(topics), mostListed)] {
		what := "none"
		if w := t.First; t.AtRisk() {
			until := "onwards"
			if w.Deleted != calc.Never {
				until = "to " + w.Deleted.String()
			}
			what = fmt.Sprintf("offset %d of partition %d, from %s %s", w.Base, w.Partition, w.Lost, until)
		}
		fmt.Fprintf(b, "%-*s  %10d  %s\n", width, shorten(t.Name), t.Partitions, what)
	}
	if more := len(topics) - mostListed; more > 0 {
		risks := 0
		for i := range topics {
			if topics[i].AtRisk() {
				risks++
			}
		}
		fmt.Fprintf(b, "and %s; %d of %d topics are at risk\n", count(int64(more), "more topic"), risks, len(topics))
	}
}
