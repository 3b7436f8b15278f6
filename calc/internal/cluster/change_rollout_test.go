package cluster

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/model/permit"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// provenRollout returns a rollout without moves. The files show brokers 1 and 2 in one rack, 3 in another, and one partition on 1 and 3.
func provenRollout() (*rollout, *usage.Topic) {
	d := &Description{realCluster: realCluster{
		today: &usage.Today{}, brokers: map[int32][]placement.DirSpec{}, racks: map[int32]string{},
		topics: map[string]*inventory.Topic{"orders": {Partitions: &inventory.Count{N: 1}, Replicas: map[int32][]int32{0: {1, 3}}}},
	}}
	dirs := func() []placement.DirSpec {
		return []placement.DirSpec{{Path: "/a", Size: units.GiB}, {Path: "/b", Size: units.GiB}}
	}
	for i, rack := range []string{"east", "east", "west"} {
		id := int32(i + 1)
		d.Brokers = append(d.Brokers, placement.BrokerSpec{ID: id, Rack: rack, Racked: true, Dirs: dirs()})
		d.realCluster.brokers[id], d.realCluster.racks[id] = dirs(), rack
	}
	own := &Topic{Name: "orders", Replication: 2, Present: []units.Bytes{1}}
	o := &rollout{Permits: newPermits(&runner{d: d, topics: []*Topic{own}, byName: map[string]int32{"orders": 0}}), dirCounts: map[int32]int{1: 2, 2: 2, 3: 2}}
	o.Rollout = Rollout{
		Proof: Proven, Brokers: d.Brokers, FewestReplicas: map[string]int{}, Raised: map[string]int{},
		Created: map[string][][]int32{}, Extended: map[string][][]int32{}, LeftOut: map[permit.Obstacle][]placement.Partition{},
	}
	return o, &usage.Topic{Name: "orders", Replication: 2, Assignment: [][]int32{{1, 3}}}
}

func TestGuardsABrokerWithReplicasIsNotCalledEmpty(t *testing.T) {
	for name, edit := range map[string]func(*Rollout){
		"none is removed":   func(o *Rollout) { o.Removed = nil },
		"other brokers":     func(o *Rollout) { o.Proof = BrokersDiffer },
		"a partition stays": func(o *Rollout) { o.Stranded = make([]placement.Partition, 1) },
		"an unlisted topic": func(o *Rollout) { o.Unlisted = []string{"orders"} },
		"a partial listing": func(o *Rollout) { o.Partial = true },
		"unknown racks":     func(o *Rollout) { o.LacksRacks = true },
		"another is down":   func(o *Rollout) { o.DrainsBesideDown = true },
	} {
		o := Rollout{Removed: []int32{3}, Proof: Proven}
		assert.True(t, o.Empties())
		edit(&o)
		assert.False(t, o.Empties(), name)
	}
}

func TestGuardsMovesAreOnlyForTheBrokersInTheFiles(t *testing.T) {
	relative := func(count int) func(*rollout) {
		return func(o *rollout) {
			o.Brokers[0].Dirs = []placement.DirSpec{{Path: "a"}, {Path: "b"}}[:count]
			o.realCluster.brokers[1] = o.Brokers[0].Dirs
		}
	}
	for name, c := range map[string]struct {
		edit func(*rollout)
		want Proof
	}{
		"no file names them":            {func(o *rollout) { o.realCluster.brokers = nil }, BrokersUnnamed},
		"another path":                  {func(o *rollout) { o.Brokers[0].Dirs[0].Path = "/c" }, BrokersDiffer},
		"a disk is offline":             {func(o *rollout) { o.Brokers[0].Dirs, o.realCluster.today.Closed = nil, []int32{1} }, Proven},
		"Kafka refuses a relative path": {relative(2), BrokersUnnamed},
		"a single path is never named":  {relative(1), Proven},
		"the plan forgets a broker":     {func(o *rollout) { o.dirCounts[3] = 0 }, BrokersDiffer},
		"it is down":                    {func(o *rollout) { o.dirCounts[3], o.Down = 0, []int32{3} }, Proven},
		"it is removed":                 {func(o *rollout) { o.dirCounts[3], o.Removed = 0, []int32{3} }, Proven},
		"any broker may be cordoned":    {func(o *rollout) { o.realCluster.unnamedCordon = true }, CordonUnnamed},
		"only a description names them": {func(o *rollout) { o.realCluster.today = nil }, Proven},
	} {
		o, _ := provenRollout()
		c.edit(o)
		assert.Equal(t, c.want, o.proveBrokers(), name)
	}
}

