package engine

import (
	"fmt"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/sizing"
)

// This file has what the answer to a change adds to that of a plan.

var courseSentences = map[sizing.Kind]string{
	sizing.Normal:     "The fullest disk, from today on.",
	sizing.BrokerLost: "The fullest disk from today on, with a broker lost.",
	sizing.RackLost:   "The fullest disk from today on, with a rack lost.",
}

// courseOf returns the picture of the deciding case over time. drawn has its disks.
func courseOf(p *planned, c answer.PlanCase, drawn view.Case) *view.Case {
	course := &view.Case{ID: view.CourseCase, Label: "Over time", Level: drawn.Level, Figure: drawn.Figure, Chart: new(outlook(p, c))}
	course.Sentence = view.Plain(courseSentences[c.Kind])
	if today := c.Change.Today; today != drawn.Figure {
		course.Figure = fmt.Sprintf("%s → %s", strings.TrimRight(today, "%\u00a0 "), drawn.Figure) // one sign is enough
	}
	return course
}

// baselineProblems returns one problem for an invalid typed baseline, whose fields are not on screen, or nil.
func (j *job) baselineProblems() []view.Problem {
	before, _ := j.Plan.BeforeChange()
	if j.Plan.Baseline == nil {
		return nil
	}
	defer func(plan *view.Document) { j.Plan = plan }(j.Plan)
	j.Plan = &before
	ctx, scenario := j.loadPlan(before)
	if _, invalid := j.ask(ctx, scenario, answer.Cluster{AnswerOnly: true}); invalid != nil {
		return []view.Problem{{Text: fmt.Sprintf("Today's cluster is invalid. %s Select “Edit today” to correct it.", j.problemsOf(invalid)[0].Text)}}
	}
	return nil
}

// changeProblem returns the page's text for a problem with a factor or with the usage of today's disks, or "".
func (j *job) changeProblem(row int, key string) string {
	switch text := j.valuesOf(row).Get(key); {
	case key == "topic.produce" && view.IsFactor(text) && row != view.ClusterRow && view.ChangeOf(j.Plan).Today(row) == nil:
		return "Enter a rate. A factor needs a topic that exists today."
	case key == view.UsedKey && len(j.Plan.Topics) > 1:
		return "This stands for all topics. Clear it to enter several."
	}
	return ""
}
