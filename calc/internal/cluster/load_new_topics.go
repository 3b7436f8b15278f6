package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
)

// This file adds the topics that only the user's settings have to those that exist.

// NewTopics returns the topics that the user's settings add to existing ones.
func NewTopics(d *Description) (names []string) {
	for i := range d.Topics {
		if d.Topics[i].isNew {
			names = append(names, d.Topics[i].Name)
		}
	}
	for _, c := range d.Changes {
		if do, creates := c.Do.(Create); creates && do.Topic.isNew {
			names = append(names, do.Topic.Name)
		}
	}
	return names
}

// withOwnCount returns the names in settings such as NAME:partitions=12 that no topic has.
func (l *loader) withOwnCount(settings conf.Edits) (names []string) {
	seen := make(map[string]bool, len(l.Description.Topics))
	for i := range l.Description.Topics {
		seen[l.Description.Topics[i].Name] = true
	}
	for _, p := range settings {
		if name := p.Topic; name != "" && p.Sets(conf.Partitions) && !seen[name] && core.CheckTopicName(name) == nil {
			names = append(names, name)
			seen[name] = true
		}
	}
	return names
}

// createdAfterDir returns the topics that are created after [Edits.AddDir].
func (l *loader) createdAfterDir(settings conf.Edits) []string {
	if l.Edits.AddDir == "" {
		return nil
	}
	return l.withOwnCount(settings)
}

// typedNew returns the unknown names that have their own throughput and partition count. With less, a name is more likely a misspelling.
func (l *loader) typedNew(settings conf.Edits) []string {
	topicNames := slices.DeleteFunc(l.withOwnCount(settings), func(name string) bool {
		return l.ForScan || ResemblesInternal(name) || slices.Contains(l.Edits.New, name) || !settings.Of(name).Has("topic.produce", "produce")
	})
	return slices.Concat(topicNames, l.createdAfterDir(settings))
}

// addNewTopics adds empty topics to those that exist.
func (l *loader) addNewTopics(names []string) {
	known := l.Description.numbers()
	for _, name := range names {
		if _, exists := known[name]; exists {
			continue
		}
		t := l.Description.topic(known, name)
		t.Partitions, t.isNew = 1, true
		if l.Edits.AddDir != "" {
			l.Edits.created = append(l.Edits.created, name)
		}
	}
}

// forNewTopic returns the settings for all topics without those that describe existing data.
func forNewTopic(shared conf.Edits) conf.Edits {
	return slices.DeleteFunc(slices.Clone(shared), func(p conf.Edit) bool { return keyset.Measurement.Has(p.Target()) })
}
