package scan_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/units"
)

// writes returns the bytes per second that a partition has received at an age.
type writes func(age units.Millis) float64

func evenly(rate float64) writes { return func(units.Millis) float64 { return rate } }

// since adds a rate from an age on.
func (w writes) since(start units.Millis, rate float64) writes {
	return func(age units.Millis) float64 {
		if age < start {
			return w(age) + rate
		}
		return w(age)
	}
}

// listedCluster is what the outputs of collect.sh show of brokers with disks of 1 TB.
func listedCluster(brokers int) *cluster {
	c := newCluster(brokers, 1, 1e12)
	c.BootstrapServer = ""
	for i := range c.Brokers {
		c.Brokers[i].LogDirs[0].Listed = true
	}
	return c
}

// addListed adds a topic with a week of records, whose partitions are on the brokers in turn. Kafka reports its sizes after script.
func (c *cluster) addListed(name string, script units.Millis, partitions ...writes) *cluster {
	const step, segmentBytes = 10 * units.Second, 256 << 20
	t := snapshot.Topic{Name: name, PartitionCount: int32(len(partitions)), Config: map[string]string{
		"cleanup.policy": "delete", "retention.ms": "604800000", "retention.bytes": "-1", "segment.bytes": fmt.Sprint(segmentBytes),
	}}
	for id, rate := range partitions {
		broker := c.Brokers[id%len(c.Brokers)].ID
		log := snapshot.Log{Broker: broker, ListedAt: now, Assigned: now - 70*day, Created: now - 7*day, Segments: []snapshot.Segment{{Base: 1e9}}}
		for age := 7*day - step; age >= 0; age -= step {
			size := units.Bytes(rate(age) * 10)
			if log.Segments[len(log.Segments)-1].Bytes+size > segmentBytes {
				log.Segments = append(log.Segments, snapshot.Segment{Base: 1e9 + units.Offset(log.Bytes/recordBytes)})
			}
			active := &log.Segments[len(log.Segments)-1]
			active.Bytes, active.Modified, log.Bytes = active.Bytes+size, now-age, log.Bytes+size
		}
		log.LaterBytes = new(log.Bytes + units.Bytes(rate(-1)*float64(script)/1000))
		t.Partitions = append(t.Partitions, snapshot.Partition{ID: int32(id), Replicas: []int32{broker}, ISR: []int32{broker}, Logs: []snapshot.Log{log}})
	}
	c.Topics = append(c.Topics, t)
	return c
}

// restless has a daily cycle, and hours that differ by up to a half.
func restless(random *rand.Rand, rate float64) writes {
	var hours [7*24 + 1]float64
	phase := random.Float64() * 2 * math.Pi
	for i := range hours {
		hours[i] = rate * (1 + 0.5*math.Sin(phase+float64(i)*math.Pi/12)) * (0.75 + random.Float64()/2)
	}
	return func(age units.Millis) float64 { return hours[age/units.Hour] }
}

func TestGuardsAFloodIntoOnePartitionIsDatedAndBlamed(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(4, 40)) {
		random := rand.New(rand.NewPCG(seed, 188))
		script, flood := units.Millis(5000+random.IntN(10_000)), 5e6+1.5e7*random.Float64()
		usual := restless(random, 1e5)
		partitions := slices.Repeat([]writes{usual}, 3+random.IntN(7))
		with := func(partitions []writes) *cluster {
			return listedCluster(3).addListed("orders", script, partitions...).addListed("audit", script, evenly(8e5))
		}
		_, screen, r := with(partitions).lead(t)
		assert.False(t, r.AtRisk, "seed %d: %s", seed, screen)
		assert.NotContains(t, screen, "flood")

		partitions[0] = usual.since(units.Millis(120+random.IntN(600))*units.Second, flood)
		c := with(partitions)
		c.Topics[1].Config["retention.ms"], c.Topics[1].Config["segment.ms"] = "518400000", "604800000" // it has a day of expired records
		lead, screen, r := c.lead(t)
		require.True(t, r.AtRisk, "seed %d: %s", seed, screen)
		d := r.LogDirs[0]
		assert.EqualValues(t, 1, *d.Broker, screen)
		assert.InDelta(t, 0.9, float64(*d.FullIn.Earliest)/1000*flood/float64(*d.Capacity-*d.VolumeUsed), 0.6, "seed %d: %s", seed, screen)
		assert.Regexp(t, `because .*orders`, oneLine(lead[0]), screen)
		assert.Nil(t, r.Cause.Topic, screen)
	}
}

