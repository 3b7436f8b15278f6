package usage

import (
	"cmp"
	"slices"
	"sync"

	"github.com/partsize/partsize/calc/internal/model/hashorder"
	"github.com/partsize/partsize/calc/internal/model/reassign"
	"github.com/partsize/partsize/calc/placement"
)

// repair is [placement.LoseBroker] for a layout. It changes nothing, so every failure can be tried on the same layout.
type repair struct {
	placement *Placement
	placed    *layout

	// Scratch space of [repair.store].
	received  [][]int32 // by log directory
	added     []int     // by log directory
	used      []int     // the log directories that have added logs
	stored    []replica
	receivers []int32
	sorted    []move
	logs      hashorder.Logs
}

// repairPlanner serves all failures of one layout.
type repairPlanner struct {
	once    sync.Once
	planner *reassign.Planner
	created []int32 // the partitions in order of creation

	// storeBySize is nil if the brokers choose the log directories of the replaced replicas.
	storeBySize func([]move) [][]int32
}

// move is a new replica, and the index of the broker that receives it.
type move struct{ partition, to int32 }

// replica is a new replica in its log directory.
type replica struct {
	partition int32
	dir       int
}

func (p *Placement) newRepair(l *layout) *repair { return &repair{placement: p, placed: l} }

func (r *repairPlanner) prepare(p *Placement, l *layout) {
	var racks reassign.Racks
	for _, b := range p.Brokers {
		racks.Add(b.ID, b.Rack)
	}
	r.planner, r.created = reassign.NewPlanner(&racks), make([]int32, 0, len(l.dirsOf))
	r.planner.Reserve(len(l.dirsOf), p.replicas)
	var holders []int32
	order := p.topicOrder(l.seed)
	if len(p.Dirs) == len(p.Brokers) { // the internal topics only affect the choice of a log directory
		order = order[p.internal:]
	}
	for _, i := range order {
		for partition := p.firstPartition[i]; partition < p.firstPartition[i+1]; partition++ {
			holders = holders[:0]
			for _, dir := range l.dirsOf[partition] {
				holders = append(holders, int32(p.Dirs[dir].Broker))
			}
			r.planner.Add(p.topics[i].Name, holders)
			r.created = append(r.created, int32(partition))
		}
	}
	for i, b := range p.Brokers {
		if b.Fenced || IsRetiring(b) {
			r.planner.Exclude(int32(i))
		}
	}
}

// replace returns the moves that replace the replicas of lost brokers.
func (r *repair) replace(lost []int32) []move { return r.improved(lost, r.replaceByCount(lost)) }

func (r *repair) replaceByCount(lost []int32) []move {
	shared := &r.placed.repairs
	shared.once.Do(func() { shared.prepare(r.placement, r.placed) })
	planned := shared.planner.Replace(lost)
	moves := make([]move, len(planned))
	for i, m := range planned {
		moves[i] = move{shared.created[m.Partition], m.To}
	}
	return moves
}

func (r *repair) improved(lost []int32, byCount []move) []move {
	if b := r.placed.bySize; b != nil {
		return b.improveRepair(r.placed, lost, byCount)
	}
	return byCount
}

// deliveries returns what each unit of a clearance receives when only the replicas of lost brokers move. It may return nil if no unit
// would exceed the level.
func (r *repair) deliveries(id reassignment, lost []int32, c *clearance) []delivery {
	return r.placed.deliveries(id, c.scope, func(known *reassigned) {
		if c.holdsAllOf(lost) {
			return
		}
		if known.moves == nil {
			byCount := r.replaceByCount(lost)
			if c.holdsImproved(byCount) {
				return
			}
			known.moves = r.improved(lost, byCount)
		}
		if !c.holds(known.moves) {
			known.deliveries[c.scope] = r.delivered(c.scope, known.moves, r.storeReplaced(known.moves))
		}
	})
}

