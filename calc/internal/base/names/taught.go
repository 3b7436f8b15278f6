package names

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// This file selects the names that completion, suggestions and hints show.

// Throughput is the name that answers show for the key topic.produce.
const Throughput = "throughput"

// Taught returns the spellings of the usual names that the manual teaches.
func Taught() []string { return strings.Fields(taught) }

// Misspelled returns the taught name that a name is probably a misspelling of, or "".
func Misspelled(name string) string {
	name = Dotted(name)
	if IsOtherKafkaKey(name) || slices.Contains(Taught(), name) {
		return ""
	}
	return textfmt.Nearest(name, strings.FieldsSeq(taught))
}

// InHints returns what a hint calls a key, after somebody has typed a name for it.
func InHints(key, typed string) string {
	switch {
	case typed == key:
	case key == "topic.produce":
		return Throughput
	case slices.Contains(Taught(), typed) && Of(typed)[0].Key == key:
		return typed
	}
	return key
}
