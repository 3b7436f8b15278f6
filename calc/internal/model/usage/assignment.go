package usage

import "slices"

// WorstAssignment returns the broker IDs and log directories of each partition, in the placement with the fullest log
// directory.
func (e *Evaluation) WorstAssignment() (brokers [][]int32, dirs [][]string, err error) {
	fullest, err := e.Fullest(LogDir, NoFailure)
	if err != nil {
		return nil, nil, err
	}
	l, err := e.layout(e.Placement.numberOf(fullest.Seed))
	if err != nil {
		return nil, nil, err
	}
	brokers, dirs = e.Placement.assignment(l)
	return brokers, dirs, nil
}

// assignment returns the broker IDs and log directories of each partition in a layout.
func (p *Placement) assignment(l *layout) (brokers [][]int32, dirs [][]string) {
	brokers, dirs = make([][]int32, p.partitions), make([][]string, p.partitions)
	for partition, indexes := range l.dirsOf[:p.partitions] {
		for _, i := range indexes {
			brokers[partition] = append(brokers[partition], p.Brokers[p.Dirs[i].Broker].ID)
			dirs[partition] = append(dirs[partition], p.Dirs[i].Path)
		}
	}
	return brokers, dirs
}

// PlacementsDiffer reports whether the fullest log directory depends on the random placement.
func (e *Evaluation) PlacementsDiffer() bool {
	layouts, _ := e.chosenLayouts() // after an error, there are none
	return slices.ContainsFunc(layouts, func(l *layout) bool { return e.score(l, NoFailure, 0) != e.score(layouts[0], NoFailure, 0) })
}
