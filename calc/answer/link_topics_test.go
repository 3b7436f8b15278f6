package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
)

const linkOfTwoTopics = "v=1&view=sizing&more.topics=clicks,30,2,10MB/s,,&partitions=12&replication.factor=3&brokers=5&topic.produce=10MB/s" +
	"&retention.ms=3d&log.retention.hours=48&disk=4TB"

func TestFurtherTopicsInheritOnlyFromTheBroker(t *testing.T) {
	t.Parallel()
	state, _ := link.Parse(linkOfTwoTopics)
	state = state.WithView(link.ClusterView)
	d := answer.LoadCluster(state.Pairs(), state.Options, answer.Input{}).Description
	require.Len(t, d.Topics, 2)
	assert.Len(t, d.Brokers, 5)
	for i, want := range []string{"3d", "2d"} {
		in := d.TopicInput(&d.Topics[i])
		assert.Equal(t, want, in.Get("retention.ms"), d.Topics[i].Name)
	}
}

func TestSizingAddsTheExampleOnlyIfNothingElseIsKnown(t *testing.T) {
	for fragment, want := range map[string]bool{
		"retention.ms=1d": true, "disk=1TB&for=disk": true,
		"disk=1TB": false, "for=throughput": false, "topic.size=1GB": false, "retention.bytes=1GB": false, "log.retention.bytes=1GB": false,
	} {
		state, _ := link.Parse(fragment)
		_, example := answer.SizeOfLink(state.Pairs(), state.Options)
		assert.Equal(t, want, example, fragment)
	}
}
