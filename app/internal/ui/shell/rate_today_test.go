package shell

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

func TestTodaysThroughputIsOptional(t *testing.T) {
	t.Parallel()
	const rate = "today:topic.produce"
	v := visit(t, store.EmptyChangeLink()).fill("today:brokers=3 today:disk=2TB today:disk.used=20% today:retention.ms=14d today:replication.factor=3")
	assert.Equal(t, "optional", v.field(rate).attribute("placeholder"))

	v.enter(growthToday, "86GB/day")
	assert.Contains(t, v.text("sentence"), "full after")

	v.enter(rate, "1MB/s")
	assert.Regexp(t, `level off at 61.%`, v.text("sentence"))
	assert.Equal(t, "1MB/s", visit(t, v.Page.Store.Link()).shows(rate))
	assert.Equal(t, "1MB/s", v.fill(growthToday+"=").shows(rate))

	v.Page.SetOpen(ui.OtherSettingsID, true)
	v.enter(rate, "fast")
	assert.Len(t, v.find(func(c control) bool { return c.name() == rate }), 1)
	assert.Len(t, v.errors(), 1)
}

func TestAMissingThroughputLeadsToTheLineOfAllTopics(t *testing.T) {
	t.Parallel()
	v := growing(t).fill("today:retention.ms=forever")
	v.click("Enter it")
	assert.Empty(t, v.find(func(c control) bool { return c.name() == "today:segment.ms" }), "the fold stays closed")
	assert.Empty(t, v.shows("today:topic.produce"))
}

func TestACutThatAsksForTodaysThroughputHasAFieldForIt(t *testing.T) {
	t.Parallel()
	v := visit(t, store.EmptyChangeLink()).fill("today:brokers=3 today:disk=2TB today:disk.used=84% today:retention.ms=5d today:replication.factor=3 retention.ms=3d")
	assert.Contains(t, v.text("sentence"), "at best")
	assert.Equal(t, "optional", v.field("today:topic.produce").attribute("placeholder"))
}

func TestAThroughputAboveTheUsedSpaceHasAButtonForMixedRetentions(t *testing.T) {
	t.Parallel()
	const dashboard = "today:brokers=6 today:disk=2TB today:disk.used=55% today:retention.ms=7d today:replication.factor=3 today:topic.produce=8MB/s"
	for _, change := range []string{"", " throughput.factor=1.2x"} {
		v := visit(t, store.EmptyChangeLink()).fill(dashboard + change)
		assert.Contains(t, v.text("sentence"), "full after", change)
		v.click("Some topics keep less")
		assert.Regexp(t, `(?s)fits.*stays 3\.2.days on average`, v.text("sentence"), change)
	}
}

func TestAnEditThatWithdrawsAConfirmationSaysSo(t *testing.T) {
	t.Parallel()
	const withdrawn = "confirmation no longer applies"
	v := visit(t, store.EmptyChangeLink()).fill("today:brokers=6 today:disk=2TB today:disk.used=55% today:retention.ms=7d today:replication.factor=3 today:topic.produce=8MB/s")
	assert.NotContains(t, v.allText(), withdrawn)
	v.click("Some topics keep less").fill("today:disk.used=54% today:disk.used=53%")
	assert.Contains(t, v.allText(), withdrawn)
	v.click("Some topics keep less")
	assert.Contains(t, v.text("sentence"), "fits")
	assert.NotContains(t, v.allText(), withdrawn)
}

func TestTodaysThroughputStaysTheTotalBesideNamedTopics(t *testing.T) {
	t.Parallel()
	v := visit(t, store.EmptyChangeLink()).fill("today:brokers=6 today:disk=4TB today:disk.used=53% today:retention.ms=7d today:replication.factor=3 today:topic.produce=7MB/s")
	v.press("add-topic")
	v.enter(view.TodayField(view.FieldName(0, store.PerTopic)), "6MB/s")
	v.enter(view.FactorKey, "1.2x")
	for _, page := range []*visitor{v, visit(t, v.Page.Store.Link())} {
		assert.Equal(t, "7MB/s", page.shows(view.TodayField(view.TotalKey)))
		assert.Regexp(t, `fits at 6[345].%`, page.text("sentence"))
	}
}
