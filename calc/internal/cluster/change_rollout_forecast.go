package cluster

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// This file finds how full the disks get before and after the moves of a rollout.

// forecaster has the topics in today's places, and in those that the exported moves give them.
type forecaster struct {
	run             *runner
	today, exported *usage.Workload
}

// Forecast sets Peak, FullBefore and Full for the disk.growth before the change, and after it. A new rollout has none.
func (o *Rollout) Forecast(before, after usage.DiskGrowth) {
	f := o.forecaster
	if o.Replicas > 0 {
		_, o.FullBefore = f.forecast(f.today, before)
	}
	o.Peak, o.Full = f.forecast(f.exported, after)
}

// FullWith is Full for the topics and sizes of another result, which has only a part of the change.
func (o *Rollout) FullWith(part *Result, growth usage.DiskGrowth) calc.Millis {
	f := o.forecaster
	_, full := f.forecast(placedAs(part.layout.runner.sizes(), f.exported.Topics), growth)
	return full
}

// forecast returns the peak of the fullest log directory, and when the first one is full.
func (f forecaster) forecast(w *usage.Workload, growth usage.DiskGrowth) (Level, calc.Millis) {
	c := f.run.cluster.Planned()
	c.Brokers, c.Balanced, c.Seeds = f.run.d.withRemovedBrokers(), false, 1
	e := usage.Evaluate(w, usage.NewPlacement(c, w.Topics))
	fullest, _ := e.WorstWith(growth, usage.NoFailure) // the run has placed these topics
	full, _ := e.FullWith(growth)
	return Level{fullest.Peak, fullest.Size}, full
}

// placedAs gives the topics of a workload the replicas of those with the same names.
func placedAs(w *usage.Workload, placed []usage.Topic) *usage.Workload {
	index := map[string]int{}
	for i, t := range placed {
		index[t.Name] = i
	}
	for i, t := range w.Topics {
		if k, exists := index[t.Name]; exists && len(placed[k].Profiles) == len(t.Profiles) {
			w.Topics[i] = placed[k]
			w.Topics[i].Profiles = t.Profiles
		}
	}
	return w
}
