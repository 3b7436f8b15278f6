package scan_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// piece is a partition with one replica.
type piece struct {
	broker int32
	size   units.Bytes
	edit   func(*snapshot.Partition)
}

// addPieces adds a topic whose partitions differ.
func (c *cluster) addPieces(t topic, pieces ...piece) *cluster {
	var partitions []snapshot.Partition
	for i, piece := range pieces {
		t.rate, t.history, t.edit = piece.size/units.Bytes(t.age/units.Second), true, piece.edit
		c.add(t)
		p := c.Topics[len(c.Topics)-1].Partitions[0]
		p.ID, p.Replicas[0], p.Logs[0].Broker = int32(i), piece.broker, piece.broker
		partitions = append(partitions, p)
		if i < len(pieces)-1 {
			c.Topics = c.Topics[:len(c.Topics)-1]
		}
	}
	added := &c.Topics[len(c.Topics)-1]
	added.Partitions, added.PartitionCount = partitions, int32(len(partitions))
	return c
}

func TestGuardsALoweredRetentionDoesNotFreeABlockedPartition(t *testing.T) {
	t.Parallel()
	c := newCluster(1, 1, 1e12).addPieces(topic{name: "orders", age: 7 * day, config: "retention.ms=1d"},
		piece{1, 700e9, futureRecord(400 * day)}, piece{1, 40e9, nil})
	_, screen, r := c.lead(t)
	assert.Contains(t, found(r), scan.RetentionPending+" orders")
	assert.Equal(t, scan.RetentionBlocked, r.Cause.ID, screen)
	assert.NotEqual(t, scan.FirstWait, r.FirstStep.Kind, screen)
}

func TestGuardsALinkedReplicaIsNotOtherData(t *testing.T) {
	t.Parallel()
	file := strings.NewReplacer(
		" meta.properties\n", " meta.properties\nlrwxrwxrwx 1 k k 20 2026-03-01 12:00:00.000000000 +0000 orders-3 -> /data/moved/orders-3\n",
		healthy.df(), scripted{days: 28, capacity: healthy.capacity}.df(),
	).Replace(healthy.withoutTools("TimeoutException"))
	b, r, screen := scanOf(t, []string{file})
	assert.Empty(t, found(r), screen)
	assert.Nil(t, r.LogDirs[0].NotInReplicas)
	assert.Equal(t, scan.UnknownCause, r.Cause.ID)
	assert.NotEqual(t, answer.StatusOK, b.Status)
}

func TestGuardsACauseIsOnTheDiskThatItExplains(t *testing.T) {
	t.Parallel()
	week := func(name string) topic { return topic{name: name, age: 7 * day} }
	c := newCluster(3, 1, 1e12).addPieces(week("local"), piece{1, 850e9, nil})
	lead, _, _ := c.addPieces(week("wide"), piece{2, 800e9, nil}, piece{3, 800e9, nil}).lead(t)
	assert.Equal(t, "Broker 1 is 85 % full, and local uses 792 GiB of that disk", oneLine(lead[0]))

	pieces := []piece{{1, 800e9, nil}, {2, 420e9, nil}, {2, 410e9, nil}}
	for range 6 {
		pieces = append(pieces, piece{2, 5e9, nil})
	}
	r := newCluster(2, 1, 1e12).addPieces(week("orders"), pieces...).scan(t)
	assert.Equal(t, int32(2), *r.Cause.Broker)
	assert.Contains(t, r.Cause.Text, "Partition orders-1 is 84 times")

	// Only the limits on broker 2 exceed the disk.
	c = newCluster(2, 1, 1e12).addPieces(topic{name: "orders", age: 100 * day, config: "retention.ms=-1 retention.bytes=430GB"},
		piece{1, 430e9, nil}, piece{1, 430e9, nil}, piece{2, 200e9, nil}, piece{2, 200e9, nil}, piece{2, 200e9, nil})
	r = c.scan(t)
	assert.Contains(t, found(r), scan.SizeLimits+" orders")
	assert.Equal(t, int32(1), *r.Cause.Broker)
	assert.NotEqual(t, scan.SizeLimits, r.Cause.ID)
}

