package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// declarations is what some files state, before it is merged with other files.
type declarations struct {
	broker map[string]bool // the keys of broker settings
	topics map[string]*declaredTopic
}

// declaredTopic is what some files state about a topic.
type declaredTopic struct {
	keys       map[string]bool
	partitions int64            // 0 if no file states it
	file       *inventory.File  // the last one
	read       *kafkaconf.Topic // in that file
}

func declaredIn(files []inventory.File) declarations {
	all := declarations{map[string]bool{}, map[string]*declaredTopic{}}
	for i := range files {
		f := &files[i]
		if f.Document == nil || f.Document.Err != nil || f.Document.Config == nil {
			continue
		}
		read := &f.Document.Config.Read
		for key := range read.Broker {
			all.broker[key] = true
		}
		for k := range read.Topics {
			topic := &read.Topics[k]
			t := all.topics[topic.Name]
			if t == nil {
				t = &declaredTopic{keys: map[string]bool{}}
				all.topics[topic.Name] = t
			}
			if t.file, t.read = f, topic; topic.Partitions != nil {
				t.partitions = *topic.Partitions
			}
			for key := range topic.Config {
				t.keys[key] = true
			}
		}
	}
	return all
}

// sets reports whether the files set a key for a topic.
func (d declarations) sets(topic, key string) bool {
	t := d.topics[topic]
	return t != nil && t.keys[key]
}

// affectsSize reports whether a key is that of a simulated setting.
func affectsSize(key string) bool {
	row, _, ok := calc.SettingOf(key)
	return ok && row.Followed && row.Group != calc.NoEffect
}

// editing returns a copy of the scenario whose inventory, with its list of topics, may be changed.
func (s *Scenario) editing() *Scenario {
	edited, inv := s.With(nil, nil), *s.Inventory
	inv.Topics, edited.Inventory = slices.Clone(inv.Topics), &inv
	return edited
}

// without returns a copy of a list without some of its items.
func without[T any](items []T, remove func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(items), remove)
}
