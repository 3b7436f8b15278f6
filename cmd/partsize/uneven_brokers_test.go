package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// unevenBrokers returns the arguments for brokers of 1 TB. Each has one topic, t1 and so on, with 100 GB, but one of them has 600 GB.
func unevenBrokers(t *testing.T, count, fullest int) string {
	var topics string
	var brokers []string
	for id := 1; id <= count; id++ {
		size := 100
		if id == fullest {
			size = 600
		}
		topics += fmt.Sprintf("Topic: t%[1]d\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=864000000\n"+
			"\tTopic: t%[1]d\tPartition: 0\tLeader: %[1]d\tReplicas: %[1]d\tIsr: %[1]d\n", id)
		brokers = append(brokers, fmt.Sprintf(`{"broker":%[1]d,"logDirs":[{"logDir":"/data","error":null,"partitions":`+
			`[{"partition":"t%[1]d-0","size":%[2]d000000000,"offsetLag":0,"isFuture":false}]}]}`, id, size))
	}
	dirs := `{"version":1,"brokers":[` + strings.Join(brokers, ",") + "]}"
	return fileWith(t, "topics.txt", topics) + " " + fileWith(t, "dirs.txt", dirs) + " disk=1TB racks=1 today=steady-state"
}

// With a power of two, the first random number of Java is the same for nearby seeds.
func TestANewReplicaCanLandOnAnyBroker(t *testing.T) {
	t.Parallel()
	for _, count := range []int{2, 3, 4, 8} {
		for fullest := 1; fullest <= count; fullest++ {
			line := "compare " + unevenBrokers(t, count, fullest) + " --with "
			const created = "new:throughput=1MB/s new:partitions=1 new:replicas=1 new:retention="
			extended := fmt.Sprintf("t%[1]d:partitions=2 t%[1]d:throughput=", fullest%count+1)
			for change, status := range map[string]string{created + "6d": "fails", created + "1d": "ok", extended + "6x": "tight", extended + "2x": "ok"} {
				assert.Equal(t, status, briefOfLine(t, line+change).Status, "broker %d of %d: %s", fullest, count, change)
			}
		}
	}
}

func TestARetentionIsSolvedForTheTopicThatTheChangeNames(t *testing.T) {
	t.Parallel()
	line := "compare " + unevenBrokers(t, 3, 1) + " --for retention --with "
	assert.Contains(t, briefOfLine(t, line+"t2:retention=200d").Headline, "t2 can keep 79 days")
	assert.Contains(t, briefOfLine(t, line+"retention=200d").Headline, "13 days")
}

func TestAnExportWarnsOfWhatItsComparisonDependsOn(t *testing.T) {
	t.Parallel()
	line := "export " + unevenBrokers(t, 3, 1) + " "
	for _, c := range []struct{ warning, with, without string }{
		{"Enlarge the disks first", "--with t1:retention=30d disk=3TB", "--with t1:retention=11d"},
		{"Enlarge the disks first", "--with t1:retention=30d t2:retention=30d disk=3TB", "--with t1:retention=11d t2:retention=30d"},
		{"Enlarge the disks first", "--format reassignment --with brokers=2 disk=3TB", "--format reassignment --with brokers=2"},
		{"add them to log.dirs", "--with add_dir=/more", "--with t1:retention=11d"},
		{"above the limit", "--with t1:retention=16d", "--with t1:retention=12d"},
		{"full after", "disk.growth=10GB/d --with t1:retention=11d", "disk.growth=10MB/d --with t1:retention=11d"},
	} {
		_, _, warnings := runWords(t, line+c.with)
		assert.Contains(t, warnings, c.warning, c.with)
		_, _, warnings = runWords(t, line+c.without)
		assert.NotContains(t, warnings, c.warning, c.without)
	}
}

func TestAnEmptyExportFailsIfTheBrokersNeedAnotherLogDirectory(t *testing.T) {
	t.Parallel()
	line := "export " + unevenBrokers(t, 3, 1) + " --with "
	for change, want := range map[string]int{"add_dir=/more": 1, "disk=2TB": 0} {
		exit, commands, _ := runWords(t, line+change)
		assert.Empty(t, commands, change)
		assert.Equal(t, want, exit, change)
	}
}

// No other number of brokers helps while the replicas stay where they are.
func TestSolvedBrokersAreForBalancedReplicasUnderAnyPlacement(t *testing.T) {
	t.Parallel()
	line := "compare " + unevenBrokers(t, 4, 1) + " --for brokers --with retention=12d"
	for _, placement := range []string{"", " placement=kafka", " placement=balanced"} {
		b := briefOfLine(t, line+placement)
		assert.Equal(t, "The cluster needs 2 brokers; this needs a reassignment", b.Headline, placement)
		assert.Equal(t, "ok", b.Status, placement)
	}
}

func TestAnAddedLogDirectoryCountsOnlyKnownPartitions(t *testing.T) {
	t.Parallel()
	for cluster, want := range map[string]string{
		"brokers=3 partitions=12 replicas=3 throughput=1MB/s": `next 112 new partitions`,
		"brokers=3 partitions=4 replicas=1 throughput=1MB/s":  `next 101 to 102 new partitions`,
		"brokers=7 disk.used=61%":                             `^No existing partition moves to /more\D+$`,
	} {
		assert.Regexp(t, want, briefOfLine(t, "compare disk=4TB "+cluster+" --with add_dir=/more").Cause, cluster)
	}
}
