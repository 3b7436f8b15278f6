package solver

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// addPlacementNotes says which placement and which reassignment the figures of a solution are for.
func (dr *drafter) addPlacementNotes(d *brief.Draft) {
	p, r, a := dr.problem, dr.solution, dr.attempt
	// Explain a deciding case that the user would not expect: a replaced broker, or a lost broker that needs more than a rack. If the
	// fullest disk receives no replica after a lost rack, that case has only the normal peak, and its being lower is no surprise.
	if broker := r.deciding(); broker.Fullest.Returned() {
		d.Say(brief.Risk, fit.ReturnDecides)
	} else if broker.Kind == BrokerLost && slices.ContainsFunc(r.diskCases, func(c DiskCase) bool {
		return c.Kind == RackLost && c.Fullest.Received > 0 && c.Fullest.Peak < broker.Fullest.Peak
	}) {
		rank := brief.Detail
		if p.Survive() == usage.RackLost { // the headline names another failure than the user did
			rank = brief.Note
		}
		d.Say(rank, fit.BrokerNeedsMore)
	}
	if p.Survive() != usage.NoFailure && a.Limiting.Failure == usage.NoFailure {
		d.Add(brief.Entry{Rank: brief.Note, Says: fit.NothingMoves(a.Evaluate(), p.Survive())})
	}
	// The room for a failure assumes that only the lost replicas move. The plan of Kafka's own tool moves all of them.
	if plan := r.GeneratedPlan; plan != nil && p.Survive() != usage.NoFailure {
		size := r.deciding().Fullest.Size
		if p.DiskIsOpen() { // the warning quotes the size, which must be the rounded one of the headline
			size = r.sheet.neededDisk(r.deciding())
		}
		d.Add(fit.OnlyLostReplicas(plan.DirBytes, size, p.Units()))
	}
	if !dr.wanted.AnswerOnly { // the warning about a replaced broker needs another evaluation
		fit.AddReplacement(d, a.Evaluate(), r.deciding().Fullest)
	}
	dr.addEqualRacks(d)
	if r.findings.racks != "" {
		d.Say(brief.Detail, format.Sentence(r.findings.racks))
	}
	lost := slices.IndexFunc(r.diskCases, func(c DiskCase) bool { return c.Kind == BrokerLost })
	if plan := r.GeneratedPlan; plan != nil && p.Survive() == usage.NoFailure {
		// The answer has no such room. The tool's plan is mentioned only if it fills a disk that the lost replicas alone do not.
		fullest := r.diskCases[lost].Fullest
		if p.DiskIsOpen() { // the disk that has room for the lost replicas
			fullest.Size = p.Units().Up(max(fullest.Size, a.SmallestDisk(fullest.Scaled)/a.DirsOf(fullest.Broker)))
		}
		switch {
		case fullest.Peak >= fullest.Size || plan.DirBytes < fullest.Size:
		case p.DiskIsOpen(): // that size is no answer, so it is not named
			d.Say(brief.Detail, fit.OverfillsRoomForLoss)
		default:
			d.Add(fit.OnlyLostReplicas(plan.DirBytes, fullest.Size, p.Units()))
		}
	}
}

// addEqualRacks offers the next number of brokers that the racks of a new cluster divide. It promises no saving: with room for a lost
// broker, equal racks can need more disk in total.
func (dr *drafter) addEqualRacks(d *brief.Draft) {
	p := dr.problem
	isNew := !p.Input().IsChange && !cluster.NamesBrokers(p.Topics()) &&
		!slices.ContainsFunc(p.Topics().Topics, func(t cluster.Topic) bool { return cluster.IsRunning(&t) })
	if !isNew || !p.OrdersVolumes() || p.Survive() != usage.NoFailure {
		return
	}
	// A file can list racks that differ by more than a broker, which no count alone makes equal.
	if counts := unequalRacks(dr.solution, dr.attempt); counts != nil && slices.Max(counts)-slices.Min(counts) == 1 {
		step := brief.Step{Type: fmt.Sprintf("brokers=%d", slices.Max(counts)*len(counts)), For: "the same number in each rack"}
		d.Add(brief.Entry{Rank: brief.Note, Next: []brief.Step{step}})
	}
}

// unequalRacks returns the number of brokers in each rack if that explains the fullest broker, or else nil. Kafka gives each rack
// about the same share, so the brokers of a small one store more. With more replicas than racks, the larger racks take the rest.
func unequalRacks(r *Solution, a *search.Attempt) (counts []int) {
	ofFullest, mostReplicas := 0, 0
	for _, rack := range a.Placement.Racks() {
		counts = append(counts, len(rack))
		if slices.ContainsFunc(rack, func(i int32) bool { return a.Placement.Brokers[i].ID == r.diskCases[0].Fullest.Broker }) {
			ofFullest = len(rack)
		}
	}
	for _, t := range a.Workload.Topics {
		mostReplicas = max(mostReplicas, t.Replication)
	}
	if len(counts) < 2 || ofFullest != slices.Min(counts) || ofFullest == slices.Max(counts) || mostReplicas > len(counts) {
		return nil
	}
	if a.Placement.Balanced && mostReplicas < len(counts) { // balancing is free to give a small rack less
		return nil
	}
	return counts
}

// racksNote returns words such as "the racks have 2, 2 and 1 brokers".
func racksNote(counts []int) string {
	const mostListed = 5
	if len(counts) > mostListed {
		return fmt.Sprintf("the racks have %d to %d brokers", slices.Min(counts), slices.Max(counts))
	}
	var numbers []string
	for _, n := range counts {
		numbers = append(numbers, strconv.Itoa(n))
	}
	return fmt.Sprintf("the racks have %s brokers", textfmt.And(numbers))
}
