package shell

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

const newPlan = "v=1&view=sizing"

func TestPlainNumbersReachTheLinkWithTheirUnits(t *testing.T) {
	t.Parallel()
	v := visit(t, newPlan)
	v.enter("topics.0.topic.produce", "50")
	v.enter("topics.0.retention.ms", "3")
	assert.Empty(t, v.errors())
	assert.Equal(t, "50MB/s", v.shows("topics.0.topic.produce"))
	assert.Subset(t, link.Decode(v.Page.Store.Link()), link.Decode("topic.produce=50MB/s&retention.ms=3d"))

	v.enter("topics.0.retention.ms", "604800000")
	assert.Equal(t, "604800000", v.shows("topics.0.retention.ms"))
	assert.Contains(t, v.text("topics"), "= 7 d")
}

func TestTryTakesTheUnitOfToday(t *testing.T) {
	t.Parallel()
	v := visit(t, "v=1&produce=1KiB/s&retention.ms=36h")
	v.enter("try:retention.ms", "12")
	v.enter("try:produce", "5")
	v.enter("try:segment.ms", "2")
	assert.ElementsMatch(t, link.Decode("retention.ms=12h&produce=5KiB/s&segment.ms=2d"), v.Page.Store.Partition.Tried())
}

func TestPlainNumberInALinkKeepsKafkasUnit(t *testing.T) {
	t.Parallel()
	assert.Equal(t, "7", visit(t, "v=1&produce=1KiB/s&horizon=1h&retention.ms=7").Page.Store.Partition.Valid.Get("retention.ms"))
}

func TestErrorAppearsOnceWithAdviceForItsField(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ fragment, field string }{
		{newPlan, "topics.0.topic.produce"}, {"v=1&produce=1KiB/s", "produce"}, {"v=1&produce=1KiB/s", "try:produce"},
	} {
		v := visit(t, c.fragment)
		v.enter(c.field, "50MB")
		require.Len(t, v.errors(), 1, c.field)
		assert.Contains(t, v.errors()[0], " 50MB/s")
		assert.NotContains(t, v.errors()[0], "=")
		assert.True(t, v.isGrey(), c.field)

		v.enter(c.field, "50MB/s")
		assert.Empty(t, v.errors())
		assert.False(t, v.isGrey(), c.field)
	}
}

func TestLosingARackFillsInTheRacks(t *testing.T) {
	t.Parallel()
	for cluster, racks := range map[string]string{"brokers=6": "3", "brokers=2": "2", "brokers=6&racks=2": "2", "brokers=6&service=amazon-msk": ""} {
		v := visit(t, newPlan+"&topic.produce=1MB/s&partitions=6&replication.factor=2&"+cluster)
		v.enter(link.Survive, "rack")
		assert.Equal(t, racks, v.shows(link.Racks), cluster)
		assert.Empty(t, v.errors(), cluster)
	}
}

func TestOneDiskDoesNotBecomeTheStorageOfAnInstance(t *testing.T) {
	t.Parallel()
	const plan = newPlan + "&topic.produce=1MB/s&retention.ms=3d&partitions=12&replication.factor=3&brokers=6"
	for _, service := range []string{"apsaramq", "ibm-event-streams"} {
		withoutDisk := visit(t, plan+"&service="+service).text("sentence")
		for _, question := range []string{view.Fit, "retention.bytes", "retention"} {
			v := visit(t, plan)
			v.Page.Store.Plan.SolveFor(question, view.Pair{Key: "disk", Value: "5TB"})
			v.enter(link.Service, service)
			assert.Equal(t, withoutDisk, v.text("sentence"), "%s, %s", service, question)
			assert.Equal(t, "5TB", v.shows("disk"))
			assert.Contains(t, v.text("cluster"), "not used")

			v.enter(link.Service, ui.EmptyChoice)
			assert.Equal(t, []string{"5TB", "6"}, []string{v.shows("disk"), v.shows("brokers")})
		}
	}

	v := visit(t, plan)
	v.enter("disk", "5TB")
	v.enter(link.Service, "strimzi")
	assert.Equal(t, view.Fit, v.Page.Store.Plan.Document.Question, "its brokers have such disks")

	v = visit(t, store.AddedDiskExample.Link())
	v.enter(link.Service, "apsaramq")
	assert.Empty(t, v.shows("disk"), "nobody has entered the example's")
}

func TestMoreReplicasThanBrokersIsAnErrorAtItsField(t *testing.T) {
	t.Parallel()
	const plan = "v=1&view=cluster&c-source=scenario&topic.produce=1kB/s&partitions=3&replication.factor=2&brokers=3&disk=1TB" +
		"&more.topics=clicks,3,2,1kB/s,,&c-if=broker,9,,;create,5,,audit,3,2,1kB/s"
	v := visit(t, plan)
	for _, field := range []string{"topics.0.replication.factor", "topics.1.replication.factor", "c-if.1.4"} {
		v.enter(field, "4")
		require.Len(t, v.errors(), 1, field)
		assert.Contains(t, v.errors()[0], "has 4 replicas, but the cluster has 3 brokers")
		assert.Equal(t, "true", v.field(field).attribute("aria-invalid"), field)

		v.enter(field, "3")
		assert.Empty(t, v.errors(), field)
	}
}

