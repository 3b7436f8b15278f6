package scan_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/units"
)

// Each test here has an input of which the forecast must not drop or guess a part.

func TestBrokersWithDifferentDefaultsAreForecastWithTheLongest(t *testing.T) {
	t.Parallel()
	for longer := range 2 {
		c := newCluster(2, 1, TiB).add(topic{name: "orders", replicas: 2, rate: 500_000, age: 6 * day, young: true, history: true})
		c.TopicDefaults = map[string]string{"retention.ms": "604800000"}
		c.Brokers[longer].Config = map[string]string{"log.retention.minutes": "43200"}
		r := c.scan(t)
		assert.Equal(t, 30*day, *r.Topics[0].RetentionMs)
		assert.Equal(t, scan.Fills, r.LogDirs[0].Verdict)
	}
}

// withSizes returns a cluster of which only the configs and the sizes are known. Each broker has one partition of orders.
func withSizes(config string, sizes ...units.Bytes) *cluster {
	c := newCluster(len(sizes), 1, 1000e9)
	c.BootstrapServer = ""
	return c.add(topic{name: "orders", partitions: len(sizes), config: config, edit: func(p *snapshot.Partition) {
		p.Readings, p.Lookups, p.Newest = nil, nil, nil
		p.Logs[0].Bytes = sizes[p.ID]
	}})
}

func TestSpecifiedThroughputKeepsAHotPartition(t *testing.T) {
	t.Parallel()
	hot := withSizes("", 600e9, 30e9, 30e9).scan(t, "orders:topic.produce=3MB/s").LogDirs[0]
	assert.Equal(t, scan.MayFill, hot.Verdict)
	assert.InEpsilon(t, 1.65e12, float64(*hot.PeakHigh), 0.02)

	even := withSizes("", 230e9, 220e9, 210e9).scan(t, "orders:topic.produce=3MB/s").LogDirs[0]
	assert.Equal(t, scan.Fits, even.Verdict)
	assert.Equal(t, *even.Peak, *even.PeakHigh)
}

func TestPendingRetentionCountsBesideOtherGrowth(t *testing.T) {
	t.Parallel()
	c := newCluster(1, 1, 1000e9).add(topic{name: "lowered", rate: 200_000, age: 3 * day, config: "retention.ms=1d", history: true})
	assert.Equal(t, scan.Fits, c.scan(t).LogDirs[0].Verdict)
	c.add(topic{name: "unlimited", rate: 200_000, age: 3 * day, config: "retention.ms=-1", young: true, history: true})
	assert.Equal(t, scan.Unknown, c.scan(t).LogDirs[0].Verdict, "each reaches 570 GB if the check never runs")
}

func TestUnknownRetentionCountsItsGrowthOnce(t *testing.T) {
	t.Parallel()
	for rate, want := range map[units.Bytes]scan.Verdict{250_000: scan.Fits, 400_000: scan.Unknown} { // 713 GB and 1.14 TB without retention
		c := newCluster(1, 1, 1000e9).add(topic{name: "orders", rate: rate, age: 3 * day, young: true, history: true})
		c.Topics[0].Config = nil
		assert.Equal(t, want, c.scan(t).LogDirs[0].Verdict, rate)
	}
}

func TestSizeThatTheSettingsDoNotExplainWithholdsTheVerdict(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		config   string
		settings []string
		want     scan.Verdict
	}{
		{"", []string{"topic.produce=1MB/s"}, scan.Fits},
		{"", []string{"topic.produce=1MB/s", "retention.ms=1d"}, scan.Fits},
		{"", []string{"topic.produce=500kB/s"}, scan.Unknown},
		{"", []string{"topic.produce=50kB/s"}, scan.Fits}, // even without retention
		{"cleanup.policy=compact", []string{"topic.produce=1MB/s", "topic.keys=1000000"}, scan.Unknown},
	} {
		assert.Equal(t, c.want, withSizes(c.config, 600e9).scan(t, c.settings...).LogDirs[0].Verdict, c)
	}
}

func TestWhatIfThatKeepsOtherKeysNeedsTheirCount(t *testing.T) {
	t.Parallel()
	windows := newCluster(1, 1, TiB).add(topic{name: "windows", rate: 2e6, age: day + hour, history: true,
		config: "cleanup.policy=compact,delete retention.ms=1d", edit: compactedTo(80e9)})
	assert.Equal(t, scan.Fits, windows.scan(t).LogDirs[0].Verdict)
	assert.Equal(t, scan.Fits, windows.scan(t, "retention.ms=2d").LogDirs[0].Verdict)
	assert.Equal(t, scan.Unknown, windows.scan(t, "retention.ms=30d").LogDirs[0].Verdict)
	assert.Equal(t, scan.Unknown, windows.scan(t, "cleanup.policy=compact").LogDirs[0].Verdict)
	assert.Equal(t, scan.Fits, windows.scan(t, "retention.ms=30d", "topic.keys=80000000").LogDirs[0].Verdict)

	orders := newCluster(1, 1, TiB).add(topic{name: "orders", rate: 500_000, age: 3 * day, history: true, config: "retention.ms=3d"})
	r := orders.scan(t, "cleanup.policy=compact")
	assert.Equal(t, scan.Unknown, r.LogDirs[0].Verdict)
	assert.Equal(t, "the key count of orders", scan.GapsOf(r)[0].Missing)
}

