package answer_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/sizing"
)

// The tests of this file ask what an operator asks after a verdict: a solved value, a fix or the commands.

// A retention after --with was never applied, so only today's says whether a solved one deletes records.
func TestASolvedRetentionDeletesOnlyBelowTodays(t *testing.T) {
	t.Parallel()
	const table = "topic,partitions,replicas,retention,%s\norders,12,3,2d,%s\nlogs,12,3,2d,%[2]s\n"
	for _, form := range []string{fmt.Sprintf(table, "throughput", "400GB/d"), fmt.Sprintf(table, "size", "2.4TB")} {
		today := answer.Load(answer.Input{Files: []inventory.Source{{Name: "topics.csv", Data: []byte(form)}}, Settings: pairs("brokers=6 disk=2TB")})
		for changes, deletes := range map[string]bool{"orders:retention=30d": false, "orders:retention=30d orders:throughput=5x": true} {
			b := ask(t, today.With(nil, pairs(changes)...), answer.Size{For: sizing.Retention, Topic: "orders", Baseline: today}).Brief()
			assert.Equal(t, deletes, strings.Contains(b.Headline, "deletes records"), "%s%s: %s", form, changes, b.Headline)
		}
	}
}

func TestSolvedBrokersNeedOnlyHoldDataThatExpires(t *testing.T) {
	t.Parallel()
	today := load("throughput=6MB/s retention=7d partitions=24 replicas=3 brokers=6 disk=2000GiB") // 85 % full
	for changes, want := range map[string]string{
		"throughput=0.2x": "6", "remote.storage.enable=true local.retention.ms=1d": "6", "throughput=1.1x": "8",
		"throughput=0.2x disk=1100GiB": "12", // today's brokers cannot hold it
	} {
		a := ask(t, today.With(nil, pairs(changes)...), answer.Size{For: sizing.Brokers, Baseline: today})
		assert.Equal(t, want, a.Plan().Solved[0].Value, changes)
	}
}

// The deletion leaves 50 %, and the records of logs then stay until they expire.
func TestAPeakAfterADeletionIsShown(t *testing.T) {
	t.Parallel()
	const today = "brokers=3 disk=1TB replicas=3 partitions=3 orders:throughput=50GB/d orders:retention=10d logs:throughput=450GB/d logs:retention=1d"
	const changes = "orders:retention=1d logs:throughput=50GB/d logs:retention="
	within := comparedClusters(t, today, changes+"5d")
	assert.Equal(t, "ok", within.Status)
	assert.InEpsilon(t, 700e9, float64(barOf(t, within, "Highest").Peak), 0.03)
	above := comparedClusters(t, today, changes+"8d")
	assert.Equal(t, "tight", above.Status)
	assert.InEpsilon(t, 850e9, float64(barOf(t, above, "After").Peak), 0.03)
}

func TestAMeasuredCompactedTopicWithholdsNoFix(t *testing.T) {
	t.Parallel()
	for form, today := range adviceForms(4) {
		b := comparedClusters(t, today+" users:cleanup.policy=compact users:topic.size=600GB users:partitions=12", "throughput=1.8x")
		assert.Regexp(t, `^\[{\[throughput=1\.\d+x\].*\[disk=`, fmt.Sprint(b.Fixes), form)
		assert.Contains(t, fmt.Sprint(b.Findings), "today's size of topic users", form)
	}
}

func TestARejectedChangeGetsNoFixForItsDisks(t *testing.T) {
	t.Parallel()
	today := answer.Load(answer.Input{Service: "amazon-msk", Settings: pairs("brokers=3 disk=1000GiB disk.used=68% retention=3d")})
	for changes, isAccepted := range map[string]bool{"throughput=3x brokers=5": false, "throughput=3x brokers=6": true} {
		b := ask(t, today, answer.Compare{With: today.With(nil, pairs(changes)...)}).Brief()
		require.NotEmpty(t, b.Fixes, changes)
		assert.Equal(t, isAccepted, strings.Contains(fmt.Sprint(b.Fixes), "disk="), changes)
	}
}

func TestExportsOfAChangeToMeasuredReplicas(t *testing.T) {
	t.Parallel()
	drawn := drawFluidCluster(rand.New(rand.NewPCG(7, 8)))
	for _, form := range clusterForms {
		if !form.isPlaced {
			continue
		}
		baseline, files := form.enter(drawn)
		today := answer.Load(answer.Input{Files: files, Settings: pairs(baseline), Topic: "fraud"})
		added := today.With(nil, pairs("fraud:throughput=1MB/s fraud:partitions=6 fraud:replicas=3 fraud:retention=1d")...)
		o, err := answer.Export(t.Context(), answer.Change{Before: today, After: added}, export.KafkaConfigs)
		require.NoError(t, err, form.name)
		assert.Contains(t, o.Text, "--topic fraud --partitions 6 --replication-factor 3", form.name)

		for brokers, removes := range map[string]bool{" brokers=3": true, " brokers=4": false} {
			moves, err := exportMoves(t, answer.Load(answer.Input{Files: files, Settings: pairs(baseline + brokers)}))
			require.NoError(t, err, form.name)
			assert.Equal(t, removes, strings.Contains(fmt.Sprint(moves.Warnings), "The change removes broker"), form.name+brokers)
		}
	}
}

func TestTheBaselineShowsNoThroughputOfAnAssumedRetention(t *testing.T) {
	t.Parallel()
	const today = "brokers=4 disk=1TB disk.used=72% old:topic.size=800GB old:replicas=2 old:partitions=16"
	assert.NotRegexp(t, `B/s|retention`, comparedClusters(t, today, "old:replicas=3").Question)
	assert.Regexp(t, `B/s.*retention`, comparedClusters(t, today+" old:retention=7d", "old:replicas=3").Question)
}
