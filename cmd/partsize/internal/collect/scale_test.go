package collect

import (
	"fmt"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// largeFake returns a cluster whose partitions have three replicas and a week of records. The responses are computed,
// because kfake would store every record, and lists every partition on every broker.
func largeFake(t testing.TB, brokers, topics, partitions int) *fake {
	f := newFake(t, kfake.NumBrokers(brokers))
	stored := make([][]kmsg.DescribeLogDirsResponseDirTopic, brokers)
	f.editMetadata(t, func(m *kmsg.MetadataResponse) {
		for i := range topics {
			topic := kmsg.MetadataResponseTopic{Topic: new(fmt.Sprint("team.service.events-", i))}
			for id := range int32(partitions) {
				p := kmsg.MetadataResponseTopicPartition{Partition: id}
				for replica := range 3 {
					b := (i*partitions + int(id) + replica) % brokers
					p.Replicas = append(p.Replicas, int32(b))
					stored[b] = append(stored[b], kmsg.DescribeLogDirsResponseDirTopic{
						Topic: *topic.Topic, Partitions: []kmsg.DescribeLogDirsResponseDirTopicPartition{{Partition: id, Size: 5<<30 + int64(i)}},
					})
				}
				p.Leader, p.ISR = p.Replicas[0], p.Replicas
				topic.Partitions = append(topic.Partitions, p)
			}
			m.Topics = append(m.Topics, topic)
		}
	})
	on(f, kmsg.DescribeLogDirs, func(*kmsg.DescribeLogDirsRequest) kmsg.Response {
		return &kmsg.DescribeLogDirsResponse{Dirs: []kmsg.DescribeLogDirsResponseDir{
			{Dir: "/data", TotalBytes: 8 << 40, UsableBytes: 2 << 40, Topics: stored[f.CurrentNode()]},
		}}
	})
	shared := configs(kmsg.ConfigSourceDefaultConfig, "retention.ms=-1", "segment.bytes=1073741824", "cleanup.policy=delete")
	on(f, kmsg.DescribeConfigs, func(request *kmsg.DescribeConfigsRequest) kmsg.Response {
		return answerConfigs(request, func(string) []kmsg.DescribeConfigsResponseResourceConfig { return shared })
	})
	now := time.Now().UnixMilli()
	on(f, kmsg.ListOffsets, func(request *kmsg.ListOffsetsRequest) kmsg.Response {
		return answerOffsets(request, func(asked int64) record {
			at := max(asked, now-7*day-hour)
			if asked == latest || asked == maxTimestamp {
				at = now
			}
			return record{at / 100, at}
		})
	})
	f.client.Close()
	f.takeRequests()
	return f
}

// The time and the memory include the fake cluster, and exclude the 10 s between the readings.
func BenchmarkCollect100000Replicas(b *testing.B) {
	f := largeFake(b, 100, 3334, 10)
	for b.Loop() {
		requests := 0
		data, err := Collect(b.Context(), Options{BootstrapServer: f.address, Interval: time.Nanosecond, Progress: func(Progress) {
			requests += len(f.takeRequests())
		}})
		require.NoError(b, err)
		var memory runtime.MemStats
		runtime.ReadMemStats(&memory)
		b.ReportMetric(float64(requests), "requests")
		b.ReportMetric(float64(len(data))/1e6, "snapshot-MB")
		b.ReportMetric(float64(memory.Sys)/1e6, "process-MB")
	}
}
