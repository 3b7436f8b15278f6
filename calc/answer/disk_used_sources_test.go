package answer_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// nodePool returns a Strimzi node pool whose brokers have a disk of some GiB.
func nodePool(name string, brokers, size int) inventory.Source {
	return inventory.Source{Name: fmt.Sprintf("%s-%d-%d.yaml", name, brokers, size), Data: fmt.Appendf(nil, `apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: %s, labels: {strimzi.io/cluster: main}}
spec: {replicas: %d, roles: [broker], storage: {type: persistent-claim, size: %dGi}}
`, name, brokers, size)}
}

// mskCluster is [nodePool] for Terraform.
func mskCluster(brokers, size int) inventory.Source {
	return inventory.Source{Name: fmt.Sprintf("msk-%d.tf", size), Data: fmt.Appendf(nil, `resource "aws_msk_cluster" "main" {
  number_of_broker_nodes = %d
  broker_node_group_info {
    storage_info {
      ebs_storage_info {
        volume_size = %d
      }
    }
  }
}
`, brokers, size)}
}

func usedWith(settings string, files ...inventory.Source) *answer.Scenario {
	return answer.Load(answer.Input{Files: files, Read: formats.ReadFiles, Settings: pairs(settings)})
}

func fullestPercent(a *answer.Answer) float64 {
	return 100 * float64(a.Fullest.Peak) / float64(a.Fullest.Size)
}

func TestDiskUsedIsTheFullestDiskOfTodaysBrokers(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(3, 5))
	for range 3 {
		brokers, size, percent := 3+3*random.IntN(2), 100*(2+random.IntN(20)), 30+random.IntN(45)
		used := fmt.Sprintf("disk.used=%d%% replicas=3", percent)
		pool, larger := nodePool("first", brokers, size), nodePool("second", 3, size*(2+random.IntN(2)))
		for name, s := range map[string]*answer.Scenario{
			"typed":     usedWith(fmt.Sprintf("brokers=%d disk=%dGiB %s", brokers, size, used)),
			"pool":      usedWith(used, pool),
			"unequal":   usedWith(used, pool, larger),
			"terraform": usedWith(used, mskCluster(brokers, size)),
		} {
			for _, q := range []answer.Question{answer.Cluster{}, answer.Service{ID: "strimzi"}} {
				assert.InDelta(t, percent, fullestPercent(ask(t, s, q)), 1, "%s, %T: %d × %d GiB, %s", name, q, brokers, size, used)
			}
		}
		for _, files := range [][]inventory.Source{{pool, nodePool("first", brokers, 2*size)}, {mskCluster(brokers, size), mskCluster(brokers, 2*size)}} {
			a := ask(t, usedWith(used), answer.Diff{Before: files[:1], After: files[1:]})
			today := a.Brief().Bars[0]
			assert.InDelta(t, percent, 100*float64(today.Peak)/float64(today.Size), 1, files[0].Name)
			assert.InDelta(t, float64(percent)/2, fullestPercent(a), 1, files[0].Name)
		}
	}
}

func TestTheFixOfASmallerPoolHoldsTodaysData(t *testing.T) {
	t.Parallel()
	replace := func(size int) *answer.Answer {
		return ask(t, usedWith("disk.used=70% replicas=3"), answer.Diff{Before: []inventory.Source{nodePool("old", 3, 150)}, After: []inventory.Source{nodePool("new", 3, size)}})
	}
	a := replace(75)
	assert.Equal(t, answer.Fails, a.Status)
	assert.InDelta(t, 140, fullestPercent(a), 1)
	require.Equal(t, "disk=132GiB", shownFixes(a)[0])
	assert.Contains(t, a.Brief().Fixes[0].Effect, "80", "the usage was measured on the old disks")
	assert.Equal(t, answer.OK, replace(132).Status)
}

func TestStrimziRejectsOnlyASmallerVolumeOfTodaysPools(t *testing.T) {
	t.Parallel()
	today := usedWith("disk.used=30% replicas=3 retention=7d today=steady-state", nodePool("first", 3, 150))
	for pool, isRejected := range map[string]bool{"first": true, "second": false} {
		b := ask(t, today, answer.Compare{With: today.With([]inventory.Source{nodePool(pool, 3, 100)})}).Brief()
		assert.Equal(t, isRejected, b.Status == answer.StatusFails, b.Headline)
	}
}

func TestAComparisonListsAChangedNumberOfBrokers(t *testing.T) {
	t.Parallel()
	today := usedWith("disk.used=30% replicas=3", nodePool("first", 6, 150))
	for _, c := range []struct {
		added   inventory.Source
		changes string
		isKept  bool
	}{
		{nodePool("second", 3, 75), "brokers 6 → 9.", true},
		{nodePool("first", 3, 150), "brokers 6 → 3.", false},
		{nodePool("first", 6, 200), "each disk 150GiB → 200GiB.", false},
	} {
		b := ask(t, today, answer.Compare{With: today.With([]inventory.Source{c.added})}).Brief()
		assert.True(t, strings.HasPrefix(b.Question, c.changes), b.Question)
		assert.Equal(t, c.isKept, strings.Contains(allText(b), "node pool first, so its brokers stay"), c.changes)
	}
}

