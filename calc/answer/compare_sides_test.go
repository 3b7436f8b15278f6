package answer_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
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
			for _, side := range a.Detail.([2]*core.Answer) {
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
		for _, side := range a.Detail.([2]*core.Answer) {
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
		"segment.bytes=128MB":    "The fullest broker's peak falls by 22.",
		"brokers=6":              "this needs a reassignment",
		"retention=3d":           "The change deletes records older than 3 days",
		"topic-2:retention=3d":   "The change deletes records of topic-2 older than 3 days.",
		"retention.bytes=1GB":    "The change deletes records",
		"retention.bytes=50GB":   "the size limit deletes records if a partition exceeds 50",
		"retention=14d disk=1GB": "The change does not fit",
	} {
		b := comparedClusters(t, baseline, change)
		assert.Contains(t, b.Headline, says, change)
		require.Len(t, b.Bars, 2, change)
		assert.Equal(t, ask(t, load(baseline), answer.Cluster{}).Fullest.Peak, b.Bars[0].Peak, change)
		assert.InEpsilon(t, int64(ask(t, load(baseline+" "+change), answer.Cluster{}).Fullest.Peak), int64(b.Bars[1].Peak), 0.001, change)
	}
}

func TestComparedClustersShareAssumedCounts(t *testing.T) {
	bars := comparedClusters(t, "a:throughput=10MB/s b:throughput=5MB/s replicas=3 brokers=6", "brokers=9").Bars
	assert.InEpsilon(t, 2.0/3, float64(bars[1].Peak)/float64(bars[0].Peak), 0.01)
}

func TestAChangeForAllTopicsIsNeverDroppedInSilence(t *testing.T) {
	t.Parallel()
	const shared = "orders:throughput=5MB/s clicks:throughput=2MB/s partitions=12 brokers=3 disk=20TB retention=1d replicas=3 "
	peakOf := func(settings string) units.Bytes {
		return ask(t, load(settings), answer.Cluster{AnswerOnly: true}).Fullest.Peak
	}
	for _, c := range []struct{ key, from, to string }{
		{"retention", "2d", "5d"}, {"replicas", "2", "3"}, {"retention.bytes", "5GB", "10GB"}, {"partitions", "6", "24"},
	} {
		change, own := c.key+"="+c.to, func(topic, value string) string { return fmt.Sprintf("%s:%s=%s ", topic, c.key, value) }
		forAll := peakOf(shared + change)

		b := comparedClusters(t, shared+own("orders", c.from)+own("clicks", c.from), change)
		assert.Equal(t, forAll, b.Bars[1].Peak, "it replaces the values if it would reach no topic: "+change)
		assert.Empty(t, b.Unused, change)
		assert.NotContains(t, b.Headline, "own", change)

		b = comparedClusters(t, shared+own("orders", c.from)+own("clicks", c.to), change)
		assert.Equal(t, forAll, b.Bars[1].Peak, "also if one topic has the new value already: "+change)

		b = comparedClusters(t, shared+own("orders", c.from), change)
		assert.Equal(t, peakOf(shared+own("orders", c.from)+change), b.Bars[1].Peak, "otherwise it is the new default: "+change)
		assert.Contains(t, b.Headline, "topic orders keeps its own", change)

		b = comparedClusters(t, shared+own("orders", c.from), own("clicks", c.to)+change)
		assert.Equal(t, peakOf(shared+own("orders", c.from)+change), b.Bars[1].Peak, "a fix for the other topic does not change that: "+change)

		b = comparedClusters(t, shared+own("orders", c.from)+own("clicks", c.from), own("orders", c.from)+change)
		assert.Equal(t, peakOf(shared+own("orders", c.from)+change), b.Bars[1].Peak, "a value that the change repeats stays: "+change)
		assert.NotContains(t, b.Headline, "own", change)
	}
}

func TestFixesOfComparedClustersMeasureTheirLossAgainstTheBaseline(t *testing.T) {
	t.Parallel()
	const baseline = "orders:throughput=5MB/s clicks:throughput=6MB/s retention=7d partitions=12 replicas=3 brokers=3 "
	for _, c := range []struct {
		disk, change   string
		isOffered, cut bool // about the fix with a shorter retention
	}{
		{"10TB", "orders:retention=30d clicks:retention=7d", true, false}, // it is still longer than today's
		{"10TB", "retention=14d", true, false},                            // both topics keep more than today
		{"10TB", "orders:throughput=12MB/s clicks:throughput=6MB/s", true, true},
		{"6TB", "retention=8d", true, true}, // the baseline does not fit either
	} {
		b := comparedClusters(t, baseline+"disk="+c.disk, c.change)
		require.NotEmpty(t, b.Fixes, c)
		i := slices.IndexFunc(b.Fixes, func(f answer.Fix) bool { return strings.Contains(f.Settings[0], "retention") })
		require.Equal(t, c.isOffered, i >= 0, c)
		assert.Equal(t, c.cut, i >= 0 && b.Fixes[i].DeletesRecords, c)
	}
}

