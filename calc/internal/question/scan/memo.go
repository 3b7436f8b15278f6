package scan

import (
	"sync"

	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/traffic"
	"github.com/partsize/partsize/calc/units"
)

// Memo keeps the simulations of earlier scans of the same files, so that a what-if simulates only the topics that it changes.
// The zero Memo is empty.
type Memo struct{ results sync.Map }

// memoKey is everything that a simulation depends on, apart from the files.
type memoKey struct {
	topic          string
	partition      int32 // -1 for the expected size of the topic
	broker, dir    int32
	today, planned config
	rate           estimate.Rate
	keyBytes       units.Bytes
	margin         bool
	isSmall        bool // with parts and grain, how finely the topic is simulated, which depends on the other topics
	parts          int64
	grain          units.Millis
	side           traffic.Side
	horizon, first units.Millis // with steps, they tell one list of times from another
	steps          int
}

// remember returns the result of compute for a topic or one of its logs. It computes it only once.
func (m *model) remember[T any](t *topic, key memoKey, compute func() T) T {
	key.topic = t.Name
	key.today = t.today
	key.keyBytes = t.keyBytes
	key.margin = m.hasMargin(t)
	key.isSmall = t.isSmall
	key.parts = t.parts
	key.grain = t.grain
	key.steps = len(m.times)
	key.first = m.times[min(1, key.steps-1)]
	key.horizon = m.times[key.steps-1]
	result, ok := m.in.Memo.results.Load(key)
	if !ok {
		result = compute()
		m.in.Memo.results.Store(key, result)
	}
	return result.(T)
}
