package permit

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/units"
)

// Each row here starts from a move that is permitted, and changes one condition. It must fail without that condition.

const gb = units.Bytes(1e9)

// guarded is a move of 100 GB from broker 1 to /b on broker 4, in the same rack. Each disk has 1 TB, and is half full.
type guarded struct {
	Cluster
	Move
	earlier []Move
}

func on(broker int32, path string) Replica { return Replica{Place{broker, path}, 100 * gb} }

func newGuarded() *guarded {
	g := &guarded{Limit: goal.LimitAt(80), Version: units.V4_3}
	for i, rack := range []string{"x", "y", "z", "x", "y"} {
		dirs := []Dir{{Path: "/a", Size: 1000 * gb, Used: 500 * gb}, {Path: "/b", Size: 1000 * gb, Used: 500 * gb}}
		g.Brokers = append(g.Brokers, Broker{ID: int32(i + 1), Rack: rack, State: Running, Dirs: dirs})
	}
	g.Move = Move{
		Topic: "orders",
		From:  []Replica{on(1, "/a"), on(2, "/a"), on(3, "/a")}, To: []Replica{on(4, "/b"), on(2, "/a"), on(3, "/a")},
	}
	return g
}

func (g *guarded) broker(id int32) *Broker { return &g.Brokers[id-1] }
func (g *guarded) target() *Dir            { return &g.broker(4).Dirs[1] }
func (g *guarded) neighbour() *Dir         { return &g.broker(4).Dirs[0] }

func (g *guarded) ledger() *Ledger {
	l := New(g.Cluster)
	for _, m := range g.earlier {
		l.Add(m)
	}
	return l
}

type change func(*guarded)

func all(changes ...change) change {
	return func(g *guarded) {
		for _, c := range changes {
			c(g)
		}
	}
}

func state(id int32, s State) change { return func(g *guarded) { g.broker(id).State = s } }

func earlier(from, to Replica) change {
	return func(g *guarded) { g.earlier = append(g.earlier, Move{From: []Replica{from}, To: []Replica{to}}) }
}

// onVolumes puts the neighbour and the target on some volumes, and copies 100 GB into the neighbour. Each had room for 180 GB.
func onVolumes(neighbour, target int) change {
	return all(earlier(on(1, "/a"), on(4, "/a")), func(g *guarded) {
		g.neighbour().Volume, g.target().Volume = neighbour, target
		g.neighbour().Used, g.target().Used = 800*gb, 800*gb
	})
}

func nothing(*guarded)          {}
func withinBroker(g *guarded)   { g.To[0] = on(1, "/b") }
func toOtherRack(g *guarded)    { g.To[0] = on(5, "/b") }
func repairs(g *guarded)        { g.Repairs = true }
func longName(g *guarded)       { g.Topic = strings.Repeat("x", 249); g.Number = 1_000_000 }
func tightNeighbour(g *guarded) { g.neighbour().Used = 950 * gb }
func withoutCordons(g *guarded) { g.Version = units.V4_1 }
func namedNeighbour(g *guarded) {
	earlier(Replica{Place: Place{1, "/a"}}, Replica{Place: Place{4, "/a"}})(g)
}
func neighbourAtLimit(g *guarded) { g.neighbour().Used, g.To[0].Bytes = 800*gb, 300*gb }

func TestFactsThatForbidEveryMove(t *testing.T) {
	for facts, want := range map[Facts]Obstacle{
		{Settled: true, Listed: true, Served: true}: None,
		{Listed: true, Served: true}:                Reassigning,
		{Settled: true, Served: true}:               Unlisted,
		{Settled: true, Listed: true}:               Offline,
	} {
		assert.Equal(t, want, facts.Obstacle(), "%+v", facts)
	}
}