func TestGuardsOnlyAnUnusualSecondSizeWithholdsTheAllClear(t *testing.T) {
	t.Parallel()
	usual := evenly(5e5)
	nightly := func(age units.Millis) float64 { // it began an hour ago
		if (age+23*units.Hour)%day >= 22*units.Hour {
			return 5e6
		}
		return 1e5
	}
	for name, test := range map[string]struct {
		orders  writes
		script  units.Millis
		verdict scan.Verdict
	}{
		"steady":                       {usual, 7 * units.Second, scan.Fits},
		"a slow script":                {usual, 110 * units.Second, scan.Fits},
		"a nightly job":                {nightly, 15 * units.Second, scan.Fits},
		"a flood begins":               {usual.since(0, 1e7), 7 * units.Second, scan.Unknown},
		"it begins with a slow script": {usual.since(0, 1e7), 110 * units.Second, scan.Unknown},
	} {
		c := listedCluster(1).addListed("orders", test.script, test.orders).addListed("audit", test.script, evenly(3e5))
		_, screen, r := c.lead(t)
		assert.Equal(t, test.verdict, r.LogDirs[0].Verdict, "%s: %s", name, screen)
		if test.verdict == scan.Unknown {
			assert.Regexp(t, `orders grew by .* while the script ran.* partsize scan --bootstrap-server`, oneLine(screen), name)
			assert.Equal(t, scan.Unknown, c.scan(t, "horizon=1d").LogDirs[0].Verdict, name)
			assert.Equal(t, scan.Fits, c.scan(t, "orders:topic.produce=500kB/s").LogDirs[0].Verdict, "a typed throughput settles it")
		}
	}
}

func TestGuardsADistantAlarmDoesNotHideASecondSize(t *testing.T) {
	t.Parallel()
	for flood, mentions := range map[float64]bool{0: false, 2e7: true} {
		c := listedCluster(1).addListed("orders", 7*units.Second, evenly(3e5).since(0, flood)).addListed("audit", 7*units.Second, evenly(5e5))
		c.Topics[1].Config["retention.ms"] = "-1"
		_, screen, r := c.lead(t)
		require.True(t, r.AtRisk, screen)
		assert.Equal(t, mentions, slices.ContainsFunc(scan.GapsOf(r), func(g gap.Gap) bool { return g.Of == "orders" }), screen)
		assert.Equal(t, mentions, strings.Contains(oneLine(screen), "orders grew by"), screen)
	}
}

