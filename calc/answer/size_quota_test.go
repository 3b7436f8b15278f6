package answer_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/sizing"
)

func TestSizeStaysWithinTheUploadQuota(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	idle := strings.Replace(withQuota, "topic.produce=400kB/s ", "", 1)
	for settings, want := range map[string]string{
		idle + "brokers=2 disk=200GB":                       "The upload quota allows up to 200 kB/s for the topic",
		idle + "brokers=2 disk=200GB rf=2 survive=broker":   "The upload quota allows up to 100 kB/s for the topic",
		idle + "brokers=2 disk=2GB " + uploadQuota + "=1GB": "The disks allow up to",
		withQuota + "disk=200GB":                            "The cluster needs 4 brokers, to stay within the upload quota",
	} {
		b := ask(t, load(settings), answer.Size{}).Brief()
		assert.Contains(t, b.Headline, want, settings)
		assert.Equal(t, "ok", b.Status, settings)
	}
}

func TestOnePartitionPerBrokerLeavesATenthOfTheQuota(t *testing.T) {
	t.Parallel()
	if !testsize.Full() {
		t.Skip("it takes seconds to simulate uploads that wait for the quota")
	}
	b := ask(t, load(withQuota+"brokers=2 disk=200GB partitions=2"), answer.Size{For: "throughput"}).Brief()
	assert.Contains(t, b.Headline, "The upload quota allows up to 180 kB/s")
}

func TestAQuotaThatNeedsAHugeClusterIsRaised(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	b := ask(t, load(withQuota+"topic.produce=8MB/s partitions=128 disk=200GB"), answer.Size{}).Brief()
	assert.Equal(t, "fails", b.Status)
	assert.Contains(t, b.Fixes[0].Settings[0], uploadQuota)
}

func TestTodaysThroughputIsJudgedByTheUploadQuota(t *testing.T) {
	t.Parallel()
	measured := strings.Replace(withQuota, "topic.produce=400kB/s ", "topic.size=1500MB oldest.record=1h ", 1)
	b := ask(t, load(measured+"brokers=2 disk=200GB"), answer.Size{}).Brief()
	assert.Equal(t, "fails", b.Status)
	assert.Contains(t, b.Headline, "Uploads fall behind")
}

func TestSolvedBrokersAreTheFewestThatUpload(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	for range testsize.Pick(1, 4) {
		settings := withQuota + fmt.Sprintf("horizon=12h disk=200GB topic.produce=%dkB/s partitions=%d", 150+random.IntN(600), 12+random.IntN(40))
		brokers := *ask(t, load(settings), answer.Size{}).Detail.(*sizing.Result).Brokers
		statusOn := func(brokers int) string {
			return ask(t, load(fmt.Sprintf("%s brokers=%d", settings, brokers)), answer.Cluster{}).Brief().Status
		}
		assert.Equal(t, "ok", statusOn(brokers), settings)
		assert.Equal(t, "tight", statusOn(brokers-1), settings)
	}
}
