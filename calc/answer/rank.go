package answer

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/existing"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file is the pass rank, which turns a checked draft into the first screen.

// firstScreen is the brief of an answer, and the draft that it was made from.
type firstScreen struct {
	draft brief.Draft
	brief *brief.Brief
}

// ranked returns the answer, whose first screen is made once somebody reads that. rank completes the draft that has passed the doubts.
func (c *checkedAnswer) ranked(rank func(*job, *Answer, *brief.Draft) *brief.Brief) *Answer {
	a := c.a
	a.rank = func() firstScreen {
		d := c.draft()
		b := withPricedFixes(rank(c.job, a, &d))
		return firstScreen{d, b}
	}
	a.brief = func() *brief.Brief { return a.ownScreen().brief }
	return a
}

// ownScreen returns the first screen of a ranked answer, even if another one leads it.
func (a *Answer) ownScreen() *firstScreen {
	if a.screen == nil {
		a.screen = new(a.rank())
	}
	return a.screen
}

// withChangeStep marks the fixes of a running cluster as changes.
func withChangeStep(b *brief.Brief, j *job) *brief.Brief {
	b.FixesAreChanges = !j.scenario.in.Input.IsCompared() && (j.scenario.in.Today().DiskUsed() != "" || b.UsesGrowth)
	return b
}

// addThreshold names the threshold of the service in the answer about a plan that fills a disk without a date, as after a failure.
func addThreshold(d *brief.Draft, j *job) {
	if ceiling := j.scenario.in.Offer().Ceiling(); j.scenario.in.Today().IsNew() && !d.ReachesCeiling && d.OnlyDisksFail() && d.Reaches(ceiling) {
		d.Add(brief.Entry{Rank: brief.Failure, Says: brief.ActsFirst(ceiling)})
	}
}

// withExportStep names the export of a comparison among its next steps, unless the change fails without helping, or Kafka has nothing to do.
func (a *Answer) withExportStep(b *brief.Brief, j *job, today, changed *scenario.Scenario) *brief.Brief {
	if j.scenario.in.Input.HasOwnViews || b.Status == brief.Fails && !b.Helps() {
		return b
	}
	needsCommand := func(p conf.Edit) bool {
		key := scenario.KafkaKey(p.Key)
		return key != "replication.factor" && cluster.AltersTopic(conf.Edit{Key: key}) && effect.ScopeOf(key) != effect.Producer
	}
	step := brief.Step{Type: "export …", For: "the commands for this change"}
	if changed.Input.AddedTopics() == nil && !slices.ContainsFunc(changed.SettingsSince(today), needsCommand) {
		if r, isCluster := a.result.(*clusterResult); isCluster && cluster.IsLevel(r.logDirs) && cluster.RemovedBrokers(r.disks.Description()) == nil {
			return b
		}
		if r := existing.ReassignmentOf(changed, today); !r.Planned || r.AddsDirs || r.DropsDirs || r.Lowered != nil {
			return b
		}
		step = brief.Step{Type: "export … --format reassignment", For: "the moves for this change"}
	}
	b.Next = slices.Insert(slices.Clone(b.Next), max(len(b.Next)-1, 0), step) // --details stays last
	return b
}