func TestASecondCauseHasItsSizeOnTheDisk(t *testing.T) {
	t.Parallel()
	c := newCluster(3, 1, 1e12).addPieces(topic{name: "audit", age: 100 * day, young: true, config: "retention.ms=-1"},
		piece{1, 200e9, nil}, piece{2, 200e9, nil}, piece{3, 200e9, nil})
	c.outside[[2]int32{1, 0}] = 700e9
	lead, _, _ := c.lead(t)
	assert.Contains(t, oneLine(lead...), "Topic audit grows without limit. On that disk, the topic uses 186 GiB, and grows by 1.86 GiB per day.")
}

func TestOnlyTheLimitThatAppliesFirstExplainsATopic(t *testing.T) {
	t.Parallel()
	young := topic{name: "orders", age: 4 * day, young: true, config: "retention.bytes=5TB"}
	lead, _, _ := newCluster(1, 1, 1e12).addPieces(young, piece{1, 400e9, nil}, piece{1, 400e9, nil}).lead(t)
	assert.Contains(t, oneLine(lead...), "holds only 4 days")
	assert.NotContains(t, oneLine(lead...), "retention.bytes")

	capped := topic{name: "orders", age: 3 * day, config: "retention.bytes=499GB"}
	lead, _, _ = newCluster(1, 1, 1e12).addPieces(capped, piece{1, 500.2e9, nil}, piece{1, 500.2e9, nil}).lead(t)
	assert.Contains(t, oneLine(lead...), "its oldest record is 3 days old")
}

func TestAFasterForecastIsNotBlamedOnTheDiskGrowth(t *testing.T) {
	t.Parallel()
	files := []inventory.Source{newCluster(1, 1, 1e12).withSteady(500e9).file()}
	alone, _ := briefOf(t, answer.Scan{}, files, "healthy:topic.produce=50MB/s")
	both, _ := briefOf(t, answer.Scan{}, files, "healthy:topic.produce=50MB/s", "disk.growth=1GB/day")
	assert.Equal(t, alone.Headline, both.Headline)
	assert.NotContains(t, both.Cause, "usage grows by")
}

// withFullRoot returns the outputs of a healthy cluster in which the root volume of broker 1 is 97 % full.
func withFullRoot() []string {
	return []string{strings.Replace(healthy.file(1), "% /data\n", "% /data\n/dev/sda 1000000 970000 30000 97% /\n", 1), healthy.file(2), healthy.file(3)}
}

func TestGuardsNoUsageLimitExcusesANearlyFullRootVolume(t *testing.T) {
	t.Parallel()
	b, _, screen := scanOf(t, withFullRoot(), "max.disk.usage=98%")
	assert.Equal(t, answer.StatusUnknown, b.Status, screen)
	assert.Contains(t, screen, "The volume / on broker 1 is 97 % full")
}

func TestGuardsTheSummaryNamesWhatIsFull(t *testing.T) {
	t.Parallel()
	_, r, _ := scanOf(t, withFullRoot())
	assert.Regexp(t, `^The volume / on broker 1 is 97 % full\. `, oneLine(r.Summary))

	_, r, _ = scanOf(t, []string{strings.Replace(healthy.file(1), "% /data\n", "% /data\n# inodes: 100% used on /data\n", 1)})
	assert.Contains(t, r.Summary, "has almost no free inodes")

	unmeasured := func(p *snapshot.Partition) { p.Readings, p.Lookups, p.Newest = nil, nil, nil }
	c := newCluster(2, 1, 1e12).addPieces(topic{name: "a", age: 7 * day}, piece{1, 920e9, nil})
	r = c.addPieces(topic{name: "b", age: 7 * day}, piece{2, 100e9, unmeasured}).scan(t)
	assert.Regexp(t, `^/data/a on broker 1 is 92 % full\. `, oneLine(r.Summary))
}

