package shell

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/maxence-charriere/go-app/v10/pkg/app"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/net/html"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/calc/link"
)

// key gives a field a text while the user keeps typing, and returns the fields that are then marked on screen.
func (v *visitor) key(field control, text string) []control {
	v.handle(ui.Event{Act: ui.ActInput, Key: field.name(), Value: v.valueOf(textFieldOf(field.attribute), text), DOM: app.Event{Value: app.Null()}})
	page, err := html.Parse(strings.NewReader(app.HTMLString(v.Shell.render(true))))
	require.NoError(v.t, err)
	v.main = page
	return v.find(func(c control) bool { return c.attribute("aria-invalid") == "true" })
}

func TestNoKeyOfAValidValueShowsAProblem(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	growth, plan, partition := store.GrowthExample.Link(), store.StartOf(link.SizingView), store.StartOf(link.PartitionView)
	for _, c := range []struct{ link, field, text string }{
		{growth, growthToday, "15 GB/day"},
		{growth, "today:brokers", "12"}, // one broker is too few for the replicas, whose field is folded away
		{growth, "today:disk", "12 TB"},
		{plan, "topics.0.retention.ms", "3 months"},
		{plan, "topics.0.topic.produce", "5 MB/s"},
		{partition, "segment.bytes", "100 MiB"},
		{partition, store.TryPrefix + "retention.ms", "2 weeks"},
		{store.ExampleCluster, "what-if:clicks:retention.ms", "2 weeks"},
	} {
		v := visit(t, c.link)
		field, fields := v.field(c.field), len(v.controls())
		for end := 0; end <= len(c.text); end++ {
			texts := []string{c.text[:end]}
			if random.IntN(4) == 0 { // a slip, which is deleted again
				texts = []string{c.text[:end] + "?", c.text[:end]}
			}
			for _, text := range texts {
				assert.Empty(t, v.key(field, text), "%s: %q", c.field, text)
				assert.Empty(t, v.errors(), "%s: %q", c.field, text)
				assert.NotContains(t, v.text("notices"), "attention", "%s: %q", c.field, text)
			}
		}
		assert.False(t, v.isHeld, c.field)
		v.render()
		assert.Empty(t, v.errors(), c.field)
		assert.True(t, v.Page.Store.ShowsRunning() || len(v.controls()) == fields, "%s has opened a fold", c.field) // a what-if adds its own fields

		v.key(field, c.text+"?")
		v.render()
		assert.Equal(t, "true", v.field(c.field).attribute("aria-invalid"), "%s after a pause", c.field)
	}
}

func TestAProblemOnScreenHoldsNothingBack(t *testing.T) {
	t.Parallel()
	v := visit(t, store.StartOf(link.PartitionView)).fill("segment.bytes=big retention.ms=long")
	assert.Len(t, v.key(v.field("retention.ms"), "2d"), 1)
}

func (v *visitor) readings() (values []string) {
	for _, c := range v.find(func(c control) bool { return c.Data == "button" && (control{c.Parent}).is("readings") }) {
		values = append(values, c.attribute("data-value"))
	}
	return values
}

