package answer_test

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
)

// Partitions that roll every 7 days, and not together, store 3.5 days more than their retention.
func TestTypedPartitionsAddNothingToTheDiskUsage(t *testing.T) {
	t.Parallel()
	const today = "brokers=6 disk=100GB replicas=3 disk.used=75% today=steady-state partitions=240 retention=7d "
	for changes, days := range map[string]float64{
		"throughput=1x": 10.5, "throughput=0.9x": 10.5, "segment.ms=6h": 10.5, "throughput=1.15x": 1.15 * 10.5, "retention=14d": 17.5,
		"throughput=0.25x retention=14d": 10.5 + 7*0.25,
	} {
		for _, added := range []string{"", " new:throughput=1B/s new:partitions=1"} {
			b := change(t, today, changes+added)
			assert.InEpsilon(t, 75e9, float64(barOf(t, b, "Before").Peak), 0.01, changes+added)
			assert.InEpsilon(t, 75e9*days/10.5, float64(b.Transition.Highest), 0.015, changes+added)
			assert.Equal(t, days == 10.5, b.Status == "ok", changes+added)
		}
	}
	for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}} {
		assert.Equal(t, "ok", ask(t, answer.Load(answer.Input{Settings: pairs(today)}), q).Brief().Status)
	}
	oneTopic := "brokers=6 disk=100GB replicas=3 topic.size=460GB partitions=240 retention=7d"
	assert.Equal(t, "fails", change(t, oneTopic, "throughput=1x").Status, "its partitions do roll together")
}

func TestUploadsThatNeverCatchUpDoNotSettle(t *testing.T) {
	t.Parallel()
	const today = "a:throughput=4MB/s retention=1d partitions=24 replicas=3 brokers=3 disk=20TB horizon=10d "
	const quota = "segment.bytes=10MB remote.log.manager.copy.max.bytes.per.second="
	for uploads, settles := range map[string]bool{"remote.upload.rate=160kB/s": false, "remote.upload.rate=1MB/s": true, quota + "100kB": false, quota + "8MB": true} {
		for _, other := range []string{"", "b:throughput=1kB/s b:segment.ms=1h"} {
			b := change(t, today+other, "remote.storage.enable=true local.retention.ms=6h "+uploads)
			assert.Equal(t, settles, b.Transition.Settled != nil, "%s %s", uploads, other)
		}
	}
}

func TestLocalRetentionOutlastsTieringOnAmazonMSK(t *testing.T) {
	t.Parallel()
	settings := pairs("throughput=10MB/s retention=3d partitions=24 replicas=3 brokers=6 disk=1TB remote.storage.enable=true local.retention.ms=6h")
	for service, peak := range map[string]float64{"amazon-msk": 111e9, "": 1310e9} {
		today := answer.Load(answer.Input{Settings: settings, Service: service})
		changed := today.With(nil, pairs("remote.storage.enable=false")...)
		ofCluster, err := answer.CompareClusters(t.Context(), today, changed)
		require.NoError(t, err)
		for _, b := range []answer.Brief{ask(t, today, answer.Compare{With: changed}).Brief(), ofCluster.Brief()} {
			assert.InEpsilon(t, peak, float64(barOf(t, b, "After").Peak), 0.02, service)
			assert.Contains(t, b.Headline, "deletes", service)
		}
	}
}

func TestTheRestOfTheDiskUsageIsNoTopic(t *testing.T) {
	t.Parallel()
	for others, want := range map[string]string{
		"disk.used=60%": "beside other data", "disk.used=60% b:topic.size=1TB": "beside 1 other topic and other data", "b:topic.size=1TB": "beside 1 other topic$",
	} {
		in := answer.Input{Topic: "a", Settings: pairs("brokers=6 disk=2TB replicas=3 retention=3d a:topic.size=1TB " + others)}
		assert.Regexp(t, want, ask(t, answer.Load(in), answer.Partition{}).Brief().Question)
	}
}

func TestOneSettingCompletesAnEmptyRow(t *testing.T) {
	t.Parallel()
	table := "topic,partitions,replicas,throughput,retention\norders,24,3,10MB/s,3d\n_schemas,,,,\n"
	in := answer.Input{Files: []inventory.Source{{Name: "topics.csv", Data: []byte(table)}}, Settings: pairs("brokers=6")}
	_, err := answer.Ask(t.Context(), answer.Load(in), answer.Size{})
	require.Error(t, err)
	first := regexp.MustCompile(`_schemas:[^)]+`).FindString(err.Error())
	in.Settings = pairs("brokers=6 " + first)
	assert.Contains(t, ask(t, answer.Load(in), answer.Size{AnswerOnly: true}).Brief().Headline, "needs 1.65 TB", first)
}
