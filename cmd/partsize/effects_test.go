package main

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

const tieredTopic = "remote.storage.enable=true retention.ms=30d local.retention.ms=1d topic.produce=200KB/s partitions=2 replication.factor=3 "

// describedTiering is the output of kafka-topics.sh for a tiered topic, a plain one and metadata that is retained for 14 days.
const describedTiering = `Topic: orders	PartitionCount: 1	ReplicationFactor: 1	Configs: remote.storage.enable=true,retention.ms=604800000,local.retention.ms=86400000
	Topic: orders	Partition: 0	Leader: 1	Replicas: 1	Isr: 1
Topic: audit	PartitionCount: 1	ReplicationFactor: 1	Configs: retention.ms=604800000
	Topic: audit	Partition: 0	Leader: 1	Replicas: 1	Isr: 1
Topic: __remote_log_metadata	PartitionCount: 1	ReplicationFactor: 1	Configs: cleanup.policy=delete,retention.ms=1209600000
	Topic: __remote_log_metadata	Partition: 0	Leader: 1	Replicas: 1	Isr: 1
`

// runWords runs a command line, and returns its output and its messages with single spaces.
func runWords(t *testing.T, line string) (exit int, stdout, stderr string) {
	exit, stdout, stderr = runIn(t, strings.Fields(line)...)
	require.NotEqual(t, exitBad, exit, "%s\n%s", line, stderr)
	return exit, strings.Join(strings.Fields(stdout), " "), strings.Join(strings.Fields(stderr), " ")
}

func briefOfLine(t *testing.T, line string) answer.Brief {
	_, out, _ := runWords(t, line+" --json")
	var result struct{ Brief answer.Brief }
	require.NoError(t, json.Unmarshal([]byte(out), &result))
	return result.Brief
}

func TestBriefAndFindingsAgreeOnALoss(t *testing.T) {
	testsize.Slow(t)
	for _, settings := range []string{
		"produce=1KiB/s retention.ms=1d", "produce=200MB/s retention.ms=10min disk=150GB", "produce=5MB/s retention.ms=-1 disk=1TB",
		"produce=1MB/s retention.bytes=1GiB", "produce=1KiB/s cleanup.policy=compact record.keys=100",
	} {
		_, out, _ := runWords(t, "simulate --json "+settings)
		var result struct {
			Brief    answer.Brief
			Findings []struct {
				Fixes []struct {
					Settings []struct{ Key, Value string }
					Deletes  bool `json:"deletes_data"`
				}
			}
		}
		require.NoError(t, json.Unmarshal([]byte(out), &result))
		deletes := map[string]bool{}
		for _, finding := range result.Findings {
			for _, fix := range finding.Fixes {
				var pairs []string
				for _, s := range fix.Settings {
					pairs = append(pairs, s.Key+"="+s.Value)
				}
				deletes[strings.Join(pairs, " ")] = fix.Deletes
			}
		}
		require.NotEmpty(t, result.Brief.Fixes, settings)
		for _, fix := range result.Brief.Fixes {
			want, found := deletes[strings.Join(fix.Settings, " ")]
			assert.True(t, found, "%s: %v", settings, fix.Settings)
			assert.Equal(t, want, fix.DeletesRecords, "%s: %v", settings, fix.Settings)
		}
	}
}

func TestAFixNamesItsLossAndItsRestart(t *testing.T) {
	testsize.Slow(t)
	const line = "simulate produce=200MB/s retention.ms=10min disk=150GB"
	_, screen, _ := runWords(t, line)
	assert.Regexp(t, `log.retention.check.interval.ms=.*11 minutes; needs a broker restart`, screen)
	assert.True(t, briefOfLine(t, line).Fixes[0].NeedsRestart, "it keeps the retention, so it precedes the larger disk")

	fixes := briefOfLine(t, "cluster topic.produce=5MB/s partitions=6 replication.factor=3 brokers=3 disk=1TB").Fixes
	require.Greater(t, len(fixes), 1)
	for _, fix := range fixes {
		assert.Equal(t, strings.HasPrefix(fix.Settings[0], "retention.ms="), fix.Caution == "deletes records", fix)
	}
	assert.True(t, fixes[len(fixes)-1].DeletesRecords)

	for key, want := range map[string]string{
		"retention.ms":                    "on the topic, without a restart deletes records if lowered, permanently",
		"log.retention.hours":             "needs a restart deletes records if lowered, permanently",
		"log.retention.check.interval.ms": "needs a restart deletes records if lowered, sooner",
		"local.retention.ms":              "deletes records never",
		metadataRetention:                 "only when __remote_log_metadata is created",
	} {
		_, out, _ := runWords(t, "settings "+key)
		assert.Contains(t, out, want)
	}
}

