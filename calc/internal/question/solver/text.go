package solver

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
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
			l.Table(r.caseTable())
			for _, c := range r.cases() {
				l.List("", []string{c.Title + ": " + c.Sentence})
			}
		}
		l.Table(r.topicTable())
	}
	l.Table(r.inferred)
	l.Heading("Notes")
	if r.Cost != nil {
		l.List("", []string{r.Cost.Sentence})
	}
	if r.detailNotes != nil { // they replace the notes where the details show another figure; see [solver.addWrites]
		l.List("", r.detailNotes)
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

// caseTable returns a row for each case that was calculated, with the peak and the usage of its fullest broker.
func (r *Solution) caseTable() layout.Table {
	t := layout.Table{Indented: true, Remarks: true, Rows: [][]string{{"Case", "peak", "used", ""}}} //text:yes
	t.Title = fmt.Sprintf("Fullest of %s with %s each", textfmt.Count(*r.Brokers, "broker", "brokers"), r.Size(r.units().Up(*r.DiskBytes)))
	// With a verdict on the size limits, the bars above the table are at those limits, and the table is at the solved throughput. If
	// nothing fits, there is no solved value to name.
	if r.limits != nil && r.Fits {
		t.Title += ", " + fmt.Sprintf("at the solved %s", r.value.Value)
	}
	// With several random placements, the title says which of them the figures are for: a percentile (odds.Most), or the worst.
	if r.Seeds > 1 && r.odds.Most {
		t.Title += " " + fmt.Sprintf("(for 95 of 100 placements; %d were drawn)", r.Seeds)
	} else if r.Seeds > 1 {
		t.Title += " " + fmt.Sprintf("(worst of %d random placements)", r.Seeds)
	}
	// With several log directories, the share is that of one of them, which gets a column. [Result.Text] has no diskCases to fill it from.
	perDir := r.LogDirs > 1 && r.diskCases != nil
	if perDir {
		t.Rows[0] = []string{"Case", "broker", "directory", "used", ""} //text:yes
	}
	for i, c := range r.cases() {
		if c.Bytes != nil { // nil if the case does not apply
			used := format.Percent(c.UsagePermille) // a Result alone has no exact figure
			if r.diskCases != nil {
				used = r.diskCases[i].Bar().Share()
			}
			row := []string{c.Title, r.Size(*c.Bytes)}
			if perDir {
				row = append(row, r.Size(r.diskCases[i].Fullest.Peak))
			}
			t.Rows = append(t.Rows, append(row, used, c.status()))
		}
	}
	return t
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

func (r *Result) topicTable() (t layout.Table) {
	if len(r.Topics) < 2 { // there is nothing to rank
		return t
	}
	topics := slices.Clone(r.Topics)
	slices.SortStableFunc(topics, func(x, y TopicResult) int { return cmp.Compare(y.Bytes, x.Bytes) })
	t = layout.Table{Title: "Largest topics, with all replicas", Indented: true, Remarks: true, Rows: [][]string{{"Topic", "size", ""}}} //text:yes
	for _, topic := range topics[:min(len(topics), maxTopicRows)] {
		row := []string{topic.Name, r.Size(topic.Bytes), ""}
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
