package core_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/units"
)

func TestOtherHardwareReusesTheLogs(t *testing.T) {
	const plain = "topic.produce=100MB/s partitions=6 skew=zipf brokers=3 disk=9TB retention.ms=1d horizon=5d "
	const tiered = plain + "remote.storage.enable=true local.retention.ms=1h remote.log.manager.copy.max.bytes.per.second=30000000 "
	for _, c := range []struct {
		settings, change string
		reused           bool
	}{
		{plain, "disk=1TB", true},
		{plain, "brokers=6", true},
		{plain, "retention.ms=2d", false},
		{plain, "partitions=7", false},
		{tiered, "disk=1TB", true},
		{tiered, "brokers=6", true},
	} {
		changed := scenarioOfSettings(t, c.settings+c.change)
		memo.ClearAll()
		fresh := core.Run(changed)
		memo.ClearAll()
		core.RunWith(changed, func(at units.Millis) bool { return at < units.Hour }) // a canceled run leaves nothing behind
		before := core.Run(scenarioOfSettings(t, c.settings))
		after := core.Run(changed)
		assert.Equal(t, c.reused, before.Timeline == after.Timeline, c)
		assert.Equal(t, fresh.AllPartitions, after.AllPartitions, c)
		assert.Equal(t, fresh.Disk, after.Disk, c)
	}
}
