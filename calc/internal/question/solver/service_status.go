package solver

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/why"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// withServiceStatus withholds the all-clear from an answer that the service advises against, or that fits only because the service's
// default size limit deletes records early.
func (s *solver) withServiceStatus(d brief.Draft, r *Solution, a *attempt) brief.Draft {
	if !r.Fits || s.service.Offer == nil {
		return d
	}
	advice := r.advice
	if r.limits != nil { // no finding may rest on the solved throughput
		advice = s.order(r.limits.attempt).advice
	}
	if advice != "" {
		clause := brief.Text(fmt.Sprintf("%s advises against this", s.service.Offer.Name))
		d.Add(brief.Entry{Rank: brief.Warning, Status: brief.Tight, Clause: clause, Says: brief.Text(advice)})
	}
	for i := range a.topics.Topics {
		t, name := &a.topics.Topics[i], ""
		if isSolved := s.target == SizeLimit && slices.Contains(s.varied, i); isSolved || !s.isCutByDefault(a.topics, t) {
			continue
		}
		if len(a.topics.Topics) > 1 {
			name = t.Name
		}
		d.Gaps = append(d.Gaps, gap.Gap{Missing: "the size limit", Of: name, Next: gap.Set(name, "retention.bytes=SIZE"), About: gap.Usage, Aside: true})
		break
	}
	return d
}

// isCutByDefault reports whether the service's default retention.bytes deletes records before the user's own retention time ends.
func (s *solver) isCutByDefault(d *cluster.Description, t *cluster.Topic) bool {
	if !s.service.IsDefault(t, "retention.bytes") || s.service.IsDefault(t, "retention.ms") {
		return false
	}
	topic, err := calc.NewScenario(cluster.InputOf(d, t))
	if err != nil { // the simulation has accepted these settings
		return false
	}
	log := topic.Log()
	cutsForever := log.Delete && log.RetentionBytes >= 0 && limit.IsForever(log.RetentionMs)
	return cutsForever || s.written(t) && why.CutShort(topic) != nil
}
