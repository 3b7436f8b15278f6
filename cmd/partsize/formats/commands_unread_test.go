package formats

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// jobWith returns a Job that runs a script. env is a list in YAML's flow style.
func jobWith(kind, env, script string) string {
	pod := fmt.Sprintf("{template: {spec: {containers: [{name: t, image: apache/kafka, env: [%s], command: [sh, -c, %q]}]}}}", env, script)
	if kind == "CronJob" {
		pod = "{jobTemplate: {spec: " + pod + "}}"
	}
	return "apiVersion: batch/v1\nkind: " + kind + "\nmetadata: {name: t}\nspec: " + pod + "\n"
}

func TestACommandThatIsNotAppliedIsAGapUnlessItChangesNothing(t *testing.T) {
	t.Parallel()
	for command, named := range map[string]string{
		"/opt/kafka/bin/kafka-delete-records.sh --offset-json-file o.json":              "kafka-delete-records.sh",
		"kafka-topics --bootstrap-server k:9092 \\\n --delete --topic a":                "kafka-topics --delete",
		"kafka-reassign-partitions.sh --reassignment-json-file r.json --execute":        "kafka-reassign-partitions.sh --execute",
		"kafka-streams-application-reset.sh --application-id a":                         "kafka-streams-application-reset.sh",
		`docker exec k sh -c "kafka-delete-records --offset-json-file o.json"`:          "kafka-delete-records",
		"rpk -X brokers=k topic trim-prefix a --offset 5":                               "rpk topic trim",
		"confluent kafka topic create a":                                                "confluent kafka topic create",
		"kafka-topics.sh --create --topic a --partition 9":                              "option --partition ",
		"cat names | xargs -n1 kafka-topics.sh --create --partitions 9 --topic":         "without a topic name",
		"kafka-reassign-partitions.sh --reassignment-json-file r.json --verify":         "",
		"kafka-streams-application-reset.sh --application-id a --dry-run":               "",
		"until kafka-topics.sh --bootstrap-server k --list; do sleep 1; done":           "",
		"kafka-topics.sh --describe --under-replicated-partitions":                      "",
		"kafka-acls.sh --add --allow-principal User:a --operation Delete --topic a":     "",
		"kafka-configs.sh --alter --entity-type users --entity-name a --add-config x=1": "",
		"kafka-broker-api-versions.sh --bootstrap-server k; cub kafka-ready -b k 1 20":  "",
		"echo done, run kafka-delete-records.sh to purge; ls -la kafka-topics.sh":       "",
	} {
		script := createOrders + "\n" + command + "\n"
		for name, content := range map[string]string{"t.sh": script, "job.yaml": jobWith("Job", "", script)} {
			if got := summaryOf(name, content); named == "" {
				assert.Equal(t, "topic orders 3x?\n", got, "%s in %s", command, name)
			} else {
				assert.Regexp(t, "(?s)^topic orders .*warning .*"+named, got, "%s in %s", command, name)
			}
		}
	}
}

func TestAScriptThatIsNotUnderstoodLeavesTheOtherFiles(t *testing.T) {
	t.Parallel()
	for script, warning := range map[string]string{
		"add() {\n kafka-topics.sh --create --topic \"$1\"\n}\nadd a\n":                           "function add",
		"kt() {\n kafka-topics.sh --bootstrap-server k \"$@\"\n}\nkt --create --topic a\n":        "function kt",
		"for t in a b; do\n kafka-topics.sh --create --topic $t --config retention.ms=$R\ndone\n": `\$t is unresolved`,
	} {
		for name, content := range map[string]string{"t.sh": script, "job.yaml": jobWith("Job", "", script)} {
			got := summaryOf("server.properties", "log.retention.hours=48\n", name, content)
			assert.Regexp(t, "(?s)^broker log.retention.hours=48\n.*warning .*"+warning, got, name)
			assert.NotContains(t, got, "problem", name)
		}
	}
	const purge = "kafka-delete-records.sh --offset-json-file o.json"
	for _, kind := range keys("Job CronJob") {
		assert.Regexp(t, "warning job.yaml.*kafka-delete-records", summaryOf("job.yaml", jobWith("Job", "", createOrders)+"---\n"+jobWith(kind, "", purge)), kind)
	}
}

func TestAnOptionMayHaveOneDash(t *testing.T) {
	t.Parallel()
	const script = "kafka-topics.sh --create --topic a --partitions 9 --replication-factor -1 --config retention.ms=-1\n"
	assert.Equal(t, "topic a 9x? retention.ms=-1\n", summaryOf("t.sh", strings.ReplaceAll(script, "--", "-")))
}

func TestKubernetesReplacesItsReferencesBeforeTheShellRuns(t *testing.T) {
	t.Parallel()
	const env = `{name: BASE, value: "2592000000"}, {name: RET, value: $(BASE)}, {name: HIDDEN, valueFrom: {secretKeyRef: {name: a, key: b}}}`
	with := func(value string) string {
		return summaryOf("job.yaml", jobWith("Job", env, "RET=3600000; HIDDEN=5; "+createOrders+" --config retention.ms="+value))
	}
	assert.Equal(t, "topic orders 3x? retention.ms=2592000000\n", with("$(RET)"))
	assert.Equal(t, "topic orders 3x? retention.ms=3600000\n", with("$RET"))
	assert.Contains(t, with("$$(RET)"), "is unresolved")
	assert.Contains(t, with("$(HIDDEN)"), "is unresolved")
}
