package usage

import (
	"slices"
	"sort"
	"sync"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/internal/model/striped"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// A sketch has only the log directory of each replica, by partition and without the internal topics. That is enough to score normal
// operation. It takes a tenth of the memory of a layout, so the draws for all broker counts of a search last until the next edit.
type sketch []uint16

const _ = uint16(MaxDirs) // every index fits

// sketchbook has the sketches of a placement that have been needed so far.
type sketchbook struct {
	mutex    sync.Mutex
	sketches []sketch // by number of the draw
}

var recentSketches = memo.New(16_000_000, func(k layoutKey, _ *sketchbook) int { return k.size })

// sketcher returns a function for the sketch of draw number i.
func (p *Placement) sketcher() func(i int) (sketch, error) {
	book := recentSketches.Get(layoutKey{p.shape(), p.Seed, p.draws * p.replicas}, func() *sketchbook { return new(sketchbook) })
	cordons := slices.ContainsFunc(p.Brokers, IsRetiring)
	direct := sync.OnceValue(p.newController)
	return func(i int) (sketch, error) {
		book.mutex.Lock()
		defer book.mutex.Unlock()
		for n := len(book.sketches); n <= i; n++ {
			var s sketch
			if n > 0 && len(p.Dirs) == len(p.Brokers) && !cordons { // the first layout has validated the input
				s = direct().sketch(SeedOf(p.Cluster, n, p.mixes))
			}
			if s == nil {
				l, err := p.layout(n)
				if err != nil {
					return nil, err
				}
				s = p.sketchOf(l)
			}
			book.sketches = append(book.sketches, s)
		}
		return book.sketches[i], nil
	}
}

func (p *Placement) sketchOf(l *layout) sketch {
	s := make(sketch, 0, p.replicas)
	for _, dirs := range l.dirsOf[:p.partitions] {
		for _, dir := range dirs {
			s = append(s, uint16(dir))
		}
	}
	return s
}

// controller draws sketches without a layout. That is possible if each broker has one log directory, and so makes no choice.
type controller struct {
	placement    *Placement
	placer       *striped.Placer // it knows a broker by the rank of its ID
	byRank       []uint16        // the brokers' indexes
	order        []int           // of creation, which is then the same for every seed
	firstReplica []int           // by topic, and then the number of replicas
	first        sketch          // it has the replicas that are assigned
}

func (p *Placement) newController() *controller {
	l, _ := p.layout(0) // it has been sketched
	c := &controller{placement: p, order: p.topicOrder(p.Seed), first: p.sketchOf(l)}
	for i := range p.Brokers {
		c.byRank = append(c.byRank, uint16(i))
	}
	sort.Slice(c.byRank, func(i, k int) bool { return p.Brokers[c.byRank[i]].ID < p.Brokers[c.byRank[k]].ID })
	brokers := make([]striped.Broker, len(c.byRank))
	for rank, i := range c.byRank {
		b := &p.Brokers[i]
		brokers[rank] = striped.Broker{ID: int32(rank), Rack: b.Rack, Racked: b.Racked, Fenced: b.Fenced}
	}
	c.placer = striped.New(brokers)
	replicas := 0
	for _, t := range p.topics {
		c.firstReplica = append(c.firstReplica, replicas)
		for partition := range t.Profiles {
			replicas += t.Replicas(partition)
		}
	}
	c.firstReplica = append(c.firstReplica, replicas)
	return c
}

// sketch returns that of a seed, or nil if Kafka cannot place the replicas.
func (c *controller) sketch(seed int64) sketch {
	s, random := slices.Clone(c.first), placement.NewRandom(ControllerSeed(seed))
	room := make([]int32, len(c.placement.Brokers))
	stripe := func(t *Topic, partitions, next int) bool {
		c.placer.Start(random)
		for range partitions {
			if !c.placer.Next(room[:t.Replication]) {
				return false
			}
			if next >= len(s) { // an internal topic only uses random numbers
				continue
			}
			for _, rank := range room[:t.Replication] {
				s[next] = c.byRank[rank]
				next++
			}
		}
		return true
	}
	for _, i := range c.order {
		if t := &c.placement.topics[i]; t.Assignment == nil && !stripe(t, len(t.Profiles)-t.Added(), c.firstReplica[i]) {
			return nil
		}
	}
	for _, i := range c.order {
		if t := &c.placement.topics[i]; t.Added() > 0 && !stripe(t, t.Added(), c.firstReplica[i+1]-t.Added()*t.Replication) {
			return nil
		}
	}
	if c.placement.placeHeld(s, seed) != nil {
		return nil
	}
	return s
}

// sketchScorer returns [Evaluation.score] for normal operation, by the number of the draw.
func (e *Evaluation) sketchScorer() func(i int) (units.Bytes, error) {
	peaks := make([]units.Bytes, 0, e.Placement.replicas)
	for i, t := range e.Topics {
		for partition, profile := range t.Profiles {
			for range e.Placement.topics[i].Replicas(partition) {
				peaks = append(peaks, e.Profiles[profile].Peak)
			}
		}
	}
	sketchOf, sums := e.Placement.sketcher(), make([]units.Bytes, len(e.Placement.Dirs))
	return func(i int) (most units.Bytes, err error) {
		s, err := sketchOf(i)
		if err != nil {
			return 0, err
		}
		clear(sums)
		for dir, topUp := range e.Placement.topUps(s) {
			sums[dir] = e.topUpPeak(topUp)
		}
		for replica, dir := range s {
			sums[dir] += peaks[replica]
		}
		for dir, sum := range sums {
			most = max(most, e.Placement.scale(dir, intmath.Add(sum, e.Placement.Dirs[dir].Other), e.disk))
		}
		return most, nil
	}
}
