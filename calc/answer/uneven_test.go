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
	"github.com/partsize/partsize/calc/placement"
)

func causeAndFindings(b answer.Brief) string {
	return strings.Join(strings.Fields(b.Cause+" "+strings.Join(b.Findings, " ")), " ")
}

func TestDiskUsedIsTheFullestDiskOfToday(t *testing.T) {
	t.Parallel()
	const (
		// A replica of a is 15 % of a disk, so a disk has at most 4 of the 18.
		beside = "brokers=5 disk=2TB disk.used=70% replicas=3 retention=7d a:throughput=3MB/s a:partitions=6"
		mixed  = "brokers=3 log.dirs=2 disk=2TB disk.used=63% replicas=3 retention=7d big:throughput=2MB/s big:partitions=12 small:throughput=50kB/s small:partitions=24"
		single = "brokers=5 disk=2TB replicas=3 retention=7d a:throughput=2MB/s a:partitions=1 "
		equal  = "assumes equally full disks"
		higher = "disk.used is 40 %, but the topics fill 61 %"
	)
	for _, c := range []struct {
		baseline, changes string
		today, after      float64
		says              string
	}{
		{mixed, "throughput=1.1x", 0.63, 0.70, ""},
		{beside, "throughput=1.1x", 0.70, 0.77, ""},
		{beside, "a:retention=8d", 0.70, 0.70 + 4*0.151/7, ""},
		{beside, "brokers=7", 0.70, 0.50, ""},
		{beside, "placement=balanced", 0.70, 0.70, equal},
		{single + "disk.used=40%", "throughput=1.1x", 0.605, 0.665, higher},
		{single + "disk.used=62%", "throughput=1.1x", 0.62, 0.68, ""},
		{single + "disk.used=62%", "a:retention=1d", 0.62, 0.62, ""}, // two disks have none of it
		{single + "disk.used=62%", "a:replicas=2", 0.62, 0.62, ""},
		{single + "disk.used=62%", "a:replicas=4", 0.62, 0.62 + 0.605, ""},
		{"brokers=5 disk=2TB disk.used=60% replicas=3 retention=7d partitions=7", "retention=8d", 0.60, 0.686, ""},
		{"brokers=5 disk=2TB disk.used=60% replicas=3 retention=7d partitions=7 throughput=2.77MB/s", "retention=8d", 0.60, 0.686, ""},
	} {
		t.Run(c.changes, func(t *testing.T) {
			t.Parallel()
			b := change(t, c.baseline, c.changes)
			require.NotNil(t, b.Transition)
			assert.InDelta(t, c.today, float64(b.Transition.Today)/float64(barOf(t, b, "After").Size), 0.005)
			assert.InDelta(t, c.after, shareAfter(b), 0.01)
			assert.Equal(t, c.says == equal, strings.Contains(causeAndFindings(b), equal))
			assert.Equal(t, c.says == higher, strings.Contains(causeAndFindings(b), "but the topics fill"))
			assert.Contains(t, causeAndFindings(b), c.says)
		})
	}
}

func TestTheRemainingDataTopsUpEveryDisk(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(11, 12))
	for range testsize.Pick(3, 15) {
		settings := fmt.Sprintf("brokers=%d racks=%d volumes=%d disk=2TB disk.used=70%% replicas=3 retention=7d a:topic.size=2TB a:partitions=%d b:topic.size=1TB b:partitions=%d b:replicas=2",
			3+random.IntN(5), 1+2*random.IntN(2), 1+random.IntN(3), 2+random.IntN(10), 2+random.IntN(10))
		bars := ask(t, answer.Load(answer.Input{Settings: pairs(settings)}), answer.Cluster{}).Brief().Bars
		require.NotEmpty(t, bars)
		for _, bar := range bars {
			assert.InEpsilon(t, 1.4e12, float64(bar.Used), 0.005, settings)
			assert.InEpsilon(t, 1.4e12, float64(bar.Peak), 0.015, settings)
		}
	}
}

// The figure covers most of Kafka's placements of the added partitions, and one of them reaches it.
func TestAddedPartitionsHaveTheOddsOfANewTopic(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(13, 14))
	for i := range testsize.Pick(4, 16) {
		form := []clusterForm{{}, {files: fluidCluster.toolOutput, isPlaced: true}, {files: fluidCluster.spreadsheet}, {files: fluidCluster.snapshot, isPlaced: true}}[i%4]
		topic, added := fluidTopic{"events", 8e6, 72, 4 + random.IntN(6)}, 2+random.IntN(9)
		c := fluidCluster{topics: []fluidTopic{topic}, brokers: 5 + random.IntN(2), replicas: 3, disk: 5e12}
		var brokers []placement.Candidate
		for id := range c.brokers {
			brokers = append(brokers, placement.Candidate{ID: int32(id + 1)})
		}
		draws, fullest := placement.NewRandom(int64(i)), make([]int, 1000)
		for n := range fullest {
			counts, requests := make([]int, c.brokers+1), []int{topic.partitions, added}
			if form.isPlaced {
				requests = requests[1:]
				for id := range counts {
					c.eachReplica(id, func(fluidTopic, string) { counts[id]++ })
				}
			}
			for _, partitions := range requests {
				rows, err := placement.Place(brokers, partitions, c.replicas, draws)
				require.NoError(t, err)
				for _, id := range slices.Concat(rows...) {
					counts[id]++
				}
			}
			fullest[n] = slices.Max(counts)
		}
		slices.Sort(fullest)

		baseline, files := form.enter(c)
		b := change(t, baseline, fmt.Sprint("events:partitions=", topic.partitions+added), files...)
		require.NotNil(t, b.Transition.Settled)
		replica := topic.rate * 3600 * float64(topic.hours) / float64(topic.partitions+added)
		assert.GreaterOrEqual(t, float64(*b.Transition.Settled), 0.99*replica*float64(fullest[930]), "%+v and %d", c, added)
		assert.LessOrEqual(t, float64(*b.Transition.Settled), 1.03*replica*float64(fullest[999]), "%+v and %d", c, added)
	}
}

// In 60 % of Kafka's placements, a broker has 8 of the 36 replicas.
func TestAddedPartitionsMayJoinTheOldOnes(t *testing.T) {
	t.Parallel()
	const today, more = "events:throughput=4MB/s retention=5d replicas=3 brokers=6 disk=1.5TB events:partitions=", "events:partitions=12 throughput=1.3x"
	assert.Equal(t, "fails", change(t, today+"4", more).Status)
	assert.Equal(t, "ok", change(t, today+"6", more).Status)
	assert.Equal(t, "ok", change(t, today+"4", more+" placement=balanced").Status)
}

func TestAnUnluckyPlacementIsNoFact(t *testing.T) {
	t.Parallel()
	const topics = "brokers=3 volumes=2 replicas=3 big:throughput=2MB/s big:partitions=3 small:throughput=50kB/s small:partitions=9 "
	causeWith := func(disk string) string {
		return ask(t, answer.Load(answer.Input{Settings: pairs(topics + disk)}), answer.Cluster{}).Brief().Cause
	}
	assert.Regexp(t, `fills up in \d\sof 20\srandom placements`, causeWith("disk=1TB"))
	assert.NotContains(t, causeWith("disk=500GB"), "random placements")
	assert.Less(t, shareAfter(change(t, topics+"disk=1TB", "volumes=3")), 0.83, "nobody moves all large replicas to the new disk")
}
