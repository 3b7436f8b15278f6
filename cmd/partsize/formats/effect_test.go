package formats

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// statefulSet returns three brokers with a claim. container and pod are further fields in YAML's flow style.
func statefulSet(name, image, env, mountPath, container, pod string) string {
	return fmt.Sprintf(`---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: %s}
spec:
  replicas: 3
  template:
    spec: {containers: [{name: kafka, image: %s, env: [{name: KAFKA_PROCESS_ROLES, value: broker}, %s], volumeMounts: [{name: data, mountPath: %s}], %s}], %s}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: 1G}}}}]
`, name, image, env, mountPath, container, pod)
}

func TestAClaimCountsOnlyIfTheBrokerWritesToIt(t *testing.T) {
	t.Parallel()
	const data, above = "/var/lib/kafka/data", "/var/lib/kafka"
	dirs := func(path string) string { return "{name: KAFKA_LOG_DIRS, value: " + path + "}" }
	for _, test := range []struct{ image, env, mountPath, warning string }{
		{"confluentinc/cp-kafka", "", data, ""},
		{"confluentinc/cp-kafka", "", above, "image's own volume.*mount data at " + data},
		{"confluentinc/cp-kafka", dirs(above + "/logs"), above, ""},
		{"confluentinc/cp-kafka", dirs(data + "/logs"), data + "/", ""},
		{"confluentinc/cp-kafka", "{name: KAFKA_LOG_DIR, value: /data}", "/data", "not on a volume claim"},
		{"confluentinc/confluent-local", "", data, "/tmp/kraft-combined-logs is not on a volume claim"},
		{"apache/kafka", "{name: KAFKA_LOG_DIR, value: /data}", "/data", ""},
		{"apache/kafka", dirs(data + "/logs"), above, "image's own volume"},
		{"apache/kafka-native", dirs(data), above, ""},
	} {
		got := summaryOf("kafka.yaml", statefulSet("kafka", test.image, test.env, test.mountPath, "", ""))
		assert.Equal(t, test.warning == "", strings.Contains(got, "brokers=3 1000000000"), "%v: %s", test, got)
		assert.Regexp(t, test.warning, got, test)
	}
}

func TestAConfigMapCountsOnlyIfABrokerUsesIt(t *testing.T) {
	t.Parallel()
	const settings = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {KAFKA_LOG_RETENTION_HOURS: '6', KAFKA_NODE_ID: '1'}\n"
	const properties = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {server.properties: log.retention.hours=6}\n"
	const envFrom = "envFrom: [{configMapRef: {name: settings}}]"
	for _, test := range []struct {
		configMap, env, container, pod string
		counts                         bool
	}{
		{settings, "", "", "", false},
		{settings, "{name: KAFKA_NODE_ID, valueFrom: {configMapKeyRef: {name: settings, key: KAFKA_NODE_ID}}}", "", "", false},
		{settings, "", envFrom, "", true},
		{settings, "", "", "initContainers: [{name: render, " + envFrom + "}]", true},
		{properties, "", "", "", false},
		{properties, "", "", "volumes: [{name: config, configMap: {name: settings}}]", true},
		{properties, "", "", "volumes: [{name: config, projected: {sources: [{configMap: {name: settings}}]}}]", true},
	} {
		got := summaryOf("settings.yaml", test.configMap, "kafka.yaml", statefulSet("kafka", "confluentinc/cp-kafka", test.env, "/var/lib/kafka/data", test.container, test.pod))
		assert.Equal(t, test.counts, strings.Contains(got, "log.retention.hours=6"), "%v: %s", test, got)
		assert.Equal(t, !test.counts, strings.Contains(got, "no broker uses"), "%v: %s", test, got)
		assert.NotRegexp(t, "error|unsupported", got, test)
		assert.Contains(t, summaryOf("settings.yaml", test.configMap), "log.retention.hours=6", "without any workload")
	}
}

