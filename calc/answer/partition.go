package answer

import (
	"bytes"
	"cmp"
	"io"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/report"
)

// Partition asks how much disk the selected topic uses over time, and why. Detail is a *calc.Answer. The answer also has
// the formats [CSV] and [Markdown].
type Partition struct {
	// Events is the number of events to list, report.AllEvents or report.Outline.
	Events int64
}

func (q Partition) ask(j *job) (*Answer, error) {
	t := j.in.Topic(j.step)
	if err := invalidTopics(&t.Review, t.Input, report.ProblemsJSON); err != nil {
		return nil, err
	}
	simulated := j.simulate(t)
	if j.ctx.Err() != nil {
		return nil, j.ctx.Err()
	}
	o := report.Options{Input: t.Written(), Events: q.Events, Warnings: t.Warnings, Assumed: t.Assumed}
	judged := fit.OfTopic(j.in, t, simulated)
	a := j.partitionAnswer(judged, simulated, t)
	a.topic = judged
	a.Summary = judged.Provisional(nil).Summary()
	asked := func(w io.Writer) io.Writer { return fit.Asked{Writer: w, Topic: judged, Summary: a.brief().Summary()} }
	a.formats = map[Format]func(io.Writer) error{
		Text:     func(w io.Writer) error { return report.WriteText(asked(w), simulated, o) },
		Markdown: a.writeReport,
		JSON:     func(w io.Writer) error { return report.WriteJSON(asked(w), simulated, o) },
		CSV:      always(func() []byte { return report.CSV(simulated) }),
	}
	return j.planned(q, a), nil
}

// AgeHeadline answers a [Partition] question with how long records stay, such as "Records stay for up to 37 days, not 30 days".
// It is "" if the retention time does not decide that, or if the brief has more to say than a size.
func (a *Answer) AgeHeadline() string {
	if a.topic == nil || a.brief().Status != brief.OK || a.brief().Headline != a.topic.Provisional(nil).Headline {
		return ""
	}
	return a.topic.Stay()
}

func (j *job) simulate(t *scenario.Topic) *calc.Answer {
	return new(calc.RunWith(t.Scenario, func(at calc.Millis) bool { return j.advance(int64(at), int64(t.Scenario.Horizon())) }))
}

// partitionAnswer returns the answer for a simulated topic, without its summary and its formats.
func (j *job) partitionAnswer(judged *fit.Topic, simulated *calc.Answer, t *scenario.Topic) *Answer {
	judged.Alive = func() bool { return j.advance(1, 1) }
	a := &Answer{
		Assumed:  append(report.Assumptions(simulated), t.Assumed...),
		Warnings: t.Warnings, Detail: simulated, judged: judged, draft: judged.Draft, othersGrowUntil: t.OthersGrowUntil,
	}
	if judged.Normal.Series != nil {
		a.Fullest = &LogDir{judged.Normal.Peak, judged.Normal.Size}
	}
	switch {
	case judged.Fails():
		a.Status = Fails
	case !t.HasThroughput() || simulated.Disk != nil && judged.Unknown != nil:
		a.Status = InputNeeded
	}
	return a
}

// Compare asks what changes for the selected topic in another scenario. The answer's figures are for that scenario. Detail is
// a [2]*calc.Answer: before and after. The answer also has the format [Markdown]. To compare all topics, use [CompareClusters].
// That is also the answer if the change adds a topic, and none is selected.
type Compare struct {
	With *Scenario
}

func (q Compare) ask(j *job) (*Answer, error) {
	if today, changed, reachesAll := j.selectingChanged(q); today != nil {
		a, err := Compare{changed}.ask(&job{j.ctx, today})
		if err == nil {
			a.isAboutAll = reachesAll || a.judged.SharesDisks()
		}
		return a, err
	}
	today, now := compared(j.ctx, j.Scenario, q.With, true)
	q.With = now
	j = &job{j.ctx, today}
	before := j.in.Topic(j.step)
	overlay := q.With.in.Overlay(j.in, before.Read)
	after, both := overlay.Topic(j.step), before.Review
	both.Merge(&after.Review)
	both.Warnings = slices.Concat(both.Warnings, overlay.Removed, overlay.Kept)
	if err := invalidTopics(&both, calc.Input{}, report.CompareProblemsJSON); err != nil {
		return nil, err
	}
	before.FollowAsLong(after)
	old, changed := j.simulate(before), j.simulate(after)
	if j.ctx.Err() != nil {
		return nil, j.ctx.Err()
	}
	judged := fit.OfTopic(overlay.Scenario, after, changed)
	a := j.partitionAnswer(judged, changed, after)
	baseline := fit.OfTopic(j.in, before, old)
	a.Summary = judged.Provisional(baseline).Summary()
	assumed := slices.Concat(before.Assumed, after.Assumed)
	a.draft = func() brief.Draft {
		d := fit.Compare(baseline, judged)
		for _, kept := range overlay.Kept { // the difference may not be the one that was meant
			d.Say(brief.Doubt, format.Sentence(kept))
		}
		return d
	}
	a.Warnings, a.Detail = both.Warnings, [2]*calc.Answer{old, changed}
	a.formats = map[Format]func(io.Writer) error{
		Text: always(func() []byte {
			_, belowSummary, _ := bytes.Cut(report.CompareText(old, changed, assumed...), []byte("\n\n"))
			return append(overlay.Preface(), belowSummary...)
		}),
		Markdown: a.writeReport,
		JSON:     a.withSummary("sentence", func() ([]byte, error) { return report.CompareJSON(old, changed, both.Warnings, assumed...) }),
	}
	return j.planned(q, a), nil
}

// selectingChanged returns both sides with the one topic selected that the change names. They are nil unless the selection is open.
// reachesAll reports that the change has settings for the other topics too.
func (j *job) selectingChanged(q Compare) (today, changed *Scenario, reachesAll bool) {
	name := changedTopic(j.in.Settings, q.With.in.Settings)
	if j.in.Selected != "" || !j.in.HasTopic(name) {
		return nil, nil, false
	}
	if j.in.InferredFrom() == nil {
		if t, _ := j.in.TopicAlone(); !t.Failed() && t.Name == name {
			return nil, nil, false
		}
	}
	selects := func(in *scenario.Input) { in.Selected, in.SharesSettings = name, true }
	with := *q.With
	with.in = with.in.ReachingSomeTopic(j.in)
	return j.edited(selects), with.edited(selects), with.in.ChangesAllTopics()
}

// changedTopic returns the topic that the changed settings name, or "" unless there is exactly one.
func changedTopic(before, after []calc.Pair) (topic string) {
	for _, p := range after {
		if name, _, named := names.CutTopic(p.Key); named && !scenario.HasValue(before, p) {
			topic = cmp.Or(topic, name)
			if topic != name {
				return ""
			}
		}
	}
	return topic
}
