package answer

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
)

// doubtEvenSpread asks a question again with the hot partitions that the measured sizes show, if its figures lack them. That
// happens with another partition count, or with a specified throughput. A [Diff] does this itself.
func (j *job) doubtEvenSpread(q Question, a *Answer) {
	s, plan := j.Scenario, scenario.Plan{}
	switch asked := q.(type) {
	case Partition:
		plan.OneTopic = true
	case Compare:
		s = asked.With
		q = Partition{}
		plan.OneTopic = true
	case Cluster:
		asked.AnswerOnly = true
		q = asked
	case Size:
		asked.AnswerOnly = true
		q = asked
	case Service:
	default:
		return
	}
	if len(s.in.Files) == 0 || a.Status == Fails || a.Fullest == nil || a.Fullest.Size == 0 {
		return
	}
	draft := a.draft
	a.draft = func() brief.Draft {
		d := draft()
		topics, skews := todaysSkews(s.in, plan)
		if topics == nil || a.overQuota {
			return d
		}
		s, q := s, q
		size, solved := q.(Size)
		if r, ok := a.Detail.(*sizing.Result); ok && r.SolvedFor != sizing.Disk && a.Plan() != nil {
			// Another solution would only have more brokers or less data, and fit again.
			if r.SolvedFor == sizing.Brokers {
				s, q = j.onSolvedBrokers(size, a)
			} else {
				s = s.With(nil, a.Plan().Solved...)
				q = Cluster{AnswerOnly: true}
			}
		}
		skewedJob := &job{j.ctx, s.edited(func(in *scenario.Input) { in.Settings = slices.Concat(in.Settings, skews) })}
		hot, err := q.ask(skewedJob)
		if err != nil || hot.Fullest == nil {
			return d
		}
		if skewedJob.uploads(q, hot).Fails() && d.Brief().Status != brief.Fails {
			d.Add(hotLeader(topics))
			return d
		}
		even, skewed := a.tightest(&d), *hot.Fullest
		if _, solvedAgain := q.(Size); solvedAgain {
			skewed.Size = even.Size // it is that of the solution which must hold them
		} else if s.in.Goals.Survive != "" {
			skewed = hot.tightest(new(hot.draft()))
		}
		fit.AddHotPartitions(&d, topics, brief.Amount{Bytes: even.Peak, Size: even.Size}, brief.Amount{Bytes: skewed.Peak, Size: skewed.Size}, solved)
		return d
	}
}

// onSolvedBrokers returns the question how large the disks must be for the number of brokers that the headline of a starts with.
// Unlike [Cluster], it places the replicas as that solution does.
func (j *job) onSolvedBrokers(q Size, a *Answer) (*Scenario, Size) {
	solved := a.Plan().Solved
	if !q.Leading && !a.balanced {
		q.Leading = true
		if leading, err := q.ask(j); err == nil && leading.Plan() != nil {
			solved = leading.Plan().Solved
		}
	}
	s := j.With(nil, slices.Concat(solved, j.in.PathsWithoutSizes())...).edited(func(in *scenario.Input) {
		in.Settings = link.Pairs(in.Settings).Without("disk")
	})
	return s, Size{For: sizing.Disk, Seeds: q.Seeds, AnswerOnly: true}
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
func todaysSkews(s *scenario.Scenario, plan scenario.Plan) (topics []string, skews []calc.Pair) {
	d := s.Omissions(plan).Description
	for i := range d.Topics {
		t := &d.Topics[i]
		if !fit.AssumesEvenSpread(t, s.Settings) {
			continue
		}
		if hot := cluster.KeepingHot(cluster.MeasuredWeights(d, t), t.Partitions); hot.Kind != cluster.Even {
			topics = append(topics, t.Name)
			skews = append(skews, calc.Pair{Key: t.Name + ":skew", Value: cluster.SkewText(hot)})
		}
	}
	return topics, skews
}
