// Package chunked provides a list that grows without copying.
package chunked

import "slices"

// Length is the number of items per chunk.
const Length = 1 << 12

// List is a list that grows without copying. A year of remote segments is tens of megabytes, and
// copying that would block the page for a tenth of a second.
type List[T any] struct {
	chunks [][]T
	len    int
}

// Push appends an item.
func (c *List[T]) Push(item T) {
	if c.len%Length == 0 {
		c.chunks = append(c.chunks, make([]T, 0, min(c.len, Length))) // the first one grows: most lists are short
	}
	last := &c.chunks[len(c.chunks)-1]
	*last = append(*last, item)
	c.len++
}

// At returns item i. The pointer is valid until the next Push.
func (c *List[T]) At(i int) *T { return &c.chunks[i/Length][i%Length] }

// Len returns the number of items.
func (c *List[T]) Len() int { return c.len }

// Slice returns a copy of all items.
func (c *List[T]) Slice() []T { return slices.Concat(c.chunks...) }
