package shell

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
)

func (v *visitor) hasField(name string) bool {
	return v.find(func(c control) bool { return c.attribute("name") == name }) != nil
}

// assertKept checks that the link and the saved file have the whole plan.
func assertKept(t *testing.T, v *visitor) {
	t.Helper()
	linked := visit(t, v.Page.Store.Link())
	assert.True(t, linked.Page.Store.Plan.Document.Equal(*v.Page.Store.Plan.Document), v.Page.Store.Link())
	assert.Equal(t, v.text("sentence"), linked.text("sentence"))
	saved, err := view.DecodeDocument("plan.json", view.EncodeDocument(*v.Page.Store.Plan.Document))
	require.NoError(t, err)
	assert.True(t, saved.Equal(*v.Page.Store.Plan.Document))
}

func TestASaleEndsUnderTry(t *testing.T) {
	t.Parallel()
	v := sixBrokers(t).fill("today:disk.used=50 today:retention.ms=5")
	assert.False(t, v.hasField(view.DurationKey))
	assert.Equal(t, "150 %", v.fill("throughput.factor=3").usage())
	assert.Equal(t, "90 %", v.fill("throughput.for=2").usage())
	assert.Equal(t, "2d", v.shows(view.DurationKey))
	assert.Contains(t, v.text("picture"), "7 days back to 50 %")
	assertKept(t, v)

	assert.Regexp(t, "^(79|80) %", v.click("End the load").usage())
	assert.Regexp(t, "^3[56]h", v.shows(view.DurationKey))
	assert.Contains(t, strings.Join(v.fill("throughput.for=soon").errors(), ""), "from 1 minute to 1 year")
	v.fill("throughput.for=2d throughput.factor=")
	assert.Equal(t, "true", v.field(view.DurationKey).attribute("aria-invalid"), "it ends nothing")
	assert.False(t, v.fill("throughput.for=").hasField(view.DurationKey))
}

func TestEachTopicEndsItsOwnLoad(t *testing.T) {
	t.Parallel()
	v := withOrders(t).fill("throughput.factor=2 throughput.for=1")
	assert.Regexp(t, "^4[34] %", v.usage())
	assert.False(t, v.hasField("topics.0.throughput.for"))
	assert.Equal(t, "65 %", v.fill("topics.0.topic.produce=20MB/s").usage(), "its own throughput lasts")
	assert.Regexp(t, "^5[45] %", v.fill("topics.0.throughput.for=2").usage())
	assertKept(t, v)

	v = withOrders(t).click("Add a topic").fill("topics.1.topic.name=history topics.1.topic.produce=4TB/day topics.1.retention.ms=30 topics.1.throughput.for=2")
	assert.Contains(t, v.text("sentence"), "full on day 2 of the load")
	assertKept(t, v)
	assert.Regexp(t, "^(79|80) %", v.click("End the load on history").usage())
}

func TestASaleStartsOnALaterDay(t *testing.T) {
	t.Parallel()
	v := sixBrokers(t).fill("today:disk.used=50 today:retention.ms=5 today:produce.growth=2 throughput.factor=2")
	assert.False(t, v.hasField(view.StartKey), "only a load that ends has a day")
	assert.Equal(t, "70 %", v.fill("throughput.for=2").usage())
	assert.Contains(t, v.text("sentence"), "89 % if it comes after the growth")
	assert.Contains(t, v.text("picture"), "Load peaks at 70 %")

	assert.Equal(t, "86 %", v.fill("throughput.in=10months").usage())
	assert.Contains(t, v.chartSummary(), "Load starts in 10 months")
	assert.Contains(t, v.text("picture"), "Load peaks at 86 %")
	assert.Contains(t, v.text("picture"), "Today: 50 %")
	assertKept(t, v)
	assert.Equal(t, "70 %", v.fill("throughput.in=0").usage())
	assert.NotContains(t, v.text("sentence"), "after the growth")
	assertKept(t, v)

	assert.Contains(t, strings.Join(v.fill("throughput.in=soon").errors(), ""), "such as 10months")
	v.fill("throughput.in=45 throughput.for=")
	assert.Equal(t, "45d", v.shows(view.StartKey))
	assert.Equal(t, "true", v.field(view.StartKey).attribute("aria-invalid"), "it delays nothing")
	assert.False(t, v.fill("throughput.in=").hasField(view.StartKey))

	v = withOrders(t).fill("topics.0.topic.produce=20MB/s topics.0.throughput.for=2 throughput.in=45")
	assert.Contains(t, v.chartSummary(), "Load starts in 45 days")
	assertKept(t, v)
}

// The disk has 60 % on the day of the sale, and the sale adds 69 %. Five brokers would then need 155 %.
func TestALostBrokerHasTheGrowthUntilALaterSale(t *testing.T) {
	t.Parallel()
	v := sixBrokers(t).fill("today:disk.used=45 today:disk.growth=2 today:retention.ms=7 throughput.factor=3 throughput.for=4 throughput.in=10months")
	assert.Equal(t, "129 %", v.usage())
	assert.Contains(t, v.text("picture"), "The load needs 129 %")
	assert.Regexp(t, `Broker lost\s*15[45].%`, v.text("case-broker"))
}

func TestANewTopicIsLoadedOnceByItsSize(t *testing.T) {
	t.Parallel()
	v := sixBrokers(t).fill("today:disk.used=50 today:retention.ms=7d today:replication.factor=3").click("Add a topic")
	v.fill("topics.0.topic.name=archive topics.0.partitions=12 topics.0.retention.ms=forever topics.0.topic.size=4800")
	assert.Empty(t, v.errors())
	assert.Regexp(t, "^7[01] %", v.usage(), "each disk gets 800 GB")
	assert.Regexp(t, `\| Peak \| after 1 hour \|[^|]*\| 7[01] % \|`, v.report("2027-01-01"))
	assertKept(t, v)

	v.fill("topics.0.throughput.for=2d throughput.in=10d")
	assert.Empty(t, v.errors())
	assert.Regexp(t, `\| Peak \| 2 days after the start \|[^|]*\| 7[01] % \|`, v.report("2027-01-01"))
	assert.Contains(t, v.report("2027-01-01"), "loaded once")
	assert.Regexp(t, "^7[01] %", v.usage())

	v.fill("throughput.in= topics.0.retention.ms=30d topics.0.throughput.for=")
	assert.Empty(t, v.errors())
	assert.NotContains(t, v.report("2027-01-01"), "loaded o", "as in a stored plan, a size without a duration is one that the topic keeps")
}

// chartSummary returns the text alternative of the curve.
func (v *visitor) chartSummary() string {
	for _, c := range v.find(func(c control) bool { return strings.HasPrefix(c.attribute("aria-label"), "Usage of the fullest disk") }) {
		return strings.Join(strings.Fields(c.attribute("aria-label")), " ")
	}
	return ""
}
