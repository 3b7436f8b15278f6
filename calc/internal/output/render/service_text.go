package render

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/output/format"
	"github.com/partsize/partsize/calc/provider"
)

func (c *Service) resultText() string {
	var b strings.Builder
	units := c.Units()
	b.WriteString(c.Headline() + "\n")
	c.printFindings(&b)
	b.WriteByte('\n')
	c.printSubject(&b)
	if c.Account != nil {
		printReserved(&b, c.Account, c.Request, units)
	}
	if c.Disk != nil {
		printDisk(&b, c.Disk, units)
	} else if u := c.Usage; u != nil {
		c.printDiskUsage(&b, u, units)
	}
	printCheckAssumptions(&b, c.Assumed)
	return b.String()
}

func (c *Service) tableText() string {
	var b strings.Builder
	c.printSubject(&b)
	printCheckAssumptions(&b, c.Assumed)
	if keys := c.varyingKeys(); len(keys) > 0 {
		fmt.Fprintf(&b, "\nEach service supplies its own default for %s. To compare equal topics, specify %s.\n",
			textfmt.And(keys), textfmt.Plural(len(keys), "it", "them"))
	}
	b.WriteByte('\n')
	for _, row := range c.Rows {
		v := row.Verdict
		fmt.Fprintf(&b, "%s: %s\n", planName(row.Service, row.Plan), c.rowOutcome(row))
		if v.Effect == provider.Accepted {
			continue
		}
		fmt.Fprintf(&b, "  %s\n", finding(v))
		printFixes(&b, v.Fixes)
		if row.Others > 0 {
			fmt.Fprintf(&b, "  and %s: see --service %s\n", count(int64(row.Others), "more finding"), v.Service)
		}
		if v.Rule != "" {
			fmt.Fprintf(&b, "  Source: %s (checked %s)\n", v.Source.URL, v.Source.Read)
		}
	}
	return b.String()
}

// varyingKeys returns the topic settings for which the rows assume different values.
func (c *Service) varyingKeys() (keys []string) {
	for _, key := range [...]string{"replication.factor", "retention.ms", "retention.bytes", "local.retention.ms", "segment.bytes"} {
		if slices.ContainsFunc(c.Rows, func(row provider.Row) bool {
			return slices.ContainsFunc(row.Assumed, func(a calc.Assumption) bool { return settingOf(a) == key })
		}) {
			keys = append(keys, key)
		}
	}
	return keys
}

// settingOf returns the key of an assumption without its topic.
func settingOf(a calc.Assumption) string { return a.Key[strings.LastIndexByte(a.Key, ':')+1:] }

// rowOutcome labels the result of a row. Every result names the topic settings that differ between the rows.
func (c *Service) rowOutcome(row provider.Row) string {
	e := row.Verdict.Effect
	if e == provider.Accepted || e == provider.Noted {
		return outcome(e, row.Assumed)
	}
	keys := c.varyingKeys()
	own := slices.DeleteFunc(slices.Clone(row.Assumed), func(a calc.Assumption) bool { return !slices.Contains(keys, settingOf(a)) })
	if len(own) == 0 {
		return e.Label()
	}
	return e.Label() + ", assuming " + calc.Printable(provider.ListAssumptions(own))
}

func planName(s *provider.Service, plan string) string { return strings.TrimSpace(s.Name + " " + plan) }

// outcome labels the overall result. A result that reads as approval names its assumptions.
func outcome(e provider.Effect, assumed []calc.Assumption) string {
	text := e.Label()
	if e == provider.Noted {
		text = "Accepted with notes"
	}
	if (e == provider.Accepted || e == provider.Noted) && len(assumed) > 0 {
		text += ", assuming " + calc.Printable(provider.ListAssumptions(assumed))
	}
	return text
}

func (c *Service) printSubject(b *strings.Builder) {
	s := c.subject()
	fmt.Fprintf(b, "%s, %s\n", count(int64(s.Topics), "topic"), count(s.Partitions, "partition"))
	if len(s.Internal) > 0 {
		fmt.Fprintf(b, "  Internal topics, not checked or counted: %s\n", strings.Join(s.Internal, ", "))
	}
}

func (c *Service) printDiskUsage(b *strings.Builder, u *provider.DiskUsage, units format.Units) {
	scope := "the instance"
	if u.Scope == provider.BrokerStorage {
		scope = fmt.Sprintf("the fullest disk of %s", count(u.Brokers, "broker"))
	}
	what := "Peak usage"
	if slices.ContainsFunc(c.Request.Topics, func(t provider.Topic) bool { return t.Traffic == nil }) {
		what = "Maximum usage"
	}
	switch {
	case u.Unbounded:
		fmt.Fprintf(b, "Usage of %s: never stops growing\n", scope)
	case u.Size == 0:
		fmt.Fprintf(b, "%s of %s: %s\n", what, scope, units.Size(u.Used))
	default:
		fmt.Fprintf(b, "%s of %s: %s of %s, %s %%\n", what, scope, units.Size(u.Used), units.Size(u.Size), u.Percent)
	}
}

