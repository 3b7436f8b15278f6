package usage

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"sync"

	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// Cluster is a set of brokers, and the way in which replicas are placed on them.
type Cluster struct {
	Version  units.Version
	Brokers  []placement.BrokerSpec
	Seed     int64 // of the first placement
	Seeds    int   // the figures are for the worst of this many placements; with 0, they hold for 95 of 100
	Balanced bool  // the replicas are reassigned to level the bytes
	Internal bool  // Kafka's internal topics are created first
	Other    OtherData
	Order    Order
	Today    *Today // nil unless the files show a running cluster

	// UsageLimit is zero if it is unknown.
	UsageLimit goal.Limit

	Divisible Divisible
	Used      *Used // may be nil
	// HasReplicas reports that Kafka places some partitions beside others whose brokers are known, so the brokers are not interchangeable.
	HasReplicas bool
	// Autoscaling may be nil. With it, the disks have its maximum size.
	Autoscaling *Autoscaling
}

// DefaultLogDir is the log directory of a broker for which the input names none.
const DefaultLogDir = "/data"

// UniformBrokers returns count brokers with IDs from 1 and the same log directories. With racks above 1, the brokers are
// assigned to the racks in turn.
func UniformBrokers(count, racks int, dirs ...placement.DirSpec) []placement.BrokerSpec {
	brokers := make([]placement.BrokerSpec, count)
	for i := range brokers {
		brokers[i] = placement.BrokerSpec{ID: int32(i + 1), Dirs: slices.Clone(dirs)}
	}
	AssignRacks(brokers, racks)
	return brokers
}

// AssignRacks assigns brokers to racks in turn. With one rack, broker.rack is not set.
func AssignRacks(brokers []placement.BrokerSpec, racks int) {
	for i := range brokers {
		if brokers[i].Rack, brokers[i].Racked = "", racks > 1; racks > 1 {
			brokers[i].Rack = "rack-" + strconv.Itoa(i%racks+1)
		}
	}
}

// Resized returns a copy of the cluster with count brokers. New brokers repeat the disks of the existing ones, and each
// joins the rack with the fewest brokers.
func (c Cluster) Resized(count int) Cluster {
	existing, next, racks := c.Brokers, int32(0), c.Racks()
	for _, b := range existing {
		next = max(next, b.ID+1)
	}
	c.Brokers = make([]placement.BrokerSpec, count)
	for i := range c.Brokers {
		b := existing[i%len(existing)]
		if b.Dirs = slices.Clone(b.Dirs); i >= len(existing) {
			smallest := 0
			for k, members := range racks {
				if len(members) < len(racks[smallest]) {
					smallest = k
				}
			}
			racks[smallest] = append(racks[smallest], int32(i))
			like := existing[racks[smallest][0]]
			b.ID, b.Rack, b.Racked, next = next, like.Rack, like.Racked, next+1
			b.Fenced = false
			if IsRetiring(b) {
				b.Cordoned = nil
			}
		}
		c.Brokers[i] = b
	}
	return c
}

// IsRetiring reports whether all log directories of a broker are cordoned, so that it receives nothing.
func IsRetiring(b placement.BrokerSpec) bool {
	return b.Cordoned != nil && !slices.ContainsFunc(b.Dirs, func(d placement.DirSpec) bool { return !slices.Contains(b.Cordoned, d.Path) })
}

// WithDisk returns a copy of the cluster in which the log directories of each broker share a disk equally. A disk of 0 is
// unknown.
func (c Cluster) WithDisk(disk units.Bytes) Cluster {
	c = c.Resized(len(c.Brokers))
	c.Autoscaling = nil
	for _, b := range c.Brokers {
		for i := range b.Dirs {
			if b.Dirs[i].Size = disk / units.Bytes(len(b.Dirs)); disk > 0 {
				b.Dirs[i].Size = max(b.Dirs[i].Size, 1)
			}
		}
	}
	return c
}

// Racks returns the indexes of the brokers in each rack. Brokers without broker.rack count as one rack.
func (c Cluster) Racks() (racks [][]int32) {
	index := map[string]int{}
	for i, b := range c.Brokers {
		k, known := index[b.Rack]
		if !known {
			k, index[b.Rack], racks = len(racks), len(racks), append(racks, nil)
		}
		racks[k] = append(racks[k], int32(i))
	}
	return racks
}