func TestASolvedRetentionSaysWhatItDeletes(t *testing.T) {
	const size = "size partitions=24 replication.factor=3 brokers=6 disk=2TB --for retention "
	brokers := func(hours string) string {
		return fileWith(t, "server.properties", "log.retention.hours="+hours+"\n") + " topic.produce=50MB/s"
	}
	for _, input := range []string{
		brokers("168"), "topic.size=60TB oldest.record=5d", "topic.size=60TB measured.retention.ms=14d",
	} {
		assert.Regexp(t, `^The change deletes records\. `, briefOfLine(t, size+input).Headline, input)
	}
	assert.NotRegexp(t, `(?i)deletes`, briefOfLine(t, size+brokers("2")).Headline)
	_, screen, _ := runWords(t, size+"topic.produce=50MB/s")
	assert.Contains(t, screen, "set this on the topic; deletes any older records")
}

func TestExportOfTheMetadataRetention(t *testing.T) {
	const alter = "--entity-name __remote_log_metadata \\ --add-config retention.ms=2764800000"
	const undo = "--entity-name __remote_log_metadata --add-config retention.ms="
	topics := fileWith(t, "topics.txt", describedTiering)
	for args, old := range map[string]string{
		tieredTopic + metadataRetention + "=7d --with " + metadataRetention + "=32d":              "",
		"__remote_log_metadata:retention.ms=7d --with __remote_log_metadata:retention.ms=32d":     "604800000",
		"__remote_log_metadata:retention.ms=32d":                                                  "",
		"--topic __remote_log_metadata retention.ms=32d":                                          "",
		topics + " __remote_log_metadata:retention.ms=32d":                                        "1209600000",
		topics + " " + metadataRetention + "=32d --with " + metadataRetention + "=32d":            "1209600000",
		topics + " --topic orders --with retention.ms=30d __remote_log_metadata:retention.ms=32d": "1209600000",
	} {
		exit, command, warnings := runWords(t, "export "+args)
		assert.Zero(t, exit, args)
		assert.Contains(t, command, alter, args)
		assert.Equal(t, old != "", strings.Contains(warnings, undo+old), args)
		assert.Equal(t, old == "", strings.Contains(warnings, "--describe --entity-type topics --entity-name __remote_log_metadata"), args)
		assert.NotContains(t, warnings, "__remote_log_metadata --delete-config", args)
		assert.NotContains(t, warnings, "At risk", args)
	}

	for _, args := range []string{metadataRetention + "=32d", "--topic __remote_log_metadata retention.ms=32d"} {
		_, lines, warnings := runWords(t, "export --format properties "+args)
		assert.Equal(t, metadataRetention+"=2764800000", lines)
		assert.Contains(t, warnings, "only when they create __remote_log_metadata")
		assert.NotContains(t, warnings, "after the brokers restart")
	}
	exit, resource, warnings := runWords(t, "export --format strimzi "+metadataRetention+"=32d")
	assert.Equal(t, 1, exit)
	assert.Empty(t, resource)
	assert.Contains(t, warnings, undo+"2764800000")
}

