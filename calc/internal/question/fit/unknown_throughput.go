package fit

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/why"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// This file says what holds for a cluster whatever its missing throughputs and keys are.

// answer returns the entry for a verdict, with what holds for topics without a throughput. answered reports that package why has
// found that.
func (c *Cluster) answer(d *brief.Draft, verdict brief.Finding, topics int) (own brief.Entry, answered bool) {
	unknown := cluster.UnknownRatesIn(c.result)
	atLeast := c.levelAs(brief.LowerBound)
	if unknown.Limited != nil { // that is their largest size, and not their smallest
		atLeast.Basis = brief.AtLimits
	}
	// If the largest topic has a throughput, the size limits explain only a part of the peak, and a note names it.
	largest, _ := c.largest()
	isMixed := unknown.Limited != nil && unknown.Open == nil && largest != nil && !cluster.Unknown(c.input.Description, largest)
	if isMixed {
		atLeast.Basis = brief.Peak
	}
	given := why.NewCluster(c.input.Description, unknown, c.Disks.forWhy(c.Worst))
	given.Highest = cluster.Highest(c.result)
	if survive := c.Disks.Goals.OfDisks().Survive; survive != usage.NoFailure && given.Highest > 0 && unknown.NothingKnown() {
		endedBefore := !c.Disks.alive() // see [forFindings]
		if after := cluster.HighestAfter(c.result, survive, func() bool { return endedBefore || c.Disks.alive() }); after < given.Highest {
			given.Highest, given.Lost = after, survive
		}
	}
	if !c.Fails() && c.Disks.growth == nil { // an observed growth says more
		own, answered = forAnyThroughput(d, given, topics > 1)
	}
	own.Rank = brief.Answer
	own.Headline = verdict
	switch {
	case answered && isMixed:
		own.Holds.Fact, answered = atLeast, false
	case answered:
		values, ofTopics := cluster.Premises(c.result.Assumed)
		own.Holds.Premise = brief.Assuming{Values: values, OnlyWhere: ofTopics && topics > 1}
	case unknown.Open == nil:
		own.Holds.Fact = atLeast
		if unknown.Limited != nil && c.Worst.Peak < c.Worst.Size && !c.Fails() {
			d.Add(given.UpTo())
		}
	default:
		missing := ThroughputGapOf(unknown.Open, topics > 1)
		if isMeasured(d) && !unknown.NothingKnown() { // the next line names the gap
			own.Holds.Fact = atLeast
			d.Gaps = append(d.Gaps, missing)
			break
		}
		own.Despite = []brief.Open{{Gap: missing}}
		own.Holds.Fact = explain.DependsOn{Fact: atLeast, Missing: missing.Missing}
		if unknown.NothingKnown() {
			own.Holds.Fact = explain.Unbounded{Topics: cluster.TopicList(cluster.NamesOf(given.Unbounded()))}
		}
	}
	return own, answered
}

// forAnyThroughput returns what holds for topics without a throughput, and whether anything does.
func forAnyThroughput(d *brief.Draft, given *why.Cluster, several bool) (brief.Entry, bool) {
	answer := why.Ask(why.Given{Cluster: given})
	if answer == nil {
		return brief.Entry{}, false
	}
	lacking := given.Unknown.Open
	if lacking == nil {
		lacking = given.Unknown.Limited
	}
	found, tells := answer.Lead(d, false)
	return found.OnlyDespite(brief.Open{Gap: ThroughputGapOf(lacking, several), Tells: tells}), true
}

