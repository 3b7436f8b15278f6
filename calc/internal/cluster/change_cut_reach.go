package cluster

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/units"
)

// This file says which topics a cut without a topic's name leaves out. Its restore ends only the limits that it has lowered, so a topic
// that keeps less, or a new one, would have the cut's limit permanently.

// IsCutLimit reports whether [RestoreKey] can end a lower value of a topic config.
func IsCutLimit(key string) bool {
	return keyset.RetentionLimits.Has(key)
}

// ReachedTopic is a topic that has no value of its own in a change.
type ReachedTopic struct {
	Name  string
	Today *core.Input // nil for a new topic
}

// SparedByCut returns the values that some topics keep, by name, in spite of a limit for all topics. It returns nil if that limit lowers
// nothing, because it is then meant to stay. defaults are today's settings of a topic without its own.
func SparedByCut(limit conf.Edit, defaults core.Input, topics []ReachedTopic) map[string]string {
	short := effect.Normalized(limit).Value
	standard, _ := defaults.KafkaValue(limit.Key)
	isCut, kept := effect.CompareKept(limit.Key, standard, short) > 0, map[string]string{}
	for _, t := range topics {
		if t.Today == nil {
			kept[t.Name] = limitText(limit.Key, standard)
			continue
		}
		old, _ := t.Today.KafkaValue(limit.Key)
		order := effect.CompareKept(limit.Key, old, short)
		if isCut = isCut || order > 0; order < 0 {
			kept[t.Name] = limitText(limit.Key, old)
		}
	}
	if !isCut {
		return nil
	}
	return kept
}

// limitText returns a limit in Kafka's units as a user would type it.
func limitText(key, value string) string {
	switch limit := core.Parsed(key, value).(type) {
	case units.Millis:
		if limit > 0 {
			return limit.Text()
		}
	case units.Bytes:
		if limit > 0 {
			return limit.ShortText()
		}
	}
	return value
}
