package engine

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
)

// This file shows how the placement of the replicas changes an answer, and how to get the better one.

// addPlacements adds the figure of each placement, and the ways to the balanced one.
func (j *job) addPlacements(v *view.Plan, p *planned) {
	isBalanced := view.IsBalanced(*j.Plan)
	isRunning := len(j.Files) > 0 && showsReplicas(p.scenario.Inventory())
	unset := view.Document{Question: j.Plan.Question, Cluster: j.Plan.Cluster.Without(view.PlacementKey), Today: j.Plan.Today}
	for _, placement := range p.plan.Placements {
		if !view.IsBalanced(unset) { // otherwise there is no choice
			shown := view.Placement{Label: placement.Label, Figure: placement.Value, Balanced: placement.Setting == view.Balanced}
			v.Placements = append(v.Placements, shown)
		}
		if placement.Selected && placement.Note != "" {
			v.Placement = view.Plain(placement.Note)
		}
	}
	switch {
	case isRunning && isBalanced:
		j.addMoves(v, p)
	case isRunning && slices.ContainsFunc(p.plan.Cases[0].Disks, func(d answer.PlanDisk) bool { return d.New }):
		v.Placement = view.Plain("Kafka moves no replica to a new disk or broker.")
	case !isRunning && (v.Placements != nil || isBalanced):
		v.Uneven = isBalanced || p.target != "" && slices.ContainsFunc(p.Brief().Fixes, onlyBalances)
		export := view.Action{Label: "Export commands that balance the replicas…", Act: view.ActExportBalanced, Value: view.ExportCommand}
		v.Assignment = &view.Way{Action: export}
		if v.Placements != nil {
			v.Assignment.Outcome = slices.Concat(j.outcome(v.Placements[0].Figure), view.Plain(" The partitions stay as shown."))
		}
	}
	if v.Uneven && p.target == "brokers" && v.Placements != nil {
		v.Headline = withStrongCount(v.Headline, strings.Fields(v.Placements[1].Figure)[0])
		if !isBalanced && v.Cases[0].Level == view.OK { // some placements need more
			v.Cases[0].Level = ""
		}
	}
	if offer := p.plan.MorePartitions; offer != nil {
		fields := append(j.fieldsOf(offer.Settings), view.Pair{Key: view.PlacementKey})
		v.Fixes = slices.DeleteFunc(v.Fixes, func(fix view.Action) bool { return fields.Get(fix.Key) != "" })
		v.MorePartitions = &view.Way{
			Action:  view.Action{Label: offer.Label, Act: view.ActFix, Key: fields[0].Key, Value: link.Encode(fields)},
			Outcome: slices.Concat(j.outcome(offer.Value), view.Plain(" Create the topics as usual.")),
		}
	}
}

// withStrongCount emphasizes a number that has no unit.
func withStrongCount(words view.Words, count string) (marked view.Words) {
	for _, word := range words {
		if before, after, found := strings.Cut(word.Text, " "+count+" "); found && !word.Strong {
			marked = append(marked, view.Sprintf("%s %s %s", before, view.Strong(count), after)...)
		} else {
			marked = append(marked, word)
		}
	}
	return marked
}

// outcome says that a change leads to another answer.
func (j *job) outcome(figure string) view.Words {
	switch j.Plan.Question {
	case "brokers":
		return view.Sprintf("You then need %s.", view.Strong(figure))
	case "disk":
		return view.Sprintf("Each broker then needs %s.", view.Strong(figure))
	case view.Fit:
		return view.Sprintf("The fullest disk then reaches %s.", view.Strong(figure))
	}
	return view.Sprintf("The disks then allow %s.", view.Strong(figure))
}

// showsReplicas reports whether some files say where replicas are.
func showsReplicas(inv *inventory.Inventory) bool {
	return len(inv.Sizes) > 0 || slices.ContainsFunc(inv.Topics, func(t inventory.Topic) bool { return len(t.Replicas) > 0 })
}
