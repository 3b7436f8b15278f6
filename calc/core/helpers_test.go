package core

import (
	"fmt"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// one is a batch stamped at a time.
func one(stamp units.Millis) sim.Append {
	return sim.Append{Count: 1, IntervalDen: 1, Batch: 300, Records: 1, Batches: 1, Offset: -1, Producer: -1, Producers: 1,
		Timestamp: sim.Timestamp{Kind: sim.FixedTimestamp, From: stamp}}
}

// times is a row of batches stamped when they are appended.
func times(n int64, every units.Millis) sim.Append {
	a := one(0)
	a.Count, a.IntervalNum, a.Timestamp = n, int64(every), sim.Timestamp{}
	return a
}

func sized(a sim.Append, batch units.Bytes) sim.Append { a.Batch = batch; return a }

func at(t units.Millis, do sim.Action) sim.Step { return sim.Step{At: t, Do: do} }

// small is a tiered log whose batches of 300 bytes, a record each, make a segment of their own, as in the examples of
// rules 13, with a batch at each of some times; the remote half is played when remote is not nil.
func small(change func(p *sim.Plan), at ...units.Millis) *sim.Simulation {
	p := sim.Plan{Log: sim.DefaultLogConfig(), Broker: sim.DefaultBrokerConfig(), Version: units.V4_3, Epoch: Epoch, Until: units.Day}
	p.Log.SegmentBytes, p.Log.RemoteStorage = 300, true
	p.Broker.InitialTaskDelay, p.Broker.RetentionCheckInterval = units.Second, units.Second
	steps := sim.StepList{}
	for _, t := range at {
		steps = append(steps, sim.Step{At: t, Do: one300})
	}
	p.Steps = &steps
	if change != nil {
		change(&p)
	}
	return sim.NewSimulation(p)
}

var one300 = sim.Append{Count: 1, IntervalDen: 1, Batch: 300, Records: 1, Batches: 1, Offset: -1, Producer: -1, Producers: 1}

// playTo plays a simulation up to a time, that included, and returns what happened as text.
func playTo(s *sim.Simulation, until units.Millis) (events []string) {
	for {
		at, ok := s.Next()
		if !ok || at > until {
			return events
		}
		for _, e := range s.StepBefore(until+1, false) {
			events = append(events, fmt.Sprintf("%d %s %d %s", e.At, e.Kind, e.Base, e.Reason))
		}
	}
}

func newMetadataCheck(topics []TopicInput, own []Pair) (MetadataCheck, error) {
	var edits conf.Edits
	for _, p := range own {
		edits = append(edits, conf.Edit{Key: p.Key, Value: p.Value})
	}
	return NewMetadataCheckWith(topics, edits, func() bool { return true })
}
