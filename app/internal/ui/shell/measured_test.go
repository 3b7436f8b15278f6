package shell

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
)

// press uses the button with an ID.
func (v *visitor) press(id string) {
	v.t.Helper()
	found := v.find(func(c control) bool { return c.attribute("id") == id })
	require.NotEmpty(v.t, found, id)
	v.use(found[0], "")
}

// filled returns the text fields that have a text.
func (v *visitor) filled() (fields []control) {
	for _, c := range v.controls() {
		if c.Data == "input" && c.attribute("readonly") == "" && v.shows(c.name()) != "" {
			fields = append(fields, c)
		}
	}
	return fields
}

func TestMeasuredValuesAreTextAndStayMeasurements(t *testing.T) {
	t.Parallel()
	v := visit(t, store.ExampleCluster)
	require.Greater(t, len(v.filled()), 8, "retentions, throughputs and capacities")
	retention := "what-if:" + v.find(func(c control) bool { return c.attribute("data-topic") != "" })[0].text() + ":retention.ms"
	measured := v.shows(retention)
	v.enter(retention, "30")
	assert.Equal(t, "30d", v.shows(retention))
	v.enter(retention, measured)
	assert.Empty(t, v.Page.Store.Running.Settings)

	v.press("plan-from-cluster")
	untouched := *v.Page.Store.Plan.Document
	assert.Empty(t, v.filled(), "the files' values can only be read")
	v.fill("topics.0.retention.ms=30")
	assert.Contains(t, v.text("f-today-topics-0-retention-ms"), untouched.Topics[0].Today.Get("retention.ms"))
	usage := v.text("f-today-disk-used")
	v.click("6 × 3 replicas").click("Remove this topic")
	assert.Equal(t, usage, v.text("f-today-disk-used"), "it is still there today")
	v.click("Restore")
	assert.True(t, untouched.Equal(*v.Page.Store.Plan.Document))
}

func TestFactorInRunningClusterLeadsToThePlan(t *testing.T) {
	t.Parallel()
	v := visit(t, store.ExampleCluster)
	topic := v.find(func(c control) bool { return c.attribute("data-topic") != "" })[0].text()
	v.enter("what-if:"+topic+":topic.produce", "2x")
	assert.Contains(t, v.text("running-topics"), "For a factor, select “"+v.text("plan-from-cluster")+"”")
}