func TestBrokersInAnObjectOfAnUnknownKindAreAGap(t *testing.T) {
	t.Parallel()
	const topic = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: orders}\nspec: {partitions: 1, replicas: 1}\n"
	const gap = "warning .*skipped the brokers of main, because its kind is"
	brokers := statefulSet("main", "confluentinc/cp-kafka", "", "/var/lib/kafka/data", "", "")
	other := strings.NewReplacer("confluentinc/cp-kafka", "postgres", "KAFKA_PROCESS_ROLES", "PGUSER").Replace(brokers)
	assert.NotContains(t, summaryOf("all.yaml", topic+brokers), "warning")
	for _, line := range []string{"kind: statefulset", "kind: StatefulSet.", "kind: ＳtatefulSet", "kind: Rollout", ""} {
		withKind := func(text string) string { return strings.Replace(text, "kind: StatefulSet", line, 1) }
		assert.Regexp(t, gap, summaryOf("all.yaml", topic+withKind(brokers)), line)
		assert.Regexp(t, "skipped the brokers of main", summaryOf("topic.yaml", topic, "kafka.yaml", withKind(brokers)), line)
		assert.NotContains(t, summaryOf("all.yaml", topic+withKind(other)), "warning", line)
	}
	const pod = "---\napiVersion: v1\nkind: pod\nmetadata: {name: main}\nspec: {containers: [{name: kafka, image: apache/kafka}]}\n"
	assert.Regexp(t, gap, summaryOf("all.yaml", topic+pod))
}

func TestAnEphemeralVolumeHasOnlyItsSizeLimit(t *testing.T) {
	t.Parallel()
	with := func(storage string) string {
		return summaryOf("pool.yaml", "apiVersion: kafka.strimzi.io/v1\nkind: KafkaNodePool\nmetadata: {name: p}\nspec: {replicas: 3, storage: {"+storage+"}}\n")
	}
	assert.Regexp(t, "^pool p brokers=3\nwarning .*size: 2G is not applied; an ephemeral", with("type: ephemeral, size: 2G"))
	assert.Equal(t, "pool p brokers=3 1000000000\n", with("type: ephemeral, size: 2G, sizeLimit: 1G"))
	assert.Equal(t, "pool p brokers=3 2000000000\n", with("type: persistent-claim, size: 2G"))
}

func TestAVolumeBesideTopicsIsAGapUnlessItIsAnotherPrograms(t *testing.T) {
	t.Parallel()
	const values = "topics: [{name: orders, partitions: 3, replicationFactor: 3}]\nreplicas: 3\n"
	assert.Regexp(t, "warning .*storage.size: 40Gi is not applied", summaryOf("values.yaml", values+"storage: {size: 40Gi}\n"))
	for _, rest := range []string{"image: {repository: shop/api}\nstorage: {size: 40Gi}", "redis: {persistence: {size: 1Gi}}", "storage: {enabled: false, size: 1Gi}"} {
		assert.NotContains(t, summaryOf("values.yaml", values+rest+"\n"), "warning", rest)
	}
	brokers := statefulSet("kafka", "confluentinc/cp-kafka", "", "/var/lib/kafka/data", "", "")
	assert.NotContains(t, summaryOf("values.yaml", values+"storage: {size: 40Gi}\n", "kafka.yaml", brokers), "storage.size")
}

func TestOnlyTheBrokersOfOneClusterAreRead(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name, first, second string
		differ              bool
	}{
		{"CLUSTER_ID", "AAAA", "BBBB", true},
		{"CLUSTER_ID", "AAAA", "AAAA", false},
		{"CLUSTER_ID", "AAAA", "$ID", false},
		{"KAFKA_CONTROLLER_QUORUM_VOTERS", "1@a:9093", "1@b:9093", true},
		{"KAFKA_CONTROLLER_QUORUM_VOTERS", "1@a:9093,2@b:9093", "2@b:9093,1@localhost:9093", false},
		{"KAFKA_ZOOKEEPER_CONNECT", "zk:2181/a", "zk:2181/b", true},
	} {
		compose, workloads := "services:\n", ""
		for i, value := range []string{test.first, test.second} {
			name := string(rune('a' + i))
			compose += fmt.Sprintf("  %s:\n    image: apache/kafka\n    environment: {%s: '%s', KAFKA_LOG_RETENTION_HOURS: 48}\n", name, test.name, value)
			workloads += statefulSet(name, "confluentinc/cp-kafka", fmt.Sprintf("{name: %s, value: '%s'}", test.name, value), "/var/lib/kafka/data", "", "")
		}
		for _, content := range []string{compose, workloads} {
			got := summaryOf("kafka.yaml", content)
			assert.Regexp(t, "pool (service )?a ", got, test)
			if test.differ {
				assert.Regexp(t, "b is not applied; it belongs to another cluster, and only the cluster of (service )?a is read\n$", got, test)
				assert.NotRegexp(t, "pool (service )?b |unsupported", got, test)
			} else {
				assert.Regexp(t, "pool (service )?b ", got, test)
			}
		}
	}
}
