package request

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
)

//lint:file-ignore SA1019 the released sizing.Describe and sizing.Solve must keep working

const twoTopics = "v=1&view=sizing&more.topics=clicks,30,2,10MB/s,,&partitions=12&replication.factor=3&brokers=5&topic.produce=10MB/s" +
	"&retention.ms=3d&log.retention.hours=48&disk=4TB"

func TestFurtherTopicsInheritOnlyFromTheBroker(t *testing.T) {
	t.Parallel()
	state, _ := link.Parse(twoTopics)
	question := Sizing(state.Pairs(), state.Options)
	sized, err := sizing.Describe(question)
	require.NoError(t, err)
	for _, d := range []*fleet.Description{sized.Description, NewCluster(state.WithView(link.ClusterView), false).Description} {
		require.Len(t, d.Topics, 2)
		assert.Len(t, d.Brokers, 5)
		for i, want := range []string{"3d", "2d"} {
			in := d.TopicInput(&d.Topics[i])
			assert.Equal(t, want, in.Get("retention.ms"), d.Topics[i].Name)
		}
	}
}

func TestRetentionIsSolvedForTheOwnTopicToo(t *testing.T) {
	t.Parallel()
	state, _ := link.Parse(twoTopics + "&for=retention")
	question := Sizing(state.Pairs(), state.Options)
	r, err := sizing.Solve(question, nil)
	require.NoError(t, err)
	for _, topic := range r.Topics {
		assert.NotEmpty(t, topic.Config, topic.Name)
	}
}

func TestSizingAddsTheExampleOnlyIfNothingElseIsKnown(t *testing.T) {
	for fragment, want := range map[string]bool{
		"retention.ms=1d": true, "disk=1TB&for=disk": true,
		"disk=1TB": false, "for=throughput": false, "topic.size=1GB": false, "retention.bytes=1GB": false, "log.retention.bytes=1GB": false,
	} {
		state, _ := link.Parse(fragment)
		r := Sizing(state.Pairs(), state.Options)
		assert.Equal(t, want, link.Pairs(r.Settings).Get("topic:produce") != "", fragment)
		assert.Equal(t, want, slices.ContainsFunc(r.Assumed, func(a calc.Assumption) bool { return a.Key == "produce" }), fragment)
	}
}
