package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

// Each replica keeps local.retention.bytes. Remote storage has one copy of all closed segments, not only of those that have left the disks.
func TestAivenTiered(t *testing.T) {
	t.Parallel()
	const (
		local, remote, segment units.Bytes = 200_000_000_000, 1_000_000_000_000, units.GiB

		topic = "remote.storage.enable=true retention.ms=-1 retention.bytes=1TB local.retention.bytes=200GB segment.bytes=1GiB " +
			"produce=2MB/s partitions=1 brokers=3 horizon=9d "
	)
	for settings, copies := range map[string]units.Bytes{"": 3, "replication.factor=2": 2} {
		a := ask(t, answer.Load(answer.Input{Settings: pairs(topic + settings), Service: "aiven"}), answer.Size{AnswerOnly: true})
		topics := a.Detail.(*sizing.Result).Topics
		require.Len(t, topics, 1)
		assert.EqualValues(t, copies, topics[0].Replication)
		assert.GreaterOrEqual(t, topics[0].Bytes, copies*local)
		assert.LessOrEqual(t, topics[0].Bytes, copies*(local+3*segment), "the active segment, one that awaits deletion, and the indexes")
		assert.GreaterOrEqual(t, topics[0].RemoteBytes, remote)
		assert.LessOrEqual(t, topics[0].RemoteBytes, remote+segment)
	}
}
