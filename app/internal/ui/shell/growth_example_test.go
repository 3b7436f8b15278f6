package shell

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

func TestTheAnswerNamesTheFiguresThatAreStillTheExamples(t *testing.T) {
	t.Parallel()
	// Its 8 brokers are the visitor's own once they are typed.
	own := []struct{ typed, name string }{
		{"today:brokers=8", "brokers"}, {"today:disk=4", "size"}, {"today:disk.used=65", "usage"}, {"today:disk.growth=15", "growth"},
	}
	random := rand.New(rand.NewPCG(1, 2))
	for range 4 {
		random.Shuffle(len(own), func(i, j int) { own[i], own[j] = own[j], own[i] })
		v := visit(t, store.GrowthExample.Link())
		assert.Contains(t, v.text("sentence"), "75 days", "900 GB are free")
		assert.Contains(t, v.text("picture"), "days full")
		for typed, next := range own {
			assert.NotEmpty(t, v.text("is-example"))
			for i, figure := range own {
				assert.Equal(t, i >= typed, strings.Contains(v.text("example-figures"), figure.name), "%v: %s", own[:typed], v.text("sentence"))
			}
			v.fill(next.typed)
		}
		assert.Contains(t, v.text("sentence"), "93 days", "1.4 TB are free")
		assert.NotContains(t, strings.ToLower(v.text("sentence")), "example")
	}
	assert.Equal(t, store.EmptyChangeLink(), visit(t, store.GrowthExample.Link()).click("Enter my cluster").Page.Store.Link())
	assert.Equal(t, "4TB", visit(t, store.GrowthExample.Link()).fill("today:disk=4").click("Enter my cluster").shows("today:disk"))
}

func TestALostBrokerTodayCountsTheMaximumOfAutoscaling(t *testing.T) {
	t.Parallel()
	v := visit(t, store.GrowthExample.Link()).fill("today:brokers=9").fill("service=amazon-msk")
	assert.Equal(t, "Broker lost today 105 %", v.text("case-broker"))
	assert.Equal(t, "Broker lost today 20 % of 16 TB", v.fill("today:disk.max=16TB").text("case-broker"))
	assert.Contains(t, v.text("sentence"), "maximum of 16")
	assert.Regexp(t, `Before autoscaling enlarges them, that is 105 % of 3`, v.click("Broker lost").text("case-why"))
}

func TestALostBrokerHasTheLevelOfToday(t *testing.T) {
	t.Parallel()
	// Seven brokers share the data of eight: 2.1 TB today, and 6.48 TB after a year.
	v := visit(t, store.GrowthExample.Link())
	assert.Equal(t, "Broker lost today 80 %", v.text("case-broker"))
	assert.Regexp(t, `2.4\d TB.*1 year.*247 %`, v.click("Broker lost").text("case-why"))
	assert.Contains(t, v.text("picture"), "80 %")
	assert.NotRegexp(t, "247 %.*247 %|Observed growth", v.text("picture"), "only the sentence has the later level")

	// A change has its own level, unless the disks hold the growth.
	assert.Equal(t, "Broker lost 40 %", v.fill("disk=6").text("case-broker"))
	assert.Regexp(t, `2.4\d TB.*leaves out the observed growth`, v.text("case-why"))
	assert.Equal(t, "Broker lost 74 %", v.fill("disk=10").text("case-broker"))
	assert.Equal(t, "Broker lost 80 %", v.fill("disk= today:disk.growth=0").text("case-broker"))
}

func TestAPlainNumberOverAUsedSizeGetsTheFullerReading(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ disk, before, typed, want string }{
		{"4TB", "2900GB", "85", "85%"}, {"4TB", "2900GB", "3100", "3100GB"}, {"4TB", "2900GB", "0.85", "85%"},
		{"4TB", "2.9TB", "3.4", "3.4TB"}, {"4TB", "2.9TB", "85", "85%"}, {"4TB", "70%", "3.4", "3.4%"},
		{"90GB", "60GB", "85", "85GB"}, {"100TB", "60TB", "85", "85TB"},
		{"4TB", "2.9TB", "5", "5TB"}, // it gets an error, and 5 % would get an all-clear
	} {
		v := visit(t, store.GrowthExample.Link()).fill("today:disk=" + c.disk + " today:disk.used=" + c.before)
		assert.Equal(t, c.want, v.fill("today:disk.used="+c.typed).shows("today:disk.used"), "%+v", c)
	}
}

func TestAnotherServiceReplacesOnlyAnUntouchedExample(t *testing.T) {
	t.Parallel()
	example := store.StartOf(link.ServiceView)
	chain := visit(t, example)
	for _, service := range provider.Services()[1:] {
		for _, v := range []*visitor{visit(t, example), chain} {
			v.Page.Store.RunOn(service.ID, "")
			v.render()
			assert.Equal(t, service.ID, v.Page.Store.Text(link.Service))
			assert.Empty(t, v.errors(), service.ID)
			assert.Equal(t, service.ID == "ibm-event-streams", len(v.Page.Store.Plan.Document.Topics) > 1, service.ID)
			assert.Empty(t, v.find(func(c control) bool { return c.attribute("data-verdict") == "fails" }), "%s: %s", service.ID, v.text("sentence"))
		}
	}
	chain.enter(link.Service, "ibm-event-streams")
	assert.Equal(t, visit(t, example).Page.Store.Link(), chain.Page.Store.Link())

	edited := visit(t, example).fill("topics.1.partitions=6")
	topics := edited.Page.Store.Plan.Document.Topics
	edited.enter(link.Service, "apsaramq")
	assert.Equal(t, topics, edited.Page.Store.Plan.Document.Topics)
}
