package scenario

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc"
)

func TestUsageNotation(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]int64{"70%": 7000, "70": 7000, "0.7": 7000, "70 %": 7000, "72.5%": 7250, "100%": Whole, "0.5%": 50} {
		got, err := parseUsage(calc.Pair{}, text)
		require.Nil(t, err, text)
		assert.Equal(t, want, got, text)
	}
}
