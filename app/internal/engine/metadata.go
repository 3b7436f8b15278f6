package engine

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/report"
)

func init() { handle(view.MetadataPanel, (*job).metadata) }

func (j *job) metadata() (v view.Metadata) {
	ctx, scenario := j.load(j.Settings, j.Options.Only(link.MoreTopics, link.TieredTopics, link.Unknown))
	a, invalid := j.ask(ctx, scenario, answer.Metadata{})
	if invalid != nil {
		for _, p := range invalid.Problems {
			v.Problems = append(v.Problems, view.Problem{Text: view.Sentence(p.Text)})
		}
		return v
	}
	f := *a.Detail.(*calc.MetadataFinding) // a link always has a topic to check
	hasMain := f.Topics[0].Name == link.MainTopicName(j.Settings)
	v.Premise = j.metadataPremise(a.Assumed, hasMain)
	title, bad, costly := report.MetadataVerdict(&f)
	v.Verdict = view.Notice{Level: view.OK, ID: fmt.Sprint(f.Verdict), Title: title, Text: report.MetadataLede(&f)}
	if bad {
		v.Verdict.Level = view.Error
	} else if costly {
		v.Verdict.Level = view.Warning
	}
	if lives := report.LivesOf(&f); lives.OK {
		v.Lifetimes = chart.Lifetimes(&lives)
	}
	for _, step := range report.MetadataSteps(&f) {
		v.Steps = append(v.Steps, view.Event{Text: step.Words, Current: step.Now})
	}
	if curve, ok := report.CurveOf(&f); ok {
		v.Curve = chart.Orphans(&curve, f.Restart.At)
	}
	v.Restart, v.RestartAt, v.Horizon = report.RestartWords(&f), min(f.Restart.At, f.Horizon), f.Horizon
	v.Disk, v.Actions = metadataDisk(&f)
	v.Minimum, v.Excluded = minimumRetention(&f.Least)
	v.Findings = findingNotices(report.MetadataTraps(&f))
	if len(f.Windows) > 0 {
		v.Orphans = new(report.DangerOf(&f))
	}
	if len(f.Topics) > 1 || !hasMain {
		v.Risks = riskTable(f.Topics)
	}
	return v
}

// metadataPremise says which topics were checked, and with which throughput. hasMain reports whether the main topic is one.
func (j *job) metadataPremise(assumed []calc.Assumption, hasMain bool) string {
	var sentences []string
	if !hasMain {
		sentences = append(sentences, "This topic is not tiered, so the check covers only the other topics that are.")
	}
	for _, a := range assumed {
		if a.Key == "remote.storage.enable" || a.Key == link.MoreTopics+":produce" {
			sentences = append(sentences, a.Why)
		}
	}
	if in := j.input(); hasMain && !in.HasThroughput() {
		sentences = append(sentences, fmt.Sprintf("The throughput is unknown, so the sizes and costs are an example at %s per partition.", in.Get("produce")))
	}
	return strings.Join(sentences, " ")
}

func metadataDisk(f *calc.MetadataFinding) (t view.Table, actions []view.Action) {
	t = view.Table{Caption: "Disk usage of the metadata topic", Note: fmt.Sprintf("Peak disk usage of the metadata topic within %s.", report.Span(f.Horizon)),
		Columns: view.Columns(2, 4, "Setting", "Retention", "Per broker", "All replicas")}
	for i, label := range []string{"Current", "Recommended", "Kafka's default"} {
		d := []calc.MetadataDisk{f.Disk, f.Advised, f.Default}[i]
		t.Rows = append(t.Rows, view.Cells(label, report.RetentionText(d.Retention), report.SizeText(d.PerBroker), report.SizeText(d.Total)))
	}
	if advised := f.Least.Advised; f.Least.OK && f.Retention != advised {
		actions = append(actions, setAction(fmt.Sprintf("Set the retention to %s", report.RetentionText(advised)), view.MetadataRetention, advised.Text()))
	}
	if f.Retention >= 0 {
		actions = append(actions, setAction("Set the retention to unlimited", view.MetadataRetention, "-1"))
	}
	return t, actions
}

func minimumRetention(least *calc.LeastRetention) (b view.Breakdown, excluded []view.Words) {
	b.Title = "Minimum safe metadata retention"
	for _, term := range least.Terms {
		amount := report.Span(term.Time)
		if term.Time == calc.Never {
			amount = "Unlimited"
		}
		b.Lines = append(b.Lines, view.BreakdownLine{Label: view.Capitalize(term.Name), Amount: amount, Note: view.Sentence(term.Why) + " " + strings.Join(term.Keys, ", ")})
	}
	if least.OK {
		roundedUp := (least.Time + calc.Second - 1) / calc.Second * calc.Second
		b.Total = view.BreakdownLine{Label: "Minimum", Amount: report.RetentionText(roundedUp), Note: least.Time.Exact()}
		b.Notes = []view.Words{view.Sprintf("Recommended, with a margin of one day: %s.", view.Strong(report.RetentionText(least.Advised)))}
	} else {
		b.Total = view.BreakdownLine{Label: "Minimum", Amount: "Unlimited"}
		b.Notes = []view.Words{view.Sprintf("Only unlimited retention is safe: %s.", least.Why)}
	}
	for _, term := range least.Without {
		excluded = append(excluded, view.Sprintf("%s %s %s", view.Strong(view.Sentence(term.Name)), view.Sentence(term.Why), view.Code(strings.Join(term.Keys, ", "))))
	}
	return b, excluded
}

// riskTable lists the topics that are at risk first, earliest first.
func riskTable(topics []calc.TopicRisk) view.Table {
	const maxRows = 25
	topics = slices.Clone(topics)
	slices.SortStableFunc(topics, func(a, b calc.TopicRisk) int { return cmp.Compare(a.First.Lost, b.First.Lost) })
	t := view.Table{ID: "risks", Title: "Risk per topic", Caption: "Risk per topic",
		Columns: view.Columns(1, 4, "Topic", "Partitions", "Segments at risk", "Size", "At risk from")}
	for _, topic := range topics[:min(len(topics), maxRows)] {
		from := "No risk"
		if topic.AtRisk() {
			from = report.Span(topic.First.Lost)
		}
		t.Rows = append(t.Rows, view.Cells(topic.Name, report.Number(topic.Partitions), report.Number(topic.Segments), report.SizeText(topic.Stored), from))
	}
	if more := len(topics) - maxRows; more > 0 {
		t.Note = view.Count(more, "%s more topic is not listed.", "%s more topics are not listed.")
	}
	return t
}
