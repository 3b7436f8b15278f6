package solver

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/internal/output/format"
)

// maxTopicRows limits the table of topics. JSON has all of them.
const maxTopicRows = 10

// Text formats the result for a terminal of 80 columns. It leaves out the warnings.
func (r *Result) Text() []byte { return r.text("") }

// Text is [Result.Text] with the inferred throughputs.
func (r *Solution) Text() []byte { return r.text(r.inferredText) }

func (r *Result) text(inferred string) []byte {
	var b bytes.Buffer
	paragraph := func(text, indent string) { b.WriteString(cluster.Wrap(text, indent, indent)) }
	paragraph(r.Headline, "")
	paragraph(r.Sentence, "")
	for _, p := range r.Problems[min(1, len(r.Problems)):] {
		paragraph(format.Sentence(p.Text), "")
	}
	if len(r.Fixes) > 0 {
		b.WriteString("\nChanges that fit\n")
	}
	for _, f := range r.Fixes {
		paragraph(f.Text, "  ")
	}
	if r.DiskBytes != nil && r.Brokers != nil && (r.RetentionMs != nil || r.SolvedFor != Retention) {
		r.writeCases(&b)
		r.writeComparison(&b)
		r.writeTopics(&b)
	}
	b.WriteString(inferred + "\nNotes\n")
	if r.Cost != nil {
		b.WriteString(cluster.Wrap(r.Cost.Sentence, "  ", "    "))
	}
	for _, note := range r.Notes {
		b.WriteString(cluster.Wrap(note, "  ", "    "))
	}
	b.WriteString(cluster.AssumptionsText(r.Assumed))
	return b.Bytes()
}

func (r *Result) writeCases(b *bytes.Buffer) {
	disk := r.Size(r.units().Up(*r.DiskBytes))
	fmt.Fprintf(b, "\nFullest of %s with %s each", textfmt.Count(*r.Brokers, "broker", "brokers"), disk)
	if r.Seeds > 1 {
		fmt.Fprintf(b, " (worst of %d random placements)", r.Seeds)
	}
	b.WriteByte('\n')
	for _, c := range append([]Case{r.Normal}, r.Failures...) {
		line := "  " + c.Title
		if c.Bytes != nil {
			line = fmt.Sprintf("  %-28s %9s %6s  %s", c.Title, r.Size(*c.Bytes), format.Percent(c.UsagePermille), c.status())
		}
		b.WriteString(strings.TrimRight(line, " ") + "\n" + cluster.Wrap(c.Sentence, "    ", "    "))
	}
}

func (c Case) status() string {
	switch {
	case c.Full:
		return "disk full"
	case !c.WithinLimit:
		return "exceeds the maximum usage"
	case c.Limiting:
		return "limiting case"
	}
	return ""
}

func (r *Result) writeComparison(b *bytes.Buffer) {
	c := &r.RuleOfThumb
	if r.RuleOfThumbBytes == 0 {
		return
	}
	b.WriteString("\n" + cluster.Wrap(fmt.Sprintf("Rule of thumb: %s = %s", c.Formula, r.Size(r.RuleOfThumbBytes)), "", "  "))
	fmt.Fprintf(b, "  %-28s %9s\n", "Per broker", r.Size(c.BrokerBytes))
	for _, t := range c.Differences {
		size := r.Size(t.Bytes)
		if t.Bytes > 0 {
			size = "+" + size
		}
		fmt.Fprintf(b, "  %-28s %9s\n%s", t.Label, size, cluster.Wrap(t.Why, "    ", "    "))
	}
	fmt.Fprintf(b, "  %-28s %9s\n", "Simulated, fullest broker", r.Size(c.SimulatedBytes))
	fmt.Fprintf(b, "  %-28s %9s\n", "Simulated, whole cluster", r.Size(r.ClusterBytes))
}

func (r *Result) writeTopics(b *bytes.Buffer) {
	if len(r.Topics) < 2 {
		return
	}
	topics := slices.Clone(r.Topics)
	slices.SortStableFunc(topics, func(x, y TopicResult) int { return cmp.Compare(y.Bytes, x.Bytes) })
	b.WriteString("\nLargest topics, with all replicas\n")
	for _, t := range topics[:min(len(topics), maxTopicRows)] {
		fmt.Fprintf(b, "  %-28s %9s", textfmt.Clip(calc.Printable(t.Name), 28), r.Size(t.Bytes))
		for _, key := range [...]string{"retention.bytes", "local.retention.bytes"} {
			if guard, ok := t.Config[key]; ok {
				fmt.Fprintf(b, "  %s=%d", key, guard)
			}
		}
		b.WriteByte('\n')
	}
	if more := len(topics) - maxTopicRows; more > 0 {
		fmt.Fprintf(b, "  … %d more, see --format json\n", more)
	}
}
