package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/usage"
)

// measureRemote gives each simulated class its size in remote storage.
func (r *runner) measureRemote() {
	if r.stopped {
		return
	}
	// The sum must be for one time, so a log that never settles keeps all at the horizon.
	mayExtend := !HorizonChosen(r.d) && !slices.ContainsFunc(r.classes, func(c class) bool {
		_, settles := c.scenario.SteadyHorizon()
		return c.remote > 0 && !settles
	})
	for i := range r.classes {
		c := &r.classes[i]
		if _, isTiered := c.scenario.Remote(); !isTiered {
			continue
		}
		log := usage.RemoteLog{TieredScenario: c.scenario, Today: c.stored, Simulated: c.remote}
		if t := c.topic; t.stored == nil && t.size != nil && !c.unknown {
			log.Today.Retained = usage.MeasuredRetained(c.scenario, t.size)
		}
		c.remoteSize = log.Size(r.horizon, mayExtend)
	}
}

// RemoteSizeOf returns [Profile.Remote] with the time that it is for.
func RemoteSizeOf(p *Profile) usage.RemoteSize { return p.remoteSize }
