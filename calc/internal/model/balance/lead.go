package balance

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// election chooses the preferred leaders of one topic after the other. Its lists are by broker.
type election struct {
	traffic []units.ByteRate // of the partitions that it leads, in all topics
	led     []int            // partitions of the topic
	chosen  [][]*partition   // those of them whose leader may change
	visited []bool
	share   int // the most partitions of the topic that a broker should lead
}

// lead chooses the leader of each partition whose brokers change. The others keep theirs, so they need no reassignment.
// So does one with a [Copy], unless its leader moves.
func (p *planner) lead() {
	n := len(p.brokers)
	e := election{traffic: make([]units.ByteRate, n), led: make([]int, n), chosen: make([][]*partition, n), visited: make([]bool, n)}
	var changing []*topic
	for i := range p.topics {
		t, changes := &p.topics[i], false
		for k := range t.partitions {
			if own := &t.partitions[k]; own.needsLeader() {
				changes = true
			} else if len(own.replicas) > 0 {
				e.addTraffic(own.brokerOf(0), own.Rate)
			}
		}
		if changes {
			changing = append(changing, t)
		}
	}
	slices.SortStableFunc(changing, func(a, b *topic) int { return cmp.Compare(b.partitions[0].Rate, a.partitions[0].Rate) })
	for _, t := range changing {
		e.share = (len(t.partitions)-1)/max(p.openBrokers, 1) + 1
		e.hold(t)
	}
}

func (p *partition) needsLeader() bool {
	deciding := p.replicas
	if p.copies {
		deciding = deciding[:1]
	}
	return slices.ContainsFunc(deciding, func(r replica) bool { return r.home == nil || r.home.broker != r.disk.broker })
}

func (p *partition) brokerOf(replica int) int { return p.replicas[replica].disk.broker.index }

func (e *election) addTraffic(broker int, rate units.ByteRate) {
	e.traffic[broker] = intmath.Add(e.traffic[broker], rate)
}

func (e *election) hold(t *topic) {
	var open []*partition
	for i := range t.partitions {
		if p := &t.partitions[i]; p.needsLeader() {
			open = append(open, p)
		} else if len(p.replicas) > 0 {
			e.led[p.brokerOf(0)]++
		}
	}
	for _, p := range open {
		best := 0
		for i := range p.replicas {
			if a, b := p.brokerOf(i), p.brokerOf(best); cmp.Or(e.led[a]-e.led[b], cmp.Compare(e.traffic[a], e.traffic[b])) < 0 {
				best = i
			}
		}
		e.elect(p, best)
	}
	for _, r := range t.replicas {
		for b := r.disk.broker.index; e.led[b] > e.share && e.handOver(b); {
			clear(e.visited)
		}
	}
	for _, r := range t.replicas {
		b := r.disk.broker.index
		e.led[b], e.chosen[b], e.visited[b] = 0, e.chosen[b][:0], false
	}
}

func (e *election) elect(p *partition, replica int) {
	p.leader = replica
	b := p.brokerOf(replica)
	e.led[b]++
	e.chosen[b] = append(e.chosen[b], p)
	e.addTraffic(b, p.Rate)
}

// handOver passes one leadership of a broker to a follower that is below its share, or that can pass one on in turn.
func (e *election) handOver(from int) bool {
	if e.visited[from] {
		return false
	}
	e.visited[from] = true
	for k, p := range e.chosen[from] {
		for i := range p.replicas {
			if to := p.brokerOf(i); e.led[to] < e.share || e.handOver(to) {
				e.led[from]--
				e.chosen[from] = slices.Delete(e.chosen[from], k, k+1)
				e.addTraffic(from, -p.Rate)
				e.elect(p, i)
				return true
			}
		}
	}
	return false
}