// Disk returns the total size of the log directories of the smallest broker, or 0 if no size is known.
func (c Cluster) Disk() (smallest units.Bytes) {
	for _, b := range c.Brokers {
		var sum units.Bytes
		for _, d := range b.Dirs {
			sum = intmath.Add(sum, d.Size)
		}
		if sum > 0 {
			smallest = min(cmp.Or(smallest, sum), sum)
		}
	}
	return smallest
}

// Capacity returns the total size of all log directories.
func (c Cluster) Capacity() (total units.Bytes) {
	for _, b := range c.Brokers {
		for _, d := range b.Dirs {
			total = intmath.Add(total, d.Size)
		}
	}
	return total
}

// FewestDirs returns the lowest number of log directories of any broker, or 0 without brokers.
func (c Cluster) FewestDirs() int {
	if len(c.Brokers) == 0 {
		return 0
	}
	return len(slices.MinFunc(c.Brokers, func(a, b placement.BrokerSpec) int { return len(a.Dirs) - len(b.Dirs) }).Dirs)
}

// SmallestDir returns the size of the smallest log directory, or 0 if no size is known.
func (c Cluster) SmallestDir() (smallest units.Bytes) {
	for _, b := range c.Brokers {
		for _, d := range b.Dirs {
			smallest = min(cmp.Or(smallest, d.Size), cmp.Or(d.Size, smallest))
		}
	}
	return smallest
}

// Zones returns the number of availability zones of a service that usually has some number, and needs as many brokers in
// each. It is 2 for a broker count that only allows that.
func Zones(usual, brokers int) int {
	if brokers%usual != 0 && brokers%2 == 0 {
		return 2
	}
	return usual
}

// Limits of a placement.
const (
	MaxReplicas = 2_000_000
	MaxDirs     = 10_000
)

// Placeable reports whether a cluster is within the limits of a placement.
func Placeable(replicas, dirs int64) bool { return replicas <= MaxReplicas && dirs <= MaxDirs }

// Seeds returns how many random placements of some replicas are added up over time: 20, or fewer for a large cluster.
func Seeds(replicas int) int { return min(20, max(1, 400_000/max(1, replicas))) }

// Dir is a log directory.
type Dir struct {
	placement.DirSpec
	Broker int         // index in Cluster.Brokers
	Other  units.Bytes // see [OtherData]
}

// Placement is the location of the replicas of some topics on a cluster, for each seed. Kafka's placement does not depend
// on sizes, so one Placement serves all workloads with the same topics. It is safe for concurrent use.
type Placement struct {
	Cluster
	Dirs   []Dir
	Random bool // the seed matters

	topics     []Topic // the internal topics come last, although they are created first
	firstDir   []int   // by broker, and then the number of directories
	partitions int     // without those of the internal topics
	internal   int     // number of internal topics
	replicas   int     // with those of the internal topics
	mixes      bool    // see [Cluster.MixesTopics]
	draws      int     // number of random placements
	compared   int     // the most of them that are added up over time
	layouts    []lazyLayout
	shape      func() shape

	firstPartition []int          // by topic, and then the number of partitions
	candidates     func() [][]int // see [Placement.candidateDirs]

	occupied *occupancy // may be nil
	possible func() (possiblePlaces, error)
}

// layout is the placement for one seed.
type layout struct {
	seed         int64
	dirsOf       [][]int32 // by partition
	partitionsOf [][]int32 // by log directory, ascending, without the internal topics
	internalIn   []int     // by log directory, the number of replicas of internal topics
	topUps       TopUps

	bySize *balancing // not nil if it improves the repairs; see [balancing.improveRepair]

	repairs    repairPlanner
	mutex      sync.Mutex // for the fields below
	refills    []*layout  // see [Placement.refilled]
	reassigned map[reassignment]*reassigned
}

