package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
)

func TestTheListOfChangesComparesValues(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ disks, changes, want string }{
		{"disk=3TB", "disk=3000GB retention=48h throughput=13000kB/s", "^No setting changes"},
		{"disk=3TB", "disk=4TB", `^disk 3TB → 4TB\.`},
		{"log.dirs=/a,/b,/c disk=3TB", "disk=6TB", `^disk 3TB → 6TB\.`},
		{"log.dirs=/a,/b,/c disk=3TB", "volumes=2 disk=3TB", "^each disk 1TB → 3TB, volumes"},
		{"log.dirs=/a,/b,/c disk=3TB", "volumes=2 disk=2TB", "^each disk 1TB → 2TB, volumes"},
		{"log.dirs=/a,/b,/c disk=3TB", "log.dirs=/a,/b", `^log.dirs \S+ → /a,/b\.`},
		{"log.dirs=/a:2TB,/b:3TB", "log.dirs=/a,/b disk=6TB", "^disk /a 2TB → 3TB, log.dirs"},
		{"log.dirs=/a:2TB,/b:3TB", "log.dirs=/a:3TB,/b:3TB", `^log.dirs \S+ → \S+ Today`},
	} {
		today := load(onThreeBrokers + c.disks)
		whole, err := answer.CompareClusters(t.Context(), today, today.With(nil, pairs(c.changes)...))
		require.NoError(t, err)
		assert.Regexp(t, c.want, whole.Brief().Question)
		assert.Regexp(t, c.want, change(t, onThreeBrokers+c.disks, c.changes).Question)
	}
	assert.Regexp(t, "^retention.ms not set → 7d", change(t, "brokers=3 disk=1TB disk.used=50% replicas=3", "retention=7d").Question)
}