func TestWhatPermitsAMove(t *testing.T) {
	for name, c := range map[string]struct {
		change
		want Obstacle
	}{
		"to another broker": {nothing, None},
		"within a broker":   {withinBroker, None},

		"a broker that stays is down":           {state(2, Down), NoBroker},
		"the source is down":                    {state(1, Down), None},
		"a replica less":                        {func(g *guarded) { g.To = g.To[:2] }, NoBroker},
		"a replica more, in a rack that has it": {func(g *guarded) { g.To = append(g.To, on(5, "/a")) }, None},
		"a replica more, in fewer racks":        {func(g *guarded) { g.To = []Replica{on(1, "/a"), on(2, "/a"), on(4, "/a"), on(5, "/a")} }, LosesRack},
		"a broker twice":                        {func(g *guarded) { g.To[0] = on(2, "/b") }, NoBroker},

		"into a rack that has it":     {toOtherRack, LosesRack},
		"a lost replica, uncounted":   {all(toOtherRack, state(1, Down)), LosesRack},
		"a lost replica, counted":     {all(toOtherRack, state(1, Down), repairs), None},
		"not lost, during a repair":   {all(toOtherRack, repairs), LosesRack},
		"brokers without a rack":      {all(toOtherRack, func(g *guarded) { g.broker(2).Rack, g.broker(5).Rack = "", "" }), None},
		"it shared a rack before too": {all(toOtherRack, func(g *guarded) { g.broker(3).Rack = "x" }), None},

		"an unknown broker":              {func(g *guarded) { g.To[0].Broker = 9 }, Closed},
		"an unknown log directory":       {func(g *guarded) { g.To[0].Path = "/c" }, Closed},
		"cordoned":                       {func(g *guarded) { g.target().Cordoned = true }, Closed},
		"the receiver is silent":         {state(4, Silent), Closed},
		"the receiver is impaired":       {state(4, Impaired), Closed},
		"within an impaired broker":      {all(withinBroker, state(1, Impaired)), None},
		"within a silent broker":         {all(withinBroker, state(1, Silent)), Closed},
		"a long name within a broker":    {all(withinBroker, longName), LongName},
		"a long name to another broker":  {longName, None},
		"only some of its data is known": {func(g *guarded) { g.target().Unseen = true }, Unseen},

		"just enough room":         {func(g *guarded) { g.target().Used = 880 * gb }, None},
		"no room for new records":  {func(g *guarded) { g.target().Used = 881 * gb }, NoRoom},
		"an unknown size":          {func(g *guarded) { g.target().Size = 0 }, None},
		"a replica is catching up": {func(g *guarded) { g.target().Incoming = 400 * gb }, NoRoom},
		"an earlier move took it":  {all(func(g *guarded) { g.target().Used = 800 * gb }, earlier(on(1, "/a"), on(4, "/b"))), NoRoom},
		"another move frees it":    {all(func(g *guarded) { g.target().Used = 900 * gb }, earlier(on(4, "/b"), on(1, "/b"))), NoRoom},

		"a copy beside it fills their volume": {onVolumes(1, 1), NoRoom},
		"that copy is on another volume":      {onVolumes(1, 2), None},
		"no volume is known to be shared":     {onVolumes(0, 0), None},
		"a copy counts once on its volume": {
			all(func(g *guarded) { g.target().Volume, g.target().Used = 1, 750*gb }, earlier(on(1, "/a"), on(4, "/b"))), None,
		},

		"a replica stays in an unknown log directory": {func(g *guarded) { g.To[1].Path = "" }, None},
		"a replica may be in the full one already":    {func(g *guarded) { g.From[1].Path, g.broker(2).Dirs[0].Used = "", 990*gb }, None},
		"a replica stays on a broker without files":   {func(g *guarded) { g.From[1].Broker, g.To[1].Broker = 9, 9 }, None},

		"a cordon, with a broker down":   {all(tightNeighbour, state(5, Down)), None},
		"a throttle":                     {all(tightNeighbour, withoutCordons), None},
		"a throttle, with a broker down": {all(tightNeighbour, withoutCordons, state(5, Down)), Exposes},
		"a throttle, with a silent one":  {all(tightNeighbour, withoutCordons, state(5, Silent)), Exposes},
		"a throttle, for a full disk":    {all(withoutCordons, func(g *guarded) { g.neighbour().Used = 1000*gb - 9e6 }), Exposes},
	} {
		g := newGuarded()
		c.change(g)
		l := g.ledger()
		assert.Equal(t, c.want, l.Check(g.Move), name)
		assert.Equal(t, c.want, l.Check(g.Move), "%s: a check adds nothing", name)
	}
}

