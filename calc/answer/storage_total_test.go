package answer_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/sizing"
)

// A broker stores 300 GB, so its share of 300 GB is too small, and one of 1 TB is not.
func TestGuardsStorageIsTheTotalOnEveryService(t *testing.T) {
	t.Parallel()
	const topic = "throughput=100GB/day retention=3d replicas=3 partitions=6 brokers=3 "
	for _, service := range provider.Services() {
		for _, each := range []int{300, 1000} {
			same := fmt.Sprintf("disk=%dGB", each)
			if provider.StorageIsDisk(service.ID) {
				same = fmt.Sprintf("disk=%dGB", 3*each)
			} else if !provider.DividesStorage(service.ID) {
				continue
			}
			total := loadOnService(service.ID, fmt.Sprintf("%sstorage=%dGB", topic, 3*each))
			for _, q := range []answer.Question{answer.Cluster{AnswerOnly: true}, answer.Service{ID: service.ID}} {
				got, want := ask(t, total, q), ask(t, loadOnService(service.ID, topic+same), q)
				assert.Equal(t, want.Brief().Status, got.Brief().Status, "%s, %s, %T", service.ID, same, q)
				assert.Equal(t, want.Fullest, got.Fullest, "%s, %s, %T", service.ID, same, q)
			}
		}
	}
	for _, service := range []string{"msk", "huawei", "yandex"} {
		const today = "throughput=10GB/day retention=3d replicas=3 brokers=3 storage=300GB today=steady-state"
		assert.Equal(t, "fails", compareOn(t, service, today, "retention=60d").Brief().Status, service)
		assert.Equal(t, "ok", compareOn(t, service, today, "retention=4d").Brief().Status, service)
	}
}

const runningOnService = "brokers=6 disk=300GB disk.used=20% retention=3d replicas=3 today=steady-state"

func TestGuardsAChangeThatIsNotSoldIsRejected(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ service, unsold, sold string }{
		{"msk", "volumes=2", "disk=600GB"}, {"msk", "log.dirs=2", "disk=600GB"},
		{"huawei", "disk=200GB", "disk=400GB"}, {"huawei", "disk=350GB", "disk=400GB"}, {"huawei", "disk=450GB", "disk=500GB"},
		{"huawei", "storage=2100GB", "storage=2400GB"}, {"huawei", "brokers=3", "brokers=9"}, {"yandex", "brokers=3", "disk=350GB"},
	} {
		assert.Contains(t, compareOn(t, c.service, runningOnService, c.unsold).Brief().Headline, "rejects", c)
		assert.NotEqual(t, "fails", compareOn(t, c.service, runningOnService, c.sold).Brief().Status, c)
	}
	for service, want := range map[string]int{"huawei": 6, "yandex": 6, "msk": 3} {
		today := loadOnService(service, runningOnService)
		a := ask(t, today.With(nil, pairs("retention=2d")...), answer.Size{For: sizing.Brokers, Baseline: today, AnswerOnly: true})
		assert.Equal(t, want, *a.Detail.(*sizing.Result).Brokers, service)
	}
}

func TestHuaweiSellsEveryFix(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(3, 4))
	for _, size := range []string{"disk=%d00GB", "disk=%d00GiB", "storage=%d00GB"} {
		today := "brokers=3 disk.used=70% retention=3d replicas=3 today=steady-state " + fmt.Sprintf(size, 3*(1+random.IntN(9)))
		change := fmt.Sprintf("retention=%dh ", 90+random.IntN(60))
		fixes := compareOn(t, "huawei", today, change).Brief().Fixes
		require.Greater(t, len(fixes), 1, today)
		for _, fix := range fixes {
			assert.NotContains(t, fix.Settings[0], "iB", "%s: the sizes on sale are decimal", today)
			assert.NotContains(t, compareOn(t, "huawei", today, change+strings.Join(fix.Settings, " ")).Brief().Headline, "rejects", "%s: %v", today, fix)
		}
	}
}

// Each of three brokers needs 1,062 GB.
func TestATotalStorageIsRoundedOnce(t *testing.T) {
	t.Parallel()
	const topic = "throughput=4.55MB/s retention=3d partitions=12 "
	assert.Contains(t, allText(ask(t, loadOnService("tencent-ckafka", topic), answer.Size{}).Brief()), "storage=3200GB")
	for storage, fails := range map[string]bool{"storage=3200GB": false, "storage=3100GB": true} {
		a := ask(t, loadOnService("tencent-ckafka", topic+storage), answer.Service{ID: "tencent-ckafka"})
		assert.Equal(t, fails, a.Status == answer.Fails, storage)
	}
}

func TestAFixOfHuaweiHasTheNextSizeOnSale(t *testing.T) {
	t.Parallel()
	s := loadOnService("huawei", "throughput=100GB/day retention=3d replicas=3 partitions=6 brokers=3 disk=300GB")
	for _, q := range []answer.Question{answer.Service{ID: "huawei"}, answer.Cluster{}} {
		var settings []string
		for _, fix := range ask(t, s, q).Brief().Fixes {
			settings = append(settings, fix.Settings...)
		}
		assert.Contains(t, settings, "disk=500GB", "%T", q)
	}
}
