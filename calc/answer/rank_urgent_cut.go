package answer

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file offers a shorter retention to a running cluster that cannot wait for new hardware.

const (
	// soon is the time within which nobody can count on new hardware.
	soon = 7 * units.Day
	// urgentUsage is the percentage of a disk from which it cannot wait for that either.
	urgentUsage = 90
)

// addUrgentCut leads with the mildest retention that fits, if a disk of a running cluster is nearly or soon full, and balancing is not
// enough. A year of growth is no reason to delete records tonight. So beside a growth, the fix holds for a week. If that would cost over half
// of the data, it holds until the day after the disk would be full. A shorter local retention costs none.
func (a *Answer) addUrgentCut(d *brief.Draft, j *job) {
	today, disks := j.scenario, a.ofCluster().disks
	if !j.scenario.in.Today().IsRunning() || j.scenario.in.Input.IsCompared() && !j.scenario.in.ChangesNothing() || !isUrgent(d, disks) {
		return
	} else if j.scenario.in.Input.IsCompared() {
		today = j.scenario.derived(j.scenario.in.BeforeChange())
	}
	times := []units.Millis{0}
	if j.scenario.in.Goals.Growth > 0 || disks.Description().ThroughputGrows() {
		times = []units.Millis{soon}
		if full := d.Dates.Full; full.IsKnown && full.At < soon-units.Day {
			times = append(times, full.At/units.Day*units.Day+units.Day)
		}
	}
	fixes := d.Brief().Fixes
	balances := func(f brief.Fix) bool { return slices.Equal(f.Settings, balancing) }
	cuts := func(f brief.Fix) bool { return f.Change.Deletes() && times[0] == 0 }
	for _, actsAtOnce := range []func(brief.Fix) bool{balances, cuts} {
		if i := slices.IndexFunc(fixes, actsAtOnce); i >= 0 {
			d.UrgentFix = fixes[i].Settings
			return
		}
	}
	for _, until := range times {
		fix, freed := j.cutFor(today, until)
		if isMild := !fix.Change.Deletes() || freed.Bytes <= freed.Today/2; fix.Settings != nil && (isMild || until != soon || len(times) == 1) {
			if until > 0 || !slices.ContainsFunc(fixes, func(f brief.Fix) bool { return slices.Equal(f.Settings, fix.Settings) }) {
				d.Add(brief.Entry{Rank: brief.Note, Fixes: []brief.Fix{fix.OnlyUntil(until)}})
			}
			d.UrgentFix = fix.Settings
			return
		}
	}
	if ask := disks.RetentionForCut(); ask != nil {
		d.Add(brief.Entry{Rank: brief.Note, Says: ask})
	}
}

func isUrgent(d *brief.Draft, disks *fit.Cluster) bool {
	isNearlyFull := func(used, size units.Bytes) bool {
		return size > 0 && used+size/200 >= size/100*urgentUsage && d.Limit.Status(used, size) != brief.OK // as it is rounded
	}
	if delta := cluster.DeltaOf(disks.Description()); delta != nil && isNearlyFull(delta.Start.Used, delta.Start.Size) {
		return true
	}
	return d.Dates.Full.IsKnown && d.Dates.Full.At <= soon || slices.ContainsFunc(d.Bars, func(b brief.Bar) bool { return !b.Aside && isNearlyFull(b.Used, b.Size) })
}

// cutFor returns the fix with the mildest retention that holds for some time, or with 0 for the usual one. It is empty if there is none.
func (j *job) cutFor(today *Scenario, until units.Millis) (fix brief.Fix, freed brief.FreesNow) {
	var horizon conf.Edits
	if until > 0 {
		horizon = conf.Edits{conf.Horizon.To(until)}
	}
	compare := func(settings conf.Edits) *fit.Cluster {
		s := sidesOf(today, today.with(slices.Concat(settings, horizon)...))
		disks, _ := s.ofAllTopics(j.ctx).disks(Cluster{AnswerOnly: true}) // nil if the cut is invalid
		return disks
	}
	if same := compare(nil); same != nil {
		if settings, cut := same.MildestCut(compare); cut != nil {
			return cut.AsCut(settings)
		}
	}
	return fix, freed
}