func TestGuardsMovesStartFromTheListedReplicas(t *testing.T) {
	listsAnother := func(o *rollout) {
		o.realCluster.topics = map[string]*inventory.Topic{"clicks": o.realCluster.topics["orders"]}
	}
	for name, c := range map[string]struct {
		edit                  func(*rollout, *usage.Topic)
		want                  Proof
		hasPlace, blocksDrain bool
	}{
		"as listed":                    {func(*rollout, *usage.Topic) {}, Proven, true, false},
		"on other brokers":             {func(_ *rollout, t *usage.Topic) { t.Assignment[0][1] = 2 }, CountsDiffer, true, false},
		"without the listed partition": {func(_ *rollout, t *usage.Topic) { t.Assignment = nil }, CountsDiffer, false, false},
		"another partition differs": {func(o *rollout, t *usage.Topic) {
			listed := o.realCluster.topics["orders"]
			listed.Partitions.N, listed.Replicas[1], t.Assignment = 2, []int32{2, 3}, [][]int32{{2, 3}, {2, 3}}
		}, CountsDiffer, true, false},
		"with fewer replicas":  {func(o *rollout, _ *usage.Topic) { o.run.d.reassignment.factors = map[string]int{"orders": 3} }, CountsDiffer, false, false},
		"with a table's count": {func(o *rollout, _ *usage.Topic) { o.realCluster.recounted = []string{"orders"} }, CountsDiffer, false, false},
		"without its size":     {func(o *rollout, _ *usage.Topic) { o.run.topics[0].Present = nil }, Proven, true, true},
		"without any size":     {func(o *rollout, _ *usage.Topic) { o.run.topics[0].Present, o.realCluster.today = nil, nil }, ReplicasUnlisted, true, false},
		"without its list":     {func(o *rollout, _ *usage.Topic) { listsAnother(o) }, Proven, true, true},
		"without any list":     {func(o *rollout, _ *usage.Topic) { o.realCluster.topics = nil }, ReplicasUnlisted, true, false},
		"without any place":    {func(o *rollout, t *usage.Topic) { listsAnother(o); t.Assignment = nil }, ReplicasUnlisted, false, true},
	} {
		for _, drains := range []bool{false, true} {
			o, topic := provenRollout()
			o.run.d.reassignment.RemovesBrokers = drains
			c.edit(o, topic)
			assert.Equal(t, c.hasPlace, o.proveReplicas(*topic), name)
			assert.Equal(t, c.want, o.Proof, name)
			assert.Equal(t, drains && c.blocksDrain, o.Unlisted != nil, name)
		}
	}
}

func TestGuardsALaterMoveKeepsTheStepsOfAnEarlierOne(t *testing.T) {
	o, _ := provenRollout()
	move := func(from, to []int32) {
		p := placement.Partition{Topic: "orders", Number: int32(len(o.Moves))}
		dirs := []string{"/a", "/a", "/a"}
		assert.True(t, o.addIfPermitted(o.moveOf(Move{p, from, dirs}, Move{p, to, dirs})))
	}
	move([]int32{3, 1}, []int32{3, 1})
	assert.Empty(t, o.Moves)
	o.dirCounts[2] = 1
	move([]int32{3, 1}, []int32{3, 2})
	assert.Equal(t, []string{"", ""}, o.Moves[0].Dirs, "one stays, and the other has no choice")
	assert.False(t, o.Reorders || o.RaisesFactor || o.mustCopy)
	move([]int32{1}, []int32{2, 3})
	move([]int32{3, 1}, []int32{3, 2})
	o.addNew(usage.Topic{Name: "new", Assignment: [][]int32{{1}}, Dirs: [][]string{{"/b"}}}, 0, 1)
	assert.True(t, o.Reorders && o.RaisesFactor && o.mustCopy)
	assert.Equal(t, map[string]int{"orders": 1}, o.FewestReplicas)
}

