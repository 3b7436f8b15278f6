package answer

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/wording/brief"
)

func TestAStepAfterTheFirstReadingIsShown(t *testing.T) {
	ask := func(q Question) *Answer {
		a, err := Ask(t.Context(), Load(InputOf("throughput=1MB/s", "partitions=6", "replicas=3", "retention=1d", "brokers=3", "disk=1TB")), q)
		require.NoError(t, err)
		return a
	}
	disks := ask(Cluster{})
	topic := ask(Partition{}).judgedBy(disks)
	require.Equal(t, StatusOK, topic.Brief().Status)
	assert.Same(t, disks.brief(), disks.brief(), "a screen is made only once")

	disks.amend(func(d *brief.Draft) {
		d.Add(brief.Entry{Rank: brief.Failure, Status: brief.Fails, Headline: brief.Finding{Fact: brief.Text("a late failure")}})
	})
	assert.Equal(t, StatusFails, disks.Brief().Status)
	assert.Equal(t, StatusFails, topic.Brief().Status)
}
