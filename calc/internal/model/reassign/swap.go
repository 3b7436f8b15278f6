package reassign

import "slices"

// topicPlan has the moves of one topic.
type topicPlan struct {
	*Planner
	lost        []int32
	unavailable []int32 // those, and the excluded brokers
	moves       []Move  // by partition
	counts      []int   // by broker: the replicas of this topic
	totals      *tally  // those of all topics
	scratch     []int32
}

// holders returns the brokers that have the partition of a move, or receive it through another move. The result is valid
// until the next call.
func (t *topicPlan) holders(move int) []int32 {
	index := t.moves[move].Partition
	partition, holders := t.partitions[index], t.scratch[:0]
	for _, b := range t.brokers[partition.from:partition.to] {
		if !slices.Contains(t.lost, b) {
			holders = append(holders, b)
		}
	}
	for _, step := range [...]int{-1, 1} {
		for i := move + step; 0 <= i && i < len(t.moves) && t.moves[i].Partition == index; i += step {
			holders = append(holders, t.moves[i].To)
		}
	}
	t.scratch = holders
	return holders
}

// replace adds a move for one lost replica, if a broker can receive it and another has a copy.
func (t *topicPlan) replace(partition int32) {
	last := len(t.moves)
	t.moves = append(t.moves, Move{Partition: partition})
	holders := t.holders(last)
	to, ok := t.totals.pick(holders, t.counts)
	if !ok || len(holders) == 0 {
		t.moves = t.moves[:last]
		return
	}
	t.moves[last].To = to
	t.count(to, 1)
}

func (t *topicPlan) count(broker int32, replicas int) {
	t.counts[broker] += replicas
	t.totals.add(broker, replicas)
}

// improve swaps destinations for as long as that lowers the fullest receiving broker. An early move can take the only
// broker with room that a later one could use.
func (t *topicPlan) improve() {
	for len(t.moves) > 1 {
		fullest := t.moves[0].To
		for _, m := range t.moves {
			if t.counts[m.To] > t.counts[fullest] {
				fullest = m.To
			}
		}
		room := t.counts[fullest] - 2 // a broker with more would become as full
		if room < 0 || slices.Min(t.counts) > room {
			return
		}
		visited := make([]bool, len(t.counts))
		if !t.passOn(fullest, room, visited, nil) {
			return
		}
	}
}

// passOn redirects one move from a broker to another, which has at most room replicas or passes one on in turn. No
// partition loses a rack. chain has the partitions that are being redirected already.
func (t *topicPlan) passOn(from int32, room int, visited []bool, chain []int32) bool {
	visited[from] = true
	for i, m := range t.moves {
		if m.To != from || slices.Contains(chain, m.Partition) {
			continue
		}
		holders := slices.Clone(t.holders(i))
		sharesRack := t.racks.holds(t.racks.rackOf[from], holders)
		for rack, members := range t.racks.members {
			if !sharesRack && t.racks.holds(rack, holders) {
				continue
			}
			for _, to := range members {
				if visited[to] || t.counts[to] == Unavailable || slices.Contains(holders, to) {
					continue
				}
				if t.counts[to] <= room || t.passOn(to, room, visited, append(chain, m.Partition)) {
					t.moves[i].To = to
					t.count(from, -1)
					t.count(to, 1)
					return true
				}
			}
		}
	}
	return false
}
