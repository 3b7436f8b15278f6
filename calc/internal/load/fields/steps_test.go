package fields

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestStepsBeginNextToTheValue(t *testing.T) {
	for _, c := range [][4]string{
		{"disk", "1.3333TB", "1.4TB", "130TB"},
		{"disk", "2000000000000", "2100000000000", "99000000000000"},
		{"brokers", "3", "4", "29"},
		{"partitions", "12", "11", "1"},
		{throughput, "0.5MB/s", "0.49MB/s", "0.01MB/s"},
		{throughput, "2x", "1.9x", "1.1x"},
		{"retention.ms", "36h", "1d", "1h"},
		{"retention.ms", "-1", "3649d", "1h"},
	} {
		steps := Steps(Field{Key: c[0], Value: c[1]})
		assert.Equal(t, c[2:], []string{steps[0], steps[len(steps)-1]}, c)
	}
	assert.Empty(t, Steps(Field{Key: "brokers", Value: "99999999999999999999"}))
}
