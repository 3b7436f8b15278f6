package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// MostLed returns the partitions of the broker that leads the largest sum of a quantity, in the worst of Kafka's placements that are
// compared. After a failure, the first remaining replica of a partition is its leader.
func (p *Placement) MostLed(failure Failure, amount func(partition int32) int64) (partitions []int32, err error) {
	draws, most := 1, int64(0)
	if len(p.Brokers) > 1 && slices.ContainsFunc(p.topics[:len(p.topics)-p.internal], Topic.IsDrawn) {
		draws = p.compared
	}
	for i := range draws {
		l, err := p.layout(i)
		if err != nil {
			return nil, err
		}
		led, sums := make([][]int32, len(p.Brokers)), make([]int64, len(p.Brokers))
		for n, dirs := range l.dirsOf[:p.partitions] {
			if own := amount(int32(n)); own > 0 && len(dirs) > 0 {
				leader := p.Dirs[dirs[0]].Broker
				led[leader] = append(led[leader], int32(n))
				sums[leader] = intmath.Add(sums[leader], own)
			}
		}
		for _, lost := range append([][]int32{nil}, p.lostTogether(failure)...) {
			received := p.nextLeaders(l, led, lost)
			for broker, sum := range sums {
				for _, n := range received[broker] {
					sum = intmath.Add(sum, amount(n))
				}
				if sum > most {
					most, partitions = sum, slices.Concat(led[broker], received[broker])
				}
			}
		}
	}
	return partitions, nil
}

// nextLeaders returns the partitions that each broker leads in place of some lost ones. led has the partitions of each leader.
func (p *Placement) nextLeaders(l *layout, led [][]int32, lost []int32) map[int][]int32 {
	received := map[int][]int32{}
	remains := func(dir int32) bool { return !slices.Contains(lost, int32(p.Dirs[dir].Broker)) }
	for _, broker := range lost {
		for _, n := range led[broker] {
			if i := slices.IndexFunc(l.dirsOf[n], remains); i >= 0 {
				next := p.Dirs[l.dirsOf[n][i]].Broker
				received[next] = append(received[next], n)
			}
		}
	}
	return received
}
