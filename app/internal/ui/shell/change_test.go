package shell

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// fill enters some fields, as name=text separated by spaces.
func (v *visitor) fill(fields string) *visitor {
	v.t.Helper()
	for field := range strings.FieldsSeq(fields) {
		name, text, _ := strings.Cut(field, "=")
		v.enter(name, text)
	}
	return v
}

// click presses the first button whose label starts with a text.
func (v *visitor) click(label string) *visitor {
	v.t.Helper()
	found := v.find(func(c control) bool { return c.Data == "button" && strings.HasPrefix(c.text(), label) })
	require.NotEmpty(v.t, found, label)
	v.use(found[0], "")
	return v
}

// usage returns the row of the disk usage under Try.
func (v *visitor) usage() string {
	return strings.TrimPrefix(v.text("f-disk-used"), "Fullest disk usage to try: ")
}

func sixBrokers(t *testing.T) *visitor {
	return visit(t, store.EmptyChangeLink()).fill("today:brokers=6 today:disk=4")
}

// withOrders has a topic that uses 33 % of the disks.
func withOrders(t *testing.T) *visitor {
	return sixBrokers(t).click("Add a topic").
		fill("topics.0.topic.name=orders today:topics.0.topic.produce=10 today:topics.0.retention.ms=3 today:topics.0.partitions=24")
}

func TestUsageSufficesUntilTheRetentionChanges(t *testing.T) {
	t.Parallel()
	v := sixBrokers(t).fill("today:disk.used=70")
	for _, factor := range []string{"+30%", "+30", "1.3x", "1.3"} {
		assert.Equal(t, "91 %", v.fill("throughput.factor="+factor).usage(), factor)
		assert.Equal(t, v.shows(view.FactorKey), visit(t, v.Page.Store.Link()).shows(view.FactorKey))
	}
	assert.Contains(t, v.text("picture"), "Above 80 % from here")
	assert.Equal(t, "true", v.fill("throughput.factor=30%").field(view.FactorKey).attribute("aria-invalid"), "it may mean 0.3x or 1.3x")
	v.fill("throughput.factor= retention.ms=5")
	assert.Contains(t, v.text("sentence"), "What is the retention time today?")
	assert.True(t, v.field("today:retention.ms").is("needed"))
	assert.Equal(t, "117 %", v.fill("today:retention.ms=3").usage())
	assert.Equal(t, v.text("sentence"), visit(t, v.Page.Store.Link()).text("sentence"))
}

func TestUsageIsTheTotalBesideTopics(t *testing.T) {
	t.Parallel()
	v := withOrders(t).fill("today:disk.used=40 topics.0.retention.ms=6")
	assert.Regexp(t, "^7[23] %", v.usage())
	assert.Equal(t, v.usage(), visit(t, v.Page.Store.Link()).usage())
	v.fill("today:disk.used=20")
	assert.Equal(t, "true", v.field("today:disk.used").attribute("aria-invalid"))

	v.fill("today:disk.used=40 today:topics.0.topic.produce= today:topics.0.retention.ms= today:topics.0.partitions= topics.0.topic.produce=1")
	assert.Equal(t, "new", v.field("today:topics.0.topic.produce").attribute("placeholder"))
	assert.Equal(t, "47 %", v.usage())
	assert.Empty(t, v.text("notices"))
	assert.NotEmpty(t, v.fill("topics.0.topic.name=").errors(), "it would become the remainder")
}

func TestRowShowsTheThroughputThatIsSimulated(t *testing.T) {
	t.Parallel()
	v := withOrders(t).fill("throughput.factor=20MB/s")
	assert.Equal(t, "2x", v.shows(view.FactorKey))
	assert.Equal(t, "20MB/s", v.field("topics.0.topic.produce").attribute("placeholder"))
	assert.Equal(t, "65 %", v.usage())
	v.fill("topics.0.topic.produce=10")
	for _, v := range []*visitor{v, visit(t, v.Page.Store.Link())} {
		assert.Contains(t, v.text("topics"), "instead of 2x")
		assert.Equal(t, "33 %", v.usage(), "a Try that equals Today replaces the factor too")
	}
	assert.Contains(t, v.fill("topics.0.topic.produce=+50%").text("topics"), "= 15MB/s")
	v.click("Add a topic").fill("topics.1.topic.produce=3x")
	assert.Contains(t, strings.Join(v.errors(), ""), "A factor needs a topic that exists today.")
}