func TestAComparisonDescribesOnlyTheBaselineAsSuch(t *testing.T) {
	t.Parallel()
	const cluster = " retention=3d partitions=12 replicas=3 brokers=3 "
	for _, c := range []struct {
		baseline, change string
		grows            bool
	}{{"", "growth=5%/month", false}, {"growth=5%/month", "retention=2d", true}} {
		for _, b := range []answer.Brief{
			comparedWith(t, answer.Input{Settings: pairs("throughput=100kB/s" + cluster + c.baseline)}, c.change).Brief(),
			comparedClusters(t, "a:throughput=100kB/s b:throughput=50kB/s"+cluster+c.baseline, c.change),
		} {
			assert.Equal(t, c.grows, strings.Contains(b.Question, "growing by 5 % per month"), b.Question)
		}
	}
}

func TestComparedClustersUseWhatTheirBaselineUses(t *testing.T) {
	t.Parallel()
	const topics, each = "a:topic.size=2TB b:topic.size=4TB retention=7d partitions=12 replicas=3 brokers=3 ", "a:retention=9d b:retention=8d "
	assert.Empty(t, comparedClusters(t, topics, each).Unused)
	assert.Equal(t, []string{"retention.ms"}, comparedClusters(t, topics+each, "brokers=4").Unused)
}

func TestAShorterRetentionTimeDeletesNothingBehindASizeLimit(t *testing.T) {
	t.Parallel()
	rng := rand.New(rand.NewPCG(1, 2))
	seen := map[bool]int{}
	for range 20 {
		hours := 1 + rng.IntN(48)
		baseline := fmt.Sprintf("throughput=%dkB/s retention=7d retention.bytes=%dGB partitions=6 replicas=1", 200+rng.IntN(4000), 1+rng.IntN(20))
		a := comparedWith(t, answer.Input{Settings: pairs(baseline)}, fmt.Sprintf("retention=%dh", hours))
		oldest := a.Detail.([2]*core.Answer)[0].Timeline.Ages().Readable.High
		saysLoss := strings.HasPrefix(a.Brief().Headline, "The change deletes records")
		if retention := units.Millis(hours) * units.Hour; oldest > retention {
			assert.True(t, saysLoss, baseline, hours)
		} else if oldest < retention/2 {
			assert.False(t, saysLoss, baseline, hours)
		}
		seen[saysLoss]++
	}
	assert.Len(t, seen, 2)

	// Some partitions, or some times, have less traffic than the average.
	for _, doubt := range []string{"", "partitions=12 skew=zipf", "partitions=12 produce.weekly=100,100,100,100,100,0,0", "partitions=12 oldest.record=5d"} {
		baseline := "throughput=20MB/s retention=7d retention.bytes=10GB replicas=3 " + doubt
		assert.Contains(t, comparedWith(t, answer.Input{Settings: pairs(baseline)}, "retention=1d").Brief().Headline, "The change deletes records", doubt)
	}
}

func TestAChangeThatNamesOneTopicKeepsItsEffectOnTheOthers(t *testing.T) {
	t.Parallel()
	const table = "Topic,Partitions,Replicas,Throughput (MB/s),Retention (days)\norders,12,3,5,3\nclicks,12,3,20,1\n"
	const cluster = "brokers=3 disk=5TB "
	const typed = "orders:throughput=5MB/s clicks:throughput=20MB/s partitions=12 replicas=3 clicks:retention=1d "
	for _, baseline := range []*answer.Scenario{load(cluster, table), load(cluster + typed + "orders:retention=3d"), load(cluster + typed + "retention=3d")} {
		for change, says := range map[string]string{
			"retention=1d clicks:retention=2d":                   "The change deletes records of orders",
			"retention.bytes=10GB clicks:retention.bytes=-1":     "The change deletes records of orders",
			"retention=14d clicks:retention=2d":                  "is full",
			"growth=20%/month horizon=365d clicks:retention=12h": "is full",
		} {
			a := ask(t, baseline, answer.Compare{With: baseline.With(nil, pairs(change)...)})
			b := a.Brief()
			assert.Contains(t, b.Headline, says, change)
			assert.InEpsilon(t, float64(b.Bars[1].Peak), float64(a.Fullest.Peak), 0.01, change)
			assert.IsType(t, [2]*core.Answer{}, a.Detail, "a program still gets the figures of the named topic")
		}
		alone := ask(t, baseline, answer.Compare{With: baseline.With(nil, pairs("clicks:retention=12h disk=6TB")...)})
		assert.Contains(t, alone.Brief().Headline, "The change deletes records of clicks older than 12 hours. The data fits")
	}
}

