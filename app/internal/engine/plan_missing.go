package engine

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file asks for a value of the cluster that a question lacks.

var dependsOnIt = map[string]string{
	"disk": "The disk size depends on it.", "brokers": "The number of brokers depends on it.",
	"retention": "The retention time depends on it.", "retention.bytes": "The retention size depends on it.",
	"throughput": "The highest throughput depends on it.",
}

// request returns the question and the field for the brokers, or for the space that the plan's service sells.
func (j *job) request(key string) (question string, field *view.Field) {
	const storage = "How much storage does the instance have?"
	switch scope := view.InstanceOf(j.Plan.Cluster).Limits().Scope; {
	case key == "brokers":
		return "How many brokers are there?", &view.Field{Key: key, Label: "Brokers", Placeholder: "such as 6"}
	case scope == provider.ReservedStorage:
		return storage, &view.Field{Key: "storage", Label: "Instance storage", Placeholder: "such as 2 TB"}
	case scope == provider.InstanceStorage:
		return storage, &view.Field{Key: "disk", Label: view.InstanceDiskLabel, Placeholder: "such as 2 TB"}
	}
	return "How large is each disk?", &view.Field{Key: "disk", Label: "Size of each disk", Placeholder: "such as 4 TB"}
}

// isMissing reports whether a problem is only an empty field that [job.askFor] can ask for.
func (j *job) isMissing(p view.Problem) bool {
	isSize := slices.Contains([]string{"disk", "storage", "brokers"}, p.Field)
	return isSize && p.Field != j.Plan.Question && j.valuesOf(view.ClusterRow).Get(p.Field) == ""
}

// lacksDisk reports whether the plan names no space to fill. Its log directories may have sizes, as PATH:SIZE.
func (j *job) lacksDisk() bool {
	return len(j.valuesOf(view.ClusterRow).Only("disk", "storage")) == 0 && !strings.Contains(j.Plan.Cluster.Get(view.LogDirs), ":")
}

// askFor returns the request for a missing value, with what is known without it.
func (j *job) askFor(key string) view.PlanAnswer {
	question, field := j.request(key)
	v := view.PlanAnswer{Incomplete: true, Missing: field, Topics: map[string]view.TopicResult{},
		Brief: view.Brief{Headline: view.Plain(question), Question: view.Plain(dependsOnIt[j.Plan.Question])}}

	d := *j.Plan
	d.Question = "disk"
	ctx, scenario := j.loadPlan(d)
	v.Source = j.source(scenario)
	sized, invalid := j.ask(ctx, scenario, answer.Size{For: "disk", FirstScreen: true, AnswerOnly: true})
	if invalid != nil {
		return v // the question reports it once it has the value
	}
	plan := sized.Plan()
	if j.check(); plan == nil {
		return v
	}
	j.sortAsRows(plan)
	drawTopics(&v, plan, sized.Units())
	v.Ranking = j.rankRows(v.Topics, plan)
	v.Topics = j.shownResults(v.Topics)
	if j.Plan.Question == "brokers" && len(j.Files) == 0 { // the other questions replace a factor of the sum
		addTopicSum(&v, plan.Breakdown)
	}
	return v
}

// addTopicSum adds the part of a breakdown that does not depend on the disks.
func addTopicSum(v *view.PlanAnswer, lines []answer.PlanLine) {
	end := slices.IndexFunc(lines, func(l answer.PlanLine) bool { return l.Kind == "average" })
	if end < 1 {
		return
	}
	var sum units.Bytes
	for _, l := range lines[:end] {
		sum += l.Bytes
	}
	name := lines[0].Value[strings.LastIndexByte(lines[0].Value, ' ')+1:]
	unit, _ := units.ParseBytes("1" + name) // all lines have this unit
	total := fmt.Sprintf("%.2f %s", float64(sum)/float64(unit), name)
	v.Breakdown = append(sumLines(lines[:end]), view.SumLine{Class: "subtotal", Label: "All topics", Figure: total})
	v.Question = append(v.Question, view.Sprintf(" The topics keep %s with all replicas.", view.Strong(total))...)
}

// askForDisk adds the field for the size to an answer that has only the usage.
func (j *job) askForDisk(v *view.PlanAnswer, p *planned) {
	_, field := j.request("disk")
	asksForIt := func(g view.Gap) bool { return len(g.Actions) > 0 && g.Actions[0].Key == field.Key }
	isUnsized := p.plan != nil && p.plan.Cases[0].Percent == "" || slices.ContainsFunc(v.Gaps, asksForIt)
	if isUnsized && j.lacksDisk() && j.Plan.View() != link.SizingView {
		if v.Missing = field; p.plan != nil {
			disks := p.plan.Cases[0].Disks
			if i := slices.IndexFunc(disks, func(d answer.PlanDisk) bool { return d.Size > 0 }); i >= 0 {
				field.Placeholder = fmt.Sprintf("such as %s", disks[i].SizeText)
			}
		}
		v.Gaps = slices.DeleteFunc(v.Gaps, asksForIt)
	}
}