func TestPlainNumberHasTheUnitOfTodayOrOfTheRowAbove(t *testing.T) {
	t.Parallel()
	v := withOrders(t).fill("today:topics.0.topic.produce=600GB/day today:topics.0.retention.ms=36h topics.0.retention.ms=48")
	assert.Equal(t, "48h", v.shows("topics.0.retention.ms"))
	assert.Equal(t, "900GB/d", v.fill("throughput.factor=1.5").field("topics.0.topic.produce").attribute("placeholder"))
	for _, v := range []*visitor{v, visit(t, newPlan).fill("topics.0.topic.produce=600GB/day")} {
		assert.Equal(t, "900GB/day", v.click("Add a topic").fill("topics.1.topic.produce=900").shows("topics.1.topic.produce"))
	}
}

func TestExampleNeverPassesForTheUsersCluster(t *testing.T) {
	t.Parallel()
	const change = "Change a running cluster"
	assert.Equal(t, store.EmptyChangeLink(), visit(t, newPlan).click(change).Page.Store.Link())
	assert.Equal(t, store.EmptyChangeLink(), visit(t, store.ChangeExample.Link()).click("Enter my cluster").Page.Store.Link())

	v := visit(t, store.ChangeExample.Link()).fill("today:disk=4 today:disk.used=70 throughput.factor=1.3")
	assert.NotEmpty(t, v.text("is-example"))
	assert.Equal(t, "91 %", v.click("Enter my cluster").fill("today:brokers=6").usage())
	assert.Empty(t, v.text("is-example"))

	v = visit(t, newPlan).fill("topics.0.retention.ms=3 disk=4").click(change)
	assert.Equal(t, "3d", v.shows("today:topics.0.retention.ms"))
	assert.NotEmpty(t, v.text("is-example"), "nobody has typed the throughput")
	assert.Empty(t, v.fill("today:topics.0.topic.produce=10").text("is-example"))
}

func TestSwitchLosesNothing(t *testing.T) {
	t.Parallel()
	v := withOrders(t).fill("today:disk.used=40 brokers=8").click("Add a topic").fill("topics.1.topic.produce=1")
	change := v.Page.Store.Plan.Document
	assert.Equal(t, "6", v.click("New cluster").shows("brokers"))
	assert.True(t, v.click("Change a running cluster").Page.Store.Plan.Document.Equal(*change))
	v.Page.Store.Undo()
	assert.Nil(t, v.Page.Store.Plan.Document.Baseline)
	v.Page.Store.Undo()
	assert.Same(t, change, v.Page.Store.Plan.Document)
}

func TestNewMeasurementWithdrawsTheConfirmation(t *testing.T) {
	t.Parallel()
	const condition = "if today's usage has stopped growing"
	v := sixBrokers(t).fill("today:disk.used=50 throughput.factor=1.2")
	require.Contains(t, v.text("sentence"), condition)
	v.click("The usage has stopped growing").fill("throughput.factor=1.3")
	assert.NotContains(t, v.text("sentence"), condition)
	assert.Equal(t, v.text("sentence"), visit(t, v.Page.Store.Link()).text("sentence"))
	assert.Contains(t, v.fill("today:disk.used=55").text("sentence"), condition)
}

