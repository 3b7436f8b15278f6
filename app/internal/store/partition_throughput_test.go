package store

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func opened(fragment string) *Store {
	s := New(nil)
	s.Open(fragment)
	return s
}

func TestThroughputFieldShowsNoInventedValue(t *testing.T) {
	t.Parallel()
	for fragment, want := range map[string][3]string{ // text, placeholder and mark
		"v=1":                      {"", "Unknown", ""},
		"view=tiered&partitions=2": {"", "Unknown", ""},
		"partition.size=1GB":       {"", "From the size", ""},
	} {
		f := opened(fragment).Partition.Field(PerTopic)
		assert.Equal(t, want, [3]string{f.Text, f.Placeholder, f.Mark}, fragment)
	}
}

func TestScopeSwitchConvertsTheMeasuredSize(t *testing.T) {
	t.Parallel()
	for _, replicas := range []string{"replication.factor=3", "service=amazon-msk"} {
		s := opened("topic.size=36GB&topic.produce=4MB/s&partitions=4&" + replicas)
		s.Partition.ConvertThroughput(PerPartition)
		assert.Equal(t, []string{"", "3GB", "1MB/s"}, []string{s.Text(TopicSize), s.Text(PartitionSize), s.Text(PerPartition)}, replicas)
		s.Partition.ConvertThroughput(PerTopic)
		assert.Equal(t, []string{"36GB", "", "4MB/s"}, []string{s.Text(TopicSize), s.Text(PartitionSize), s.Text(PerTopic)}, replicas)
	}

	s := opened("topic.size=much")
	s.Partition.ConvertThroughput(PerPartition)
	assert.Equal(t, "much", s.Text(PartitionSize))

	s = opened("topic.size=1GB&partition.size=2GB")
	s.Partition.ConvertThroughput(PerPartition)
	assert.Equal(t, []string{"1GB", "2GB"}, []string{s.Text(TopicSize), s.Text(PartitionSize)}, "neither size is lost")
}

func TestSolvesForTheThroughputIfOnlyThatIsMissing(t *testing.T) {
	t.Parallel()
	for fragment, want := range map[string]string{
		"v=1": "disk", "disk=2TB": "throughput", "disk=2TB&retention.bytes=1GB": "throughput", "disk=2TB&for=disk": "disk",
		"disk=2TB&produce=1MB/s": "disk", "disk=2TB&topic.size=1GB": "disk", "disk=2TB&more.topics=b,1,1,1MB/s,,": "disk",
	} {
		assert.Equal(t, want, opened(fragment+"&view=sizing").Plan.Document.Question, fragment)
	}
}

func TestAnotherScopeKeepsTriedAndInvalidThroughputs(t *testing.T) {
	t.Parallel()
	s := New(nil)
	s.Open("produce=2MB/s&partitions=4")
	s.Partition.SetTry(PerPartition, "3MB/s")
	s.Partition.ConvertThroughput(PerTopic)
	assert.Equal(t, "v=1&topic.produce=12MB/s", s.Partition.ValidTry())
	s.Partition.ConvertThroughput(PerPartition)
	assert.Equal(t, "v=1&produce=3MB/s", s.Partition.ValidTry())

	s.Set(PerPartition, "20 MBx")
	s.Partition.ConvertThroughput(PerTopic)
	assert.Equal(t, "20 MBx", s.Text(PerTopic))
}
