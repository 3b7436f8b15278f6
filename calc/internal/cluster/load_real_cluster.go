package cluster

import (
	"maps"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/permit"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// realCluster is what the files prove about a real cluster. Settings and assumptions never change it, so an export can rely on it.
type realCluster struct {
	today     *usage.Today // nil unless the files list log directories
	brokers   map[int32][]placement.DirSpec
	racks     map[int32]string // "" for a broker that is known to have none
	oneRack   bool             // the user has set racks=1
	topics    map[string]*inventory.Topic
	recounted []string // see [loader.recounts]
	sizes     []inventory.Size
	observed  *estimate.Cluster                       // nil without a snapshot
	obstacles map[placement.Partition]permit.Obstacle // of the partitions that must not move
	lagging   map[placement.Partition]bool            // a replica on a running broker is out of sync, so balancing leaves them alone
	partial   bool                                    // the sizes are those of only some topics
	version   units.Version                           // as in [permit.Cluster]
	limit     goal.Limit                              // the same

	unreached []int32 // the brokers that a scan could not connect to, and whose log directories no other file lists

	listedTopics  int  // as in [Rollout]
	hidesRacks    bool // the user has set racks=1, although a file shows several
	unnamedCordon bool // all log directories of some broker are cordoned, and no file says of which
}

// NamesBrokers reports whether some file has the real brokers. Without them, no export can carry out a balanced placement.
func NamesBrokers(d *Description) bool { return len(d.realCluster.brokers) > 0 }

// addRealCluster notes the real cluster, before settings change the brokers. It adds the brokers that are down.
func (l *loader) addRealCluster(settings conf.Edits, leaving []int32) {
	racks, _ := parseCount(valueOf(settings, "racks")) // defineBrokers reports an invalid count
	l.Description.realCluster = realCluster{
		brokers: map[int32][]placement.DirSpec{}, racks: map[int32]string{}, oneRack: racks == 1,
		topics: map[string]*inventory.Topic{}, sizes: l.Inventory.Sizes, limit: l.Goals.Limit(),
		obstacles: map[placement.Partition]permit.Obstacle{}, lagging: map[placement.Partition]bool{},
		version: ScannedVersion(l.Inventory, settings), observed: Observed(l.Inventory),
		hidesRacks: racks == 1 && l.Inventory.Racks != nil && l.Inventory.Racks.N > 1,
		partial: slices.ContainsFunc(l.Inventory.Warnings, func(n inventory.Notice) bool {
			return n.Kind == kafkaconf.SomeReplicas && n.Effect != kafkaconf.Harmless
		}),
	}
	for i := range l.Inventory.Topics {
		if t := &l.Inventory.Topics[i]; t.Live {
			l.Description.realCluster.topics[t.Name] = t
			if l.recounts(t) {
				l.Description.realCluster.recounted = append(l.Description.realCluster.recounted, t.Name)
			}
		}
	}
	l.addRealBrokers()
	if len(l.Inventory.LogDirs) > 0 && !l.incomplete {
		l.Description.realCluster.today = &usage.Today{Uncounted: usage.OtherData{}}
		l.addAbsentBrokers(slices.Concat(NamedRemovals(settings), leaving))
		l.addObstacles()
		l.closeEmptiedBrokers()
	}
	l.addReportedRacks()
	l.applyRealRacks()
}

// ScannedVersion returns the version of the oldest broker in a scan, or 0 without one. The setting kafka.version can lower it.
func ScannedVersion(inv *inventory.Inventory, settings conf.Edits) units.Version {
	c := Observed(inv)
	if c == nil || inv.Version == nil || !slices.ContainsFunc(c.Brokers, func(b snapshot.Broker) bool { return b.VersionGuess != "" }) {
		return 0
	}
	version, _ := units.ParseVersion(inv.Version.Value) // 0 if it is invalid
	if typed, err := units.ParseVersion(valueOf(settings, "kafka.version")); err == nil {
		version = min(version, typed)
	}
	return version
}

func (l *loader) hasFormat(formats ...kafkaconf.Format) bool {
	return slices.ContainsFunc(l.Inventory.Files, func(f inventory.File) bool { return slices.Contains(formats, f.Format) })
}

// addRealBrokers notes the IDs, paths and racks. What Kafka has printed outranks a description.
func (l *loader) addRealBrokers() {
	brokers := l.Description.realCluster.brokers
	hasIDs := !l.hasFormat(kafkaconf.FormatListing) || l.hasFormat(snapshot.Format, kafkaconf.FormatLogDirs) // ls shows none
	for _, dir := range l.Inventory.LogDirs {
		if hasIDs && dir.Broker >= 0 && dir.Error == "" {
			brokers[dir.Broker] = append(brokers[dir.Broker], placement.DirSpec{Path: dir.Path, Size: dir.Total})
		}
	}
	for _, b := range l.Description.Brokers {
		if !slices.ContainsFunc(l.Description.brokerPlaces, func(p brokerPlace) bool { return p.named && p.has(b.ID) }) {
			continue
		}
		if brokers[b.ID] == nil {
			brokers[b.ID] = slices.Clone(b.Dirs)
		}
		if b.Racked {
			l.Description.realCluster.racks[b.ID] = b.Rack
		}
	}
	for _, b := range l.scannedBrokers() {
		_, described := l.Description.realCluster.racks[b.ID]
		if b.Rack != "" || !described && (b.State == snapshot.Running || b.State == snapshot.Unreachable) {
			l.Description.realCluster.racks[b.ID] = b.Rack
		}
	}
}

func (l *loader) scannedBrokers() []snapshot.Broker {
	if c := Observed(l.Inventory); c != nil {
		return c.Brokers
	}
	return nil
}

// addAbsentBrokers finds the brokers that cannot receive replicas. One that is assigned, but neither listed nor in sync, is down.
func (l *loader) addAbsentBrokers(removed []int32) {
	runs, listed, today := map[int32]bool{}, map[int32]bool{}, l.Description.realCluster.today
	for _, t := range l.Description.realCluster.topics {
		for n, ids := range t.Replicas {
			for _, id := range slices.Concat(ids, t.Removing[n]) {
				runs[id] = runs[id] || !slices.Contains(t.OutOfSync[n], id)
			}
		}
	}
	for _, b := range l.scannedBrokers() {
		if b.State != "" {
			runs[b.ID] = b.State != snapshot.Stopped
		}
	}
	for _, dir := range l.Inventory.LogDirs {
		listed[dir.Broker] = true
		if dir.Error != "" { // Kafka: LogManager.getOrCreateLog can then refuse a replica
			today.Closed = append(today.Closed, dir.Broker)
		}
	}
	for _, b := range l.scannedBrokers() {
		if b.State == snapshot.Unreachable && !listed[b.ID] {
			l.Description.realCluster.unreached = append(l.Description.realCluster.unreached, b.ID)
		}
	}
	if l.Description.realCluster.unreached != nil {
		l.warn(inventory.Place{}, "the scan did not reach %s, whose usage is therefore estimated", l.Description.realCluster.unreachedBrokers())
	}
	index := l.Description.brokerIndex()
	for _, id := range slices.Sorted(maps.Keys(runs)) {
		switch {
		case listed[id]:
		case runs[id]:
			today.Closed = append(today.Closed, id)
		default:
			today.Down = append(today.Down, id)
			l.Description.broker(index, id)
			if !slices.Contains(removed, id) {
				l.warn(inventory.Place{}, "broker %d is down; placement=kafka assumes that it returns, and placement=balanced replaces it", id)
			}
		}
	}
}

// unreachedBrokers names the brokers that a scan could not connect to.
func (c *realCluster) unreachedBrokers() string {
	ids := convert(c.unreached, func(id int32) string { return strconv.Itoa(int(id)) })
	return textfmt.Plural(len(ids), "broker ", "brokers ") + textfmt.And(textfmt.First(ids, 4)) //text:yes
}

// listedLogs has the sizes whose broker is known, by topic and partition. It is shared, and never changed.
type listedLogs map[string]map[int32][]*inventory.Size

func logsIn(sizes []inventory.Size) listedLogs {
	logs := listedLogs{}
	for i := range sizes {
		if s := &sizes[i]; s.Broker != nil {
			if logs[s.Topic] == nil {
				logs[s.Topic] = map[int32][]*inventory.Size{}
			}
			logs[s.Topic][s.Partition] = append(logs[s.Topic][s.Partition], s)
		}
	}
	return logs
}

// addObstacles finds the partitions that must stay. Without any replica list, nothing is exported, so the figure may move all.
func (l *loader) addObstacles() {
	today, hasLists, scanned := l.Description.realCluster.today, l.Description.realCluster.hasLists(), l.hasFormat(snapshot.Format)
	if !scanned && !slices.ContainsFunc(l.Inventory.LogDirs, func(d inventory.LogDir) bool { return d.Total > 0 }) {
		l.Description.realCluster.listedTopics = len(l.logs)
	}
	for i := range l.Description.Topics {
		t := &l.Description.Topics[i]
		logs, sized := l.logs[t.Name]
		stray := t.isStray()
		for n, ids := range t.Assignment {
			p := placement.Partition{Topic: t.Name, Number: int32(n)}
			facts, lags := l.Description.realCluster.factsOf(p, logs[p.Number], scanned)
			switch obstacle := facts.Obstacle(); {
			case !hasLists || stray:
			case obstacle != permit.None:
				l.Description.realCluster.obstacles[p] = obstacle
			case lags && today.Down == nil:
				l.Description.realCluster.lagging[p] = true
			}
			sized = sized || !facts.Served
			if l.Description.realCluster.obstacleOf(p) != permit.None || l.Description.realCluster.lagging[p] || stray || today.Down == nil && !p.Movable() {
				today.Staying = append(today.Staying, p)
			}
			for _, s := range logs[p.Number] {
				if s.Future || !slices.Contains(ids, *s.Broker) {
					today.Uncounted[usage.DirID{Broker: *s.Broker, Path: s.Dir}] += max(s.Bytes, t.presentAt(n))
				}
			}
		}
		if !sized && !scanned && hasLists && l.Description.realCluster.topics[t.Name] != nil && today.Closed == nil {
			l.Description.realCluster.partial = true
		}
	}
}

// presentAt returns what a partition stores today.
func (t *Topic) presentAt(partition int) units.Bytes {
	if partition < len(t.Present) {
		return t.Present[partition]
	}
	return 0
}

// hasLists reports whether Kafka has listed the replicas of some topic.
func (v *realCluster) hasLists() bool {
	for name := range v.topics {
		if v.lists(name) {
			return true
		}
	}
	return false
}

// lists reports whether Kafka has listed the replicas of all partitions of a topic.
func (v *realCluster) lists(topic string) bool {
	t := v.topics[topic]
	return t != nil && t.Partitions != nil && len(t.Replicas) > 0 && int64(len(t.Replicas)) == t.Partitions.N
}

// assigns reports whether Kafka has listed a broker among the replicas of a partition.
func (v *realCluster) assigns(p placement.Partition, broker int32) bool {
	return v.lists(p.Topic) && slices.Contains(v.topics[p.Topic].Replicas[p.Number], broker)
}

// recounts reports whether a table or a manifest gives a listed topic another partition count than Kafka's tools have shown.
func (l *loader) recounts(t *inventory.Topic) bool {
	isOutput := func(f inventory.File) bool {
		return f.Name == t.Partitions.File && (f.Format == kafkaconf.FormatTopics || f.Format == snapshot.Format)
	}
	return t.Partitions != nil && len(t.Replicas) > 0 && int64(len(t.Replicas)) != t.Partitions.N && !slices.ContainsFunc(l.Inventory.Files, isOutput)
}

// lacksOnlyNewPartitions reports whether the partitions of a topic that have no size are those that the plan adds.
func (l *loader) lacksOnlyNewPartitions(t *Topic) bool {
	return len(t.unmeasured) > 0 && slices.ContainsFunc(l.Inventory.Topics, func(read inventory.Topic) bool {
		return read.Name == t.Name && l.recounts(&read) && slices.Min(t.unmeasured) >= len(read.Replicas)
	})
}

func (v *realCluster) down() []int32 {
	if v.today == nil {
		return nil
	}
	return v.today.Down
}

func (v *realCluster) isDown(id int32) bool { return slices.Contains(v.down(), id) }

// obstacleOf returns what forbids every move of a partition.
func (v *realCluster) obstacleOf(p placement.Partition) permit.Obstacle {
	if obstacle, found := v.obstacles[p]; found {
		return obstacle
	}
	return permit.None
}

// factsOf judges a partition with its logs. Unlike a scan, two listings may be cut off, or be from different times.
func (v *realCluster) factsOf(p placement.Partition, logs []*inventory.Size, scanned bool) (f permit.Facts, lags bool) {
	if !v.lists(p.Topic) {
		return permit.Facts{Settled: true}, false
	}
	t := v.topics[p.Topic]
	ids, unlocated := t.Replicas[p.Number], false
	for _, id := range ids {
		switch {
		case v.isDown(id):
		case slices.Contains(t.OutOfSync[p.Number], id):
			lags = true
		default:
			f.Served = true
			unlocated = unlocated || !slices.ContainsFunc(logs, func(s *inventory.Size) bool { return *s.Broker == id })
		}
	}
	isElsewhere := func(s *inventory.Size) bool { return !slices.Contains(ids, *s.Broker) }
	isCut := slices.ContainsFunc(logs, isElsewhere) || t.Replication != nil && int64(len(ids)) < t.Replication.N
	f.Listed = ids != nil && !unlocated && (scanned || !isCut)
	f.Settled = !t.Reassigning[p.Number] && !slices.ContainsFunc(logs, func(s *inventory.Size) bool { return s.Future })
	return f, lags
}
