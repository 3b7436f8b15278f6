package scenario

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/inventory"
)

// This file tells what manifests and configs declare.

// Declarations is what some files state, before it is merged with other files.
type Declarations struct {
	Broker map[string]bool // the keys of broker settings
	Topics map[string]*DeclaredTopic
}

// DeclaredTopic is what some files state about a topic.
type DeclaredTopic struct {
	Keys       map[string]bool
	Partitions int64           // 0 if no file states it
	File       *inventory.File // the last one
}

// DeclaredIn returns what some files state.
func DeclaredIn(files []inventory.File) Declarations {
	all := Declarations{map[string]bool{}, map[string]*DeclaredTopic{}}
	for i := range files {
		f := &files[i]
		if f.Document == nil || f.Document.Err != nil || f.Document.Config == nil {
			continue
		}
		read := &f.Document.Config.Read
		for key := range read.Broker {
			all.Broker[key] = true
		}
		for k := range read.Topics {
			topic := &read.Topics[k]
			t := all.Topics[topic.Name]
			if t == nil {
				t = &DeclaredTopic{Keys: map[string]bool{}}
				all.Topics[topic.Name] = t
			}
			if t.File = f; topic.Partitions != nil {
				t.Partitions = *topic.Partitions
			}
			for key := range topic.Config {
				t.Keys[key] = true
			}
		}
	}
	return all
}

// Sets reports whether the files set a key for a topic.
func (d Declarations) Sets(topic, key string) bool {
	t := d.Topics[topic]
	return t != nil && t.Keys[key]
}

// AffectsSize reports whether a key is that of a simulated setting.
func AffectsSize(key string) bool {
	row, _, ok := core.SettingOf(key)
	return ok && row.Followed && row.Group != core.NoEffect
}

// TopicNames returns the names of the topics in the scenario's files.
func (s *Scenario) TopicNames() map[string]bool {
	names := map[string]bool{}
	for _, t := range s.merge(nil, cluster.Options{AsEntered: true}).Description.Topics {
		names[t.Name] = true
	}
	return names
}
