package answer_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
)

// The verdicts on a lower size limit.
const limitLoses, limitKeeps, limitKeepsIfSteady = "loses", "keeps", "keeps if steady"

func limitVerdict(t *testing.T, b answer.Brief) string {
	t.Helper()
	headline := plainSpaces(b.Headline)
	assert.Equal(t, b.Shortened != nil, strings.Contains(headline, "deletes records"), headline)
	assert.LessOrEqual(t, strings.Count(headline, "filling up"), 1, headline)
	switch {
	case b.Shortened != nil:
		return limitLoses
	case strings.Contains(strings.ToLower(headline+b.Cause), "at this throughput, the size limit"):
		return limitKeeps
	case strings.Contains(headline, "filling up") && strings.Contains(headline+b.Cause, "size limit"):
		return limitKeepsIfSteady
	}
	return headline
}

// assertLimitVerdict compares one topic, and the whole cluster.
func assertLimitVerdict(t *testing.T, want, settings, changes string, files ...string) {
	t.Helper()
	today := load("brokers=3 disk=500TB replicas=1 "+settings, files...)
	changed := today.With(nil, pairs(changes)...)
	whole, err := answer.CompareClusters(t.Context(), today, changed)
	require.NoError(t, err, settings)
	for _, a := range []*answer.Answer{whole, ask(t, today, answer.Compare{With: changed})} {
		assert.Equal(t, want, limitVerdict(t, a.Brief()), "%s --with %s %s", settings, changes, files)
	}
}

func ordersWith(configs string) string {
	return "Topic: orders\tPartitionCount: 3\tReplicationFactor: 1\tConfigs: " + configs + "\n"
}

func TestGuardsASizeLimitIsALossOnlyBelowTheLargestPartition(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 3))
	for n := range testsize.Pick(7, 70) {
		daily, days, factor := 20+random.IntN(60), 2*(1+random.IntN(4)), 1+random.IntN(3) // in GB per partition
		each := daily * days
		typed := fmt.Sprintf("partitions=3 retention=%dd ", days)
		form := []struct {
			settings string
			files    []string
			largest  int
			harmless string
		}{
			{typed + fmt.Sprintf("throughput=%dGB/d", 3*daily), nil, each, limitKeeps},
			{typed + fmt.Sprintf("throughput=%dGB/d skew=zipf", 11*daily), nil, 6 * each, limitKeeps},
			{typed + fmt.Sprintf("topic.size=%dGB", each), nil, each, limitKeepsIfSteady},
			{typed + fmt.Sprintf("topic.size=%dGB today=steady-state", each), nil, each, limitKeeps},
			{typed + fmt.Sprintf("topic.size=%dGB oldest.record=%dd", each, days/2), nil, 2 * each, limitKeeps},
			{typed + fmt.Sprintf("topic.size=%dGB remote.storage.enable=true local.retention.ms=1d", daily), nil, each, limitKeepsIfSteady},
			{"", []string{ordersWith(fmt.Sprint("retention.ms=", days*86_400_000)), logDirsOfOrders(each, 2*each, each)}, 2 * each, limitKeepsIfSteady},
		}[n%7]
		for percent, want := range map[int]string{80: limitLoses, 115: form.harmless} {
			changes := fmt.Sprintf("throughput=%dx retention=%dd retention.bytes=%dGB", factor, days*(1+2*(n%2)), form.largest*factor*percent/100)
			assertLimitVerdict(t, want, form.settings, changes, form.files...)
		}
	}
}

