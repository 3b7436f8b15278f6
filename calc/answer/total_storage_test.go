package answer_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

// threeFullBrokers stores 305 GB on each broker.
const threeFullBrokers = " brokers=3 throughput=500KB/s retention=7d partitions=6 replicas=3"

func loadOnService(service, settings string) *answer.Scenario {
	return answer.Load(answer.Input{Service: service, Settings: pairs(settings)})
}

func TestTotalStorageEqualsItsShareOnEachBroker(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(7, 1))
	for i := range 4 {
		service := []string{"aiven", "tencent-ckafka"}[i%2]
		brokers, disk := 3+random.IntN(4), 100*(1+random.IntN(9))
		rest := fmt.Sprintf(" brokers=%d %s", brokers, []string{"throughput=500KB/s retention=7d", "disk.used=60% disk.growth=2GB/day"}[i/2])
		total, each := fmt.Sprintf("storage=%dGB", brokers*disk)+rest, fmt.Sprintf("disk=%dGB", disk)+rest
		for _, q := range []answer.Question{answer.Service{ID: service}, answer.Cluster{}, answer.Partition{}} {
			want, got := ask(t, loadOnService(service, each), q).Brief(), ask(t, loadOnService(service, total), q)
			assert.Equal(t, want.Headline, got.Brief().Headline, "%T on %s: %s", q, service, total)
			assert.Contains(t, written(t, got, answer.Text), fmt.Sprintf("total of %d brokers, so each has disk=%dGB", brokers, disk))
		}
		selected := answer.Service{ID: service}
		assert.Equal(t, ask(t, load(each), selected).Fullest, ask(t, load(total), selected).Fullest, "only the question names %s: %s", service, total)
	}
}

func TestTheTableOfServicesDividesStorage(t *testing.T) {
	t.Parallel()
	isBreach := map[string]bool{}
	for _, row := range ask(t, load("storage=600GB"+threeFullBrokers), answer.Service{ID: "all"}).Detail.([]provider.Row) {
		isBreach[row.Service.ID] = isBreach[row.Service.ID] || row.Verdict.Breach()
	}
	for _, service := range []string{"aiven", "tencent-ckafka", "amazon-msk", "huawei-dms", "yandex"} {
		assert.True(t, isBreach[service], service)
		a := ask(t, loadOnService(service, "storage=600GB"+threeFullBrokers), answer.Service{ID: service})
		assert.Equal(t, answer.Fails, a.Status, service)
	}
}

func TestStorageIsDividedByTheBrokersThatItWasTypedFor(t *testing.T) {
	t.Parallel()
	for change, disk := range map[string]units.Bytes{"brokers=6": 200e9, "storage=1200GB": 400e9, "storage=1500GB brokers=6": 250e9, "disk=1TB": 1e12} {
		a := compareOn(t, "aiven", "storage=600GB"+threeFullBrokers, change)
		assert.Equal(t, disk, a.Fullest.Size, change)
	}
	const row = "orders topic.produce=500KB/s retention.ms=7d partitions=6"
	plan := typedPlan("service=aiven storage=600GB brokers=6", row)
	plan.Baseline = new(typedPlan("service=aiven storage=600GB brokers=3", row))
	assert.EqualValues(t, 200e9, askPlan(t, plan).Fullest.Size)

	solved := ask(t, loadOnService("aiven", "storage=600GB"+threeFullBrokers), answer.Size{For: sizing.Disk})
	assert.Regexp(t, `needs 1\.1[4-9].TB of storage`, solved.Brief().Headline)
}

func TestFixesBesideTotalStorageWorkAsTyped(t *testing.T) {
	t.Parallel()
	const typed = "storage=600GB" + threeFullBrokers
	for _, q := range []answer.Question{answer.Service{ID: "aiven"}, answer.Cluster{}, answer.Partition{}} {
		fixes := ask(t, loadOnService("aiven", typed), q).Brief().Fixes
		require.True(t, slices.ContainsFunc(fixes, func(f answer.Fix) bool { return strings.HasPrefix(f.Settings[0], "storage=") }), "%T: %v", q, fixes)
		for _, fix := range fixes {
			fixed := ask(t, loadOnService("aiven", typed+" "+strings.Join(fix.Settings, " ")), q)
			assert.LessOrEqual(t, fullestPercent(fixed), 80.0, "%T with %s", q, fix.Settings)
		}
	}
}
