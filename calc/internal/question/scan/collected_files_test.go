package scan_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// This file writes what collect.sh prints for a made-up cluster in its steady state.

// steadyCluster is such a cluster. Each broker has one log directory, /srv/kafka/data.
type steadyCluster struct {
	id                                    string // cluster.id; "" for the first script, which did not print it
	brokers, topics, partitions, replicas int
	segments                              int // of each replica
	seed                                  uint64
}

// scriptRun is one run of the script on a broker.
type scriptRun struct {
	broker   int
	ago      time.Duration
	percent  int // of its disk that the replicas use
	settings []string
}

var scriptTime = time.Date(2026, 10, 13, 12, 0, 0, 0, time.UTC)

const steadySegment = 100 * units.MiB

// steadyLog is a partition. Its segments are written at even intervals.
type steadyLog struct {
	topic    string
	id       int
	brokers  []int
	interval time.Duration
	active   units.Bytes // the size of its last segment
}

func (c steadyCluster) logs() (all []steadyLog) {
	random := rand.New(rand.NewPCG(c.seed, 1))
	for t := range c.topics {
		for p := range c.partitions {
			l := steadyLog{topic: fmt.Sprintf("topic-%03d.events", t), id: p, active: units.Bytes(random.Int64N(int64(steadySegment)))}
			l.interval = c.retention(t) / time.Duration(c.segments-1) * time.Duration(1000-random.IntN(20)) / 1000
			for k := range c.replicas {
				l.brokers = append(l.brokers, 1+(len(all)+k)%c.brokers)
			}
			all = append(all, l)
		}
	}
	return all
}

func (c steadyCluster) retention(topic int) time.Duration {
	return time.Duration(3+topic%5) * 24 * time.Hour
}

func (c steadyCluster) sizeOf(l steadyLog) units.Bytes {
	return units.Bytes(c.segments-1)*steadySegment + l.active
}

// on returns the replicas of a broker, and their size.
func (c steadyCluster) on(broker int) (own []steadyLog, size units.Bytes) {
	for _, l := range c.logs() {
		for _, id := range l.brokers {
			if id == broker {
				own, size = append(own, l), size+c.sizeOf(l)
			}
		}
	}
	return own, size
}

// df returns the output of df -Pk on the disk of a run, at another level.
func (c steadyCluster) df(run scriptRun, percent int) string {
	_, size := c.on(run.broker)
	total := int64(size/units.KiB) * 100 / int64(run.percent)
	used := total * int64(percent) / 100
	return fmt.Sprintf("Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/nvme1n1 %d %d %d %d%% /srv/kafka\n", total, used, total-used, percent)
}

func (c steadyCluster) file(run scriptRun) inventory.Source {
	var b strings.Builder
	now := scriptTime.Add(-run.ago)
	fmt.Fprintf(&b, "# partsize-collect/1\n== kafka-%d.example.com\n# %s UTC\n%s", run.broker, now.Format(time.DateTime), c.df(run, run.percent))
	fmt.Fprintf(&b, "# du -xak /srv/kafka\n2048\t/srv/kafka/backup-2026-10-01\n\nnode.id=%d\n", run.broker)
	if c.id != "" {
		fmt.Fprintf(&b, "cluster.id=%s\n", c.id)
	}
	c.writeListing(&b, run.broker, now)
	fmt.Fprintf(&b, "# From /opt/kafka/config/server.properties\nnode.id=%d\nlog.dirs=/srv/kafka/data\nlog.retention.hours=168\n", run.broker)
	for _, setting := range run.settings {
		b.WriteString(setting + "\n")
	}
	c.writeTools(&b)
	b.WriteString("# partsize-collect end\n")
	return inventory.Source{Name: fmt.Sprintf("kafka-%d.txt", run.broker), Data: []byte(b.String())}
}

func (c steadyCluster) writeListing(b *strings.Builder, broker int, now time.Time) {
	entry := func(mode string, size units.Bytes, date time.Time, name string) {
		fmt.Fprintf(b, "%s 1 kafka kafka %10d %s.104729537 +0000 %s\n", mode, int64(size), date.Format(time.DateTime), name)
	}
	own, _ := c.on(broker)
	created := now.AddDate(-1, 0, 0)
	b.WriteString("/srv/kafka/data/:\ntotal 8\n")
	entry("-rw-r--r--", 122, created, "meta.properties")
	entry("-rw-r--r--", 900, now, "replication-offset-checkpoint")
	for _, l := range own {
		entry("drwxr-xr-x", 4096, now, fmt.Sprintf("%s-%d", l.topic, l.id))
	}
	for _, l := range own {
		fmt.Fprintf(b, "\n/srv/kafka/data/%s-%d:\ntotal %d\n", l.topic, l.id, int64(c.sizeOf(l)/units.KiB))
		rolled := now.Add(-time.Duration(float64(l.interval) * float64(l.active) / float64(steadySegment)))
		for i := range c.segments {
			size, date := steadySegment, rolled.Add(-time.Duration(c.segments-2-i)*l.interval)
			if i == c.segments-1 {
				size, date = l.active, now
			}
			entry("-rw-r--r--", size, date, fmt.Sprintf("%020d.log", (500+i)*100_000))
		}
		entry("-rw-r--r--", 18, rolled, "leader-epoch-checkpoint")
		entry("-rw-r--r--", 43, created, "partition.metadata")
	}
	b.WriteString("\n")
}

