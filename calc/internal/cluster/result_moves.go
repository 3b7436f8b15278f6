package cluster

import (
	"cmp"
	"slices"
	"sort"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

const (
	maxMoves = 10_000
	// balancedWithin is the difference in utilization, in percent of the higher one, at which two
	// log directories count as balanced.
	balancedWithin = 2
	// minorGain is the percentage of its source that a move must free to matter, unless the source is full.
	minorGain = 5
	// fullScale is a utilization of 100 %.
	fullScale = 1 << 30
)

// balancedDir is a log directory while moves are being chosen.
type balancedDir struct {
	*Dir
	capacity units.Bytes   // Size, or a stand-in where sizes are unknown
	usage    []units.Bytes // maximum per interval, from the start of the moves
	peak     units.Bytes
	movable  []ref // by ascending peak size
}

func (d *balancedDir) utilization(b units.Bytes) int64 {
	return intmath.MulDiv(int64(b), fullScale, int64(d.capacity))
}

// rankedMove is a move and the peak utilization of its source before the move.
type rankedMove struct {
	placement.LevelMove
	relieves int64
	minor    int // 1 if this move, or an earlier one on its broker, gains little; otherwise 0
}

// periodOfMoves returns the placement after the last change. If the changes only add empty log directories, and come too late
// for one that fills up, it returns the first.
func (r *Result) periodOfMoves() *period {
	first, last := &r.layout.snapshot[0], &r.layout.snapshot[len(r.layout.snapshot)-1]
	if !slices.ContainsFunc(r.Dirs, func(d Dir) bool { return d.Crosses[len(Levels)-1] < last.from }) {
		return last
	}
	for i := range r.Dirs {
		if r.Dirs[i].Offline || !slices.Equal(first.of(i), last.of(i)) {
			return last
		}
	}
	return first
}

// suggestMoves finds moves between the log directories of each broker, for the placement of
// [Result.periodOfMoves]. Each move is checked against the simulated usage of both directories: it lowers the
// higher of their peak utilizations and does not fill the target. Moves from the fullest directories
// come first and minor moves last, so any prefix of the list is worth applying.
func (r *Result) suggestMoves() {
	last := r.periodOfMoves()
	r.MovesAt = last.from
	if r.layout.runner.d.balanced && !MovesReplicas(r.layout.runner.d) {
		return // the planner has chosen the log directories
	}
	if DiskUsageOf(r.layout.runner.d) != nil {
		return // nobody knows which replicas there are
	}
	byBroker := map[int32][]int{}
	standIn := units.Bytes(1)
	for i := range r.Dirs {
		if d := &r.Dirs[i]; !d.Offline && d.There(last.from) {
			byBroker[d.Broker] = append(byBroker[d.Broker], i)
			_, peak := d.Peak()
			standIn = max(standIn, d.Size, peak)
		}
	}
	var all []rankedMove
	b := balancer{layout: r.layout, first: int(last.from / r.Span)}
	b.peaks = make([]units.Bytes, len(b.runner.classes))
	for i := range b.runner.classes {
		b.peaks[i] = slices.Max(b.runner.classes[i].high.From(b.first))
	}
	for _, broker := range r.Brokers {
		indexes := byBroker[broker.ID]
		if len(indexes) < 2 {
			continue
		}
		sized := !slices.ContainsFunc(indexes, func(i int) bool { return r.Dirs[i].Size == 0 })
		dirs := make([]*balancedDir, len(indexes))
		for k, i := range indexes {
			if dirs[k] = b.newDir(&r.Dirs[i], last.of(i)); !sized {
				dirs[k].capacity = standIn
			}
		}
		all = append(all, b.balance(dirs, r.layout.runner.d.cordoned(broker.ID))...)
	}
	stable.Sort(all, func(x, y rankedMove) int {
		return cmp.Or(cmp.Compare(x.minor, y.minor), cmp.Compare(y.relieves, x.relieves))
	})
	r.Moves = nil
	for _, m := range all[:min(len(all), maxMoves)] {
		r.Moves = append(r.Moves, m.LevelMove)
	}
}

// balancer chooses moves that start in interval first.
type balancer struct {
	*layout
	first int
	peaks []units.Bytes // of each class, from first on
}

func (b *balancer) newDir(dir *Dir, refs []ref) *balancedDir {
	sum := newCourse(len(dir.High) - b.first)
	b.sumReplicas(sum, refs, b.first, &dir.Directory)
	d := &balancedDir{Dir: dir, capacity: dir.Size, usage: sum.High, peak: slices.Max(sum.High)}
	for _, ref := range refs {
		if ref.class != internalClass && !ref.copying && !ref.leaving && b.peaks[ref.class] > 0 && b.partition(ref).Movable() {
			d.movable = append(d.movable, ref)
		}
	}
	stable.Sort(d.movable, func(x, y ref) int { return cmp.Compare(b.peaks[x.class], b.peaks[y.class]) })
	return d
}

func (b *balancer) partition(r ref) placement.Partition {
	return placement.Partition{Topic: b.topics[r.topic].Name, Number: r.number}
}

// balance moves replicas from a broker's fullest log directory to its emptiest until that no
// longer helps. A replica moves at most once, and never to a cordoned log directory.
func (b *balancer) balance(dirs []*balancedDir, cordoned []string) (moves []rankedMove) {
	targets := slices.DeleteFunc(slices.Clone(dirs), func(d *balancedDir) bool { return slices.Contains(cordoned, d.Path) })
	byUtilization := func(x, y *balancedDir) int { return cmp.Compare(x.utilization(x.peak), y.utilization(y.peak)) }
	minor := 0
	for len(moves) < maxMoves && len(targets) > 0 {
		from, to := slices.MaxFunc(dirs, byUtilization), slices.MinFunc(targets, byUtilization)
		before := from.utilization(from.peak)
		if before-to.utilization(to.peak) <= before/100*balancedWithin {
			break
		}
		i, ok := b.bestMove(from, to)
		if !ok {
			break
		}
		moved := from.movable[i]
		from.movable = slices.Delete(from.movable, i, i+1)
		course := b.runner.classes[moved.class].high.From(b.first).Expanded(len(from.usage))
		usage.Add(from.usage, course, -1)
		usage.Add(to.usage, course, 1)
		from.peak, to.peak = slices.Max(from.usage), slices.Max(to.usage)
		if before < fullScale && before-from.utilization(from.peak) < fullScale/100*minorGain {
			minor = 1
		}
		moves = append(moves, rankedMove{placement.LevelMove{
			Partition: b.partition(moved), Broker: from.Broker, From: from.Path, To: to.Path, Bytes: b.peaks[moved.class], FromPeak: from.peak,
		}, before, minor})
	}
	return moves
}

// bestMove returns the index in from.movable of the replica whose move helps most.
func (b *balancer) bestMove(from, to *balancedDir) (best int, ok bool) {
	// The candidates are the two replicas closest to the size that would equalize both directories,
	// and the smallest one in case those fill the target.
	tooLarge := sort.Search(len(from.movable), func(i int) bool {
		size := b.peaks[from.movable[i].class]
		return to.utilization(to.peak+size) > from.utilization(max(0, from.peak-size))
	})
	lowest := from.utilization(from.peak)
	for _, i := range [...]int{0, tooLarge - 1, tooLarge} {
		if i < 0 || i >= len(from.movable) {
			continue
		}
		var fromPeak, toPeak units.Bytes
		for s, size := range b.runner.classes[from.movable[i].class].high.From(b.first).Expanded(len(from.usage)) {
			fromPeak, toPeak = max(fromPeak, from.usage[s]-size), max(toPeak, to.usage[s]+size)
		}
		after := max(from.utilization(fromPeak), to.utilization(toPeak))
		if after < lowest && (to.Size == 0 || toPeak < to.Size) {
			best, lowest, ok = i, after, true
		}
	}
	return best, ok
}
