package notation_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/parse/notation"
)

// Each taught name is read, and a wrong letter anywhere in it gets a suggestion that is read too.
func TestTaughtNamesAreReadAndSuggested(t *testing.T) {
	for _, name := range names.Taught() {
		require.True(t, notation.NeedsReading(name), name)
		for i := range name {
			typo := name[:i] + "q" + name[i+1:]
			if name[i] == '.' || notation.NeedsReading(typo) {
				continue
			}
			near := notation.Nearest(typo)
			assert.True(t, notation.IsKey(near) || notation.NeedsReading(near), "%s suggests %q", typo, near)
			assert.ErrorContains(t, new(core.Input).Set(typo, "1"), near, typo)
		}
	}
}

func TestHintsUseTheTypedName(t *testing.T) {
	for name, want := range map[string]string{"retention": "use retention=7d", "throughput": "use throughput=7MB/s", "topic.produce": "use topic.produce=7MB/s"} {
		_, err := notation.Read(name, "7")
		require.NotNil(t, err, name)
		assert.Contains(t, err.Hint, want)
	}
}
