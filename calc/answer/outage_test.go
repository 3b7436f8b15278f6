package answer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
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