// addUnknownKeys adds the gap for compacted topics whose keys are assumed to be unique.
func (c *Cluster) addUnknownKeys(own *brief.Entry, mayExcuse bool) {
	holds := &own.Holds
	_, isUsage := holds.Fact.(brief.Usage)
	if isUsage && cluster.UnknownRatesIn(c.result).Open == nil { // otherwise it stays a lower bound
		holds.Fact = c.levelAs(brief.Peak)
		if full, fills := own.Headline.Fact.(brief.FillsUp); fills && !cluster.HorizonChosen(c.input.Description) {
			holds.Fact = full // the peak is only that of a time which nobody has chosen
		}
	}
	if all := c.input.Description; isUsage || slices.ContainsFunc(all.Topics, func(t cluster.Topic) bool { return cluster.LogOf(all, &t).Compact && !cluster.Unknown(all, &t) }) {
		holds.Fact = brief.IfKeysUnique{Fact: holds.Fact}
	}
	all, name := c.input.Description, ""
	if held, keyless := cluster.Keyless(all, cluster.WorkloadOf(c.result)); held != nil || keyless != nil {
		name = slices.Concat(keyless, held)[0]
	} else if i := slices.IndexFunc(all.Topics, func(t cluster.Topic) bool { return cluster.LacksKeys(all, &t) }); i >= 0 {
		name = all.Topics[i].Name
	}
	keys := TopicKeysGap(name, len(all.Topics) > 1 && name != "" && !c.Disks.Scenario.Input.IsDiskUsage(name))
	keys.Gap.MayExcuse = mayExcuse
	keys.Gap.AtMost = c.mostOfNewKeys()
	own.Despite = append(own.Despite, keys)
}

// TopicKeysGap asks for the key count of a topic. With several, it names the topic, because the others may have their own count.
func TopicKeysGap(name string, several bool) brief.Open {
	if !several {
		name = ""
	}
	keys := gap.Gap{Missing: "the number of keys", Next: gap.Set(name, "topic.keys=N"), About: gap.Usage}
	return brief.Open{Gap: keys, Tells: "the topic's distinct keys, for the size after compaction"}
}

// mostOfNewKeys returns what the compacted topics without a key count receive in the year after an assumed horizon. It is 0 unless
// they are all running at a measured throughput.
func (c *Cluster) mostOfNewKeys() (most units.Bytes) {
	all, observed := c.input.Description, cluster.Observed(c.Disks.Scenario.Input.Inventory)
	var later units.Millis
	if !cluster.HorizonChosen(all) {
		later = 365 * units.Day
	}
	for i := range all.Topics {
		t := &all.Topics[i]
		if observed == nil || !cluster.LacksKeys(all, t) {
			continue
		}
		if e := observed.Estimate(t.Name); e == nil || e.Keys == nil || !e.Throughput.Known() || t.Produce.Records() {
			return 0
		}
		most = intmath.Add(most, max(perDay(t.Produce).In(later), 1))
	}
	return most
}

// AddOverrun adds the gap for topics that a draft has counted at their size limits, unless it already lacks a throughput. disk
// is its fullest.
func AddOverrun(d *brief.Draft, all *cluster.Description, disk usage.Fullest) {
	if slices.ContainsFunc(d.Gaps, func(g gap.Gap) bool { return g.Next.Key == "topic.produce" }) {
		return
	}
	unknown := cluster.UnknownRatesOf(all)
	if unknown.Limited == nil || unknown.Open != nil {
		return
	}
	disks := why.Disks{Fullest: Disks{Cluster: cluster.BrokersOf(all)}.Fullest(), Worst: usage.Case{Fullest: disk}, Limit: d.Limit, Units: d.Units}
	given := why.NewCluster(all, unknown, disks)
	if overrun, found := forAnyThroughput(d, given, len(all.Topics) > 1); found {
		overrun.Despite = append(overrun.Despite, d.Answer().Despite...)
		d.Add(overrun)
	} else {
		d.Add(given.UpTo())
	}
}

// AddStillGrowing adds the usage at the end of the simulation to a draft that lacks the time to plan for.
func AddStillGrowing(d *brief.Draft) {
	own := d.Answer()
	fact := own.Holds.Fact
	if on, ok := fact.(brief.OnService); ok {
		fact = on.Fact
	}
	_, isUsage := fact.(brief.Usage)
	if !isUsage || !slices.Contains(d.Gaps, HorizonGap) {
		return
	}
	holds := own.Holds
	holds.Fact = brief.StillGrowing{Fact: holds.Fact, After: horizonOf(d, 0)}
	d.Add(brief.Entry{Rank: brief.Risk, Holds: holds, Despite: append(own.Despite, brief.Open{Gap: HorizonGap})})
}

// horizonOf returns the simulated time of a draft. specified may be 0.
func horizonOf(d *brief.Draft, specified units.Millis) units.Millis {
	for _, a := range d.Assumed {
		if a.Key == "horizon" {
			chosen, _ := core.ParseAmount(conf.Horizon, a.Value) // the simulation has written it
			return chosen
		}
	}
	return cmp.Or(specified, 30*units.Day)
}
