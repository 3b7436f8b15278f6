package solver

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// unequalRacks returns the number of brokers in each rack if that explains the fullest broker, or else nil. Kafka gives each rack
// about the same share, so the brokers of a small one store more. With more replicas than racks, the larger racks take the rest.
func unequalRacks(r *Solution, a *attempt) (counts []int) {
	ofFullest, mostReplicas := 0, 0
	for _, rack := range a.placement.Racks() {
		counts = append(counts, len(rack))
		if slices.ContainsFunc(rack, func(i int32) bool { return a.placement.Brokers[i].ID == r.diskCases[0].Fullest.Broker }) {
			ofFullest = len(rack)
		}
	}
	for _, t := range a.workload.Topics {
		mostReplicas = max(mostReplicas, t.Replication)
	}
	if len(counts) < 2 || ofFullest != slices.Min(counts) || ofFullest == slices.Max(counts) || mostReplicas > len(counts) {
		return nil
	}
	if a.placement.Balanced && mostReplicas < len(counts) { // balancing is free to give a small rack less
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

// addEqualRacks offers the next number of brokers that the racks of a new cluster divide. It promises no saving: with room for a lost
// broker, equal racks can need more disk in total.
func (s *solver) addEqualRacks(d *brief.Draft, r *Solution, a *attempt) {
	isNew := !s.scenario.Input.IsCompared() && !cluster.NamesBrokers(s.topics) &&
		!slices.ContainsFunc(s.topics.Topics, func(t cluster.Topic) bool { return cluster.IsRunning(&t) })
	if !isNew || !s.ordersVolumes() || s.survive != Normal {
		return
	}
	// A file can list racks that differ by more than a broker, which no count alone makes equal.
	if counts := unequalRacks(r, a); counts != nil && slices.Max(counts)-slices.Min(counts) == 1 {
		step := brief.Step{Type: fmt.Sprintf("brokers=%d", slices.Max(counts)*len(counts)), For: "the same number in each rack"}
		d.Add(brief.Entry{Rank: brief.Note, Next: []brief.Step{step}})
	}
}
