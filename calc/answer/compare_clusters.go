package answer

import (
	"context"
	"errors"
	"slices"

	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// CompareClusters is [Compare] for all topics. The answer is that of [Cluster] for the changed scenario, and its brief has the
// difference from the baseline. The errors are those of [Ask].
func CompareClusters(ctx context.Context, baseline, changed *Scenario) (*Answer, error) {
	baseline, changed = compared(baseline, changed, false)
	before, err := Ask(ctx, baseline, Cluster{AnswerOnly: true})
	if err != nil {
		return nil, err
	}
	a, err := Ask(ctx, changed, Cluster{})
	if err != nil {
		hintAtNewTopics(err, baseline)
		return nil, err
	}
	for _, warning := range before.Warnings {
		if !slices.Contains(a.Warnings, warning) {
			a.Warnings = append(slices.Clip(a.Warnings), warning)
		}
	}
	a.disks.Baseline = before.disks
	draft := a.draft
	a.draft = func() brief.Draft {
		d := draft()
		a.disks.AddBaseline(&d, len(a.shortened) > 0)
		d.Unused = unusedOnBothSides(d.Unused, baseline.in, func() []string { return before.draft().Unused })
		return d
	}
	return a, nil
}

// hintAtNewTopics says how to add a topic, if a change names one that the baseline lacks.
func hintAtNewTopics(err error, baseline *Scenario) {
	hint := `to add a topic, pass all topics to "partsize cluster"`
	if len(baseline.in.Files) > 0 {
		hint = "to add a topic, put it in a second file, and use: partsize compare FILE SECOND_FILE --before FILE"
	}
	if invalid, ok := errors.AsType[*Invalid](err); ok {
		for i, p := range invalid.Problems {
			if p.Topic != "" && !baseline.in.HasTopic(p.Topic) {
				invalid.Problems[i].Hint = hint
			}
		}
	}
}

// withVerdictOnAll gives the answer about one topic the brief and the text of [CompareClusters], which has the losses of the other
// topics too. Detail and the JSON fields stay those of a [Compare].
func (a *Answer) withVerdictOnAll(j *job, q Compare) (*Answer, error) {
	all, err := CompareClusters(j.ctx, j.Scenario, q.With)
	if err != nil {
		return nil, err
	}
	a.Status = all.Status
	a.Summary = all.Summary
	a.Fullest = all.Fullest
	a.Warnings = all.Warnings
	a.brief = all.brief
	a.details = all.details
	delete(a.formats, Text) // it has the details of the one topic
	return a, nil
}

// compared is [scenario.Compared].
func compared(baseline, changed *Scenario, oneTopic bool) (_, _ *Scenario) {
	before, after := *baseline, *changed
	before.in, after.in = scenario.Compared(baseline.in, changed.in, oneTopic)
	return &before, &after
}