func TestFixesAndSolutionsFillInTry(t *testing.T) {
	t.Parallel()
	for name, start := range map[string]func(*testing.T) *visitor{
		"factor": func(t *testing.T) *visitor {
			return sixBrokers(t).fill("today:disk.used=70 today:retention.ms=3 throughput.factor=1.3")
		},
		"retention": func(t *testing.T) *visitor {
			return sixBrokers(t).fill("today:disk.used=70 today:retention.ms=3 retention.ms=5")
		},
		"topic": func(t *testing.T) *visitor { return withOrders(t).fill("topics.0.retention.ms=9") },
		"both": func(t *testing.T) *visitor {
			return withOrders(t).fill("today:disk.used=60 today:retention.ms=3 retention.ms=5")
		},
		"new topic": func(t *testing.T) *visitor {
			return sixBrokers(t).fill("today:disk.used=65").click("Add a topic").fill("topics.0.topic.produce=3 topics.0.retention.ms=7")
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			v := start(t)
			today, tried := v.Page.Store.Plan.Document.Baseline, v.Page.Store.Link()
			assertFits := func(v *visitor, step string) {
				assert.Regexp(t, `^([67]\d|80) %`, v.usage(), "%s: %s %v", step, v.text("sentence"), v.errors())
				assert.True(t, today.Equal(*v.Page.Store.Plan.Document.Baseline), step)
			}
			fixes := v.find(func(c control) bool { return c.attribute("data-act") == view.ActFix })
			require.GreaterOrEqual(t, len(fixes), 2)
			for _, fix := range fixes {
				assertFits(v.click(fix.text()), fix.text())
			}
			for _, question := range []string{"Disk size", "Brokers", "Retention", "Throughput"} {
				assertFits(visit(t, tried).click(question).click("Use ").click("Does it fit?"), question)
			}
		})
	}
}

// releasedChange returns a link as 0.14.0 wrote it.
func releasedChange(today, changed string) string {
	const start = "v=1&view=cluster&c-source=scenario&spread=auto&brokers=6&disk=2TB&replication.factor=3&"
	return link.Encode(link.Decode(start+changed).With("baseline.plan", start+today))
}

func TestRemovalsOfAReleasedLinkCanBeRestored(t *testing.T) {
	t.Parallel()
	const orders = "topic.name=orders&topic.produce=5MB/s&partitions=24"
	v := visit(t, releasedChange(orders+"&retention.ms=3d&segment.ms=1h&racks=3&more.topics=clicks,12,3,1MB/s,,retention.ms%3D1d", orders))
	assert.Contains(t, v.text("topics"), "clicks 1MB/s removed 1d removed")
	assert.Contains(t, v.text("topics"), "segment.ms 1h removed")
	assert.Regexp(t, "All other settings Racks[^,]* 3 removed", v.text("settings"))
	assert.Equal(t, "removed", v.field("topics.0.retention.ms").attribute("placeholder"))
	v.Page.SetOpen(ui.OtherSettingsID, true)
	v.click("24 × 3 replicas")
	for range 4 {
		v.click("Restore")
	}
	restored := *v.Page.Store.Plan.Document
	restored.Baseline = nil
	assert.True(t, restored.Equal(*v.Page.Store.Plan.Document.Baseline))
}

func TestRowForTheUsageInAReleasedLinkHoldsAllData(t *testing.T) {
	t.Parallel()
	const existing = "topic.name=existing&oldest.record=3d&retention.ms="
	v := visit(t, releasedChange(existing+"3d&disk.used=30%25", existing+"6d"))
	assert.Equal(t, "60 %", v.usage())
	assert.Equal(t, "70 %", v.fill("today:disk.used=35").usage())
	assert.Equal(t, "105 %", v.fill("today:topics.0.retention.ms=2").usage())
}

func TestLockHoldsForBothColumns(t *testing.T) {
	t.Parallel()
	v := visit(t, store.ChangeExample.Link())
	v.Page.Store.Locked = []string{"brokers", "retention.ms"}
	opened := v.Page.Store.Plan.Document
	for _, name := range []string{"brokers", "retention.ms", "topics.0.retention.ms"} {
		for _, name := range []string{name, view.TodayField(name)} {
			v.fill(name + "=9 " + name + "=")
			assert.NotEmpty(t, v.field(name).attribute("readonly"), name)
		}
	}
	assert.Same(t, opened, v.Page.Store.Plan.Document)
}