// NewPlacement prepares the placement of topics on a cluster. Replicas are placed when they are first needed.
func NewPlacement(c Cluster, topics []Topic) *Placement {
	p := &Placement{Cluster: c, topics: slices.Clone(topics)}
	for i, b := range c.Brokers {
		p.firstDir = append(p.firstDir, len(p.Dirs))
		for _, d := range b.Dirs {
			p.Dirs = append(p.Dirs, Dir{d, i, c.Other.In(b.ID, d.Path, d.Size)})
		}
	}
	p.firstDir = append(p.firstDir, len(p.Dirs))
	replicas, unlocated := 0, 0
	for i := range topics {
		t := &topics[i]
		p.partitions += len(t.Profiles)
		replicas += len(t.Profiles) * t.Replication
		p.Random = p.Random || t.IsDrawn() && len(p.Dirs) > t.Replication
		if t.Dirs == nil && !slices.Contains(InternalTopics, t.Name) {
			unlocated++
		}
		if t.Assignment == nil && t.Dirs == nil {
			p.topics[i].Assignment, p.topics[i].Dirs = c.DivisiblePlaces(t.Name, len(t.Profiles), t.Replication)
		}
	}
	p.mixes = c.MixesTopics(unlocated)
	p.Random = p.Random || p.mixes
	for _, t := range InternalTopics {
		if c.Internal && !slices.ContainsFunc(topics, func(o Topic) bool { return o.Name == t }) {
			p.topics = append(p.topics, Topic{Name: t, Replication: InternalReplication(len(c.Brokers)), Profiles: make([]int, InternalPartitions)})
			p.internal++
		}
	}
	p.firstPartition = make([]int, len(p.topics)+1)
	for i, t := range p.topics {
		p.firstPartition[i+1] = p.firstPartition[i] + len(t.Profiles)
		p.replicas += len(t.Profiles) * t.Replication
	}
	if p.occupied = p.newOccupancy(topics); p.occupied != nil {
		p.possible = sync.OnceValues(p.findPossiblePlaces)
	}
	p.shape = sync.OnceValue(p.newShape)
	p.candidates = sync.OnceValue(p.candidateDirs)
	p.draws = cmp.Or(p.Seeds, p.drawCount(replicas))
	p.compared = cmp.Or(p.Seeds, Seeds(replicas))
	p.layouts = make([]lazyLayout, p.draws)
	return p
}

// layout returns Kafka's placement for seed number i.
func (p *Placement) layout(i int) (*layout, error) {
	l := &p.layouts[i]
	l.once.Do(func() { l.layout, l.err = p.rememberedLayout(SeedOf(p.Cluster, i, p.mixes)) })
	return l.layout, l.err
}

// numberOf returns the number of the placement that has a seed.
func (p *Placement) numberOf(seed int64) (i int) {
	for i < p.draws-1 && SeedOf(p.Cluster, i, p.mixes) != seed {
		i++
	}
	return i
}

// topicOf returns the index of a partition's topic.
func (p *Placement) topicOf(partition int32) int {
	next, _ := slices.BinarySearch(p.firstPartition, int(partition)+1)
	return next - 1
}

// unnamed is the name of a topic for which the input has none.
const unnamed = "topic"

// place creates the topics as the controller and the brokers do.
func (p *Placement) place(seed int64) (*layout, error) {
	specs := make([]placement.TopicSpec, 0, len(p.topics))
	var loads []placement.Load // Kafka does not look at them
	first, partitions := make(map[string]int, len(p.topics)), 0
	for _, t := range p.topics {
		name := cmp.Or(t.Name, unnamed)
		if _, taken := first[name]; taken {
			name += " " + strconv.Itoa(partitions)
		}
		if len(t.Profiles) > len(loads) {
			loads = make([]placement.Load, len(t.Profiles))
		}
		specs = append(specs, placement.TopicSpec{
			Name: name, Partitions: loads[:len(t.Profiles)], ReplicationFactor: t.Replication, Assignment: t.Assignment, Dirs: t.Dirs,
		})
		first[name], partitions = partitions, partitions+len(t.Profiles)
	}
	dirsOf, room := make([][]int32, 0, partitions), make([]int32, p.replicas)
	for _, t := range p.topics {
		for range t.Profiles {
			dirsOf, room = append(dirsOf, room[:0:t.Replication]), room[t.Replication:]
		}
	}
	created, added := make([]placement.TopicSpec, len(specs)), make([]placement.AddPartitions, len(specs))
	for k, i := range p.topicOrder(seed) {
		created[k], added[k] = SplitAdded(specs[i], p.topics[i].Added())
	}
	c, release, err := p.emptyCluster(seed, specs)
	if err == nil {
		err = CreateTopics(c, seed, created)
	}
	if err == nil {
		err = AddPartitions(c, added)
	}
	if err != nil {
		return nil, err
	}
	for name, offset := range first {
		c.AppendDirs(dirsOf[offset:], name)
	}
	release()
	if p.occupied != nil {
		return p.occupiedLayout(seed, dirsOf)
	}
	return p.newLayout(seed, dirsOf), nil
}

