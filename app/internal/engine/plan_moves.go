package engine

import (
	"fmt"
	"maps"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/link"
)

// This file has the steps that carry out a balanced placement, or a change that moves replicas.

func init() { handle(view.BalancingPanel, (*job).balancing) }

func (j *job) balancing() (v view.Balancing) {
	own := len(j.Files) - int(j.Index)
	added := j.Files[own:]
	j.Files = j.Files[:own:own]
	p, problems := j.askPlan()
	if problems != nil {
		return view.Balancing{Missing: []string{problems[0].Text}, Incomplete: true}
	}
	ctx, scenario := j.loadPlan(*j.Plan)
	v, err := answer.ExportPlacement(ctx, scenario, p.answer, added...)
	if j.check(); err != nil {
		reason := view.Sentence(core.Printable(err.Error()))
		if len(added) > 0 {
			reason = "The plan cannot be calculated with these files. Check that they show the right cluster." + " " + reason
		}
		return view.Balancing{Missing: []string{reason}, NeedsScan: true, Incomplete: true}
	}
	return v
}

// withoutExpectedWarnings lets the output that the export has asked for replace earlier output silently. If some of that
// still counts, the warning stays.
func (j *job) withoutExpectedWarnings(read *inventory.Inventory) *inventory.Inventory {
	if read == nil || j.Options.Get(view.RequestedOutput) == "" {
		return read
	}
	quiet := *read
	quiet.Warnings = slices.DeleteFunc(slices.Clone(read.Warnings), func(n inventory.Notice) bool {
		return n.Kind == kafkaconf.Replaced && n.Subject != ""
	})
	return &quiet
}

// addMoves says what must move in a running cluster before its answer holds.
func (j *job) addMoves(v *view.PlanAnswer, p *planned) {
	v.Actions = append(v.Actions, view.Action{Label: "Export the moves…", Act: view.ActExport, Value: view.ExportMoves})
	v.Placement = view.Plain("This holds only after you have moved the replicas.")
	if p.target != "" {
		return
	}
	if len(j.Plan.Cluster.Only("brokers", view.RemoveBrokerKey)) > 0 {
		addRemovedBrokers(v, p)
	}
	if view.IsBalanced(*j.Plan) && hasOnlySizes(v, p) {
		leadWithDrop(v, p)
	}
	if j.defersFixes() {
		return
	}
	ctx, _ := j.context()
	moves, _ := answer.ExportPlacement(ctx, p.scenario, p.disks) // the dialog reports an error
	if moves.Summary != "" {
		v.Placement = withStrongFigures(moves.Summary)
	}
	v.NeedsRacks = moves.NeedsRacks
	showsRacks := view.HasSnapshot(j.Files) || j.valuesOf(view.ClusterRow).Get(link.Racks) != ""
	if moves.NeedsRacks || moves.Missing != nil && !showsRacks {
		v.Placement = slices.Concat(v.Placement, view.Plain(" This assumes that the brokers have no racks."))
	}
}

// addRemovedBrokers adds the brokers of the files that the answer lacks, and the others.
func addRemovedBrokers(v *view.PlanAnswer, p *planned) {
	files, remains := p.scenario.Inventory(), map[int32]bool{}
	for _, dir := range files.LogDirs {
		remains[dir.Broker] = false
	}
	for _, t := range files.Topics {
		for n, ids := range t.Replicas {
			for _, id := range slices.Concat(ids, t.Removing[n]) { // a broker that is down lists no log directory
				remains[id] = false
			}
		}
	}
	for _, disk := range p.plan.Cases[0].Disks {
		remains[disk.Broker] = true
	}
	for _, id := range slices.Sorted(maps.Keys(remains)) {
		if remains[id] {
			v.Remaining = append(v.Remaining, id)
		} else {
			v.Removed = append(v.Removed, id)
		}
	}
}

// hasOnlySizes reports whether the files have nothing but today's sizes, and those fit.
func hasOnlySizes(v *view.PlanAnswer, p *planned) bool {
	hasRate := func(t answer.PlanTopic) bool { return t.Rate > 0 }
	return v.Status == "unknown" && levels[p.plan.Cases[0].Status] == view.OK && !slices.ContainsFunc(p.plan.Topics, hasRate)
}

// leadWithDrop makes the effect of the moves the headline.
func leadWithDrop(v *view.PlanAnswer, p *planned) {
	if len(v.Placements) != 2 {
		return
	}
	// The replicas of a broker that is down can raise the usage, and a loss of records must stay in the headline.
	if percentOf(v.Placements[0]) >= percentOf(v.Placements[1]) || len(p.answer.Brief().Shortened) > 0 {
		return
	}
	v.Headline = view.Sprintf("The fullest disk drops from %s to %s if you balance the replicas",
		v.Placements[1].Figure, view.Strong(v.Placements[0].Figure))
	v.Question = view.Plain("These are today's sizes. To see whether they grow, enter the throughput and retention of each topic.")
	v.Level = view.Unknown
	if len(v.Causes) == 1 { // the usage without the moves, which the headline now has
		v.Details = append(v.Details, v.Causes[0])
		v.Causes = nil
	}
	v.Gaps = slices.DeleteFunc(v.Gaps, func(g view.Gap) bool { return g.Actions != nil })
}

// percentOf returns the usage of the fullest disk under a placement, or 0 if its figure is not a number.
func percentOf(p view.Placement) (percent float64) {
	_, _ = fmt.Sscan(p.Figure, &percent)
	return percent
}
