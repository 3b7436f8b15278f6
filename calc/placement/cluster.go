package placement

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/striped"
	"github.com/partsize/partsize/calc/units"
)

// Policy is how a broker chooses among its directories.
type Policy uint8

// The policies. Only the first is Kafka's; the others know of each replica what it will hold, and choose the directory that
// has least of it, then Kafka's.
const (
	FewestLogs Policy = iota
	LeastBytes
	LeastLoad
)

var policyNames = [...]string{FewestLogs: "fewest-logs", LeastBytes: "least-bytes", LeastLoad: "least-load"}

// String is the policy's name.
func (p Policy) String() string { return policyNames[p] }

// Policies returns all policies, Kafka's first.
func Policies() []Policy { return []Policy{FewestLogs, LeastBytes, LeastLoad} }

// Load is the size and write throughput of one replica.
type Load struct {
	Bytes units.Bytes    // on the disk, ≥ 0
	Rate  units.ByteRate // written a second, ≥ 0
}

func (l *Load) add(other Load) { l.Bytes += other.Bytes; l.Rate += other.Rate }
func (l *Load) sub(other Load) { l.Bytes -= other.Bytes; l.Rate -= other.Rate }

// DirSpec is a log directory and the size of its disk.
type DirSpec struct {
	Path string
	Size units.Bytes // 0: not known
}

// BrokerSpec is a broker of a cluster.
type BrokerSpec struct {
	ID     int32
	Rack   string
	Racked bool // false: broker.rack is not set
	Fenced bool
	Dirs   []DirSpec // in configuration order
	// Cordoned are the paths of the log directories that get no new replicas, as in cordoned.log.dirs.
	Cordoned []string
}

// TopicSpec is a topic with all its partitions.
type TopicSpec struct {
	Name              string
	ID                TopicID
	Partitions        []Load // of one replica of each
	ReplicationFactor int
	Assignment        [][]int32 // brokers of each partition, the first leads; nil: the controller places them
	// Dirs is where the replicas of Assignment are, "" where that is not known. Kafka's policy keeps them; the others choose.
	Dirs [][]string
}

// Replica is a replica of a partition, or a copy that is being made.
type Replica struct {
	Partition Partition
	Broker    int32
	Dir       int // index of the broker's directory in Cluster.Dirs
	Leader    bool
	Copying   bool // the copy of a move or a reassignment; the other one counts, too
	Load      Load
	Leaving   bool // the source of a copy; it is deleted when the copy finishes
}

// Directory is a log directory and its content.
type Directory struct {
	Broker   int32
	Path     string
	Size     units.Bytes // 0: not known
	Offline  bool        // it failed, or its broker was lost
	Replicas int         // copies included
	Load     Load        // of all of them
}

// Cluster holds brokers, their log directories and the replicas in them. A replica has one size and
// no history; package fleet adds time. The same changes and seed give the same cluster on every
// platform.
type Cluster struct {
	version units.Version
	policy  Policy
	draws   Draws
	counted bool // logs are only counted, not remembered; topics can be created, and nothing else

	brokers []*member // in order of their ids
	dirs    []Directory
	topics  map[string]*topic
	names   []string // of topics, in order of creation

	update *update // nil unless logs are announced

	former map[string]*topic // see [Cluster.newTopic]

	// Reused from topic to topic.
	placer     *striped.Placer
	placerFor  int // the replication factor
	candidates []striped.Broker
}

// member is a broker of a cluster.
type member struct {
	spec BrokerSpec
	log  *Broker
	dirs map[string]int // index in Cluster.dirs, by path; nil if logs are only counted
	lost bool

	// These are set only if logs are only counted.
	firstDir int   // index in Cluster.dirs
	order    []int // of the directories when all have as many logs, as indexes in spec.Dirs
}

// topic is a topic of a cluster.
type topic struct {
	spec       TopicSpec
	partitions [][]placed // of each partition, leader first
	room       []placed   // the memory of new partitions
}

// placed is a replica.
type placed struct {
	dir     int
	broker  int32
	copying bool
	leaving bool // goes when the copies are made
}

