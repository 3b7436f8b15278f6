package collect

import (
	"bytes"
	"encoding/json"
	"flag"
	"os"
	"reflect"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

var update = flag.Bool("update", false, "rewrite the golden snapshot")

// goldenPath is the contract with package calc/internal/model/snapshot, whose test reads the same file.
const goldenPath = "../../../../calc/internal/model/snapshot/testdata/collected.json"

func TestGoldenSnapshot(t *testing.T) {
	start := time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)
	var clock atomic.Int64
	clock.Store(start.UnixMilli())
	data, err := collect(t.Context(), Options{
		BootstrapServer: goldenCluster(t, start).address, Interval: time.Millisecond,
		Progress: func(p Progress) {
			if p.Done == 0 && strings.HasPrefix(p.Step, "reading sizes") {
				clock.Add(5000)
			}
		},
	}, clock.Load)
	require.NoError(t, err)
	data = regexp.MustCompile(`127\.0\.0\.1:\d+`).ReplaceAll(data, []byte("127.0.0.1:9092"))
	data = regexp.MustCompile(`"version_guess":"[^"]+"`).ReplaceAll(data, []byte(`"version_guess":"v4.3"`))
	if *update {
		var indented bytes.Buffer
		require.NoError(t, json.Indent(&indented, data, "", " "))
		numbers := regexp.MustCompile(`\[[-\d\s,]+\]`)
		short := numbers.ReplaceAllFunc(indented.Bytes(), func(list []byte) []byte { return bytes.Join(bytes.Fields(list), nil) })
		require.NoError(t, os.WriteFile(goldenPath, short, 0o644))
	}
	golden, err := os.ReadFile(goldenPath)
	require.NoError(t, err)
	assert.JSONEq(t, string(golden), string(data))

	for _, value := range []any{snapshot{}, broker{}, logDir{}, topic{}, partition{}, log{}, group{}, gap{}} {
		for f := range reflect.TypeOf(value).Fields() {
			if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); name != "" {
				assert.Contains(t, string(golden), `"`+name+`":`, "the golden snapshot must have every field")
			}
		}
	}
}

// goldenCluster returns a cluster with a stopped broker, an offline directory, a reassignment, a move between directories,
// a hidden topic, a tiered topic and a consumer group.
func goldenCluster(t *testing.T, now time.Time) *fake {
	f := newFake(t)
	f.addTopic(t, "orders", 1, 56, now, "retention.ms=-1")
	f.addTopic(t, "archive", 1, 10, now, "retention.ms=-1")
	kafkatest.Commit(t, f.client, "billing", "orders", 0, 40)
	f.editMetadata(t, func(m *kmsg.MetadataResponse) {
		m.Brokers[0].Rack = new("a")
		for i := range m.Topics {
			topic := &m.Topics[i]
			topic.TopicID = [16]byte([]byte(*topic.Topic + "..............."))
			topic.Partitions[0].Replicas, topic.Partitions[0].ISR = []int32{0, 1}, []int32{0, 1}
		}
		m.Topics = append(m.Topics, kmsg.MetadataResponseTopic{Topic: new("__consumer_offsets"), IsInternal: true,
			Partitions: []kmsg.MetadataResponseTopicPartition{{Leader: -1, Replicas: []int32{2}, OfflineReplicas: []int32{2}}}})
	})
	on(f, kmsg.DescribeConfigs, func(request *kmsg.DescribeConfigsRequest) kmsg.Response {
		inherited := configs(kmsg.ConfigSourceDefaultConfig, "cleanup.policy=delete", "flush.ms=1000")
		return answerConfigs(request, func(name string) []kmsg.DescribeConfigsResponseResourceConfig {
			switch name {
			case "orders":
				return append(inherited, configs(kmsg.ConfigSourceDynamicTopicConfig, "retention.ms=172800000")...)
			case "archive":
				return append(inherited, configs(kmsg.ConfigSourceDynamicTopicConfig, "remote.storage.enable=true")...)
			case "__consumer_offsets":
				return configs(kmsg.ConfigSourceDynamicTopicConfig, "cleanup.policy=compact")
			}
			return configs(kmsg.ConfigSourceStaticBrokerConfig, "log.retention.check.interval.ms=300000", "ssl.key.password=made-up",
				"rsm.config.storage.s3.bucket=made-up", "confluent.tier.s3.cred.file.path=made-up", "confluent.tier.feature=false")
		})
	})
	on(f, kmsg.DescribeLogDirs, func(*kmsg.DescribeLogDirsRequest) kmsg.Response {
		logs := func(topic string, replica kmsg.DescribeLogDirsResponseDirTopicPartition) kmsg.DescribeLogDirsResponseDirTopic {
			return kmsg.DescribeLogDirsResponseDirTopic{Topic: topic, Partitions: []kmsg.DescribeLogDirsResponseDirTopicPartition{replica}}
		}
		type replica = kmsg.DescribeLogDirsResponseDirTopicPartition
		first := kmsg.DescribeLogDirsResponseDir{Dir: "/data/a", TotalBytes: 1 << 30, UsableBytes: 1 << 29,
			Topics: []kmsg.DescribeLogDirsResponseDirTopic{logs("orders", replica{Size: 5600}), logs("archive", replica{Size: 400})}}
		second := kmsg.DescribeLogDirsResponseDir{Dir: "/data/b", ErrorCode: kerr.KafkaStorageError.Code}
		if f.CurrentNode() == 0 {
			first.IsCordoned = true
			second = kmsg.DescribeLogDirsResponseDir{Dir: "/data/b", TotalBytes: 1 << 30, Topics: []kmsg.DescribeLogDirsResponseDirTopic{
				logs("orders", replica{Size: 600, OffsetLag: 50, IsFuture: true}), logs("salaries", replica{Partition: 3, Size: 77}),
			}}
		}
		return &kmsg.DescribeLogDirsResponse{Dirs: []kmsg.DescribeLogDirsResponseDir{second, first}}
	})
	on(f, kmsg.ListOffsets, func(request *kmsg.ListOffsetsRequest) kmsg.Response {
		if offset, ok := map[int64]int64{earliestLocal: 6, latestTiered: 7}[asked(request)]; ok {
			return answerOffsets(request, func(int64) record { return record{offset, none} })
		}
		return nil
	})
	on(f, kmsg.ListPartitionReassignments, func(*kmsg.ListPartitionReassignmentsRequest) kmsg.Response {
		return &kmsg.ListPartitionReassignmentsResponse{Topics: []kmsg.ListPartitionReassignmentsResponseTopic{{
			Topic: "archive", Partitions: []kmsg.ListPartitionReassignmentsResponseTopicPartition{
				{Replicas: []int32{2, 0, 1}, AddingReplicas: []int32{2}, RemovingReplicas: []int32{1}},
			},
		}}}
	})
	return f
}
