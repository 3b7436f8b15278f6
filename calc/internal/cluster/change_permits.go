package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/permit"
	"github.com/partsize/partsize/calc/internal/model/throttle"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// Permits gives package permit what the files show of a real cluster, for the moves of one export.
type Permits struct {
	run         *runner
	realCluster *realCluster
	ledger      *permit.Ledger
	sizes       map[replicaID]units.Bytes // nil if no move is checked
	freed       units.Bytes               // see [Rollout.Freed]
	waits       map[string]bool           // the topics whose configs change only after the moves
	writes      map[int]throttle.Writes   // by class
}

type replicaID struct {
	placement.Partition
	broker int32
}

// PermitsOf returns the permits for the suggested moves of a result.
func PermitsOf(r *Result) *Permits { return newPermits(r.layout.runner) }

func newPermits(run *runner, waiting ...string) *Permits {
	p := &Permits{run: run, realCluster: &run.d.realCluster, waits: map[string]bool{}, writes: map[int]throttle.Writes{}}
	p.sizes = make(map[replicaID]units.Bytes, len(p.realCluster.sizes))
	for _, topic := range waiting {
		p.waits[topic] = true
	}
	p.openLedger()
	return p
}

// openLedger enters the brokers, and what they hold today.
func (p *Permits) openLedger() {
	c := permit.Cluster{Limit: p.realCluster.limit, Version: p.realCluster.version, Repairs: true}
	for _, b := range p.run.d.withRemovedBrokers() {
		c.Brokers = append(c.Brokers, p.brokerOf(b))
	}
	p.ledger = permit.New(c)
	p.measure()
}

// addRoom tells the balanced placement how full the log directories are today, so that it plans what the export permits.
func (l *loader) addRoom() {
	today := l.Description.realCluster.today
	if today == nil {
		return
	}
	today.Crowded, today.Free = map[usage.DirID]bool{}, map[usage.DirID]units.Bytes{}
	p := &Permits{run: &runner{d: l.Description}, realCluster: &l.Description.realCluster}
	p.openLedger()
	for _, b := range p.ledger.Brokers {
		for _, d := range b.Dirs {
			if id := (usage.DirID{Broker: b.ID, Path: d.Path}); d.Size > 0 {
				today.Crowded[id], today.Free[id] = p.ledger.IsAboveLimit(permit.Place(id)), d.Room()
			}
		}
	}
}

func (p *Permits) isDown(b placement.BrokerSpec) bool { return b.Fenced || p.realCluster.isDown(b.ID) }

// brokerOf returns a broker without its replicas.
func (p *Permits) brokerOf(spec placement.BrokerSpec) permit.Broker {
	b := permit.Broker{ID: spec.ID, Rack: spec.Rack, State: permit.Running}
	if p.isDown(spec) {
		b.State = permit.Down
		return b
	} else if p.realCluster.today != nil && slices.Contains(p.realCluster.today.Closed, spec.ID) {
		b.State = permit.Impaired
	}
	for _, dir := range spec.Dirs {
		dir.Size = p.run.d.autoscaling.BoughtSize(dir.Size) // no move waits for autoscaling
		d := permit.Dir{
			Path: dir.Path, Size: dir.Size, Used: p.run.d.other.In(spec.ID, dir.Path, dir.Size),
			Cordoned: slices.Contains(spec.Cordoned, dir.Path), Unseen: p.realCluster.partial,
		}
		for _, actual := range slices.Concat(p.realCluster.brokers[spec.ID], p.run.d.dirsBeforeChange(spec.ID)) {
			if actual.Path == dir.Path {
				d.Size = permit.RealSize(d.Size, actual.Size)
			}
		}
		b.Dirs = append(b.Dirs, d)
	}
	return b
}

// dirsBeforeChange returns the log directories of a broker in the baseline of a comparison, or nil.
func (d *Description) dirsBeforeChange(id int32) []placement.DirSpec {
	if d.change == nil {
		return nil
	}
	for _, b := range d.change.baseline.d.Brokers {
		if b.ID == id {
			return b.Dirs
		}
	}
	return nil
}

// deletingTopics returns those whose records a comparison keeps for less time, or fewer of them.
func (p *Permits) deletingTopics() map[string]bool {
	d, deleting := p.run.d, map[string]bool{}
	if d.change == nil {
		return nil
	}
	for _, c := range d.change.baseline.continuations(d) {
		deleting[c.now.Name] = !c.isSame && !p.waits[c.now.Name] && keepsLonger(LogOf(d, c.now), LogOf(d.change.baseline.d, c.past.Topic))
	}
	return deleting
}

