package fit_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTopicAndClusterAgreeOnBurstsAndLateSteps(t *testing.T) {
	t.Parallel()
	const one = "partitions=1 replication.factor=1 brokers=1 segment.bytes=1GiB "
	for settings, status := range map[string]string{
		"topic.produce=0 burst.rate=24MB/s retention.ms=7d topic.size=600GB disk=1TB horizon=20d": "ok",
		"topic.produce=1MB/s remote.storage.enable=true retention.ms=30d local.retention.ms=1d disk=1500GB " +
			"steps=60d~remote.log.copy.disable=true~local.retention.ms=-2": "fails",
	} {
		for _, question := range []string{"simulate ", "cluster "} {
			assert.Equal(t, status, ask(t, question+one+settings).Brief().Status, question+settings)
		}
	}
}
