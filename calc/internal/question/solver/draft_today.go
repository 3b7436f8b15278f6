package solver

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has what the first screen says about today's data and today's disks.

// addTodaysDisks says when the disks that a running cluster has now are full, beside the size that it needs.
func (dr *drafter) addTodaysDisks(d *brief.Draft) {
	p := dr.problem
	w := dr.attempt.Workload.Sizes
	if !p.DiskIsOpen() || p.Disk() == 0 || d.UsesGrowth { // the simulated date would be too late
		return
	}
	if len(p.Template().Brokers) != dr.attempt.Brokers || !slices.ContainsFunc(w.Topics, isAssigned) {
		return // the answer is not for the replicas as they are placed today
	}
	at, err := usage.Evaluate(w, usage.NewPlacement(p.Template(), w.Topics)).FullAt()
	if w.CloseUp(at) > 0 && p.Scenario().Today().IsRunning() && !p.Input().IsChange {
		return // the answer gets the exact time from a simulation of today's cluster
	}
	if err == nil && at != units.Never {
		fill := brief.TodaysDisksFill{At: at, IsChanged: p.Input().IsChange && !p.Scenario().ChangesNothing()}
		d.NamesDeadline = !fill.IsChanged
		d.Add(brief.Entry{Rank: brief.Risk, Clause: fill})
	}
}

// addIncludedGrowth names the time of disk.growth that an attempt includes.
func addIncludedGrowth(d *brief.Draft, a *search.Attempt) {
	growth := a.Trend()
	d.UsesGrowth = growth.Time > 0
	if growth.Grows() && a.Fits { // otherwise the cause has it
		d.Add(brief.Entry{Rank: brief.Risk, Clause: brief.IncludesGrowth(growth.Time)})
	}
}

// addWithoutLocalRetention says when the disks are full if a solved local retention is not set. Kafka's default keeps all data on
// the brokers too, so a user who has only enabled tiered storage must not take the answer for a verdict that it fits.
func (dr *drafter) addWithoutLocalRetention(d *brief.Draft) {
	p := dr.problem
	hasOne := func(i int) bool {
		return p.Topics().TopicInput(&p.Topics().Topics[i]).IsSet(conf.LocalRetentionMs)
	}
	if dr.solution.headline.value.Sought != brief.LocalRetention || slices.ContainsFunc(p.Varied(), hasOne) {
		return
	}
	at, interval := fillingInterval(dr.attempt, p.Topics())
	if at == units.Never {
		return
	}
	// With a year of retention, an interval is longer than a day. So the time until the end of that interval is simulated again.
	sooner := *p.Topics()
	sooner.Horizon = at + 2*interval
	if exact, _ := fillingInterval(dr.attempt, &sooner); exact != units.Never {
		at = exact
	}
	d.Add(brief.Entry{Rank: brief.Risk, Clause: brief.FullWithoutIt(at)})
}

// fillingInterval returns the start and the length of the interval in which some topics fill the first log directory of an attempt. The
// start may be Never.
func fillingInterval(a *search.Attempt, topics *cluster.Description) (start, length units.Millis) {
	e, err := a.EvaluateWith(topics)
	if err != nil {
		return units.Never, 0
	}
	if start, err = e.FullAt(); err != nil {
		return units.Never, 0
	}
	return start, e.Span
}

func (dr *drafter) addFreedSpace(d *brief.Draft) {
	a := dr.attempt
	d.HasSolvedValue = true
	isAllSized := cluster.DiskUsageOf(a.Topics) == nil && a.Topics.WithRest() == nil && cluster.UnsizedTopics(a.Topics) == nil
	if isAllSized && !dr.problem.Input().ListsLevels || dr.atTraffic != nil { // a limit at the known traffic has the conditions of its comparison
		return
	}
	deciding := dr.solution.deciding()
	worst := usage.Case{Failure: failures[deciding.Kind], Fullest: deciding.Fullest}
	worst.Peak = deciding.Future().Level()
	fit.AddFreedSpace(d, dr.problem.Topics(), a.Topics, a.Evaluate(), deciding.Future(), worst, usage.Ceiling{})
}

// staysOnTodaysDisks reports whether an attempt continues from disk.used on today's brokers, so that no replica has to move.
func (dr *drafter) staysOnTodaysDisks(a *search.Attempt) bool {
	p := dr.problem
	c := a.Placement.Cluster
	mayHaveAssignment := len(p.Existing()) > 0 || cluster.NamesBrokers(p.Topics()) // a search for brokers does not use it
	return p.Input().IsChange && c.Used != nil && c.Used.IsOn(c) && !c.Balanced && !mayHaveAssignment && !cluster.ChangesReplication(a.Topics)
}

// AddStoredData withholds the all-clear from a solution if today's data alone fills one of the given disks. The searches on such disks
// are for the steady state, so they do not see that data.
func AddStoredData(d *brief.Draft, r *Result, s *scenario.Scenario, all *cluster.Description) {
	switch r.SolvedFor {
	case Throughput:
		fit.AddMeasuredAboveDisk(d, s, all)
	case Retention, SizeLimit:
		if !r.Fits || cluster.Sizes(all) == nil {
			return
		}
		// The solution deletes the excess, so it stays the answer. But the data cannot move to these disks before that.
		if today := cluster.MeasuredFullest(all); d.Limit.Status(today.Peak, today.Size) == brief.Fails {
			d.Add(brief.Entry{
				Rank: brief.Risk, Status: brief.Tight,
				Clause: brief.Text(fmt.Sprintf("today's data needs %s", format.Share(today.Peak, today.Size))),
				Says:   brief.Text("The measured data fits on these disks only after the new retention has deleted the excess."),
			})
		}
	}
}
