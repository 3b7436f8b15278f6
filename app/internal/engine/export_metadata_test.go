package engine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func TestTheFixForOrphanedSegmentsIsExportedForTheTopic(t *testing.T) {
	const tiered = "v=1&remote.storage.enable=true&retention.ms=30d&produce=100KB/s&"
	const alter = "--entity-name __remote_log_metadata \\\n  --add-config "
	asRow := link.TieredList.Format([]link.Topic{link.TieredList.NewTopic("__remote_log_metadata", view.Pairs{{Key: "retention.ms", Value: "7d"}})})
	for _, metadata := range []string{view.MetadataRetention + "=7d", link.Encode(link.Pairs{{Key: link.TieredTopics, Value: asRow}})[len("v=1&"):]} {
		p := open(t, tiered+metadata)
		_, warnings := p.export(view.ExportCommand)
		assert.Contains(t, warnings, "At risk: a restart can make remote data unreadable", metadata)

		p.Set(link.Baseline, p.Partition.State.String())
		p.Apply(view.Pair{Key: "__remote_log_metadata:retention.ms", Value: "32d"})
		text, warnings := p.export(view.ExportCommand)
		assert.Contains(t, text, alter+"retention.ms=2764800000\n", metadata)
		assert.Contains(t, warnings, "--describe --entity-type topics --entity-name __remote_log_metadata", metadata)
		assert.NotContains(t, warnings, "At risk", metadata)
	}

	p := open(t, tiered+"log.retention.bytes=1GiB")
	p.Set(link.Baseline, p.Partition.State.String())
	p.Apply(view.Pair{Key: "__remote_log_metadata:retention.bytes", Value: "-1"})
	text, _ := p.export(view.ExportCommand)
	assert.Contains(t, text, alter+"retention.bytes=-1\n")
}