func TestWhatProtectsAnotherLogDirectory(t *testing.T) {
	cordon := []Cordon{{Broker: 4, During: []string{"/a"}}}
	for name, c := range map[string]struct {
		change
		cordons  []Cordon
		throttle units.Bytes
	}{
		"it is half full":          {nothing, nil, 0},
		"it is nearly full":        {tightNeighbour, cordon, 0},
		"it is at the limit":       {neighbourAtLimit, nil, 0},
		"the limit is lower":       {all(neighbourAtLimit, func(g *guarded) { g.Limit = goal.LimitAt(70) }), cordon, 0},
		"it has room":              {func(g *guarded) { g.neighbour().Used = 880 * gb }, nil, 0},
		"the copy would fill it":   {func(g *guarded) { g.neighbour().Used = 900 * gb }, cordon, 0},
		"a replica takes that":     {func(g *guarded) { g.neighbour().Used, g.neighbour().Incoming = 880*gb, gb }, cordon, 0},
		"it has room for one":      {all(func(g *guarded) { g.neighbour().Used = 850 * gb }, earlier(on(1, "/a"), on(4, "/b"))), cordon, 0},
		"its size is unknown":      {func(g *guarded) { g.neighbour().Size = 0 }, nil, 0},
		"it is cordoned":           {all(tightNeighbour, func(g *guarded) { g.neighbour().Cordoned = true }), nil, 0},
		"it is the target":         {func(g *guarded) { g.target().Used = 850 * gb }, nil, 0},
		"a move within a broker":   {all(withinBroker, func(g *guarded) { g.broker(1).Dirs[0].Used = 990 * gb }), nil, 0},
		"an older Kafka":           {all(tightNeighbour, withoutCordons), nil, 50e6},
		"an unknown version":       {all(tightNeighbour, func(g *guarded) { g.Version = 0 }), nil, 50e6},
		"the file names it":        {all(tightNeighbour, namedNeighbour), nil, 50e6},
		"a path that breaks lists": {all(tightNeighbour, func(g *guarded) { g.neighbour().Path = "/a[1]" }), nil, 50e6},
		"a path with a line break": {all(tightNeighbour, func(g *guarded) { g.neighbour().Path = "/a\n" }), nil, 50e6},
		"very little room":         {all(withoutCordons, func(g *guarded) { g.neighbour().Used = 1000*gb - 25e6 }), nil, 2e6},
		"the tighter of two sets the throttle": {
			all(withoutCordons, func(g *guarded) {
				g.neighbour().Used = 1000*gb - 25e6
				g.broker(4).Dirs = append(g.broker(4).Dirs, Dir{Path: "/c", Size: 1000 * gb, Used: 950 * gb})
			}), nil, 2e6,
		},
		"an earlier cordon": {
			all(tightNeighbour, func(g *guarded) { g.broker(4).Dirs = append(g.broker(4).Dirs, Dir{Path: "/c", Cordoned: true}) }),
			[]Cordon{{4, []string{"/c"}, []string{"/c", "/a"}}}, 0,
		},
	} {
		g := newGuarded()
		c.change(g)
		l := g.ledger()
		require.Equal(t, None, l.Check(g.Move), name)
		l.Add(g.Move)
		assert.Equal(t, c.cordons, l.Precautions().Cordons, name)
		assert.Equal(t, c.throttle, l.Precautions().Throttle, name)
	}
}

