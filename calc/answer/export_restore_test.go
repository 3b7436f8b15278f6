package answer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
)

// A retention that returns when the load ends keeps all of its records, so the disks peak as they would without the cut.
func TestGuardsARetentionReturnsOnlyAfterTheLoadHasExpired(t *testing.T) {
	t.Parallel()
	const (
		disks = "brokers=6 disk=4TB replicas=3 today=steady-state "
		usage = disks + "disk.used=45% retention=7d"
		named = disks + "partitions=12 orders:throughput=4MB/s orders:retention=7d clicks:throughput=6MB/s clicks:retention=2d" // 30 % and 13 %
	)
	for _, c := range []struct{ today, change, says, neverSays string }{
		{usage, "throughput=3x for=4d retention=4d", "no earlier than 2 days after the load has ended (6 days after it starts)", "as soon as it runs"},
		{usage + " growth=2%/month", "throughput=3x for=4d retention=3d in=10months", "after the load has ended", "never fits"},
		{named, "clicks:throughput=5x for=1d orders:retention=12h", "do not need this cut", "never fits"},
		{named, "orders:throughput=2x orders:for=2d orders:retention=1d fraud:throughput=2MB/s fraud:retention=21d", "never fits again", "no earlier"},
		{disks + "disk.used=90% retention=7d", "throughput=2x for=1d retention=3d", "a disk would need 90 %", "no earlier"},
		{"brokers=6 replicas=3 throughput=5MB/s retention=7d", "throughput=2x for=1d retention=3d", "First check that the disks have room", "never fits"},
		{usage, "retention=4d", "To restore", "load"},
		{usage, "throughput=2x for=1d retention=9d", "To restore", "old retention"},
	} {
		today := load(c.today)
		o, err := answer.Export(t.Context(), answer.Change{Before: today, After: today.With(nil, pairs(c.change)...)}, export.KafkaConfigs)
		require.NoError(t, err, c.change)
		warnings := oneLine(strings.Join(o.Warnings, " "))
		assert.Contains(t, warnings, c.says, c.change)
		assert.NotContains(t, warnings, c.neverSays, c.change)
		assert.Equal(t, strings.Contains(c.change, " in="), strings.Contains(o.Text, "# The load starts only in 10 months, but this script deletes records"), c.change)
	}
}
