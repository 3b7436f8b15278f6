package answer_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

// Three brokers with three replicas each hold one whole copy, so 800 GB are allowed. Topic quiet needs about 170 GB of that.
const (
	threeDisks = "brokers=3 disk=1TB replicas=3 retention=7d "
	quietTopic = " quiet:throughput=200kB/s quiet:partitions=48 "
	overfilled = threeDisks + "busy:throughput=2MB/s busy:partitions=6" + quietTopic
)

var (
	forSizeLimit = answer.Size{For: "retention.bytes"}
	namedLimit   = regexp.MustCompile(`retention\.bytes=([\d.]+[kKMGT]i?B)`)
)

// limitIn returns the first size limit of a text.
func limitIn(t *testing.T, text string) units.Bytes {
	t.Helper()
	found := namedLimit.FindStringSubmatch(text)
	require.NotNil(t, found, text)
	size, err := units.ParseBytes(found[1])
	require.NoError(t, err)
	return size
}

func guaranteedLimit(a *answer.Answer) units.Bytes { return *a.Detail.(*sizing.Result).RetentionBytes }

func comparesOK(t *testing.T, today *answer.Scenario, settings ...core.Pair) bool {
	t.Helper()
	a, err := answer.CompareClusters(t.Context(), today, today.With(nil, settings...))
	require.NoError(t, err)
	return a.Brief().Status == answer.StatusOK
}

func assertLargestLimit(t *testing.T, today *answer.Scenario, key string, size units.Bytes, input string) {
	t.Helper()
	assert.True(t, comparesOK(t, today, core.Pair{Key: key, Value: size.Text()}), input)
	assert.False(t, comparesOK(t, today, core.Pair{Key: key, Value: (size + size/25).Text()}), input)
}

func TestGuardsASolvedLimitDeletesNoMoreThanTheDisksRequire(t *testing.T) {
	t.Parallel()
	rng := rand.New(rand.NewPCG(1, 7))
	for range testsize.Pick(1, 4) {
		disk, days := int64(1e12)<<rng.IntN(3), []int64{3, 7, 14}[rng.IntN(3)]
		few, many := int64(3)<<rng.IntN(3), int64(24)<<rng.IntN(3)
		rate := func(least, most int64) int64 { return disk / 100 * (least + rng.Int64N(most-least)) / (days * 86_400) } // in percent of a disk
		plan := fmt.Sprintf("brokers=3 disk=%d replicas=3 retention=%dd segment.bytes=256MiB ", disk, days)
		for _, c := range []struct {
			topics     string
			partitions int64
		}{
			{fmt.Sprintf("busy:throughput=%dB/s busy:partitions=%d quiet:throughput=%dB/s quiet:partitions=%d", rate(90, 150), few, rate(10, 30), many), few + many},
			{fmt.Sprintf("throughput=%dB/s partitions=%d skew=zipf", rate(90, 150), many), many},
		} {
			today := load(plan + c.topics)
			for _, q := range []answer.Size{forSizeLimit, {For: "retention.bytes", Baseline: today}} {
				a := ask(t, today, q)
				b := a.Brief()
				assert.Contains(t, b.Headline, "At today's traffic")
				assertLargestLimit(t, today, "retention.bytes", limitIn(t, b.Headline), plan+c.topics)

				guaranteed := guaranteedLimit(a)
				assert.InDelta(t, 0.7, float64(int64(guaranteed)*c.partitions)/float64(disk), 0.1, plan+c.topics)
				assert.Equal(t, guaranteed, limitIn(t, b.Reading))
				var fields struct {
					Guaranteed units.Bytes `json:"retention_bytes"`
					AtTraffic  units.Bytes `json:"retention_bytes_at_known_traffic"`
				}
				jsonOf(t, a, &fields)
				assert.Equal(t, guaranteed, fields.Guaranteed)
				assert.Equal(t, limitIn(t, b.Headline), fields.AtTraffic)
			}
		}
	}
}

func TestGuardsTheGuaranteedLimitLeadsUnlessTheTrafficIsKnown(t *testing.T) {
	t.Parallel()
	const measured = threeDisks + "busy:throughput=2MB/s busy:partitions=6 young:topic.size=140GB young:partitions=48 young:retention=30d"
	for settings, isRaised := range map[string]bool{
		threeDisks + "partitions=48": false,
		threeDisks + "busy:throughput=2MB/s busy:partitions=6 other:partitions=48": false,
		measured:                         false, // it may still be filling up
		measured + " today=steady-state": true,
		threeDisks + "busy:throughput=10kB/s busy:partitions=6" + quietTopic: false, // it deletes nothing
		threeDisks + "throughput=2MB/s partitions=6":                         false, // every partition reaches it
	} {
		a := ask(t, load(settings), forSizeLimit)
		headline := a.Brief().Headline
		assert.Equal(t, isRaised, limitIn(t, headline) != guaranteedLimit(a), settings)
		assert.Equal(t, isRaised, strings.Contains(headline, "today's traffic"), settings)
	}
}

func TestGuardsOnlyDisksThatFitWithoutALimitNeedNone(t *testing.T) {
	t.Parallel()
	const limited = threeDisks + "busy:throughput=1MB/s busy:partitions=6 busy:retention.bytes=20GB" + quietTopic
	today := load(limited)
	for retention, needsNone := range map[string]bool{"7d": true, "14d": false} {
		changed := today.With(nil, pairs("busy:retention="+retention)...)
		a := ask(t, changed, answer.Size{For: "retention.bytes", Baseline: today})
		b := a.Brief()
		assert.Equal(t, needsNone, strings.Contains(b.Headline, "need no size limit"), b.Headline)
		assert.Equal(t, needsNone, a.Plan().Solved[0].Value == "-1", a.Plan().Solved)
		assert.Equal(t, guaranteedLimit(a), limitIn(t, b.Reading))
		assert.NotRegexp(t, `fits? without`, fmt.Sprint(b.Headline, b.Cause, b.Findings))
	}
}

