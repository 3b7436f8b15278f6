package answer

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/metadatarisk"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/markup/quote"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

const toleratedOutage = "remote.outage.tolerated"

// outageStep returns the step for a user who has set remote.outage.tolerated to leave room on the disks. The simulation reads that key only
// for the retention of __remote_log_metadata. A remote-down step is what counts for the disks.
func (j *job) outageStep() (step conf.Edit, start, length units.Millis) {
	if j.scenario.in.Input.OutageSparesDisks || j.scenario.in.Given(toleratedOutage) == nil || j.scenario.in.Given("steps") != nil { // a further value of steps would replace the user's
		return step, 0, 0
	}
	all := j.scenario.in.Described(scenario.Plan{})
	tiered := slices.IndexFunc(all.Topics, func(t cluster.Topic) bool { return cluster.LogOf(all, &t).RemoteStorage })
	if tiered < 0 {
		return step, 0, 0
	}
	in := all.TopicInput(&all.Topics[tiered])
	length = in.Value(conf.RemoteOutageTolerated)
	if length <= 0 || length > cluster.PlannedTime {
		return step, 0, 0
	}
	start = 2 * units.Day
	if in.Has(conf.ProduceGrowth) { // the last outage is the worst
		start = max(start, all.Horizon-length)
	}
	return conf.Steps.To(fmt.Sprintf("%s remote-down %s", start.Text(), length.Text())), start, length //text:no
}

// weighOutageOfSolution adds the solution without room for the tolerated outage to one that has that room.
func (j *job) weighOutageOfSolution(q Question, a *Answer) {
	if r, isSize := a.result.(*sizeResult); !isSize || !r.hasOutage {
		return
	}
	a.amend(func(d *brief.Draft) {
		again := j.again(q, unchanged)
		without, err := again.question.(Size).solve(again.job)
		if err != nil {
			return
		}
		plain := without.draft()
		d.Question = plain.Question // the step is not the user's
		if without.Status != Fails {
			d.Add(brief.Entry{Rank: brief.Note, Says: d.Words().Say("without an outage, %s", plain.Answer().Headline.Fact)})
		}
	})
}

// noteToleratedOutage names the setting as unused, until [addToleratedOutage] simulates it.
func noteToleratedOutage(d *brief.Draft, j *job, q Question) {
	if j, _ = j.afterChange(q); !j.scenario.in.Input.OutageSparesDisks && j.scenario.in.Given(toleratedOutage) != nil && metadatarisk.Of(j.scenario.in, j.alive) == nil {
		d.Unused = append(d.Unused, toleratedOutage)
	}
}

// addToleratedOutage adds what the tolerated outage does to the disks. It decides the status if that is worse than without an outage.
func addToleratedOutage(d *brief.Draft, j *job, q Question) {
	j, q = j.afterChange(q)
	step, start, length := j.outageStep()
	if length == 0 {
		return
	}
	withOutage := j.answerWith(q, step)
	if withOutage != nil {
		d.Unused = slices.DeleteFunc(slices.Clone(d.Unused), func(key string) bool { return key == toleratedOutage })
	}
	entry := brief.Entry{Rank: brief.Doubt}
	entry.Next = []brief.Step{{Type: quote.Shell(brief.AsTyped(step)), For: "count the outage"}}
	result := withOutage.mainFact()
	if result == nil {
		d.Add(entry)
		return
	}
	fact := d.Words().Say("with an outage of %s, %s", length, result)
	if full, fills := result.(brief.FillsUp); fills && full.At > start {
		fact = d.Words().Say("an outage of %s fills %s after %s", length, full.Disk, full.At-start)
	}
	dir := withOutage.Fullest
	if dir == nil || d.Limit.Status(dir.Peak, dir.Size) == brief.OK {
		entry.Clause = fact
		d.Add(entry)
		return
	}
	// The user has asked for room that the disks lack, so that leads.
	entry.Alerts, entry.Status = []brief.Part{fact}, d.Limit.Status(dir.Peak, dir.Size)
	entry.Refutes = brief.ItsFixes // they leave no room for the outage
	d.When = d.Words().Join(", ", d.Words().Say("without an outage"), d.When)
	if counted := withOutage.draft(); d.Sum != nil {
		d.Sum = counted.Sum
	}
	needed := d.Limit.Disk(dir.Peak)
	if fix, found := j.diskForOutage(d, q, step, needed, dir.Size); found {
		entry.Fixes = []brief.Fix{fix}
	} else {
		entry.Says = d.Words().Say("to stay below %s during an outage of %s, each disk needs %s", d.Limit, length, d.Units.Up(needed))
	}
	d.Add(entry)
}

// diskForOutage returns the fix that enlarges each log directory from its size to the needed one, if the outage of a step then fits.
func (j *job) diskForOutage(d *brief.Draft, q Question, step conf.Edit, needed, size units.Bytes) (_ brief.Fix, found bool) {
	disks := fit.Disks{Scenario: j.scenario.in, Cluster: cluster.BrokersOf(j.scenario.in.Described(scenario.Plan{})), Units: d.Units}
	perBroker := units.Bytes(intmath.MulDivUp(int64(disks.Cluster.Disk()), int64(needed), int64(size)))
	if !j.scenario.in.Offer().SellsDisk(perBroker) {
		return brief.Fix{}, false
	}
	settings := disks.AtLeast(perBroker)
	larger := j.answerWith(q, append(settings, step)...)
	if larger == nil || larger.Fullest == nil || d.Limit.Status(larger.Fullest.Peak, larger.Fullest.Size) != brief.OK {
		return brief.Fix{}, false
	}
	result := fmt.Sprintf("peaks at %s during the outage", format.Share(larger.Fullest.Peak, larger.Fullest.Size))
	return brief.Fix{Settings: settings, Effect: result}, true
}