func TestGuardsAFullDiskDoesNotHideTheFailureOfAnotherBroker(t *testing.T) {
	t.Parallel()
	const log = "[2026-10-13 14:20:00,000] ERROR Error while appending records to orders-1 in dir /data/a (kafka.server.LogDirFailureChannel)\n" +
		"java.io.IOException: No space left on device\n"
	c := newCluster(2, 1, 1e12).addPieces(topic{name: "orders", age: 7 * day}, piece{1, 1001e9, nil}, piece{2, 500e9, nil})
	r := ask(t, answer.Scan{}, []inventory.Source{c.file(), pastedText("broker-2.log", log)})
	assert.Contains(t, oneLine(r.Summary), "Broker 2 has run out of disk space. /data/a on broker 1 is full.")

	full := healthy
	full.capacity = units.Bytes(full.days) * GiB
	own := strings.NewReplacer("2026-10-13 14:20", "2026-03-30 12:00", "/data/a", full.dir).Replace(log)
	_, r, screen := scanOf(t, []string{full.withoutTools(noBroker), "node.id=1\n" + own})
	require.NotNil(t, r.Failure, screen)
	assert.NotContains(t, found(r), scan.WriteFailed, "the broker's own full volume reports it")
}

func TestTheHeadlineNamesTheDiskOfAStoppedBroker(t *testing.T) {
	t.Parallel()
	b, _ := briefOf(t, answer.Scan{}, read(t, "../../../../docs/examples/stopped.json", "../../../../docs/examples/broker-1.txt"))
	assert.Equal(t, "Broker 1 is down. /data/a on broker 1 is full", oneLine(b.Headline))
}

func TestGuardsAControllerIsNoEmptyBroker(t *testing.T) {
	t.Parallel()
	const date = "2026-03-30 12:00:00.000000000 +0000"
	var files []string
	for _, id := range []int{1, 2, 3} { // each gets a second replica, so that one could move
		own, _, _ := strings.Cut(healthy.file(id), "\nTopic: ")
		second := fmt.Sprintf("/data/kafka/logs-%d:\ntotal 8388608\n-rw-r--r-- 1 k k %d %s %020d.log\n\n# From ", id, 8*GiB-1024, date, 0)
		files = append(files, strings.NewReplacer("# From ", second, healthy.df(), scripted{days: 16, capacity: 18 * GiB}.df()).Replace(own)+"# partsize-collect end\n")
	}
	node := "# partsize-collect/1\n== kafka-100\n# 2026-03-30 12:00:00 UTC\n" + scripted{capacity: 18 * GiB}.df() +
		"node.id=100\n/data/kafka/:\ntotal 4\n-rw-r--r-- 1 k k 122 " + date + " meta.properties\n\n" +
		"# From /etc/kafka/server.properties\nlog.dirs=/data/kafka\nprocess.roles=ROLES\n# partsize-collect end\n"
	for roles, isEmpty := range map[string]bool{"controller": false, "broker,controller": true} {
		_, r, screen := scanOf(t, append(files[:3:3], strings.Replace(node, "ROLES", roles, 1)))
		assert.Equal(t, isEmpty, slices.Contains(found(r), scan.EmptyBroker), screen)
		assert.NotContains(t, found(r), scan.UnevenDisks, screen)
	}
}

func TestGuardsRecoveryStepsDoNotDisplaceTheLossOfAWhatIf(t *testing.T) {
	t.Parallel()
	_, a := briefOf(t, answer.Scan{}, read(t, "../../../../docs/examples/stopped.json", "../../../../docs/examples/broker-1.txt"), "orders:retention.ms=1h")
	var screen strings.Builder
	require.NoError(t, answer.Terminal{}.Write(&screen, a))
	assert.Contains(t, oneLine(screen.String()), "Recovery steps")
	assert.Contains(t, oneLine(screen.String()), "Permanently lost")
}