// topicOrder returns the indexes of all topics in the order in which a seed creates them.
func (p *Placement) topicOrder(seed int64) (order []int) {
	own := len(p.topics) - p.internal
	for i := own; i < len(p.topics); i++ {
		order = append(order, i)
	}
	return append(order, p.CreationOrder(seed, own, func(i int) string { return p.topics[i].Name })...)
}

// emptyCluster returns the brokers for some topics. After release, another placement may use them.
func (p *Placement) emptyCluster(seed int64, specs []placement.TopicSpec) (c *placement.Cluster, release func(), err error) {
	isPinned := func(t placement.TopicSpec) bool { return t.Dirs != nil && t.Name != p.Divisible.Topic }
	if p.PinsDivisible() || slices.ContainsFunc(specs, isPinned) {
		c, err = placement.NewCluster(p.Version, placement.FewestLogs, ControllerSeed(seed), p.Brokers)
		return c, func() {}, err
	}
	spare, _ := spareClusters.Get().(*spareCluster)
	if spare != nil && spare.shape == p.shape() {
		spare.Restart(ControllerSeed(seed))
	} else {
		spare = &spareCluster{shape: p.shape()}
		spare.Cluster, err = placement.NewCounted(p.Version, placement.FewestLogs, ControllerSeed(seed), p.Brokers)
	}
	return spare.Cluster, func() { spareClusters.Put(spare) }, err
}

func (p *Placement) newLayout(seed int64, dirsOf [][]int32) *layout {
	l := &layout{
		seed: seed, dirsOf: dirsOf, partitionsOf: make([][]int32, len(p.Dirs)), internalIn: make([]int, len(p.Dirs)),
		reassigned: map[reassignment]*reassigned{},
	}
	counts, all := make([]int, len(p.Dirs)), 0
	for _, dirs := range dirsOf[:min(p.partitions, len(dirsOf))] {
		for _, dir := range dirs {
			counts[dir]++
			all++
		}
	}
	room := make([]int32, all)
	for dir, count := range counts {
		l.partitionsOf[dir], room = room[:0:count], room[count:]
	}
	for partition, dirs := range dirsOf {
		for _, dir := range dirs {
			if partition < p.partitions {
				l.partitionsOf[dir] = append(l.partitionsOf[dir], int32(partition))
			} else {
				l.internalIn[dir]++
			}
		}
	}
	return l
}

// dirsOfBroker returns the range of a broker's log directories in Dirs.
func (p *Placement) dirsOfBroker(broker int) (from, to int) {
	return p.firstDir[broker], p.firstDir[broker+1]
}

// scale returns how much a broker with the disk of [Cluster.Disk] would store if all of it were as full as a log directory
// with b bytes. It makes directories of different sizes comparable. If no size is known, the directories of a broker count
// as equal; if only some are known, the others are never the fullest.
func (p *Placement) scale(dir int, b, disk units.Bytes) units.Bytes {
	d := &p.Dirs[dir]
	switch from, to := p.dirsOfBroker(d.Broker); {
	case disk == 0:
		return units.Bytes(intmath.MulDiv(int64(b), int64(to-from), 1))
	case d.Size == 0:
		return 0
	case d.Size == disk:
		return b
	}
	return units.Bytes(intmath.MulDivUp(int64(b), int64(disk), int64(d.Size)))
}

// unscale returns the most bytes of a log directory for which [Placement.scale] stays within a level.
func (p *Placement) unscale(dir int, level, disk units.Bytes) units.Bytes {
	d := &p.Dirs[dir]
	switch from, to := p.dirsOfBroker(d.Broker); {
	case disk == 0:
		return level / units.Bytes(to-from)
	case d.Size == 0:
		return math.MaxInt64
	}
	return units.Bytes(intmath.MulDiv(int64(level), int64(d.Size), int64(disk)))
}
