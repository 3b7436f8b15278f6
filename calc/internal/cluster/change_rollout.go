package cluster

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/permit"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/placement"
)

// Rollout is the difference between a real cluster and the balanced placement of a result.
type Rollout struct {
	Proof     Proof
	Recounted []string // the topics of [CountsDiffer]
	// LacksRacks reports that replicas would have to be assigned to brokers whose racks are unknown. Moves then has only moves
	// within brokers, and nothing may be created.
	LacksRacks bool
	// Partial reports that the files have the sizes of only some topics. Nothing is then copied, and no level is known.
	Partial bool
	// ListedTopics is the number of topics that the levels count, if no volume is measured. Otherwise it is 0.
	ListedTopics int

	Brokers   []placement.BrokerSpec // that run
	Down      []int32
	Created   map[string][][]int32 // the brokers of each partition of the new topics
	Unsized   []string             // those of them that count as empty, because their throughput is unknown
	Moves     []Move
	LeftOut   map[permit.Obstacle][]placement.Partition
	Lagging   []placement.Partition // they stay, because a replica is out of sync
	Reorders  bool                  // a move changes a preferred leader
	Receivers []int32
	Targets   []permit.Place // the log directories that receive copies, in order

	CrossesBrokers bool
	Precautions    permit.Precautions

	// FewRacks are the partitions that end in fewer racks than they had, or could have. LosesRacks is for the first case.
	FewRacks   []placement.Partition
	LosesRacks bool
	ClosedRack bool  // one of them lacks a rack whose brokers run, but accept no replica
	Spread     int   // the partitions that end in more racks than they had
	Limit      int64 // max.disk.usage, in hundredths of a percent

	Copies, Replicas   int // the replicas that are copied, and all that exist
	Copied             calc.Bytes
	Now, During, After Level // of the fullest log directory, with today's data
	Peak               Level // of the fullest log directory afterwards, until the horizon
	FullBefore, Full   calc.Millis
}

// Proof says whether the files confirm a [Rollout]. Only one that is [Proven] may be exported.
type Proof int

// The results.
const (
	BrokersUnnamed   Proof = iota // no file has their IDs and paths
	BrokersDiffer                 // the settings change their number, their log directories or their racks
	CordonUnnamed                 // a config cordons all log directories, and does not name its broker
	ReplicasUnlisted              // the files lack the replica lists or the sizes of the existing topics
	CountsDiffer                  // the settings change the partitions or the replication factor of existing topics
	TooFewBrokers                 // a new topic needs a broker that cannot receive replicas
	Proven
)

// Move is the new place of a partition.
type Move struct {
	placement.Partition
	Brokers []int32
	Dirs    []string // "" where the replica stays, or its broker has no choice
}

// Level is the usage of a log directory. Size is 0 if it is unknown.
type Level struct{ Used, Size calc.Bytes }

// RolloutOf returns the rollout of a result, or nil if it has Kafka's placement.
func RolloutOf(r *Result) *Rollout {
	run := r.layout.runner
	if !run.d.balanced {
		return nil
	}
	w := run.sizes()
	planned := w.Topics[:len(run.unbalanced)]
	w.Topics = run.unbalanced
	replan := func(change func(*usage.Today)) *rollout {
		c := run.cluster
		c.Today = new(*c.Today)
		change(c.Today)
		return newRollout(run, w, balancedTopics(usage.Evaluate(w, usage.NewPlacement(c, w.Topics))))
	}
	o := newRollout(run, w, planned).withOtherReceivers(replan)
	if v := &run.d.realCluster; o.Proof != Proven || v.oneRack || v.knowsRacksOf(run.d.Brokers) || !o.CrossesBrokers && len(o.Created) == 0 {
		return &o.Rollout
	}
	if len(o.Created) > 0 {
		o.LacksRacks, o.Moves = true, nil
		return &o.Rollout
	}
	within := replan(func(t *usage.Today) { t.WithinBrokers = true })
	delete(within.LeftOut, permit.NoBroker)
	const percent = 100
	promised := o.fullness(o.Peak)
	within.LacksRacks = o.Down != nil || within.fullness(within.Peak)-promised > promised/percent
	return &within.Rollout
}

// rollout is a [Rollout] in progress.
type rollout struct {
	Rollout
	*Permits
	dirCounts map[int32]int
	sized     bool    // the size of some log directory is known
	exposing  []int32 // the brokers behind [permit.Exposes]
}

