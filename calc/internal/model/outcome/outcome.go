// Package outcome reads the facts of one simulated topic: what limits it, whether it stops growing, and what its peak
// consists of. Findings, fixes and reports all take them from here.
package outcome

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
	"maps"
)

// Runner simulates a scenario. It returns false if the answer is no longer wanted.
type Runner func(core.Scenario) (core.Answer, bool)

// RunToEnd is a [Runner] that is never canceled.
func RunToEnd(s core.Scenario) (core.Answer, bool) { return core.Run(s), true }

// Outcome is a simulation with the figures that many rules need.
type Outcome struct {
	Simulated *core.Answer  // without a Disk if it is an example
	Log       sim.LogConfig // after all scheduled changes
	Counts    sim.Counts
	Peak      sim.Peak
	Ages      sim.Ages
	Growth    Growth
	Replicas  int64 // of the topic on the fullest broker

	Run      Runner
	Canceled bool // Run has returned false

	extended     *core.Answer // see [Outcome.BeyondHorizon]
	extendedOnce bool
	fullAt       units.Millis // see [Outcome.estimateFull]
	longest      *roll        // see [Outcome.longestRoll]
}

// Of returns the outcome of a simulation. run is for the further simulations that some facts need.
func Of(a *core.Answer, run Runner) *Outcome {
	t := a.Timeline
	return &Outcome{
		Simulated: Predicting(a), Log: FinalConfig(a), Counts: t.Counts(), Peak: t.Peak(), Ages: t.Ages(), Growth: GrowthOf(a),
		Replicas: a.Scenario.ReplicasPerDisk(), Run: run,
	}
}

// OfSettings returns an outcome that has only the scenario and Log.
func OfSettings(s core.Scenario) *Outcome {
	a := &core.Answer{Scenario: s}
	return &Outcome{Simulated: a, Log: ConfigAt(a, intmath.Add(s.Horizon(), 1))}
}

// IsSimulated reports whether the outcome has more than the settings.
func (o *Outcome) IsSimulated() bool { return o.Run != nil }

// Simulate runs another scenario. It returns nil if the run is canceled or Kafka fails.
func (o *Outcome) Simulate(s core.Scenario) *core.Answer {
	if o.Canceled {
		return nil
	}
	if o.extended != nil && sameSettings(s, o.extended.Scenario) {
		return o.extended
	}
	a, ok := o.Run(s)
	o.Canceled = !ok
	if !ok || a.Timeline.Err() != nil {
		return nil
	}
	return &a
}

func sameSettings(a, b core.Scenario) bool {
	return maps.Equal(maps.Collect(a.Input().Changed()), maps.Collect(b.Input().Changed()))
}

// CostOf estimates the events that running a scenario takes. With skew, several partitions are simulated.
func CostOf(s core.Scenario) int64 {
	if s.Skewed() {
		return s.EventBound() * min(s.Partitions(), 16)
	}
	return s.EventBound()
}
