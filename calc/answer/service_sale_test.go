package answer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/sizing"
)

const runningFor3Days = " retention=3d today=steady-state"

func solutionOf(a *answer.Answer) *sizing.Result { return a.Detail.(*sizing.Result) }

func findingsOf(a *answer.Answer) string { return spaced(strings.Join(a.Brief().Findings, " ")) }

func TestOnlyAChangeMustBeOnSale(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ service, today, unsold, status, sold string }{
		{"msk", "disk=1000GiB", "disk=1004GiB", brief.Fails, "disk=1010GiB"},
		{"msk", "disk=50GiB", "disk=80GiB", brief.Tight, "disk=101GiB"},
		{"aiven", "storage=600GiB", "brokers=4", brief.Fails, "brokers=6"},
		{"aiven", "storage=607GiB", "storage=650GiB", brief.Tight, "storage=667GiB"},
		{"aiven", "disk=200GiB", "disk=205GiB", brief.Tight, "disk=210GiB"},
		{"tencent-ckafka", "storage=550GB", "storage=650GB", brief.Fails, "storage=700GB"},
		{"tencent-ckafka", "storage=500GB", "brokers=6", brief.Fails, "retention=2d"},
		{"tencent-ckafka", "disk=200GB", "disk=220GB", brief.Tight, "disk=233.33GB"},
	} {
		today := c.today + " brokers=3 disk.used=50%" + runningFor3Days
		assert.Equal(t, c.status, compareOn(t, c.service, today, c.unsold).Brief().Status, "%+v", c)
		assert.Equal(t, brief.OK, compareOn(t, c.service, today, c.sold).Brief().Status, "%+v", c)
	}
}

func TestTheFixOfARejectedPurchaseMakesRoom(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ service, today, change string }{
		{"msk", "disk=1000GiB disk.used=88%", "disk=900GiB"},
		{"msk", "disk=1000GiB disk.used=88%", "disk=1004GiB"},
		{"msk", "disk=1000GiB disk.used=40%", "disk=900GiB"},
		{"tencent-ckafka", "storage=500GB disk.used=80%", "brokers=6"},
		{"tencent-ckafka", "storage=500GB disk.used=95%", "storage=510GB"},
		{"hdinsight", "disk=1000GiB disk.used=70%", "disk=2000GiB"},
	} {
		today := c.today + " brokers=3" + runningFor3Days
		fixes := shownFixes(compareOn(t, c.service, today, c.change))
		require.NotEmpty(t, fixes, "%+v", c)
		for _, fix := range fixes {
			assert.Equal(t, brief.OK, compareOn(t, c.service, today, c.change+" "+fix).Brief().Status, "%+v with %s", c, fix)
		}
	}
}

func TestMoreBrokersAddNoStorageWhereTheServiceChoosesThem(t *testing.T) {
	t.Parallel()
	const today = "storage=600GB disk.used=80%" + runningFor3Days
	assert.InDelta(t, 80, levelOf(compareOn(t, "tencent-ckafka", today, "brokers=6")), 1.5)
	assert.Contains(t, spaced(compareOn(t, "aiven", today, "brokers=6").Brief().Question), "storage 600GB → 1200GB")

	tencent, aiven := loadOnService("tencent-ckafka", today), loadOnService("aiven", today)
	_, err := answer.Ask(t.Context(), tencent, answer.Size{For: sizing.Brokers, Baseline: tencent})
	assert.ErrorContains(t, err, "solve for disk")
	assert.Contains(t, spaced(ask(t, tencent, answer.Size{For: sizing.Disk, Baseline: tencent}).Brief().Headline), "700 GB of storage")
	assert.True(t, solutionOf(ask(t, aiven, answer.Size{For: sizing.Brokers, Baseline: aiven})).Fits)
}

func TestFiveTimesTheStorageNeedsAnotherPlan(t *testing.T) {
	t.Parallel()
	const today = "storage=600GiB disk.used=70%" + runningFor3Days
	for change, isBeyond := range map[string]bool{"storage=3000GiB": false, "storage=3050GiB": true, "retention=6d": false, "retention=30d": true} {
		assert.Equal(t, isBeyond, strings.Contains(findingsOf(compareOn(t, "aiven", today, change)), "another plan"), change)
	}
	baseline := loadOnService("aiven", today)
	solved := ask(t, baseline.With(nil, pairs("retention=30d")...), answer.Size{For: sizing.Disk, Baseline: baseline})
	assert.Contains(t, findingsOf(solved), "another plan")
}

func TestATotalStorageCostsItsSize(t *testing.T) {
	t.Parallel()
	const price = " disk.price=1"
	total := compareOn(t, "tencent-ckafka", "storage=500GiB disk.used=70%"+runningFor3Days+price, "storage=1000GiB")
	assert.Equal(t, int64(1000_00), total.Cost())
	instance := compareOn(t, "apsaramq", "disk=18TiB partitions=24 throughput=1MB/s retention=7d"+price, "disk=24TiB")
	assert.Equal(t, int64(24*1024_00), instance.Cost())
	solved := ask(t, loadOnService("tencent-ckafka", "brokers=3 throughput=1MB/s retention=3d"+price), answer.Size{})
	assert.Contains(t, solved.Summary+findingsOf(solved), "storage=800GB")
	assert.InDelta(t, 800e9/(1<<30)*100, solved.Cost(), 50)
}

func TestSizeOnGoogleSaysHowMuchIsStored(t *testing.T) {
	t.Parallel()
	for _, topic := range []string{"", "orders:"} {
		a := ask(t, loadOnService("google", topic+"throughput=10MB/s retention=7d replicas=3"), answer.Size{})
		assert.Regexp(t, `stores 6\.0\d TB, or 18\.\d TB with replicas`, spaced(a.Brief().Headline))
		assert.Contains(t, findingsOf(a), "local disk")
	}
	_, err := answer.Ask(t.Context(), loadOnService("google", "throughput=10MB/s brokers=3 disk=1TB"), answer.Size{For: sizing.Retention})
	assert.ErrorContains(t, err, "local disk")
}
