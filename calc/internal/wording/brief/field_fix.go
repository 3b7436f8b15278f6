package brief

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/units"
)

// FitsWith labels a value with which the disks fit. until is the time for which they do, or 0 for any.
func FitsWith(value string, until units.Millis) string {
	if until > 0 {
		return fmt.Sprintf("Fits for %s with %s", format.SpellOut(format.Horizon(until)), value)
	}
	return fmt.Sprintf("Fits with %s", value)
}

// SafeWith labels a value with which no remote data is at risk.
func SafeWith(value string) string { return fmt.Sprintf("Safe with %s", value) }
