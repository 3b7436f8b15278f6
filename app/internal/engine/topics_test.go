package engine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

const twoTopics = cluster + "&topic.name=a&more.topics=b,6,3,2MB/s,,retention.ms%3D1d"

func (p *page) topicResults(list *link.TopicList) view.TopicResults {
	return *get(p, view.TopicsPanel, func(r *view.Request) { r.Item = list.Key })
}

func TestIncompleteTopicKeepsTheOtherResults(t *testing.T) {
	t.Parallel()
	complete := get(open(t, twoTopics), view.SizingPanel)
	require.Len(t, complete.Rows, 2)
	for row, field := range map[string]string{
		"c,3,3,1MB/s,,cleanup.policy%3Dcompact": "more.topics.1.record.keys",
		"c,3,3,1MB/s,,retention.ms%3Dsoon":      "more.topics.1.retention.ms",
		"c,3,3,1MB/s,,retention.ms%3D-1":        "more.topics.1.retention.ms",
		"c,x,3,1MB/s,,":                         "more.topics.1.1",
		"c,3,3,,,":                              "more.topics.1.3",
	} {
		p := open(t, twoTopics+";"+row)
		sized := get(p, view.SizingPanel)
		assert.False(t, sized.Solved, row)
		assert.Equal(t, "Complete topic c to size the cluster.", plain(sized.Headline), row)
		assert.Contains(t, plain(sized.Question), plain(complete.Headline[:1]), row)
		assert.Equal(t, complete.Rows, sized.Rows, row)
		assert.Equal(t, complete.Rows, p.topicResults(link.MoreList), row)
		if assert.NotEmpty(t, sized.Problems, row) {
			assert.Equal(t, field, sized.Problems[0].Field, row)
		}
	}
}

func TestIncompleteMainTopicKeepsTheOtherResults(t *testing.T) {
	t.Parallel()
	want := view.TopicResults{"b": get(open(t, twoTopics), view.SizingPanel).Rows["b"]}
	for _, change := range []view.Pair{{Key: "topic.produce"}, {Key: "cleanup.policy", Value: "compact"}} {
		p := open(t, twoTopics)
		p.Apply(change)
		assert.Equal(t, want, get(p, view.SizingPanel).Rows, change)
	}
}

func TestTopicResultsOfTheExampleCluster(t *testing.T) {
	t.Parallel()
	results := open(t, "view=cluster").topicResults(link.ClusterList)
	assert.Len(t, results, 3)
	assert.Regexp(t, `^4\.[12]\d TiB$`, results["orders"].Amount, "2.4 MiB/s × 7 d × 3 replicas")
}

func TestLogDirectoriesAreTheSameInEveryView(t *testing.T) {
	t.Parallel()
	const topic = "partitions=6&replication.factor=3&brokers=6&topic.produce=30MB/s&retention.ms=3d&c-source=scenario"
	typed := open(t, topic+"&c-dirs=5")
	typed.Set(store.LogDirs, "2")
	for _, p := range []*page{typed, open(t, topic+"&c-dirs=2"), open(t, topic+"&volumes=2")} {
		assert.Equal(t, "2", p.LogDirsField().Text, p.Link())
		p.press(*get(p, view.SizingPanel).Apply)
		rows := p.clusterText()
		assert.Contains(t, rows, "Fits: the fullest log directory peaks at 80 %", p.Link())
		assert.Contains(t, rows, "80 % used", p.Link())
	}
}

func TestRecordThatIsStillHere(t *testing.T) {
	t.Parallel()
	p := open(t, "produce=2kB/s&retention.ms=2h&record=4d%20ago")
	record := get(p, view.RecordPanel, func(r *view.Request) { r.Index = -1 })
	assert.Contains(t, plain(record.Answer), "is readable until")
}
