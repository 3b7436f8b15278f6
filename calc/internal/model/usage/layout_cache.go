package usage

import (
	"crypto/sha256"
	"encoding/json"
	"sync"

	"github.com/partsize/partsize/calc/placement"
)

// This file remembers layouts. Kafka's placement does not depend on sizes, so every fix, every step of a search and most
// edits of a plan need the same ones again.

// shape identifies everything that a layout and its reassignments depend on, except the seed.
type shape [sha256.Size]byte

func (p *Placement) newShape() shape {
	type topic struct {
		Name                    string
		Partitions, Replication int
		Assignment              [][]int32
		Dirs                    [][]string
	}
	input := struct {
		Version  string
		Brokers  []placement.BrokerSpec
		Order    Order
		Internal int
		Topics   []topic
	}{Version: p.Version.String(), Brokers: p.WithDisk(0).Brokers, Order: p.Order, Internal: p.internal}
	for _, t := range p.topics {
		input.Topics = append(input.Topics, topic{t.Name, len(t.Profiles), t.Replication, t.Assignment, t.Dirs})
	}
	text, _ := json.Marshal(input) // it is plain data
	return sha256.Sum256(text)
}

// cachedReplicas limits the cache to some tens of megabytes. All seeds of a large cluster fit; see [Seeds].
const cachedReplicas = 1_000_000

type layoutKey struct {
	shape shape
	seed  int64
}

// layoutCache is safe for concurrent use. It starts afresh when it is full.
type layoutCache struct {
	mutex    sync.Mutex
	entries  map[layoutKey]*lazyLayout
	replicas int
}

var recentLayouts layoutCache

type lazyLayout struct {
	once sync.Once
	*layout
	err error
}

// layout returns Kafka's placement for a seed.
func (c *layoutCache) layout(p *Placement, seed int64) (*layout, error) {
	l := c.entry(layoutKey{p.shape(), seed}, p.replicas+len(p.Dirs))
	l.once.Do(func() { l.layout, l.err = p.place(seed) })
	return l.layout, l.err
}

func (c *layoutCache) entry(key layoutKey, replicas int) *lazyLayout {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.entries[key] == nil {
		if c.entries == nil || c.replicas+replicas > cachedReplicas {
			c.entries, c.replicas = map[layoutKey]*lazyLayout{}, 0
		}
		c.entries[key] = new(lazyLayout)
		c.replicas += replicas
	}
	return c.entries[key]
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

// deliveries returns the result of a reassignment. On the first call, reassign returns the partitions of each unit.
func (l *layout) deliveries(r reassignment, reassign func() [][]int32) []delivery {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	all, known := l.reassigned[r]
	if !known {
		for unit, partitions := range reassign() {
			if partitions != nil {
				all = append(all, delivery{unit, partitions})
			}
		}
		l.reassigned[r] = all
	}
	return all
}