func TestGuardsATieredTopicGetsItsLimitUnderTheLocalKey(t *testing.T) {
	t.Parallel()
	today := load(overfilled + "busy:remote.storage.enable=true")
	a := ask(t, today, forSizeLimit)
	assert.Equal(t, edits("busy:local.retention.bytes=103GB quiet:retention.bytes=103GB"), a.Plan().Solved)
	assert.True(t, comparesOK(t, today, link.PairsOf(a.Plan().Solved)...))
}

func TestALimitAtTodaysTrafficKeepsItsConditions(t *testing.T) {
	t.Parallel()
	for settings, condition := range map[string]string{
		overfilled + "growth=5%/month horizon=1y": "for 1 year only",
		overfilled + "placement=balanced":         "if you balance the replicas",
	} {
		assert.Regexp(t, "At today's traffic.*"+condition, ask(t, load(settings), forSizeLimit).Brief().Headline)
	}
}

func TestGuardsAFixWithASizeLimitDeletesNoMoreThanTheDisksRequire(t *testing.T) {
	t.Parallel()
	const skewed = threeDisks + "partitions=24 skew=zipf retention.bytes=400GB "
	for _, q := range []answer.Question{answer.Cluster{}, answer.Partition{}} {
		today := load(skewed + "throughput=2MB/s")
		fixes := ask(t, today, q).Brief().Fixes
		fix := fixes[len(fixes)-1]
		assertLargestLimit(t, today, "retention.bytes", limitIn(t, fix.Settings[0]), fix.Effect)
		assert.Regexp(t, `at today's traffic.*31.\dGB fits even if every partition reaches it`, fix.Effect)
		assert.True(t, fix.DeletesRecords)

		for _, fix := range ask(t, load(skewed+"topic.size=3.6TB"), q).Brief().Fixes { // the topic may still be filling up
			assert.NotContains(t, fix.Effect, "today's traffic")
		}
	}
}

func TestTheExportOfAPlanHasTheLimitThatLeads(t *testing.T) {
	t.Parallel()
	plan := typedPlan("brokers=3 disk=1TB",
		"busy topic.produce=2MB/s partitions=6 replication.factor=3 retention.ms=7d", "quiet topic.produce=200kB/s partitions=48 replication.factor=3 retention.ms=7d")
	plan.Question = "retention.bytes"
	s := answer.LoadDocument(plan, answer.Input{})
	a := ask(t, s, s.Question())
	assert.Equal(t, units.Bytes(103e9), limitIn(t, a.Brief().Headline))
	for _, answered := range []*answer.Answer{a, nil} {
		e, err := answer.ExportTopics(t.Context(), s, answered, answer.KafkaTopics)
		require.NoError(t, err)
		assert.Equal(t, 2, strings.Count(e.Text, "retention.bytes=103000000000"), e.Text)
	}
}

func TestASolvedLimitIsNamedOnceAndInTheHeadline(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"a", "payments.authorized.v2", "com.example.logistics.shipment-status-changed"} {
		for _, others := range []string{"throughput=200kB/s", "throughput=2MB/s"} { // with the second, every partition reaches the limit
			var topics string
			for i, own := range []string{"throughput=2MB/s", others, "throughput=1MB/s " + name + "2:retention=forever", "cleanup.policy=compact " + name + "3:throughput=0"} {
				topics += fmt.Sprintf("%[1]s%[2]d:partitions=6 %[1]s%[2]d:%[3]s ", name, i, own)
			}
			today := load(threeDisks + topics)
			for _, q := range []answer.Size{forSizeLimit, {For: "retention.bytes", Baseline: today}} {
				b := ask(t, today, q).Brief()
				setting := namedLimit.FindString(b.Headline)
				require.NotEmpty(t, setting, b.Headline)
				assert.NotContains(t, fmt.Sprint(b.Cause, b.Findings), "retention.bytes="+limitIn(t, setting).ShortText())
				assert.NotContains(t, fmt.Sprint(b.Cause, b.Findings), setting)
			}
		}
	}
}

func TestGuardsALimitAboveTheAveragePartitionGetsAThreshold(t *testing.T) {
	t.Parallel()
	const total = "brokers=4 disk=3TB replicas=3 retention=14d orders:topic.size=4.8TB "
	for _, c := range []struct {
		settings, limit string
		hasThreshold    bool
	}{
		{total + "orders:partitions=16", "400GB", true},
		{total + "orders:partitions=16", "90GB", false},
		{total, "1TB", false}, // it may have one partition
	} {
		today := load(c.settings)
		b := ask(t, today, answer.Compare{With: today.With(nil, pairs("orders:retention.bytes="+c.limit)...)}).Brief()
		assert.Equal(t, c.hasThreshold, strings.Contains(b.Headline, "deletes records if a partition exceeds 400 GB"), b.Headline)
		assert.Equal(t, c.hasThreshold, strings.Contains(plainSpaces(b.Reading), "The average partition has 101 GB"), b.Reading)
		assert.Equal(t, !c.hasThreshold, strings.Contains(b.Headline, "The change deletes records"), b.Headline)
		assert.NotEmpty(t, b.Shortened, "it still counts as a loss")
	}
}

func BenchmarkSolvedSizeLimit(b *testing.B) {
	snapshot, err := os.ReadFile("../../docs/examples/snapshot.json")
	require.NoError(b, err)
	for b.Loop() {
		memo.ClearAll()
		ask(b, load("", string(snapshot)), answer.Size{For: "retention.bytes", FirstScreen: true}).Brief()
	}
}
