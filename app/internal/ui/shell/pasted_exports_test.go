package shell

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
)

// strimziCluster has the topics app-logs, which inherits 3 days, and Payments_V2, which keeps 14 days.
const strimziCluster = `apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: prod-eu, namespace: kafka}
spec:
  kafka:
    replicas: 3
    storage: {type: persistent-claim, size: 1Ti}
    config: {log.retention.hours: 72}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: app-logs, namespace: topics, labels: {strimzi.io/cluster: prod-eu}}
spec: {partitions: 3, replicas: 3}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: payments-v2, namespace: topics, labels: {strimzi.io/cluster: prod-eu}}
spec: {topicName: Payments_V2, partitions: 3, replicas: 3, config: {retention.ms: 1209600000}}
`

// exportOfChange pastes a file, tries one value in a row, and returns the export after a reload.
func exportOfChange(t *testing.T, file string, row int, setting, format string) (e view.Export, warnings string) {
	t.Helper()
	p := newPaster(t, startPage)
	p.open(view.File{Data: []byte(file)})
	p.complete()
	key, value, _ := strings.Cut(setting, "=")
	p.Page.Store.Plan.Enter(view.RowField(row, key), value)
	p.reload()
	e = p.exported(format)
	return e, strings.Join(e.Warnings, " ")
}

func TestAnExportOfAManifestWarnsOnlyOfAPossibleLoss(t *testing.T) {
	t.Parallel()
	withDefault := strings.Replace(strimziCluster, "log.retention.hours: 72", "num.partitions: 3", 1)
	for _, c := range []struct {
		file          string
		row           int
		setting, lost string
	}{
		{strimziCluster, 0, "retention.ms=4d", ""},
		{strimziCluster, 0, "retention.ms=2d", "topic app-logs that are older than 2 days"},
		{strimziCluster, 1, "retention.ms=15d", ""},
		{strimziCluster, 1, "retention.ms=10d", "topic Payments_V2 that are older than 10 days"},
		{withDefault, 0, "retention.ms=8d", ""},
		{withDefault, 0, "retention.ms=4d", "topic app-logs that are older than 4 days"},
	} {
		e, warnings := exportOfChange(t, c.file, c.row, c.setting, view.ExportStrimzi)
		assert.Contains(t, e.Text, "retention.ms:", c.setting)
		assert.NotContains(t, warnings, "If the topic has", c.setting)
		if c.lost == "" {
			assert.NotRegexp(t, "can delete|permanently", warnings+e.Text, c.setting)
		} else {
			assert.Contains(t, warnings, c.lost)
			assert.Contains(t, strings.ReplaceAll(e.Text, "\n# ", " "), c.lost)
		}
	}
}

func TestChangedLinesNameTheirResourceAndTheLimit(t *testing.T) {
	t.Parallel()
	e, warnings := exportOfChange(t, strimziCluster, 1, "retention.ms=20d", view.ExportStrimzi)
	assert.Contains(t, e.Text, "KafkaTopic payments-v2")
	assert.NotContains(t, e.Text, "Applying this file")
	assert.NotContains(t, warnings, "above the limit")

	_, warnings = exportOfChange(t, strimziCluster, 1, "retention.ms=34d", view.ExportStrimzi)
	assert.Contains(t, warnings, "above the limit")
}

func TestNoLineOfAnExportReachesOtherTopicsOrALackingKey(t *testing.T) {
	t.Parallel()
	const (
		counts = "partitions = 3\nreplication_factor = 3\n"
		week   = "config = { \"retention.ms\" = \"604800000\" }\n"
		object = "apiVersion: %s\nkind: KafkaTopic\nmetadata: {name: search}\nspec: {replicas: 3, %s: {retention.ms: \"604800000\"}}\n"
	)
	resource := func(kind, body string) string {
		return fmt.Sprintf("resource %q \"this\" {\n%s%s}\n", kind, counts, body)
	}
	single := resource("kafka_topic", "name = \"search\"\n"+week)
	yandex := resource("yandex_mdb_kafka_topic", "name = \"search\"\n")
	strimzi := fmt.Sprintf(object, "kafka.strimzi.io/v1", "partitions: 3, config")
	for name, c := range map[string]struct{ file, setting, format, refusal string }{
		"a resource of its own": {single, "retention.ms=1d", view.ExportTerraform, ""},
		"for_each": {
			resource("kafka_topic", "for_each = toset([\"a\", \"b\", \"c\"])\nname = each.key\n"+week), "retention.ms=1d", view.ExportTerraform,
			"kafka_topic.this would also change b and c. Change the topic's own entry",
		},
		"a local value": {
			"locals {\n" + week + "}\n" + resource("kafka_topic", "name = \"search\"\nconfig = local.config\n"), "retention.ms=1d", view.ExportTerraform,
			"its own copy",
		},
		"a key of the provider":   {yandex, "segment.bytes=128MiB", view.ExportTerraform, ""},
		"a key that it lacks":     {yandex, "segment.ms=2h", view.ExportTerraform, "no known argument for segment.ms"},
		"Strimzi":                 {strimzi, "retention.ms=1d", view.ExportStrimzi, ""},
		"Strimzi as Terraform":    {strimzi, "retention.ms=1d", view.ExportTerraform, "Strimzi applies KafkaTopic search"},
		"Terraform as Strimzi":    {single, "retention.ms=1d", view.ExportStrimzi, "Terraform applies kafka_topic.this"},
		"another operator's spec": {fmt.Sprintf(object, "platform.confluent.io/v1beta1", "partitionCount: 3, configs"), "retention.ms=1d", view.ExportStrimzi, "needs retention.ms=86400000"},
	} {
		e, warnings := exportOfChange(t, c.file, 0, c.setting, c.format)
		assert.Equal(t, c.refusal != "", e.Incomplete, "%s: %s", name, warnings)
		assert.Equal(t, c.refusal != "", e.Text == "", "%s: %s", name, e.Text)
		assert.Contains(t, warnings, c.refusal, name)
	}
}
