package solver

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestASizeLimitCutsNoTopicThatIsOnlyCompacted(t *testing.T) {
	t.Parallel()
	r := answerOnly(t, SizeLimit, "a:topic.produce=1MB/s b:topic.produce=2MB/s b:cleanup.policy=compact b:record.keys=100 b:retention.bytes=1GB "+
		"retention.ms=-1 partitions=6 replication.factor=3 brokers=3 disk=2TB")
	assert.Regexp(t, `for topic a, which keeps 18 days`, r.Headline)
}
