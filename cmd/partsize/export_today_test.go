package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

const describedLedger = "Dynamic configs for topic ledger are:\n" +
	"  retention.ms=2592000000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=2592000000}\n"

func TestUndoUsesOnlyValuesThatWereRead(t *testing.T) {
	const restores, describes = "--add-config retention.ms=2592000000 --delete-config segment.ms", "--describe --entity-type topics --entity-name ledger"
	const manifest = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: ledger}\nspec: {config: {retention.ms: 86400000}}\n"
	described := fileWith(t, "configs.txt", describedLedger)
	for baseline, undo := range map[string]string{
		"":                                    describes,
		described:                             restores,
		described + " --from-defaults":        restores,
		described + " retention.ms=1d --with": restores,
		described + " " + fileWith(t, "topic.yaml", manifest):                                restores,
		fileWith(t, "server.properties", "log.retention.hours=1\n"):                          describes,
		fileWith(t, "plan.csv", "name,partitions,retention.ms,segment.ms\nledger,1,1d,1d\n"): describes,
		fileWith(t, "topics.txt", "Topic: ledger\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=2592000000\n"+
			"\tTopic: ledger\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n"): restores,
	} {
		_, _, warnings := runWords(t, "export --topic ledger "+baseline+" retention.ms=25d segment.ms=1h")
		assert.Contains(t, warnings, undo, baseline)
		assert.Equal(t, undo == restores, strings.Contains(warnings, "--alter"), baseline)
		isRaised := strings.HasSuffix(baseline, "plan.csv") // only the table states a shorter retention that no listing contradicts
		assert.Equal(t, !isRaised, strings.Contains(warnings, "permanently deletes"), baseline)
		assert.Equal(t, isRaised, strings.Contains(warnings, "this raises retention.ms of topic ledger from 1 day to 25 days"), baseline)
	}
}

func TestPlanAltersOnlyTopicsWhoseConfigWasRead(t *testing.T) {
	plan := fileWith(t, "plan.csv", "name,partitions,replication.factor,retention.ms\nledger,1,1,1d\nnew,6,1,2d\n")
	sizes := fileWith(t, "log-dirs.json", `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/data","error":null,`+
		`"partitions":[{"partition":"ledger-0","size":1000000,"offsetLag":0,"isFuture":false}]}]}]}`)
	for files, want := range map[string]struct{ exit, creates, alters int }{
		"": {0, 2, 0}, sizes: {1, 1, 0}, fileWith(t, "configs.txt", describedLedger): {0, 1, 1},
	} {
		exit, script, warnings := runWords(t, "export --format kafka-topics "+files+" "+plan)
		assert.Equal(t, want.alters > 0, strings.Contains(warnings, "can delete records of topic ledger"), files)
		assert.Equal(t, want.exit, exit, files)
		assert.Equal(t, want.creates, strings.Count(script, "--create --if-not-exists"), files)
		assert.Equal(t, want.alters, strings.Count(script, "--alter"), files)
		assert.Contains(t, script, `--topic new --partitions 6 --replication-factor 1 \ --config retention.ms=172800000`)
	}
}

func TestTerraformPlanHasBothSides(t *testing.T) {
	for _, old := range []string{"", "--before " + fileWith(t, "main.tf", `resource "kafka_topic" "orders" { name = "orders" }`)} {
		assert.Regexp(t, `(?i)deletes records of (topic )?orders`, briefOfLine(t, "compare "+repository+"/docs/examples/terraform-plan.json "+old).Headline)
	}
}

func TestUsualKeysWorkAtAService(t *testing.T) {
	const topic = " --service ibm-event-streams retention.bytes=50GB partitions=40 topic.produce=1MB/s "
	for _, command := range []string{"cluster", "simulate", "check"} {
		withDisk := briefOfLine(t, command+topic+"disk=2TB")
		assert.Equal(t, "fails", withDisk.Status, command)
		assert.Equal(t, briefOfLine(t, command+topic+"storage=2TB").Headline, withDisk.Headline, command)
	}
	for _, service := range []string{"", "--service ibm-event-streams", "--service confluent-cloud"} {
		headline := briefOfLine(t, "size --for retention.bytes topic.produce=200MB/d retention.ms=5d partitions=10 "+service).Headline
		assert.Contains(t, headline, "retention.bytes=101MB")
		assert.NotContains(t, headline, "deletes")
	}
	assert.Contains(t, briefOfLine(t, "simulate --service apsaramq oldest.record=30h").Headline, "85 %")
}
