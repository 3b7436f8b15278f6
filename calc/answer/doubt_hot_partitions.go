package answer

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/sizing"
)

// doubtEvenSpread asks a question again with the hot partitions that the measured sizes show, if its figures lack them. That
// happens with another partition count, or with a specified throughput.
func (j *job) doubtEvenSpread(q Question, a *Answer, plan scenario.Plan) {
	j, q = j.afterChange(q)
	if len(j.scenario.in.Input.Files) == 0 || a.Status == Fails || a.Fullest == nil || a.Fullest.Size == 0 {
		return
	}
	a.amend(func(d *brief.Draft) {
		topics, skews := todaysSkews(j.scenario.in, plan)
		if topics == nil || a.overQuota {
			return
		}
		onSolution, q, solvedAgain := j, q, false
		size, solved := q.(Size)
		if solved {
			onSolution, q, solvedAgain = j.trySolved(size, a)
		}
		again := onSolution.again(q, supposing(skews...))
		hot, err := again.judge()
		if err != nil || hot.Fullest == nil {
			return
		}
		if q.uploads(again.job, hot).Fails() && d.Brief().Status != brief.Fails {
			d.Add(hotLeader(topics))
			return
		}
		even, skewed := a.tightest(d), *hot.Fullest
		if solvedAgain {
			skewed.Size = even.Size // it is that of the solution which must hold them
		} else if j.scenario.in.Goals.Survive != "" {
			skewed = hot.tightest(new(hot.draft()))
		}
		fit.AddHotPartitions(d, topics, brief.Amount{Bytes: even.Peak, Size: even.Size}, brief.Amount{Bytes: skewed.Peak, Size: skewed.Size}, solved)
	})
}

// trySolved returns the question that tries a solution. To solve again would only give more brokers or less data, which fit again.
func (j *job) trySolved(q Size, a *Answer) (_ *job, _ Question, solves bool) {
	switch r := a.ofSize().solution; {
	case r.SolvedFor == sizing.Disk || a.Plan() == nil:
		return j, q, true
	case r.SolvedFor == sizing.Brokers:
		onBrokers, disk := j.onSolvedBrokers(q, a)
		return onBrokers, disk, true
	}
	return &job{j.ctx, j.scenario.with(a.Plan().Solved...)}, Cluster{}, false
}

// onSolvedBrokers returns the question how large the disks must be for the number of brokers that the headline of a starts with.
// Unlike [Cluster], it places the replicas as that solution does.
func (j *job) onSolvedBrokers(q Size, a *Answer) (*job, Size) {
	solved := a.Plan().Solved
	if !q.Leading && !a.isBalanced() {
		q.Leading = true
		if leading, err := j.again(q, unchanged).judge(); err == nil && leading.Plan() != nil {
			solved = leading.Plan().Solved
		}
	}
	s := j.scenario.with(slices.Concat(solved, j.scenario.in.Offer().PathsWithoutSizes())...).edited(func(in *scenario.Input) {
		in.Settings = in.Settings.Without("disk")
	})
	return &job{j.ctx, s}, Size{For: sizing.Disk, Seeds: q.Seeds}
}

// hotLeader returns the entry for hot partitions that exceed the upload quota of their leader.
func hotLeader(topics []string) brief.Entry {
	spread := gap.Gap{Missing: "the spread over the partitions", Of: topics[0], Next: gap.Set(topics[0], "skew=even"), About: gap.Usage}
	fact := brief.Words{}.Say("a broker exceeds its upload quota, and the disks fill up, if today's hot partitions stay hot")
	return brief.Entry{
		Rank: brief.Cause, Holds: brief.Finding{Fact: fact}, Causes: []brief.Part{explain.EvenSpread}, Refutes: brief.ItsFixes,
		Despite: []brief.Open{{Gap: spread, Tells: "if the writes will be spread evenly"}},
	}
}

// todaysSkews returns the topics whose measured hot partitions are not simulated, and the settings that restore those.
func todaysSkews(s *scenario.Scenario, plan scenario.Plan) (topics []string, skews conf.Edits) {
	d := s.Described(plan)
	for i := range d.Topics {
		t := &d.Topics[i]
		if !fit.AssumesEvenSpread(t, s.Input.Settings) {
			continue
		}
		weights := cluster.MeasuredWeights(d, t)
		if _, was := cluster.InBaseline(d, t); weights == nil && was != nil && was.Partitions != t.Partitions {
			weights = was.Skew.Weights // a scan has measured them for today's partitions
		}
		if hot := cluster.KeepingHot(weights, t.Partitions); hot.Kind != cluster.Even {
			topics = append(topics, t.Name)
			skews = append(skews, conf.Skew.To(cluster.SkewText(hot)).For(t.Name))
		}
	}
	return topics, skews
}
