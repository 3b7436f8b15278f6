package balance

import (
	"slices"
	"sort"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

const (
	// Two disks are level if they differ by less than one part in levelParts. Existing data moves only if they differ by more
	// than one in copyParts.
	levelParts = 200
	copyParts  = 20
	// A move must gain one part in gainParts of the average replica.
	gainParts = 20
	// A topic stays spread over the brokers, because its throughput may change, unless that costs one part in spreadParts of
	// the fullest disk. With a [Copy], or above the usage limit, it may cost only one in copyParts.
	spreadParts = 5
	// maxRounds limits how often each disk is tried again after the others have changed.
	maxRounds = 6
)

// leveller moves replicas from fuller disks to emptier ones.
type leveller struct {
	*planner
	ranking   ranking
	average   int64 // the fill of every disk if all were level
	leastGain units.Bytes
	gathers   bool     // a broker may have any number of a topic's replicas
	refused   [][]bool // by source and target, in this round; nil until a source is refused
}

func (p *planner) level() {
	l := leveller{planner: p, refused: make([][]bool, len(p.disks))}
	var replicas, all units.Bytes
	for i := range p.replicas {
		r := &p.replicas[i]
		replicas += r.Peak
		k := r.disk.broker.rack
		r.roams = r.roams || k.weight == 0 || (r.peersIn(k)+1)*p.openRacks != len(r.replicas)
	}
	l.leastGain = replicas / units.Bytes(max(len(p.replicas), 1)) / gainParts
	for i := range p.replicas {
		if r := &p.replicas[i]; (!r.stays || r.home == nil) && r.Peak > l.leastGain && (!p.repairs || r.disk != r.home) {
			r.disk.movable = append(r.disk.movable, item{r.Peak, int32(i)})
		}
	}
	for i := range p.disks {
		d := &p.disks[i]
		slices.SortFunc(d.movable, compareItems)
		for _, it := range d.movable {
			if p.replicas[it.replica].roams {
				d.roaming = append(d.roaming, it)
			}
		}
		l.ranking = append(l.ranking, d)
		if d.open {
			all += d.load
		}
	}
	l.ranking.sort()
	l.average = intmath.MulDiv(int64(all), fullWeight, max(p.weight, 1))
	l.run()
	l.relay()
	l.gather()
}

// gather levels the disks without regard to each topic's spread, and takes that back unless it gains much.
func (l *leveller) gather() {
	fullest := func() int64 { return l.ranking[len(l.ranking)-1].fill }
	goal := fullest() - fullest()/spreadParts
	hasCopy := slices.ContainsFunc(l.replicas, func(r replica) bool { return r.copies })
	if d := l.ranking[len(l.ranking)-1]; hasCopy || d.usable > 0 && d.load > d.usable {
		goal = fullest() - fullest()/copyParts
	}
	if l.average >= goal {
		return
	}
	spread := slices.Clone(l.replicas)
	l.gathers = true
	l.run()
	if fullest() > goal {
		for i, r := range spread {
			l.replicas[i].moveTo(r.disk)
		}
	}
}

func (l *leveller) run() {
	for range maxRounds {
		if !l.round() {
			return
		}
	}
}

// round relieves the fullest disk that can be relieved, until there is none. It reports whether anything has moved.
func (l *leveller) round() (moved bool) {
	clear(l.refused)
	// A move leaves both disks emptier than its source was, so the disks above the source keep their ranks.
	for rank := len(l.ranking) - 1; rank > 0; {
		if l.relieve(l.ranking[rank]) {
			moved = true
		} else {
			rank--
		}
	}
	return moved
}

// relieve moves one replica of a disk to the emptiest disk that can have one.
func (l *leveller) relieve(from *disk) bool {
	if len(from.movable) == 0 {
		return false
	}
	below := from.fill - max(from.fill/levelParts, int64(from.movable[0].peak))
	refused := &l.refused[from.index]
	for _, to := range l.ranking {
		if to.fill >= below {
			break
		}
		if !to.open || *refused != nil && (*refused)[to.index] {
			continue
		}
		if it, found := l.choose(from, to); found {
			l.move(it, to)
			return true
		}
		if *refused == nil {
			*refused = make([]bool, len(l.disks))
		}
		(*refused)[to.index] = true
	}
	return false
}

// choose returns the replica that is nearest to the ideal size, among those that help and may move.
func (l *leveller) choose(from, to *disk) (it item, found bool) {
	helping := from.movable
	if from.broker.rack != to.broker.rack {
		helping = from.roaming
	}
	copies := to.fill < from.fill-from.fill/copyParts && from.received == 0 && to.gave == 0
	if !copies && from.received+from.created == 0 {
		return it, false
	}
	limit := from.fillWith(-l.leastGain)
	helping = helping[:sort.Search(len(helping), func(i int) bool { return to.fillWith(helping[i].peak) >= limit })]
	ideal := l.idealSize(from, to)
	larger := helping.position(item{peak: ideal})
	for smaller := larger - 1; smaller >= 0 || larger < len(helping); {
		if smaller < 0 || larger < len(helping) && helping[larger].peak-ideal < ideal-helping[smaller].peak {
			it = helping[larger]
			larger++
		} else {
			it = helping[smaller]
			smaller--
		}
		if r := &l.replicas[it.replica]; (copies || r.home != from) && l.allows(r, to) {
			return it, true
		}
	}
	return it, false
}

// idealSize returns the bytes that bring one of two disks to the average, or else make them level.
func (l *leveller) idealSize(from, to *disk) units.Bytes {
	bytesOf := func(fill int64, d *disk) units.Bytes { return units.Bytes(intmath.MulDiv(fill, d.weight, fullWeight)) }
	if to.fill < l.average && l.average < from.fill {
		return min(bytesOf(from.fill-l.average, from), bytesOf(l.average-to.fill, to))
	}
	return bytesOf(intmath.MulDiv(from.fill-to.fill, to.weight, from.weight+to.weight), from)
}

// allows reports whether a replica may move to an open disk.
func (l *leveller) allows(r *replica, to *disk) bool {
	from := r.disk
	wasForced := from.room < 0 && (r.home == nil || r.isLost())
	switch {
	case r.isCopiedTo(to) && to.gave > 0, r.Early > to.room && !wasForced, r.avoids(to):
		return false
	case from.broker == to.broker:
		return true
	case l.within && r.home != nil, r.peersIn(to.broker.rack) > r.peersIn(from.broker.rack), r.isOn(to.broker):
		return false
	}
	share := l.share(r.topic, to.broker)
	return l.gathers || r.topic.countOn(to.broker) <= share+share/10
}

func (l *leveller) move(it item, to *disk) {
	r := &l.replicas[it.replica]
	from := r.disk
	from.movable.pass(it, &to.movable)
	if r.roams {
		from.roaming.pass(it, &to.roaming)
	}
	l.ranking.remove(from)
	l.ranking.remove(to)
	r.moveTo(to)
	l.ranking.add(from)
	l.ranking.add(to)
}
