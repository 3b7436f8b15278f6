package answer

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// planned returns the answer to a planning question, whose brief has the gaps of the input. A scan and a diff find their own.
func (j *job) planned(q Question, a *Answer) *Answer {
	if a.judged != nil {
		a.judged.Again = j.disksAgain(q)
		a.judged.Compare = comparer{j, q}
	} else if a.disks != nil {
		a.disks.Compare = comparer{j, q}
	}
	draft := a.draft
	a.draft = func() brief.Draft {
		d, isOfOutage := j.sizedForOutage(q, draft())
		if !isOfOutage { // that draft has them already
			a.addOmissions(&d, j, q)
		}
		return d
	}
	return a
}

// addOmissions adds the gaps that concern a question.
func (a *Answer) addOmissions(d *brief.Draft, j *job, q Question) {
	var plan scenario.Plan
	s, survive := j.in, j.in.Goals.OfDisks().Survive
	// The size of the disks matters only to the questions whether they fill up, and the configs only to the checks.
	concerns, solved := gap.Capacity, false
	switch q := q.(type) {
	case Partition:
		plan.OneTopic = true
	case Compare:
		plan.OneTopic = true
		plan.Baseline = s
		s = q.With.in
		survive = s.Goals.OfDisks().Survive
	case Cluster:
		plan.OfDisks = true
		s = s.WithNewTopics()
	case Size:
		concerns, solved = gap.Capacity|gap.Usage, true
		s = s.Solving()
		if s.Document != nil {
			s = s.ForSizing(string(q.For))
		}
	case Service:
		concerns |= gap.Configs
		if q.ID != "all" {
			plan.Service = q.ID
		}
		if q.ID == "all" || slices.Contains(d.Unused, "survive") { // the service keeps the replicas
			survive = usage.NoFailure
		}
		if len(a.Instance.Problems) > 0 {
			d.Gaps = append(d.Gaps, gap.Gap{Missing: fmt.Sprintf("a valid value of %s", a.Instance.Problems[0].Key), Next: gap.Advise("correct it")})
		}
	case Metadata:
		concerns, survive = gap.Configs, usage.NoFailure
	}
	_, asksForAges := q.(Partition) // it is about one log, and so about its age
	o, disk := s.Omissions(plan), a.tightest(d)
	a.addService(d, j, q, o)
	addUnused(d, j, q, o)
	a.addDefaults(d, s, o)
	switch q.(type) {
	case Partition, Cluster, Service: // the losses of a Compare also depend on its simulations, and those of a Size on its solution
		fit.CutOf(s, o.Description, o.Selected, j.alive).AddTo(d, 0, 0)
	}
	fit.AddExpiredInLog(d, s, o)
	if disk.Size > 0 {
		concerns |= gap.Usage
	}
	if concerns&gap.Usage != 0 {
		addSmallTopics(d, s, o, disk, asksForAges)
	}
	if _, isCluster := q.(Cluster); !isCluster && !solved && disk.Peak < disk.Size {
		fit.AddOverrun(d, o.Description, usage.Fullest{Peak: disk.Peak, Size: disk.Size})
	}
	comparesLimit := s.IsCompared() && s.Given("retention.bytes") != nil // that must hold the oldest record
	if !plan.OneTopic && cluster.Sizes(o.Description) == nil && !comparesLimit {
		d.Unused = append(d.Unused, s.Given("oldest.record")...)
	}
	addCompressed(d, j, q, o.Description)
	addAverageRate(d, j, o.Description)
	addDividedDisk(d, j, q, o.Description)
	addSharedRate(d, j)
	if existing := cluster.InUsedSpace(o.Description); existing != nil && !s.IsCompared() {
		d.Say(brief.Note, d.Words().Sentences(d.Words().Say("this assumes that the used space and its growth include %s", cluster.TopicList(existing))))
	}
	addToleratedOutage(d, j, q)
	if _, isMetadata := q.(Metadata); !isMetadata {
		fit.AddCleanerOff(d, o.Description, solved || disk.Size > 0)
	}
	if plan.Baseline != nil {
		fit.CompleteQuestion(d, plan.Baseline, plan.Baseline.Described(scenario.Plan{OneTopic: true}))
	} else {
		fit.CompleteQuestion(d, s, o.Description)
	}
	o.Gaps = append(o.Gaps, fit.Qualify(d, s, o.Description, !solved && disk.Size > 0)...)
	r, isSized := a.Detail.(*solver.Result)
	if isSized {
		solver.AddStoredData(d, r, s, o.Description)
	}
	fit.AddUsedSpace(d, s, o.Description, isSized && r.SolvedFor == solver.Brokers && (r.Brokers == nil || *r.Brokers != s.BrokersToday()))
	addLostReplicas(d, survive, o.Description)
	if a.Status != Fails {
		j.doubtReplication(d, q, o.Description, disk)
	}
	var hidden calc.Bytes
	for _, g := range o.Gaps {
		hidden = intmath.Add(hidden, g.AtMost)
	}
	for _, g := range o.Gaps {
		if solved && hidden >= disk.Size-disk.Peak {
			g.AtMost = 0 // no bar of a solution decides, so the brief cannot tell that its headroom is too small
		}
		if a.solvesRetentionOf(g, o.Description) {
			continue
		}
		if g.About == 0 && concerns != gap.Capacity || g.About&concerns != 0 {
			d.Gaps = append(d.Gaps, g)
		}
	}
	if !solved && disk.Peak < disk.Size {
		fit.AddStillGrowing(d)
	}
	if disk.Peak < disk.Size && !s.Goals.SteadyToday && !d.UsesGrowth && !(s.IsCompared() && s.Goals.Growth > 0) { // that growth counts instead
		addYoungLog(d, o, disk, asksForAges)
	}
	if !asksForAges || s.Goals.SteadyToday {
		assumeSteady(d, s)
	}
}

// solvesRetentionOf reports whether a gap asks for the retention time that the answer has solved for. A measured size still needs today's.
func (a *Answer) solvesRetentionOf(g gap.Gap, d *cluster.Description) bool {
	r, isSized := a.Detail.(*solver.Result)
	if !isSized || r.SolvedFor != solver.Retention || g.Next.Key != "retention.ms" || cluster.Sizes(d) != nil {
		return false
	}
	isOpen := func(t solver.TopicResult) bool { return t.Config == nil && cluster.LacksRetention(d, t.Name) }
	return cluster.LacksRetention(d, g.Of) && !slices.ContainsFunc(r.Topics, isOpen)
}

// addLostReplicas makes a draft fail if the failure that must be survived takes all replicas of a partition.
func addLostReplicas(d *brief.Draft, survive usage.Failure, all *cluster.Description) {
	if survive != usage.NoFailure {
		fit.Survive(d, survive, all.Brokers, fit.AtFewestReplicas(all), cluster.AssumesOneReplica(all))
	}
}

// tightest returns the disk with the least room, in the worst case that decides the verdict.
func (a *Answer) tightest(d *brief.Draft) (disk LogDir) {
	if a.Fullest == nil || a.Fullest.Size == 0 {
		return disk
	}
	for _, bar := range d.Bars {
		if !bar.Aside && bar.Size > 0 && (disk.Size == 0 || bar.Size-bar.Peak < disk.Size-disk.Peak) {
			disk = LogDir{bar.Peak, bar.Size}
		}
	}
	return cmp.Or(disk, *a.Fullest)
}
