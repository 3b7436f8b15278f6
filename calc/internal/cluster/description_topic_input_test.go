package cluster

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
)

func TestInputHasATrafficStepAtTheStart(t *testing.T) {
	t.Parallel()
	d := decode(t, describe(`{"name":"t","partitions":3,"produce":"1MB/s"}`, `,"steps":[{"at":"0s","traffic":3}]`))
	s, err := core.NewScenario(InputOf(d, &d.Topics[0]))
	require.NoError(t, err)
	assert.EqualValues(t, 1_000_000, s.Rate().PerSecond(), "per partition")
}

func TestInputHasTheSkewOfKeysWithSpaces(t *testing.T) {
	t.Parallel()
	d := decode(t, describe(`{"name":"t","partitions":6,"produce":"1MB/s","keys":{"new york":90,"b":5,"c":5}}`, ""))
	skew, err := ParseSkew(InputOf(d, &d.Topics[0]).Get("skew"))
	require.NoError(t, err)
	want, _, err := d.Topics[0].Skew.weights(6)
	require.NoError(t, err)
	assert.Equal(t, want, skew.Weights)
}
