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
