package answer_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

// exampleCluster selects a topic of a snapshot in which audit grows. That fills a log directory of 6 TiB on day 48.
func exampleCluster(t *testing.T, topic, settings string) *answer.Scenario {
	return answer.Load(answer.Input{Files: sourcesOf(t, "../../docs/examples/snapshot.json"), Topic: topic, Settings: pairs(settings)})
}

func TestAnotherTopicFillsTheDiskAfterTheHorizonOfAScan(t *testing.T) {
	t.Parallel()
	a := ask(t, exampleCluster(t, "orders", "disk=12TiB"), answer.Partition{})
	assert.Equal(t, answer.Fails, a.Status)
	assert.Regexp(t, "full after 4[89].days", a.Summary)
}

func TestAChangeFillsTheDiskAfterTheHorizonOfAScan(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const limited = "disk=22TiB audit:retention.bytes=200GiB"
	for _, c := range []struct {
		topic, settings, change string
		fails                   bool
	}{
		{"orders", limited, "retention.ms=120d", true},
		{"", limited, "orders:retention.ms=120d", true},
		{"orders", limited, "retention.ms=14d", false},
		{"refunds", limited, "retention.ms=120d", false},
		{"orders", limited + " horizon=30d", "retention.ms=120d", false},
		{"orders", "disk=12TiB", "retention.ms=6d", true},
		{"audit", "disk=22TiB", "retention.bytes=200GiB", false},
	} {
		s := exampleCluster(t, c.topic, c.settings)
		a := ask(t, s, answer.Compare{With: s.With(nil, pairs(c.change)...)})
		assert.Equal(t, c.fails, a.Status == answer.Fails, "%v: %s", c, a.Summary)
	}
}

func TestAllServicesLookAsFarAheadAsOne(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	s := exampleCluster(t, "", "disk=12TiB")
	assert.Equal(t, answer.Fails, ask(t, s, answer.Service{ID: "strimzi"}).Status)
	assert.Regexp(t, "^5 of ", ask(t, s, answer.Service{ID: "all", FirstScreen: true}).Brief().Headline)
}

// With segments of 1 MiB, audit has too many events to simulate until the disk is full.
func TestNoAllClearBeyondTheSimulatedTime(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const small, later = "disk=12TiB audit:segment.bytes=1MiB", "/data/a on broker 2 is full in about 4[89].days"
	topic, all, audit := exampleCluster(t, "orders", small), exampleCluster(t, "", small), exampleCluster(t, "audit", "disk=12TiB")
	assert.Equal(t, answer.Fails, ask(t, all, answer.Cluster{AnswerOnly: true}).Status)
	assert.Regexp(t, later, ask(t, topic, answer.Partition{}).Brief().Headline)
	assert.Regexp(t, later, ask(t, audit, answer.Compare{With: audit.With(nil, pairs("segment.bytes=1MiB")...)}).Brief().Headline)
	assert.Regexp(t, later, ask(t, all, answer.Service{ID: "strimzi"}).Brief().Headline)
	assert.Contains(t, ask(t, all, answer.Service{ID: "all", FirstScreen: true}).Brief().Headline, "this check ends before the disks fill up")

	// The changed topic can be simulated for that long, but today's cannot.
	today := exampleCluster(t, "audit", small)
	assert.Regexp(t, "full after 4[89].days", ask(t, today, answer.Compare{With: today.With(nil, pairs("segment.bytes=1GiB")...)}).Brief().Headline)

	roomy := exampleCluster(t, "orders", "disk=400TiB audit:segment.bytes=1MiB")
	assert.Regexp(t, "^The data fits", ask(t, roomy, answer.Partition{}).Brief().Headline)
}

// steadyCluster is a scan of real brokers on which ledger keeps 30 days. With 365 days, a log directory was full on day 148.
func steadyCluster(t *testing.T, topic, settings string) *answer.Scenario {
	return answer.Load(answer.Input{Files: sourcesOf(t, "testdata/steady-snapshot.json"), Topic: topic, Settings: pairs(settings)})
}

func TestEveryQuestionSeesALongerRetentionFillTheDisk(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	today := steadyCluster(t, "", "")
	assert.Equal(t, 30*units.Day, ask(t, today, answer.Scan{}).Detail.(*answer.ScanResult).Horizon)
	table := func(retention string) []inventory.Source {
		return []inventory.Source{{Name: "topics.csv", Data: []byte("topic,retention.ms\nledger," + retention + "\n")}}
	}
	for _, retention := range []string{"365d", "-1"} {
		change := "ledger:retention.ms=" + retention
		for _, q := range []answer.Question{answer.Cluster{}, answer.Scan{}, answer.Metadata{}} {
			assert.Equal(t, answer.Fails, ask(t, steadyCluster(t, "", change), q).Status, "%T with %s", q, change)
		}
		assert.Equal(t, answer.Fails, ask(t, steadyCluster(t, "clicks", change), answer.Partition{}).Status, change)
		assert.Equal(t, answer.Fails, ask(t, today, answer.Compare{With: today.With(nil, pairs(change)...)}).Status, change)
		assert.Equal(t, answer.Fails, ask(t, today, answer.Diff{Before: table("30d"), After: table(retention)}).Status, change)
	}
}

func TestUnlimitedRetentionIsFollowedUntilADiskIsFull(t *testing.T) {
	t.Parallel()
	s := steadyCluster(t, "", "ledger:retention.ms=-1 disk=4GB")
	assert.Equal(t, answer.Fails, ask(t, s, answer.Cluster{}).Status, "after about four years")
	size := ask(t, steadyCluster(t, "", "ledger:retention.ms=-1"), answer.Size{For: "disk"})
	assert.Equal(t, "unknown", size.Brief().Status)
	assert.Equal(t, 365*units.Day, size.Detail.(*sizing.Result).Horizon)
}

