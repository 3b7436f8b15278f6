package answer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
)

func TestGuardsAPlanThatDropsATopicNamesTheLoss(t *testing.T) {
	t.Parallel()
	const brokers, topic = "brokers=1 disk=1TB", " topic.produce=1kB/s retention.ms=1d partitions=1 replication.factor=1"
	one, two := typedPlan(brokers, "orders"+topic), typedPlan(brokers, "orders"+topic, "clicks"+topic)
	dropped, added := one, two
	dropped.Baseline, added.Baseline = &two, &one
	assert.Regexp(t, "deletes .*clicks", askPlan(t, dropped).Brief().Headline)
	assert.NotContains(t, askPlan(t, added).Brief().Headline, "deletes")
}

func TestGuardsEveryQuestionNamesTheTopicThatLosesRecords(t *testing.T) {
	t.Parallel()
	const (
		brokers = "brokers=1 disk=1TB topic.produce=1kB/s "
		topics  = "Topic: audit\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=86400000\n" +
			"Topic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=604800000\n"
	)
	for change, want := range map[string]string{
		"retention.ms=3d": "orders:retention.ms=604800000",
		"orders:retention.ms=3d orders:segment.ms=1h": "orders:retention.ms=604800000",
		"audit:retention.ms=3d":                       "",
	} {
		today := load(brokers, topics)
		changed := today.With(nil, pairs(change)...)
		compared, err := answer.CompareClusters(t.Context(), today, changed)
		require.NoError(t, err)
		for name, a := range map[string]*answer.Answer{
			"compare":            compared,
			"compare --for disk": ask(t, changed, answer.Size{For: "disk", Baseline: today, AnswerOnly: true}),
			"cluster":            ask(t, load(brokers+change, topics), answer.Cluster{AnswerOnly: true}),
		} {
			b := a.Brief()
			assert.ElementsMatch(t, edits(want), b.Shortened, "%s %s", name, change)
			assert.Equal(t, want != "", strings.Contains(b.Headline, "deletes"), "%s %s: %s", name, change, b.Headline)
		}
	}
}

// At twice the throughput, the disk holds 4.6 days.
func TestGuardsASolvedRetentionIsMeasuredAgainstTheBaseline(t *testing.T) {
	t.Parallel()
	for retention, c := range map[string]struct{ deletes, hasStep bool }{
		"retention.ms=7d":                   {true, true},
		"retention.ms=2d":                   {false, true},
		"":                                  {true, false},  // nobody knows how much the step would delete
		"topic.size=300GB oldest.record=3d": {false, false}, // no record is old enough yet
		"topic.size=600GB":                  {true, false},
	} {
		today := load("topic.produce=1MB/s partitions=4 replication.factor=1 brokers=1 disk=1TB " + retention)
		a := ask(t, today.With(nil, pairs("topic.produce=2MB/s")...), answer.Size{For: "retention", Baseline: today, AnswerOnly: true})
		var screen strings.Builder
		require.NoError(t, answer.Terminal{}.Write(&screen, a))
		assert.Equal(t, c.deletes, strings.Contains(a.Brief().Headline, "deletes"), screen.String())
		assert.Equal(t, c.hasStep, strings.Contains(screen.String(), "set this on the topic"), screen.String())
	}
}

// Disks that are bought for the shorter retention cannot take the data before Kafka has deleted it.
func TestGuardsTodaysDataIsNotTakenAsDeleted(t *testing.T) {
	t.Parallel()
	const measured = "topic.size=1.2TB measured.retention.ms=7d partitions=4 replication.factor=2 brokers=2 disk=1TB "
	said := func(a *answer.Answer) string {
		return strings.Join(strings.Fields(a.Brief().Cause+" "+strings.Join(a.Brief().Findings, " ")), " ")
	}
	for retention, shrinks := range map[string]bool{"retention.ms=1d": true, "retention.ms=7d": false} {
		s := load(measured + retention)
		for _, q := range []answer.Question{answer.Cluster{AnswerOnly: true}, answer.Partition{}, answer.Compare{With: s.With(nil, pairs("disk=2TB")...)}} {
			cause := said(ask(t, s, q))
			assert.Equal(t, shrinks, strings.Contains(cause, "must hold today's 1.2 TB"), cause)
		}
		cause := said(ask(t, s, answer.Size{For: "disk", AnswerOnly: true}))
		assert.Equal(t, shrinks, strings.Contains(cause, "(600 GB per broker) does not fit"), cause)
		assert.Equal(t, shrinks, strings.Contains(strings.Join(s.Risks(t.Context()), " "), "deletes records"))
	}
}

// The partition holds 605 MB after a week.
func TestGuardsAComparisonNamesOnlyALossThatHappens(t *testing.T) {
	t.Parallel()
	today := load("topic.produce=1kB/s retention.ms=7d segment.bytes=10MB partitions=1 replication.factor=1 brokers=1 disk=1TB")
	for limit, deletes := range map[string]bool{"retention.bytes=100MB": true, "retention.bytes=100GB": false} {
		a, err := answer.CompareClusters(t.Context(), today, today.With(nil, pairs(limit)...))
		require.NoError(t, err)
		assert.Equal(t, deletes, strings.Contains(a.Brief().Headline, "change deletes records"), a.Brief().Headline)
	}
	for step, deletes := range map[string]bool{"9d retention.ms=1d": true, "9d retention.ms=8d": false} {
		b := ask(t, today, answer.Compare{With: today.With(nil, link.Pairs{}.With("steps", step)...)}).Brief()
		assert.Equal(t, deletes, strings.Contains(b.Headline, "deletes"), b.Headline)
	}
}

// The disk holds 4.6 days, and the topic keeps 7.
func TestGuardsARunningTopicInAPlanIsNotTakenAsNew(t *testing.T) {
	t.Parallel()
	const settings = "topic.produce=1MB/s partitions=4 replication.factor=1 retention.ms=7d"
	for name, c := range map[string]struct {
		file, pasted string
		deletes      bool
	}{
		"it is only typed":  {"", "", false},
		"it was pasted":     {"", "retention.ms:604800000", true},
		"the tools show it": {"Topic: orders\tPartitionCount: 4\tReplicationFactor: 1\tConfigs: retention.ms=604800000\n", "", true},
		"it has the brokers' default": {"All configs for topic orders are:\n" +
			"  retention.ms=604800000 sensitive=false synonyms={STATIC_BROKER_CONFIG:log.retention.ms=604800000}\n", "", true},
	} {
		plan, in := typedPlan("brokers=1 disk=500GB", "orders "+settings), answer.Input{}
		plan.Question = "retention"
		plan.Topics[0].Origins = link.Pairs{}.With(link.Today, c.pasted)
		if c.file != "" {
			in.Files = []inventory.Source{{Name: "topics.txt", Data: []byte(c.file)}}
		}
		b := ask(t, answer.LoadDocument(plan, in), answer.Size{For: "retention", AnswerOnly: true}).Brief()
		assert.Equal(t, c.deletes, strings.Contains(b.Headline, "deletes records"), "%s: %s", name, b.Headline)
	}
}
