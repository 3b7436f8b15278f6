package answer

import (
	"maps"

	"github.com/partsize/partsize/calc/internal/model/effect"
)

// This file decides which of a topic's limits the input states, although nobody has read them from the cluster. Raising those deletes nothing.

// known returns the values that the topic has today, as far as they were read or stated.
func (t *TopicChange) known() effect.Config {
	known := effect.SetIn(t.today.Input())
	maps.Copy(known, t.stated())
	return known
}

// stated returns the limits that only the input states.
func (t *TopicChange) stated() effect.Config {
	stated, read := effect.Config{}, t.today.Input()
	if t.isForBrokers { // one topic's value says nothing of the others
		return stated
	}
	for _, key := range effect.DeletingKeys() {
		if effect.RuleOf(key).Deletes != effect.IfLowered || read.IsSet(key) || !t.After.IsSet(key) {
			continue
		}
		if value := t.statedLimit(key); value != "" {
			stated[key] = value
		}
	}
	return stated
}

// statedLimit returns the value of one limit, or "".
func (t *TopicChange) statedLimit(key string) string {
	value, isValid := t.Before.KafkaValue(key)
	current, isCurrent := t.current[key]
	_, isOwn := t.Before.Given(key)
	isDeclared := t.Read != nil && t.Read.Declared
	hasBrokerFile := t.files != nil && len(t.files.Broker) > 0
	switch {
	case !isValid || t.Before.IsUnknown(key):
		return ""
	case !isOwn && hasBrokerFile && !isDeclared && !t.onlyChanged && !t.today.Complete: // an override can hide the brokers' value
		return ""
	case t.Before.IsSet(key) && t.current != nil && !isCurrent: // the listing of the running topic contradicts the value
		return ""
	case t.Before.IsSet(key):
		if kept, keepsMore := t.keptBeyond(effect.Config{key: value})[key]; keepsMore {
			return kept
		}
		return value
	case isCurrent && (isDeclared || t.onlyChanged): // inherited
		return current
	case isDeclared && t.current != nil && t.files != nil && t.files.CompleteBroker:
		return value // Kafka's default
	}
	return ""
}
