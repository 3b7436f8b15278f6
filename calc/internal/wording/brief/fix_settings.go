package brief

import (
	"strings"

	"github.com/partsize/partsize/calc/core"
)

// Proposed returns the values that the fixes of a draft have for a key.
func (d *Draft) Proposed(key string) (values []string) {
	for _, e := range d.entries {
		for _, fix := range e.Fixes {
			for _, p := range fix.Settings {
				if p.Key == key {
					values = append(values, p.Value)
				}
			}
		}
	}
	return values
}

// Arguments returns each setting as key=value. An empty list stays empty, and nil stays nil.
func Arguments(settings []core.Pair) []string {
	if settings == nil {
		return nil
	}
	arguments := make([]string, len(settings))
	for i, p := range settings {
		arguments[i] = p.Key + "=" + p.Value
	}
	return arguments
}

// AsTyped returns settings as they stand on a command line.
func AsTyped(settings ...core.Pair) string { return strings.Join(Arguments(settings), " ") }

// Balancing is the setting of a fix that evens out the disks.
var Balancing = core.Pair{Key: "placement", Value: "balanced"}
