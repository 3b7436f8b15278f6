package answer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/sizing"
)

func TestGuardsTheStepOfASolvedChangeHasItsTopicAndItsCaution(t *testing.T) {
	t.Parallel()
	const size = "topic.size=200GB retention=5d "
	for _, c := range []struct {
		today, changes string
		target         sizing.Target
		want           string
	}{
		{size, "retention=7d", "retention.bytes", "set this on the topic; deletes records if a partition exceeds"},
		{size + "disk.growth=5MB/d", "retention=7d", "retention.bytes", "set this on the topic; deletes records if a partition exceeds"},
		{"a:throughput=100kB/s a:retention=30d b:throughput=1MB/s b:retention=1d", "a:retention=400d b:retention=20d", "retention", `b:retention.ms=\d+ set this`},
	} {
		a, _ := solveChange(t, load("partitions=1 replicas=1 brokers=1 disk=1TB "+c.today), c.changes, c.target)
		var screen strings.Builder
		require.NoError(t, answer.Terminal{}.Write(&screen, a))
		assert.Regexp(t, c.want, plainSpaces(screen.String()))
	}
}

func TestASolvedDiskLeavesOutTheAddedLogDirectory(t *testing.T) {
	t.Parallel()
	today := load("brokers=1 partitions=36 throughput=3MB/s log.dirs=/a,/b disk=2.4TB")
	a, _ := solveChange(t, today, "add_dir=/c placement=balanced throughput=5.5MB/s", "disk")
	assert.Regexp(t, `^2\.8\d?TB`, a.Plan().Solved[0].Value) // two thirds of 3.37 TB ÷ 80 %
}

func TestRecordsThatAwaitCompactionDoNotExpire(t *testing.T) {
	t.Parallel()
	b := change(t, "throughput=1MB/s retention=14d partitions=12 replicas=3 brokers=3 disk=2TB", "cleanup.policy=compact total.keys=50M")
	assert.Contains(t, causeAndFindings(b), "until the log cleaner")
}
