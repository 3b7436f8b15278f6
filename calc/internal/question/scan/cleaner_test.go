package scan_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
)

// twoBrokers returns the outputs of collect.sh for two brokers, of which the second has one more line in its properties file.
func twoBrokers(policy, setting string) (files []inventory.Source) {
	c := steadyCluster{brokers: 2, topics: 1, partitions: 2, replicas: 2, segments: 4}
	second := healthyRun(2)
	second.settings = append(second.settings, strings.Fields(setting)...)
	for _, f := range []inventory.Source{c.file(healthyRun(1)), c.file(second)} {
		// The log cleaner copies dates in milliseconds.
		text := strings.NewReplacer("cleanup.policy=delete", "cleanup.policy="+policy, ".104729537", ".104000000").Replace(string(f.Data))
		files = append(files, pastedText(f.Name, text))
	}
	return files
}

func blamesCleaner(t *testing.T, files ...inventory.Source) bool {
	t.Helper()
	return slices.ContainsFunc(judge(t, files).Findings, func(f scan.Finding) bool { return f.ID == scan.CleanerStalled })
}

func TestOnlyARealDifferenceBetweenBrokersWithholdsOK(t *testing.T) {
	t.Parallel()
	for setting, isOK := range map[string]bool{
		"": true, "log.cleaner.threads=2": true, "log.roll.hours=168": true, "log.cleaner.dedupe.buffer.size=134217728": true,
		"log.roll.hours=${env:ROLL}": false, "log.cleaner.enable=false": false, "log.cleaner.threads=0": false,
	} {
		b, _ := briefOf(t, answer.Cluster{AnswerOnly: true}, twoBrokers("delete", setting), "topic.produce=1kB/s")
		assert.Equal(t, isOK, b.Status == answer.StatusOK, "%s: %s", setting, b.Headline)
	}
}

func TestTheLogCleanerIsOffInAnyLetterCase(t *testing.T) {
	t.Parallel()
	assert.False(t, blamesCleaner(t, twoBrokers("compact", "log.cleaner.enable=True")...))
	assert.True(t, blamesCleaner(t, twoBrokers("compact", "log.cleaner.enable=False")...))
}

// describedSizes returns the description and the sizes of a topic whose first partition has 900 GB.
func describedSizes(name, configs string) []inventory.Source {
	const partition = "\tTopic: %[1]s\tPartition: %[2]d\tLeader: 1\tReplicas: 1\tIsr: 1\n"
	return []inventory.Source{
		pastedText("topics.txt", fmt.Sprintf("Topic: %s\tPartitionCount: 2\tReplicationFactor: 1\tConfigs: %s\n", name, configs)+
			fmt.Sprintf(partition, name, 0)+fmt.Sprintf(partition, name, 1)),
		pastedText("log-dirs.txt", fmt.Sprintf(`{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/data","error":null,"partitions":[`+
			`{"partition":"%[1]s-0","size":900000000000,"offsetLag":0,"isFuture":false},`+
			`{"partition":"%[1]s-1","size":100000000,"offsetLag":0,"isFuture":false}]}]}]}`, name)),
	}
}

func TestOnlyALongLagExplainsHugeConsumerOffsets(t *testing.T) {
	t.Parallel()
	for lag, want := range map[string]bool{"0": true, "60000": true, "2592000000": false} {
		assert.Equal(t, want, blamesCleaner(t, describedSizes("__consumer_offsets", "cleanup.policy=compact,min.compaction.lag.ms="+lag)...), lag)
	}
}

func TestAnUncleanablePartitionMattersOnlyWhileItIsCompacted(t *testing.T) {
	t.Parallel()
	log := pastedText("log-cleaner.log", "[2026-10-13 10:00:00,000] WARN [kafka-log-cleaner-thread-0]: Unexpected exception thrown when cleaning log "+
		"Log(dir=/data/orders-0). Marking its partition (orders-0) as uncleanable (kafka.log.LogCleaner)\n")
	for policy, want := range map[string]bool{"compact": true, "delete": false} {
		assert.Equal(t, want, blamesCleaner(t, append(describedSizes("orders", "cleanup.policy="+policy), log)...), policy)
	}
}