// withOtherReceivers returns the rollout that leaves out the fewest partitions, if some brokers cannot receive theirs safely.
func (o *rollout) withOtherReceivers(replan func(func(*usage.Today)) *rollout) *rollout {
	leftOut := func(o *rollout) (n int) {
		for _, partitions := range o.LeftOut {
			n += len(partitions)
		}
		return n
	}
	best := o
	for closed := []int32(nil); slices.ContainsFunc(o.exposing, func(id int32) bool { return !slices.Contains(closed, id) }); {
		closed = append(closed, o.exposing...)
		o = replan(func(t *usage.Today) { t.Closed = slices.Concat(t.Closed, closed) })
		if o.Proof == best.Proof && leftOut(o) < leftOut(best) && o.Copies > 0 {
			best = o
		}
	}
	return best
}

// newRollout compares the topics of a workload with their planned places.
func newRollout(run *runner, today *usage.Workload, planned []usage.Topic) *rollout {
	o := &rollout{Permits: newPermits(run), sized: run.cluster.Disk() > 0, dirCounts: map[int32]int{}}
	o.Created, o.LeftOut = map[string][][]int32{}, map[permit.Obstacle][]placement.Partition{}
	o.Partial, o.Limit, o.ListedTopics = o.realCluster.partial, o.realCluster.limit, o.realCluster.listedTopics
	for _, b := range run.d.Brokers {
		if o.isDown(b) {
			o.Down = append(o.Down, b.ID)
		} else {
			o.Brokers = append(o.Brokers, b)
			o.dirCounts[b.ID] = len(b.Dirs)
		}
	}
	o.Proof = o.proveBrokers()
	var existing []int // they come last, because a log directory that a new topic names cannot be cordoned
	for i, t := range today.Topics {
		own := run.topics[run.byName[t.Name]]
		if t.Assignment == nil && o.realCluster.topics[t.Name] == nil && (own.Present == nil || own.sizeTyped) {
			o.create(own, planned[i])
		} else if o.proveReplicas(t) {
			existing = append(existing, i)
		}
	}
	exported := *today
	exported.Topics = slices.Clone(planned)
	o.reassign(existing, today.Topics, exported.Topics)
	o.countRacks(today.Topics, exported.Topics)
	o.Rollout.Precautions = o.ledger.Precautions()
	slices.SortFunc(o.Targets, func(a, b permit.Place) int {
		return cmp.Or(cmp.Compare(a.Broker, b.Broker), cmp.Compare(a.Path, b.Path))
	})
	o.Targets = slices.Compact(o.Targets)
	o.Receivers = slices.Compact(convert(o.Targets, func(p permit.Place) int32 { return p.Broker }))
	o.addLevels()
	if o.Replicas > 0 {
		_, o.FullBefore = o.forecast(today)
	}
	o.Peak, o.Full = o.forecast(&exported)
	return o
}

func (o *rollout) isClosed(id int32) bool {
	return slices.Contains(o.Down, id) || o.realCluster.today != nil && slices.Contains(o.realCluster.today.Closed, id)
}

func (o *rollout) proveBrokers() Proof {
	if len(o.realCluster.brokers) == 0 {
		return BrokersUnnamed
	}
	pathsOf := func(dirs []placement.DirSpec) []string {
		return slices.Compact(slices.Sorted(slices.Values(convert(dirs, func(d placement.DirSpec) string { return d.Path }))))
	}
	for _, b := range o.Brokers {
		paths := pathsOf(b.Dirs)
		switch {
		case o.isClosed(b.ID):
		case !slices.Equal(paths, pathsOf(o.realCluster.brokers[b.ID])):
			return BrokersDiffer
		case len(paths) > 1 && slices.ContainsFunc(paths, func(path string) bool { return !strings.HasPrefix(path, "/") }):
			return BrokersUnnamed
		}
	}
	for id := range o.realCluster.brokers {
		if o.dirCounts[id] == 0 && !o.isClosed(id) {
			return BrokersDiffer
		}
	}
	if o.realCluster.contradictsRacksOf(o.Brokers) {
		return BrokersDiffer
	}
	if o.realCluster.unnamedCordon {
		return CordonUnnamed
	}
	return Proven
}

