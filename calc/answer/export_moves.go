package answer

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/wording/rollout"
)

// Moves is the file for kafka-reassign-partitions.sh, with the steps that run it. The steps are not among the warnings.
type Moves struct {
	export.Output
	Summary string          // how much is copied, and how full the disks get; may be ""
	Steps   []PlacementStep // nil unless the file may be run. The first has the file.
}

// ExportMoves is [ExportReassignment] with its steps apart. a is the scenario's answer to [Cluster], or nil.
func ExportMoves(ctx context.Context, s *Scenario, a *Answer) (Moves, error) {
	r, err := reassignmentOf(ctx, s, a)
	m := Moves{Output: export.Output{Text: r.File, Warnings: r.Warnings, Incomplete: r.Incomplete}, Summary: r.Summary}
	for _, step := range r.Steps {
		m.Steps = append(m.Steps, PlacementStep(step))
	}
	return m, err
}

// Instructions returns the summary and the numbered steps for a terminal. Each command has a line of its own.
func (m Moves) Instructions() string {
	var t layout.Terminal
	if m.Summary != "" {
		t.Paragraph(m.Summary)
	}
	for i, step := range m.Steps {
		t.WriteString("\n")
		t.Item(fmt.Sprintf("%d.", i+1), step.Text, step.Note, nil)
		if step.File == "" {
			const indent = "     "
			t.WriteString(indent + strings.ReplaceAll(step.Code, "\n", "\n"+indent) + "\n")
		}
	}
	return strings.TrimPrefix(t.String(), "\n")
}

// ExportReassignment is [export.Reassignment] for a scenario. With placement=balanced, it belongs to the commands of
// [ExportTopics]. The error is an [*Invalid].
func ExportReassignment(ctx context.Context, s *Scenario) (export.Output, error) {
	r, err := reassignmentOf(ctx, s, nil)
	return export.Output{Text: r.File, Warnings: r.Paragraphs(), Incomplete: r.Incomplete}, err
}

func reassignmentOf(ctx context.Context, s *Scenario, a *Answer) (o rollout.Reassignment, err error) {
	if s.isBalanced() {
		r, err := resolvePlan(ctx, s, a, nil)
		if err != nil {
			return o, err
		} else if r.shortfall != "" {
			return rollout.Reassignment{Warnings: r.missing(), Incomplete: true}, nil
		}
		o = r.guide.Reassignment()
		o.Warnings = slices.Concat(o.Warnings, r.caveats(), r.simulated.Warnings)
		return o, nil
	}
	if a == nil || a.disks == nil {
		if a, err = Ask(ctx, s, Cluster{}); err != nil {
			return o, err
		}
	}
	if cluster.RemovesBrokers(a.disks.Description()) { // the suggested moves would start from replicas that are not there yet
		guide := rollout.Guide{Rollout: &cluster.Rollout{Proof: cluster.BrokersDiffer}}
		return rollout.Reassignment{Warnings: []string{guide.Missing()}, Incomplete: true}, nil
	}
	o = rollout.Suggested(a.Detail.(*fleet.Result), s.Inventory())
	o.Warnings = append(o.Warnings, a.Warnings...)
	if o.File != "" && s.changesConfigs() {
		o.Warnings = append(o.Warnings, notApplied)
	}
	if o.File == "" && !o.Incomplete {
		o.Warnings = append(o.Warnings, "No moves are suggested within any broker. For moves between brokers, set placement=balanced.")
	}
	return o, nil
}