// delivered returns what each unit receives, in their order. It looks only at the brokers of the moves, because a cluster has as many
// failures as brokers.
func (r *repair) delivered(scope Scope, moves []move, byDir [][]int32) []delivery {
	receivers := r.receiversOf(moves)
	all := make([]delivery, 0, min(len(moves), len(r.placement.Dirs)))
	for _, broker := range receivers {
		var ofBroker []int32
		for dir, end := r.placement.dirsOfBroker(int(broker)); dir < end; dir++ {
			if scope == Broker {
				ofBroker = append(ofBroker, byDir[dir]...)
			} else if byDir[dir] != nil {
				all = append(all, delivery{dir, byDir[dir]})
			}
		}
		if ofBroker != nil {
			all = append(all, delivery{int(broker), ofBroker})
		}
	}
	return all
}

// receiversOf returns the brokers of some moves, ascending. The result is valid until the next call.
func (r *repair) receiversOf(moves []move) []int32 {
	r.receivers = r.receivers[:0]
	for _, m := range moves {
		r.receivers = append(r.receivers, m.to)
	}
	slices.Sort(r.receivers)
	return slices.Compact(r.receivers)
}

// storeReplaced is [repair.store] for the replicas of lost brokers.
func (r *repair) storeReplaced(moves []move) [][]int32 {
	if bySize := r.placed.repairs.storeBySize; bySize != nil {
		return bySize(moves)
	}
	return r.store(moves)
}

// store returns the partitions that each log directory receives, without the internal topics. A broker takes the log
// directory with the fewest logs, whatever their size. The outer slice is valid until the next call.
//
// Kafka: LogManager.nextLogDirs.
func (r *repair) store(moves []move) [][]int32 {
	if r.received == nil {
		r.received, r.added = make([][]int32, len(r.placement.Dirs)), make([]int, len(r.placement.Dirs))
	}
	received, added := r.received, r.added
	for _, dir := range r.used {
		received[dir], added[dir] = nil, 0
	}
	r.used = r.used[:0]
	logs := func(dir int) int { return len(r.placed.partitionsOf[dir]) + r.placed.internalIn[dir] + added[dir] }
	candidates := r.placement.candidates()
	r.stored = r.stored[:0]
	for _, m := range r.inCreationOrder(moves) {
		dir := slices.MinFunc(candidates[m.to], func(a, b int) int { return logs(a) - logs(b) })
		if added[dir]++; added[dir] == 1 {
			r.used = append(r.used, dir)
		}
		if int(m.partition) < r.placement.partitions {
			r.stored = append(r.stored, replica{m.partition, dir})
		}
	}
	room := make([]int32, len(moves)) // one allocation, because a layout keeps those of all failures
	for _, s := range r.stored {
		if received[s.dir] == nil {
			received[s.dir], room = room[:0:added[s.dir]], room[added[s.dir]:]
		}
		received[s.dir] = append(received[s.dir], s.partition)
	}
	for _, dir := range r.used {
		slices.Sort(received[dir])
	}
	return received
}

// inCreationOrder sorts the moves of one reassignment as their brokers create the logs. The result is valid until the next call.
func (r *repair) inCreationOrder(moves []move) []move {
	if len(r.placement.Dirs) == len(r.placement.Brokers) {
		return moves // no broker has a choice
	}
	for _, m := range moves {
		i := r.placement.topicOf(m.partition)
		r.logs.Add(int(m.to), cmp.Or(r.placement.topics[i].Name, unnamed), m.partition-int32(r.placement.firstPartition[i]))
	}
	r.sorted = r.sorted[:0]
	for _, i := range r.logs.Take() {
		r.sorted = append(r.sorted, moves[i])
	}
	return r.sorted
}

// candidateDirs returns each broker's log directories that accept new replicas, in Kafka's order among equals.
func (p *Placement) candidateDirs() [][]int {
	all := make([][]int, len(p.Brokers))
	for i, b := range p.Brokers {
		var paths []string
		for _, d := range b.Dirs {
			paths = append(paths, d.Path)
		}
		empty, _ := placement.NewBroker(placement.Config{Version: p.Version, LogDirs: paths, Cordoned: b.Cordoned}) // it has replicas, so it is valid
		for _, path := range empty.Next() {
			all[i] = append(all[i], p.firstDir[i]+slices.Index(paths, path))
		}
	}
	return all
}
