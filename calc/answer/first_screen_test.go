package answer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// brokersWith returns the output of kafka-log-dirs.sh for brokers that each store some partitions of 100 GB.
func brokersWith(counts ...int) string {
	var brokers []string
	for i, count := range counts {
		var logs []string
		for n := range count {
			logs = append(logs, fmt.Sprintf(`{"partition":"orders-%d","size":100000000000}`, n))
		}
		brokers = append(brokers,
			fmt.Sprintf(`{"broker":%d,"logDirs":[{"logDir":"/data","error":null,"partitions":[%s]}]}`, i+1, strings.Join(logs, ",")))
	}
	return `{"version":1,"brokers":[` + strings.Join(brokers, ",") + "]}\n"
}

func TestADefaultRetentionDoesNotJudgeARunningTopic(t *testing.T) {
	t.Parallel()
	for settings, want := range map[string]string{
		"disk=1TB":                         answer.StatusUnknown,
		"disk=20TB":                        answer.StatusUnknown,
		"disk=20TB horizon=30d":            answer.StatusOK,
		"disk=20TB orders:retention.ms=7d": answer.StatusOK,
		"disk=1TB orders:retention.ms=7d":  answer.StatusFails,
		"disk=900GB":                       answer.StatusFails,
	} {
		b := askAbout(t, answer.Cluster{}, "orders:topic.produce=2MB/s "+settings, brokersWith(9, 9)).Brief()
		assert.Equal(t, want, b.Status, "%s: %s", settings, b.Headline)
	}
	const fresh = "Topic,Partitions,RF,Throughput\nfresh,2,2,5MB/s\n"
	withNew := askAbout(t, answer.Cluster{}, "orders:topic.produce=2MB/s disk=1TB", brokersWith(9, 9), fresh)
	assert.Equal(t, answer.StatusFails, withNew.Brief().Status, "a new topic has Kafka's default")
	for _, q := range []answer.Question{answer.Cluster{}, answer.Partition{}, answer.Scan{}} {
		b := askAbout(t, q, "cluster.produce=2MB/s disk=1TB", brokersWith(9, 9)).Brief()
		assert.Regexp(t, `room for at least 1[23] hours`, b.Headline, "100 GB at 2 MB/s")
		assert.Empty(t, b.Fixes)
	}
	alarm := askAbout(t, answer.Scan{}, "topic.produce=2MB/s disk=1TB", brokersWith(9, 9)).Brief()
	assert.Contains(t, alarm.Headline, "may fill up in 13 hours or later", "a scan keeps its alarm for a topic's own throughput")
}

func TestAnEmptyBrokerLeads(t *testing.T) {
	t.Parallel()
	b := askAbout(t, answer.Scan{}, "disk=1TB", brokersWith(9, 9, 0)).Brief()
	assert.Equal(t, "2 brokers are 90 % full, and broker 3 is empty", b.Headline)
	assert.Contains(t, b.Cause, "60 % full on average")
	assert.Equal(t, answer.StatusUnknown, b.Status)
	require.NotNil(t, b.Request)
	assert.Equal(t, "Which replicas can move?", b.Request.Question)

	assert.Equal(t, "disk", askAbout(t, answer.Scan{}, "", brokersWith(9, 9, 0)).Brief().Request.Setting)
	for _, listing := range []string{brokersWith(1, 1, 0), "$ kafka-log-dirs.sh --describe --topic-list orders\n" + brokersWith(9, 9, 0)} {
		assert.Empty(t, askAbout(t, answer.Scan{}, "disk=1TB", listing).Detail.(*answer.ScanResult).Findings)
	}
}

func TestAHugeOffsetsPartitionPointsToTheCleaner(t *testing.T) {
	t.Parallel()
	const session = "$ df -h /data\nFilesystem Size Used Avail Use%% Mounted on\n/dev/sdb 100G 90G 10G 90%% /data\n" +
		"$ du -sh /data/* | sort -rh | head\n80G\t/data/%s-7\n9G\t/data/clicks-0\n98M\t/data/__consumer_offsets-4\n"
	b := askAbout(t, answer.Scan{}, "", fmt.Sprintf(session, "__consumer_offsets")).Brief()
	assert.Equal(t, "/data is 90 % full, and one partition of __consumer_offsets uses 80 GiB", b.Headline)
	assert.Contains(t, b.Cause, "probably stopped compacting partition 7")
	assert.Contains(t, b.Request.Command, "log-cleaner.log")
	assert.Equal(t, answer.StatusUnknown, b.Status)

	b = askAbout(t, answer.Scan{}, "", fmt.Sprintf(session, "orders")).Brief()
	assert.Contains(t, b.Headline, "orders uses 90 % of the listed data")
	assert.NotContains(t, b.Cause, "cleaner")
}

