package answer

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/parse/notation"
)

// This file describes settings for forms and help texts.

// UsualNames replaces keys in a message with the names that answers show, such as throughput for topic.produce.
func UsualNames(message string) string { return format.UsualNames(message) }

// TaughtNames returns the usual names that the manual teaches, such as throughput and replicas.
func TaughtNames() []string { return names.Taught() }

// NearestName returns the key or the usual name that an unknown name probably stands for, or "".
func NearestName(name string) string { return names.InHints(notation.Nearest(name), name) }

// KeyOf returns the key that the name of an argument most likely stands for, such as replication.factor for rf. It returns an
// unknown name as it is.
func KeyOf(name string) string {
	for _, f := range notation.FieldsOf(name) {
		if f.Use >= names.IfReadable {
			return f.Key
		}
	}
	return name
}

// FileOf returns the file in the name of one of its outputs, such as out.txt for "out.txt (on kafka-1) (from line 12)".
func FileOf(output string) string { return observe.FileOf(output) }

// IsThroughputFactor reports whether a throughput is relative to today's, such as 2x or +30%.
func IsThroughputFactor(text string) bool {
	_, _, ok := notation.ThroughputFactor("topic.produce", text)
	return ok
}

// SettingChange says in words what it does to change a setting on a running cluster. All fields are "" for a key that
// changes nothing in Kafka, such as a throughput.
type SettingChange struct {
	Applies    string `json:"applies,omitempty"`         // where the change is made, and whether it needs a restart
	Deletes    string `json:"deletes_records,omitempty"` // which change deletes records, or "never"
	SideEffect string `json:"side_effect,omitempty"`
}

// ChangeOf describes a change of a setting, or of a broker default such as log.retention.hours.
func ChangeOf(key string) SettingChange {
	applies, deletes, side := advice.Describe(key)
	return SettingChange{applies, deletes, side}
}

// Fields returns the label and the text of each field.
func (c SettingChange) Fields() [][2]string {
	return advice.Labelled(c.Applies, c.Deletes, c.SideEffect)
}