// A log directory that a move names cannot be cordoned, so the moves that may need that cordon are permitted first.
func TestGuardsAMoveToANearlyFullDiskIsPlannedLast(t *testing.T) {
	for used, want := range map[units.Bytes][]int32{500 * units.MiB: {0, 1}, 900 * units.MiB: {1, 0}} {
		o, today := provenRollout()
		o.ledger.Limit = goal.LimitAt(80)
		o.ledger.Dir(permit.Place{Broker: 2, Path: "/a"}).Used = used
		listed := o.realCluster.topics["orders"]
		listed.Partitions.N, listed.Replicas[1] = 2, []int32{1, 3}
		today.Assignment, today.Dirs = [][]int32{{1, 3}, {1, 3}}, [][]string{{"/a", "/a"}, {"/a", "/a"}}
		planned := usage.Topic{Name: "orders", Assignment: [][]int32{{2, 3}, {2, 3}}, Dirs: [][]string{{"/a", "/a"}, {"/b", "/a"}}}
		o.reassign([]int{0}, []usage.Topic{*today}, []usage.Topic{planned})
		assert.Equal(t, want, convert(o.Moves, func(m Move) int32 { return m.Number }), used)
	}
}

func TestGuardsNewPartitionsGetBrokersThatKafkaAccepts(t *testing.T) {
	o, today := provenRollout()
	o.create(&Topic{}, usage.Topic{Name: "placed-by-kafka"})
	o.extend(*today, *today)
	o.extend(usage.Topic{Name: "unplaced"}, *today)
	assert.Empty(t, o.Created)
	assert.Empty(t, o.Extended)

	o.extend(*today, usage.Topic{Name: "orders", Assignment: [][]int32{{1, 3, 2}, {2, 3, 1}}})
	assert.Equal(t, [][]int32{{1, 3}, {2, 3}}, o.Extended["orders"], "Kafka demands today's replication factor")
	assert.Len(t, o.Moves, 1)
	assert.True(t, o.RaisesFactor)
	assert.Equal(t, Proven, o.Proof)

	o.ledger.Brokers[1].State = permit.Down
	o.create(&Topic{}, usage.Topic{Name: "new", Replication: 1, Assignment: [][]int32{{2}}})
	assert.Equal(t, TooFewBrokers, o.Proof)
}

func TestGuardsReplicasInOneRackAreCounted(t *testing.T) {
	type racks struct {
		few, spread   int
		loses, closed bool
	}
	one, two := []int32{1, 2}, []int32{1, 3}
	for name, c := range map[string]struct {
		from, to []int32
		edit     func(*rollout)
		want     racks
	}{
		"a rack is gained":             {one, two, nil, racks{few: 1, spread: 1}},
		"both are kept":                {two, two, nil, racks{few: 1}},
		"a rack is lost":               {two, one, nil, racks{few: 2, loses: true}},
		"its last broker is gone":      {two, one, func(o *rollout) { o.Brokers = o.Brokers[:2] }, racks{few: 1, loses: true}},
		"a single replica":             {one[:1], one[:1], nil, racks{few: 1}},
		"one of its brokers is closed": {one, one, func(o *rollout) { o.Brokers = append(o.Brokers, placement.BrokerSpec{ID: 4, Rack: "west"}) }, racks{few: 2}},
		"the other rack is closed":     {one, one, func(o *rollout) { o.ledger.Brokers[2].State = permit.Impaired }, racks{few: 2, closed: true}},
		"its own rack is closed": {one, one, func(o *rollout) {
			o.ledger.Brokers[0].State, o.ledger.Brokers[1].State = permit.Impaired, permit.Impaired
		}, racks{few: 2}},
		"a drain loses a rack":       {two, one, func(o *rollout) { o.Balances = false }, racks{few: 1, loses: true}},
		"a drain promises no spread": {one, two, func(o *rollout) { o.Balances = false }, racks{}},
		"the racks are assumed":      {two, one, func(o *rollout) { o.realCluster.racks = nil }, racks{}},
		"the replicas are assumed":   {two, one, func(o *rollout) { o.realCluster.topics = nil }, racks{}},
		"it is being reassigned": {one, one, func(o *rollout) {
			o.realCluster.obstacles = map[placement.Partition]permit.Obstacle{{Topic: "orders"}: permit.Reassigning}
		}, racks{few: 1}},
	} {
		o, _ := provenRollout()
		if o.Balances = true; c.edit != nil {
			c.edit(o)
		}
		topics := func(first []int32) []usage.Topic { // the second partition stays in one rack
			return []usage.Topic{{Name: "orders", Assignment: [][]int32{first, one}}}
		}
		o.countRacks(topics(c.from), topics(c.to))
		assert.Equal(t, c.want, racks{len(o.FewRacks), o.Spread, o.LosesRacks, o.ClosedRack}, name)
	}
}

