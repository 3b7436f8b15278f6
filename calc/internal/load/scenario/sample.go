package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/parse/notation"
)

// HasOnlySampleThroughput reports whether the input is a plan whose only throughput is an example that nobody has changed.
func (in *Input) HasOnlySampleThroughput() bool {
	if in.Document == nil || len(in.Files) > 0 || slices.ContainsFunc(in.arguments, notation.IsLoad) {
		return false
	}
	isSample := func(r planfile.Row) bool { return r.SampleThroughput }
	hasOwnLoad := func(r planfile.Row) bool { return !isSample(r) && slices.ContainsFunc(r.Settings, notation.IsLoad) }
	return slices.ContainsFunc(in.Document.Topics, isSample) && !slices.ContainsFunc(in.Document.Topics, hasOwnLoad)
}