// A move adds brokers 2 and 3 to a partition of broker 1. Broker 2 has caught up.
func TestGuardsAMoveThatDoesNotFitIsFoundWhicheverReplicaLeads(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(12, 100)) {
		random := rand.New(rand.NewPCG(seed, 189))
		leader, dirs, hasLog := int32(1+seed%2), 1+random.IntN(2), seed%3 > 0
		rate, copiedShare := units.Bytes(1e5+random.IntN(4e5)), random.Float64()*0.7
		for _, fits := range []bool{true, false} {
			var left units.Bytes
			c := newCluster(3, dirs, 2e12).add(topic{name: "orders", rate: rate, age: 7 * day, edit: func(p *snapshot.Partition) {
				whole := p.Logs[0].Bytes
				p.Replicas, p.Leader, p.ISR, p.Adding, p.Removing = []int32{2, 3, 1}, &leader, []int32{1, 2}, []int32{2, 3}, []int32{1}
				p.Logs, left = []snapshot.Log{{Broker: 1, Bytes: whole}, {Broker: 2, Bytes: whole}}, whole
				if hasLog {
					p.Logs = append(p.Logs, snapshot.Log{Broker: 3, Bytes: units.Bytes(float64(whole) * copiedShare)})
					left -= p.Logs[2].Bytes
				}
			}})
			whole := c.Topics[0].Partitions[0].Logs[0].Bytes
			if !fits {
				c.outside[[2]int32{3, 0}] = 2e12 - whole + left/2
			}
			_, screen, r := c.lead(t)
			what := fmt.Sprintf("seed %d: %s", seed, screen)
			if require.Equal(t, !fits, r.AtRisk, what); fits {
				continue
			}
			assert.Equal(t, scan.RunningMove, r.Cause.ID, what)
			assert.Equal(t, scan.FirstCancel, r.FirstStep.Kind, what)
			assert.Contains(t, r.FirstStep.Commands[0], `"replicas":[1]`, what)
			assert.Contains(t, r.FirstStep.Note, "preferred leaders", what)
		}
	}
}

// Retention or a purge can delete a segment between the two sizes.
func TestGuardsASecondSizeThatFellHidesNoFlood(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(4, 40)) {
		random := rand.New(rand.NewPCG(seed, 190))
		usual, flood := restless(random, 1e5), 1e7+1e7*random.Float64()
		if seed%2 == 1 {
			usual = usual.during(minutes(random, 26*60, 40*60), 20*units.Minute, flood)
		}
		partitions := slices.Repeat([]writes{usual}, 1+random.IntN(3))
		shrunk := func() *cluster {
			c := listedCluster(1).addListed("orders", 7*units.Second, partitions...).addListed("audit", 7*units.Second, evenly(3e5))
			log := &c.Topics[0].Partitions[0].Logs[0]
			*log.LaterBytes -= log.Segments[0].Bytes
			return c
		}
		_, screen, r := shrunk().lead(t)
		assert.Equal(t, scan.Fits, r.LogDirs[0].Verdict, "seed %d, without a flood: %s", seed, screen)

		partitions[0] = usual.since(minutes(random, 1, 10), flood)
		_, screen, r = shrunk().lead(t)
		if d := r.LogDirs[0]; r.AtRisk {
			assert.Less(t, float64(*d.FullIn.Earliest)/1000*flood, 1.5*float64(*d.Capacity-*d.VolumeUsed), "seed %d: %s", seed, screen)
		} else {
			assert.Equal(t, scan.Unknown, d.Verdict, "seed %d: %s", seed, screen)
			assert.Regexp(t, `orders .*may be a flood.* partsize scan --bootstrap-server`, oneLine(screen), "seed %d", seed)
		}
	}
}

func TestGuardsAFloodInBurstsIsDatedInAPause(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(3, 30)) {
		random := rand.New(rand.NewPCG(seed, 191))
		const lasts, rate = 10 * units.Second, 2.5e7 // a burst nearly fills a segment
		period := units.Millis(4+random.IntN(5)) * 10 * units.Second
		flood, began := rate*float64(lasts)/float64(period), minutes(random, 20, 40)
		usual := restless(random, 1e4)
		bursts := usual.every(period, 2*lasts, lasts, rate)
		c := listedCluster(1).addListed("orders", 7*units.Second, func(age units.Millis) float64 {
			if age < began {
				return bursts(age)
			}
			return usual(age)
		})
		c.capacity = c.Topics[0].Partitions[0].Logs[0].Bytes + units.Bytes(flood*600)
		_, screen, r := c.lead(t)
		require.True(t, r.AtRisk, "seed %d: %s", seed, screen)
		assert.InEpsilon(t, int64(10*units.Minute), int64(*r.LogDirs[0].FullIn.Earliest), 0.4, "seed %d: %s", seed, screen)
	}
}