// Copies between brokers and within one have separate throttles. A new replica starts in any open log directory of its broker.
func TestNoCopyLacksItsPrecaution(t *testing.T) {
	ordinary := Precautions{Between: true, Detours: true, Awaits: true}
	both := Precautions{Between: true, Within: true, Detours: true, Awaits: true}
	empty := func(g *guarded) { g.To[0].Bytes = 0 }
	retires := func(id int32) change {
		return func(g *guarded) { g.broker(id).Dirs[0].Cordoned, g.broker(id).Dirs[1].Cordoned = true, true }
	}
	for name, c := range map[string]struct {
		change
		want Precautions
	}{
		"to another broker":                  {nothing, ordinary},
		"within a broker":                    {withinBroker, Precautions{Within: true}},
		"within one, and then to another":    {earlier(on(2, "/a"), on(2, "/b")), both},
		"to another, and then within one":    {all(earlier(on(2, "/a"), on(5, "/b")), withinBroker), both},
		"an empty replica":                   {empty, Precautions{Awaits: true}},
		"an empty replica within a broker":   {all(withinBroker, empty), Precautions{}},
		"a new partition":                    {func(g *guarded) { g.From, g.To = nil, []Replica{{Place: Place{4, "/b"}}} }, Precautions{}},
		"to a broker with one log directory": {func(g *guarded) { g.broker(4).Dirs = g.broker(4).Dirs[1:] }, Precautions{Between: true}},
		"to a broker without files":          {func(g *guarded) { g.To[0].Broker = 9 }, Precautions{Between: true}},
		"to the only open log directory":     {func(g *guarded) { g.neighbour().Cordoned = true }, Precautions{Between: true, Awaits: true}},

		"a replica stays on a retiring broker":  {all(withinBroker, retires(2)), Precautions{Within: true, Retiring: []int32{2}}},
		"a replica leaves a retiring broker":    {retires(1), ordinary},
		"no log directory of a broker is known": {func(g *guarded) { g.broker(2).Dirs = nil }, ordinary},
	} {
		g := newGuarded()
		c.change(g)
		l := g.ledger()
		assert.Empty(t, l.Exposing(g.Move), name)
		l.Add(g.Move)
		assert.Equal(t, c.want, l.Precautions(), name)
	}
}

func TestNoReplicaIsPlannedForABrokerThatRefusesIt(t *testing.T) {
	g := newGuarded()
	g.broker(1).State = Impaired
	g.broker(2).Dirs[0].Cordoned, g.broker(2).Dirs[1].Cordoned, g.broker(3).Dirs[0].Cordoned = true, true, true
	for id, want := range map[int32]bool{1: false, 2: false, 3: true, 9: false} {
		assert.Equal(t, want, g.ledger().Receives(id), id)
	}
}

func TestACopyAvoidsALogDirectoryAboveTheLimit(t *testing.T) {
	crowded := func(g *guarded) { g.target().Used = 801 * gb }
	third := func(used units.Bytes) change {
		return func(g *guarded) {
			g.broker(4).Dirs = append(g.broker(4).Dirs, Dir{Path: "/c", Size: 1000 * gb, Used: used})
		}
	}
	for name, c := range map[string]struct {
		change
		want Replica
	}{
		"the target is at the limit":    {func(g *guarded) { g.target().Used = 800 * gb }, on(4, "/b")},
		"the target is above the limit": {crowded, on(4, "/a")},
		"a third has more room":         {all(crowded, third(400*gb)), on(4, "/c")},
		"a third has less room":         {all(crowded, third(600*gb)), on(4, "/a")},

		"the other is above the limit too": {all(crowded, func(g *guarded) { g.neighbour().Used = 801 * gb }), on(4, "/b")},
		"the other is cordoned":            {all(crowded, func(g *guarded) { g.neighbour().Cordoned = true }), on(4, "/b")},
		"the other's size is unknown":      {all(crowded, func(g *guarded) { g.neighbour().Size = 0 }), on(4, "/b")},
		"the other has just enough room":   {all(crowded, func(g *guarded) { g.neighbour().Incoming = 380 * gb }), on(4, "/a")},
		"the other has too little room":    {all(crowded, func(g *guarded) { g.neighbour().Incoming = 381 * gb }), on(4, "/b")},

		"the replica is in the other already": {
			all(crowded, third(400*gb), func(g *guarded) { g.From[0] = on(4, "/a") }), on(4, "/a"),
		},
	} {
		g := newGuarded()
		c.change(g)
		assert.Equal(t, []Replica{c.want, on(2, "/a"), on(3, "/a")}, g.ledger().Redirect(g.Move).To, name)
		assert.Equal(t, on(4, "/b"), g.To[0], "%s: the given move is unchanged", name)
	}
	assert.False(t, newGuarded().ledger().Crowds(Move{To: []Replica{on(9, "/a")}}), "a broker that is yet to be added")
}