func TestGuardsFailedLookUpsDoNotHideBlockedRetention(t *testing.T) {
	t.Parallel()
	undated := func(age units.Millis, size units.Bytes) *cluster {
		c := newCluster(1, 1, 1e12).addPieces(topic{name: "orders", age: age},
			piece{1, size, func(p *snapshot.Partition) { p.Lookups, p.Newest = nil, nil }})
		c.Gaps = []snapshot.Gap{{What: snapshot.GapTimestamps, Reason: snapshot.Failed, Detail: "no response in time", Topics: []string{"orders"}}}
		return c
	}
	b := undated(60*day, 700e9).brief(t, answer.Scan{})
	assert.Equal(t, answer.StatusUnknown, b.Status, b.Headline)
	assert.Equal(t, scan.UnknownCause, undated(60*day, 880e9).scan(t).Cause.ID)

	assert.Equal(t, scan.Fits, undated(60*day, 300e9).scan(t).LogDirs[0].Verdict, "it fits even if nothing is deleted")
	assert.Equal(t, scan.Fits, undated(7*day, 500e9).scan(t).LogDirs[0].Verdict, "its retention explains its size")
}

// hangsAt stops the last stable offset after some percent of a log.
func hangsAt(percent units.Offset) func(*snapshot.Partition) {
	return func(p *snapshot.Partition) {
		last := p.Readings[2]
		for i := range p.Readings {
			p.Readings[i].Stable = last.Start + (last.End-last.Start)*percent/100
		}
	}
}

func TestGuardsATransactionExplainsOnlyWhatItStops(t *testing.T) {
	t.Parallel()
	r := newCluster(1, 1, 1e12).addPieces(topic{name: "orders", age: 7 * day},
		piece{1, 800e9, nil}, piece{1, 20e9, hangsAt(1)}, piece{1, 20e9, nil}).scan(t)
	assert.Contains(t, found(r), scan.OpenTransaction+" orders")
	assert.Equal(t, scan.HotPartition, r.Cause.ID)

	tiered := topic{name: "orders", age: 5 * day, config: "remote.storage.enable=true local.retention.ms=1d retention.ms=30d"}
	for percent, want := range map[units.Offset]string{0: scan.OpenTransaction, 90: scan.UploadLags, 100: scan.UploadLags} {
		r = newCluster(1, 1, 1e12).addPieces(tiered, piece{1, 850e9, func(p *snapshot.Partition) {
			hangsAt(percent)(p)
			p.LocalStart = new(p.Readings[2].Start)
		}}).scan(t)
		assert.Equal(t, want, r.Cause.ID, percent)
		assert.NotContains(t, found(r), scan.SegmentNotRolled+" orders", percent)
	}
}

func TestASmallTopicThatFillsTheDiskHasItsFinding(t *testing.T) {
	t.Parallel()
	for _, size := range []units.Bytes{2e9, 20e9} {
		c := newCluster(1, 1, 1e12).addPieces(topic{name: "base", age: 7 * day}, piece{1, 300e9, nil})
		r := c.addPieces(topic{name: "orders", age: hour, young: true, config: "retention.ms=-1 retention.bytes=1TB"},
			piece{1, size, nil}, piece{1, size, nil}).scan(t)
		require.Equal(t, scan.SizeLimits, r.Cause.ID, size)
		assert.False(t, r.Findings[0].Minor, size)
	}
}

func TestAnIgnoredRetentionIsFoundOnAnyNumberOfBrokers(t *testing.T) {
	t.Parallel()
	var pieces []piece
	for id := int32(1); id <= 6; id++ {
		pieces = append(pieces, piece{id, 200e9, nil})
		users := topic{name: "users", age: 5 * day, young: true, config: "cleanup.policy=compact retention.ms=7d"}
		assert.Equal(t, scan.RetentionIgnored, newCluster(int(id), 1, 1e12).addPieces(users, pieces...).scan(t).Cause.ID, id)
	}
}

