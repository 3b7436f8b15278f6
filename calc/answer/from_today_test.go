package answer_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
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
	const brokers, segment = 6, 64 * calc.MiB
	random := rand.New(rand.NewPCG(123, 1))
	for draw := range testsize.Pick(8, 64) {
		rate, hours := 200+random.IntN(800), 12+random.IntN(60) // in kB/s
		partitions, replicas := brokers, 1+random.IntN(3)
		changedAt := calc.Millis(hours+30+random.IntN(20)) * calc.Hour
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
		horizon := changedAt + calc.Millis(max(longest, hours)+36)*calc.Hour
		description, err := json.Marshal(object{
			"format": "partsize-cluster/1", "horizon": horizon.Text(), "settings": settings, "topics": topics, "steps": steps,
			"brokers": []object{{"count": brokers, "log.dirs": []string{"/data"}, "size": "10TB"}},
		})
		require.NoError(t, err)
		reference := ask(t, answer.Load(answer.Input{Files: []inventory.Source{{Name: "c.json", Data: description}}}), answer.Cluster{}).Detail.(*fleet.Result)
		fullest := func(from, to calc.Millis) (peak calc.Bytes) {
			for _, dir := range reference.Dirs {
				peak = max(peak, slices.Max(dir.High[from/reference.Span:to/reference.Span+1]))
			}
			return peak
		}

		question := baseline + " --with " + strings.Join(changes, " ")
		got := change(t, baseline, strings.Join(changes, " ")).Transition
		require.NotNil(t, got, question)
		within := float64(2 * segment * calc.Bytes(held))
		assert.InDelta(t, int64(fullest(changedAt-calc.Hour, changedAt-reference.Span)), int64(got.Today), within, "today: %s", question)
		assert.InDelta(t, int64(fullest(changedAt+reference.Span+10*calc.Minute, horizon)), int64(got.Highest), within, "highest: %s", question)
		require.NotNil(t, got.Settled, question)
		assert.InDelta(t, int64(fullest(horizon-12*calc.Hour, horizon)), int64(*got.Settled), within, "settled: %s", question)
	}
}

const running = "throughput=10MB/s retention=3d partitions=24 replicas=3 brokers=6 disk=2TB "

// Each disk of that cluster stores 1.31 TB, and receives 0.432 TB a day.
func TestAChangeStartsFromTheSteadyState(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		change, status, headline string
		after                    float64 // in TB
	}{
		{"retention=7d", "fails", `full after 1 day 1[34] hours$`, 3.04},
		{"throughput=2x", "fails", `full after 1 day 1[34] hours$`, 2.61},
		{"throughput=3MB/s retention=10d", "fails", `full after 5 days`, 2.22},
		{"throughput=3MB/s retention=8d", "tight", `above 80 % for about 4 days, starting in 2 days`, 1.96},
		{"throughput=3MB/s retention=4d", "ok", `peaks at 72 %`, 1.44},
		{"throughput=3MB/s", "ok", `settles at 20 %`, 0.40},
		{"throughput=3MB/s disk=1.5TB", "ok", `stays above 80 % for about \d+ hours`, 0.40},
		{"throughput=3MB/s disk=1TB", "fails", `full from the start`, 1.31},
		{"retention=1d disk=1TB", "ok", `peaks at 45 %`, 0.446},
		{"replicas=5", "fails", `full during the reassignment`, 2.19},
		{"fraud:throughput=2MB/s", "ok", `peaks at 79 %`, 1.58},
	} {
		b := change(t, running, c.change)
		assert.Equal(t, c.status, b.Status, c.change)
		assert.Regexp(t, c.headline, b.Headline, c.change)
		assert.InEpsilon(t, c.after*1e12, float64(barOf(t, b, "After").Peak), 0.015, c.change)
		assert.Equal(t, c.status == "fails", len(b.Fixes) > 0, "%s: waiting is enough unless a disk fills up", c.change)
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
	const tiered = running + "retention=30d remote.storage.enable=true local.retention.ms=3d "
	longer := change(t, tiered, "local.retention.ms=80h")
	assert.Equal(t, "ok", longer.Status)
	assert.Contains(t, longer.Headline, "if it starts empty")
	assert.Equal(t, "unknown", change(t, tiered, "throughput=3MB/s local.retention.ms=10d").Status)
	assert.Equal(t, "ok", change(t, tiered+"disk=4TB", "throughput=3MB/s local.retention.ms=10d").Status)
	assert.NotContains(t, change(t, tiered, "local.retention.ms=1d").Headline, "empty")
	assert.Equal(t, "unknown", change(t, running+"disk=1TB", "throughput=1MB/s retention=10d").Status, "the baseline does not fit")

	const beside = "partitions=12 replicas=3 brokers=6 disk=2TB a:topic.size=3TB a:oldest.record=3d a:retention=3d b:throughput=1MB/s b:retention=-1"
	assert.Contains(t, change(t, beside, "a:retention=20d b:retention=30d").Headline, "if topic b starts empty")
}

func TestOldRecordsStayInTheirPartitions(t *testing.T) {
	t.Parallel()
	const hot = "topic.size=900GB partitions=1 replicas=3 brokers=6 disk=400GB retention=7d oldest.record=7d"
	assert.InEpsilon(t, 450e9, float64(barOf(t, change(t, hot, "partitions=12 retention=14d"), "After").Peak), 0.02)
	assert.InEpsilon(t, 150e9, float64(barOf(t, change(t, hot, "partitions=12"), "After").Peak), 0.06)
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
	b := change(t, "brokers=6 disk=2TB disk.used=60% replicas=3", "fraud:throughput=2MB/s fraud:retention=3d")
	assert.InEpsilon(t, 1.2e12+259e9, float64(barOf(t, b, "After").Peak), 0.015)
	assert.Contains(t, b.Question, "New topic fraud")

	_, err := answer.Ask(t.Context(), load("brokers=6 disk=2TB disk.used=60% fraud:throughput=2MB/s"), answer.Cluster{})
	assert.ErrorContains(t, err, "partsize compare brokers=6 disk=2TB 'disk.used=60%' --with fraud:throughput=2MB/s")
	_, err = answer.Ask(t.Context(), load("disk=2TB disk.used=60%"), answer.Cluster{})
	assert.ErrorContains(t, err, "needs the number of brokers")
}
