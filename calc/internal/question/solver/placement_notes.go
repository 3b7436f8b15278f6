package solver

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// addPlacementNotes says which placement and which reassignment the figures of a solution are for.
func (s *solver) addPlacementNotes(d *brief.Draft, r *Solution, a *attempt) {
	// Explain a deciding case that the user would not expect: a replaced broker, or a lost broker that needs more than a rack. If the
	// fullest disk receives no replica after a lost rack, that case has only the normal peak, and its being lower is no surprise.
	if broker := r.deciding(); broker.Fullest.Returned() {
		d.Say(brief.Risk, fit.ReturnDecides)
	} else if broker.Kind == BrokerLost && slices.ContainsFunc(r.diskCases, func(c DiskCase) bool {
		return c.Kind == RackLost && c.Fullest.Received > 0 && c.Fullest.Peak < broker.Fullest.Peak
	}) {
		rank := brief.Detail
		if s.survive == RackLost { // the headline names another failure than the user did
			rank = brief.Note
		}
		d.Say(rank, fit.BrokerNeedsMore)
	}
	if s.survive != Normal && a.limiting.kind == Normal {
		d.Add(brief.Entry{Rank: brief.Note, Says: fit.NothingMoves(s.evaluate(a), failures[s.survive])})
	}
	// The room for a failure assumes that only the lost replicas move. The plan of Kafka's own tool moves all of them.
	if plan := r.GeneratedPlan; plan != nil && s.survive != Normal {
		size := r.deciding().Fullest.Size
		if s.target == Disk { // the warning quotes the size, which must be the rounded one of the headline
			size = s.neededDisk(a, r.deciding())
		}
		d.Add(fit.OnlyLostReplicas(plan.DirBytes, size, s.units))
	}
	if !s.question.AnswerOnly { // the warning about a replaced broker needs another evaluation
		fit.AddReplacement(d, s.evaluate(a), r.deciding().Fullest)
	}
	s.addEqualRacks(d, r, a)
	if r.racks != "" {
		d.Say(brief.Detail, format.Sentence(r.racks))
	}
	lost := slices.IndexFunc(r.diskCases, func(c DiskCase) bool { return c.Kind == BrokerLost })
	if plan := r.GeneratedPlan; plan != nil && s.survive == Normal {
		// The answer has no such room. The tool's plan is mentioned only if it fills a disk that the lost replicas alone do not.
		fullest := r.diskCases[lost].Fullest
		if s.target == Disk { // the disk that has room for the lost replicas
			fullest.Size = s.units.Up(max(fullest.Size, s.smallestDisk(a, fullest.Scaled)/a.dirsOf(fullest.Broker)))
		}
		switch {
		case fullest.Peak >= fullest.Size || plan.DirBytes < fullest.Size:
		case s.target == Disk: // that size is no answer, so it is not named
			d.Say(brief.Detail, fit.OverfillsRoomForLoss)
		default:
			d.Add(fit.OnlyLostReplicas(plan.DirBytes, fullest.Size, s.units))
		}
	}
}
