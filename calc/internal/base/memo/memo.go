// Package memo remembers the results of pure functions, in a bounded amount of memory.
package memo

import (
	"container/list"
	"sync"
)

// Table remembers the most recently used values. A key must identify everything that its value depends on, and nobody may
// change a value. A Table is safe for concurrent use.
type Table[K comparable, V any] struct {
	limit  int
	sizeOf func(K, V) int

	mutex   sync.Mutex
	entries map[K]*list.Element
	byUse   list.List // of *entry, the most recently used first
	size    int
}

type entry[K, V any] struct {
	key   K
	value V
	size  int
}

// tables has every [Table].
var tables []interface{ clear() }

// New returns a table for a package-level variable. The sizes of its entries add up to at most limit.
func New[K comparable, V any](limit int, sizeOf func(K, V) int) *Table[K, V] {
	t := &Table[K, V]{limit: limit, sizeOf: sizeOf, entries: map[K]*list.Element{}}
	tables = append(tables, t)
	return t
}

// ClearAll empties all tables, so that a test or a benchmark starts like a new process.
func ClearAll() {
	for _, t := range tables {
		t.clear()
	}
}

func (t *Table[K, V]) clear() {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	clear(t.entries)
	t.byUse.Init()
	t.size = 0
}

// Get returns the value of a key, and calls calculate if it is not known.
func (t *Table[K, V]) Get(key K, calculate func() V) V {
	return t.GetComplete(key, func() (V, bool) { return calculate(), true })
}

// GetComplete is [Table.Get] for a calculation that can be interrupted. It remembers only a value that is complete.
func (t *Table[K, V]) GetComplete(key K, calculate func() (value V, complete bool)) V {
	value, known := t.find(key)
	if known {
		return value
	}
	value, complete := calculate()
	if complete {
		t.add(&entry[K, V]{key, value, t.sizeOf(key, value)})
	}
	return value
}

func (t *Table[K, V]) find(key K) (value V, known bool) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	element, known := t.entries[key]
	if !known {
		return value, false
	}
	t.byUse.MoveToFront(element)
	return element.Value.(*entry[K, V]).value, true
}

func (t *Table[K, V]) add(e *entry[K, V]) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if e.size > t.limit || t.entries[e.key] != nil { // another goroutine may have been faster
		return
	}
	t.entries[e.key] = t.byUse.PushFront(e)
	for t.size += e.size; t.size > t.limit; {
		oldest := t.byUse.Remove(t.byUse.Back()).(*entry[K, V])
		delete(t.entries, oldest.key)
		t.size -= oldest.size
	}
}