// finding returns a verdict's sentence, with its topic.
func finding(v provider.Verdict) string {
	if v.Topic == "" {
		return calc.Printable(v.Sentence)
	}
	return calc.Printable(v.Topic + ": " + v.Sentence)
}

func printFixes(b *strings.Builder, fixes []provider.Fix) {
	for _, f := range fixes {
		text := calc.Printable(f.Text)
		if f.Loses {
			text += " (retains less data)"
		}
		fmt.Fprintf(b, "  Fix: %s\n", text)
	}
}

func printReserved(b *strings.Builder, a *provider.Account, r provider.Request, units format.Units) {
	if a.Endless {
		b.WriteString("Reserved storage: unlimited\n")
		return
	}
	if a.Known {
		fmt.Fprintf(b, "Reserved storage: %s of %s, %s %%. Limit: %s\n", units.Size(a.Reserved), units.Size(a.Storage), a.Percent(), units.Size(a.Limit))
	} else {
		fmt.Fprintf(b, "Reserved storage: %s\n", units.Size(a.Reserved))
	}
	if u, ok := provider.ReservedUse(r); ok {
		fmt.Fprintln(b, u.Sentence)
	}
	topics := slices.Clone(a.Topics)
	slices.SortStableFunc(topics, func(x, y provider.Reserved) int { return cmp.Compare(y.Total, x.Total) })
	width := len("topic")
	for _, d := range topics[:min(len(topics), mostListed)] {
		width = max(width, utf8.RuneCountInString(shorten(d.Topic)))
	}
	fmt.Fprintf(b, "  %-*s  %10s  %13s  %12s  %7s  %13s\n", width, "Topic", "Partitions", "Per partition", "Reserved", "Percent", "Room for more")
	for _, d := range topics[:min(len(topics), mostListed)] {
		share, fit := "-", "-"
		if a.Known {
			share, fit = a.PercentOf(d), fmt.Sprint(a.Fit(d.Each))
		}
		name := shorten(d.Topic)
		if name == "" {
			name = "-"
		}
		partitions := fmt.Sprint(d.Partitions)
		if d.Assumed {
			partitions += "?"
		}
		fmt.Fprintf(b, "  %-*s  %10s  %13s  %12s  %7s  %13s\n", width, name, partitions, units.Size(d.Each), units.Size(d.Total), share, fit)
	}
	if more := len(topics) - mostListed; more > 0 {
		fmt.Fprintf(b, "  and %s\n", count(int64(more), "more topic"))
	}
	if len(topics) == 1 {
		for _, term := range topics[0].Terms {
			fmt.Fprintf(b, "  Per partition: %12s  %s\n", units.Size(term.Bytes), term.Formula)
		}
	}
}

func printDisk(b *strings.Builder, d *provider.Disk, units format.Units) {
	fmt.Fprintf(b, "Peak disk usage in %s: %s, after %s\n", d.Until, units.Size(d.Peak.Bytes), d.Peak.At)
	for _, l := range d.Lines {
		fmt.Fprintf(b, "  %3d %%  %9s  %s\n", l.Percent, units.Size(l.Bytes), l.Action)
	}
	for kind, n := range d.Counts {
		if n > 0 {
			fmt.Fprintf(b, "  %s: %s\n", provider.Cleaning(kind), count(n, "time"))
		}
	}
	for i, k := range d.Kept {
		if i == mostListed {
			fmt.Fprintf(b, "  and %s\n", count(int64(len(d.Kept)-i), "more topic"))
			break
		}
		name := shorten(k.Topic)
		if name == "" {
			name = "the topic"
		}
		if k.Least == calc.Never {
			fmt.Fprintf(b, "  %s: nothing is deleted; the oldest record reaches an age of %s\n", name, k.Most)
			continue
		}
		configured := "configured retention: " + k.Configured.String()
		if k.Configured < 0 {
			configured = "configured retention: unlimited"
		}
		fmt.Fprintf(b, "  %s: records are kept for %s to %s; %s\n", name, k.Least, k.Most, configured)
	}
	for _, a := range d.Assumed {
		fmt.Fprintf(b, "  assumed: %s\n", a)
	}
}

// printFindings prints the verdicts, the most severe first.
func (c *Service) printFindings(b *strings.Builder) {
	verdicts := slices.Clone(c.Verdicts)
	slices.SortStableFunc(verdicts, func(x, y provider.Verdict) int { return cmp.Compare(x.Effect, y.Effect) })
	for _, v := range verdicts {
		if v.Effect == provider.Accepted || v.Effect == provider.Unknown && v.Rule == "" && v.Missing == nil { // the summary
			b.WriteString(calc.Printable(explanation(v)) + "\n")
			continue
		}
		what := v.Effect.Label()
		if v.Error != "" {
			what += " (" + v.Error + ")"
		}
		fmt.Fprintf(b, "\n%s: %s\n", what, finding(v))
		printFixes(b, v.Fixes)
		if v.Rule != "" && v.Effect != provider.Unknown {
			fmt.Fprintf(b, "  Source: %s\n          %s\n          %s, %s\n", v.Source.Title, v.Source.URL, v.Source.Read, v.Source.Confidence.Label())
		}
	}
}
