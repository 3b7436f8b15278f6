package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/units"
)

// This file separates what a change does from what the passing of time does to logs that nothing limits.

// Rising returns the profiles that still rise at the end of the simulation. Those of a topic that settles later are left out.
func (t *Transition) Rising(settlesLater func(topic string) bool) (profiles []int) {
	e := t.evaluation
	seen := make([]bool, len(e.Profiles))
	for _, topic := range e.Topics {
		for _, i := range topic.Profiles {
			if !seen[i] && e.Profiles[i].keepsRising() && !settlesLater(topic.Name) {
				profiles = append(profiles, i)
			}
			seen[i] = true
		}
	}
	return profiles
}

// keepsRising reports whether a replica gains at least half as fast in the last quarter of the time as on average.
func (p *Profile) keepsRising() bool {
	const fewestIntervals = 8
	if p.Settled != nil || p.SteadyFrom > 0 || len(p.High) < fewestIntervals {
		return false
	}
	last := p.High[len(p.High)-1]
	return last-slices.Max(p.High[1:3*len(p.High)/4]) > max(last-p.High[1], 0)/8
}

// StartOfRise returns the size from which a rising series starts, after the deletions of its first interval.
func (c Series) StartOfRise() units.Bytes {
	perInterval := (c[len(c)-1] - c.At(1)) / units.Bytes(max(len(c)-2, 1))
	return max(c.At(1)-2*perInterval, 0)
}

// Without returns the transition if some [Transition.Rising] profiles stayed at their start. The error is that of a canceled evaluation.
func (t *Transition) Without(rising []int) (*Transition, error) {
	if rising == nil {
		return t, nil
	}
	from := t.evaluation
	w := &Workload{from.Axis, from.Topics, slices.Clone(from.Workload.unstaggered().Profiles)}
	for _, i := range rising {
		w.Profiles[i] = Profile{Peak: w.Profiles[i].High.StartOfRise()}
	}
	e := Evaluate(w, from.Placement)
	e.Alive = from.Alive
	_, still, err := e.Transition(t.Today, t.goals)
	return still, err
}
