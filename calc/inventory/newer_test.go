package inventory_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestListedValueThatALaterListOfOverridesLacks(t *testing.T) {
	const (
		listed = "Topic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=3600000\n"
		none   = "Dynamic configs for topic orders are:\n"
	)
	assert.Equal(t, []string{"retention.ms"}, conflictingKeys(t, "log.retention.hours=720\n", listed, none))
	assert.Empty(t, conflictingKeys(t, "log.retention.ms=3600000\n", listed, none), "the value is inherited")
	assert.Empty(t, conflictingKeys(t, "log.dirs=/data\n", listed, none), "it may be a dynamic default")
	assert.Empty(t, conflictingKeys(t, "log.retention.hours=720\n", none, listed), "it was set afterwards")
}

func TestOverrideThatALaterOutputLacks(t *testing.T) {
	const (
		header   = "Dynamic configs for topic orders are:\n"
		override = "  retention.ms=3600000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=3600000}\n"
		all      = "All configs for topic orders are:\n  cleanup.policy=delete sensitive=false synonyms={DEFAULT_CONFIG:log.cleanup.policy=delete}\n" + override
	)
	want := []string{"retention.ms"}
	assert.Equal(t, want, conflictingKeys(t, header+override+header))
	assert.Equal(t, want, conflictingKeys(t, all+header))
	assert.Equal(t, want, conflictingKeys(t, all, header))
	assert.Empty(t, conflictingKeys(t, all+header+override))
	assert.Empty(t, conflictingKeys(t, all, header+override))
	assert.Empty(t, conflictingKeys(t, header+override, header), "the later file replaces the earlier one")
}

func TestOverrideThatTheOtherToolNoLongerShows(t *testing.T) {
	const (
		override  = "Dynamic configs for topic orders are:\n  retention.ms=3600000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=3600000}\n"
		inherited = "All configs for topic orders are:\n  cleanup.policy=delete sensitive=false synonyms={DEFAULT_CONFIG:log.cleanup.policy=delete}\n" +
			"  retention.ms=604800000 sensitive=false synonyms={}\n"
		line          = "Topic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: "
		without, with = line + "\n", line + "retention.ms=3600000\n"
	)
	want := []string{"retention.ms"}
	assert.Equal(t, want, conflictingKeys(t, override, without))
	assert.Equal(t, want, conflictingKeys(t, override+without))
	assert.Equal(t, want, conflictingKeys(t, with+override, inherited))
	assert.Equal(t, want, conflictingKeys(t, override, "All configs for topic orders are:\n  retention.ms=604800000 sensitive=false synonyms={}\n"))
	assert.Empty(t, conflictingKeys(t, override, with))
	assert.Empty(t, conflictingKeys(t, override+with))
	assert.Empty(t, conflictingKeys(t, without, override), "it was set afterwards")
}

func TestDynamicBrokerConfigThatALaterOutputLacks(t *testing.T) {
	for header, source := range map[string]string{
		"Dynamic configs for broker 1 are:\n":               "DYNAMIC_BROKER_CONFIG",
		"Default configs for brokers in the cluster are:\n": "DYNAMIC_DEFAULT_BROKER_CONFIG",
	} {
		set := header + "  log.retention.ms=3600000 sensitive=false synonyms={" + source + ":log.retention.ms=3600000}\n"
		want := []string{"log.retention.ms"}
		assert.Equal(t, want, conflictingKeys(t, set, header), source)
		assert.Equal(t, want, conflictingKeys(t, set+header), source)
		assert.Empty(t, conflictingKeys(t, header, set), source)
		assert.Empty(t, conflictingKeys(t, set, header, set), source)
		assert.Empty(t, conflictingKeys(t, set+set), source)
	}
	const all = "All configs for broker 1 are:\n  log.retention.hours=168 sensitive=false synonyms={DEFAULT_CONFIG:log.retention.hours=168}\n" +
		"  log.retention.ms=3600000 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:log.retention.ms=3600000}\n"
	assert.Empty(t, conflictingKeys(t, all, "Dynamic configs for broker 1 are:\n"), "it does not list the defaults")
}
