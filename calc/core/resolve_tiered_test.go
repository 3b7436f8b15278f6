package core

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/units"
)

// Before 4.3.2, an uploaded segment of one record also counts as local, so retention.bytes deletes
// one remote segment more.
func TestOnlyLocalSizeIsCorrectedIn432(t *testing.T) {
	for version, want := range map[string]units.Bytes{"4.2.2": 4_915_776, "4.3.1": 4_915_776, "4.3.2": 5_530_248, "4.4.0": 5_530_248} {
		s := scenario(t, "kafka.version", version, "remote.storage.enable", "true", "retention.bytes", "5MiB", "local.retention.bytes", "2MiB",
			"segment.bytes", "1MiB", "record.value", "600KiB", "produce", "10KiB/s", "horizon", "1d")
		assert.Equal(t, want, Run(s).Timeline.Peak().Remote.Bytes, version)
	}
}
