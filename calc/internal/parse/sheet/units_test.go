package sheet

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/kafkaconf"
)

func TestRowOfUnitsIsNotDropped(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		header, unit string
		isRead       bool
	}{
		{"Throughput (MB/s)", "per producer", false},
		{"Messages/s", "(in 1000s)", false},
		{"Throughput (MB/s)", "MB/s", true},
		{"Throughput (MB/s)", "estimated", true},
		{"Throughput (MB/s)", "-", true},
	} {
		s, err := Read([]byte("Topic," + test.header + ",Partitions\n," + test.unit + ",copies\norders,5,3\n"))
		require.NoError(t, err, test)
		assert.Equal(t, test.isRead, s.Topics[0].Workload[throughputKey] != "", test)
		assert.Equal(t, !test.isRead, slices.ContainsFunc(s.Warnings, func(n kafkaconf.Notice) bool { return n.Effect == kafkaconf.Incomplete }), test)
		assert.Equal(t, new(int64(3)), s.Topics[0].Partitions, test)
	}
}
