package balance

// relay relieves the fullest disks of copies that the emptiest disk may not have, because its broker has their partitions. Another
// disk takes such a copy, and passes on one of its own.
func (l *leveller) relay() {
	visited := make([]bool, len(l.disks))
	for range maxRounds * len(l.disks) {
		fullest := l.ranking[len(l.ranking)-1]
		goal := fullest.fill - fullest.fill/levelParts
		clear(visited)
		if goal <= l.average || !l.passOn(fullest, goal, visited) {
			return
		}
	}
}

// passOn brings a disk below a goal with a chain of moves that leaves every receiver below it. Otherwise it changes nothing.
func (l *leveller) passOn(from *disk, goal int64, visited []bool) bool {
	visited[from.index] = true
	for i := range len(from.movable) {
		it := from.movable[i]
		r := &l.replicas[it.replica]
		if r.home != nil || !r.copies || from.fillWith(-it.peak) >= goal {
			continue
		}
		for rank := range len(l.ranking) {
			to := l.ranking[rank]
			if visited[to.index] || !to.open || !l.allows(r, to) {
				continue
			}
			l.move(it, to)
			if to.fill < goal || l.passOn(to, goal, visited) {
				return true
			}
			l.move(it, from)
		}
	}
	return false
}
