package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// TopUp is how much more of [Used.Rest] a log directory has than the replicas that were placed in it, in millionths of a replica. It is
// negative beside large topics. Whole replicas would miss today's usage by some percent.
type TopUp int64

const wholeReplica TopUp = 1_000_000

// Of returns the bytes that the top-up adds while a replica has some size.
func (t TopUp) Of(replica units.Bytes) units.Bytes {
	if t < 0 {
		return -(-t).Of(replica)
	}
	return units.Bytes(intmath.MulDiv(int64(max(replica, 0)), int64(t), int64(wholeReplica)))
}

// AddTo adds the top-up to the usage of its log directory, and returns that.
func (t TopUp) AddTo(sum []units.Bytes, replica Series) []units.Bytes {
	var size, added units.Bytes
	for i := 0; i < len(sum) && t != 0; i++ {
		if replica.At(i) != size {
			size, added = replica.At(i), t.Of(replica.At(i))
		}
		sum[i] = max(intmath.Add(sum[i], added), 0)
	}
	return sum
}

// TopUps has the top-up of each log directory. It is nil if there are none.
type TopUps []TopUp

// In returns that of a log directory. One that is added later has none.
func (t TopUps) In(dir int) TopUp {
	if dir >= len(t) {
		return 0
	}
	return t[dir]
}

// topUps returns what brings each log directory of a sketch to today's usage. One that the described topics alone fill further keeps that level.
func (p *Placement) topUps(s sketch) TopUps {
	o := p.occupied
	if o == nil || o.Rest.Partitions == nil {
		return nil
	}
	described, rest := make([]units.Bytes, len(p.Dirs)), make([]units.Bytes, len(p.Dirs))
	for _, t := range o.Topics {
		t.addTo(described, s)
	}
	o.Rest.addTo(rest, s)
	return topUpsTo(o.Levels, described, rest, o.Rest.Partitions[0])
}

// levelingTopUps returns the top-ups of a balanced layout. The planner gives each broker about as many replicas of a topic, but the
// remaining data is many topics, so it can fill every gap. Balancing would otherwise seem to make level disks uneven.
func (e *Evaluation) levelingTopUps(l *layout) TopUps {
	if e.occupied == nil || e.occupied.Rest.Partitions == nil {
		return nil
	}
	described, rest := make([]units.Bytes, len(e.Dirs)), make([]units.Bytes, len(e.Dirs))
	var all units.Bytes
	first := e.firstPartition[e.occupied.Rest.Index]
	for n, dirs := range l.dirsOf[:e.partitions] {
		sums, peak := described, e.peakOf(int32(n))
		if first <= n && n < first+len(e.occupied.Rest.Partitions) {
			sums = rest
		}
		for _, dir := range dirs {
			sums[dir], all = intmath.Add(sums[dir], peak), intmath.Add(all, peak)
		}
	}
	return topUpsTo(sharesOf(all, e.Brokers), described, rest, e.peakOf(int32(first)))
}

// BalancedTopUps returns the top-ups of the balanced placement.
func (e *Evaluation) BalancedTopUps() TopUps {
	if e.occupied == nil {
		return nil
	}
	l, err := e.Under(true).layout(0)
	if err != nil {
		return nil
	}
	return l.topUps
}

// topUpsTo returns what brings each log directory to its level, from its described and its remaining data. replica is the size of one of the latter.
func topUpsTo(levels, described, rest []units.Bytes, replica units.Bytes) TopUps {
	all := make(TopUps, len(levels))
	for dir, level := range levels {
		missing := int64(max(level-described[dir], 0) - rest[dir])
		all[dir] = TopUp(intmath.MulDiv(max(missing, -missing), int64(wholeReplica), int64(max(replica, 1))))
		if missing < 0 {
			all[dir] = -all[dir]
		}
	}
	return all
}

// TopUpsOn returns the top-ups for a cluster in which the topics have just been created.
func (p *Placement) TopUpsOn(c *placement.Cluster) TopUps {
	next := map[string]int{}
	replicas := 0
	for _, t := range p.topics {
		next[t.Name], replicas = replicas, replicas+len(t.Profiles)*t.Replication
	}
	s := make(sketch, replicas)
	for r := range c.Replicas {
		if i, known := next[r.Partition.Topic]; known && i < len(s) {
			s[i], next[r.Partition.Topic] = uint16(r.Dir), i+1
		}
	}
	return p.topUps(s)
}