func TestGuardsASizeLimitInDoubtIsALoss(t *testing.T) {
	t.Parallel()
	const size, rate = "partitions=1 topic.size=200GB ", "partitions=1 throughput=40GB/d "
	for _, c := range []struct{ settings, changes, want string }{
		{size + "retention=5d", "", limitKeepsIfSteady},
		{size + "retention=5d", "throughput=50GB/d", limitKeepsIfSteady},
		{size + "retention=5d", "throughput=90GB/d", limitLoses},
		{size + "retention=5d growth=20%/year", "", limitLoses},
		{size + "retention=5d disk.growth=1GB/d", "", limitLoses},
		{size + "retention=5d oldest.record=9d", "", limitLoses},
		{size + "retention=-1", "", limitLoses},
		{size + "retention=5d cleanup.policy=compact,delete", "", limitLoses},
		{size, "", limitKeepsIfSteady},
		{size, "throughput=50GB/d", limitLoses},
		{size, "retention=9d", limitLoses},
		{size + "oldest.record=6d", "", limitLoses},
		{rate + "retention=5d disk.growth=1GB/d", "", limitLoses},
		{rate + "retention=5d disk.growth=0", "", limitKeeps},
		{rate + "retention=5d", "retention=30d", limitKeeps},
		{rate + "log.retention.hours=120", "retention=30d", limitKeeps},
		{rate + "log.retention.hours=480", "retention=30d", limitLoses},
		{rate, "retention=30d", limitLoses},
		{rate + "retention=5d topic.size=350GB", "retention=30d", limitLoses},
		{rate + "retention=5d burst.rate=20MB/s burst.for=6h", "retention=30d", limitLoses},
		{rate + "retention=30d horizon=1d", "", limitLoses},
	} {
		assertLimitVerdict(t, c.want, c.settings, c.changes+" retention.bytes=400GB")
	}
	week := ordersWith("retention.ms=604800000")
	assertLimitVerdict(t, limitLoses, "", "retention.bytes=400GB", week, logDirsOfOrders(50, 50))  // a partition is not measured
	for limit, want := range map[string]string{"300GB": limitLoses, "500GB": limitKeepsIfSteady} { // the hot key stays in one partition
		assertLimitVerdict(t, want, "", "partitions=12 throughput=2x retention.bytes="+limit, week, logDirsOfOrders(10, 200, 10))
	}
}

func TestGuardsALimitThatALongerRetentionReachesDeletesSomething(t *testing.T) {
	t.Parallel()
	for retention, isUnreached := range map[string]bool{"6d": true, "30d": false} {
		b := change(t, "partitions=1 throughput=40GB/d retention=5d disk=1TB brokers=1 replicas=1", "retention.bytes=400GB retention="+retention)
		assert.Equal(t, isUnreached, strings.Contains(b.Headline, "deletes nothing"), b.Headline)
	}
}

func TestGuardsEveryQuestionJudgesASizeLimitAlike(t *testing.T) {
	t.Parallel()
	const week = "retention.ms=604800000"
	topics, sizes := ordersWith(week), logDirsOfOrders(100, 200, 100)
	for gigabytes, want := range map[int]string{150: limitLoses, 300: limitKeepsIfSteady} {
		limit := fmt.Sprintf(" retention.bytes=%dGB", gigabytes)
		typed := ask(t, load("disk=500TB"+limit, topics, sizes), answer.Cluster{AnswerOnly: true})
		assert.Equal(t, want, limitVerdict(t, typed.Brief()), "without a baseline")

		solved, _ := solveChange(t, load(fmt.Sprintf("disk=%dGB", gigabytes*3/2), topics, sizes), "retention=30d", "retention.bytes")
		assert.Equal(t, want, limitVerdict(t, solved.Brief()), "solved")

		const brokers, row = "brokers=1 disk=1TB", "orders partitions=1 replication.factor=1 topic.size=200GB retention.ms=7d"
		plan := typedPlan(brokers, row+limit)
		plan.Baseline = new(typedPlan(brokers, row))
		assert.Equal(t, want, limitVerdict(t, askPlan(t, plan).Brief()), "a plan")
	}
	// Without a baseline, today's partitions may be fewer, and remote storage may have the records of a busier time.
	for _, c := range []struct{ configs, limit, want string }{
		{week, "250GB", limitKeeps}, {week, "100GB", limitLoses}, {week + ",remote.storage.enable=true", "250GB", limitLoses},
	} {
		s := load("brokers=3 disk=1TB throughput=30GB/d retention.bytes="+c.limit, ordersWith(c.configs))
		assert.Equal(t, c.want, limitVerdict(t, ask(t, s, answer.Cluster{AnswerOnly: true}).Brief()), c)
	}
}