func TestTheWayBackIsProtectedToo(t *testing.T) {
	g := newGuarded()
	g.broker(1).Dirs[0].Used, g.broker(1).Dirs[1].Used = 950*gb, 950*gb
	l := g.ledger()
	l.Add(g.Move)
	assert.Empty(t, l.Precautions().Cordons)
	assert.Equal(t, []Cordon{{Broker: 1, During: []string{"/b"}}}, l.Back().Precautions().Cordons)
	assert.Equal(t, 850*gb, l.Back().Dir(Place{1, "/a"}).Used, "Kafka has deleted the old copy by then")
}

func TestCopiesAreCheckedAgainstTheSmallerKnownSize(t *testing.T) {
	for _, c := range [][3]units.Bytes{{9, 2, 2}, {2, 9, 2}, {0, 2, 2}, {2, 0, 2}} {
		assert.Equal(t, c[2], RealSize(c[0], c[1]))
	}
}

// Even if every new replica starts in the worst open log directory, none that is above the limit fills up unthrottled.
func TestNoPermittedReassignmentFillsATightDisk(t *testing.T) {
	protected := 0
	for seed := range uint64(500) {
		random, g := rand.New(rand.NewPCG(seed, 1)), newGuarded()
		g.Version = []units.Version{0, units.V4_3}[random.IntN(2)]
		g.broker(5).State = []State{Down, Running}[random.IntN(2)]
		for _, b := range g.Brokers {
			for i := range b.Dirs {
				b.Dirs[i].Used, b.Dirs[i].Cordoned = units.Bytes(500+random.IntN(500))*gb, random.IntN(8) == 0
			}
		}
		l, received, named := g.ledger(), map[int32]units.Bytes{}, map[Place]bool{}
		for range 12 {
			to := Replica{Place{int32(2 + random.IntN(3)), []string{"/a", "/b"}[random.IntN(2)]}, units.Bytes(1+random.IntN(80)) * gb}
			if m := (Move{From: []Replica{on(1, "/a")}, To: []Replica{to}}); l.Check(m) == None {
				l.Add(m)
				received[to.Broker] += to.Bytes
				named[to.Place] = true
			}
		}
		p := l.Precautions()
		require.False(t, p.Throttle > 0 && g.broker(5).State == Down, "seed %d", seed)
		for _, b := range g.Brokers {
			for _, d := range b.Dirs {
				closed := d.Cordoned || slices.ContainsFunc(p.Cordons, func(c Cordon) bool { return c.Broker == b.ID && slices.Contains(c.During, d.Path) })
				require.False(t, closed && named[Place{b.ID, d.Path}], "seed %d", seed)
				require.True(t, closed || p.Throttle > 0 || d.Used <= 800*gb || d.Used+received[b.ID] <= d.Size, "seed %d", seed)
			}
		}
		protected += len(p.Exposed)
	}
	assert.Greater(t, protected, 100)
}

// Producers keep writing during a move, so a copy that barely fits still fills the disk.
func TestGuardsADetourLeavesRoomForWrites(t *testing.T) {
	for _, c := range []struct {
		used, copied units.Bytes
		cordons      bool
	}{{940e9, 59e9, true}, {940e9, 41e9, true}, {940e9, 39e9, false}, {990e9, 1e9, true}, {990e9, 0, false}} {
		l := New(Cluster{Limit: goal.LimitAt(80), Version: units.V4_3, Brokers: []Broker{
			{ID: 1, State: Running, Dirs: []Dir{{Path: "/a", Size: 1e12, Used: 500e9}}},
			{ID: 2, State: Running, Dirs: []Dir{{Path: "/a", Size: 1e12}, {Path: "/b", Size: 1e12, Used: c.used}}},
		}})
		l.Add(Move{From: []Replica{{Place{1, "/a"}, c.copied}}, To: []Replica{{Place{2, "/a"}, c.copied}}})
		assert.Equal(t, c.cordons, l.Precautions().Cordons != nil, c)
	}
}
