package solver

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/layout"
)

// maxTopicRows limits the table of topics. JSON has all of them.
const maxTopicRows = 10

// Text formats the result for a terminal of 80 columns. It leaves out the warnings.
func (r *Result) Text() []byte {
	var t layout.Terminal
	t.Paragraph(r.Headline + ".")
	(&Solution{Result: r}).WriteDetails(&t)
	return t.Bytes()
}

// WriteDetails writes the whole solution, without the warnings.
func (r *Solution) WriteDetails(l layout.Writer) {
	l.Paragraph(r.Sentence)
	for _, p := range r.Problems[min(1, len(r.Problems)):] { // the sentence is the first problem
		l.Paragraph(format.Sentence(p.Text))
	}
	if len(r.Fixes)+len(r.fixes) > 0 {
		l.Heading("Changes that fit")
	}
	for _, f := range r.Fixes {
		l.List("", []string{f.Text})
	}
	for _, f := range r.fixes {
		if len(f.settings) > 1 { // Fixes has the others
			l.List("", []string{f.text()})
		}
	}
	if r.solved() { // otherwise the cases describe only the closest attempt
		if !r.noDisks { // a service without disks per broker has no fullest broker
			l.Heading(r.casesTitle())
			l.List("", r.caseSentences())
		}
		l.Table(r.topicTable())
	}
	l.Table(r.details.inferred)
	l.Heading("Notes")
	if r.Cost != nil {
		l.List("", []string{cmp.Or(r.cost.sentence, r.Cost.Sentence)})
	}
	l.List("", r.placementNote())
	if r.details.notes != nil { // they replace the notes where the details show another figure; see [describer.addWrites]
		l.List("", r.details.notes)
	} else {
		l.List("", r.Notes)
	}
	layout.Assumptions(l, r.Assumed)
}

// solved reports whether the result has a disk, brokers and a retention.
func (r *Result) solved() bool {
	hasRetention := r.RetentionMs != nil || r.SolvedFor != Retention
	return r.DiskBytes != nil && r.Brokers != nil && hasRetention
}

func (r *Result) cases() []Case { return append([]Case{r.Normal}, r.Failures...) }

func (r *Solution) casesTitle() string {
	if r.limits != nil && r.Fits { // the bars are at the given size limits
		return fmt.Sprintf("Cases, at the solved %s", r.headline.value.Value)
	}
	return "Cases" //text:yes
}

// caseSentences describes normal operation and each failure. A [Result] alone has no bars, so its sentences also have the peaks.
func (r *Solution) caseSentences() (all []string) {
	for _, c := range r.cases() {
		title := c.Title
		if r.diskCases == nil && c.Bytes != nil {
			title = fmt.Sprintf("%s (%s, %s)", c.Title, r.Size(*c.Bytes), format.Percent(c.UsagePermille))
		}
		all = append(all, title+": "+c.Sentence)
	}
	return all
}

// placementNote says which of several random placements the figures are for, or returns nil.
func (r *Solution) placementNote() []string {
	switch {
	case r.Seeds <= 1 || r.noDisks || !r.solved():
		return nil
	case r.details.odds.Most:
		return []string{fmt.Sprintf("The figures hold for 95 of 100 placements; %d were drawn.", r.Seeds)}
	}
	return []string{fmt.Sprintf("The figures are for the worst of %d random placements.", r.Seeds)}
}

func (r *Solution) topicTable() (t layout.Table) {
	if len(r.Topics) < 2 { // there is nothing to rank
		return t
	}
	topics := slices.Clone(r.Topics)
	stable.Sort(topics, func(x, y TopicResult) int { return cmp.Compare(y.Bytes, x.Bytes) })
	t = layout.Table{Title: "Largest topics, with all replicas", Indented: true, Remarks: true, Rows: [][]string{{"Topic", "size", ""}}} //text:yes
	for _, topic := range topics[:min(len(topics), maxTopicRows)] {
		row := []string{topic.Name, r.Size(topic.Bytes), ""}
		if topic.Name == r.details.usageTopic {
			row[0] = cluster.DiskUsageLabel
		}
		for _, key := range [...]string{"retention.bytes", "local.retention.bytes"} {
			if guard, ok := topic.Config[key]; ok {
				row[2] = fmt.Sprintf("%s=%d", key, guard)
			}
		}
		t.Rows = append(t.Rows, row)
	}
	if more := len(topics) - maxTopicRows; more > 0 {
		t.More = fmt.Sprintf("%d more, see --format json", more)
	}
	return t
}
