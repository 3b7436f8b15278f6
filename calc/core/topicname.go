package core

import (
	"strings"

	"github.com/partsize/partsize/calc/units"
)

// longestName is the maximum length of a topic name.
//
// Kafka: Topic.MAX_NAME_LENGTH.
const longestName = 249

// topicName returns the error for a name that Kafka rejects, or nil.
//
// Kafka: Topic.validate.
func topicName(name string) *units.FieldError {
	var e *units.FieldError
	switch {
	case name == "":
		e = bad(name, "is empty")
	case name == "." || name == "..":
		e = bad(name, "is not a valid topic name")
	case len(name) > longestName:
		e = bad(name, "is longer than Kafka's maximum of 249 characters")
	case strings.Map(nameLetter, name) != name:
		e = badNearest(name, "has characters that are not valid in a topic name (a-z, A-Z, 0-9, '.', '_' and '-')",
			strings.Map(nameLetter, strings.TrimSpace(name)))
	default:
		return nil
	}
	return e.WithHint("use the name that kafka-topics.sh --list prints")
}

// CheckTopicName returns the error for a topic name that Kafka rejects, or nil.
func CheckTopicName(name string) error {
	if e := topicName(name); e != nil {
		return e
	}
	return nil
}

// nameLetter returns a character that is valid in a topic name unchanged, and a dash for any other.
func nameLetter(r rune) rune {
	lower := 'a' <= r && r <= 'z'
	upper := 'A' <= r && r <= 'Z'
	letter := lower || upper
	digit := '0' <= r && r <= '9'
	punctuation := r == '.' || r == '_' || r == '-'
	if letter || digit || punctuation {
		return r
	}
	return '-'
}

// topicID returns the error for an invalid topic ID, or nil. An empty text means that there is no ID.
//
// Kafka: Uuid.fromString.
func topicID(text string) *units.FieldError {
	if _, ok := ParseTopicID(text); ok || text == "" {
		return nil
	}
	return bad(text, "is not a topic ID (22 letters, digits, '-' or '_')").
		WithHint("copy TopicId from kafka-topics.sh --describe, or remove it")
}
