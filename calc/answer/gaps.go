package answer

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
)

// planned returns the answer to a planning question, whose brief has the gaps of the input. A scan and a diff find their own.
func (j *job) planned(q Question, a *Answer) *Answer {
	if a.judged != nil {
		a.judged.Again = j.disksAgain(q)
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
	a.addShortened(d, q, o)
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
	if !plan.OneTopic && cluster.Sizes(o.Description) == nil {
		d.Unused = append(d.Unused, s.Given("oldest.record")...)
	}
	addCompressed(d, j, q, o.Description)
	addDividedDisk(d, j, q, o.Description)
	addToleratedOutage(d, j, q)
	if _, isMetadata := q.(Metadata); !isMetadata {
		fit.AddCleanerOff(d, o.Description, solved || disk.Size > 0)
	}
	if plan.Baseline != nil {
		fit.CompleteQuestion(d, plan.Baseline, plan.Baseline.Omissions(scenario.Plan{OneTopic: true}).Description)
	} else {
		fit.CompleteQuestion(d, s, o.Description)
	}
	o.Gaps = append(o.Gaps, fit.Qualify(d, s, o.Description, !solved && disk.Size > 0)...)
	if r, isSized := a.Detail.(*solver.Result); isSized {
		solver.AddStoredData(d, r, s, o.Description)
	}
	addLostReplicas(d, survive, o.Description)
	if usual := usualReplication(o.Description); !solved && disk.Peak < disk.Size && j.failsWith(q, usual) {
		fact := explain.FillsIfReplicated{Amount: brief.Amount{Bytes: disk.Peak, Size: disk.Size}, Replicas: min(3, len(o.Brokers))}
		g := fit.ReplicationGap
		if name, _, isNamed := strings.Cut(usual[0].Key, ":"); isNamed && len(usual) == 1 { // without the name, it would change the others too
			g.Next = gap.Set(name, "replication.factor=N")
		}
		d.Add(brief.Entry{Rank: brief.Failure, Holds: brief.Finding{Fact: fact}, Despite: []brief.Open{{Gap: g}}})
	}
	var hidden calc.Bytes
	for _, g := range o.Gaps {
		hidden = intmath.Add(hidden, g.AtMost)
	}
	for _, g := range o.Gaps {
		if solved && hidden >= disk.Size-disk.Peak {
			g.AtMost = 0 // no bar of a solution decides, so the brief cannot tell that its headroom is too small
		}
		if g.About == 0 && concerns != gap.Capacity || g.About&concerns != 0 {
			d.Gaps = append(d.Gaps, g)
		}
	}
	if !solved && disk.Peak < disk.Size {
		fit.AddStillGrowing(d)
	}
	if disk.Peak < disk.Size && !s.Goals.SteadyToday {
		addYoungLog(d, o, disk, asksForAges)
	}
	if !asksForAges || s.Goals.SteadyToday {
		assumeSteady(d, s)
	}
}

// addLostReplicas makes a draft fail if the failure that must be survived takes all replicas of a partition.
func addLostReplicas(d *brief.Draft, survive usage.Failure, all *cluster.Description) {
	if survive != usage.NoFailure {
		fit.Survive(d, survive, all.Brokers, fit.AtFewestReplicas(all), cluster.AssumesOneReplica(all))
	}
}

// usualReplication returns the settings that give the usual replication factor to the topics without one.
func usualReplication(d *cluster.Description) (settings []calc.Pair) {
	for i := range d.Topics {
		if _, specified := cluster.Specified(&d.Topics[i]); !specified && len(d.Brokers) > 1 && !d.BrokersAssumed() {
			settings = append(settings, calc.Pair{Key: d.Topics[i].Name + ":replication.factor", Value: strconv.Itoa(min(3, len(d.Brokers)))})
		}
	}
	if len(settings) > 0 && len(settings) == len(d.Topics) {
		return []calc.Pair{{Key: "replication.factor", Value: settings[0].Value}}
	}
	return settings
}

// failsWith reports whether the answer fails with some further settings, if there are any.
func (j *job) failsWith(q Question, settings []calc.Pair) bool {
	if len(settings) == 0 || j.in.IsRetry {
		return false
	}
	after, q := j.afterChange(q)
	a, err := after.again(q, supposing(settings...)).ask()
	return err == nil && a.Status == Fails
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
