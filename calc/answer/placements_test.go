package answer_test

import (
	"fmt"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
)

const unevenTopics = `name,partitions,replication.factor,topic.produce,retention.ms
clicks,6,3,3MB/s,3d
orders,4,3,1MB/s,7d
views,6,3,2MB/s,4d
search,3,3,2MB/s,2d
carts,5,3,900kB/s,6d
audit,3,3,10kB/s,7d
`

func asArguments(settings []core.Pair) (text string) {
	for _, p := range settings {
		text += " " + p.Key + "=" + p.Value
	}
	return text
}

func TestBothFiguresAndMorePartitionsComeTrue(t *testing.T) {
	t.Parallel()
	for _, settings := range []string{"disk=2TB", "brokers=12", "brokers=12 survive=broker"} {
		kafka := ask(t, load(settings, unevenTopics), answer.Size{})
		balanced := ask(t, load(settings+" placement=balanced", unevenTopics), answer.Size{AnswerOnly: true})
		plan := kafka.Plan()
		require.Len(t, plan.Placements, 2, settings)
		assert.Equal(t, balanced.Plan().SolvedText, plan.Placements[0].Value)
		assert.Equal(t, plan.SolvedText, plan.Placements[1].Value)
		assert.Regexp(t, plan.Placements[0].Value+"( if you balance the replicas, and about |, with balanced replicas)", kafka.Brief().Headline)
		assert.Equal(t, kafka.Brief().Lead, balanced.Brief().Lead)

		var out struct {
			Other sizing.Result `json:"other_placement"`
		}
		jsonOf(t, kafka, &out)
		assert.Equal(t, balanced.Detail.(*sizing.Result).DiskBytes, out.Other.DiskBytes)
		assert.Equal(t, balanced.Detail.(*sizing.Result).Brokers, out.Other.Brokers)

		require.NotNil(t, plan.MorePartitions, settings)
		counts := asArguments(link.PairsOf(plan.MorePartitions.Settings))
		assert.NotContains(t, counts, "audit", "it holds under 5 % of the data")
		assert.Equal(t, plan.MorePartitions.Value, ask(t, load(settings+counts, unevenTopics), answer.Size{}).Plan().SolvedText)
	}
}

func TestTheBalancedFigureLeadsIfNothingFitsOtherwise(t *testing.T) {
	t.Parallel()
	b := ask(t, load("disk=1TB", unevenTopics), answer.Size{}).Brief()
	assert.Equal(t, "fails", b.Status)
	assert.Equal(t, "The cluster needs 12 brokers, with balanced replicas", b.Headline)
	assert.Equal(t, []string{"placement=balanced"}, b.Fixes[0].Settings)
}

func TestALongHeadlineKeepsTheLeadingFigure(t *testing.T) {
	t.Parallel()
	const sheet = "name,partitions,topic.size,measured.retention.ms\nclicks,5,4TB,30d\norders,4,3TB,30d\n"
	a := ask(t, load("brokers=9 replicas=3 retention=3d", sheet), answer.Size{})
	require.Contains(t, a.Summary, "if you balance the replicas, and")
	assert.Contains(t, a.Brief().Headline, "deletes records")
	assert.Contains(t, a.Brief().Headline, a.Plan().Placements[0].Value+" with balanced replicas")
}

func TestAChosenPlacementLeads(t *testing.T) {
	t.Parallel()
	q := answer.Size{AnswerOnly: true, Leading: true}
	open := ask(t, load("disk=1TB", unevenTopics), q).Plan()
	assert.Equal(t, edits("brokers=12 placement=balanced"), open.Solved)
	assert.Len(t, open.Unbalanced.Cases[0].Disks, 12)
	assert.Equal(t, "fails", open.Unbalanced.Cases[0].Status)
	assert.Equal(t, edits("brokers=12"), ask(t, load("disk=1TB placement=balanced", unevenTopics), q).Plan().Solved)
	assert.Empty(t, ask(t, load("disk=1TB placement=kafka", unevenTopics), q).Plan().Solved)
	assert.Regexp(t, `^Each broker needs [^,]*, or .* with balanced replicas`, ask(t, load("brokers=12 placement=kafka", unevenTopics), q).Brief().Headline)
}

func TestPartitionsThatExceedADiskAreSplit(t *testing.T) {
	t.Parallel()
	const sheet = "name,partitions,replicas,throughput,retention\norders,6,3,20MB/s,7d\nclicks,2,3,10MB/s,7d\naudit,3,3,10kB/s,7d\n"
	for _, settings := range []string{"disk=2TB", "disk=2TB placement=balanced"} {
		offer := ask(t, load(settings, sheet), answer.Size{}).Plan().MorePartitions
		require.NotNil(t, offer, settings)
		counts := asArguments(link.PairsOf(offer.Settings))
		assert.Regexp(t, `^ orders:partitions=\d+ clicks:partitions=\d+$`, counts)
		assert.Equal(t, offer.Value, ask(t, load(settings+counts, sheet), answer.Size{AnswerOnly: true}).Plan().SolvedText)
	}
	assert.Nil(t, ask(t, load("disk=2TB retention.bytes=9TB", sheet), answer.Size{}).Plan().MorePartitions, "the topics would grow")
}

func TestRetentionHasBothFigures(t *testing.T) {
	t.Parallel()
	q := answer.Size{For: sizing.Retention, AnswerOnly: true}
	kafka := ask(t, load("brokers=12 disk=2TB", unevenTopics), q)
	balanced := ask(t, load("brokers=12 disk=2TB placement=balanced", unevenTopics), q)
	want := fmt.Sprintf("%s .* if you balance the replicas, and about %s if you do not", balanced.Plan().SolvedText, kafka.Plan().SolvedText)
	assert.Regexp(t, want, kafka.Summary)
}

