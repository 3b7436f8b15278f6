package answer_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// change compares a baseline with some changes, as the CLI does.
func change(t *testing.T, baseline, changes string, files ...inventory.Source) answer.Brief {
	t.Helper()
	today := answer.Load(answer.Input{Files: files, Settings: pairs(baseline)})
	changed := today.With(nil, pairs(changes)...)
	a, err := answer.Ask(t.Context(), today, answer.Compare{With: changed})
	if invalid, ok := err.(*answer.Invalid); ok && invalid.NeedsTopic {
		a, err = answer.CompareClusters(t.Context(), today, changed)
	}
	require.NoError(t, err, "%s --with %s", baseline, changes)
	return a.Brief()
}

func barOf(t *testing.T, b answer.Brief, label string) answer.Bar {
	t.Helper()
	i := slices.IndexFunc(b.Bars, func(bar answer.Bar) bool { return bar.Label == label })
	require.GreaterOrEqual(t, i, 0, "%s in %v", label, b.Bars)
	return b.Bars[i]
}

type object = map[string]any

// The reference has no stored data. It writes the baseline's records one by one, and then applies the change as a step.
func TestAComparisonEqualsAStepAfterTheSteadyState(t *testing.T) {
	t.Parallel()
	const brokers, segment = 6, 64 * units.MiB
	random := rand.New(rand.NewPCG(123, 1))
	for draw := range testsize.Pick(4, 64) {
		rate, hours := 200+random.IntN(800), 12+random.IntN(60) // in kB/s
		partitions, replicas := brokers, 1+random.IntN(3)
		changedAt := units.Millis(hours+30+random.IntN(20)) * units.Hour
		var changes []string
		var steps []object
		step := func(change string, all ...object) {
			changes = append(changes, change)
			for _, s := range all {
				s["at"] = changedAt.Text()
				steps = append(steps, s)
			}
		}
		quarters, longest := []int{1, 2, 6, 12}[random.IntN(4)], hours
		if draw%8 != 1 {
			step(fmt.Sprintf("a:throughput=%gx", float64(quarters)/4), object{"topic": "a", "traffic": fmt.Sprintf("%d/4", quarters)})
		}
		held := partitions * replicas / brokers
		switch draw % 4 {
		case 0, 1:
			longest = hours * []int{1, 6, 12}[random.IntN(3)] / 4
			retention := fmt.Sprintf("%dh", longest)
			step("a:retention="+retention, object{"topic": "a", "settings": object{"retention.ms": retention}})
		case 2:
			limit := fmt.Sprintf("%dMB", rate*hours*(1+random.IntN(3))/partitions)
			step("a:retention.bytes="+limit, object{"topic": "a", "settings": object{"retention.bytes": limit}})
		}
		if draw%4 == 3 || draw%8 == 4 {
			step("a:partitions=18", object{"topic": "a", "add_partitions": 12}, object{"topic": "a", "traffic": "1/3"})
			held *= 3
		}
		settings := object{"retention.ms": fmt.Sprintf("%dh", hours), "segment.bytes": segment.Text()}
		topicOf := func(name string) object {
			return object{"name": name, "partitions": partitions, "replication.factor": replicas, "produce": fmt.Sprintf("%dkB/s", rate)}
		}
		topics, baseline := []object{topicOf("a")}, fmt.Sprintf("a:throughput=%dkB/s", rate)
		if draw%2 == 1 {
			topics, baseline, held = append(topics, topicOf("b")), baseline+fmt.Sprintf(" b:throughput=%dkB/s", rate), held+replicas
		}
		if draw%3 == 0 {
			step(fmt.Sprintf("c:throughput=%dkB/s", rate), object{"create": topicOf("c")})
			held += replicas
		}
		baseline += fmt.Sprintf(" retention=%dh segment.bytes=%d partitions=%d replicas=%d brokers=%d disk=10TB", hours, segment, partitions, replicas, brokers)
		horizon := changedAt + units.Millis(max(longest, hours)+36)*units.Hour
		description, err := json.Marshal(object{
			"format": "partsize-cluster/1", "horizon": horizon.Text(), "settings": settings, "topics": topics, "steps": steps,
			"brokers": []object{{"count": brokers, "log.dirs": []string{"/data"}, "size": "10TB"}},
		})
		require.NoError(t, err)
		reference := ask(t, answer.Load(answer.Input{Files: []inventory.Source{{Name: "c.json", Data: description}}}), answer.Cluster{}).Detail.(*fleet.Result)
		fullest := func(from, to units.Millis) (peak units.Bytes) {
			for _, dir := range reference.Dirs {
				peak = max(peak, slices.Max(dir.High[from/reference.Span:to/reference.Span+1]))
			}
			return peak
		}

		question := baseline + " --with " + strings.Join(changes, " ")
		got := change(t, baseline, strings.Join(changes, " ")).Transition
		require.NotNil(t, got, question)
		within := float64(2 * segment * units.Bytes(held))
		assert.InDelta(t, int64(fullest(changedAt-units.Hour, changedAt-reference.Span)), int64(got.Today), within, "today: %s", question)
		assert.InDelta(t, int64(fullest(changedAt+reference.Span+10*units.Minute, horizon)), int64(got.Highest), within, "highest: %s", question)
		require.NotNil(t, got.Settled, question)
		assert.InDelta(t, int64(fullest(horizon-12*units.Hour, horizon)), int64(*got.Settled), within, "settled: %s", question)
	}
}

