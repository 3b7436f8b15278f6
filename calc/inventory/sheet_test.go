package inventory_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/parse/sheet"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

func TestHeaderInAnotherFormatIsNoTable(t *testing.T) {
	for text, want := range map[string]kafkaconf.Format{
		"# topic,partitions\norders,3\n":                                          sheet.Format,
		"# topic,partitions\nkafka-topics.sh --create --topic a --partitions 3\n": inventory.FormatCommands,
		"# topics, retention\nlog.retention.hours=1\n":                            kafkaconf.FormatProperties,
		"time,topic,bytes/s\n0,a,5\n60,a,6\n":                                     kafkaconf.FormatSeries,
	} {
		assert.Equal(t, want, inventory.Detect([]byte(text), ""), text)
	}
}

func TestLaterTableReplacesAThroughputInAnotherScope(t *testing.T) {
	const whole, each = "Topic,Throughput (MB/s)\norders,1\n", "Topic,Throughput per partition (MB/s)\norders,10\n"
	inv := inventory.Read([]inventory.Source{{Name: "a.csv", Data: []byte(whole)}, {Name: "b.csv", Data: []byte(each)}}, inventory.Options{})
	require.Len(t, inv.Topics[0].Settings, 1)
	s, _ := inv.Topics[0].Setting("produce")
	assert.Equal(t, "10MB/s", s.Value)
	assert.Equal(t, []string{"topic.produce"}, conflictingKeys(t, each, whole))
}