func TestMorePartitionsAreOnlyForNewTopicsThatDoNotGrowWithThem(t *testing.T) {
	t.Parallel()
	offer := func(settings string, files ...string) *answer.PlanOffer {
		plan := ask(t, load("retention=3d partitions=10 replicas=3 brokers=8 "+settings, files...), answer.Size{}).Plan()
		require.Len(t, plan.Placements, 2, settings)
		return plan.MorePartitions
	}
	assert.Equal(t, edits("partitions=16"), offer("throughput=50MB/s").Settings)
	assert.Nil(t, offer("throughput=50MB/s retention.bytes=2TB"))
	assert.Nil(t, offer("produce=5MB/s"))
	assert.Nil(t, offer("topic.size=30TB"))
	assert.Nil(t, offer("throughput=50MB/s", "Topic: orders\tPartitionCount: 10\tReplicationFactor: 3\tConfigs: retention.ms=259200000\n"))
}

func TestQuestionsChooseTheSamePlacement(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for _, settings := range []string{"brokers=9", "brokers=6 log.dirs=2", "brokers=9 survive=broker", "brokers=3 log.dirs=4 survive=broker"} {
		settings += " racks=3"
		sized := ask(t, load(settings, unevenTopics), answer.Size{})
		bought := load(settings+asArguments(link.PairsOf(sized.Plan().Solved)), unevenTopics)
		fit := ask(t, bought, answer.Cluster{})
		assert.InEpsilon(t, int64(sized.Fullest.Peak), int64(fit.Fullest.Peak), 0.005, settings)
		for _, a := range []*answer.Answer{fit, ask(t, bought, answer.Service{ID: "apache-kafka"})} {
			assert.Equal(t, "ok", a.Brief().Status, settings)
			assert.Regexp(t, "^(79|80)", a.Brief().Bars[0].Percent(), settings)
		}
		r := fit.Detail.(*fleet.Result)
		assert.True(t, slices.ContainsFunc(r.Draws, func(c fleet.Choice) bool { return c.Seed == r.Seed }))
		assert.Len(t, ask(t, bought, answer.Cluster{Seeds: 3}).Detail.(*fleet.Result).Draws, 3)
	}
}

func TestRetentionOfOneChosenTopic(t *testing.T) {
	t.Parallel()
	const disks = "brokers=3 disk=4TB"
	a := ask(t, load(disks, unevenTopics), answer.Size{For: sizing.Retention, Topic: "clicks"})
	// The others keep 2.11 TB and their segments, which leaves about 1.05 TB for 3 MB/s.
	assert.Regexp(t, "^Topic clicks can keep 4.days", a.Brief().Headline)
	solved := asArguments(link.PairsOf(a.Plan().Solved))
	assert.Regexp(t, `^ clicks:retention.ms=(4d|9\dh)$`, solved)
	assert.Equal(t, "ok", ask(t, load(disks+solved, unevenTopics), answer.Cluster{}).Brief().Status)
	assert.Len(t, ask(t, load(disks, unevenTopics), answer.Size{For: sizing.Retention}).Plan().Solved, 6, "without a choice")

	for topic, want := range map[string]string{"click": "unknown topic", "audit": "only compacted", "views": "also the value to solve for"} {
		s := load(disks+" audit:cleanup.policy=compact views:retention.ms=1d", unevenTopics)
		_, err := answer.Ask(t.Context(), s, answer.Size{For: sizing.Retention, Topic: topic})
		assert.ErrorContains(t, err, want)
	}
}

func TestDiskNeededIsTheSameWithAndWithoutADisk(t *testing.T) {
	t.Parallel()
	const small = "throughput=100MB/day retention=7d brokers=1 replicas=1"
	needed := func(a *answer.Answer) string {
		assert.Equal(t, "ok", a.Brief().Status)
		lines := a.Plan().Breakdown
		return lines[slices.IndexFunc(lines, func(l answer.PlanLine) bool { return l.Kind == "disk" })].Value
	}
	want := needed(ask(t, load(small), answer.Size{}))
	assert.Equal(t, want, needed(ask(t, load(small+" disk=100GB"), answer.Cluster{})))
	assert.Equal(t, "8.00 GB", needed(ask(t, load(small+" disk=8GB"), answer.Cluster{})), "the sum ends at a disk that fits")
}

func TestASolvedDiskSaysWhenTodaysIsFull(t *testing.T) {
	t.Parallel()
	const running = `{"format": "partsize-cluster/1", "brokers": [{"count": 1, "log.dirs": ["/data"], "size": "1TB"}],
		"topics": [{"name": "orders", "produce": "100GB/d", "assignment": [[1]]}]}`
	headline := func(settings string) string {
		return ask(t, load(settings, running), answer.Size{For: sizing.Disk}).Brief().Headline
	}
	assert.Regexp(t, "today's disks is full after (9|10).days", headline("retention=30d"))
	assert.NotContains(t, headline("retention=3d"), "today")
}

// BenchmarkBrokersForAnUnevenPlan tries about 50 counts of brokers, with and without the draws of an earlier answer.
func BenchmarkBrokersForAnUnevenPlan(b *testing.B) {
	plan, err := os.ReadFile("../../app/internal/engine/testdata/uneven-plan.json")
	require.NoError(b, err)
	for _, name := range []string{"first", "again"} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if name == "first" {
					memo.ClearAll()
				}
				ask(b, load("", string(plan)), answer.Size{For: sizing.Brokers, AnswerOnly: true}).Brief()
			}
		})
	}
}
