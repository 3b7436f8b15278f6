package provider

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func parsed(t *testing.T, s *Service, text string) Request {
	t.Helper()
	r, err := Parse(s, text)
	require.NoError(t, err, text)
	return r
}

// expectEffects checks the effect of the deciding verdict of each request.
func expectEffects(t *testing.T, s *Service, effects map[string]Effect) {
	t.Helper()
	for text, want := range effects {
		v := Decide(Check(parsed(t, s, text)))
		assert.Equal(t, want.Label(), v.Effect.Label(), "%s: %s", text, v.Sentence)
	}
}

func TestStorageStandsForTheDiskInEveryRule(t *testing.T) {
	t.Parallel()
	for _, s := range services {
		if s.Fills || s == &ibmEventStreams {
			continue
		}
		for _, size := range []string{"500GB", "20TiB"} {
			const topic = " produce=1MB/s partitions=3 retention.ms=3d auto.scaling.target=60 vcpus=3"
			disk, storage := Decide(Check(parsed(t, s, "disk="+size+topic))), Decide(Check(parsed(t, s, "storage="+size+topic)))
			assert.Equal(t, disk.Effect, storage.Effect, "%s %s", s.ID, size)
			assert.Equal(t, disk.Rule, storage.Rule, "%s %s", s.ID, size)
		}
	}
}