// NewCluster returns a cluster without topics. seed drives the controller's random numbers. The
// error joins all problems: no brokers, a duplicate broker, or missing or duplicate log
// directories.
func NewCluster(version units.Version, policy Policy, seed int64, brokers []BrokerSpec) (*Cluster, error) {
	return newCluster(version, policy, seed, brokers, false)
}

func newCluster(version units.Version, policy Policy, seed int64, brokers []BrokerSpec, counted bool) (*Cluster, error) {
	c := &Cluster{version: version, policy: policy, draws: NewRandom(seed), counted: counted, topics: map[string]*topic{}}
	if len(brokers) == 0 {
		return nil, errors.New("the cluster has no brokers")
	}
	c.brokers, c.dirs = make([]*member, 0, len(brokers)), make([]Directory, 0, len(brokers)*len(brokers[0].Dirs))
	var problems []error
	for _, b := range brokers {
		if err := c.join(b); err != nil {
			problems = append(problems, err)
		}
	}
	if err := errors.Join(problems...); err != nil {
		return nil, err
	}
	return c, nil
}

// NewCounted is a faster [NewCluster] for topics that never move. It only counts logs, and ignores
// [TopicSpec.Dirs].
func NewCounted(version units.Version, policy Policy, seed int64, brokers []BrokerSpec) (*Cluster, error) {
	return newCluster(version, policy, seed, brokers, true)
}

// Restart removes all topics from a cluster of [NewCounted], and seeds its controller again. That is quicker than a new cluster.
func (c *Cluster) Restart(seed int64) {
	c.draws, c.names = NewRandom(seed), c.names[:0]
	c.former, c.topics = c.topics, make(map[string]*topic, len(c.topics))
	for i := range c.dirs {
		c.dirs[i].Replicas, c.dirs[i].Load = 0, Load{}
	}
}

// join adds a broker.
func (c *Cluster) join(spec BrokerSpec) error {
	at, found := len(c.brokers), false // most brokers join in order
	if at > 0 && c.brokers[at-1].spec.ID >= spec.ID {
		at, found = c.search(spec.ID)
	}
	if found {
		return fmt.Errorf("duplicate broker %d", spec.ID)
	}
	if len(spec.Dirs) == 0 {
		return fmt.Errorf("broker %d has no log directory", spec.ID)
	}
	m := &member{spec: spec, firstDir: len(c.dirs)}
	switch {
	case c.counted && at > 0 && isLaidOutLike(spec, c.brokers[at-1].spec):
		m.order = c.brokers[at-1].order
	case c.counted && len(spec.Dirs) == 1: // the broker has no choice to make
		m.order = []int{0}
	default:
		if err := c.start(m); err != nil {
			return fmt.Errorf("broker %d: %w", spec.ID, err)
		}
	}
	for _, d := range spec.Dirs {
		c.addDir(m, d)
	}
	c.brokers = slices.Insert(c.brokers, at, m)
	return nil
}

// start starts the log manager of a broker.
func (c *Cluster) start(m *member) (err error) {
	var paths []string
	for _, d := range m.spec.Dirs {
		paths = append(paths, d.Path)
	}
	m.log, err = NewBroker(Config{Version: c.version, LogDirs: paths, Cordoned: m.spec.Cordoned, DeleteDelay: DefaultDeleteDelay, InitialTaskDelay: DefaultInitialTaskDelay})
	if err != nil {
		return err
	}
	if !c.counted {
		m.dirs = map[string]int{}
		return nil
	}
	for _, path := range m.log.Next() { // all are empty: the order of the tie
		m.order = append(m.order, slices.Index(paths, path))
	}
	return nil
}

// isLaidOutLike reports whether two brokers have the same paths and cordons.
func isLaidOutLike(a, b BrokerSpec) bool {
	return slices.Equal(a.Cordoned, b.Cordoned) && slices.EqualFunc(a.Dirs, b.Dirs, func(x, y DirSpec) bool { return x.Path == y.Path })
}

