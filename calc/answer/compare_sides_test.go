package answer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
)

// comparedWith compares one topic with a change of it.
func comparedWith(t *testing.T, baseline answer.Input, change string) *answer.Answer {
	s := answer.Load(baseline)
	return ask(t, s, answer.Compare{With: s.With(nil, pairs(change)...)})
}

func comparedClusters(t *testing.T, baseline, change string) answer.Brief {
	s := load(baseline)
	a, err := answer.CompareClusters(t.Context(), s, s.With(nil, pairs(change)...))
	require.NoError(t, err)
	return a.Brief()
}

func TestComparedBrokersShareAnEvenPartitionCount(t *testing.T) {
	for _, c := range []struct{ from, to, partitions int64 }{{6, 9, 18}, {9, 6, 18}, {3, 4, 4}, {5, 7, 35}, {4, 8, 8}} {
		for _, disk := range []string{"", "disk=20TB"} {
			baseline := fmt.Sprintf("throughput=15MB/s retention=7d replicas=3 brokers=%d %s", c.from, disk)
			a := comparedWith(t, answer.Input{Settings: pairs(baseline)}, fmt.Sprintf("brokers=%d", c.to))
			for _, side := range a.Detail.([2]*calc.Answer) {
				assert.Equal(t, c.partitions, side.Scenario.Partitions(), baseline)
			}
			bars := a.Brief().Bars
			assert.InEpsilon(t, float64(c.from)/float64(c.to), float64(bars[1].Peak)/float64(bars[0].Peak), 0.01, baseline)
		}
	}
}

func TestComparisonStartsFromTheSizedTopic(t *testing.T) {
	for _, baseline := range []string{
		"throughput=2TB/day retention=5d replicas=3 brokers=5",
		"throughput=2TB/day retention=5d replicas=3 brokers=5 partitions=2",
		"topic.size=6TB oldest.record=7d retention=7d replicas=2 brokers=4",
	} {
		sized := ask(t, load(baseline), answer.Size{AnswerOnly: true})
		bars := comparedWith(t, answer.Input{Settings: pairs(baseline)}, "retention=3d").Brief().Bars
		assert.InEpsilon(t, float64(sized.Fullest.Peak), float64(bars[0].Peak), 0.01, baseline)
	}
}

func TestComparisonAssumesOneEdition(t *testing.T) {
	for _, c := range []struct {
		from, to string
		copies   int64
		isShared bool
	}{{"7d", "8d", 1, true}, {"8d", "7d", 1, true}, {"3d", "7d", 3, false}, {"8d", "9d", 1, false}} {
		a := comparedWith(t, answer.Input{Service: "apsaramq", Settings: pairs("produce=20KiB/s retention.ms=" + c.from)}, "retention.ms="+c.to)
		for _, side := range a.Detail.([2]*calc.Answer) {
			assert.Equal(t, c.copies, side.Scenario.ReplicationFactor(), c)
		}
		b := a.Brief()
		assert.NotContains(t, b.Headline, "reassignment", c)
		assert.Equal(t, c.isShared, strings.Contains(strings.Join(b.Findings, " "), "Both sides use the Professional Edition"), c)
	}
}

func TestComparedClustersHaveTheFiguresOfEachSide(t *testing.T) {
	const baseline = "topics=4 partitions=6 throughput=20KB/s retention=7d replicas=3 brokers=3"
	for change, says := range map[string]string{
		"segment.bytes=128MB":    "The fullest broker needs 22.",
		"brokers=6":              "this needs a reassignment",
		"retention=3d":           "The change deletes records of topic-1",
		"topic-2:retention=3d":   "The change deletes records of topic-2.",
		"retention.bytes=1GB":    "The change deletes records",
		"retention.bytes=50GB":   "the size limit deletes nothing",
		"retention=14d disk=1GB": "The data does not fit",
	} {
		b := comparedClusters(t, baseline, change)
		assert.Contains(t, b.Headline, says, change)
		require.Len(t, b.Bars, 2, change)
		assert.Equal(t, ask(t, load(baseline), answer.Cluster{}).Fullest.Peak, b.Bars[0].Peak, change)
		assert.Equal(t, ask(t, load(baseline+" "+change), answer.Cluster{}).Fullest.Peak, b.Bars[1].Peak, change)
	}
}

func TestComparedClustersShareAssumedCounts(t *testing.T) {
	bars := comparedClusters(t, "a:throughput=10MB/s b:throughput=5MB/s replicas=3 brokers=6", "brokers=9").Bars
	assert.InEpsilon(t, 2.0/3, float64(bars[1].Peak)/float64(bars[0].Peak), 0.01)
}