func TestLogOfAChangedTopicTriesTheChange(t *testing.T) {
	t.Parallel()
	v := visit(t, store.ChangeExample.Link())
	v.enter("topics.0.topic.produce", "2x")
	v.Page.Store.Handover.OpenLog(0)
	assert.Equal(t, "3d", v.Page.Store.Partition.Valid.Get("retention.ms"))
	assert.ElementsMatch(t, link.Decode("topic.produce=20MB/s&retention.ms=12d"), v.Page.Store.Partition.Tried())
}

func TestProblemIsInTheColumnThatCausesIt(t *testing.T) {
	t.Parallel()
	for _, column := range []string{"", "today:"} {
		v := withOrders(t).fill(column + "brokers=2")
		require.Len(t, v.errors(), 1)
		assert.Equal(t, "true", v.field(column+"topics.0.replication.factor").attribute("aria-invalid"), column)
	}
}

func TestInvalidHardwareDoesNotBlameTheUsage(t *testing.T) {
	t.Parallel()
	for field, text := range map[string]string{"today:disk": "1000G", "today:brokers": "many", "today:disk.used": "170"} {
		v := sixBrokers(t).fill("today:disk.used=70 " + field + "=" + text)
		assert.Len(t, v.errors(), 1, field)
		assert.Equal(t, "true", v.field(field).attribute("aria-invalid"), field)
	}
}

func TestAddedTopicTakesASizeInsteadOfAThroughput(t *testing.T) {
	t.Parallel()
	v := sixBrokers(t).click("Add a topic")
	require.Contains(t, v.text("topics"), "Measured size")
	v.fill("today:topics.0.topic.size=6TB today:topics.0.retention.ms=3 today:topics.0.partitions=24 topics.0.retention.ms=6")
	assert.Equal(t, "50 %", v.usage())
	assert.NotContains(t, withOrders(t).text("topics"), "Measured size")
}

func TestDoubtAboutAThroughputNamesItsRow(t *testing.T) {
	t.Parallel()
	v := withOrders(t).fill("today:disk.used=40 topics.0.topic.produce=2mb/s")
	assert.Contains(t, v.text("notices"), "Write throughput of orders: 2mb/s is read as 2MB/s")
	v = withOrders(t).fill("today:disk.used=40 today:topics.0.topic.produce=1mb/s topics.0.topic.produce=2MB/s")
	assert.Contains(t, v.text("notices"), "Write throughput of orders: 1mb/s is read as 1MB/s", "today's value")
}

func TestThroughputsKeepTodaysUnitsOnAnyDisk(t *testing.T) {
	t.Parallel()
	for disk, unit := range map[string]string{"4TiB": "MB/s", "4TB": "MiB/s"} {
		v := withOrders(t).fill("today:disk=" + disk + " today:topics.0.topic.produce=10" + unit + " throughput.factor=2")
		assert.Equal(t, "20"+unit, v.field("topics.0.topic.produce").attribute("placeholder"))
		assert.Contains(t, v.text("topics"), "10 "+unit, "the total")
	}
}

func TestAChangeToADashboardsRetentionHasCommands(t *testing.T) {
	t.Parallel()
	commands := func(v *visitor) view.Export {
		r := v.Page.Store.Plan.Request()
		r.Item = view.ExportCommand
		return *v.Page.Store.Use(view.PlanExportPanel, r).Data
	}
	v := sixBrokers(t).fill("today:disk.used=55 today:retention.ms=7d retention.ms=3d")
	assert.Contains(t, commands(v).Text, "change TOPIC_NAME retention.ms 604800000 259200000 ")
	assert.Regexp(t, "Replace TOPIC_NAME", commands(v).Warnings)

	v.fill("throughput.factor=3 throughput.for=4 throughput.in=45d")
	startsToday := func(c control) bool { return strings.Contains(c.text(), "The cut starts today, before the load") }
	assert.NotEmpty(t, v.find(startsToday))
	v.fill("retention.restore=auto")
	assert.Empty(t, v.find(startsToday))
	assert.Regexp(t, `(?s)step_cut.* 604800000 259200000 .*step_restore.* 259200000 604800000 `, commands(v).Text)
}