const running = "throughput=10MB/s retention=3d partitions=24 replicas=3 brokers=6 disk=2TB "

// Each disk of that cluster stores 1.31 TB, and receives 0.432 TB a day.
func TestTheTimesOfAChangeCountFromToday(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ change, status, headline string }{
		{"throughput=2x", "fails", `full after 1 day 1[34] hours$`},
		{"throughput=3MB/s retention=10d", "fails", `full after 5 days`},
		{"throughput=3MB/s retention=8d", "tight", `after 2 days.*above 80 % for about 4 days`},
		{"throughput=3MB/s disk=1.5TB", "ok", `stays above 80 % for about \d+ hours`},
		{"replicas=5", "fails", `full during the reassignment`},
	} {
		b := change(t, running, c.change)
		assert.Equal(t, c.status, b.Status, c.change)
		assert.Regexp(t, c.headline, b.Headline, c.change)
		assert.Equal(t, c.status != "ok", len(b.Fixes) > 0, c.change)
		assert.Equal(t, c.status == "fails", strings.Contains(fmt.Sprint(b.Fixes), "disk="), "%s: waiting is enough unless a disk fills up", c.change)
	}
}

// asTopicAndCluster returns a baseline of one topic, and the same beside a tiny second one, which makes it a comparison of clusters.
func asTopicAndCluster(traffic, rest string) []string {
	return []string{traffic + " " + rest, "a:" + traffic + " b:throughput=1kB/s " + rest}
}

func TestEveryLogThatSettlesHasDataToday(t *testing.T) {
	t.Parallel()
	const brokers = " retention=3d partitions=24 replicas=3 brokers=6 disk=2TB"
	for traffic, configs := range map[string]string{
		"throughput=10MB/s":                                "cleanup.policy=compact topic.keys=1000000000",
		"throughput=9MB/s":                                 "timestamp.shift=1h",
		"produce.series=0:417kB/s":                         "",
		"produce.series=0:600kB/s,12h:234kB/s,1d:repeat1d": "",
	} {
		b := change(t, traffic+" "+configs+brokers, "disk=400GB")
		assert.NotContains(t, b.Headline, "empty", traffic)
		assert.LessOrEqual(t, b.Transition.Today, barOf(t, b, "Before").Peak, traffic)
		assert.Contains(t, b.Headline, "does not fit", "%s: an empty log would take time to fill the disks", traffic)
	}
}

func TestRecordsWithoutTrafficStayUntilALimitDeletesThem(t *testing.T) {
	t.Parallel()
	for _, baseline := range asTopicAndCluster("throughput=1MB/s", "partitions=6 replicas=3 brokers=6 disk=4TB ") {
		expires := change(t, baseline+"retention=60d", "throughput=0x").Transition
		assert.Less(t, *expires.Settled, units.GiB, baseline)
		assert.InEpsilon(t, int64(60*units.Day), int64(*expires.SettlesAt), 0.02, baseline)
	}
	stays := change(t, running+"retention=-1 retention.bytes=100GB", "throughput=0x").Transition
	assert.InEpsilon(t, 1.2e12, float64(*stays.Settled), 0.02)
}