// proveReplicas checks an existing topic against the files. It reports whether its replicas have a place to start from.
func (o *rollout) proveReplicas(t usage.Topic) bool {
	switch {
	case o.realCluster.today == nil:
		o.Proof = min(o.Proof, ReplicasUnlisted)
	case slices.Contains(o.realCluster.recounted, t.Name):
		o.Proof = min(o.Proof, CountsDiffer)
		o.Recounted = append(o.Recounted, t.Name)
		return false
	case o.realCluster.lists(t.Name):
		listed := o.realCluster.topics[t.Name].Replicas
		same := len(listed) == len(t.Assignment)
		for n, ids := range t.Assignment {
			same = same && slices.Equal(ids, listed[int32(n)])
		}
		if !same {
			o.Proof = min(o.Proof, CountsDiffer)
			o.Recounted = append(o.Recounted, t.Name)
		}
	case t.Assignment == nil || o.Proof > ReplicasUnlisted && !o.realCluster.hasLists():
		o.Proof = min(o.Proof, ReplicasUnlisted)
	}
	return t.Assignment != nil
}

// create adds a new topic. Only a reassignment can choose its log directories.
func (o *rollout) create(own *Topic, t usage.Topic) {
	o.Created[t.Name] = t.Assignment
	if own.Present == nil && slices.Contains(NamesOf(o.run.unknownRates.Open), t.Name) {
		o.Unsized = append(o.Unsized, t.Name)
	}
	for n, ids := range t.Assignment {
		if slices.ContainsFunc(ids, func(id int32) bool { return !o.ledger.Receives(id) }) {
			o.Proof = min(o.Proof, TooFewBrokers)
		}
		m := permit.Move{Partition: placement.Partition{Topic: t.Name, Number: int32(n)}}
		for k, id := range ids {
			m.To = append(m.To, permit.Replica{Place: permit.Place{Broker: id, Path: t.Dirs[n][k]}})
		}
		if row := o.rowOf(m); slices.Max(row.Dirs) != "" {
			o.ledger.Add(m)
			o.Moves = append(o.Moves, row)
		}
	}
}

// reassign adds the moves of some existing topics, and changes them in planned to how the moves leave them.
func (o *rollout) reassign(existing []int, today, planned []usage.Topic) {
	type change struct {
		from  Move
		topic *usage.Topic
		permit.Move
	}
	var first, last []change
	for _, i := range existing {
		t := &planned[i]
		t.Assignment, t.Dirs = slices.Clone(t.Assignment), slices.Clone(t.Dirs)
		for n, ids := range today[i].Assignment {
			p := placement.Partition{Topic: t.Name, Number: int32(n)}
			from := Move{p, ids, make([]string, len(ids))}
			if today[i].Dirs != nil {
				from.Dirs = today[i].Dirs[n]
			}
			o.Replicas += len(ids)
			c := change{from, t, o.moveOf(from, Move{p, t.Assignment[n], t.Dirs[n]})}
			if o.ledger.Crowds(c.Move) { // it must not rule out the cordon that the others need
				last = append(last, c)
			} else {
				first = append(first, c)
			}
		}
	}
	for _, c := range slices.Concat(first, last) {
		if m := o.ledger.Redirect(c.Move); o.addIfPermitted(m) {
			c.topic.Dirs[m.Number] = convert(m.To, func(r permit.Replica) string { return r.Path })
		} else {
			c.topic.Assignment[m.Number], c.topic.Dirs[m.Number] = c.from.Brokers, c.from.Dirs
		}
	}
}

// addIfPermitted adds the move of an existing partition, or notes why it is left out.
func (o *rollout) addIfPermitted(m permit.Move) bool {
	switch obstacle := o.check(m); {
	case o.realCluster.lagging[m.Partition]:
		o.Lagging = append(o.Lagging, m.Partition)
	case obstacle == permit.None:
		o.add(m)
		return true
	case obstacle == permit.Exposes:
		o.exposing = append(o.exposing, o.ledger.Exposing(m)...)
		fallthrough
	default:
		o.LeftOut[obstacle] = append(o.LeftOut[obstacle], m.Partition)
	}
	return false
}

// add adds the move of a partition, if its place changes.
func (o *rollout) add(m permit.Move) {
	copies := m.Copies()
	if copies == nil {
		return
	}
	for _, r := range copies {
		o.Copies++
		o.Copied += r.Bytes
		o.Targets = append(o.Targets, r.Place)
		o.CrossesBrokers = o.CrossesBrokers || !slices.ContainsFunc(m.From, func(old permit.Replica) bool { return old.Broker == r.Broker })
	}
	o.ledger.Add(m)
	o.Reorders = o.Reorders || m.From[0].Broker != m.To[0].Broker
	o.Moves = append(o.Moves, o.rowOf(m))
}

