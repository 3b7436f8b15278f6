package names

import (
	"slices"
	"strings"
)

// This file splits and joins TOPIC:key. The last colon divides it, because no setting has one in its name, whereas a log directory
// can stand in the topic's place, as in 2:/data/a:disk.

// CutTopic splits TOPIC:key. A key without a topic is returned as the setting.
func CutTopic(key string) (topic, setting string, isNamed bool) {
	colon := strings.LastIndexByte(key, ':')
	return key[:max(colon, 0)], key[colon+1:], colon >= 0
}

// HasTopic reports whether a key has the form TOPIC:key.
func HasTopic(key string) bool {
	_, _, isNamed := CutTopic(key)
	return isNamed
}

// TopicOf returns the topic of TOPIC:key, or "".
func TopicOf(key string) string {
	topic, _, _ := CutTopic(key)
	return topic
}

// WithoutTopic returns the key of TOPIC:key, and any other key as it is.
func WithoutTopic(key string) string {
	_, setting, _ := CutTopic(key)
	return setting
}

// TopicPrefix returns "TOPIC:" of TOPIC:key, or "".
func TopicPrefix(key string) string { return strings.TrimSuffix(key, WithoutTopic(key)) }

// WithTopic returns TOPIC:key, or only the key if the topic has no name.
func WithTopic(topic, key string) string {
	if topic == "" {
		return key
	}
	return topic + ":" + key
}

// HasKey reports whether one of the settings has one of the keys. P is calc.Pair, which this layer cannot import.
func HasKey[P ~struct{ Key, Value string }](settings []P, keys ...string) bool {
	for _, p := range settings {
		if slices.Contains(keys, struct{ Key, Value string }(p).Key) {
			return true
		}
	}
	return false
}
