package usage

import "github.com/partsize/partsize/calc/units"

// This file adds up every log directory of a placement, for a caller that summarizes many seeds.

// DrawnDir is a log directory in one of Kafka's placements.
type DrawnDir struct {
	Dir
	Series []units.Bytes // the maximum in each interval
	Rate   units.ByteRate
}

// Drawer returns a function for the log directories in Kafka's placement with a seed. rates has the throughput of each profile.
func (e *Evaluation) Drawer(rates []units.ByteRate) func(seed int64) ([]DrawnDir, error) {
	sketchOf, sumOf := e.Placement.sketcherBySeed(), e.sumsInTurn()
	partitionsOf := make([][]int32, len(e.Placement.Dirs))
	return func(seed int64) ([]DrawnDir, error) {
		s, err := sketchOf(seed)
		if err != nil {
			return nil, err
		}
		topUps := e.Placement.topUps(s)
		e.Placement.listPartitions(partitionsOf, s)
		dirs := make([]DrawnDir, len(e.Placement.Dirs))
		for i, partitions := range partitionsOf {
			dirs[i] = DrawnDir{Dir: e.Placement.Dirs[i], Series: Raise(e.toppedUp(sumOf(partitions), topUps.In(i)), e.Placement.Dirs[i].Other)}
			for _, p := range partitions {
				dirs[i].Rate += rates[e.profileOf[p]]
			}
		}
		return dirs, nil
	}
}

// sketcherBySeed is [Placement.sketcher] for any seed.
func (p *Placement) sketcherBySeed() func(seed int64) (sketch, error) {
	byNumber := p.sketcher()
	return func(seed int64) (sketch, error) {
		if i := p.numberOf(seed); SeedOf(p.Cluster, i, p.mixes) == seed {
			return byNumber(i)
		}
		l, err := p.rememberedLayout(seed)
		if err != nil {
			return nil, err
		}
		return p.sketchOf(l), nil
	}
}

// listPartitions sets the partitions of each log directory to those of a sketch, in ascending order.
func (p *Placement) listPartitions(byDir [][]int32, s sketch) {
	for dir := range byDir {
		byDir[dir] = byDir[dir][:0]
	}
	for i := range len(p.topics) - p.internal {
		for n := range p.topics[i].Profiles {
			replicas := p.topics[i].Replicas(n)
			for _, dir := range s[:replicas] {
				byDir[dir] = append(byDir[dir], int32(p.firstPartition[i]+n))
			}
			s = s[replicas:]
		}
	}
}
