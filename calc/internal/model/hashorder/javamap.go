package hashorder

import (
	"slices"
	"unicode/utf16"
)

// String is Java's String.hashCode, over UTF-16 units.
func String(text string) uint32 {
	var h uint32
	for _, r := range text {
		if r > 0xffff {
			high, low := utf16.EncodeRune(r)
			h = 31*(31*h+uint32(high)) + uint32(low)
			continue
		}
		h = 31*h + uint32(r)
	}
	return h
}

// Map has the keys of a java.util.HashMap of JDK 17. The zero value is an empty map.
type Map[K any] struct {
	entries []entry[K] // those of one bucket are in order of insertion
	buckets int
	spare   []entry[K] // memory for [Map.sorted]
}

type entry[K any] struct {
	hash uint32
	key  K
}

const (
	initialBuckets = 16
	// A longer bucket doubles a table of fewer than treesFrom buckets. A larger table makes a tree of it.
	longestBucket = 8
	treesFrom     = 64
)

func (m *Map[K]) threshold() int { return m.buckets * 3 / 4 }

func (m *Map[K]) bucket(e entry[K]) int { return int(e.hash & uint32(m.buckets-1)) }

// reset empties the map, and keeps its memory.
func (m *Map[K]) reset() { m.entries, m.buckets = m.entries[:0], 0 }

// Put adds a new key with its hash code.
func (m *Map[K]) Put(key K, hash uint32) { m.put(entry[K]{hash ^ hash>>16, key}) }

func (m *Map[K]) put(e entry[K]) {
	if m.buckets == 0 {
		m.buckets = initialBuckets
	}
	if m.entries == nil {
		m.entries = make([]entry[K], 0, initialBuckets)
	}
	m.entries = append(m.entries, e)
	if m.buckets < treesFrom && len(m.entries) > longestBucket && m.length(m.bucket(e)) > longestBucket {
		m.buckets *= 2
	}
	if len(m.entries) > m.threshold() {
		m.buckets *= 2
	}
}

func (m *Map[K]) length(bucket int) (n int) {
	for _, e := range m.entries {
		if m.bucket(e) == bucket {
			n++
		}
	}
	return n
}

// putAll is HashMap.putAll, which first makes the table large enough for the other map.
func (m *Map[K]) putAll(other *Map[K]) {
	n := len(other.entries)
	if m.buckets == 0 && n > 0 {
		m.buckets = 1
		for m.buckets < n*4/3+1 {
			m.buckets *= 2
		}
	}
	for n > m.threshold() {
		m.buckets *= 2
	}
	for _, e := range other.sorted() {
		m.put(e)
	}
}

// sorted returns the entries by bucket, with a counting sort. They are valid until the next call.
func (m *Map[K]) sorted() []entry[K] {
	if len(m.entries) <= 1 {
		return m.entries
	}
	next := make([]int32, treesFrom+1) // most tables are so small that this needs no allocation
	if m.buckets > treesFrom {
		next = make([]int32, m.buckets+1)
	}
	for _, e := range m.entries {
		next[m.bucket(e)+1]++
	}
	for i := range m.buckets {
		next[i+1] += next[i]
	}
	m.spare = slices.Grow(m.spare[:0], cap(m.entries))
	sorted := m.spare[:len(m.entries)]
	for _, e := range m.entries {
		sorted[next[m.bucket(e)]] = e
		next[m.bucket(e)]++
	}
	return sorted
}

// Keys returns the keys in Java's order of iteration.
func (m *Map[K]) Keys() []K {
	keys := make([]K, len(m.entries))
	for i, e := range m.sorted() {
		keys[i] = e.key
	}
	return keys
}
