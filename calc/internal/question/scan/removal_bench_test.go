package scan_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
)

// BenchmarkRemoveBrokers compares and exports the same change. The export should take at most 1.5 times as long, in under 500 MB. Run
// each part in a process of its own with -benchtime 1x, because simulated logs are remembered.
func BenchmarkRemoveBrokers(b *testing.B) {
	files := large(60, 1000, 12)
	change := func() answer.Change {
		today := answer.Load(answer.Input{Files: files})
		return answer.Change{Before: today, After: today.With(nil, core.Pair{Key: "brokers", Value: "57"})}
	}
	b.Run("compare", func(b *testing.B) {
		for b.Loop() {
			c := change()
			_, err := answer.CompareClusters(b.Context(), c.Before, c.After)
			require.NoError(b, err)
		}
	})
	b.Run("export", func(b *testing.B) {
		for b.Loop() {
			moves, err := change().Moves(b.Context())
			require.NoError(b, err)
			require.False(b, moves.Incomplete, moves.Warnings)
			require.NotEmpty(b, moves.Text)
		}
	})
}
