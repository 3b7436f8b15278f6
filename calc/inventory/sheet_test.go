package inventory_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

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