func TestEveryOfferedChangeIsValid(t *testing.T) {
	t.Parallel()
	fragments := []string{store.AddedDiskExample.Link(), store.PlanExamples[3].Link(), store.PlanExamples[0].Link(), newPlan}
	for _, fragment := range fragments[:testsize.Pick(1, len(fragments))] {
		v := visit(t, fragment)
		v.handle(ui.Event{Act: "add-step", Value: v.Page.Store.Plan.StepKinds()[0].Name})
		v.render()
		require.Empty(t, v.errors(), v.Page.Store.Link())
		assert.Equal(t, []string{view.Fit}, store.Questions(v.Page.Store.Plan.Document.Cluster))

		added := link.FieldName(link.ClusterSteps, len(link.ParseSteps(v.Page.Store.Text(link.ClusterSteps)))-1, 0)
		for _, kind := range v.field(added).choices() {
			v.enter(added, kind)
			assert.Empty(t, v.errors(), v.Page.Store.Link())
			v.Page.Store.Undo()
			v.render()
		}
	}
}

func TestMenusKeepTheServiceOfAStoredLink(t *testing.T) {
	t.Parallel()
	assert.NotContains(t, visit(t, newPlan).field(link.Service).choices(), "doublecloud")
	assert.Contains(t, visit(t, newPlan+"&service=doublecloud").field(link.Service).text(), "DoubleCloud")

	offered := visit(t, "v=1&produce=1KiB/s&service=apsaramq").field(link.Service).choices()
	assert.Subset(t, offered, []string{"ibm-event-streams", "amazon-msk", "strimzi"})
	assert.NotContains(t, offered, "confluent-cloud")
	assert.Contains(t, visit(t, "v=1&produce=1KiB/s&service=confluent-cloud").field(link.Service).text(), "Confluent Cloud")
}

func TestStorageOfIBMComesWithItsSizeLimit(t *testing.T) {
	t.Parallel()
	v := visit(t, newPlan)
	v.enter(link.Service, "ibm-event-streams")
	v.enter("topics.0.retention.bytes", "100")
	assert.Equal(t, "disk", v.Page.Store.Plan.Document.Question, "a size limit is no answer to that question")
	v.Page.Store.Undo()
	v.render()

	v.handle(ui.Event{Act: "use-answer"})
	v.Page.Store.Plan.SolveFor(view.Fit)
	v.render()
	assert.Equal(t, "8TB", v.shows("storage"))
	assert.NotEmpty(t, v.shows("topics.0.retention.bytes"))
	assert.Contains(t, v.text("sentence"), "accepts")
}

func TestOnlyALossOfRecordsIsMarkedRed(t *testing.T) {
	t.Parallel()
	isLoss := func(c control) bool { return c.is("caution") && c.is("bad") }
	for size, badges := range map[string]int{"50": 0, "0.1": 2} {
		v := visit(t, "v=1&produce=1KiB/s&segment.bytes=10MiB&retention.ms=7d")
		v.enter("try:retention.bytes", size)
		assert.Len(t, v.find(isLoss), badges, "%s GB", size)
	}
}

func TestAnExampleAdaptsToAService(t *testing.T) {
	t.Parallel()
	for service, want := range map[string]struct{ headline, replicas string }{
		"ibm-event-streams": {"the instance needs", "3"}, "confluent-cloud": {"accepts", "3"}, "aiven": {"Each broker needs", "2"},
		"amazon-msk": {"Each broker needs", "1"}, "google-managed-kafka": {"decides how much", "1"}, "strimzi": {"/data/c gets 4, /data/a gets 0", "1"},
	} {
		v := visit(t, store.AddedDiskExample.Link())
		v.enter(link.Service, service)
		assert.Contains(t, v.text("sentence"), want.headline, service)
		assert.Equal(t, want.replicas, v.Page.Store.Plan.Document.Topics[0].Settings.Get("replication.factor"), service)
	}

	v := visit(t, store.AddedDiskExample.Link())
	v.enter("brokers", "2")
	v.enter("topics.0.replication.factor", "2")
	v.enter(link.Service, "confluent-cloud")
	assert.Equal(t, "2", v.shows("topics.0.replication.factor"), "the user has entered it")
	assert.NotEmpty(t, v.Page.Store.Text(link.ClusterSteps))
}

func TestVerdictOfAServiceNamesWhatItIsAbout(t *testing.T) {
	t.Parallel()
	const topic = "v=1&view=service&topic.produce=10kB/s&retention.ms=1d&partitions=6&replication.factor=3&service="
	for service, want := range map[string]string{
		"strimzi&brokers=3&disk=2TB&log.dirs=2": "the fullest log directory peaks at",
		"strimzi&brokers=3&disk=2TB":            "the fullest broker peaks at",
		"aiven&brokers=3&disk=2TB&log.dirs=2":   "the fullest broker peaks at", // it has one disk
		"ibm-event-streams&storage=20TB":        "This storage size is not available",
		"ibm-event-streams&storage=2TB":         "accepts",
	} {
		assert.Contains(t, visit(t, topic+service).text("sentence"), want, service)
	}
}

func TestMaximumUsageShowsTheLimitOfTheSolution(t *testing.T) {
	t.Parallel()
	for service, want := range map[string]string{"hdinsight": "60%", "amazon-msk": "80%", "strimzi": "80%"} {
		v := visit(t, newPlan)
		v.enter(link.Service, service)
		assert.Equal(t, want, v.field(link.MaxUsage).attribute("placeholder"), service)
	}
}