// Kafka: LogCleanerManager.cleanableOffsets.
func TestFutureRecordBlocksCompactionOnlyWithALag(t *testing.T) {
	t.Parallel()
	for lag, want := range map[string]scan.Verdict{"0": scan.Fits, "1h": scan.Fills} {
		c := newCluster(1, 1, TiB).add(topic{name: "users", rate: 1e6, age: 100 * day, young: true, history: true,
			config: "cleanup.policy=compact min.compaction.lag.ms=" + lag, edit: func(p *snapshot.Partition) {
				compactedTo(20 * GiB)(p)
				p.Newest = &snapshot.Record{Offset: p.Readings[0].End - 1e6, Timestamp: now + 900*day}
				p.Lookups = append(p.Lookups, snapshot.Lookup{Time: now + units.Minute, Offset: p.Newest.Offset, Timestamp: p.Newest.Timestamp})
			}})
		assert.Equal(t, want, c.scan(t).LogDirs[0].Verdict, lag)
	}
}

func TestOldTimestampsMakeNoTransactionHang(t *testing.T) {
	t.Parallel()
	for open, hangs := range map[units.Offset]bool{5000: false, 3 * 86_400_000: true} { // the records of 5 s, and of 3 d
		c := newCluster(1, 1, TiB).add(topic{name: "users", rate: 1e6, age: 100 * day, young: true, history: true,
			config: "cleanup.policy=compact", edit: func(p *snapshot.Partition) {
				compactedTo(20 * GiB)(p)
				p.Newest.Timestamp -= hour
				for i := range p.Readings {
					p.Readings[i].Stable = p.Readings[0].End - open
				}
			}})
		assert.Equal(t, hangs, slices.Contains(found(c.scan(t)), "open-transaction users"), open)
	}
}

func TestRecordSizeOfATopicWinsOverThatForAll(t *testing.T) {
	t.Parallel()
	c := newCluster(1, 1, 0).add(topic{name: "orders", rate: 500_000, age: 6 * day, history: true, edit: func(p *snapshot.Partition) {
		p.Logs = nil
		for i := range p.Readings {
			p.Readings[i].Bytes = snapshot.None
		}
	}})
	assert.InEpsilon(t, 5_000_000, *c.scan(t, "record.value=100", "orders:record.value=10kB").Topics[0].Produce, 0.01)
}

func TestOfflineLogDirKeepsItsShareOfTheDiskSize(t *testing.T) {
	t.Parallel()
	c := newCluster(1, 2, 0).add(topic{name: "orders", rate: 1000, age: day})
	c.Brokers[0].LogDirs[1].Error = "KafkaStorageException"
	assert.Equal(t, units.Bytes(300e9), *c.scan(t, "disk=2x300GB").LogDirs[1].Capacity)
}

func TestExpectedSizeIncludesIdleCompactedPartitions(t *testing.T) {
	t.Parallel()
	c := newCluster(1, 1, TiB).add(topic{name: "users", partitions: 2, rate: 100_000, age: 100 * day, young: true,
		config: "cleanup.policy=compact", edit: func(p *snapshot.Partition) {
			compactedTo(20 * GiB * units.Bytes(1+9*p.ID))(p)
			if p.ID == 1 {
				silentFor(200 * day)(p)
			}
		}})
	users := c.scan(t).Topics[0]
	assert.Less(t, *users.Expected.Low, *users.Bytes)
	assert.InEpsilon(t, int64(240*GiB), int64(*users.Expected.High), 0.02)
}

func TestSmallTopicsKeepTheirSizeLimitInASharedForecast(t *testing.T) {
	t.Parallel()
	const limited = "retention.ms=-1 retention.bytes=10GB segment.bytes=100MB"
	c := newCluster(1, 1, 2*TiB).add(topic{name: "large", partitions: 501, rate: 100, age: 7 * day, edit: silentFor(hour), config: "retention.ms=-1"})
	c.add(topic{name: "faster", partitions: 20, rate: 14_400, age: day / 400, config: limited, young: true, history: true})
	c.add(topic{name: "slower", partitions: 100, rate: 12_200, age: day / 400, config: limited, young: true, history: true})
	peak := *c.scan(t, "large:topic.produce=0/s").LogDirs[0].Peak
	assert.InEpsilon(t, 30e9+120*10.1e9, float64(peak), 0.04)
}

func TestObservedGrowthRaisesThePeak(t *testing.T) {
	t.Parallel()
	c := newCluster(1, 1, 1000e9).add(topic{name: "orders", rate: 500_000, age: 7 * day, history: true})
	d := c.scan(t, "disk.growth=20GB/day").LogDirs[0]
	assert.Equal(t, *d.VolumeUsed+600e9, *d.VolumePeak)
}
