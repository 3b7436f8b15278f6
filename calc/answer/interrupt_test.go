package answer_test

import (
	"context"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/sizing"
)

// askUntil asks a question, and cancels it at a call of Progress, unless that is 0. It returns the answer and the number of calls.
func askUntil(t *testing.T, settings string, q answer.Question, canceledAt int) (text string, calls int) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	a, err := answer.Ask(ctx, answer.Load(answer.Input{Settings: pairs(settings), Progress: func(int64, int64) {
		if calls++; calls == canceledAt {
			cancel()
		}
	}}), q)
	if ctx.Err() != nil {
		require.ErrorIs(t, err, context.Canceled)
		return "", calls
	}
	require.NoError(t, err)
	if a.Brief(); ctx.Err() != nil { // the fixes are simulated only now
		return "", calls
	}
	return written(t, a, answer.JSON), calls
}

func TestOneLongLogReportsProgress(t *testing.T) {
	memo.ClearAll()
	const log = "topic.produce=100MB/s partitions=1 brokers=3 cleanup.policy=compact,delete record.keys=1000 retention.bytes=1GB horizon=10d" // 80,000 segments, and no shortcut
	_, calls := askUntil(t, log, answer.Size{For: sizing.Disk, AnswerOnly: true}, 0)
	assert.Greater(t, calls, 200)
}

// The tables of package memo outlive a question, so this test must not be parallel.
func TestAnInterruptedResultIsNotRemembered(t *testing.T) {
	testsize.Slow(t)
	const disks, growth = " partitions=2 replication.factor=2 brokers=3 disk=50GB", " produce.growth=5% horizon=130d"
	random := rand.New(rand.NewPCG(1, 96))
	for _, c := range []struct {
		answer.Question
		settings string
	}{
		{answer.Size{For: "throughput"}, "topic.produce=1MB/s cleanup.policy=compact,delete record.keys=1000 horizon=4h" + disks},
		{answer.Size{For: sizing.Disk}, "topic.produce=9MB/s retention.ms=1d skew=zipf partitions=3 brokers=3" + growth},
		{answer.Size{For: sizing.Disk}, "topic.produce=4MB/s cleanup.policy=compact record.keys=1000 partitions=1 brokers=3" + growth},
		{answer.Size{For: sizing.Retention}, "topic.produce=5MB/s skew=zipf produce.daily=50,150 survive=broker" + disks},
		{answer.Cluster{}, "topic.produce=2MB/s retention.ms=2d skew=zipf" + disks},
		{answer.Partition{}, "topic.produce=2MB/s retention.ms=2d skew=zipf" + disks},
		{answer.Partition{}, "retention.ms=1d skew=zipf survive=broker" + disks},
		{answer.Partition{}, "topic.produce=9MB/s remote.storage.enable=true local.retention.ms=2d horizon=5d" + disks},
	} {
		memo.ClearAll()
		want, calls := askUntil(t, c.settings, c.Question, 0)
		for range testsize.Pick(2, 12) {
			memo.ClearAll()
			at := 1 + random.IntN(calls)
			askUntil(t, c.settings, c.Question, at)
			again, _ := askUntil(t, c.settings, c.Question, 0)
			require.Equal(t, want, again, "%s, canceled at call %d", c.settings, at)
		}
	}
}

func TestFindingsOutliveTheContext(t *testing.T) {
	const settings = "topic.produce=20MB/s partitions=2 retention.ms=7d retention.bytes=2GB brokers=3"
	for q, s := range map[answer.Question]*answer.Scenario{
		answer.Size{}: load(settings), answer.Cluster{}: load(settings + " disk=2GB"),
		answer.Partition{}: load("partitions=2 retention.ms=1d segment.bytes=1GiB brokers=3 replication.factor=2 survive=broker disk=100GB"),
	} {
		want := ask(t, s, q).Brief()
		memo.ClearAll()
		ctx, cancel := context.WithCancel(t.Context())
		a, err := answer.Ask(ctx, s, q)
		require.NoError(t, err)
		cancel()
		assert.Equal(t, want.Headline, a.Brief().Headline)
		assert.Equal(t, want.Findings, a.Brief().Findings)
		assert.Equal(t, want.Cause, a.Brief().Cause)
	}
}
