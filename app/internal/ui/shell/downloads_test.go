package shell

import (
	"testing"

	"github.com/maxence-charriere/go-app/v10/pkg/app"
	"github.com/stretchr/testify/assert"
)

func TestExportOffersNothingThatTheScreenWithholds(t *testing.T) {
	t.Parallel()
	menu := func(disk string) string {
		v := visit(t, "v=1&service=apsaramq&produce=1MB/s&retention.ms=72h&disk="+disk)
		v.Page.SetOpen("export-menu", true)
		v.render()
		return app.HTMLString(v.Render())
	}
	crowded, roomy := menu("500GB"), menu("5TB")
	for _, ofPartition := range []string{"SVG: Disk usage per partition", "Download CSV", "Download JSON"} {
		assert.NotContains(t, crowded, ofPartition)
		assert.Contains(t, roomy, ofPartition)
	}
	assert.Contains(t, crowded, "SVG: Disk usage of the instance")
}
