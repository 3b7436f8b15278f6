package shell

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/calc/link"
)

func TestScheduledChangesLeadTheForm(t *testing.T) {
	t.Parallel()
	v := visit(t, store.CountedDirsExample.Link())
	first := func() string {
		return v.find(func(c control) bool { return c.attribute("type") == "text" })[0].name()
	}
	assert.Contains(t, first(), link.ClusterSteps)
	v.click("Remove").click("Remove")
	assert.NotContains(t, first(), link.ClusterSteps)
	v.press("add-dir")
	assert.Contains(t, first(), link.ClusterSteps)
}
