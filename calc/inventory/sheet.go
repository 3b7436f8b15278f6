package inventory

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/parse/sheet"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// readSheet reads a table of topics. Their configs are validated as those of any other file.
func readSheet(data []byte, options Options) *Document {
	d := &Document{Format: sheet.Format, TopicLines: map[string]int64{}}
	table, err := sheet.Read(data)
	if err != nil {
		d.Err = err
		return d
	}
	var configs []kafkaconf.TopicSettings
	workloads := map[string]map[string]string{}
	for _, t := range table.Topics {
		configs = append(configs, t.TopicSettings)
		workloads[t.Name] = t.Workload
		d.TopicLines[t.Name] = int64(t.Row)
	}
	d.Config = kafkaconf.Assemble(d.Format, nil, configs, kafkaconf.Options{Version: options.Version})
	d.Config.Notes = append(d.Config.Notes, table.Notes...)
	d.Warnings, d.Detail = table.Warnings, workloads
	return d
}

// addWorkload adds the throughput and the other settings that a table has for a topic, besides its configs.
func (t *Topic) addWorkload(name string, d *Document, at Place) {
	workloads, _ := d.Detail.(map[string]map[string]string)
	for key, value := range workloads[name] {
		i, _ := slices.BinarySearchFunc(t.Settings, key, compareKey)
		t.Settings = slices.Insert(t.Settings, i, Setting{Key: key, Value: value, Origin: kafkaconf.OriginSet, Place: at})
	}
}

// otherScope pairs the keys that give one figure for a whole topic and for a partition.
var otherScope = map[string]string{
	"topic.produce": "produce", "produce": "topic.produce", "topic.size": "partition.size", "partition.size": "topic.size",
	"topic.keys": "record.keys", "record.keys": "topic.keys",
}

// dropOtherScopes removes the figures of t that a later table gives in the other scope.
func (m *merger) dropOtherScopes(t, next *Topic) {
	for _, s := range next.Settings {
		if old, ok := t.Setting(otherScope[s.Key]); ok {
			n := Notice{Place: s.Place, Key: s.Key, Subject: t.Name, Kind: kafkaconf.Override, Other: old.Place, Effect: kafkaconf.Conflict}
			m.disagree(n, "topic %s: %s=%s overrides the value %s from %s", textfmt.Clip(t.Name, 80), s.Key, s.Value, old.Key+"="+old.Value, old.FileName())
			t.Settings = slices.DeleteFunc(slices.Clone(t.Settings), func(s Setting) bool { return s.Key == old.Key })
		}
	}
}