func TestGuardsAnEmptyBrokerExplainsOnlyWhatItCanTake(t *testing.T) {
	t.Parallel()
	orders := topic{name: "orders", age: 7 * day}
	crowded := func(brokers int) *cluster {
		return newCluster(brokers, 1, 1e12).addPieces(orders, slices.Repeat([]piece{{1, 110e9, nil}}, 8)...)
	}
	for other, isEmpty := range map[units.Bytes]bool{600e9: true, 850e9: false} {
		c := crowded(2)
		c.outside[[2]int32{2, 0}] = other
		assert.Equal(t, isEmpty, slices.Contains(found(c.scan(t)), scan.EmptyBroker), other)
	}

	c := crowded(4)
	c.Brokers[2].LogDirs[0].Cordoned = true
	c.Brokers[3].Config = map[string]string{"process.roles": "controller"}
	r := c.scan(t)
	assert.InEpsilon(t, 440e9, int64(*r.Cause.Bytes), 0.01)
	assert.Contains(t, oneLine(r.Findings[0].Evidence), "44 % full on average")

	r = newCluster(2, 1, 1e12).addPieces(orders, piece{1, 880e9, nil}).addPieces(topic{name: "t", age: 7 * day}, piece{1, 1e9, nil}).scan(t)
	assert.Equal(t, scan.TooMuchData, r.Cause.ID, "the large replica would fill the other broker as much")
}

func TestACompactedTopicIsNotPastATypedRetention(t *testing.T) {
	t.Parallel()
	listing := "/data/a/users-0:\ntotal 3145728\n"
	for i, date := range []string{"2025-09-01", "2026-03-27", "2026-03-30"} {
		listing += fmt.Sprintf("-rw-r--r-- 1 k k %d %s 12:00:00.000000000 +0000 %020d.log\n", GiB, date, (i+5)*1_000_000)
	}
	for policy, isPast := range map[string]bool{"delete": true, "compact": false} {
		_, _, screen := scanOf(t, []string{listing}, "retention.ms=7d", "users:cleanup.policy="+policy)
		assert.Equal(t, isPast, strings.Contains(oneLine(screen), "past that retention"), screen)
	}
}

func TestSizeLimitsAreThoseOfTheFullestDisk(t *testing.T) {
	t.Parallel()
	pieces := append(slices.Repeat([]piece{{1, 300e9, nil}}, 3), slices.Repeat([]piece{{2, 5e9, nil}}, 10)...)
	r := newCluster(2, 1, 1e12).addPieces(topic{name: "orders", age: 3 * day, young: true, config: "retention.ms=-1 retention.bytes=400GB"}, pieces...).scan(t)
	assert.Equal(t, "Size limits let topic orders grow to 1.09 TiB on a disk of 931 GiB.", oneLine(r.Cause.Text))
}

func TestGuardsAnAlarmNamesTheDiskAboveTheLimit(t *testing.T) {
	t.Parallel()
	c := newCluster(2, 1, 1e12).addPieces(topic{name: "a", age: 7 * day}, piece{1, 930e9, nil})
	c.addPieces(topic{name: "b", age: 7 * day}, piece{2, 100e9, func(p *snapshot.Partition) { p.Readings, p.Lookups, p.Newest = nil, nil, nil }})
	c.addPieces(topic{name: "old", age: day}, piece{1, 1e9, func(p *snapshot.Partition) {
		p.Newest.Timestamp, p.Lookups = now-30*day, p.Lookups[:1]
		p.Lookups[0].Timestamp = now - 31*day
	}})
	assert.Contains(t, oneLine(c.brief(t, answer.Scan{}).Headline), "expire on arrival. /data/a on broker 1 is 93 % full")
}
