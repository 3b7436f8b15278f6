package answer

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// This file handles measured topics that may still be growing. One condition stands for all of them, and today=steady-state confirms it.

// addSmallTopics adds the gaps for the topics of unknown throughput that every question counts at their measured size. With asks, the first
// screen asks for all their throughputs.
func addSmallTopics(d *brief.Draft, s *scenario.Scenario, o scenario.Omissions, disk LogDir, asks bool) {
	// A compacted topic is negligible if that many times its size is still under 5 % of a disk.
	const margin = 1000
	isGrowing := s.Goals.Growth > 0 // they may be what grows
	var negligible, steady, others []string
	var most units.Bytes
	for _, t := range cluster.UnknownRatesOf(o.Description).Small {
		grown := intmath.Add(most, outcome.Times(cluster.SizeOf(t).Bytes+1, margin))
		switch {
		case o.Selected >= 0 && t.Name == o.Description.Topics[o.Selected].Name:
			return
		case !isGrowing && cluster.LogOf(o.Description, t).Compact && grown < disk.Size/20:
			negligible = append(negligible, t.Name)
			most = grown
		case isGrowing || !cluster.KeepsSizeIfSteady(o.Description, t) || asks && !s.Goals.SteadyToday:
			others = append(others, t.Name)
		case !s.Goals.SteadyToday:
			steady = append(steady, t.Name)
		}
	}
	add := func(names []string, like gap.Gap) {
		if names == nil {
			return
		}
		g := fit.ThroughputGap(names, true)
		counted := brief.AtTodaysSize(cluster.TopicList(names))
		g.Small = like.Small
		g.IfSteady = like.IfSteady
		g.AtMost = like.AtMost
		d.Add(brief.Entry{Rank: brief.Detail, Says: counted, Despite: []brief.Open{{Gap: g, Tells: counted.Phrase(d.Words()).String()}}})
	}
	add(others, gap.Gap{Small: !isGrowing})
	add(steady, gap.Gap{Small: true, IfSteady: true})
	if !s.Goals.SteadyToday {
		add(negligible, gap.Gap{Small: true, IfSteady: true, AtMost: most / margin})
	}
}

// assumeSteady lists one assumption in place of the ages of the measured topics, unless the user has confirmed it or entered a growth.
func assumeSteady(d *brief.Draft, s *scenario.Scenario) {
	isSteady := func(a core.Assumption) bool { return a.Key == "oldest.record" || a.Key == cluster.SteadyToday.Key }
	isAssumed := slices.ContainsFunc(d.Assumed, isSteady) || slices.ContainsFunc(d.Gaps, func(g gap.Gap) bool { return g.IfSteady })
	d.Assumed = slices.DeleteFunc(slices.Clone(d.Assumed), isSteady)
	if isAssumed && !s.Goals.SteadyToday && !d.UsesGrowth {
		d.Assumed = slices.Insert(d.Assumed, 0, cluster.SteadyToday)
	}
}

// withoutSteadyUsage removes the assumption that disk.used has stopped growing, if disk.growth says otherwise.
func withoutSteadyUsage(assumed []core.Assumption, s *scenario.Scenario) []core.Assumption {
	if s.Today().DiskUsed() == "" || s.Goals.Growth == 0 {
		return assumed
	}
	return slices.DeleteFunc(slices.Clone(assumed), func(a core.Assumption) bool { return a.Key == scenario.TodayKey })
}

// addYoungLog adds the second case of a measured size without an age, if a log that is still filling up can fill the disk. With asks,
// the first screen asks for its age.
func addYoungLog(d *brief.Draft, o scenario.Omissions, disk LogDir, asks bool) {
	logs := o.Young
	if len(logs) == 0 {
		return
	}
	worst := slices.MaxFunc(logs, func(x, y cluster.Young) int {
		return cmp.Compare(x.CriticalAge(disk.Peak, disk.Size), y.CriticalAge(disk.Peak, disk.Size))
	})
	age := worst.CriticalAge(disk.Peak, disk.Size)
	if age == 0 {
		return
	}
	unit := units.Minute
	if age > 2*units.Day {
		unit = units.Day
	} else if age > 2*units.Hour {
		unit = units.Hour
	}
	g := gap.Gap{Missing: "the age of the oldest record", Next: gap.Set("", "oldest.record=AGE"), About: gap.Usage}
	if len(o.Description.Topics) > 1 && worst.Topic != cluster.DefaultTopic { // without the name, the age would be that of the others too
		g.Next = gap.Set(worst.Topic, "oldest.record=AGE")
	}
	risk := explain.FillsIfYoung{Topic: cluster.TopicList([]string{worst.Topic}), Younger: (age + unit - 1) / unit * unit}
	open := brief.Open{Gap: g, Tells: format.SpellOut(risk.Phrase(d.Words()).String())}
	if unnamed := cluster.DiskUsageOf(o.Description); unnamed != nil && unnamed.Name == worst.Topic { // it has neither a name nor one age
		open.Tells, asks = "", false
	}
	if asks && d.Limit.Status(disk.Peak, disk.Size) != brief.Tight { // no age brings such a disk below the limit
		askForAge(d, open, risk, len(logs) > 1, disk)
		return
	}
	open.Gap.IfSteady = true
	d.Add(brief.Entry{Rank: brief.Detail, Despite: []brief.Open{open}})
}

// askForAge makes the age of a log the condition of the answer about one topic.
func askForAge(d *brief.Draft, open brief.Open, risk brief.Part, several bool, disk LogDir) {
	if slices.ContainsFunc(d.Gaps, func(other gap.Gap) bool { return other.AtMost == 0 && !other.Small }) { // the steady state is not known either
		open.Gap.Aside = true // a younger log only needs more, so what the disks need at least can still lead
		d.Gaps = append(d.Gaps, open.Gap)
		return
	}
	young := brief.Entry{Rank: brief.Risk, Caveat: risk, Despite: []brief.Open{open}}
	own := d.Answer().Headline
	fact := brief.Finding{Fact: own.Fact, Only: []brief.Part{explain.IfSettled{Several: several}}}
	if _, isUsage := own.Fact.(brief.Usage); isUsage {
		young.Holds.Only = own.Only
	} else {
		fact.Fact = brief.Usage{Disk: brief.FullestLogDir, Bytes: disk.Peak, Size: disk.Size, Basis: brief.Peak}
		if own.Verdict == nil { // the risk comes before the answer to another question
			young.Says = own
		}
	}
	young.Holds.Fact = fact
	d.Add(young)
}
