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

// reassignment identifies the repair of one failure in a layout.
type reassignment struct {
	failure Failure
	scope   Scope
	number  int   // among those that are tried
	lost    int32 // the first broker
}

// delivery is the partitions that a log directory or broker receives.
type delivery struct {
	unit       int
	partitions []int32
}

// deliveries returns the result of a reassignment. Only the first call calculates it.
func (l *layout) deliveries(r reassignment, reassign func() []delivery) []delivery {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	all, known := l.reassigned[r]
	if !known {
		all = reassign()
		l.reassigned[r] = all
	}
	return all
}
