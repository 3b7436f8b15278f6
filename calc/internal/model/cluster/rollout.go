package cluster

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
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

	Brokers   []placement.BrokerSpec // that run
	Down      []int32
	Created   map[string][][]int32 // the brokers of each partition of the new topics
	Moves     []Move
	LeftOut   map[Obstacle][]placement.Partition
	Reorders  bool // a move changes a preferred leader
	Receivers []int32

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
	o := newRollout(run, w, planned)
	if v := &run.d.live; o.Proof != Proven || v.oneRack || v.knowsRacksOf(run.d.Brokers) || !o.crossesBrokers && len(o.Created) == 0 {
		return &o.Rollout
	}
	if len(o.Created) > 0 {
		o.LacksRacks, o.Moves = true, nil
		return &o.Rollout
	}
	c := run.cluster
	c.Today = new(*c.Today)
	c.Today.WithinBrokers = true
	within := newRollout(run, w, balancedTopics(usage.Evaluate(w, usage.NewPlacement(c, w.Topics))))
	delete(within.LeftOut, NoBroker)
	const percent = 100
	promised := o.fullness(o.Peak)
	within.LacksRacks = o.Down != nil || within.fullness(within.Peak)-promised > promised/percent
	return &within.Rollout
}

// rollout is a [Rollout] in progress.
type rollout struct {
	Rollout
	run            *runner
	live           *live
	dirs           map[usage.DirID]*copyingDir
	dirCounts      map[int32]int
	sizes          map[replicaID]calc.Bytes
	sized          bool // the size of some log directory is known
	crossesBrokers bool
}

type replicaID struct {
	placement.Partition
	broker int32
}

// copyingDir is a log directory with today's data.
type copyingDir struct{ size, now, incoming, outgoing calc.Bytes }

// newRollout compares the topics of a workload with their planned places.
func newRollout(run *runner, today *usage.Workload, planned []usage.Topic) *rollout {
	o := &rollout{run: run, live: &run.d.live, sized: run.cluster.Disk() > 0}
	o.Created, o.LeftOut = map[string][][]int32{}, map[Obstacle][]placement.Partition{}
	o.measure()
	o.Proof = o.proveBrokers()
	exported := *today
	exported.Topics = slices.Clone(planned)
	for i, t := range today.Topics {
		own := run.topics[run.byName[t.Name]]
		if t.Assignment == nil && o.live.topics[t.Name] == nil && (own.Present == nil || own.sizeTyped) {
			o.create(planned[i])
		} else if o.proveReplicas(t) {
			exported.Topics[i] = o.reassign(own, t, planned[i])
		}
	}
	slices.Sort(o.Receivers)
	o.Receivers = slices.Compact(o.Receivers)
	o.addLevels()
	if o.Replicas > 0 {
		_, o.FullBefore = o.forecast(today)
	}
	o.Peak, o.Full = o.forecast(&exported)
	return o
}

// measure notes the brokers, and what their log directories hold today.
func (o *rollout) measure() {
	o.dirs, o.dirCounts, o.sizes = map[usage.DirID]*copyingDir{}, map[int32]int{}, map[replicaID]calc.Bytes{}
	for _, b := range o.run.d.Brokers {
		if b.Fenced || o.live.isDown(b.ID) {
			o.Down = append(o.Down, b.ID)
			continue
		}
		o.Brokers = append(o.Brokers, b)
		o.dirCounts[b.ID] = len(b.Dirs)
		for _, dir := range b.Dirs {
			d := &copyingDir{size: dir.Size, now: o.run.d.other.In(b.ID, dir.Path, dir.Size)}
			for _, actual := range o.live.brokers[b.ID] { // a larger disk in the settings may not have been bought yet
				if actual.Path == dir.Path && actual.Size > 0 {
					d.size = min(cmp.Or(d.size, actual.Size), actual.Size)
				}
			}
			o.dirs[usage.DirID{Broker: b.ID, Path: dir.Path}] = d
		}
	}
	for _, s := range o.live.sizes {
		if s.Broker == nil {
			continue
		}
		p, d := placement.Partition{Topic: s.Topic, Number: s.Partition}, o.dir(*s.Broker, s.Dir)
		d.now += s.Bytes
		o.sizes[replicaID{p, *s.Broker}] = s.Bytes
		if obstacle := o.live.obstacles[p]; obstacle == Reassigning || obstacle == Lagging { // it is catching up
			d.incoming += max(0, o.run.topics[o.run.byName[s.Topic]].presentAt(int(s.Partition))-s.Bytes)
		}
	}
}