func TestEachReadingOfAnAmbiguousValueIsAButton(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	growth, plan, partition := store.GrowthExample.Link(), store.StartOf(link.SizingView), store.StartOf(link.PartitionView)
	for _, c := range []struct {
		link, before, field, text string
		want                      []string
	}{
		{growth, "", "today:disk", "500G", []string{"500GiB", "500GB"}},
		{growth, "", "disk", "5T", []string{"5TiB", "5TB"}},
		{growth, "", usedToday, "500G", []string{"500GiB", "500GB"}},
		{growth, "", growthToday, "15G/day", []string{"15GiB/d", "15GB/d"}},
		{growth, "", growthToday, "500G", []string{"500GiB/d", "500GB/d"}},
		{growth, "today:disk=2TB today:disk.used=70%", growthToday, "1%/day", []string{"20GB/day", "14GB/day"}},
		{growth, "today:disk=2TB today:disk.used=70% disk=4TB", growthToday, "1%/day", []string{"20GB/day", "14GB/day"}},
		{growth, "service=amazon-msk", "today:disk.max", "8T", []string{"8TiB", "8TB"}},
		{growth, "", growthToday, "1%", nil},
		{growth, "", "today:disk", "large", nil},
		{plan, "", "disk", "500G", []string{"500GiB", "500GB"}},
		{plan, "", "topics.0.topic.produce", "5Mb/s", []string{"5Mbit/s", "5MB/s"}},
		{plan, "", "topics.0.retention.ms", "3m", []string{"3 months", "3 min"}},
		{partition, "", "retention.bytes", "5G", []string{"5GiB", "5GB"}},
		{partition, "", store.TryPrefix + "retention.bytes", "5G", []string{"5GiB", "5GB"}},
		{store.ExampleCluster, "", "what-if:clicks:topic.produce", "5Mb/s", []string{"5Mbit/s", "5MB/s"}},
	} {
		v := visit(t, c.link).fill(c.before)
		v.enter(c.field, c.text)
		if !assert.Equal(t, c.want, v.readings(), "%+v: %s", c, v.errors()) {
			continue
		}
		for _, reading := range c.want {
			v.enter(c.field, c.text)
			v.click("Use " + reading)
			assert.Equal(t, reading, v.shows(c.field), "%+v", c)
			assert.Empty(t, v.errors(), "%+v", c)
			assert.Empty(t, v.readings(), "%+v", c)
		}
	}
}

func onMSK(t *testing.T, fields string) *visitor {
	return visit(t, store.EmptyChangeLink()).fill("service=amazon-msk " + fields)
}

func TestTryNamesTheSizeThatAutoscalingReaches(t *testing.T) {
	t.Parallel()
	v := onMSK(t, "today:brokers=6 today:disk=1000GiB today:disk.used=55% today:disk.max=3000GiB today:retention.ms=5d retention.ms=10d")
	size := v.field("disk").attribute("placeholder")
	require.Regexp(t, `^1,9\d\d.GiB$`, size)
	assert.Contains(t, strings.Join(strings.Fields(v.text("sentence")), " "), strings.Join(strings.Fields(size), " "))
	assert.Contains(t, v.fill("disk=1200GiB").text("cluster"), "grows to")

	assert.NotContains(t, v.fill("disk=2500GiB").text("cluster"), "grows to")
	assert.Empty(t, v.fill("disk= retention.ms=4d").field("disk").attribute("placeholder"))
}

func TestTheAnswerNamesTheFieldThatTurnsAutoscalingOn(t *testing.T) {
	t.Parallel()
	v := onMSK(t, "today:brokers=3 today:disk=1000GiB today:disk.used=58% today:disk.growth=6GiB/day")
	assert.Contains(t, v.text("sentence"), "set “Maximum disk size”")
}

func TestALostBrokerBesideSolvedBrokersHasTheLevelAfterTheChange(t *testing.T) {
	t.Parallel()
	v := onMSK(t, "today:brokers=3 today:disk=1000GiB today:disk.used=58% today:disk.growth=6GiB/day today:disk.max=2500GiB today:retention.ms=7d retention.ms=14d")
	v.click("Brokers")
	assert.Regexp(t, `^Broker lost \d\d.%$`, v.text("case-broker"), v.text("picture"))
}

func TestAGrowthThatEndsIsNotTakenOutOfTheDisksAgain(t *testing.T) {
	t.Parallel()
	v := visit(t, store.EmptyChangeLink()).fill("today:brokers=6 today:disk=2TB today:disk.used=70% today:disk.growth=21.6GB/day today:retention.ms=forever")
	assert.Contains(t, v.click("Broker lost").text("case-why"), "observed growth")

	v.fill("retention.ms=30d").click("Broker lost")
	assert.Regexp(t, `39.%`, v.text("case-broker"), "five brokers hold 30 days of 21.6 GB from six")
	assert.NotContains(t, v.text("case-why"), "growth")
	assert.NotContains(t, v.text("cluster"), "further growth")
}

func TestAGrowthThatGoesOnIsNamedOnEveryService(t *testing.T) {
	t.Parallel()
	for _, fields := range []string{"disk=5TB", "service=aiven disk=5TB", "service=amazon-msk disk=5TB", "service=amazon-msk disk.max=16TB"} {
		v := growing(t).fill(fields)
		assert.Contains(t, v.click("Each disk").text("case-why"), "observed growth", fields)
	}
}
