package planfile_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/load/planfile"
)

func TestGrowthOfNumberedTopicsIsPlannedForAYear(t *testing.T) {
	const head = `{"format":"partsize-cluster/1","question":"fit","topics":[{"name":"a","count":2,"produce":"1MB/s","settings":{"produce.growth":`
	for rest, horizon := range map[string]string{
		`"10%"}}]}`: "1y", `"0%"}}]}`: "", `"10%"}}],"horizon":"60d"}`: "60d", `"10%"}}],"steps":[{"at":"400d","delete":"a-1"}]}`: "",
	} {
		plan, err := planfile.Decode("plan.json", []byte(head+rest))
		require.NoError(t, err)
		assert.Equal(t, horizon, plan.Cluster.Get("horizon"), rest)
	}
}
