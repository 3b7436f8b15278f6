package answer

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/diff"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/changes"
)

// This file chooses whether the files of a [Diff] or the cluster judge its disks.

// judgeDiff returns the answer of a [Diff] with the verdict of the cluster, which judges its disks like those of any other change.
func (j *job) judgeDiff(q Diff, a *Answer, s sides) (_ *Answer, err error) {
	r := a.ofDiff().files
	a.ofDiff().today = s.today
	var disks *Answer
	if r.StartsEmpty() {
		disks, err = Cluster{}.answer(&job{j.ctx, s.changed})
	} else {
		disks, err = s.ofAllTopics(j.ctx).answer(Cluster{})
	}
	var d brief.Draft
	if err == nil {
		d = j.draftOfDiff(q, a, disks)
	} else if d = q.advisedDraft(j, a); r.RaisesUsage() {
		d.Gaps = append(d.Gaps, gap.Gap{Missing: "a check of the disks", Next: gap.Run("partsize cluster"), Says: format.Sentence(err.Error())})
	}
	b := withPricedFixes(d.Brief())
	a.brief = func() *brief.Brief { return b }
	if err == nil && b.Status == brief.Fails && disks.Status == Fails {
		a.Status = Fails
	}
	return a, j.ctx.Err()
}

// draftOfDiff returns the draft of the judge of a [Diff], with what the other one adds.
func (j *job) draftOfDiff(q Diff, a, disks *Answer) brief.Draft {
	r := a.ofDiff().files
	r.JudgedBy(disks.ofCluster().disks)
	a.Assumed = r.Assumed
	all := ofDisks(disks.ownScreen().draft, r)
	if r.Disk == nil { // nothing is asked about them
		all = withoutGaps(all, func(gap.Gap) bool { return true })
	}
	a.amend(func(d *brief.Draft) {
		d.UsesGrowth, d.UsesAutoscaling, d.SteadyLevel = all.UsesGrowth, all.UsesAutoscaling, all.SteadyLevel
	})
	own, found := a.accountedDraft(q.forDoubts(j).given), all.Brief() // if the cluster leads, only its fixes are shown

	v := j.diffVerdictsOf(a.ofDiff(), disks, own.Rows != nil, found.Status)
	judged := v.draftThatCounts(all, disks.ofCluster(), r)
	v.ofCluster, v.ofFiles = judged.Brief().Status, own.Brief().Status
	if v.onlyTodayRises() {
		v.ofFiles = statusWithoutRise(own, judged)
	}
	if v.isWorseAnyway() && !r.MayHideChange() {
		judged.Readings = slices.Concat([]brief.Part{changes.AddsNothing{}}, judged.Readings)
	}

	d := own
	if v.clusterLeads() {
		d = r.LedBy(judged, own)
	} else if r.Disk != nil && r.Disk.Exceeded {
		d = q.advisedDraft(j, a)
	}
	addDoubts(&d, all, v.doubtsDecide)
	if !v.doubtsDecide {
		findings := unrelatedFindings(found, d.Brief().Status)
		if v.isWorseAnyway() {
			findings = besideForecast(found, judged.Brief())
		}
		d.Say(brief.Risk, findings...)
		r.AboutDisks = append(r.AboutDisks, findings...)
	}
	if v.isWorseAnyway() {
		d.StatusOfChange = v.ofFiles
	}
	return d
}

// diffVerdicts is all that the choice of the judge depends on.
type diffVerdicts struct {
	ofFiles, ofCluster string // the statuses

	raises bool // the change raises the usage
	// doubtsDecide reports that the cluster's doubts may change the status, because the change raises the usage or causes the failure.
	doubtsDecide bool
	// risesAnyway reports that today's disks rise by themselves: by a growth, by autoscaling, or because logs that the change leaves alone
	// are still filling.
	risesAnyway bool

	hasDisks         bool
	hasUsedSpace     bool // the input has disk.used
	exceedsOtherDisk bool // the change takes a disk above the limit that is not the fullest
	isRefused        bool // by the tool that applies the files
}

// diffVerdictsOf returns all but the two statuses. logsRise reports that some log never stops rising, and status is that of the cluster
// with all its doubts.
func (j *job) diffVerdictsOf(change *diffResult, disks *Answer, logsRise bool, status string) diffVerdicts {
	r, c := change.files, disks.ofCluster().disks
	hasFuture := c.CountsGrowth() || c.IsAutoscaled() || c.ReachesCeiling()
	raises := r.RaisesUsage() || (hasFuture || logsRise) && r.RaisesSomeTopic() && c.EndsFuller()
	return diffVerdicts{
		raises:           raises,
		doubtsDecide:     !r.HasOnlyLooseLimits() && (raises || status == brief.Fails && j.causesFailure(disks, change.today)),
		risesAnyway:      hasFuture || logsRise && !raises,
		hasDisks:         r.Disk != nil,
		hasUsedSpace:     c.Disks.Scenario.Today().DiskUsed() != "",
		exceedsOtherDisk: r.Disk != nil && r.Disk.Exceeded && r.Disk.After != r.Disk.Fullest,
		isRefused:        r.IsRefused(),
	}
}

// draftThatCounts returns the cluster's draft without the doubts that may not decide. all has every doubt.
func (v diffVerdicts) draftThatCounts(all brief.Draft, disks *clusterResult, files *diff.Result) brief.Draft {
	switch {
	case v.doubtsDecide:
		return all
	case v.risesAnyway && all.OnlyDisksFail(): // no doubt leads, and it has the cause
		return withoutGaps(all, func(g gap.Gap) bool { return !g.OfFreedSpace })
	case v.risesAnyway || v.hasUsedSpace:
		return ofDisks(disks.withoutDoubts(), files)
	}
	return all
}

// onlyTodayRises reports whether the disks rise, and the change has no part in that, as with a new min.insync.replicas beside disk.growth.
func (v diffVerdicts) onlyTodayRises() bool { return v.risesAnyway && !v.doubtsDecide && !v.raises }

// isWorseAnyway reports whether such a rise is worse than the change. It then leads with its dates, but the change keeps its own status.
func (v diffVerdicts) isWorseAnyway() bool { return v.onlyTodayRises() && v.clusterIsWorse() }

func (v diffVerdicts) clusterIsWorse() bool { return brief.Worst(v.ofCluster, v.ofFiles) != v.ofFiles }

// clusterLeads reports whether the first screen is the cluster's. Of equal verdicts, that one has the dates and more fixes.
func (v diffVerdicts) clusterLeads() bool {
	hasAdvice := v.ofCluster != brief.Unknown && (v.ofCluster != brief.OK || v.risesAnyway)
	saysMore := v.ofCluster == v.ofFiles && hasAdvice && v.hasDisks && !v.isRefused
	return v.clusterMayLead() && (v.clusterIsWorse() || saysMore)
}

func (v diffVerdicts) clusterMayLead() bool {
	switch {
	case v.risesAnyway: // only the cluster has that future
		return true
	case v.doubtsDecide: // it names only the fullest disk, which the change may leave alone
		return !v.exceedsOtherDisk || v.ofCluster == brief.Fails
	}
	return v.ofCluster == brief.Unknown && v.hasUsedSpace // the space that the change frees is open
}

// causesFailure reports whether a comparison that fails does so for a reason that today's cluster does not have.
func (j *job) causesFailure(changed *Answer, today *Scenario) bool {
	a, err := change{ctx: j.ctx, before: today, after: today.With(nil)}.verdict(0)
	return err != nil || !a.fails() || changed.otherFailures() > a.otherFailures()
}
