package effect

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
)

func pairs(settings string) (all conf.Edits) {
	for setting := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(setting, "=")
		all = append(all, conf.ReadEdit(key, value))
	}
	return all
}

func input(t *testing.T, settings string) (in core.Input) {
	for _, p := range pairs(settings) {
		require.NoError(t, in.Set(p.Target(), p.Value))
	}
	return in
}

func scenario(t *testing.T, settings string) core.Scenario {
	s, err := core.NewScenario(input(t, settings))
	require.NoError(t, err)
	return s
}

func TestEverySettingHasOneEntry(t *testing.T) {
	listed := 0
	for _, keys := range harmless {
		listed += len(keys)
		for _, key := range keys {
			assert.Equal(t, Rule{}, RuleOf(key), key)
		}
	}
	assert.Equal(t, len(table), listed+len(effective), "a key is listed twice")
	for _, row := range core.Settings() {
		entry := table[row.Key]
		assert.NotEqual(t, Unlisted, entry.scope, "say in table.go what a change of %s does", row.Key)
		assert.Equal(t, entry.deletes == Never, entry.loss == NoLoss, row.Key)
		assert.Equal(t, entry.sideOn == Never, entry.side == NoSide, row.Key)
		if !row.Own {
			assert.Contains(t, map[bool][]Scope{true: {BrokerDynamic, BrokerRestart, TopicCreation}, false: {Topic, Producer}}[row.Broker], entry.scope, row.Key)
		}
	}
	assert.Len(t, table, len(core.Settings()), "an entry has no setting")
	for _, key := range staticSynonyms {
		_, synonym, _ := core.SettingOf(key)
		assert.NotNil(t, synonym, key)
	}
}

func TestLoss(t *testing.T) {
	const tiered = "remote.storage.enable=true "
	for _, c := range []struct {
		before, change string
		want           Loss
	}{
		{"", "retention.ms=3d", Retained},
		{"", "retention.ms=8d", NoLoss},
		{"", "retention.ms=-1", NoLoss},
		{"", "log.retention.hours=24", Retained},
		{"retention.ms=3d", "log.retention.hours=24", NoLoss},
		{"retention.ms=-1", "retention.ms=3650d", Retained},
		{"", "retention.bytes=1TB", Retained},
		{"retention.bytes=1GB", "retention.bytes=1TB", NoLoss},
		{"cleanup.policy=compact", "retention.ms=1h", NoLoss},
		{"cleanup.policy=compact", "cleanup.policy=compact,delete", Retained},
		{"cleanup.policy=compact retention.ms=-1", "cleanup.policy=compact,delete", NoLoss},
		{"retention.ms=-1", "cleanup.policy=compact", Retained},
		{"cleanup.policy=compact,delete", "cleanup.policy=compact retention.ms=1h", NoLoss},
		{"cleanup.policy=compact", "delete.retention.ms=1h", Retained},
		{"", "delete.retention.ms=1h", NoLoss},
		{"cleanup.policy=compact min.compaction.lag.ms=1d", "min.compaction.lag.ms=1h", Retained},
		{"cleanup.policy=compact", "max.compaction.lag.ms=1d", Expired},
		{"cleanup.policy=compact", "min.cleanable.dirty.ratio=0.25", Expired},
		{"cleanup.policy=compact", "min.cleanable.dirty.ratio=0.55", NoLoss},
		{"", "segment.ms=2h", Expired},
		{"", "segment.bytes=100MiB retention.ms=1d", Retained},
		{"retention.ms=-1", "segment.bytes=100MiB", NoLoss},
		{tiered + "local.retention.ms=2d", "local.retention.ms=1d", NoLoss},
		{tiered, "remote.storage.enable=false", Retained},
		{"", tiered, NoLoss},
		{tiered, "remote.log.delete.on.disable=true", NoLoss},
		{"", "remote.log.delete.on.disable=true", NoLoss},
		{tiered, "remote.storage.enable=false remote.log.delete.on.disable=true", Retained},
	} {
		assert.Equal(t, c.want, OfSettings(input(t, c.before), pairs(c.change)...).Loss, c)
		assert.Equal(t, c.want, OfLogs(scenario(t, c.before).Log(), scenario(t, c.before+" "+c.change).Log()).Loss, c)
	}
}

func TestAnUnknownValueCountsAsTheWorseOne(t *testing.T) {
	assert.Equal(t, Retained, Of(nil, Config{"retention.ms": "999999999999"}).Loss)
	assert.Equal(t, Retained, Of(Config{"retention.ms": "1"}, Config{"retention.ms": Unknown}).Loss)
	assert.Equal(t, Retained, Of(nil, Config{"delete.retention.ms": "1"}).Loss)
	assert.Equal(t, Retained, Of(nil, Config{"cleanup.policy": "delete"}).Loss)
	assert.Equal(t, NoLoss, Of(nil, Config{"retention.ms": "-1"}).Loss)
}

func TestRestart(t *testing.T) {
	for change, want := range map[string]bool{
		"log.retention.check.interval.ms=10min": true, "log.retention.hours=999": true, "log.cleaner.enable=false": true,
		"log.retention.ms=30d": false, "orders:retention.ms=30d": false, "log.cleaner.threads=2": false, "disk=1TB": false,
		"log.retention.check.interval.ms=5min": true, // the brokers may have another value
	} {
		assert.Equal(t, want, OfSettings(core.Defaults(), pairs(change)...).Restart, change)
	}
}

func TestASimulationAddsALossAndRemovesNone(t *testing.T) {
	between := func(before, change string) Effect {
		return OfRuns(new(core.Run(scenario(t, before))), new(core.Run(scenario(t, before+" "+change))))
	}
	// The table has no loss for the index size, but a full index rolls the segment.
	added := between("produce=1KiB/s retention.ms=1d", "segment.index.bytes=4KiB")
	assert.Equal(t, Expired, added.Loss)
	assert.Less(t, added.NewLife, added.OldLife)
	// This size limit is never reached.
	assert.Equal(t, Retained, between("produce=1KiB/s retention.ms=1d", "retention.bytes=1TB").Loss)
	assert.Equal(t, NoLoss, between("produce=1KiB/s retention.ms=1d", "retention.ms=2d").Loss)
}
