package engine_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
)

// 12 MB/s keep 1.04 TB a day, and twelve times that if each partition receives them.
func TestAPastedMetricOfATopicIsDividedAmongItsPartitions(t *testing.T) {
	t.Parallel()
	const plan = "partitions=12&replication.factor=3&brokers=3&disk=2TB&retention.ms=1d"
	for column, want := range map[string]string{"BytesInPerSec": answer.StatusOK, "bytes/s": answer.StatusFails} {
		series := "time," + column + "\n2026-04-14 00:00:00,12000000\n2026-04-14 12:00:00,12000000\n"
		p := open(t, plan)
		pasted := p.paste(series)
		assert.Empty(t, pasted.Errors, column)
		assert.Equal(t, want == answer.StatusOK, strings.Contains(strings.Join(pasted.Warnings, " "), "measures the whole topic"), column)
		assert.Equal(t, want, get(open(t, p.Link()), view.BriefPanel).Status, p.Link())

		p = open(t, "view=cluster&c-source=scenario&"+plan)
		read := p.readForPlan(series)
		p.AddTopics(p.PastedTopics(read, nil), p.PastedFields(read))
		assert.Equal(t, want, p.plan().Status, p.Link())
	}
}
