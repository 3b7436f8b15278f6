package calc

// chunkLength is how many items lie together.
const chunkLength = 1 << 12

// chunked is a list that grows without being moved. A slice of a year's remote segments is tens of megabytes, and to copy that
// holds up a page for a tenth of a second.
type chunked[T any] struct {
	chunks [][]T
	len    int
}

func (c *chunked[T]) push(item T) {
	if c.len%chunkLength == 0 {
		c.chunks = append(c.chunks, make([]T, 0, min(c.len, chunkLength))) // the first one grows: most lists are short
	}
	last := &c.chunks[len(c.chunks)-1]
	*last = append(*last, item)
	c.len++
}

// at is item i, until the next push.
func (c *chunked[T]) at(i int) *T { return &c.chunks[i/chunkLength][i%chunkLength] }
