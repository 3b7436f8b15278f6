package usage

import (
	"crypto/sha256"
	"encoding/json"
	"sync"

	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/placement"
)

// This file remembers layouts. Kafka's placement does not depend on sizes, so every fix, every step of a search and most
// edits of a plan need the same ones again.

// shape identifies everything that a layout and its reassignments depend on, except the seed.
type shape [sha256.Size]byte

func (p *Placement) newShape() shape {
	type topic struct {
		Name                           string
		Partitions, Added, Replication int
		Assignment                     [][]int32
		Dirs                           [][]string
	}
	input := struct {
		Version    string
		Brokers    []placement.BrokerSpec
		Order      Order
		Internal   int
		Topics     []topic
		Occupied   *occupancy
		Alternates bool // see [Placement.placeHeld]
	}{Version: p.Version.String(), Brokers: p.WithDisk(0).Brokers, Order: p.Order, Internal: p.internal}
	input.Occupied, input.Alternates = p.occupied, p.occupied != nil && p.mixes
	for _, t := range p.topics {
		input.Topics = append(input.Topics, topic{t.Name, len(t.Profiles), t.Added(), t.Replication, t.Assignment, t.Dirs})
	}
	text, _ := json.Marshal(input) // it is plain data
	return sha256.Sum256(text)
}

type layoutKey struct {
	shape shape
	seed  int64
	size  int // replicas and log directories
}

// A million replicas take some tens of megabytes, with their reassignments. All seeds of a large cluster fit; see [Seeds].
var recentLayouts = memo.New(1_000_000, func(k layoutKey, _ *lazyLayout) int { return k.size + 100 })

type lazyLayout struct {
	once sync.Once
	*layout
	err error
}

// rememberedLayout returns Kafka's placement for a seed.
func (p *Placement) rememberedLayout(seed int64) (*layout, error) {
	l := recentLayouts.Get(layoutKey{p.shape(), seed, p.replicas + len(p.Dirs)}, func() *lazyLayout { return new(lazyLayout) })
	l.once.Do(func() { l.layout, l.err = p.place(seed) })
	return l.layout, l.err
}

// spareClusters has clusters that have placed a layout. The next seed usually needs the same brokers, and as much memory.
var spareClusters sync.Pool

type spareCluster struct {
	*placement.Cluster
	shape shape
}

// reassignment identifies the repair of one failure in a layout.
type reassignment struct {
	failure Failure
	number  int   // among those that are tried
	lost    int32 // the first broker
}

// delivery is the partitions that a log directory or broker receives.
type delivery struct {
	unit       int
	partitions []int32
}

// reassigned is what is known of a reassignment. Each slice is nil until it is needed.
type reassigned struct {
	moves      []move
	deliveries [Broker + 1][]delivery // by scope
}

// deliveries returns what the units receive in a reassignment. Unless that is known, it calls advance, which may leave it unknown.
func (l *layout) deliveries(id reassignment, scope Scope, advance func(known *reassigned)) []delivery {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	known := l.reassigned[id]
	if known == nil {
		known = new(reassigned)
		l.reassigned[id] = known
	}
	if known.deliveries[scope] == nil {
		advance(known)
	}
	return known.deliveries[scope]
}
