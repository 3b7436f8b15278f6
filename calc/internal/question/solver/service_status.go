package solver

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/render"
)

// withServiceStatus withholds the all-clear from an answer that the service advises against, or that fits only because the service's
// default size limit deletes records early.
func (s *solver) withServiceStatus(d brief.Draft, r *Solution, a *attempt) brief.Draft {
	if !r.Fits || s.service.Offer == nil {
		return d
	}
	for _, v := range r.remarks {
		render.AddRemark(&d, s.service.Offer, v)
	}
	advice := r.advice
	if r.limits != nil { // no finding may rest on the solved throughput
		advice = s.order(r.limits.attempt).advice
	}
	if advice != "" {
		clause := brief.Text(fmt.Sprintf("%s advises against this", s.service.Offer.Name))
		d.Add(brief.Entry{Rank: brief.Warning, Status: brief.Tight, Clause: clause, Says: brief.Text(advice)})
	}
	if !s.service.PerBroker() { // the customer has no brokers
		d.Add(brief.Entry{Rank: brief.Detail, Covers: []string{"brokers", "racks", "survive"}})
	}
	if s.ordersNothing() {
		d.Add(brief.Entry{Rank: brief.Detail, Covers: []string{"max.disk.usage"}})
	}
	if s.ordersNothing() && s.service.Offer.AlwaysTiered {
		d.Add(brief.Entry{Rank: brief.Risk, Says: brief.DecidesLocalData{Service: s.service.Offer.Name}})
	}
	if r.lacksKeys {
		keys := brief.Open{Gap: fit.KeysGap(false), Tells: "to check whether the data fits"}
		d.Add(brief.Entry{Rank: brief.Risk, Holds: d.Answer().Holds, Despite: []brief.Open{keys}, Causes: []brief.Part{brief.MayExceedReservation{}}})
	}
	for i := range a.topics.Topics {
		t, name := &a.topics.Topics[i], ""
		if isSolved := s.target == SizeLimit && slices.Contains(s.varied, i); isSolved || !s.isCutByDefault(a.topics, t) {
			continue
		}
		if len(a.topics.Topics) > 1 {
			name = t.Name
		}
		d.Gaps = append(d.Gaps, fit.SizeLimitGap(name))
		break
	}
	return d
}

// isCutByDefault reports whether the service's default retention.bytes deletes records before the user's own retention time ends.
func (s *solver) isCutByDefault(d *cluster.Description, t *cluster.Topic) bool {
	if !s.service.IsDefault(t, "retention.bytes") || s.service.IsDefault(t, "retention.ms") {
		return false
	}
	return fit.IsCutBySize(cluster.InputOf(d, t), s.written(t))
}
