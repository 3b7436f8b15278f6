package export

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/wording/rollout"
	"github.com/partsize/partsize/calc/inventory"
)

// Reassignment returns a cluster's suggested moves as the JSON for kafka-reassign-partitions.sh. The most useful moves
// come first. files is what the cluster was read from, and may be nil. The output is incomplete unless the files
// confirm where each moved partition is.
//
// With placement=balanced, the moves are those that lead to that placement, also between brokers. There is then no text
// unless the files of the result confirm them.
//
// Deprecated: Use answer.ExportReassignment.
func Reassignment(r *fleet.Result, files *inventory.Inventory) Output {
	var moves rollout.Reassignment
	if g := rollout.Of(r); g != nil {
		moves = g.Reassignment(rollout.Configs{})
	} else {
		moves = rollout.Suggested(r, files, calc.Never)
	}
	return Output{Text: moves.File, Warnings: moves.Paragraphs(), Incomplete: moves.Incomplete}
}
