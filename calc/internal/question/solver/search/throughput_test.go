package search

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/progress"
)

func TestASolvedThroughputIsWithinOneStepOfTheLimit(t *testing.T) {
	t.Parallel()
	testseed.CheckFew(t, 3, func(t *rapid.T) {
		plan := fmt.Sprintf("topic.produce=%dMB/s partitions=12 replication.factor=3 brokers=3 disk=%dGB retention.ms=3d %s",
			rapid.IntRange(1, 99).Draw(t, "rate"), rapid.IntRange(1000, 9000).Draw(t, "disk"),
			rapid.SampledFrom([]string{"", "skew=zipf", "produce.daily=50,100,150,100", "produce.growth=4% horizon=90d"}).Draw(t, "traffic"))
		solved, err := Solve(pose(t, "", problem.Throughput, plan), progress.New(nil), Limits{})
		require.NoError(t, err)
		pr := newProber(solved.Problem, solved.Progress, Limits{})
		u := throughput{solved.Problem, pr}
		fits := func(x int64) bool {
			d := u.topicsWith(x)
			w, err := pr.simulate(d)
			require.NoError(t, err)
			a, err := pr.try(d, w, solved.Placement, false)
			require.NoError(t, err)
			return a.Fits
		}
		next := solved.Traffic + solved.Traffic/500
		for u.round(next) <= solved.Traffic+solved.Traffic/500 {
			next += next / 1000
		}
		assert.True(t, fits(solved.Traffic), plan)
		assert.False(t, fits(u.round(next)), plan)
	})
}
