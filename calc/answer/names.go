package answer

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/parse/notation"
)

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
