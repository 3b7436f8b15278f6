package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestLiveScanAcceptsItsSettings(t *testing.T) {
	valid, _ := splitArguments(strings.Fields(`horizon=10d disk=1TB disk.growth=40GB/day throughput=5MB/s orders:throughput=1MB/s
		cluster.produce=5MB/s topic.keys=100 retention=3d retention.ms=3d log.retention.hours=24 max.disk.usage=70%
		1:/data:disk=2TB orders-0@1:move=2:/data`))
	assert.Empty(t, settingProblems(valid))

	for arg := range strings.FieldsSeq("retension.ms=1d retention.ms=soon throughput=fast orders:segment.bytes=-5") {
		invalid, _ := splitArguments([]string{arg})
		if problems := settingProblems(invalid); assert.Len(t, problems, 1, arg) {
			assert.Equal(t, invalid[0].Key, problems[0].Key)
		}
	}
}
