package limit_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

func TestOfReplica(t *testing.T) {
	c := sim.DefaultLogConfig()
	_, limited := limit.OfReplica(c)
	assert.False(t, limited)

	c.RetentionBytes, c.LocalRetentionBytes = 100*units.GiB, 5*units.GiB
	size, limited := limit.OfReplica(c)
	assert.True(t, limited)
	assert.Equal(t, 101*units.GiB+20*units.MiB, size, "local retention applies only to a tiered topic")

	c.RemoteStorage = true
	size, _ = limit.OfReplica(c)
	assert.Equal(t, 6*units.GiB+20*units.MiB, size)
	assert.Equal(t, "local.retention.bytes + segment.bytes + 2 × segment.index.bytes", limit.Formula(c))

	c.RemoteStorage, c.Delete, c.Compact = false, false, true
	_, limited = limit.OfReplica(c)
	assert.False(t, limited, "retention does not apply to a topic that is only compacted")
}
