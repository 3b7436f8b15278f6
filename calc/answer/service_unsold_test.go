package answer_test

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/sizing"
)

// proposedBrokers returns the numbers of brokers in the fixes of an answer.
func proposedBrokers(a *answer.Answer) (all []int) {
	for _, fix := range shownFixes(a) {
		for setting := range strings.FieldsSeq(fix) {
			if n, err := strconv.Atoi(strings.TrimPrefix(setting, "brokers=")); err == nil {
				all = append(all, n)
			}
		}
	}
	return all
}

func TestHuaweiHasItsLimitsInEveryQuestion(t *testing.T) {
	t.Parallel()
	const topic = "throughput=1GB/day replicas=3 brokers=3 "
	for unsold, sold := range map[string]string{
		"retention=721h": "retention=720h", "retention=59min": "retention=1h", "brokers=51": "brokers=50", "partitions=201": "partitions=200",
		"retention=45d": "retention=45d cleanup.policy=compact keys=1000",
	} {
		for _, q := range []answer.Question{answer.Service{ID: "huawei"}, answer.Cluster{AnswerOnly: true}, answer.Partition{}, answer.Size{AnswerOnly: true}} {
			want := brief.Unknown // only one API states the limits of a topic
			if strings.HasPrefix(unsold, "brokers=") {
				want = brief.Fails
			}
			assert.Equal(t, want, ask(t, loadOnService("huawei", topic+unsold), q).Brief().Status, "%s in %T", unsold, q)
			assert.NotEqual(t, brief.Fails, ask(t, loadOnService("huawei", topic+sold), q).Brief().Status, "%s in %T", sold, q)
		}
	}
	assert.Contains(t, ask(t, loadOnService("huawei", topic+"disk=300GB"), answer.Size{For: sizing.Retention}).Brief().Headline, "30 days")
	for throughput, fits := range map[string]bool{"200MB/s": false, "90MB/s": true} {
		s := loadOnService("huawei", "retention=3d replicas=3 disk=2TB throughput="+throughput)
		assert.Equal(t, fits, solutionOf(ask(t, s, answer.Size{For: sizing.Brokers, AnswerOnly: true})).Fits, throughput)
	}
}

// A broker of 2 TB holds 2 MB/s of this topic, so the loads need 40 to 48 brokers, and 53 to 59.
func TestNoFixHasMoreBrokersThanHuaweiSells(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(217, 1))
	for _, rate := range []int{80 + random.IntN(16), 106 + random.IntN(12)} {
		settings := fmt.Sprintf("retention=3d replicas=3 disk=2TB brokers=%d throughput=%dMB/s", 28+random.IntN(10), rate)
		for _, q := range []answer.Question{answer.Service{ID: "huawei"}, answer.Cluster{}} {
			counts := proposedBrokers(ask(t, loadOnService("huawei", settings), q))
			assert.Equal(t, rate < 100, counts != nil, "%s in %T", settings, q)
			for _, n := range counts {
				assert.LessOrEqual(t, n, 50, "%s in %T", settings, q)
			}
		}
	}
}

func TestAClusterInOneZoneKeepsItsBrokers(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(217, 2))
	for _, c := range []struct {
		service, layout string
		grows           bool
	}{
		{"yandex", "brokers=1", false}, {"yandex", "brokers=3 racks=1", false}, {"huawei", "brokers=1", false},
		{"yandex", "brokers=2", true}, {"yandex", "brokers=3 racks=3", true}, {"huawei", "brokers=3 racks=1", true},
	} {
		today := fmt.Sprintf("%s disk=300GB disk.used=%d%% replicas=1 partitions=12", c.layout, 84+random.IntN(8)) + runningFor3Days
		assert.Equal(t, !c.grows, strings.Contains(compareOn(t, c.service, today, "brokers=6").Brief().Headline, "rejects"), "%+v", c)
		s := loadOnService(c.service, today)
		var counts []int
		for _, a := range []*answer.Answer{ask(t, s, answer.Service{ID: c.service}), ask(t, s, answer.Cluster{}), compareOn(t, c.service, today, "retention=4d")} {
			counts = append(counts, proposedBrokers(a)...)
		}
		assert.Equal(t, c.grows, counts != nil, "%+v: %v", c, counts)
		_, err := answer.Ask(t.Context(), s, answer.Size{For: sizing.Brokers, Baseline: s, AnswerOnly: true})
		assert.Equal(t, c.grows, err == nil, "%+v: %v", c, err)
	}
	plan := loadOnService("yandex", "brokers=1 disk=300GB throughput=100GB/day retention=3d replicas=1 partitions=12")
	assert.NotEmpty(t, proposedBrokers(ask(t, plan, answer.Service{ID: "yandex"})), "a new cluster can be ordered in any size")
}

func TestOnlySomeChangesOfDisksAndZonesAreSold(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ service, layout, unsold, sold string }{
		{"yandex", "brokers=3", "disk=250GB", "disk=350GB"},
		{"yandex", "brokers=3 racks=3", "brokers=4", "brokers=6"},
		{"huawei", "brokers=1", "disk=400GB", "retention=4d"},
	} {
		today := c.layout + " disk=300GB disk.used=30% replicas=1" + runningFor3Days
		assert.Contains(t, compareOn(t, c.service, today, c.unsold).Brief().Headline, "rejects", c)
		assert.NotEqual(t, brief.Fails, compareOn(t, c.service, today, c.sold).Brief().Status, c)
	}
	for brokers, fits := range map[string]bool{"brokers=1": false, "brokers=3": true} {
		s := loadOnService("huawei", brokers+" disk=300GB disk.used=90% replicas=1"+runningFor3Days)
		assert.Equal(t, fits, solutionOf(ask(t, s, answer.Size{For: sizing.Disk, AnswerOnly: true})).Fits, brokers)
	}
	solved := solutionOf(ask(t, loadOnService("yandex", "racks=3 disk=300GB throughput=100GB/day retention=3d replicas=3"), answer.Size{AnswerOnly: true}))
	require.True(t, solved.Fits)
	assert.Equal(t, 6, *solved.Brokers, "four would hold the data")
}

func TestOnlyAFullDiskAssumesNoAutoscaling(t *testing.T) {
	t.Parallel()
	const today = "brokers=3 disk=400GB "
	for _, c := range []struct {
		load, change string
		isNoted      bool
	}{
		{"", "disk=200GB", false}, {"throughput=50GB/day", "disk=200GB", false}, {"throughput=10GB/day", "retention=8d", false},
		{"throughput=50GB/day", "retention=14d", true}, {"disk.used=60% disk.growth=2GB/day", "disk=200GB", true},
	} {
		text := allText(compareOn(t, "msk", today+c.load, c.change).Brief())
		assert.Equal(t, c.isNoted, strings.Contains(text, "assumes no autoscaling"), "%+v: %s", c, text)
		assert.NotContains(t, text, "The date", c)
	}
}
