package engine

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/link"
)

// This file finds the field of the Plan tab that a problem or a gap belongs to.

// missingTexts ask for missing input. The core's messages use the CLI's syntax.
var missingTexts = map[string]string{
	"topic.produce": "Enter a throughput such as 5MB/s, a message rate, or a measured size.",
	"topic.keys":    "Enter the number of distinct keys in the topic.",

	view.MeasuredRetention: "The files do not show the retention time that this topic has today. Enter it, or the throughput.",
}

// problemsOf assigns the problems of a question to the fields of the form. invalid may be nil.
func (j *job) problemsOf(invalid *answer.Invalid) (problems []view.Problem) {
	if invalid == nil {
		return nil
	}
	for _, p := range invalid.Problems {
		problem := view.Problem{Field: cmp.Or(p.Field, j.fieldFor(p.Topic, p.Key)), Text: view.Sentence(forPage(p.Text)), Readings: invalid.Readings(p.Key)}
		problem.Field = cmp.Or(j.retentionInsteadOf(problem.Field), problem.Field)
		row, key := view.ParseField(problem.Field)
		values := j.valuesOf(row)
		// With a size, the core's text says why that is not enough.
		if text := missingTexts[key]; text != "" && values.Get(key) == "" && !(key == "topic.produce" && view.HasVolume(values)) {
			problem.Text = text
		}
		problem.Text = cmp.Or(j.factorProblem(row, key), problem.Text)
		if key == view.DurationKey {
			problem.Text = j.durationProblem(row, problem.Text)
		} else if key == view.StartKey {
			problem.Text = j.startProblem(problem.Text)
		} else if key == view.RestoreKey {
			problem.Text = j.restoreProblem(problem.Text)
		}
		if !slices.ContainsFunc(problems, func(other view.Problem) bool { return other.Field == problem.Field && problem.Field != "" }) {
			problems = append(problems, problem)
		}
	}
	return problems
}

// withRowNames rewrites the warnings about a topic's throughput, whose key the form does not show.
func (j *job) withRowNames(s *answer.Scenario, warnings []string) (named []string) {
	doubted := s.DoubtedIn(warnings)
	for _, warning := range warnings {
		if e := doubted[warning]; e.Sets(conf.TopicProduce) && slices.ContainsFunc(j.Plan.Topics, func(r view.Row) bool { return r.Label() == e.Topic }) {
			warning = fmt.Sprintf("Write throughput of %s: %s", view.Clip(e.Topic), view.WithoutKey(warning, e.Key))
		}
		named = append(named, warning)
	}
	return named
}

// retentionInsteadOf returns the field for today's retention if that can replace an empty field for a throughput, or "".
func (j *job) retentionInsteadOf(field string) string {
	row, key := view.ParseField(field)
	if key != "topic.produce" || row == view.ClusterRow || !j.Plan.Topics[row].LacksRetention() || !j.Plan.Topics[row].IsMeasured() || len(j.valuesOf(row).Only(key, view.MeasuredRetention)) > 0 {
		return ""
	}
	return view.RowField(row, view.MeasuredRetention)
}

// valuesOf returns the entered and today's values of a row, or of the cluster.
func (j *job) valuesOf(row int) view.Pairs {
	if row == view.ClusterRow {
		return slices.Concat(j.Plan.Cluster, j.Plan.Today)
	}
	return slices.Concat(j.Plan.Topics[row].Settings, j.Plan.Topics[row].Today)
}

// splitKey splits "topic:key". The topic may be missing.
func splitKey(text string) (topic, key string) {
	colon := strings.LastIndexByte(text, ':')
	return text[:max(colon, 0)], text[colon+1:]
}

// fieldFor returns the field that holds a setting, or should. Without a topic, that is in the first row that lacks it.
func (j *job) fieldFor(topic, setting string) string {
	scope, key := splitKey(setting)
	topic, row := cmp.Or(topic, scope), view.ClusterRow
	if key == view.StartSetting {
		return view.StartKey
	}
	if key == view.RestoreSetting {
		return view.RestoreKey
	}
	if key == view.DurationSetting {
		return j.fieldsOf(view.Pairs{{Key: topic + ":" + key}})[0].Key
	}
	if j.isRemainder(topic) {
		return key
	}
	for i, r := range j.Plan.Topics {
		if r.Label() == topic || topic == "" && row < 0 && j.valuesOf(i).Get(key) == "" { // of two equal names, the later is at fault
			row = i
		}
	}
	row = max(row, 0)
	switch {
	case key == "" || len(j.Plan.Topics) == 0:
		return key
	case len(j.Plan.Topics[row].Settings.Only(key)) > 0:
	case !link.IsTopicSetting(key) || j.Plan.Cluster.Get(key) != "":
		return key
	case key == "record.keys":
		key = "topic.keys"
	case key == "produce":
		key = "topic.produce"
	}
	return view.RowField(row, key)
}

// planBrief returns the brief of an answer, whose fixes and gaps lead to the fields of the form.
func (j *job) planBrief(a *answer.Answer) view.Brief {
	b := j.brief(a)
	b.Fixes = j.planFixes(a)
	for i, g := range a.Brief().Gaps {
		if g.Setting != "" {
			b.Gaps[i].Actions = []view.Action{{Label: "Enter it", Act: view.ActGo, Key: j.fieldFor("", g.Setting)}}
			if field := j.retentionInsteadOf(j.fieldFor("", g.Setting)); field != "" {
				b.Gaps[i].Actions = append(b.Gaps[i].Actions, view.Action{Label: "Or enter today's retention", Act: view.ActGo, Key: field})
			}
		}
	}
	for i, g := range slices.Backward(a.Brief().Gaps) {
		if g.IfSteady { // one button closes them all
			b.Gaps = slices.Delete(b.Gaps, i, i+1)
		}
	}
	return b
}
