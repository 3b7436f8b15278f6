package cluster

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/memo"
)

func TestALargeTrialHasTheSameSizesAndIsForgotten(t *testing.T) {
	var topics []string
	for i := range 501 {
		topics = append(topics, fmt.Sprintf(`{"name":"t%d","produce":"%dkB/s","settings":{"retention.ms":"1d"}}`, i, 10+i))
	}
	d := decode(t, describe(strings.Join(topics, ","), ""))
	memo.ClearAll()
	_, trial, err := SimulateSizes(d.AsTrial(), nil)
	require.NoError(t, err)
	_, kept, err := SimulateSizes(d, nil)
	require.NoError(t, err)
	_, next, err := SimulateSizes(d.AsTrial(), nil)
	require.NoError(t, err)
	assert.Equal(t, kept, trial)
	assert.NotSame(t, &trial.Profiles[0].High[0], &kept.Profiles[0].High[0], "a trial adds nothing to the table")
	assert.Same(t, &kept.Profiles[0].High[0], &next.Profiles[0].High[0], "a trial reads the table")
}
