package declaration

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file compares a resource with the running topic. A tool applies the whole resource, and not only the edit.

const snapshotFormat = "partsize-snapshot/1"

// running is what the output of Kafka's tools, or a snapshot, shows of a topic.
type running struct {
	values  map[string]string
	origins map[string]kafkaconf.Origin
}

func runningIn(files []inventory.File, name string) running {
	r := running{map[string]string{}, map[string]kafkaconf.Origin{}}
	for _, file := range files {
		topic := topicIn(file, name)
		if topic == nil || !topic.Live && file.Format != snapshotFormat {
			continue
		}
		maps.Copy(r.values, valuesOf(topic))
		for _, s := range topic.Settings {
			if s.Origin != kafkaconf.OriginUnclear || r.origins[s.Key] == "" {
				r.origins[s.Key] = s.Origin
			}
		}
	}
	return r
}

// Running returns a value of the running topic, if the files show it.
func (d *Declaration) Running(key string) (value string, known bool) {
	value, known = d.running.values[key]
	return value, known
}

// conflict returns why a resource with these values must not be applied to the running topic, or nil.
func (d *Declaration) conflict(values map[string]string) error {
	declared, _ := strconv.Atoi(values[Partitions]) // 0 if it is unknown
	actual, _ := strconv.Atoi(d.running.values[Partitions])
	if 0 < declared && declared < actual {
		return fmt.Errorf("the running topic has partitions=%d, and a lower count is rejected or recreates the topic", actual)
	}
	if from, to := d.running.values[replication], values[replication]; d.Tool == Terraform && from != "" && to != "" && from != to {
		return fmt.Errorf("the running topic has replication.factor=%s, and a change of it can recreate the topic", from)
	}
	if removed := d.unlisted(values, kafkaconf.OriginSet); removed != nil {
		return fmt.Errorf("applying it would remove overrides of the running topic; specify them to keep them: %s", strings.Join(removed, " "))
	}
	return nil
}

// MayRemove returns the running topic's values that the edited resource removes if they are overrides. The files do not show that.
func (d *Declaration) MayRemove(edits []core.Pair) []string {
	if d.Tool == Strimzi { // the operator would have removed them already, so they are the brokers' values
		return nil
	}
	return d.unlisted(d.with(edits), kafkaconf.OriginUnclear)
}

// unlisted returns the simulated configs of the running topic that have an origin, and that a resource with these values resets.
func (d *Declaration) unlisted(values map[string]string, origin kafkaconf.Origin) (pairs []string) {
	for _, key := range slices.Sorted(maps.Keys(d.running.origins)) {
		row, _, known := core.SettingOf(key)
		if _, listed := values[key]; d.removesUnlisted && !listed && known && row.Why == "" && d.running.origins[key] == origin {
			pairs = append(pairs, kafkaLine(core.Pair{Key: key, Value: d.running.values[key]}))
		}
	}
	return pairs
}
