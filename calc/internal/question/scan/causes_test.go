package scan

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestGuardsOfTheTableOfCauses(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for _, row := range causeTable() {
		assert.False(t, seen[row.id], "%s has two rows", row.id)
		seen[row.id] = true
		assert.Contains(t, urgency, row.id, "a finding without a rank sorts before those that lose data")
		assert.NotNil(t, row.step, row.id)
		assert.Equal(t, row.find == nil, row.explains == nil, "%s needs both find and explains, or neither", row.id)
		if row.class == classExplanation || row.class == classPending {
			assert.NotNil(t, row.find, "%s is about a topic", row.id)
		}
	}
}
