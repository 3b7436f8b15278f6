package engine_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

const declaredCluster = `apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: prod}
spec:
  kafka:
    replicas: 3
    storage: {type: persistent-claim, size: 2Ti}
    config: {min.insync.replicas: 2, log.retention.hours: 48, ssl.key.password: hunter2}
`

const declaredTopics = `apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: orders, annotations: {token: hunter2}}
spec: {partitions: 12, replicas: 3, config: {retention.ms: 604800000, max.message.bytes: 2097152}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: clicks}
spec: {partitions: 6, replicas: 2}
`

func openDeclared(t *testing.T, text string) *browserTab {
	b := newBrowserTab(t, newStorage(), "view=sizing")
	b.engine.ReadAll = readAllAsJSON
	b.openCluster(view.File{Data: []byte(text)})
	for row := range b.Plan.Document.Topics {
		b.Plan.Enter(view.TodayField(view.RowField(row, "topic.produce")), "300kB/s")
	}
	return b
}

func (p *page) exportedPlan(format string) string {
	return get(p, view.PlanExportPanel, func(r *view.Request) { r.Item = format }).Text
}

// A whole resource would replace the user's own, and drop all that the plan does not know.
func TestADeclaredTopicThatRunsGetsOnlyItsChangedLines(t *testing.T) {
	t.Parallel()
	const declared = "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: {name: a}\n" +
		"spec: {partitions: 3, replicas: 1, config: {retention.ms: 259200000}}\n"
	const configs = "Dynamic configs for topic a are:\n  retention.ms=259200000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=259200000}\n"
	p := open(t, "#v=1&view=running")
	p.engine.ReadAll = readAllAsJSON
	p.Running.Open(slices.Concat(listedDirs("sizes.txt", "a-0 a-1", "a-2"), textFile("topics.txt", describedA), textFile("configs.txt", configs), textFile("a.yaml", declared)))
	p.planRunning()
	p.Plan.Enter("disk", "4TB")
	p.Plan.Enter(view.RowField(0, "retention.ms"), "4d")
	text := p.exportedPlan(view.ExportStrimzi)
	assert.Contains(t, text, `retention.ms: "345600000"`)
	assert.NotContains(t, text, "kind:")
}

func TestDeclaredTopicsGetOnlyTheirChangedLines(t *testing.T) {
	t.Parallel()
	b := openDeclared(t, declaredCluster+"---\n"+declaredTopics)
	assert.Empty(t, b.plan().Notices)
	assert.Empty(t, b.exportedPlan(view.ExportCommand)+b.exportedPlan(view.ExportStrimzi))

	b.Plan.Enter(view.RowField(0, "retention.ms"), "10d")
	headline := b.headline()
	check := func(when string) {
		assert.Equal(t, headline, b.headline(), when)
		for format, end := range map[string]string{
			view.ExportCommand: "--entity-name orders \\\n  --add-config retention.ms=864000000\n",
			view.ExportStrimzi: "\nspec:\n  config:\n    retention.ms: \"864000000\"\n",
		} {
			text := b.exportedPlan(format)
			assert.True(t, strings.HasSuffix(text, end), "%s: %s", when, text)
			assert.NotRegexp(t, "clicks|--create|kind:|min.insync", text, when)
		}
		assert.Empty(t, b.exportedPlan(view.ExportTerraform), "%s: Strimzi applies the topic", when)
	}
	check("pasted")
	assert.False(t, b.Plan.IsUnsaved())

	b.engine.ReadAll = nil // extracts need no second program
	b.reload()
	check("reloaded")
	b.openFile(b.save())
	check("saved")
	assert.NotContains(t, fmt.Sprint(b.local.texts, b.session.texts, b.save()), "hunter2")
}

func TestKeptPlanStaysUnknown(t *testing.T) {
	t.Parallel()
	b := openDeclared(t, strings.Replace(declaredCluster, "{name: prod}", "{name: prod, annotations: {strimzi.io/node-pools: enabled}}", 1)+"---\n"+declaredTopics)
	b.Plan.Enter(view.TodayField("brokers"), "4")
	b.reload()
	assert.Equal(t, "4", b.Plan.Document.Cluster.Get("brokers"))
	assert.Equal(t, "unknown", b.plan().Status)
}

func TestFurtherManifestJoinsThePlan(t *testing.T) {
	t.Parallel()
	b := openDeclared(t, declaredTopics)
	assert.Empty(t, b.Plan.Document.Today.Get("brokers"), "nothing shows them")
	b.Handover.AddToPlan([]view.File{{Data: []byte(declaredCluster)}}, func(problems []string) { assert.Empty(t, problems) })
	b.reload()
	assert.Equal(t, "2TiB", b.Plan.Document.Today.Get("disk"))
	assert.Equal(t, "ok", b.plan().Status)
}

func TestMeasuredClusterIsNeverKept(t *testing.T) {
	t.Parallel()
	b := openDeclared(t, declaredTopics)
	b.openCluster(view.ExampleSnapshot())
	b.Plan.Enter("brokers", "9")
	b.Keep()
	assert.True(t, b.Plan.IsUnsaved())
	assert.NotContains(t, fmt.Sprint(b.local.texts, b.session.texts), "partsize-snapshot")
}

func TestTypedTopicGetsItsChangedLines(t *testing.T) {
	t.Parallel()
	p := open(t, store.ChangeLink(link.Decode("brokers=3&disk=2TB")))
	p.Plan.AddTopics([]view.Row{{Name: "orders", Settings: link.Decode("topic.produce=300kB/s&retention.ms=7d&partitions=6&replication.factor=3")}}, nil)
	p.Plan.Enter(view.RowField(0, "retention.ms"), "10d")
	assert.Contains(t, open(t, p.Link()).exportedPlan(view.ExportStrimzi), "\nspec:\n  config:\n    retention.ms: \"864000000\"\n")
}