// rowOf names the log directory of each copy whose broker has a choice.
func (o *rollout) rowOf(m permit.Move) Move {
	row, copies := Move{Partition: m.Partition, Dirs: make([]string, len(m.To))}, m.Copies()
	for i, r := range m.To {
		row.Brokers = append(row.Brokers, r.Broker)
		if o.dirCounts[r.Broker] > 1 && slices.Contains(copies, r) {
			row.Dirs[i] = r.Path
		}
	}
	return row
}

// countRacks finds the existing partitions that end in too few racks. A reassignment in progress is not judged.
func (o *rollout) countRacks(today, exported []usage.Topic) {
	if !o.realCluster.knowsRacksOf(o.run.d.Brokers) {
		return
	}
	rackOf, open := map[int32]string{}, map[string]bool{}
	for _, b := range o.run.d.Brokers {
		rackOf[b.ID] = b.Rack
	}
	for _, b := range o.Brokers {
		open[b.Rack] = open[b.Rack] || o.ledger.Receives(b.ID)
	}
	lacksClosedRack := func(ids []int32) bool {
		return slices.ContainsFunc(o.Brokers, func(b placement.BrokerSpec) bool {
			return !open[b.Rack] && !slices.ContainsFunc(ids, func(id int32) bool { return rackOf[id] == b.Rack })
		})
	}
	racks := func(ids []int32) int {
		return len(slices.Compact(slices.Sorted(slices.Values(convert(ids, func(id int32) string { return rackOf[id] })))))
	}
	for i, t := range today {
		for n, ids := range t.Assignment {
			p := placement.Partition{Topic: t.Name, Number: int32(n)}
			if obstacle := o.realCluster.obstacleOf(p); !o.realCluster.lists(t.Name) || obstacle == permit.Reassigning {
				continue
			}
			before, after := racks(ids), racks(exported[i].Assignment[n])
			if after < max(before, min(len(ids), len(open))) {
				o.FewRacks = append(o.FewRacks, p)
				o.LosesRacks = o.LosesRacks || after < before
				o.ClosedRack = o.ClosedRack || lacksClosedRack(exported[i].Assignment[n])
			}
			if after > before {
				o.Spread++
			}
		}
	}
}

func (o *rollout) fullness(l Level) int64 { return fullness(l.Used, l.Size, o.sized) }

func (o *rollout) addLevels() {
	raise := func(fullest *Level, l Level) {
		if o.fullness(l) > o.fullness(*fullest) {
			*fullest = l
		}
	}
	for _, b := range o.ledger.Brokers {
		for _, d := range b.Dirs {
			raise(&o.Now, Level{d.Used, d.Size})
			raise(&o.During, Level{d.Used + d.Incoming, d.Size})
			raise(&o.After, Level{d.Used + d.Incoming - d.Outgoing, d.Size})
		}
	}
}

// forecast returns the fullest log directory for topics that stay where they are, and when the first is full.
func (o *rollout) forecast(w *usage.Workload) (Level, calc.Millis) {
	c := o.run.cluster
	c.Balanced, c.Seeds = false, 1
	e := usage.Evaluate(w, usage.NewPlacement(c, w.Topics))
	fullest, _ := e.Fullest(usage.LogDir, usage.NoFailure) // the run has placed these topics
	full, _ := e.FullAt()
	return Level{fullest.Peak, fullest.Size}, full
}

// IsLevel reports whether a result has the balanced placement, and every replica is there already.
func IsLevel(r *Result) bool {
	run := r.layout.runner
	if !run.d.balanced || run.d.realCluster.today == nil || run.d.realCluster.down() != nil {
		return false
	}
	for _, t := range run.unbalanced {
		planned := run.topics[run.byName[t.Name]]
		if t.Dirs == nil || !slices.EqualFunc(t.Assignment, planned.Assignment, slices.Equal) || !slices.EqualFunc(t.Dirs, planned.Dirs, slices.Equal) {
			return false
		}
	}
	return true
}

// DownBrokers returns the IDs of the brokers that the files show to be down.
func DownBrokers(r *Result) []int32 { return r.layout.d.realCluster.down() }

// LiveKeys returns those of [BrokerKeys] whose real value the files show.
func LiveKeys(d *Description) (keys []string) {
	if len(d.realCluster.brokers) == 0 {
		return nil
	}
	keys = []string{"brokers", "log.dirs", "volumes"}
	if len(d.realCluster.racks) > 0 {
		keys = append(keys, "racks")
	}
	for _, dirs := range d.realCluster.brokers {
		if slices.ContainsFunc(dirs, func(dir placement.DirSpec) bool { return dir.Size == 0 }) {
			return keys
		}
	}
	return append(keys, "disk")
}
