package shell

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

func TestRetentionAndThroughputOfIBMComeWithTheirSizeLimit(t *testing.T) {
	t.Parallel()
	for _, question := range []string{"retention", "throughput"} {
		v := visit(t, "v=1&view=sizing&service=ibm-event-streams&storage=2TB&partitions=12&topic.produce=4MB/s&retention.ms=3d&for="+question)
		assert.Contains(t, store.Questions(v.Page.Store.Plan.Document.Cluster), question)
		assert.Contains(t, v.text("sentence"), "retention.bytes=143GB", question)
		assert.Len(t, v.Page.Store.Plan.Solved, 2, question)

		v.handle(ui.Event{Act: "use-answer"})
		v.Page.Store.Plan.SolveFor(view.Fit)
		v.render()
		assert.Equal(t, "143GB", v.shows("topics.0.retention.bytes"), question)
		assert.Contains(t, v.text("sentence"), "accepts", question)
	}
}