// refilledTopUps divides the top-up of each broker as a refill has divided the replicas of [Used.Rest].
func (p *Placement) refilledTopUps(l, refill *layout) TopUps {
	if l.topUps == nil {
		return nil
	}
	rest := p.occupied.Rest
	all, onBroker := make(TopUps, len(p.Dirs)), make([]TopUp, len(p.Brokers))
	for _, dir := range slices.Concat(refill.dirsOf[p.firstPartition[rest.Index]:][:len(rest.Partitions)]...) {
		all[dir]++
		onBroker[p.Dirs[dir].Broker]++
	}
	for dir, d := range p.Dirs {
		all[dir] = p.topUpOf(l, Broker, d.Broker) * all[dir] / max(onBroker[d.Broker], 1)
	}
	return all
}

// topUpOf returns the top-up of a log directory or of a broker.
func (p *Placement) topUpOf(l *layout, scope Scope, unit int) (sum TopUp) {
	if scope == LogDir {
		return l.topUps.In(unit)
	}
	for dir, end := p.dirsOfBroker(unit); dir < end; dir++ {
		sum += l.topUps.In(dir)
	}
	return sum
}

// restProfile returns the index of the profile of [Used.Rest]. There must be a top-up.
func (e *Evaluation) restProfile() int { return e.Topics[e.occupied.Rest.Index].Profiles[0] }

// topUpPeak returns what a top-up adds to [Evaluation.bound].
func (e *Evaluation) topUpPeak(t TopUp) units.Bytes {
	if t == 0 {
		return 0
	}
	return t.Of(e.Profiles[e.restProfile()].Peak)
}

// toppedUp adds a top-up to a result of [Evaluation.Sum].
func (e *Evaluation) toppedUp(sum []units.Bytes, t TopUp) []units.Bytes {
	if t == 0 {
		return sum
	}
	rest := &e.Profiles[e.restProfile()]
	if rest.High == nil {
		return t.AddTo(sum, Series{rest.Peak})
	}
	return t.AddTo(sum, rest.High)
}

// boundIn is [Evaluation.bound] for all topics in a log directory.
func (e *Evaluation) boundIn(l *layout, dir int) units.Bytes {
	return intmath.Add(e.bound(l.partitionsOf[dir]), e.topUpPeak(l.topUps.In(dir)))
}

// sumIn is [Evaluation.Sum] for all topics in a log directory.
func (e *Evaluation) sumIn(l *layout, dir int) []units.Bytes {
	return e.toppedUp(e.Sum(nil, l.partitionsOf[dir]), l.topUps.In(dir))
}

// AddTopUp adds some bytes, which may be negative, to the share of the topic of [Used.Rest].
func (c *Contents) AddTopUp(topic int, size units.Bytes) {
	if i := slices.IndexFunc(c.Shares, func(s Share) bool { return s.Topic == topic && !s.Moved }); i >= 0 {
		c.Shares[i].Bytes = max(c.Shares[i].Bytes+size, 0)
	} else if size > 0 {
		c.Shares = slices.Insert(c.Shares, 0, Share{Topic: topic, Bytes: size})
	}
}

// SwingOf returns [Start.Swing] for today's fullest disk, from the swing of each profile. If all disks are topped up to its level, any of them
// may swing the highest.
func (e *Evaluation) SwingOf(fullest Case, swings []units.Bytes, survive Failure) (units.Bytes, error) {
	if e.occupied == nil {
		return e.SumOn(fullest.Fullest, swings), nil
	}
	w := &Workload{e.Axis, e.Topics, slices.Clone(e.Profiles)}
	for i, swing := range swings {
		w.Profiles[i].Peak = intmath.Add(w.Profiles[i].Peak, swing)
	}
	swung := Evaluate(w, e.Placement)
	swung.Alive = e.Alive
	highest, err := swung.Worst(LogDir, survive)
	return max(OnDiskOf(fullest.Size, []units.Bytes{max(highest.Peak, 0)}, highest.Size)[0]-fullest.Peak, 0), err
}
