package answer

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/metadatarisk"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/markup/quote"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

const toleratedOutage = "remote.outage.tolerated"

// outage is the outage of remote storage that a user wants room for on the disks. It reaches all tiered topics.
type outage struct {
	topics        []string
	isOfAll       bool // no topic is without tiering
	start, length units.Millis
	isScheduled   bool // the user's own steps have an outage
}

// outageToPlanFor returns the longest outage that a tiered topic tolerates. Its length is 0 if there is none.
func (j *job) outageToPlanFor() (o outage) {
	if j.scenario.in.Input.OutageSparesDisks || j.scenario.in.Given(toleratedOutage) == nil {
		return outage{}
	}
	all := j.scenario.in.Described(scenario.Plan{})
	grows := false
	for i := range all.Topics {
		if t := &all.Topics[i]; cluster.LogOf(all, t).RemoteStorage {
			in := all.TopicInput(t)
			o.topics, o.length = append(o.topics, t.Name), max(o.length, in.Value(conf.RemoteOutageTolerated))
			o.isScheduled = o.isScheduled || core.GivenOutages(in.Text(conf.Steps)) != nil
			grows = grows || in.Has(conf.ProduceGrowth)
		}
	}
	if o.length > cluster.PlannedTime {
		return outage{}
	}
	o.isOfAll, o.start = len(o.topics) == len(all.Topics), 2*units.Day
	if grows { // the last outage is the worst
		o.start = max(o.start, all.Horizon-o.length)
	}
	return o
}

// outageSteps returns the steps that simulate the tolerated outage, because the simulation reads that key only for the retention of
// __remote_log_metadata. length is 0 without such steps.
func (j *job) outageSteps() (steps conf.Edits, start, length units.Millis) {
	o := j.outageToPlanFor()
	if o.length == 0 || j.scenario.in.Given("steps") != nil { // a further value of steps would replace the user's
		return nil, 0, 0
	}
	step := conf.Steps.To(fmt.Sprintf("%s remote-down %s", o.start.Text(), o.length.Text())) //text:no
	if o.isOfAll {
		return conf.Edits{step}, o.start, o.length
	}
	for _, name := range o.topics { // the step is invalid for any other topic
		steps = append(steps, step.For(name))
	}
	return steps, o.start, o.length
}

// askForOutageStep asks a user with steps when the tolerated outage begins. One of them may raise the traffic, so no day is a safe guess.
func askForOutageStep(d *brief.Draft, j *job) {
	if o := j.outageToPlanFor(); o.length > 0 && !o.isScheduled {
		d.Gaps = append(d.Gaps, gap.Gap{Missing: "the day of the tolerated outage", Next: gap.Advise("a remote-down step"), About: gap.Usage})
	}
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
	steps, start, length := j.outageSteps()
	if length == 0 {
		askForOutageStep(d, j)
		return
	}
	withOutage := j.answerWith(q, steps...)
	if withOutage != nil {
		d.Unused = slices.DeleteFunc(slices.Clone(d.Unused), func(key string) bool { return key == toleratedOutage })
	}
	entry := brief.Entry{Rank: brief.Doubt}
	if len(steps) == 1 { // one for each of many topics would fill the screen
		entry.Next = []brief.Step{{Type: quote.Shell(brief.AsTyped(steps...)), For: "count the outage"}}
	}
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
	if fix, found := j.diskForOutage(d, q, steps, needed, dir.Size); found {
		entry.Fixes = []brief.Fix{fix}
	} else {
		entry.Says = d.Words().Say("to stay below %s during an outage of %s, each disk needs %s", d.Limit, length, d.Units.Up(needed))
	}
	d.Add(entry)
}

// diskForOutage returns the fix that enlarges each log directory from its size to the needed one, if the outage of some steps then fits.
func (j *job) diskForOutage(d *brief.Draft, q Question, steps conf.Edits, needed, size units.Bytes) (_ brief.Fix, found bool) {
	disks := fit.Disks{Scenario: j.scenario.in, Cluster: cluster.BrokersOf(j.scenario.in.Described(scenario.Plan{})), Units: d.Units}
	perBroker := units.Bytes(intmath.MulDivUp(int64(disks.Cluster.Disk()), int64(needed), int64(size)))
	if !j.scenario.in.Offer().SellsDisk(perBroker) {
		return brief.Fix{}, false
	}
	settings := disks.AtLeast(perBroker)
	larger := j.answerWith(q, slices.Concat(settings, steps)...)
	if larger == nil || larger.Fullest == nil || d.Limit.Status(larger.Fullest.Peak, larger.Fullest.Size) != brief.OK {
		return brief.Fix{}, false
	}
	result := fmt.Sprintf("peaks at %s during the outage", format.Share(larger.Fullest.Peak, larger.Fullest.Size))
	return brief.Fix{Settings: settings, Effect: result}, true
}
