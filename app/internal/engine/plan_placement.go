package engine

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
)

// This file shows how the placement of the replicas changes an answer, and how to get the better one.

// followLead makes the rest of the request that of a balanced plan, if the balanced figure leads the answer.
func (j *job) followLead(p *planned) {
	if p.leadsBalanced = p.solved.Get(view.PlacementKey) != ""; p.leadsBalanced {
		p.solved = p.solved.Without(view.PlacementKey)
		j.place(view.Balanced)
		_, p.scenario = j.loadPlan(*j.Plan)
	}
}

// place sets the placement for the rest of the request.
func (j *job) place(value string) {
	j.Plan = new(*j.Plan)
	j.Plan.Cluster = j.Plan.Cluster.With(view.PlacementKey, value)
}

// placing says how the replicas of a plan are placed.
type placing struct {
	isRunning  bool // files show where they are
	isBalanced bool
	hasChoice  bool // the user may switch to the other placement
}

// addPlacements adds the figure of each placement, and the ways to the balanced one.
func (j *job) addPlacements(v *view.PlanAnswer, p *planned) {
	how := j.findPlacing(v, p)
	for _, placement := range p.plan.Placements {
		if how.hasChoice {
			shown := view.Placement{Label: placement.Label, Figure: placement.Value, Balanced: placement.Setting == view.Balanced}
			v.Placements = append(v.Placements, shown)
		}
		if placement.Selected && placement.Note != "" {
			v.Placement = view.Plain(placement.Note)
		}
	}
	v.LeadsBalanced = p.leadsBalanced
	j.addWayToBalance(v, p, how)
	if v.Placements != nil && p.target == "brokers" {
		j.compareBrokerCounts(v, p, how)
	}
	j.addMorePartitions(v, p, how)
}

// findPlacing returns how the replicas are placed. If the quick answer has left out placements that its headline may compare, it asks for them.
func (j *job) findPlacing(v *view.PlanAnswer, p *planned) placing {
	unset := view.Document{Question: j.Plan.Question, Cluster: j.Plan.Cluster.Without(view.PlacementKey), Today: j.Plan.Today}
	how := placing{
		isRunning:  len(j.Files) > 0 && showsReplicas(p.scenario.Inventory()),
		isBalanced: view.IsBalanced(*j.Plan),
		hasChoice:  !view.IsBalanced(unset),
	}
	if j.defersFixes() && how.isRunning && how.isBalanced && p.target == "" && hasOnlySizes(v, p) {
		ctx, _ := j.context()
		if whole, _ := j.ask(ctx, p.scenario, answer.Cluster{}); whole != nil && whole.Plan() != nil {
			p.plan.Placements = whole.Plan().Placements
		}
	}
	for _, placement := range p.plan.Placements {
		if how.isRunning && !how.isBalanced && placement.Selected && placement.Setting == view.Balanced { // log.dirs omits a path of the files
			how.isBalanced, how.hasChoice = true, false
		}
	}
	return how
}

// addWayToBalance adds the moves of a running cluster, or the commands that create balanced topics in a new one.
func (j *job) addWayToBalance(v *view.PlanAnswer, p *planned, how placing) {
	switch {
	case how.isRunning && (how.isBalanced || p.scenario.MovesReplicas()):
		j.addMoves(v, p)
	case how.isRunning && slices.ContainsFunc(p.plan.Cases[0].Disks, func(d answer.PlanDisk) bool { return d.New }):
		v.Placement = view.Plain("Kafka moves no replica to a new disk or broker.")
	case j.Plan.Baseline != nil: // no export moves replicas whose brokers are only assumed
	case !how.isRunning && (v.Placements != nil || how.isBalanced):
		v.Uneven = how.isBalanced || p.target != "" && slices.ContainsFunc(p.answer.Brief().Fixes, onlyBalances)
		export := view.Action{Label: "Export commands that balance the replicas…", Act: view.ActExportBalanced, Value: view.ExportCommand}
		v.Assignment = &view.Way{Action: export}
		if v.Placements != nil {
			v.Assignment.Outcome = slices.Concat(j.outcome(v.Placements[0].Figure), view.Plain(" The partitions stay as shown."))
		}
	}
}

// compareBrokerCounts shows that the solved number of brokers depends on the placement.
func (j *job) compareBrokerCounts(v *view.PlanAnswer, p *planned, how placing) {
	switch {
	case p.plan.Unbalanced != nil:
		j.addUnbalanced(v, p)
	case len(p.solved) > 0 && v.Uneven:
		for _, placement := range v.Placements {
			v.Headline = withStrong(v.Headline, " ", strings.Fields(placement.Figure)[0], " ") // a count has no unit that would mark it
		}
		if !how.isBalanced && v.Cases[0].Level == view.OK { // some placements need more
			v.Cases[0].Level = ""
		}
	}
}

// addMorePartitions adds the offer of more partitions, which replaces the fixes for the same fields.
func (j *job) addMorePartitions(v *view.PlanAnswer, p *planned, how placing) {
	offer := p.plan.MorePartitions
	if offer == nil {
		return
	}
	fields, outcome := j.fieldsOf(link.PairsOf(offer.Settings)), j.outcome(offer.Value)
	if v.Placements != nil || !how.isBalanced { // the offer is for Kafka's placement
		fields = append(fields, view.Pair{Key: view.PlacementKey})
		outcome = slices.Concat(outcome, view.Plain(" Create the topics as usual."))
	}
	v.Fixes = slices.DeleteFunc(v.Fixes, func(fix view.Action) bool { return fields.Get(fix.Key) != "" })
	v.MorePartitions = &view.Way{
		Action:  view.Action{Label: offer.Label, Act: view.ActFix, Key: fields[0].Key, Value: link.Encode(fields)},
		Outcome: outcome,
	}
}

// addUnbalanced adds the balanced number of brokers under Kafka's placement. The switch then compares how full they get.
func (j *job) addUnbalanced(v *view.PlanAnswer, p *planned) {
	other := *p
	other.plan = p.plan.Unbalanced
	other.plan.Cases = slices.DeleteFunc(other.plan.Cases, func(c answer.PlanCase) bool { return c.Kind != sizing.Normal && !c.Deciding })
	j.sortAsRows(other.plan)
	drawn := view.PlanAnswer{Topics: map[string]view.TopicResult{}}
	j.addDisks(&drawn, &other)
	v.Unbalanced = &view.Drawn{Cases: drawn.Cases, Breakdown: drawn.Breakdown}
	v.Unbalanced.Placement = view.Plain("Kafka places replicas without regard to their size.")
	for i, cases := range [][]view.Case{v.Cases, drawn.Cases} {
		deciding := cases[max(0, slices.IndexFunc(cases, func(c view.Case) bool { return c.Deciding }))]
		v.Placements[i].Figure = fmt.Sprintf("%s full", deciding.Figure)
		if deciding.Level != view.OK {
			v.Placements[i].Level = deciding.Level
		}
	}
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
