package answer

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file has what only another simulation can say about the disks that disk.used lists: whether their growth matters, and what evening
// them out can gain. Nobody knows the partitions, so that is only a best case.

// leastUnevenness is the distance from the fullest disk to the average that is worth a reassignment.
const leastUnevenness = 5 * figure.Whole / 100

// balancing is the settings of a fix that evens out the disks.
var balancing = conf.Edits{brief.Balancing}

// ListsDisks reports whether a value of disk.used has the percentage of each disk.
func ListsDisks(used string) bool { return scenario.ListsDisks(used) }

// addUnevenDisks completes the draft of a question with such a list.
func (a *Answer) addUnevenDisks(d *brief.Draft, j *job, q Question) {
	if j.scenario.in.Today().UsedLevels() == nil {
		return
	}
	if r, isCluster := a.result.(*clusterResult); isCluster && !j.scenario.in.Input.IsCompared() {
		r.disks.AddBound(d)
	}
	on := j.scenario.in.Described(scenario.Plan{})
	if a.spreadsData(on) {
		a.doubtGrowthOfOthers(d, j, q, on)
	} else if !a.isSize() {
		addWaysToEvenOut(d, j, on)
	}
}

// spreadsData reports whether the figures count on moves between the brokers.
func (a *Answer) spreadsData(on *cluster.Description) bool {
	brokers := cluster.BrokersOf(on)
	count := len(brokers.Brokers)
	if a.solvesFor(solver.Brokers) && a.ofSize().solution.Brokers != nil {
		count = *a.ofSize().solution.Brokers
	}
	return brokers.Used != nil && (count != len(brokers.Used.Disks.Brokers) || brokers.Balanced && cluster.CanEvenOut(on))
}

// doubtGrowthOfOthers says that disk.growth is only that of the fullest disk. That is a condition if the same growth on every disk would
// exceed the limit, or need another solution. A throughput or an age that explains the growth leaves no doubt.
func (a *Answer) doubtGrowthOfOthers(d *brief.Draft, j *job, q Question, on *cluster.Description) {
	parts := cluster.PartsOfGrowth(on)
	isExplained := parts.Ended+parts.Endless >= j.scenario.in.Goals.Growth.InADay() && !cluster.GrowthIsThroughput(on)
	if isExplained || !d.UsesGrowth {
		return
	}
	equal := j.scenario.in.WithEqualGrowth()
	if equal == nil {
		return
	}
	w := d.Words()
	if own := d.Brief(); own.Status != brief.Fails && !own.ExceedsLimit() {
		other, b := j.askWithReading(reading{apply: func(*scenario.Scenario) *scenario.Scenario { return equal }}, q)
		if result := a.worseResult(w, other, b); result != nil {
			g := fit.ListedGap("the growth of each disk", "if the emptier disks grow more slowly", gap.Run("partsize scan"))
			g.Otherwise = w.Say("with the same growth on every disk, %s", result).String()
			d.Gaps = append(d.Gaps, g)
			return
		}
	}
	d.Assume(w.Say("each disk grows in proportion to its usage"))
}

// worseResult returns the words for another answer to the same question, if it has another solution or exceeds the limit. Otherwise it
// returns nil. b is the brief of that answer. Both may be nil.
func (a *Answer) worseResult(w brief.Words, other *Answer, b *brief.Brief) brief.Part {
	if other == nil {
		return nil
	}
	if a.isSize() {
		switch own, plan := a.Plan(), other.Plan(); {
		case own == nil || plan == nil || slices.Equal(own.Solved, plan.Solved):
			return nil
		case plan.Solved == nil:
			return w.Say("nothing fits")
		default:
			return w.Say("the result is %s", plan.SolvedText)
		}
	}
	if bar, found := b.DecidingBar(); found && b.ExceedsLimit() {
		return w.Say("the fullest disk needs %s", format.Share(bar.Peak, bar.SizeAtPeak()))
	}
	return nil
}

// addWaysToEvenOut says what moves can do for disks that do not suffice as they are. That is also the one condition of the fixes that move data.
func addWaysToEvenOut(d *brief.Draft, j *job, on *cluster.Description) {
	own, used := d.Brief(), cluster.BrokersOf(on).Used
	if used == nil || !own.ExceedsLimit() || j.scenario.in.Today().UsedShare()-j.scenario.in.Today().UsedLevels().Average() < leastUnevenness {
		return
	}
	entry := brief.Entry{Rank: brief.Risk}
	if !own.AsksForScan() {
		entry.Next = []brief.Step{{Type: "scan", For: "to find why the disks differ, and plan moves"}}
	}
	d.Evened = j.evened(on)
	switch excess := used.Excess(); {
	case d.Evened != nil:
		entry.Says = *d.Evened
	case excess > cluster.BrokersOf(on).Disk()/20:
		entry.Says = brief.Excess(excess)
	case d.Proposed("brokers") != nil || d.Proposed("placement") != nil:
		d.Assume(d.Words().Say("a fix that moves replicas evens out the disks"))
	}
	d.Add(entry)
}

// evened answers the same question for equally full disks. It returns nil if moves cannot make them so.
func (j *job) evened(on *cluster.Description) *brief.Evened {
	brokers := cluster.BrokersOf(on)
	if j.scenario.in.Autoscales() || !brokers.Used.IsOn(brokers) || brokers.DirCount() > len(brokers.Brokers) || !cluster.CanEvenOut(on) {
		return nil
	}
	even := j.scenario.in.Edited(func(in *scenario.Input) {
		in.Settings = append(slices.Clip(in.Settings), conf.Edit{Key: "placement", Value: "balanced"})
	})
	_, b := j.askWithReading(reading{apply: func(*scenario.Scenario) *scenario.Scenario { return even }}, Cluster{})
	if b == nil {
		return nil
	}
	best, found := b.DecidingBar()
	if !found {
		return nil
	}
	return &brief.Evened{Best: best, Full: b.LeadingDates().Full, Copies: brokers.CopiedToEvenOut()}
}
