package inventory_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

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
