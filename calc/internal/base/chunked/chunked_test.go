package chunked

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestChunkedKeepsItsOrder(t *testing.T) {
	const n = 2*Length + 1
	var c List[int]
	for i := range n {
		c.Push(i)
	}
	require.Equal(t, n, c.len)
	for i := range n {
		require.Equal(t, i, *c.At(i))
	}
}
