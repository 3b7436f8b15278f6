package cluster

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Phase is the config that a topic has from some time on.
type Phase struct {
	From units.Millis
	Log  sim.LogConfig
}

// Phases are the configs of a topic in order of time, however they were typed. The first one starts today.
type Phases []Phase

// PhasesOf returns at least one phase.
func PhasesOf(d *Description, t *Topic) Phases {
	all := Phases{{0, LogOf(d, t)}}
	if t.cut.Ends() {
		all = append(all, Phase{t.cut.From, LogOf(d, DuringCut(t))}, Phase{t.cut.To, LogOf(d, t)})
	}
	for _, step := range typedSteps(d, t) {
		if change, ok := step.Do.(sim.Configure); ok {
			all = append(all, Phase{step.At, change.Log})
		}
	}
	stable.Sort(all, func(a, b Phase) int { return cmp.Compare(a.From, b.From) })
	return all
}

// Shortest returns the config that keeps the least.
func (p Phases) Shortest() sim.LogConfig {
	log := p[0].Log
	for _, phase := range p {
		if keepsLonger(phase.Log, log) {
			log = phase.Log
		}
	}
	return log
}

// Dips reports whether some phase keeps less than another.
func (p Phases) Dips() bool {
	shortest := p.Shortest()
	return slices.ContainsFunc(p, func(phase Phase) bool { return keepsLonger(shortest, phase.Log) })
}

// At returns the config at a time.
func (p Phases) At(t units.Millis) (log sim.LogConfig) {
	for _, phase := range p {
		if phase.From <= t {
			log = phase.Log
		}
	}
	return log
}

// keepsLessForSomeTime reports whether some topic's settled size hides a level that it has before, or after, a step.
func (d *Description) keepsLessForSomeTime() bool {
	deletes := func(step sim.Step) bool {
		switch step.Do.(type) {
		case sim.DeleteRecords, sim.DeleteTopic:
			return step.At > 0
		}
		return false
	}
	for i := range d.Topics {
		t := &d.Topics[i]
		if p := PhasesOf(d, t); p[len(p)-1].From > 0 && p.Dips() || slices.ContainsFunc(typedSteps(d, t), deletes) {
			return true
		}
	}
	return false
}
