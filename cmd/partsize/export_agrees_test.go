package main

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestExportNamesEveryLossThatCompareNames(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 1))
	for n := range 12 {
		days := random.Perm(20)
		filed, typed, changed := days[0]+1, days[1]+1, days[2]+1
		topic := []string{"", "orders:"}[n%2]
		line := fmt.Sprintf("%s throughput=1MB/s disk=8TB %sretention=%dd --with %[2]sretention=%[4]dh", describedOrders(t, 1, filed), topic, typed, 24*changed)
		deletes := changed < max(filed, typed)
		assert.Equal(t, deletes, strings.Contains(briefOfLine(t, "compare "+line).Headline, "deletes records"), line)
		for _, format := range []string{"kafka-configs", "kafka-topics", "strimzi", "json"} {
			_, _, warnings := runWords(t, "export "+line+" --format "+format)
			assert.Equal(t, deletes, strings.Contains(warnings, "permanently deletes"), "%s: %s", format, line)
			if strings.HasPrefix(format, "kafka-") {
				assert.Contains(t, warnings, fmt.Sprint("--add-config retention.ms=", max(filed, typed)*86_400_000), "the undo of %s", line)
			}
		}
	}
}

func TestOnlyAChangedValueNeedsARestart(t *testing.T) {
	t.Parallel()
	for _, today := range []string{"retention=7d", describedOrders(t, 1, 7)} {
		for change, restarts := range map[string]bool{
			"kafka.version=3.9 --with":                                                            false,
			"kafka.version=3.9 --with kafka.version=4.3":                                          true,
			"log.retention.check.interval.ms=10min --with":                                        false,
			"log.retention.check.interval.ms=10min --with log.retention.check.interval.ms=600000": false,
			"log.retention.check.interval.ms=10min --with log.retention.check.interval.ms=5min":   true,
		} {
			b := briefOfLine(t, "compare throughput=1MB/s "+today+" "+change+" retention=3d")
			assert.Equal(t, restarts, strings.Contains(strings.Join(b.Findings, " "), "restart"), "%s %s", today, change)
		}
	}
}

func TestARetentionInAManifestMovesNoReplica(t *testing.T) {
	for change, moves := range map[string]bool{"orders:retention=14d": false, "orders:replicas=4": true} {
		_, _, warnings := runWords(t, "export "+repository+"/docs/examples/base/topics.tf --with "+change)
		assert.Equal(t, moves, strings.Contains(warnings, "reassignment"), change)
	}
}

func TestMovesNameTheResourceThatRevertsThem(t *testing.T) {
	t.Parallel()
	strimzi := fileWith(t, "orders.yaml", "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: orders}\nspec: {partitions: 4, replicas: 2}\n")
	terraform := fileWith(t, "orders.tf", "resource \"kafka_topic\" \"orders\" {\n name = \"orders\"\n partitions = 4\n replication_factor = 2\n}\n")
	for file, tool := range map[string]string{strimzi: "Topic Operator reverts", terraform: "terraform apply reverts"} {
		for _, format := range []string{"kafka-configs", "reassignment"} {
			line := "export " + repository + "/docs/examples/new-broker.json " + file + " --format " + format
			_, _, warnings := runWords(t, line+" --with orders:replicas=3 orders:min.insync.replicas=2")
			assert.Regexp(t, tool+".*replication factor to 3 and min.insync.replicas to 2", warnings)
			_, _, warnings = runWords(t, line+" --with placement=balanced")
			assert.Contains(t, warnings, tool)
			assert.NotContains(t, warnings, "replication factor to")
		}
	}
}