// Each broker leads 1.67 MB/s, and has to upload 396 GB before only 6 hours are left.
func TestTodaysBacklogSharesTheUploadQuota(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const tiering = "remote.storage.enable=true local.retention.ms=6h remote.log.manager.copy.max.bytes.per.second="
	for _, baseline := range asTopicAndCluster("throughput=10MB/s", "retention=3d segment.bytes=16MB partitions=24 replicas=3 brokers=6 disk=2TB") {
		for quota, days := range map[string]float64{"2MB": 13.75, "4MB": 1.96} {
			assert.InEpsilon(t, days*float64(units.Day), float64(*change(t, baseline, tiering+quota).Transition.SettlesAt), 0.05, "%s: %s", baseline, quota)
		}
	}
}

func TestTieringFreesNothingAtOnceInAnyForm(t *testing.T) {
	t.Parallel()
	c := fluidCluster{topics: []fluidTopic{{"orders", 1.2e6, 72, fluidPartitions}}, brokers: 4, replicas: 2, disk: 300e9}
	for _, form := range clusterForms {
		if form.isUsage || form.isTiered || form.hasPeak {
			continue
		}
		baseline, files := form.enter(c)
		way := change(t, baseline, "remote.storage.enable=true local.retention.ms=12h remote.upload.rate=200kB/s", files...).Transition
		assert.InEpsilon(t, int64(way.Today), int64(way.Highest), 0.03, form.name)
		assert.InEpsilon(t, int64(60*units.Hour), int64(*way.SettlesAt), 0.1, "%s: uploads are twice as fast as writes", form.name)
	}
}

func TestABrokerWithDataHasNotJustStarted(t *testing.T) {
	t.Parallel()
	const quick = "topic.size=120MB throughput=1MB/s retention=2min segment.bytes=1MiB log.retention.check.interval.ms=1s file.delete.delay.ms=1s horizon=1h"
	b := change(t, quick+" partitions=1 replicas=1 brokers=1 disk=1GB", "segment.bytes=4MiB")
	assert.InEpsilon(t, 123e6, float64(barOf(t, b, "Before").Peak), 0.02)
	assert.InEpsilon(t, 126e6, float64(b.Transition.Highest), 0.02)
}

// The old segments of 7 days stay while more records arrive, so the disks get fuller than they ever were, and settle lower.
func TestPullRequestsAndPlansHaveTheLevelsOfAComparison(t *testing.T) {
	t.Parallel()
	const brokers, orders = "brokers=6 disk=16GB", "partitions=24 replication.factor=3 retention.ms=7d "
	const was, now = "topic.produce=20kB/s segment.ms=7d", "topic.produce=30kB/s segment.ms=1h"
	table := func(row string) []inventory.Source {
		return []inventory.Source{{Name: "t.csv", Data: []byte("topic,partitions,replicas,retention,throughput,segment.ms\norders,24,3,7d," + row + "\n")}}
	}
	plan := typedPlan(brokers, "orders "+orders+now)
	plan.Baseline = new(typedPlan(brokers, "orders "+orders+was))
	for name, b := range map[string]answer.Brief{
		"compare":      change(t, brokers+" "+orders+was, now),
		"pull request": ask(t, load(brokers), answer.Diff{Before: table("20kB/s,7d"), After: table("30kB/s,1h")}).Brief(),
		"plan":         askPlan(t, plan).Brief(),
	} {
		assert.NotEqual(t, "ok", b.Status, name)
		assert.Contains(t, b.Headline, "86 %", name)
		assert.InEpsilon(t, 13.6e9, float64(barOf(t, b, "After").Peak), 0.01, name)
		assert.InEpsilon(t, 9.15e9, float64(*b.Transition.Settled), 0.01, name)
	}
}

func TestSlowUploadsFreeNoSpaceAtOnce(t *testing.T) {
	t.Parallel()
	const tiering = "retention=30d remote.storage.enable=true local.retention.ms=12h "
	assert.Regexp(t, `full after (1 day 2\d hours|2 days)`, change(t, running, tiering+"remote.upload.rate=100kB/s").Headline)
	assert.Equal(t, "ok", change(t, running, tiering).Status)
}

func TestABaselineWithoutKnownDataSaysSo(t *testing.T) {
	t.Parallel()
	const unlimited = running + "throughput=1MB/s retention=-1 horizon=10d"
	for _, needsRoom := range []string{"disk=1TB", "brokers=4", "replicas=4", "throughput=2x", "fraud:throughput=1MB/s"} {
		assert.Equal(t, "unknown", change(t, unlimited, needsRoom).Status, needsRoom)
	}
	for _, cannotTurn := range []string{"disk=4TB", "throughput=0.5x", "retention=7d disk=1TB"} {
		assert.Equal(t, "ok", change(t, unlimited, cannotTurn).Status, cannotTurn)
	}
	assert.Equal(t, "ok", change(t, unlimited+" throughput=1kB/s", "disk=1TB").Status, "a year of its records fits")
	assert.Equal(t, "unknown", change(t, running+"disk=1TB", "throughput=1MB/s retention=10d").Status, "the baseline does not fit")

	const beside = "partitions=12 replicas=3 brokers=6 disk=2TB a:topic.size=3TB a:oldest.record=3d a:retention=3d b:throughput=1MB/s b:retention=-1"
	assert.Contains(t, change(t, beside, "a:retention=20d b:retention=30d").Headline, "if topic b starts empty")
}

