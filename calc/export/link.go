package export

import (
	"github.com/partsize/partsize/calc/internal/load/planlink"
	"github.com/partsize/partsize/calc/link"
)

// Sanitize returns a state without the keys that Partsize does not know, whose values may be secrets. That includes those in its
// topic lists and its baseline.
func Sanitize(state link.State) link.State { return planlink.Sanitize(state) }
