package shell

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

const typedCluster = newPlan + "&topic.name=orders&topic.produce=10MB/s&retention.ms=3d&partitions=24&replication.factor=3&brokers=6&disk=2TB"

func declared(t *testing.T) *visitor {
	v := visit(t, typedCluster)
	v.press("declare-today")
	require.NotNil(t, v.Plan.Baseline, "nothing is missing, so no dialog asks")
	return v
}

func (v *visitor) showsCurve() bool {
	return len(v.find(func(c control) bool { return c.attribute("id") == "case-time" && c.attribute("aria-pressed") == "true" })) > 0
}

func TestAnswerNamesThreeChangesAndCountsTheRest(t *testing.T) {
	t.Parallel()
	v := declared(t)
	v.enter("brokers", "8")
	assert.Contains(t, v.text("cluster"), "6 today")
	assert.False(t, v.showsCurve(), "the bars come first for other brokers")

	v.enter("topics.0.retention.ms", "")
	assert.Contains(t, v.text("topics"), "3d today")
	assert.True(t, v.showsCurve())
	v.enter(view.FactorKey, "2")
	assert.Contains(t, v.text("topics"), "→ 20MB/s")
	v.press("add-topic")
	v.enter("topics.1.topic.produce", "1")
	assert.Equal(t, "Changes Write throughput is 2x today's. Retention time (orders) changed from 3d to 7d . Topic topic-2 is new. There is 1 more change.", v.text("changes"))

	v.enter("topics.1.topic.produce", "3x")
	assert.Equal(t, []string{"Write throughput: Enter a rate. A factor needs a topic that exists today."}, v.errors())

	v.SolveFor("throughput")
	v.render()
	assert.Empty(t, v.text("today-fields"))
}

func TestCorrectedTodayKeepsTheChange(t *testing.T) {
	t.Parallel()
	v := declared(t)
	v.enter("topics.0.retention.ms", "4")
	changed := v.Link()

	v.press("edit-today")
	assert.Equal(t, "3d", v.shows("topics.0.retention.ms"))
	assert.Equal(t, changed, v.Link())
	for _, passing := range []string{"4", "2"} { // the change's own value must not drag it along
		v.enter("topics.0.retention.ms", passing)
	}
	v.enter("topics.0.topic.name", "sales")
	v.enter("brokers", "9")
	reloaded := visit(t, v.Link())
	v.press("show-change")
	for _, v := range []*visitor{v, reloaded} {
		assert.Equal(t, "Changes Retention time changed from 2d to 4d .", v.text("changes"))
		assert.Equal(t, []string{"sales", "9"}, []string{v.shows("topics.0.topic.name"), v.shows("brokers")})
	}

	for range 3 {
		v.Undo()
	}
	assert.Equal(t, changed, v.Link())
}

func TestStartEmptyRemovesTodayAndItsFactors(t *testing.T) {
	t.Parallel()
	v := declared(t)
	v.enter(view.FactorKey, "2")
	v.enter("topics.0.topic.produce", "3x")
	v.press("start-empty")
	want := visit(t, typedCluster)
	want.SolveFor(view.Fit)
	assert.Equal(t, want.Link(), v.Link())
}

func TestPlanStartsFromTheUsageOfTheDisks(t *testing.T) {
	t.Parallel()
	v := visit(t, newPlan)
	v.press("declare-today")
	v.handle(ui.Event{Act: "start-today"})
	require.Nil(t, v.Plan.Baseline, "the disk is missing")
	for _, field := range link.Decode("brokers=6&disk=2TB&disk.used=60%25") {
		v.handle(ui.Event{Act: ui.ActInput, Key: "today:" + field.Key, Value: field.Value})
	}
	v.handle(ui.Event{Act: "start-today"})
	v.render()
	assert.Contains(t, v.text("sentence"), "The data fits: the fullest broker peaks at 60 %")

	v.press("edit-today")
	v.enter("topics.0.retention.ms", "3")
	v.enter(view.UsedKey, "30")
	v.press("show-change")
	v.enter("topics.0.retention.ms", "6")
	assert.Equal(t, "Over time 30 → 60 %", v.text("case-time"))
	assert.Equal(t, v.text("sentence"), visit(t, v.Link()).text("sentence"))
}

func TestLogOfAChangedTopicTriesTheChange(t *testing.T) {
	t.Parallel()
	v := visit(t, store.ChangeExample.Link())
	v.enter("topics.0.topic.produce", "2x")
	v.OpenLog(0)
	assert.Equal(t, "3d", v.Valid.Get("retention.ms"))
	assert.ElementsMatch(t, link.Decode("topic.produce=20MB/s&retention.ms=12d"), v.Tried())
}
