package problem

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
)

// This file removes the scheduled changes that would replace the solved value during the simulation.

// isSolved reports whether a setting is the retention that is solved for.
func (p *Problem) isSolved(setting conf.Edit) bool {
	row, _, _ := core.SettingOf(setting.Key)
	return p.SolvesFor(strings.TrimPrefix(row.Key, "local."))
}

// changesBesideSolved returns the steps of a cluster without the solved setting of the varied topics. The other settings of a step
// stay, and so does its effect on the other topics.
func (p *Problem) changesBesideSolved(changes []cluster.Change) (kept []cluster.Change, dropped bool) {
	for _, c := range changes {
		set, _ := c.Do.(cluster.Set)
		if !slices.ContainsFunc(set.Settings, p.isSolved) {
			kept = append(kept, c)
			continue
		}
		others := slices.DeleteFunc(slices.Clone(set.Settings), p.isSolved)
		if len(others) > 0 {
			kept = append(kept, cluster.Change{At: c.At, Do: cluster.Set{Topic: set.Topic, Settings: others}, Place: c.Place})
		}
		for i := range p.topics.Topics {
			switch t := &p.topics.Topics[i]; {
			case !cluster.StepApplies(set, t):
			case slices.Contains(p.varied, i):
				dropped = true
			default:
				kept = append(kept, cluster.Change{At: c.At, Do: cluster.Set{Topic: t.Name, Settings: set.Settings}, Place: c.Place})
			}
		}
	}
	return kept, dropped
}

// dropSolvedSteps removes the solved setting from the setting steps of the varied topics, and reports whether one had it.
func (po poser) dropSolvedSteps() (dropped bool) {
	p := po.problem
	isSolved := func(field string) bool {
		key, _, _ := strings.Cut(field, "=")
		return p.isSolved(conf.Edit{Key: key})
	}
	for _, i := range p.varied {
		t := &p.topics.Topics[i]
		text, _ := p.topics.TopicInput(t).Given("steps")
		var kept []string
		changed := false
		for step := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ';' || r == '\n' }) {
			fields := strings.Fields(step)
			if !slices.ContainsFunc(fields, isSolved) {
				kept = append(kept, step)
				continue
			}
			fields = slices.DeleteFunc(fields, isSolved)
			if len(fields) > 1 { // the first field is the time
				kept = append(kept, strings.Join(fields, " "))
			}
			changed = true
		}
		if changed {
			_ = t.Set("steps", strings.Join(kept, ";")) // the remaining steps were valid
			dropped = true
		}
	}
	return dropped
}
