// Package render writes the answers that have no renderer in a released package: as text for a terminal, and as JSON. It
// calculates nothing.
package render

import (
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// mostListed limits the rows of a table of topics.
const mostListed = 20

// moreTopics describes the rows that a table of topics leaves out.
func moreTopics(all int) string {
	if all <= mostListed {
		return ""
	}
	return textfmt.Count(all-mostListed, "more topic", "more topics")
}

// both formats a size in binary and decimal units.
func both(b units.Bytes) string {
	if b < 1000 {
		return b.String()
	}
	return b.String() + " (" + b.Decimal() + ")"
}
