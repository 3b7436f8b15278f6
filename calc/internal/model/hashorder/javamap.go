package hashorder

import "unicode/utf16"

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

// Map has the keys of a java.util.HashMap of JDK 17. A key is a number that the caller chooses. The zero value is an empty map.
type Map struct {
	entries []entry // those of one bucket are in order of insertion
	buckets uint32

	// Scratch space of [Map.sorted].
	spare   []entry
	lengths []int32
}

type entry struct {
	hash uint32 // its low bits are the bucket
	key  int32
}

const (
	initialBuckets = 16
	// A longer bucket doubles a table of fewer than treesFrom buckets. A larger table makes a tree of it.
	longestBucket = 8
	treesFrom     = 64
)

// Put adds a new key with its hash code.
func (m *Map) Put(key int32, hash uint32) { m.put(entry{hash ^ hash>>16, key}) }

func (m *Map) put(e entry) {
	if m.buckets == 0 {
		m.buckets = initialBuckets
	}
	m.entries = append(m.entries, e)
	if m.buckets < treesFrom && len(m.entries) > longestBucket && m.inBucketOf(e) > longestBucket {
		m.buckets *= 2
	}
	if uint32(len(m.entries)) > m.buckets*3/4 {
		m.buckets *= 2
	}
}

func (m *Map) inBucketOf(e entry) (n int) {
	for _, other := range m.entries {
		if (other.hash^e.hash)&(m.buckets-1) == 0 {
			n++
		}
	}
	return n
}

// moveFrom is HashMap.putAll, which first makes the table large enough for the other map. That map must have keys, and is emptied.
func (m *Map) moveFrom(other *Map) {
	n := uint32(len(other.entries))
	if m.buckets == 0 {
		m.buckets = 1
		for m.buckets < n*4/3+1 {
			m.buckets *= 2
		}
	}
	for n > m.buckets*3/4 {
		m.buckets *= 2
	}
	for _, e := range other.sorted() {
		m.put(e)
	}
	other.entries, other.buckets = other.entries[:0], 0
}

// sorted returns the entries by bucket. They are valid until the next call.
func (m *Map) sorted() []entry {
	const few = 8
	mask := m.buckets - 1
	if all := m.entries; len(all) <= few { // an insertion sort does not visit the empty buckets
		for i, e := range all {
			for ; i > 0 && all[i-1].hash&mask > e.hash&mask; i-- {
				all[i] = all[i-1]
			}
			all[i] = e
		}
		return all
	}
	m.spare, m.lengths = append(m.spare[:0], m.entries...), append(m.lengths[:0], make([]int32, m.buckets)...)
	for _, e := range m.entries {
		m.lengths[e.hash&mask]++
	}
	next := startsOf(m.lengths)
	for _, e := range m.entries {
		m.spare[next[e.hash&mask]] = e
		next[e.hash&mask]++
	}
	return m.spare
}

// AppendKeys appends the keys in Java's order of iteration.
func (m *Map) AppendKeys(keys []int32) []int32 {
	for _, e := range m.sorted() {
		keys = append(keys, e.key)
	}
	return keys
}
