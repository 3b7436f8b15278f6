package solver

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/units"
)

// This file keeps a topic at today's value, although a change raises it. That is part of the solution, which fits only so.

// heldValue is today's retention time or size limit of a topic, in Kafka's unit.
type heldValue struct {
	topic, key string
	value      int64
}

func (s *solver) heldAt(t *cluster.Topic, value int64) heldValue {
	if s.target == SizeLimit {
		return heldValue{t.Name, sizeKey(s.topics.TopicInput(t)), value}
	}
	return heldValue{t.Name, retentionKey(s.topics.TopicInput(t)), value}
}

// heldConfig returns [TopicResult.Config] for a held topic, and nil for any other.
func (q Question) heldConfig(topic string) map[string]int64 {
	for _, h := range q.held {
		if h.topic == topic {
			return map[string]int64{h.key: h.value}
		}
	}
	return nil
}

func (q Question) holds(topic string) bool { return q.heldConfig(topic) != nil }

func (q Question) heldSettings() (settings []core.Pair) {
	for _, h := range q.held {
		value := units.Millis(h.value).Text()
		if q.For == SizeLimit {
			value = units.Bytes(h.value).ShortText()
		}
		settings = append(settings, core.Pair{Key: names.WithTopic(h.topic, h.key), Value: value})
	}
	return settings
}

// withHeld adds the held values to the settings of a solution.
func (q Question) withHeld(p *Plan) *Plan {
	if p != nil && p.Solved != nil {
		p.Solved = append(p.Solved, q.heldSettings()...)
	}
	return p
}
