package scan

import (
	"sync"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/estimate"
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
	keyBytes       calc.Bytes
	margin         bool
	horizon        calc.Millis
}

// remember returns the result of compute for a topic or one of its logs. It computes it only once if the scan has a memo.
func remember[T any](m *model, t *topic, key memoKey, compute func() T) T {
	if m.in.Memo == nil {
		return compute()
	}
	key.topic, key.today, key.keyBytes, key.margin, key.horizon = t.Name, t.today, t.keyBytes, m.hasMargin(t), m.horizon
	result, ok := m.in.Memo.results.Load(key)
	if !ok {
		result = compute()
		m.in.Memo.results.Store(key, result)
	}
	return result.(T)
}