func (c *Cluster) addDir(m *member, d DirSpec) {
	if !c.counted {
		m.dirs[d.Path] = len(c.dirs)
	}
	c.dirs = append(c.dirs, Directory{Broker: m.spec.ID, Path: d.Path, Size: d.Size})
}

// broker finds a broker that is there.
func (c *Cluster) broker(id int32) (*member, error) {
	at, err := c.at(id)
	if err != nil {
		return nil, err
	}
	return c.brokers[at], nil
}

// at is the index of a broker that is there.
func (c *Cluster) at(id int32) (int, error) {
	at, found := int(id)-1, true // most clusters are numbered from 1
	if at < 0 || at >= len(c.brokers) || c.brokers[at].spec.ID != id {
		at, found = c.search(id)
	}
	switch {
	case !found:
		return 0, fmt.Errorf("unknown broker %d; %s", id, c.knownBrokers())
	case c.brokers[at].lost:
		return 0, fmt.Errorf("broker %d was lost in an earlier step", id)
	}
	return at, nil
}

// search returns the index that a broker has, or would have.
func (c *Cluster) search(id int32) (at int, found bool) {
	return slices.BinarySearchFunc(c.brokers, id, func(m *member, id int32) int { return cmp.Compare(m.spec.ID, id) })
}

// knownBrokers lists the broker IDs for an error message: "known brokers: 1 to 3 and 7".
func (c *Cluster) knownBrokers() string {
	const most = 6
	var runs []string
	for i := 0; i < len(c.brokers); {
		from := c.brokers[i].spec.ID
		to := from
		for i++; i < len(c.brokers) && c.brokers[i].spec.ID == to+1; i++ {
			to++
		}
		switch {
		case from == to:
			runs = append(runs, fmt.Sprint(from))
		case to == from+1:
			runs = append(runs, fmt.Sprint(from), fmt.Sprint(to))
		default:
			runs = append(runs, fmt.Sprintf("%d to %d", from, to))
		}
	}
	if len(runs) > most {
		runs = append(runs[:most], "others")
	}
	return "known brokers: " + textfmt.And(runs)
}

// noDir is the error about a directory that a broker does not have.
func (m *member) noDir(path string) error {
	var paths []string
	for _, d := range m.spec.Dirs {
		paths = append(paths, d.Path)
	}
	const most = 6
	if len(paths) > most {
		paths = append(paths[:most:most], "others")
	}
	return fmt.Errorf("broker %d has no log directory %q; its log directories are %s", m.spec.ID, path, strings.Join(paths, ", "))
}

// Dirs returns the log directories in the order in which they were added.
func (c *Cluster) Dirs() []Directory { return c.dirs }

// Replicas yields every replica: topics in order of creation, partitions in order, the leader
// first.
func (c *Cluster) Replicas(yield func(Replica) bool) {
	for _, name := range c.names {
		t := c.topics[name]
		for number, replicas := range t.partitions {
			for i, r := range replicas {
				if !yield(Replica{
					Partition: Partition{name, int32(number)}, Broker: r.broker, Dir: r.dir, Leader: i == 0, Copying: r.copying, Leaving: r.leaving,
					Load: t.spec.Partitions[number],
				}) {
					return
				}
			}
		}
	}
}

// AppendDirs appends the [Replica.Dir] of a topic's replicas to the lists of their partitions. It is quicker than [Cluster.Replicas].
func (c *Cluster) AppendDirs(byPartition [][]int32, topic string) {
	for number, replicas := range c.topics[topic].partitions {
		for _, r := range replicas {
			byPartition[number] = append(byPartition[number], int32(r.dir))
		}
	}
}

// isRetiring reports whether all log directories of a broker are cordoned.
func (c *Cluster) isRetiring(m *member) bool {
	return m.spec.Cordoned != nil && c.version >= firstCordon &&
		!slices.ContainsFunc(m.spec.Dirs, func(d DirSpec) bool { return !slices.Contains(m.spec.Cordoned, d.Path) })
}