func TestEveryQuestionAcceptsTheFixOfTheMetadata(t *testing.T) {
	const own = " __remote_log_metadata:"
	for _, question := range []string{"simulate ", "size brokers=3 ", "cluster brokers=3 disk=1TB ", "check --service apache-kafka disk=1TB "} {
		unsafe := question + tieredTopic + metadataRetention + "=7d"
		for fix, orphans := range map[string]bool{"": true, own + "retention.ms=8d": true, own + "retention.ms=32d": false} {
			_, screen, _ := runWords(t, unsafe+fix)
			assert.Equal(t, orphans, strings.Contains(screen, "remote data unreadable"), unsafe+fix)
		}
		for _, wrong := range []string{"retention.ms=soon", "segment.ms=1d"} {
			exit, _, message := runIn(t, strings.Fields(unsafe+own+wrong)...)
			assert.Equal(t, exitBad, exit, question+wrong)
			assert.Contains(t, message, wrong)
		}
	}
}

func TestAnUndoUndoes(t *testing.T) {
	_, _, warnings := runWords(t, "export retention.ms=3d --with retention.ms=30d remote.storage.enable=true")
	assert.Contains(t, warnings, "--describe", "one old value is unknown")

	_, _, warnings = runWords(t, "export retention.ms=3d remote.storage.enable=false --with retention.ms=30d remote.storage.enable=true")
	assert.Regexp(t, `--add-config retention.ms=259200000 partsize: warning: If the topic had inherited .* --delete-config retention.ms$`, warnings)
	assert.NotRegexp(t, `--delete-config \S*remote`, warnings, "Kafka rejects that for remote.storage.enable")
	assert.Contains(t, warnings, "cannot be turned off again")
	assert.Contains(t, warnings, "this deletes any records that only the new value keeps")
}

func TestPropertiesDoNotOverrideADynamicDefault(t *testing.T) {
	dynamic := fileWith(t, "defaults.txt", "Default configs for brokers in the cluster are:\n"+
		"  log.retention.ms=604800000 sensitive=false synonyms={DYNAMIC_DEFAULT_BROKER_CONFIG:log.retention.ms=604800000}\n")
	exit, _, warnings := runWords(t, "export "+dynamic+" log.retention.ms=3d --format properties")
	assert.Equal(t, 1, exit)
	assert.Contains(t, warnings, "The dynamic broker config log.retention.ms=604800000 takes precedence")
	exit, _, _ = runWords(t, "export "+dynamic+" log.segment.bytes=100MiB --format properties")
	assert.Zero(t, exit)
}

func TestEveryQuestionKnowsOfOrphanedSegments(t *testing.T) {
	testsize.Slow(t)
	for _, question := range []string{
		"simulate", "simulate brokers=3 disk=1TB", "cluster brokers=3 disk=1TB", "size brokers=3", "check", "check --service amazon-msk disk=1TB",
		"check --service all", "compare --with segment.ms=1d",
	} {
		for retention, unsafe := range map[string]bool{"7d": true, "30d": true, "32d": false, "-1": false} {
			line := strings.Replace(question+" ", " ", " "+tieredTopic+metadataRetention+"="+retention+" ", 1)
			b := briefOfLine(t, line)
			if question != "check" {
				assert.Equal(t, unsafe, strings.HasPrefix(b.Headline, "At risk: a restart can make remote data unreadable"), line)
				assert.Equal(t, unsafe, strings.Contains(b.Cause, "Set retention.ms=32d on __remote_log_metadata"), line)
			}
			if question != "check --service all" {
				assert.Equal(t, unsafe, b.Status == "fails", line)
			}
		}
	}
	unsafe := tieredTopic + metadataRetention + "=7d "
	for _, line := range []string{"export --format md ", "export --format cluster-md brokers=3 disk=1TB ", "render --view tiered --format md --image card.svg "} {
		_, out, _ := runWords(t, line+unsafe)
		assert.Contains(t, out, "At risk: a restart can make remote data unreadable", line)
	}
	assert.NotContains(t, briefOfLine(t, "simulate produce=1MB/s retention.ms=30d "+metadataRetention+"=7d").Headline, "risk", "nothing is tiered")

	topics := fileWith(t, "topics.txt", describedTiering) + " topic.produce=200KB/s"
	assert.Contains(t, briefOfLine(t, "compare "+topics+" --topic orders --with retention.ms=90d").Cause, "topic orders keeps its segments for 90 d")
	assert.Contains(t, briefOfLine(t, "compare "+topics+" --with orders:retention.ms=90d").Cause, "topic orders keeps its segments for 90 d")
	assert.NotContains(t, briefOfLine(t, "compare "+topics+" --topic audit --with retention.ms=90d").Headline, "risk")
	_, _, warnings := runWords(t, "export "+topics+" --topic orders --with retention.ms=90d")
	assert.Contains(t, warnings, "At risk")
}

