package usage

import "slices"

// This file has the broker that returns with empty disks. It gets the same replicas again, all at once, and levels only their
// counts between its log directories. That also undoes any balancing within the broker.

// Returned reports whether the log directory is that of a broker which has returned with empty disks.
func (f Fullest) Returned() bool { return f.refilled != nil }

// ReturnedSeed returns the seed that repeats a placement on empty disks.
func ReturnedSeed(seed int64) int64 {
	return (max(ControllerSeed(seed), 1)-1)%MaxSeeds + 1 + int64(onEmptyDisks)*seedsPerArrival
}

// AfterReturn returns the fullest log directory of a broker that has returned with empty disks. It is empty if no broker has a
// choice of log directories.
func (e *Evaluation) AfterReturn() (Fullest, error) {
	if len(e.Placement.Dirs) == len(e.Placement.Brokers) || len(e.Placement.Brokers) == 1 {
		return Fullest{}, nil
	}
	return e.Fullest(LogDir, BrokerReturned)
}

// refilled returns a layout after every broker has returned with empty disks. The variants differ in the IDs of the topics.
func (p *Placement) refilled(l *layout, variant int) (*layout, error) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	for len(l.refills) <= variant {
		empty := *p
		empty.topics, empty.occupied = p.assignedAs(l), nil
		refill, err := empty.place(ReturnedSeed(l.seed + int64(len(l.refills))))
		if err != nil {
			return nil, err
		}
		refill.seed, refill.topUps = l.seed, p.refilledTopUps(l, refill)
		l.refills = append(l.refills, refill)
	}
	return l.refills[variant], nil
}

// assignedAs returns the topics on the brokers of a layout, without their log directories.
func (p *Placement) assignedAs(l *layout) []Topic {
	brokers, ids := make([][]int32, len(l.dirsOf)), make([]int32, 0, p.replicas)
	for partition, dirs := range l.dirsOf {
		for _, dir := range dirs {
			ids = append(ids, p.Brokers[p.Dirs[dir].Broker].ID)
		}
		brokers[partition] = ids[len(ids)-len(dirs):]
	}
	topics := slices.Clone(p.topics)
	for i := range topics {
		topics[i].Assignment = brokers[p.firstPartition[i]:p.firstPartition[i+1]]
		topics[i].Dirs = nil
	}
	return topics
}