func TestAKeyThatKafkaIgnores(t *testing.T) {
	t.Parallel()
	const fact = "Kafka ignores log.retention.days"
	for _, observed := range []string{"oldest.record=6d", "topic.size=50GB", "topic.size=50GB disk=10GB"} {
		assert.Contains(t, askAbout(t, answer.Partition{}, "log.retention.days=1 "+observed).Brief().Headline, fact)
	}
	b := askAbout(t, answer.Partition{}, "oldest.record=6d", "log.retention.days=1\nnum.partitions=1\n").Brief()
	assert.Contains(t, b.Headline, fact)
	assert.Empty(t, b.Fixes)
	assert.Contains(t, askAbout(t, answer.Size{}, "log.retention.days=1 throughput=1MB/s").Brief().Findings[0], fact)
}

func TestUsualNames(t *testing.T) {
	for text, want := range map[string]string{
		"set orders:topic.produce=RATE, or topic.produce.":    "set orders:throughput=RATE, or throughput.",
		"my.topic.produce topic.produce.v2 topic.producers":   "my.topic.produce topic.produce.v2 topic.producers",
		"throughput=150 is purchased; use topic.produce=1B/s": "throughput=150 is purchased; use topic.produce=1B/s",
	} {
		assert.Equal(t, want, answer.UsualNames(text))
	}
}

func TestAQuietCompactedTopicKeepsTheForecast(t *testing.T) {
	t.Parallel()
	const snapshot = `{"format":"partsize-snapshot/1","taken_at_ms":1800000011000,"bootstrap_server":"a:1","brokers":[{"id":1,
		"state":"running","log_dirs":[{"path":"/data","total_bytes":4000000000000,"usable_bytes":3999994000000}]}],
		"topics":[{"name":"users","partition_count":1,"config":{"cleanup.policy":"compact"},"partitions":[{"id":0,"leader":1,
		"replicas":[1],"isr":[1],"logs":[{"broker":1,"dir":0,"bytes":6000000}],%s
		"readings":[[1800000000000,0,900,900,6000000],[1800000010000,0,900,900,6000000]]}]}]}`
	undated := fmt.Sprintf(snapshot, "")
	dated := fmt.Sprintf(snapshot, `"max_timestamp":[899,1799990000000],"lookups":[[0,0,1799000000000]],`)
	for _, q := range []answer.Question{answer.Scan{}, answer.Cluster{}} {
		for _, file := range []string{undated, dated} {
			b := askAbout(t, q, "", file).Brief()
			assert.Equal(t, answer.StatusOK, b.Status, "%T: %s", q, b.Headline)
		}
		assert.Equal(t, answer.StatusUnknown, askAbout(t, q, "disk=1GB", undated).Brief().Status)
		assert.Equal(t, answer.StatusUnknown, askAbout(t, q, "log.cleaner.enable=false", undated).Brief().Status)
	}
}

func TestAFixBesideAnEndlessTopicHasItsTime(t *testing.T) {
	t.Parallel()
	in := answer.InputOf("a:throughput=200kB/s", "a:retention=1d", "b:throughput=1kB/s", "b:retention=-1", "brokers=1", "disk=40GB")
	in.Topic = "a"
	in.Files = []inventory.Source{{Name: "topics.csv", Data: []byte("Topic,Partitions,RF\na,1,1\nb,1,1\n")}}
	in.Read = formats.ReadFiles
	b := ask(t, answer.Load(in), answer.Partition{}).Brief()
	assert.Contains(t, fmt.Sprint(b.Findings), "b grows without limit")
	require.NotEmpty(t, b.Fixes)
	for _, fix := range b.Fixes {
		assert.Contains(t, fix.Effect, "for the next")
	}
}

func TestAFixAboveTheBaselineDeletesNothing(t *testing.T) {
	t.Parallel()
	today := load("topic.produce=20MB/s retention.ms=2d partitions=6 replication.factor=3 brokers=6 disk=3TB")
	fixes := ask(t, today, answer.Compare{With: today.With(nil, pairs("retention.ms=4d")...)}).Brief().Fixes
	require.Contains(t, fmt.Sprint(fixes), "retention.ms=66h")
	for _, fix := range fixes {
		assert.False(t, fix.DeletesRecords, fix.Settings)
	}
}