func TestAnAddedBrokerMakesNoUsedDiskFuller(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(6, 7))
	for range 6 {
		brokers, percent := 3*(1+random.IntN(4)), 50+random.IntN(35)
		today := fmt.Sprintf("brokers=%d racks=3 disk=2TB disk.used=%d%% replicas=%d", brokers, percent, 2+random.IntN(2))
		change := fmt.Sprintf("brokers=%d", brokers+1+random.IntN(2))
		s := usedWith(today)
		a, err := answer.CompareClusters(t.Context(), s, s.With(nil, pairs(change)...))
		require.NoError(t, err)
		assert.InDelta(t, percent, fullestPercent(a), 1, "a rack without a new broker keeps its level: %s with %s", today, change)
	}
}

func TestAUsedSizeIsThatOfOneSeparateDisk(t *testing.T) {
	t.Parallel()
	for settings, want := range map[string]string{
		"disk.used=1.7TB disk.growth=4GB/day":  "full after 75 days",
		"disk.used=1.7TB disk.growth=20GB/day": "full after 15 days", // the joined disks fill up too, but later
		"disk.used=1TB disk.growth=1GB/day":    "fits",
		"disk.used=3TB":                        "fits", // no single disk holds that
	} {
		b := ask(t, usedWith("brokers=5 disk=3x2TB "+settings), answer.Cluster{}).Brief()
		assert.Contains(t, b.Headline, want, settings)
		assert.Contains(t, b.Cause, "counts as one volume", settings)
		if want == "fits" {
			assert.Contains(t, b.Reading, "counts as one volume", "a figure shows only that: %s", settings)
		}
	}
}

func TestNoErrorQuotesASizeThatWasDerivedFromDiskUsed(t *testing.T) {
	t.Parallel()
	for settings, q := range map[string]answer.Question{
		"brokers=3 disk=1TB":     answer.Service{ID: "all"},
		"brokers=300 disk=100TB": answer.Cluster{},
	} {
		_, err := answer.Ask(t.Context(), usedWith(settings+" disk.used=60%"), q)
		require.ErrorContains(t, err, "disk.used=60%", settings)
		assert.NotContains(t, err.Error(), ".size=", settings)
	}
	for _, size := range []string{"disk.used=60%", "topic.size=1TB"} {
		_, err := answer.Ask(t.Context(), usedWith(size, mskCluster(3, 1000)), answer.Metadata{})
		assert.NoError(t, err, size)
	}
}

func TestAnErrorInventsNeitherAPeriodNorALayout(t *testing.T) {
	t.Parallel()
	refusal := func(settings, key, value string) string {
		in := answer.Input{Settings: pairs(settings + " " + key + "=?")}
		in.Settings[len(in.Settings)-1].Value = value
		_, err := answer.Ask(t.Context(), answer.Load(in), answer.Cluster{})
		require.Error(t, err)
		return err.Error()
	}
	for _, growth := range []string{"2% in 7 days", "2% last week", "2%"} {
		text := refusal("brokers=3 disk=1000GiB disk.used=70%", "disk.growth", growth)
		assert.Contains(t, text, "use 20GiB for the disk, or 14GiB for the used space, and add the period")
		assert.NotContains(t, text, "month")
	}
	text := refusal("brokers=3 throughput=1MB/s", "disk", "4TB,2TB,4TB")
	assert.Contains(t, text, "log.dirs=/data1:4TB,/data2:2TB,/data3:4TB")
	assert.Contains(t, text, "if the brokers differ, use the smallest, disk=2TB")
}

func TestOtherBrokersOrDefaultsChangeNoTopicOfDiskUsed(t *testing.T) {
	t.Parallel()
	replicas := func(n int) inventory.Source {
		return inventory.Source{Name: fmt.Sprintf("server-%d.properties", n), Data: fmt.Appendf(nil, "default.replication.factor=%d\nlog.retention.hours=72\n", n)}
	}
	for _, c := range []struct {
		before, after []inventory.Source
		want          float64
	}{
		{[]inventory.Source{nodePool("a", 4, 100), replicas(3)}, []inventory.Source{nodePool("a", 3, 100), replicas(3)}, 45 * 4.0 / 3},
		{[]inventory.Source{nodePool("a", 21, 100), replicas(3)}, []inventory.Source{nodePool("a", 20, 100), replicas(3)}, 45 * 21.0 / 20},
		{[]inventory.Source{nodePool("a", 4, 100), replicas(3)}, []inventory.Source{nodePool("a", 4, 100), replicas(2)}, 45},
		{[]inventory.Source{mskCluster(6, 1000)}, []inventory.Source{mskCluster(9, 1001)}, 45}, // nothing moves the replicas
	} {
		a := ask(t, usedWith("disk.used=45%"), answer.Diff{Before: c.before, After: c.after})
		assert.InDelta(t, c.want, fullestPercent(a), 1, c.after[0].Name)
		assert.Contains(t, a.Brief().Question, "0 topics change", c.after[0].Name)
	}
}