func TestOldRecordsStayInTheirPartitions(t *testing.T) {
	t.Parallel()
	const hot = "topic.size=900GB partitions=1 replicas=3 brokers=6 disk=400GB retention=7d oldest.record=7d"
	// A broker may have the old partition, with 300 GB, and 6 of the added ones. Each of the 7 receives 25 GB per week.
	assert.InEpsilon(t, 475e9, float64(barOf(t, change(t, hot, "partitions=12 retention=14d"), "After").Peak), 0.02)
	assert.InEpsilon(t, 175e9, float64(barOf(t, change(t, hot, "partitions=12"), "After").Peak), 0.06)
}

func TestATypedSettingChangesOnlyAMeasuredFile(t *testing.T) {
	t.Parallel()
	peakOf := func(table, settings string) float64 {
		files := []inventory.Source{{Name: "t.csv", Data: []byte(table)}}
		return float64(ask(t, answer.Load(answer.Input{Files: files, Settings: pairs("brokers=6 disk=4TB " + settings)}), answer.Cluster{}).Fullest.Peak)
	}
	const measured = "topic,partitions,replicas,retention,size\na,12,2,3d,6TB\n"
	assert.InEpsilon(t, 1.5e12, peakOf(measured, "replicas=3"), 0.02, "each copy has 3 TB")
	assert.InEpsilon(t, 1.2e12, peakOf(measured, "replicas=3 a:topic.size=7.2TB"), 0.02, "a typed size corrects the measurement")
	const both = "topic,partitions,replicas,retention,size,throughput\na,12,3,3d,7.8TB,10MB/s\n"
	assert.InEpsilon(t, 2.22e12, peakOf(both, "throughput=3MB/s retention=10d"), 0.02)
	const planned = "topic,partitions,replicas,retention,throughput\na,12,3,3d,10MB/s\n"
	assert.InEpsilon(t, 1.3e12, peakOf(planned, "throughput=3MB/s retention=10d"), 0.02)
}

func TestAFactorMultipliesTodaysThroughput(t *testing.T) {
	t.Parallel()
	const two = "a:throughput=2MB/s b:topic.size=1555GB b:oldest.record=3d retention=3d partitions=12 replicas=3 brokers=6 disk=4TB"
	for changes, megabytes := range map[string]float64{
		"throughput=2x": 8, "a:throughput=3x": 8, "throughput=2x b:throughput=3x": 10, "throughput=2x a:throughput=1MB/s": 5, "throughput=2x c:throughput=1MB/s": 9,
	} {
		assert.InEpsilon(t, megabytes*129.6e9, float64(*change(t, two, changes).Transition.Settled), 0.04, changes)
	}
	_, err := answer.Ask(t.Context(), load("throughput=2x brokers=3"), answer.Size{})
	assert.ErrorContains(t, err, "multiple of today's throughput")
}

func TestDiskUsedStandsForOneEvenTopic(t *testing.T) {
	t.Parallel()
	for _, disks := range []string{"brokers=6 disk=2TB", "brokers=5 disk=700GB volumes=3 replicas=3", "brokers=3 log.dirs=/a,/b disk=1TB replicas=2"} {
		b := ask(t, load(disks+" disk.used=60%"), answer.Cluster{}).Brief()
		for _, bar := range b.Bars {
			assert.InEpsilon(t, 0.6, float64(bar.Used)/float64(bar.Size), 0.001, disks)
		}
	}

	_, err := answer.Ask(t.Context(), load("brokers=6 disk=2TB disk.used=60% fraud:throughput=2MB/s"), answer.Cluster{})
	assert.ErrorContains(t, err, "may or may not include topic fraud")
	_, err = answer.Ask(t.Context(), load("disk=2TB disk.used=60%"), answer.Cluster{})
	assert.ErrorContains(t, err, "needs the number of brokers")
}
