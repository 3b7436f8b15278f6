package scan

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/model/snapshot"
)

// A throttle is suggested from these facts.
func TestTheTrafficOfAMoveKeepsItsDoubts(t *testing.T) {
	t.Parallel()
	p := &partition{Partition: &snapshot.Partition{Replicas: []int32{1, 2, 3}, ISR: []int32{1, 3}}}
	assert.Equal(t, []int32{2}, p.traffic().OutOfSync, "a lagging replica sends no copy")
	assert.Zero(t, p.traffic().Writes)

	p.ISR, p.estimated = nil, true
	p.rate.Mean = 1 << 40
	assert.Empty(t, p.traffic().OutOfSync)
	assert.Positive(t, p.traffic().Writes.Mean)
	assert.False(t, p.traffic().Writes.Known, "inferred writes are a lower bound")
}
