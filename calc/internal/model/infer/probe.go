package infer

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/units"
)

// At returns the scenario of a topic at a throughput of the whole topic, from an empty log. Without a specified horizon, it is
// only as long as the peak needs. ok is false if it is invalid or would take too long to simulate.
func At(in core.Input, rate measured.PerDay) (s core.Scenario, ok bool) {
	for _, key := range keyset.MeasuredOrProduced {
		in.Reset(key)
	}
	in.Put(conf.TopicProduce, rate.Rate())
	if !in.IsSet(conf.Horizon) && !in.IsSet(conf.Skew) && !in.IsSet(conf.Steps) && !in.IsSet(conf.ProduceGrowth) {
		short := in
		short.Put(conf.Horizon, units.Second)
		if s, err := core.NewScenario(short); err == nil {
			if settled, _ := s.SteadyHorizon(); settled < 10*units.Day && ShortHorizon(s, settled) < 7*units.Day {
				in.Put(conf.Horizon, ShortHorizon(s, settled))
			}
		}
	}
	s, err := core.NewScenario(in)
	return s, err == nil && Events(s) <= MostProbeEvents
}