// printedDefaults are the configs that kafka-configs.sh --all prints for every topic.
const printedDefaults = "cleanup.policy=delete compression.gzip.level=-1 compression.lz4.level=9 compression.type=producer compression.zstd.level=3 " +
	"delete.retention.ms=86400000 file.delete.delay.ms=60000 flush.messages=9223372036854775807 flush.ms=9223372036854775807 " +
	"follower.replication.throttled.replicas= index.interval.bytes=4096 leader.replication.throttled.replicas= local.retention.bytes=-2 " +
	"local.retention.ms=-2 max.compaction.lag.ms=9223372036854775807 max.message.bytes=1048588 message.timestamp.after.max.ms=3600000 " +
	"message.timestamp.before.max.ms=9223372036854775807 message.timestamp.type=CreateTime min.cleanable.dirty.ratio=0.5 min.compaction.lag.ms=0 " +
	"min.insync.replicas=1 preallocate=false remote.log.copy.disable=false remote.log.delete.on.disable=false remote.storage.enable=false " +
	"retention.bytes=-1 segment.index.bytes=10485760 segment.jitter.ms=0 segment.ms=604800000 unclean.leader.election.enable=false"

func (c steadyCluster) writeTools(b *strings.Builder) {
	list := func(ids []int) string { return strings.ReplaceAll(strings.Trim(fmt.Sprint(ids), "[]"), " ", ",") }
	overrides := func(topic int) []string {
		return []string{fmt.Sprint("retention.ms=", c.retention(topic).Milliseconds()), fmt.Sprint("segment.bytes=", int64(steadySegment))}
	}
	logs := c.logs()
	b.WriteString("\n")
	for i, l := range logs {
		if l.id == 0 {
			fmt.Fprintf(b, "Topic: %s\tTopicId: %022d\tPartitionCount: %d\tReplicationFactor: %d\tConfigs: %s\n",
				l.topic, i+1, c.partitions, c.replicas, strings.Join(overrides(i/c.partitions), ","))
		}
		fmt.Fprintf(b, "\tTopic: %s\tPartition: %d\tLeader: %d\tReplicas: %s\tIsr: %[4]s\tElr: \tLastKnownElr: \n", l.topic, l.id, l.brokers[0], list(l.brokers))
	}
	b.WriteString("\n")
	for t := range c.topics {
		fmt.Fprintf(b, "All configs for topic %s are:\n", logs[t*c.partitions].topic)
		for setting := range strings.FieldsSeq(printedDefaults) {
			fmt.Fprintf(b, "  %s sensitive=false synonyms={}\n", setting)
		}
		for _, setting := range overrides(t) {
			fmt.Fprintf(b, "  %s sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:%[1]s}\n", setting)
		}
	}
	var ids []int
	var brokers []string
	for id := 1; id <= c.brokers; id++ {
		own, _ := c.on(id)
		var sizes []string
		for _, l := range own {
			sizes = append(sizes, fmt.Sprintf(`{"partition":"%s-%d","size":%d,"offsetLag":0,"isFuture":false}`, l.topic, l.id, int64(c.sizeOf(l))))
		}
		ids = append(ids, id)
		brokers = append(brokers, fmt.Sprintf(`{"broker":%d,"logDirs":[{"partitions":[%s],"error":null,"logDir":"/srv/kafka/data"}]}`, id, strings.Join(sizes, ",")))
	}
	fmt.Fprintf(b, "\nQuerying brokers for log directories information\nReceived log directory information from brokers %s\n", list(ids))
	fmt.Fprintf(b, `{"brokers":[%s],"version":1}`+"\n", strings.Join(brokers, ","))
}

// BenchmarkCollected scans files of 4,000 replicas with 20 segments each. If PARTSIZE_KEEP names a folder, it saves them there.
func BenchmarkCollected(b *testing.B) {
	for _, size := range []struct{ files, brokers int }{{1, 3}, {12, 12}} {
		b.Run(fmt.Sprint(size.files), func(b *testing.B) {
			c := steadyCluster{id: "one", brokers: size.brokers, topics: 400, partitions: size.brokers * 10 / 3, replicas: 3, segments: 20}
			var files []inventory.Source
			for id := 1; id <= size.files; id++ {
				file := c.file(scriptRun{broker: id, ago: time.Duration(id) * time.Minute, percent: 60})
				if files = append(files, file); os.Getenv("PARTSIZE_KEEP") != "" {
					require.NoError(b, os.WriteFile(fmt.Sprintf("%s/%d-%s", os.Getenv("PARTSIZE_KEEP"), size.files, file.Name), file.Data, 0o600))
				}
			}
			for b.Loop() {
				require.Len(b, ask(b, answer.Scan{}, files).Topics, c.topics)
			}
		})
	}
}
