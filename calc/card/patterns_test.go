package card_test

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"

	lazy "github.com/partsize/partsize/calc/internal/base/regexp"
)

// The patterns are compiled on first use, so an invalid one would panic late. This package imports all that declare one.
func TestEveryPatternCompiles(t *testing.T) {
	assert.Greater(t, len(lazy.Declared()), 250)
	for _, pattern := range lazy.Declared() {
		_, err := regexp.Compile(pattern)
		assert.NoError(t, err)
	}
}
