package problem

import (
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/units"
)

// This file keeps a topic at today's value, although a change raises it. That is part of the solution, which fits only so.

// HeldValue is today's retention time or size limit of a topic, in Kafka's unit.
type HeldValue struct {
	Topic, Key string
	Value      int64
}

// Spared returns the named topics that keep the value which the change requests.
func (p *Problem) Spared() []string { return p.question.spared }

// Held returns the values of the named topics that keep today's.
func (p *Problem) Held() []HeldValue { return p.question.held }

// HeldConfig returns the held value of a topic by its key, or nil.
func (p *Problem) HeldConfig(topic string) map[string]int64 { return p.question.heldConfig(topic) }

// HeldSettings returns the held values as the user must enter them.
func (p *Problem) HeldSettings() conf.Edits { return p.question.heldSettings() }

func (q Question) heldConfig(topic string) map[string]int64 {
	for _, h := range q.held {
		if h.Topic == topic {
			return map[string]int64{h.Key: h.Value}
		}
	}
	return nil
}

func (q Question) heldSettings() (settings conf.Edits) {
	for _, h := range q.held {
		value := units.Millis(h.Value).Text()
		if strings.HasSuffix(h.Key, ".bytes") {
			value = units.Bytes(h.Value).ShortText()
		}
		settings = append(settings, conf.Edit{Topic: h.Topic, Key: h.Key, Value: value})
	}
	return settings
}
