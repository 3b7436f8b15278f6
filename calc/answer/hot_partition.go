package answer

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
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
		s, q, plan.OneTopic = asked.With, Partition{}, true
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
		if topics == nil {
			return d
		}
		s, q := s, q
		_, solved := q.(Size)
		if r, ok := a.Detail.(*sizing.Result); ok && r.SolvedFor != sizing.Disk && r.SolvedFor != sizing.Brokers && a.Plan() != nil {
			// Another solution would only have less data, and fit again.
			s, q = s.With(nil, a.Plan().Solved...), Cluster{AnswerOnly: true}
		}
		hot, err := q.ask(&job{j.ctx, s.edited(func(in *scenario.Input) { in.Settings = slices.Concat(in.Settings, skews) })})
		if err != nil || hot.Fullest == nil {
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
