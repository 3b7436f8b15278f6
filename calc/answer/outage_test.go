package answer_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/sizing"
)

// Each broker stores 432 GB per day: one day in normal operation, and three during the outage.
const tieredWithOutage = "remote.storage.enable=true local.retention=1d retention=10d throughput=5MB/s replicas=3 partitions=3 brokers=3 "

func TestGuardsAToleratedOutageDecidesTheStatus(t *testing.T) {
	t.Parallel()
	for disk, status := range map[string]string{"700GB": "fails", "1.5TB": "tight", "2TB": "ok"} {
		plain := tieredWithOutage + "disk=" + disk
		s := load(plain + " remote.outage.tolerated=3d")
		change := load(plain).With(nil, pairs("remote.outage.tolerated=3d segment.bytes=512MiB")...)
		all, err := answer.CompareClusters(t.Context(), load(plain), change)
		assert.NoError(t, err)
		for name, a := range map[string]*answer.Answer{
			"cluster": ask(t, s, answer.Cluster{}), "simulate": ask(t, s, answer.Partition{}), "check": ask(t, s, answer.Metadata{}),
			"service": ask(t, s, answer.Service{ID: "apache-kafka"}), "compare": ask(t, load(plain), answer.Compare{With: change}), "compare all": all,
		} {
			b := a.Brief()
			assert.Equal(t, status, b.Status, "%s %s: %s", name, disk, b.Headline)
			assert.False(t, status == "fails" && b.Full.IsKnown, "%s: an outage has no date, and is not ruled out", name)
			for _, fix := range b.Fixes {
				assert.Equal(t, "ok", ask(t, s.With(nil, pairs(strings.Join(fix.Settings, " "))...), answer.Cluster{}).Brief().Status, "%s %v", name, fix)
			}
		}
		assert.Equal(t, "ok", ask(t, load(plain), answer.Cluster{}).Brief().Status, "without an outage")
	}
}

func TestASolvedValueHasRoomForTheToleratedOutage(t *testing.T) {
	t.Parallel()
	for outage, disk := range map[string]float64{"remote.outage.tolerated=3d": 3 * 432e9 / 0.8, "": 432e9 / 0.8} {
		var solved struct {
			Disk     float64 `json:"disk_bytes"`
			Headline string
			Brief    answer.Brief
		}
		jsonOf(t, ask(t, load(tieredWithOutage+outage), answer.Size{}), &solved)
		assert.InEpsilon(t, disk, solved.Disk, 0.02, outage)
		assert.Contains(t, strings.ToLower(solved.Brief.Headline), strings.ToLower(plainSpaces(solved.Headline)))
		assert.Empty(t, solved.Brief.Unused)
	}
	s := load(strings.Replace(tieredWithOutage, "local.retention=1d", "remote.outage.tolerated=3d disk=700GB", 1))
	assert.Equal(t, "fails", ask(t, s, answer.Size{For: sizing.Retention}).Brief().Status, "no local retention makes room for the outage")
}

// The outage stops the uploads of every tiered topic, whichever of them names it, and whatever else is on the disks.
func TestAToleratedOutageCountsBesideAnyOtherTopic(t *testing.T) {
	t.Parallel()
	draw := rand.New(rand.NewPCG(2027, 1))
	for range testsize.Draws(4, 12) {
		topics := []string{
			"logs:throughput=6MB/s logs:remote.storage.enable=true logs:local.retention.ms=6h",
			"audit:throughput=4MB/s audit:remote.storage.enable=true audit:local.retention.ms=6h",
			[]string{"orders:throughput=100kB/s", "users:cleanup.policy=compact users:throughput=1kB/s users:topic.keys=1000"}[draw.IntN(2)],
		}
		draw.Shuffle(len(topics), func(a, b int) { topics[a], topics[b] = topics[b], topics[a] })
		plain := "brokers=3 replicas=3 partitions=6 retention=7d " + strings.Join(topics, " ")
		tolerant := plain + " " + []string{"", "logs:", "audit:"}[draw.IntN(3)] + "remote.outage.tolerated=2d"

		// 10 MB/s for 2 days are 1.73 TB on each broker. The outage of either topic alone would fit on 1.6 TB.
		for disk, status := range map[string]string{" disk=1.6TB": "fails", " disk=3TB": "ok"} {
			b := ask(t, load(tolerant+disk), answer.Cluster{}).Brief()
			assert.Equal(t, status, b.Status, tolerant+disk)
			assert.Empty(t, b.Unused, tolerant+disk)
			assert.Equal(t, "ok", ask(t, load(plain+disk), answer.Cluster{}).Brief().Status, plain+disk)
		}
		solved := ask(t, load(tolerant), answer.Size{}).Detail.(*sizing.Result)
		assert.InEpsilon(t, 1.728e12/0.8, float64(*solved.DiskBytes), 0.05, tolerant)
	}
}

// A step may raise the traffic, so only the user can say when the outage would be worst.
func TestAToleratedOutageThatTheStepsLackIsNoAllClear(t *testing.T) {
	t.Parallel()
	const other, down = "5d segment.ms=1h", "; 6d remote-down 3d"
	for _, c := range []struct{ tolerated, steps, status string }{
		{"remote.outage.tolerated=3d", other, "unknown"},
		{"remote.outage.tolerated=3d", other + down, "ok"},
		{"", other, "ok"},
	} {
		for name, q := range map[string]answer.Question{"cluster": answer.Cluster{}, "simulate": answer.Partition{}, "size": answer.Size{}} {
			settings := append(strings.Fields(tieredWithOutage+c.tolerated), "steps="+c.steps)
			if name != "size" {
				settings = append(settings, "disk=2TB")
			}
			b := ask(t, answer.Load(answer.InputOf(settings...)), q).Brief()
			assert.Equal(t, c.status, b.Status, "%s %v: %s", name, c, b.Headline)
		}
	}
}
