// Package request turns a link into the input of each simulation. The page and the cards both use it,
// so a link means the same in both.
//
// This package is frozen, and gains no new names. New programs should use package answer.
package request

import (
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/input/scenario"
	"github.com/partsize/partsize/calc/link"
)

// Input returns the main topic of a link, with the settings that its source did not show marked as unknown.
func Input(settings, options link.Pairs) calc.Input {
	in := link.Input(settings)
	for key := range strings.SplitSeq(options.Get(link.Unknown), ",") {
		in.MarkUnknown(key, scenario.HiddenReason)
	}
	return in
}
