package store

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPeakFactorOnPartition(t *testing.T) {
	s := opened("produce=1MB/s&partitions=4")
	changes, _ := OverrideChanges(nil, "peak=3x", IsSetting)
	s.Apply(changes...)
	assert.Empty(t, s.Partition.Field(Peak).Problem)
	assert.Equal(t, "12MB/s", s.Partition.Valid.Get(Peak))
	s.Set(PerPartition, "2MB/s")
	assert.Equal(t, "24MB/s", opened(s.Link()).Partition.Valid.Get(Peak))
}