// currentPlacer returns the placer for the brokers that are neither lost nor retiring. If those are too few for a replication
// factor, Kafka creates the topic only once the cordons are lifted, so the retiring ones count too.
//
// Kafka: ClusterControlManager.usableBrokers.
func (c *Cluster) currentPlacer(replicationFactor int) *striped.Placer {
	if c.counted && c.placer != nil && c.placerFor == replicationFactor { // its brokers never change
		return c.placer
	}
	c.placerFor = replicationFactor
	open := 0
	for _, m := range c.brokers {
		if !m.lost && !c.isRetiring(m) {
			open++
		}
	}
	c.candidates = slices.Grow(c.candidates[:0], len(c.brokers))
	for _, m := range c.brokers {
		if !m.lost && (open < replicationFactor || !c.isRetiring(m)) {
			c.candidates = append(c.candidates, striped.Broker{ID: m.spec.ID, Rack: m.spec.Rack, Racked: m.spec.Racked, Fenced: m.spec.Fenced})
		}
	}
	if c.placer == nil || !slices.Equal(c.placer.Brokers(), c.candidates) {
		c.placer = striped.New(slices.Clone(c.candidates))
	}
	return c.placer
}

// makeLog makes a log where it is already, or else where the policy says, and gives its directory.
func (c *Cluster) makeLog(m *member, p Partition, load Load, here string) (int, error) {
	if c.counted {
		dir := c.pick(m)
		c.put(dir, load)
		return dir, nil
	}
	r := Request{Prefer: here}
	if c.policy != FewestLogs {
		r.Prefer = c.best(m)
	}
	made, err := m.log.Create(p, r)
	if err != nil {
		return 0, fmt.Errorf("broker %d: %w", m.spec.ID, err)
	}
	dir := m.dirs[made.Dir]
	c.put(dir, load)
	return dir, nil
}

func (c *Cluster) put(dir int, load Load) {
	c.dirs[dir].Replicas++
	c.dirs[dir].Load.add(load)
}

func (c *Cluster) take(dir int, load Load) {
	c.dirs[dir].Replicas--
	c.dirs[dir].Load.sub(load)
}

// pick is the directory of a broker that takes the next log, where logs are only counted.
func (c *Cluster) pick(m *member) int {
	// By what the policy looks at, then by the number of logs; m.order is the order of the rest.
	best := -1
	for _, i := range m.order {
		dir := m.firstDir + i
		d := &c.dirs[dir]
		if best < 0 {
			best = dir
			continue
		}
		least := &c.dirs[best]
		by := d.Replicas - least.Replicas
		switch c.policy {
		case LeastBytes:
			by = cmp.Or(cmp.Compare(d.Load.Bytes, least.Load.Bytes), by)
		case LeastLoad:
			by = cmp.Or(cmp.Compare(d.Load.Rate, least.Load.Rate), by)
		}
		if by < 0 {
			best = dir
		}
	}
	return best
}

// best is the directory of a broker that a policy other than Kafka's chooses: of those with the least load, Kafka's first.
func (c *Cluster) best(m *member) string {
	var room [8]string
	least, even := room[:0], int64(0)
	for _, path := range m.log.live {
		load := c.dirs[m.dirs[path]].Load
		v := int64(load.Bytes)
		if c.policy == LeastLoad {
			v = int64(load.Rate)
		}
		switch {
		case m.log.isCordoned(path):
		case len(least) == 0 || v < even:
			least, even = append(least[:0], path), v
		case v == even:
			least = append(least, path)
		}
	}
	if len(least) == 1 {
		return least[0]
	}
	for _, path := range m.log.Next() { // no order is needed but among equals
		if len(least) == 0 || slices.Contains(least, path) {
			return path
		}
	}
	return ""
}

// find is a partition of the cluster.
func (c *Cluster) find(p Partition) (*topic, []placed, error) {
	t := c.topics[p.Topic]
	if t == nil {
		return nil, nil, fmt.Errorf("unknown topic %q", p.Topic)
	}
	if int(p.Number) >= len(t.partitions) || p.Number < 0 {
		return nil, nil, fmt.Errorf("topic %q has no partition %d; its partitions are 0 to %d", p.Topic, p.Number, len(t.partitions)-1)
	}
	return t, t.partitions[p.Number], nil
}
