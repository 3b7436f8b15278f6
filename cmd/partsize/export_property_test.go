package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// observedLogs are the logs for which the model needs a value that the topic's config does not have, and a plain one.
var observedLogs = []struct {
	topic      string
	config     map[string]string
	age, ahead int64 // of the oldest and the newest record, in seconds
}{
	{"orders", map[string]string{}, 80_000, 0},
	{"shop-repartition", map[string]string{"retention.ms": "-1"}, 25, 0},
	{"purged", map[string]string{"retention.ms": "-1"}, 200, 0},
	{"other-tiering", map[string]string{"confluent.tier.enable": "true"}, 80_000, 0},
	{"future", map[string]string{"message.timestamp.after.max.ms": "3600000"}, 80_000, 500_000},
	{"future-by-default", map[string]string{}, 80_000, 500_000},
	{"table", map[string]string{"cleanup.policy": "compact"}, 3_000_000, 0},
}

// observedSnapshot returns a snapshot of one partition that receives some records of 1 kB per second.
func observedSnapshot(topic string, config map[string]string, age, ahead, records int64) []byte {
	type object = map[string]any
	const now, start = 1_798_398_000_000, 900_000_000
	end := start + age*records
	var readings [][]int64
	for _, ago := range []int64{10, 5, 0} {
		offset := end - ago*records
		readings = append(readings, []int64{now - 1000*ago, start, offset, offset, 1000 * (offset - start)})
	}
	data, _ := json.Marshal(object{ // these types cannot fail
		"format": "partsize-snapshot/1", "taken_at_ms": now, "bootstrap_server": "kafka-1:9092",
		"brokers": []object{{"id": 1, "state": "running", "config": object{}, "log_dirs": []object{{"path": "/data"}}}},
		"topics": []object{{"name": topic, "partition_count": 1, "config": config, "partitions": []object{{
			"id": 0, "leader": 1, "replicas": []int{1}, "isr": []int{1}, "readings": readings,
			"max_timestamp": []int64{end - 1, now + 1000*ahead}, "lookups": [][]int64{{0, start, now - 1000*age}},
			"logs": []object{{"broker": 1, "bytes": 1000 * (end - start)}},
		}}}},
	})
	return data
}

var (
	exportedPair = regexp.MustCompile(`([a-z]+(?:\.[a-z]+)+)"? *(?:=|: ) *"?([\w-]+)`)
	jsonSetting  = regexp.MustCompile(`"key": "([^"]+)"[^}]+"after": "([^"]*)"`)
	reportScript = regexp.MustCompile("(?s)```sh.*?```")
	scriptLine   = regexp.MustCompile(`step_now\(\) \{\s+change \S+ ([^#]*)`)
	scriptChange = regexp.MustCompile(`(\S+) \S+ '?([^\s']+)'?`) // a key, its old value, and its new one
	reportLink   = regexp.MustCompile(`#v=1\S+`)
)

// exportedConfigs returns the topic configs in an export, in Kafka's units. Of a report, it returns those in the commands, the link and
// the specified input.
func exportedConfigs(t *testing.T, format, text string) (all []core.Pair) {
	pattern := exportedPair
	if format == "json" {
		pattern = jsonSetting
	}
	if format == "md" {
		linked, err := url.QueryUnescape(reportLink.FindString(text))
		require.NoError(t, err)
		text = reportScript.FindString(text) + linked
	}
	if line := scriptLine.FindStringSubmatch(text); line != nil {
		text = scriptChange.ReplaceAllString(line[1], "$1=$2")
	}
	for _, match := range pattern.FindAllStringSubmatch(text, -1) {
		if row, _, known := core.SettingOf(match[1]); known && !row.Own {
			var in core.Input
			require.NoError(t, in.Set(match[1], match[2]), text)
			value, _ := in.KafkaValue(row.Key)
			all = append(all, core.Pair{Key: row.Key, Value: value})
		}
	}
	return all
}

func TestExportHasOnlyValuesThatWereReadOrTyped(t *testing.T) {
	t.Parallel()
	rounds := testsize.Pick(1, 10)
	for seed := range rounds * len(observedLogs) {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		log := observedLogs[seed%len(observedLogs)]
		config := maps.Clone(log.config)
		config["segment.bytes"] = strconv.Itoa((50 + random.IntN(500)) << 20)
		file := filepath.Join(t.TempDir(), "snapshot.json")
		require.NoError(t, os.WriteFile(file, observedSnapshot(log.topic, config, log.age, log.ahead, 20+random.Int64N(50)), 0o600))

		for _, format := range []string{"kafka-configs", "properties", "strimzi", "terraform", "json", "md"} {
			keys := []string{"segment.ms", "retention.ms", "file.delete.delay.ms"}
			key, hours := keys[random.IntN(len(keys))], 2+random.IntN(20)
			change := core.Pair{Key: key, Value: strconv.Itoa(hours * 3_600_000)}
			baseline := []string{"", "--with", "--from-defaults"}[random.IntN(3)]
			command := fmt.Sprintf("export %s horizon=1d --topic %s --format %s %s %s=%s", file, log.topic, format, baseline, change.Key, change.Value)
			_, text, _ := runWords(t, command)
			exported := exportedConfigs(t, format, text)
			if format == "md" && !slices.Contains(exported, change) { // it has its input, or the table of its script, in words
				assert.Regexp(t, fmt.Sprintf(`(- Specified: .*|\| %s \|[^|]*\| )%d hours`, key, hours), text, command)
			} else {
				assert.Contains(t, exported, change, command)
			}
			for _, p := range exported {
				assert.True(t, p == change || p.Value == config[p.Key], "%s has %v", command, p)
			}
		}
	}
}

func TestExportOmitsWhatAListingOnlySuggests(t *testing.T) {
	t.Parallel()
	listing := caseFile(t, "scan/cleaner-fills-again", "cleaner-fills-again-a.broker-1.txt")
	data, err := os.ReadFile(listing)
	require.NoError(t, err)
	offsets := filepath.Join(t.TempDir(), "broker-1.txt") // the name shows that it is compacted
	require.NoError(t, os.WriteFile(offsets, bytes.ReplaceAll(data, []byte("profiles"), []byte("__consumer_offsets")), 0o600))
	typed := core.Pair{Key: "segment.ms", Value: "3600000"}
	compact := core.Pair{Key: "cleanup.policy", Value: "compact"} // without it, the resource would delete committed offsets
	for file, want := range map[string][]core.Pair{listing: {typed}, offsets + " --topic __consumer_offsets": {compact, typed}} {
		_, text, _ := runWords(t, "export "+file+" segment.ms=1h --format terraform --from-defaults")
		assert.Equal(t, want, exportedConfigs(t, "terraform", text))
		assert.NotRegexp(t, `partitions|replication_factor`, text)
	}
}
