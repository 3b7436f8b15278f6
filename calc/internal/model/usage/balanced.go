package usage

import (
	"cmp"
	"math"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/balance"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file asks package balance for the placement behind placement=balanced.

// BalancedAssignment returns the broker IDs and log directories of each partition in the balanced placement.
func (e *Evaluation) BalancedAssignment() (brokers [][]int32, dirs [][]string, err error) {
	kafka, err := e.Placement.layout(0)
	if err != nil {
		return nil, nil, err
	}
	brokers, dirs = e.Placement.assignment(e.balance(kafka))
	return brokers, dirs, nil
}

// balance returns the balanced placement. Assigned replicas start where they are in kafka. The internal topics whose size is
// unknown stay there.
func (e *Evaluation) balance(kafka *layout) *layout {
	isAssigned := func(t Topic) bool { return t.Assignment != nil }
	b := e.newBalancing(kafka)
	if slices.ContainsFunc(e.Topics, isAssigned) {
		b.today = *cmp.Or(e.Placement.Today, &Today{})
		b.safeIntervals = e.intervalsBeforeFull(kafka)
	}
	c, order := b.disks(), b.canonicalOrder()
	c.Topics = b.partitionsIn(order)
	c.OnlyMissing = b.today.RemovesBrokers && b.today.Down != nil // as in any repair
	l := b.plan(c, order)
	isOptional := !slices.ContainsFunc(e.Topics, func(t Topic) bool { return len(t.Assignment) < len(t.Profiles) })
	for i, broker := range c.Brokers {
		if broker.Down { // it cannot replace another lost broker either
			l.repairs.once.Do(func() { l.repairs.prepare(e.Placement, l) })
			l.repairs.planner.Exclude(int32(i))
			isOptional = false
		}
	}
	if isOptional && b.today.AssumesRacks && b.today.Kept == nil && !c.WithinBrokers {
		c.WithinBrokers = true
		if within := b.plan(c, order); e.Placement.DoesAsWell(e.scaledPeak(within), e.scaledPeak(l), e.disk) {
			l = within
		}
	}
	if isOptional && e.scaledPeak(l) > e.scaledPeak(kafka) && !b.addsRacks(l) { // the planner adds up peaks, which need not coincide
		l = e.Placement.newLayout(kafka.seed, kafka.dirsOf) // other evaluations share kafka and its repairs
	}
	if len(e.Placement.Dirs) > len(e.Placement.Brokers) {
		loads := e.loadsOf(l)
		l.repairs.storeBySize = func(moves []move) [][]int32 { return e.storeBySize(loads, moves) }
	}
	if e.repairsBySize() {
		l.bySize = b
	}
	return l
}

// balancing prepares the input of the planner.
type balancing struct {
	evaluation    *Evaluation
	kafka         *layout // nil if the replicas start where their topics have them
	today         Today
	safeIntervals int // in which no log directory may fill up
	shift         int // bits by which sizes are reduced, so that their sum fits

	brokerIndex map[int32]int // by ID
	unlocated   []int         // by broker, the replicas so far whose log directory is unknown
}

func (e *Evaluation) newBalancing(kafka *layout) *balancing {
	b := &balancing{evaluation: e, kafka: kafka, brokerIndex: make(map[int32]int, len(e.Placement.Brokers)), unlocated: make([]int, len(e.Placement.Brokers))}
	for i, broker := range e.Placement.Brokers {
		b.brokerIndex[broker.ID] = i
	}
	if e.overflows {
		b.shift = 24
	}
	return b
}

// DoesAsWell reports whether a peak is at most 1 % above the best one, and does not pass the usage limit where that one stays below it.
func (c *Cluster) DoesAsWell(peak, best, size units.Bytes) bool {
	limit := c.UsageLimit.Of(size)
	return peak-best <= best/100 && (peak <= limit || best > limit)
}

// plan returns the layout that the planner chooses. order has the indexes of the cluster's topics.
func (b *balancing) plan(c balance.Cluster, order []int) *layout {
	p, dirsOf := b.evaluation.Placement, slices.Clone(b.kafka.dirsOf)
	for i, planned := range balance.Plan(c) {
		copy(dirsOf[p.firstPartition[order[i]]:], planned)
	}
	return p.newLayout(b.kafka.seed, dirsOf)
}

// disks returns the cluster without its topics.
func (b *balancing) disks() balance.Cluster {
	c := balance.Cluster{Brokers: make([]balance.Broker, len(b.evaluation.Placement.Brokers)), WithinBrokers: b.today.WithinBrokers}
	for rack, members := range b.evaluation.Placement.Racks() {
		for _, i := range members {
			c.Brokers[i] = balance.Broker{Rack: rack, Down: b.evaluation.Placement.Brokers[i].Fenced || slices.Contains(b.today.Down, b.evaluation.Placement.Brokers[i].ID)}
		}
	}
	limits := b.rackLimits()
	for i, dir := range b.evaluation.Placement.Dirs {
		broker := &b.evaluation.Placement.Brokers[dir.Broker]
		id := DirID{broker.ID, dir.Path}
		other := intmath.Add(dir.Other, b.today.Uncounted[id])
		size := cmp.Or(dir.Size, cmp.Or(b.evaluation.disk, units.TiB)/units.Bytes(len(broker.Dirs)), 1)
		d := balance.Disk{
			Broker: dir.Broker, Weight: int64(size), Other: min(other>>b.shift, maxSum/MaxDirs), Room: math.MaxInt64,
			Limit:  limits[i] >> b.shift,
			Closed: slices.Contains(broker.Cordoned, dir.Path) || slices.Contains(b.today.Closed, broker.ID),
		}
		d.Crowded, d.Free = b.today.Crowded[id], b.today.Free[id]>>b.shift
		if bought := b.evaluation.Placement.Autoscaling.BoughtSize(dir.Size); bought > 0 && b.safeIntervals > 0 { // no move waits for autoscaling
			d.Usable = b.evaluation.Placement.UsageLimit.Of(bought) >> b.shift
			d.Room = max(bought-1-other, 0) >> b.shift
		}
		c.Disks = append(c.Disks, d)
	}
	return c
}

// canonicalOrder returns the indexes of the topics in an order that does not depend on that of the input.
func (b *balancing) canonicalOrder() []int {
	order, sizes := make([]int, len(b.evaluation.Topics)), make([]units.Bytes, len(b.evaluation.Topics))
	for i, t := range b.evaluation.Topics {
		order[i] = i
		for _, profile := range t.Profiles {
			sizes[i] = intmath.Add(sizes[i], b.evaluation.Profiles[profile].Peak)
		}
	}
	slices.SortStableFunc(order, func(i, k int) int {
		x, y := &b.evaluation.Topics[i], &b.evaluation.Topics[k]
		return cmp.Or(cmp.Compare(sizes[k], sizes[i]), y.Replication-x.Replication, len(y.Profiles)-len(x.Profiles),
			slices.CompareFunc(x.Assignment, y.Assignment, slices.Compare), cmp.Compare(x.Name, y.Name))
	})
	return order
}

// partitionsIn returns the partitions of the topics with some indexes.
func (b *balancing) partitionsIn(order []int) (topics [][]balance.Partition) {
	staying := map[placement.Partition]bool{}
	for _, p := range b.today.Staying {
		staying[p] = true
	}
	early := make([]units.Bytes, len(b.evaluation.Profiles))
	for i, p := range b.evaluation.Profiles {
		early[i] = p.Peak
		if 0 < b.safeIntervals && b.safeIntervals < len(p.High) {
			early[i] = slices.Max(p.High[:b.safeIntervals])
		}
	}
	for _, i := range order {
		t := &b.evaluation.Topics[i]
		partitions, unplaced := make([]balance.Partition, len(t.Profiles)), slices.Repeat([]int32{balance.New}, t.Replication)
		for n, profile := range t.Profiles {
			p := balance.Partition{
				Disks: unplaced, Peak: b.evaluation.Profiles[profile].Peak >> b.shift, Early: early[profile] >> b.shift,
				Rate: max(1, t.Rate/units.ByteRate(len(t.Profiles))),
			}
			if high := b.evaluation.Profiles[profile].High; len(high) > 0 {
				p.Now = high[0] >> b.shift
			}
			if n < len(t.Assignment) {
				p.Disks = b.disksToday(i, n)
				p.Stays = staying[placement.Partition{Topic: t.Name, Number: int32(n)}]
			}
			partitions[n] = p
		}
		topics = append(topics, partitions)
	}
	return topics
}

// intervalsBeforeFull returns the number of intervals before the first log directory of a layout is full, and at least 1.
func (e *Evaluation) intervalsBeforeFull(l *layout) int {
	first := e.Len()
	for i, dir := range e.Placement.Dirs {
		size := e.Placement.Autoscaling.BoughtSize(dir.Size)
		fills := func(b units.Bytes) bool { return size > 0 && b >= size-dir.Other }
		if first > 1 && fills(e.bound(l.partitionsOf[i])) {
			if at := slices.IndexFunc(e.Sum(nil, l.partitionsOf[i]), fills); at >= 0 {
				first = min(first, at)
			}
		}
	}
	return max(first, 1)
}

// scaledPeak returns [Fullest.Scaled] of the fullest log directory of a layout.
func (e *Evaluation) scaledPeak(l *layout) (most units.Bytes) {
	for i, dir := range e.Placement.Dirs {
		scaled := func(b units.Bytes) units.Bytes { return e.Placement.scale(i, intmath.Add(b, dir.Other), e.disk) }
		if scaled(e.bound(l.partitionsOf[i])) > most {
			most = max(most, scaled(slices.Max(e.Sum(nil, l.partitionsOf[i]))))
		}
	}
	return most
}
