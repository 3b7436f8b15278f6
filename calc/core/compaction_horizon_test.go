package core

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/units"
)

func TestTheAutomaticHorizonCoversTheCycleOfACompactedLog(t *testing.T) {
	const future = "record.keys=1000000 timestamp.shift=60d message.timestamp.after.max.ms=100d"
	const tombstones = "record.tombstones=100% delete.retention.ms=20d "
	for settings, want := range map[string][2]units.Millis{ // the least and the most
		future:                               {30 * units.Day, 30 * units.Day},
		future + " min.compaction.lag.ms=1h": {61 * units.Day, 90 * units.Day},
		tombstones + "record.keys=1000":      {30 * units.Day, 60 * units.Day},
		// These logs reach 400 GB after 78 days, and 1 TB after 191 days.
		tombstones + "record.keys.distribution=unique":                      {100 * units.Day, 365 * units.Day},
		tombstones + "record.keys=1000000000 min.cleanable.dirty.ratio=0.9": {220 * units.Day, 3650 * units.Day},
	} {
		given := []string{"cleanup.policy", "compact", "produce", "100kB/s", "record.key", "100"}
		for setting := range strings.FieldsSeq(settings) {
			given = append(given, strings.Split(setting, "=")...)
		}
		horizon := scenario(t, given...).Horizon()
		assert.GreaterOrEqual(t, horizon, want[0], settings)
		assert.LessOrEqual(t, horizon, want[1], settings)
	}
}
