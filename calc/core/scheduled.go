package core

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/units"
)

// ScheduledChange is one entry of the setting steps, as it was typed. It has either Sets, or one of [StepVerbs].
type ScheduledChange struct {
	At             units.Millis
	Sets           conf.Edits
	Verb, Argument string // Argument may be ""
}

// ScheduledChanges returns the valid entries of the setting steps, in order of time.
func (in Input) ScheduledChanges() (all []ScheduledChange) {
	text, _ := in.Given("steps")
	steps, _ := parseSteps(text) // [NewScenario] reports the others
	for _, step := range steps {
		change := ScheduledChange{At: step.at, Sets: step.sets}
		if fields := strings.Fields(step.text); step.sets == nil {
			change.Verb, change.Argument = fields[1], strings.Join(fields[2:], " ")
		}
		all = append(all, change)
	}
	return all
}

// StepVerbs returns the actions that the setting steps accepts.
func StepVerbs() []string { return slices.Clone(stepVerbs[:]) }