func TestAGrowingSnapshotLeavesRoomForALostBroker(t *testing.T) {
	t.Parallel()
	fits := answer.Cluster{AnswerOnly: true}
	// A new topic, whose two replicas can move to the third broker, has filled 85 % of the disks when it settles.
	plan := func(settings string) *answer.Scenario {
		return answer.Load(answer.Input{Files: sourcesOf(t, "testdata/steady-snapshot.json"), Topics: []string{"archive"},
			Settings: pairs("archive:topic.produce=1MB/s archive:partitions=24 archive:replication.factor=2 archive:retention.ms=200d " + settings)})
	}
	disk := fmt.Sprintf("disk=%d", 2*ask(t, plan("disk=100TB"), fits).Fullest.Peak*100/85)
	assert.Equal(t, answer.OK, ask(t, plan(disk), fits).Status)
	assert.Equal(t, answer.OK, ask(t, plan(disk+" survive=broker horizon=30d"), fits).Status)
	assert.Equal(t, answer.Fails, ask(t, plan(disk+" survive=broker"), fits).Status)
}

func TestKeepingMoreNeverNeedsLess(t *testing.T) {
	t.Parallel()
	testseed.CheckFew(t, 3, func(t *rapid.T) {
		days := rapid.SampledFrom([]int{1, 7, 45, 400}).Draw(t, "days")
		plan := fmt.Sprintf("topic.produce=300kB/s partitions=%d replication.factor=3 brokers=4 kafka.version=3.9 retention.ms=%dd %s",
			rapid.IntRange(1, 12).Draw(t, "partitions"), days, rapid.SampledFrom([]string{"", "produce.growth=2%"}).Draw(t, "growth"))
		more := rapid.SampledFrom([]string{"produce.growth=5%", fmt.Sprintf("retention.ms=%dd", 2*days), "timestamp.shift=20d"}).Draw(t, "more")
		size := answer.Size{AnswerOnly: true}
		before := ask(t, load(plan), size).Fullest
		assert.GreaterOrEqual(t, ask(t, load(plan+" "+more), size).Fullest.Peak, before.Peak)
		plan += fmt.Sprintf(" disk=%d ", before.Peak*95/100)
		for _, change := range []string{more, "retention.ms=-1"} {
			assert.Equal(t, answer.Fails, ask(t, load(plan+change), answer.Cluster{AnswerOnly: true}).Status, change)
		}
	})
}

func TestLossesAreMeasuredAgainstToday(t *testing.T) {
	t.Parallel()
	for _, q := range []answer.Question{answer.Cluster{}, answer.Size{For: "disk"}} {
		b := ask(t, steadyCluster(t, "", "ledger:retention.ms=2d"), q).Brief()
		assert.Equal(t, edits("ledger:retention.ms=2592000000"), b.Shortened)
		assert.Regexp(t, "(?i)deletes records", b.Headline)
	}
	row := inventory.Source{Name: "new.csv", Data: []byte("topic,topic.produce,segment.bytes,retention.ms\nnew,1kB/s,1MiB,90d\n")}
	added := scenarioOf("", append(sourcesOf(t, "testdata/steady-snapshot.json"), row)...)
	assert.NotContains(t, ask(t, added, answer.Size{For: "retention", Topic: "new"}).Brief().Headline, "deletes")
	solved := ask(t, steadyCluster(t, "", "ledger:topic.produce=2kB/s"), answer.Size{For: "retention", Topic: "ledger"})
	assert.Equal(t, edits("ledger:retention.ms=2592000000"), solved.Brief().Shortened)

	longer := ask(t, steadyCluster(t, "", "ledger:retention.ms=365d"), answer.Cluster{}).Brief()
	assert.Empty(t, longer.Shortened)
	require.NotEmpty(t, longer.Fixes)
	for _, fix := range longer.Fixes {
		assert.False(t, fix.DeletesRecords, "%v keeps more than today's 30 days", fix.Settings)
	}
}

func TestAnUnlimitedNeighbourLimitsTheAnswerForATopic(t *testing.T) {
	t.Parallel()
	// audit fills its one disk in five years, and would take thirty to fill all six.
	s := answer.Load(answer.Input{Topics: []string{"clicks", "audit"}, Topic: "clicks", Settings: pairs(
		"brokers=6 disk=1TB topic.produce=1MB/s retention.ms=1d audit:topic.produce=6kB/s audit:retention.ms=-1 audit:partitions=1")})
	a := ask(t, s, answer.Partition{})
	assert.Equal(t, answer.Fails, a.Status)
	require.NotEmpty(t, a.Brief().Fixes)
	assert.Regexp(t, "^for the next .* only", a.Brief().Fixes[0].Effect)
}

func TestAFixOfAComparisonIsMeasuredAgainstItsBaseline(t *testing.T) {
	t.Parallel()
	s := load("topic.produce=20MB/s replication.factor=3 retention.ms=2d brokers=6 disk=3TB")
	fixes := ask(t, s, answer.Compare{With: s.With(nil, pairs("retention.ms=4d")...)}).Brief().Fixes
	assert.Contains(t, fmt.Sprint(fixes), "retention.ms=66h")
	assert.False(t, slices.ContainsFunc(fixes, func(f answer.Fix) bool { return f.DeletesRecords }))
}