func TestGuardsOtherReceiversReplaceOnlyAWorsePlan(t *testing.T) {
	leftOut := map[permit.Obstacle][]placement.Partition{permit.Exposes: {{}}}
	for name, other := range map[string]Rollout{
		"better":        {Proof: Proven, Copies: 1},
		"unproven":      {Proof: TooFewBrokers, Copies: 1},
		"moves nothing": {Proof: Proven},
		"as incomplete": {Proof: Proven, Copies: 1, LeftOut: leftOut},
	} {
		first := &rollout{Proof: Proven, LeftOut: leftOut, exposing: []int32{2}}
		best := first.withOtherReceivers(func(func(*usage.Today)) *rollout { return &rollout{Rollout: other} })
		assert.Equal(t, name == "better", best != first, name)
	}
}

func TestGuardsOnlyShownValuesReplaceThoseOfAPlan(t *testing.T) {
	assert.Empty(t, LiveKeys(&Description{}))
	o, _ := provenRollout()
	assert.Subset(t, LiveKeys(o.run.d), []string{"brokers", "racks", "disk"})
	o.realCluster.racks, o.realCluster.brokers[2][1].Size = nil, 0
	assert.ElementsMatch(t, []string{"brokers", "log.dirs", "volumes"}, LiveKeys(o.run.d))
}

// An export refuses to empty a log directory, but must replace the replicas of one that has failed.
func TestGuardsOnlyAHealthyLogDirIsDroppedByAChange(t *testing.T) {
	for name, edit := range map[string]func(*rollout){
		"it is offline":               func(o *rollout) { o.realCluster.today.Closed = []int32{1} },
		"only a description names it": func(o *rollout) { o.realCluster.today = nil },
	} {
		o, _ := provenRollout()
		o.Brokers[0].Dirs = o.Brokers[0].Dirs[:1]
		assert.True(t, o.losesDir(&o.Brokers[0]))
		edit(o)
		assert.False(t, o.losesDir(&o.Brokers[0]), name)
	}
}

// A level cluster is offered no moves.
func TestGuardsOnlyAHealthyBalancedClusterIsLevel(t *testing.T) {
	for name, edit := range map[string]func(*runner){
		"Kafka places the replicas": func(run *runner) { run.d.balanced = false },
		"no file lists them":        func(run *runner) { run.d.realCluster.today = nil },
		"a broker is down":          func(run *runner) { run.d.realCluster.today.Down = []int32{3} },
		"a directory is emptied":    func(run *runner) { run.d.emptiedDirs = []string{"/b"} },
		"no directory is known":     func(run *runner) { run.unplanned[0].Dirs, run.topics[0].Dirs = nil, nil },
	} {
		o, today := provenRollout()
		today.Dirs = [][]string{{"/a", "/a"}}
		o.run.d.balanced, o.run.unplanned = true, []usage.Topic{*today}
		o.run.topics[0].Assignment, o.run.topics[0].Dirs = today.Assignment, today.Dirs
		r := &Result{layout: &layout{runner: o.run}}
		assert.True(t, IsLevel(r))
		edit(o.run)
		assert.False(t, IsLevel(r), name)
	}
}

func TestGuardsAForecastOfMovesUsesOnlyATopicsOwnReplicas(t *testing.T) {
	placed := []usage.Topic{{Name: "orders", Profiles: make([]int, 1), Assignment: [][]int32{{1}}}}
	assignment := func(name string, partitions int) [][]int32 {
		return placedAs(&usage.Workload{Topics: []usage.Topic{{Name: name, Profiles: make([]int, partitions)}}}, placed).Topics[0].Assignment
	}
	assert.Equal(t, placed[0].Assignment, assignment("orders", 1))
	assert.Nil(t, assignment("orders", 2))
	assert.Nil(t, assignment("new", 1))
}