func TestOneMomentHasOneTime(t *testing.T) {
	_, out, _ := runWords(t, "check remote.storage.enable=true produce=12KiB/s retention.ms=30d local.retention.ms=2d __remote_log_metadata:retention.ms=7d --json")
	assert.Contains(t, out, `"sentence": "At risk from 14 d 1 h,`)
	assert.Contains(t, out, `"headline": "At risk: once the topic is 14 days 1 hour old,`)
}

func TestAServiceSaysWhenItKeepsLessThanWasAsked(t *testing.T) {
	const ibm = "check --service ibm-event-streams storage=2TB "
	b := briefOfLine(t, ibm+"retention.ms=5d partitions=6 topic.produce=5GB/d")
	assert.Contains(t, b.Headline, "records stay for 1 day 6 hours, not 5 days")
	assert.Contains(t, strings.Join(b.Findings, " "), "the default retention.bytes=1GiB")
	assert.Contains(t, briefOfLine(t, ibm+"retention.ms=5d").Cause, "the topic keeps less than 5 d")
	assert.NotContains(t, fmt.Sprint(briefOfLine(t, ibm+"retention.ms=5d partitions=6 topic.produce=500MB/d")), "keeps only")

	b = briefOfLine(t, ibm+"daily.volume=200MB keep=5d topic.produce=200MB/d")
	assert.Contains(t, b.Question, "retention.ms=5d")
	assert.NotContains(t, fmt.Sprint(b), "keeps only")
	assert.Contains(t, briefOfLine(t, ibm+"daily.volume=200MB keep=5d retention.ms=1d").Headline, "records stay for 1 day, not 5 days")
	assert.Contains(t, briefOfLine(t, "size --service amazon-msk daily.volume=200GB keep=20d topic.produce=200GB/d brokers=3").Question, "retention.ms=20d")

	_, _, warnings := runWords(t, "export log.retention.bytes=1GiB produce=1GB/d --with retention.ms=5d")
	assert.Contains(t, warnings, "keeps only about 1 day 1 hour of data, not 5 days")
}

func TestAllServicesAndTheClusterReportSayWhatIsCutShort(t *testing.T) {
	assert.Regexp(t, `^On IBM Event Streams Enterprise, the topic keeps only about 1 day 6 hours`,
		briefOfLine(t, "check --service all retention.ms=5d partitions=6 topic.produce=5GB/d storage=2TB").Cause)
	topics := fileWith(t, "topics.txt", describedTiering)
	_, report, _ := runWords(t, "export "+topics+" --format cluster-md disk=1TB topic.produce=1GB/d audit:retention.bytes=2GB")
	assert.Contains(t, report, "Topic audit keeps only about")
}

func TestDescriptionsAndCardsKnowOfOrphanedSegments(t *testing.T) {
	unsafe := tieredTopic + metadataRetention + "=7d brokers=3 disk=1TB "
	for _, view := range []string{"partition", "cluster", "sizing", "service service=amazon-msk"} {
		_, out, _ := runWords(t, "render --format md --image card.svg "+unsafe+"--view "+view)
		assert.Contains(t, out, "At risk: a restart can make remote data unreadable", view)
	}
	_, description, _ := runWords(t, "size --format cluster brokers=3 "+tieredTopic)
	file := fileWith(t, "cluster.json", description)
	assert.Contains(t, briefOfLine(t, "cluster "+file+" "+metadataRetention+"=7d").Headline, "At risk: a restart can make remote data unreadable")
}