// dir returns a log directory, or one that counts nowhere if it is lost or unknown.
func (o *rollout) dir(broker int32, path string) *copyingDir {
	if d := o.dirs[usage.DirID{Broker: broker, Path: path}]; d != nil {
		return d
	}
	return &copyingDir{}
}

func (o *rollout) isClosed(id int32) bool {
	return slices.Contains(o.Down, id) || o.live.today != nil && slices.Contains(o.live.today.Closed, id)
}

func (o *rollout) proveBrokers() Proof {
	if len(o.live.brokers) == 0 {
		return BrokersUnnamed
	}
	pathsOf := func(dirs []placement.DirSpec) []string {
		return slices.Compact(slices.Sorted(slices.Values(convert(dirs, func(d placement.DirSpec) string { return d.Path }))))
	}
	for _, b := range o.Brokers {
		paths := pathsOf(b.Dirs)
		switch {
		case o.isClosed(b.ID):
		case !slices.Equal(paths, pathsOf(o.live.brokers[b.ID])):
			return BrokersDiffer
		case len(paths) > 1 && slices.ContainsFunc(paths, func(path string) bool { return !strings.HasPrefix(path, "/") }):
			return BrokersUnnamed
		}
	}
	for id := range o.live.brokers {
		if o.dirCounts[id] == 0 && !o.isClosed(id) {
			return BrokersDiffer
		}
	}
	if o.live.contradictsRacksOf(o.Brokers) {
		return BrokersDiffer
	}
	return Proven
}

// proveReplicas checks an existing topic against the files. It reports whether its replicas have a place to start from.
func (o *rollout) proveReplicas(t usage.Topic) bool {
	switch {
	case o.live.today == nil:
		o.Proof = min(o.Proof, ReplicasUnlisted)
	case o.live.lists(t.Name):
		listed := o.live.topics[t.Name].Replicas
		same := len(listed) == len(t.Assignment)
		for n, ids := range t.Assignment {
			same = same && slices.Equal(ids, listed[int32(n)])
		}
		if !same {
			o.Proof = min(o.Proof, CountsDiffer)
			o.Recounted = append(o.Recounted, t.Name)
		}
	case t.Assignment == nil || o.Proof > ReplicasUnlisted && !o.live.hasLists():
		o.Proof = min(o.Proof, ReplicasUnlisted)
	}
	return t.Assignment != nil
}

// create adds a new topic. Only a reassignment can choose its log directories.
func (o *rollout) create(t usage.Topic) {
	o.Created[t.Name] = t.Assignment
	for n, ids := range t.Assignment {
		if slices.ContainsFunc(ids, o.isClosed) {
			o.Proof = min(o.Proof, TooFewBrokers)
		}
		m := Move{placement.Partition{Topic: t.Name, Number: int32(n)}, ids, make([]string, len(ids))}
		for k, id := range ids {
			if o.dirCounts[id] > 1 {
				m.Dirs[k] = t.Dirs[n][k]
			}
		}
		if slices.Max(m.Dirs) != "" {
			o.Moves = append(o.Moves, m)
		}
	}
}

