package diff

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/input/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/output/brief"
	"github.com/partsize/partsize/calc/internal/output/format"
	output "github.com/partsize/partsize/calc/internal/output/layout"
	"github.com/partsize/partsize/calc/internal/question/fit"
)

// Draft returns the verdict. The check is about the change, but the status is that of the disks after it. s is the input of both sides.
func (r *Result) Draft(s *scenario.Scenario) brief.Draft {
	disks := fit.Disks{Scenario: s, Goals: s.Goals, Cluster: r.brokers, Units: r.units()}
	d := disks.Draft(r.unused)
	d.Gaps, d.Assumed, d.Next = append(d.Gaps, r.Gaps...), r.Assumed, []brief.Step{{Type: "--details", For: "all topics and settings, the method"}}
	d.Question = fmt.Sprintf("%s, %d unchanged", textfmt.Count(len(r.Topics), "topic changes", "topics change"), r.Unchanged)
	sentences := slices.DeleteFunc(r.sentences(calc.Printable), func(s string) bool { return strings.HasPrefix(s, notCompared) }) // the gaps say it
	n := 1
	for n < len(sentences) && len(strings.Join(sentences[:n+1], " ")) < 110 {
		n++
	}
	d.Headline, d.Findings = strings.TrimSuffix(strings.Join(sentences[:n], " "), "."), append(r.alerts(calc.Printable), strings.Join(sentences[n:], " "))
	d.Known, d.Findings = fit.Clause(sentences[0]), slices.DeleteFunc(d.Findings, func(finding string) bool { return finding == "" })
	if r.losses(calc.Printable) != nil || r.count(func(t *Topic) bool { return t.after == nil }) > 0 {
		d.Headline = fmt.Sprintf("Deletes records. %s", d.Headline)
	}
	if r.ExceedsMaxIncrease() || r.Disk != nil && r.Disk.Filling != nil {
		d.Status = brief.Fails
	}
	if r.Disk != nil {
		d.Question += fit.Brokers(r.brokers, d.Units)
	}
	if disk := r.Disk; disk != nil && !disk.unknown() {
		for i, dir := range slices.Compact([]Dir{disk.After, disk.Fullest}) {
			bar := disks.Bar(usage.Case{Fullest: usage.Fullest{Peak: dir.Peak, Size: dir.Size}}, calc.Never)
			bar.Label = []string{"After", "Fullest"}[i]
			if !disk.Exceeded && !r.simulated && disk.above(dir) { // limits that were loose before predict nothing
				bar.Aside, bar.Note, d.Status = true, "at the size limits", brief.Worst(d.Status, brief.Tight)
			}
			d.Bars = append(d.Bars, bar)
		}
		d.BarsTitle, d.Bars = disk.subject(calc.Printable), slices.Insert(d.Bars, 0, brief.Bar{Label: "Before", Peak: disk.Before.Peak, Size: disk.Before.Size, Aside: true})
		if disk.Exceeded && disk.Filling == nil {
			if d.Fixes = disks.Hardware(r.placed); r.brokerSentences() != nil { // a setting would hide the change
				for i := range d.Fixes {
					d.Fixes[i].Effect += "; " + "set it in the files"
				}
			}
		}
	}
	if d.Figures = r.topicTable(4); len(d.Figures.Rows) > 0 {
		if what := r.Topics[0].what(calc.Printable); r.Increase() > 0 && r.Topics[0].Settings != nil {
			d.Cause = fmt.Sprintf("The largest change is in %s: %s.", r.Topics[0].Name, strings.Join(what[:min(len(what), 3)], ", "))
		}
	}
	if r.placed != nil {
		fit.Survive(&d, s.Goals.OfDisks().Survive, r.placed.Brokers, r.placed.Topics)
	}
	d.Cost = disks.Cost()
	if price := s.Goals.Price; price > 0 && r.Increase() != 0 {
		money := func(b calc.Bytes) string { return format.Money(format.Cents(b, 1, price)) }
		d.Cost = fmt.Sprintf("the data costs %s → %s per month", money(r.comparableBefore), money(r.comparableAfter))
		d.Unused = slices.DeleteFunc(d.Unused, func(key string) bool { return key == "disk.price" })
	}
	return d
}

func (r *Result) topicTable(most int) (t output.Table) {
	if len(r.Topics) == 0 {
		return t
	}
	t.Rows = [][]string{{"Topic", "before", "after", "difference"}} //text:yes
	for _, topic := range output.FirstRows(r.Topics, most) {
		before, after, difference := topic.cells(r.units())
		t.Rows = append(t.Rows, []string{topic.Name, before, after, difference})
	}
	if more := len(r.Topics) + 1 - len(t.Rows); more > 0 {
		t.More = textfmt.Count(more, "more topic", "more topics")
	}
	return t
}

// WriteDetails writes the whole result, without the warnings.
func (r *Result) WriteDetails(l output.Writer) {
	l.Paragraph(r.Summary())
	l.List("", r.alerts(calc.Printable))
	l.Table(r.topicTable(len(r.Topics)))
	for _, t := range r.Topics {
		l.Heading(t.Name)
		l.List("", t.what(calc.Printable))
	}
	if notes := r.notes(); notes != nil {
		l.Paragraph(strings.Join(notes, " "))
	}
	output.Assumptions(l, r.Assumed)
}
