package usage

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// This file says what each disk holds once moves have evened them out.

// EvenLevels divides some data among the log directories, so that they are as equally full as its replicas allow. A large broker holds no
// more than one copy, and a large rack no more than its part of the copies.
func (c Cluster) EvenLevels(data units.Bytes, replication int) (levels []units.Bytes) {
	bySize := sharesOf(data, c.Brokers)
	if !c.HasUnequalBrokers() {
		return bySize
	}
	wanted, rest := make([]units.Bytes, len(c.Brokers)), bySize
	for i, b := range c.Brokers {
		wanted[i], rest = sumOfSizes(rest[:len(b.Dirs)]), rest[len(b.Dirs):]
	}
	racks, oneCopy := c.Racks(), data/units.Bytes(max(replication, 1))+1
	ofRacks := make([]units.Bytes, len(racks))
	for k, rack := range racks {
		for _, i := range rack {
			ofRacks[k] += wanted[i]
		}
	}
	held := make([]units.Bytes, len(c.Brokers))
	for k, inRack := range divideUpTo(data, ofRacks, times(oneCopy, (max(replication, 1)+len(racks)-1)/len(racks))) {
		var weights []units.Bytes
		for _, i := range racks[k] {
			weights = append(weights, wanted[i])
		}
		for n, bytes := range divideUpTo(inRack, weights, oneCopy) {
			held[racks[k][n]] = bytes
		}
	}
	for i := range c.Brokers {
		levels = append(levels, sharesOf(held[i], c.Brokers[i:i+1])...)
	}
	return levels
}

// divideUpTo divides some data by weights. What a part would have above a maximum goes to the others, as long as they have room.
func divideUpTo(data units.Bytes, weights []units.Bytes, most units.Bytes) []units.Bytes {
	most = max(most, data/units.Bytes(len(weights))+1)
	parts, open := make([]units.Bytes, len(weights)), slices.Clone(weights)
	for sum := sumOfSizes(open); sum > 0; {
		largest := slices.Index(open, slices.Max(open))
		parts[largest] = min(scaled(data, int64(open[largest]), int64(sum)), most)
		data, sum, open[largest] = data-parts[largest], sum-open[largest], 0
	}
	return parts
}

// CopiedToEvenOut returns what the disks of [Used.Levels] hold above their even levels. Moves copy at least that.
func (c Cluster) CopiedToEvenOut() (copied units.Bytes) {
	u := c.Used
	data, replication := u.Total()-u.Overstated, u.Rest.Replication
	if h, isDescribed := u.Topics[u.Largest()]; isDescribed {
		replication = h.Replication
	}
	even := c.EvenLevels(data, replication)
	for dir, level := range u.ByLevel(data) {
		copied = intmath.Add(copied, max(level-even[dir], 0))
	}
	return copied
}

// evenLevels is [Cluster.EvenLevels] with the replicas that most of today's data has in the placement.
func (p *Placement) evenLevels(data units.Bytes) []units.Bytes {
	replication, largest := 1, p.Used.Largest()
	for _, t := range p.topics {
		if cmp.Or(t.Name, unnamed) == largest {
			replication = t.Replication
		}
	}
	return p.EvenLevels(data, replication)
}