// reassign adds the moves of an existing topic, and returns it as they leave it.
func (o *rollout) reassign(own *Topic, today, planned usage.Topic) usage.Topic {
	planned.Assignment, planned.Dirs = slices.Clone(planned.Assignment), slices.Clone(planned.Dirs)
	for n, ids := range today.Assignment {
		p := placement.Partition{Topic: today.Name, Number: int32(n)}
		from, to := Move{p, ids, make([]string, len(ids))}, Move{p, planned.Assignment[n], planned.Dirs[n]}
		if today.Dirs != nil {
			from.Dirs = today.Dirs[n]
		}
		o.Replicas += len(ids)
		obstacle, found := o.live.obstacles[p]
		switch {
		case found:
		case slices.ContainsFunc(to.Brokers, func(id int32) bool { return slices.Contains(o.Down, id) }):
			obstacle = NoBroker
		case o.move(from, to, own.presentAt(n)):
			continue
		default:
			obstacle = NoRoom
		}
		o.LeftOut[obstacle] = append(o.LeftOut[obstacle], p)
		planned.Assignment[n], planned.Dirs[n] = from.Brokers, from.Dirs
	}
	return planned
}

// beyond returns the indexes of the replicas that another place of the partition does not have. An unknown path matches any.
func (m Move) beyond(other Move) (indexes []int) {
	for i, id := range m.Brokers {
		if k := slices.Index(other.Brokers, id); k < 0 || m.Dirs[i] != other.Dirs[k] && m.Dirs[i] != "" && other.Dirs[k] != "" {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// reserveParts keeps one part of a disk in so many free for what is written during a move.
const reserveParts = 50

// move adds the move of a partition, if its place changes. It reports false if a copy does not fit.
func (o *rollout) move(from, to Move, size calc.Bytes) bool {
	copies := to.beyond(from)
	if copies == nil {
		return true
	}
	for _, i := range copies {
		if d := o.dir(to.Brokers[i], to.Dirs[i]); d.size > 0 && d.now+d.incoming+size > d.size-d.size/reserveParts {
			return false
		}
	}
	m := Move{to.Partition, to.Brokers, make([]string, len(to.Brokers))}
	for _, i := range copies {
		id := to.Brokers[i]
		o.dir(id, to.Dirs[i]).incoming += size
		o.Copies++
		o.Copied += size
		o.Receivers = append(o.Receivers, id)
		o.crossesBrokers = o.crossesBrokers || !slices.Contains(from.Brokers, id)
		if o.dirCounts[id] > 1 {
			m.Dirs[i] = to.Dirs[i]
		}
	}
	for _, i := range from.beyond(to) {
		o.dir(from.Brokers[i], from.Dirs[i]).outgoing += o.sizes[replicaID{from.Partition, from.Brokers[i]}]
	}
	o.Reorders = o.Reorders || from.Brokers[0] != to.Brokers[0]
	o.Moves = append(o.Moves, m)
	return true
}

func (o *rollout) fullness(l Level) int64 { return fullness(l.Used, l.Size, o.sized) }

func (o *rollout) addLevels() {
	raise := func(fullest *Level, l Level) {
		if o.fullness(l) > o.fullness(*fullest) {
			*fullest = l
		}
	}
	for _, b := range o.Brokers {
		for _, dir := range b.Dirs {
			d := o.dir(b.ID, dir.Path)
			raise(&o.Now, Level{d.now, d.size})
			raise(&o.During, Level{d.now + d.incoming, d.size})
			raise(&o.After, Level{d.now + d.incoming - d.outgoing, d.size})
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

// IsMovable reports whether the files show no obstacle to a move of a partition, and whether all its brokers run.
func IsMovable(r *Result, p placement.Partition, brokers []int32) bool {
	v := &r.layout.d.live
	return v.obstacles[p] != Offline && v.obstacles[p] != Reassigning && !slices.ContainsFunc(brokers, v.isDown)
}

// DownBrokers returns the IDs of the brokers that the files show to be down.
func DownBrokers(r *Result) []int32 { return r.layout.d.live.down() }

// LiveKeys returns those of [BrokerKeys] whose real value the files show.
func LiveKeys(d *Description) (keys []string) {
	if len(d.live.brokers) == 0 {
		return nil
	}
	keys = []string{"brokers", "log.dirs", "volumes"}
	if len(d.live.racks) > 0 {
		keys = append(keys, "racks")
	}
	for _, dirs := range d.live.brokers {
		if slices.ContainsFunc(dirs, func(dir placement.DirSpec) bool { return dir.Size == 0 }) {
			return keys
		}
	}
	return append(keys, "disk")
}