// measure adds the replicas that the log directories hold today, without the records that a comparison deletes first.
func (p *Permits) measure() {
	deleting := p.deletingTopics()
	for _, s := range p.realCluster.sizes {
		if s.Broker == nil {
			continue
		}
		partition := placement.Partition{Topic: s.Topic, Number: s.Partition}
		if kept := p.sizeOf(partition); deleting[s.Topic] && kept < s.Bytes && !s.Future && p.realCluster.assigns(partition, *s.Broker) {
			p.freed += s.Bytes - kept
			s.Bytes = kept
		}
		if p.sizes != nil {
			p.sizes[replicaID{partition, *s.Broker}] = s.Bytes
		}
		d := p.ledger.Dir(permit.Place{Broker: *s.Broker, Path: s.Dir})
		if d == nil {
			continue
		}
		d.Used += s.Bytes
		if p.realCluster.obstacleOf(partition) == permit.Reassigning || p.realCluster.lagging[partition] { // it is catching up
			d.Incoming += max(0, p.sizeOf(partition)-s.Bytes)
		}
	}
}

// sizeOf returns what the largest replica of a partition holds today.
func (p *Permits) sizeOf(partition placement.Partition) units.Bytes {
	i, known := p.run.byName[partition.Topic]
	if !known {
		return 0
	}
	if whole := p.run.topics[i].beforeDeletion; p.waits[partition.Topic] && int(partition.Number) < len(whole) {
		return whole[partition.Number]
	}
	return p.run.topics[i].presentAt(int(partition.Number))
}

// moveOf returns the move between two places of a partition.
func (p *Permits) moveOf(from, to Move) permit.Move {
	m := permit.Move{Partition: from.Partition}
	for i, id := range from.Brokers {
		m.From = append(m.From, permit.Replica{Broker: id, Path: from.Dirs[i], Bytes: p.sizes[replicaID{m.Partition, id}]})
	}
	for i, id := range to.Brokers {
		m.To = append(m.To, permit.Replica{Broker: id, Path: to.Dirs[i], Bytes: p.sizeOf(m.Partition)})
	}
	return m
}

func (p *Permits) check(m permit.Move) permit.Obstacle {
	if obstacle := p.realCluster.obstacleOf(m.Partition); obstacle != permit.None {
		return obstacle
	}
	return p.ledger.Check(m)
}

// Suggest adds one of [Result.Moves], or returns what forbids it. brokers are those of its partition. Whether the files list
// them is for the caller to check, because it also shows the moves of a simulated cluster.
func (p *Permits) Suggest(suggested placement.LevelMove, brokers []int32) permit.Obstacle {
	at := func(path string) Move {
		m := Move{suggested.Partition, brokers, make([]string, len(brokers))}
		if i := slices.Index(brokers, suggested.Broker); i >= 0 {
			m.Dirs[i] = path
		}
		return m
	}
	m := p.moveOf(at(suggested.From), at(suggested.To))
	obstacle := p.check(m)
	if obstacle == permit.Unlisted {
		obstacle = p.ledger.Check(m)
	}
	isAdded := p.ledger.Dir(permit.Place{Broker: suggested.Broker, Path: suggested.To}) == nil // by a step
	if obstacle == permit.None && !slices.Equal(p.ledger.Redirect(m).To, m.To) {
		obstacle = permit.Crowded
	}
	if obstacle != permit.None && !(obstacle == permit.Closed && isAdded) {
		return obstacle
	}
	p.ledger.Add(p.withTraffic(m))
	return permit.None
}

// Precautions returns those of the moves that were added.
func (p *Permits) Precautions() permit.Precautions { return p.ledger.Precautions() }

// Load returns the copies of the moves that were added.
func (p *Permits) Load() throttle.Load { return p.ledger.Load() }

// FullIn returns when a disk is full while those moves run. forecast is that time without them.
func (p *Permits) FullIn(forecast units.Millis) units.Millis {
	// A topic of unknown throughput can count at its size limit from the start, which says nothing about the time.
	if p.run.cluster.Disk() == 0 || forecast == 0 && p.run.unknownRates.Limited != nil {
		forecast = throttle.NoForecast
	}
	return p.ledger.FullIn(forecast)
}

// IsReassigning reports whether the files show a reassignment in progress.
func (p *Permits) IsReassigning() bool {
	for _, obstacle := range p.realCluster.obstacles {
		if obstacle == permit.Reassigning {
			return true
		}
	}
	return false
}
