package inventory_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
)

func TestRunningTopicIsNotRefusedForAnAssumedRetention(t *testing.T) {
	const listed = "Topic: t\tPartitionCount: 2\tReplicationFactor: 2\tConfigs: remote.storage.enable=true,"
	const overrides = "Dynamic configs for topic t are:\n  remote.storage.enable=true\n  "
	for _, c := range []struct{ text, key, want string }{
		{listed + "local.retention.ms=1728000000", "retention.ms", "20d"},
		{listed + "local.retention.ms=-1", "retention.ms", "-1"},
		{listed + "local.retention.ms=3600000", "retention.ms", "7d"},
		{listed + "local.retention.ms=3600000,remote.log.copy.disable=true", "retention.ms", "1h"},
		{listed + "remote.copy.lag.ms=864000000", "retention.ms", "10d"},
		{overrides + "local.retention.ms=1728000000", "retention.ms", "20d"},
		{overrides + "local.retention.bytes=1073741824\n  remote.log.copy.disable=true", "retention.bytes", "1GiB"},
	} {
		in := applied(t, read(t, c.text), "")
		s, err := core.NewScenario(in)
		require.NoError(t, err, c.text)
		assumed := s.Assumed()
		i := slices.IndexFunc(assumed, func(a core.Assumption) bool { return a.Key == c.key })
		require.GreaterOrEqual(t, i, 0, c.text)
		assert.Equal(t, c.want, assumed[i].Value, c.text)

		var again core.Input
		for key, value := range maps.Collect(in.Changed()) {
			require.NoError(t, again.Set(key, value))
		}
		assert.Equal(t, c.want, again.Get(c.key), c.text)
	}

	in := applied(t, read(t, listed+"local.retention.ms=1728000000", "log.retention.hours=720"), "")
	assert.Equal(t, "30d", in.Get("retention.ms"))
}

func TestDeclaredTopicNeedsItsRetention(t *testing.T) {
	in := applied(t, read(t, "remote.storage.enable=true\nlocal.retention.ms=1728000000"), "")
	assert.EqualError(t, core.ValidateTopic(in), "local.retention.ms=1728000000: is above the default retention.ms=7d, which Kafka rejects; "+
		"set retention.ms to at least this value, or add the broker configuration")
}
