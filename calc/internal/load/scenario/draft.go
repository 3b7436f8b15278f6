package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/units"
)

// This file derives a scenario from an input.

// Scenario calculates what follows from the input. It translates no usual names, so a setting that a caller adds needs its key and a plain value.
func (in Input) Scenario() *Scenario {
	d := draftOf(in) // has the files, one value for each key, and the goals
	d = d.withCheckedPrices()
	d = d.withListedBrokers()  // has the number of brokers
	d = d.withDividedStorage() // has the disk of each; needs that number
	d = d.withAccount()        // has what is on those disks today
	d.units = format.Choose(d.in.written)
	d = d.withExplainedGrowth() // needs the used space and the units
	d = d.withCheckedGrowth()
	d = d.withStorageKey() // last, because the steps above read the key that was typed

	s := d.scenario()
	s.Command = Command{settings: in.Settings, read: d.entered}
	s.results = resultsOf(s)
	return s
}

// draft is an input on its way to a [Scenario]. Each step takes a draft by value and returns the next, so no step changes a scenario, and
// no question sees an unfinished one.
type draft struct {
	in       Input
	entered  conf.Edits // the settings of the input, with their repetitions
	goals    Goals
	problems []*units.FieldError // see [Scenario.InvalidGoals]
	units    format.Choice
	topics   func(name string) TopicToday // see [TodayIn]
}

// draftOf returns the first draft, which needs no merge.
func draftOf(in Input) draft {
	in.Problems, in.Warnings = slices.Clone(in.Problems), slices.Clone(in.Warnings)
	in.forgetNamedTopics()
	in.readFiles()
	in.warnOfPurchased(in.Settings, in.Inventory.Service)
	entered := in.dropReplacedSettings()
	in.forgetHorizonDate()

	d := draft{in: in, entered: entered, problems: slices.Concat(in.unreadable, in.scheduleProblems()), topics: TodayIn(in.Inventory)}
	for _, p := range in.Settings {
		if err := d.goals.set(p); err != nil {
			d.problems = append(d.problems, err)
		}
	}
	return d
}

// scenario returns the draft as it is, for a step that needs a merge.
func (d draft) scenario() *Scenario {
	return &Scenario{Input: d.in, Goals: d.goals, InvalidGoals: d.problems, Units: d.units, today: d.topics}
}

func (d draft) terms() terms { return d.in.terms(d.goals) }

// reject refuses a setting, also for every later edit of the input.
func (d *draft) reject(problem *units.FieldError) {
	d.in.reject(problem)
	d.problems = append(d.problems, problem)
}
