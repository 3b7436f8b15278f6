package engine_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func TestAChangedLinkIsExportedAfterItsLowerThroughput(t *testing.T) {
	t.Parallel()
	for retention, waits := range map[string]bool{"152h": true, "80h": false} {
		p := open(t, "v=1&topic.produce=10MB/s&retention.ms=3d&partitions=24&replication.factor=3&brokers=6&disk=2TB")
		p.Set(link.Baseline, p.Partition.State.String())
		p.Set("topic.produce", "2MB/s")
		p.Set("retention.ms", retention)
		text, warnings := p.export(view.ExportCommand)
		assert.Equal(t, waits, strings.HasPrefix(text, "# Lower the throughput first."), text)
		assert.Equal(t, waits, strings.Contains(warnings, "today's throughput, a disk is full"), warnings)
	}
}
