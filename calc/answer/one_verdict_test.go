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
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// levelOf returns the usage in percent of the fullest disk in an answer, after any change.
func levelOf(a *answer.Answer) (level float64) {
	for _, bar := range a.Brief().Bars {
		if bar.Size > 0 && bar.Label != "Before" && bar.Label != "Reserved" {
			level = max(level, 100*float64(bar.Peak)/float64(bar.Size))
		}
	}
	return level
}

// levelsOf returns the usage in percent above which a plan's disks are tight, and that at which they fail.
func levelsOf(limits provider.Limits) (tight, fails int64) {
	tight, fails = 80, 100
	for _, g := range limits.Thresholds {
		if g.Percent > 0 && g.Effect <= provider.Advised {
			tight = min(tight, g.Percent)
		}
		if g.Percent > 0 && g.Effect.Breach() {
			fails = min(fails, g.Percent)
		}
	}
	return tight, fails
}

// It reads the table of services, so it covers an added one too.
func TestEveryQuestionHasTheVerdictOfAService(t *testing.T) {
	t.Parallel()
	tried := 0
	for i, service := range provider.Services() {
		plans := []string{""}
		for _, plan := range service.Plans[min(1, len(service.Plans)):] {
			plans = append(plans, "plan="+plan.ID)
		}
		if _, hasQuotas := service.RuleOf("quotas"); hasQuotas {
			plans = append(plans, "min.free.ratio=10%", "min.free.ratio=30%")
		}
		for _, plan := range plans {
			request := provider.Request{Service: service}
			for _, option := range pairs(plan) {
				require.NoError(t, request.Set(option.Key, option.Value))
			}
			if limits := request.Limits(); limits.Scope == provider.BrokerStorage && !service.AlwaysTiered {
				tried++
				t.Run(service.ID+" "+plan, func(t *testing.T) {
					t.Parallel()
					random := rand.New(rand.NewPCG(192, uint64(i)))
					for range testsize.Pick(1, 3) {
						checkOneVerdict(t, random, service.ID, plan, limits)
					}
				})
			}
		}
	}
	assert.GreaterOrEqual(t, tried, 12)
}

// checkOneVerdict fills the disks to just below and just above each threshold.
func checkOneVerdict(t *testing.T, random *rand.Rand, service, plan string, limits provider.Limits) {
	days := 2 + random.IntN(3)
	topic := fmt.Sprintf("%s brokers=3 partitions=6 replication.factor=3 throughput=%dGB/day", plan, (600+random.IntN(600))/days)
	retention := fmt.Sprintf(" retention.ms=%dd", days)
	stored := levelOf(ask(t, loadOnService(service, topic+retention+" disk=10000GiB"), answer.Service{ID: service})) * 100 // in GiB
	tight, fails := levelsOf(limits)
	for _, level := range slices.Compact(slices.Sorted(slices.Values([]int64{tight - 2, tight + 2, fails - 2, fails + 2}))) {
		want := brief.OK
		if level > fails {
			want = brief.Fails
		} else if level > tight {
			want = brief.Tight
		}
		disk := fmt.Sprintf(" disk=%.0fGiB", stored*100/float64(level))
		if level > 100 && !slices.ContainsFunc(limits.Thresholds, func(g provider.Rung) bool { return g.Effect != provider.Noted }) && limits.Thresholds != nil {
			continue // the service enlarges a full disk
		}
		answers := map[string]*answer.Answer{
			"compare": compareOn(t, service, topic+disk+fmt.Sprintf(" retention.ms=%dh today=steady-state", 12*days), retention),
		}
		for name, q := range map[string]answer.Question{"check": answer.Service{ID: service}, "simulate": answer.Partition{}, "cluster": answer.Cluster{}} {
			answers[name] = ask(t, loadOnService(service, topic+retention+disk), q)
		}
		for name, a := range answers {
			about := fmt.Sprintf("%s %s%s%s: %s", name, topic, retention, disk, a.Brief().Headline)
			assert.Equal(t, want, a.Brief().Status, about)
			assert.Equal(t, want == brief.Fails, a.Status == answer.Fails, about)
			assert.InDelta(t, level, levelOf(a), 1.5, about)
		}
		if _, resizes := (&provider.Request{Service: mustService(t, service)}).SaleOf("disk"); want != brief.Fails || !resizes {
			continue
		}
		purchases := map[string]bool{}
		for _, a := range answers {
			for _, fix := range shownFixes(a) {
				purchases[fix] = strings.HasPrefix(fix, "disk=")
			}
		}
		for fix, buysDisks := range purchases {
			if buysDisks {
				fixed := compareOn(t, service, topic+retention+disk+" today=steady-state", fix).Brief()
				assert.Equal(t, brief.OK, fixed.Status, "%s%s%s --with %s: %s", topic, retention, disk, fix, fixed.Headline)
			}
		}
	}
}

func mustService(t *testing.T, id string) *provider.Service {
	service, err := provider.ServiceOf(id)
	require.NoError(t, err)
	return service
}

func TestAnInstanceHasOnePeakAndOneDiskFix(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(192, 4))
	for i := range testsize.Pick(3, 18) {
		today := fmt.Sprintf("disk=%dGB disk.used=%d%% retention=3d today=steady-state", 500+100*random.IntN(25), 60+random.IntN(8))
		change := []string{"throughput=2x", "throughput=3x for=12h", "throughput=1.2x"}[i%3]
		about, status := today+" --with "+change, brief.OK
		if strings.Contains(change, "for=") { // its peak rests on an inferred throughput
			status = brief.Unknown
		}
		disks := slices.DeleteFunc(shownFixes(compareOn(t, "apsaramq", today, change)), func(fix string) bool { return !strings.HasPrefix(fix, "disk=") })
		require.Len(t, disks, 1, about)
		fixed := compareOn(t, "apsaramq", today, change+" "+disks[0])
		assert.Equal(t, status, fixed.Brief().Status, about)
		assert.InDelta(t, 69.5, levelOf(fixed), 0.6, "%s %s", about, disks[0])

		baseline := loadOnService("apsaramq", today)
		solved := ask(t, baseline.With(nil, pairs(change)...), answer.Size{For: "disk", Baseline: baseline})
		storage := "disk=" + solutionOf(solved).StorageBytes.Text()
		assert.Equal(t, status, compareOn(t, "apsaramq", today, change+" "+storage).Brief().Status, "%s %s", about, storage)
	}
}

func TestAUsersOwnLimitStaysAboveTheAdviceOfAService(t *testing.T) {
	t.Parallel()
	const today = "brokers=3 disk=1000GiB disk.used=85% retention=3d today=steady-state"
	assert.Equal(t, brief.Tight, ask(t, loadOnService("msk", today), answer.Cluster{}).Brief().Status)
	assert.Equal(t, brief.OK, ask(t, loadOnService("msk", today+" max.disk.usage=90%"), answer.Cluster{}).Brief().Status)
	assert.Equal(t, brief.Fails, ask(t, loadOnService("tencent-ckafka", today+" max.disk.usage=90%"), answer.Cluster{}).Brief().Status)
}
