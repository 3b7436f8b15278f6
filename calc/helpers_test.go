package calc

import (
	"fmt"
)

// one is a batch stamped at a time.
func one(stamp Millis) Append {
	return Append{Count: 1, IntervalDen: 1, Batch: 300, Records: 1, Batches: 1, Offset: -1, Producer: -1, Producers: 1,
		Timestamp: Timestamp{Kind: FixedTimestamp, From: stamp}}
}

// times is a row of batches stamped when they are appended.
func times(n int64, every Millis) Append {
	a := one(0)
	a.Count, a.IntervalNum, a.Timestamp = n, int64(every), Timestamp{}
	return a
}

func sized(a Append, batch Bytes) Append { a.Batch = batch; return a }

func at(t Millis, do Action) Step { return Step{At: t, Do: do} }

// small is a tiered log whose batches of 300 bytes, a record each, make a segment of their own, as in the examples of
// rules 13, with a batch at each of some times; the remote half is played when remote is not nil.
func small(change func(p *Plan), at ...Millis) *Simulation {
	p := Plan{Log: DefaultLogConfig(), Broker: DefaultBrokerConfig(), Version: V4_3, Epoch: Epoch, Until: Day}
	p.Log.SegmentBytes, p.Log.RemoteStorage = 300, true
	p.Broker.InitialTaskDelay, p.Broker.RetentionCheckInterval = Second, Second
	steps := StepList{}
	for _, t := range at {
		steps = append(steps, Step{At: t, Do: one300})
	}
	p.Steps = &steps
	if change != nil {
		change(&p)
	}
	return NewSimulation(p)
}

var one300 = Append{Count: 1, IntervalDen: 1, Batch: 300, Records: 1, Batches: 1, Offset: -1, Producer: -1, Producers: 1}

// playTo plays a simulation up to a time, that included, and returns what happened as text.
func playTo(s *Simulation, until Millis) (events []string) {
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
	return NewMetadataCheckWith(topics, own, func() bool { return true })
}