func TestAComparisonOfRunningTopicsSaysThatAddedBrokersStayEmpty(t *testing.T) {
	t.Parallel()
	var described string
	for _, topic := range []string{"a", "b"} {
		described += fmt.Sprintf("Topic: %s\tPartitionCount: 4\tReplicationFactor: 2\tConfigs: retention.ms=86400000\n", topic)
		for p := range 4 {
			described += fmt.Sprintf("\tTopic: %s\tPartition: %d\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\n", topic, p)
		}
	}
	s := load("throughput=1MB/s disk=1TB", described)
	for change, staysEmpty := range map[string]bool{"brokers=4": true, "brokers=4 placement=balanced": false, "disk=2TB": false} {
		a, err := answer.CompareClusters(t.Context(), s, s.With(nil, pairs(change)...))
		require.NoError(t, err)
		b := a.Brief()
		assert.Equal(t, staysEmpty, strings.Contains(fmt.Sprint(b.Cause, b.Findings), "Kafka moves none to an added broker"), change)
	}
}

func TestAComparisonDoesNotAdviseCreatingItsTopicsAgain(t *testing.T) {
	t.Parallel()
	const plan = "a:throughput=20MB/s b:throughput=1MB/s c:throughput=1MB/s retention=2d partitions=12 replicas=3 brokers=6 volumes=3 "
	isCreation := func(f answer.Fix) bool { return strings.Contains(f.Effect, "own request") }
	offered := 0
	for disk := 700; disk < 1400; disk += 100 {
		size := fmt.Sprintf("disk=%dGB", disk)
		if slices.ContainsFunc(ask(t, load(plan+size), answer.Cluster{}).Brief().Fixes, isCreation) {
			offered++
			assert.False(t, slices.ContainsFunc(comparedClusters(t, plan+"disk=5TB", size).Fixes, isCreation), size)
		}
	}
	assert.NotZero(t, offered, "a plan gets that fix")
}

func TestAChangeOfASelectedTopicReachesNoOther(t *testing.T) {
	t.Parallel()
	const topics = "orders:throughput=1MB/s clicks:throughput=8MB/s partitions=12 replicas=3 brokers=6 disk=2TB "
	for _, retention := range []string{"", "retention=5d", "retention=2d orders:retention=5d", "retention=2d clicks:retention=5d"} {
		for _, change := range []string{"retention=3d", "retention=30d", "replicas=2", "retention.bytes=5GB", "throughput=2MB/s", "partitions=24"} {
			in := answer.Input{Settings: pairs(topics + retention), Topic: "orders"}
			want := ask(t, load(topics+retention+" orders:"+change), answer.Cluster{AnswerOnly: true}).Fullest.Peak
			assert.InEpsilon(t, float64(want), float64(comparedWith(t, in, change).Fullest.Peak), 0.01, retention+" --with "+change)
		}
	}
}

func TestTheVerdictLeadsWithoutTheAgeOfALog(t *testing.T) {
	t.Parallel()
	const topics = "orders:topic.size=700GB users:topic.size=20GB users:cleanup.policy=compact retention=7d partitions=6 replicas=3 brokers=3 disk=500GB"
	b := comparedWith(t, answer.Input{Settings: pairs(topics)}, "orders:retention=14d").Brief()
	assert.Equal(t, answer.StatusTight, b.Status)
	assert.Regexp(t, "reaches 95 %$", b.Headline)
	assert.True(t, slices.ContainsFunc(b.Gaps, func(g answer.Gap) bool { return strings.HasSuffix(g.Setting, "oldest.record") }), b.Gaps)
}

func TestAChangedDefaultOfTheBrokersOverridesNoTopic(t *testing.T) {
	t.Parallel()
	const topics = "a:throughput=5MB/s b:throughput=2MB/s partitions=12 replicas=3 brokers=3 disk=9TB "
	b := comparedClusters(t, topics+"a:retention=7d b:retention=3d", "log.retention.hours=24")
	assert.Equal(t, b.Bars[0].Peak, b.Bars[1].Peak)
	assert.Equal(t, []string{"log.retention.hours"}, b.Unused)

	selected := comparedWith(t, answer.Input{Settings: pairs(topics), Topic: "a"}, "log.retention.hours=24")
	want := ask(t, load(topics+"retention=1d"), answer.Cluster{AnswerOnly: true}).Fullest.Peak
	assert.InEpsilon(t, float64(want), float64(selected.Fullest.Peak), 0.01, "it reaches the topics that are not selected too")
}
