package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/link"
)

// SparingTopics returns the scenario in which the topics of [cluster.SparedByCut] have their values by name. It replaces those of an earlier
// call, because a further change may have another cut.
func (s *Scenario) SparingTopics(baseline *Scenario) *Scenario {
	if s.Input.spared != nil {
		s = s.Edited(func(in *Input) {
			in.Settings, in.spared = without(in.Settings, func(p core.Pair) bool { return slices.Contains(in.spared, p) }), nil
		})
	}
	if !s.Input.restore.ends() {
		return s
	}
	var spared []core.Pair
	for _, limit := range s.SettingsSince(baseline) {
		if cluster.IsCutLimit(limit.Key) {
			spared = append(spared, s.sparedBy(limit, baseline)...)
		}
	}
	if spared == nil {
		return s
	}
	return s.Edited(func(in *Input) {
		in.Settings, in.spared = slices.Concat(in.Settings, spared), spared
		if in.Document != nil && in.link != nil {
			in.link = in.link.with(spared, nil)
		}
	})
}

// sparedBy returns those values for one limit, as TOPIC:key.
func (s *Scenario) sparedBy(limit core.Pair, baseline *Scenario) (spared []core.Pair) {
	before, today := baseline.mergeAll(false).Description, map[string]*cluster.Topic{}
	for i := range before.Topics {
		today[before.Topics[i].Name] = &before.Topics[i]
	}
	isSet := map[string]bool{}
	for _, p := range s.Input.Settings {
		isSet[p.Key] = true
	}
	var topics []cluster.ReachedTopic
	for _, t := range s.mergeAll(false).Description.Topics {
		if !cluster.IsUserTopic(&t) || isSet[names.WithTopic(t.Name, limit.Key)] || s.Input.IsDiskUsage(t.Name) {
			continue
		}
		reached := cluster.ReachedTopic{Name: t.Name}
		if old := today[t.Name]; old != nil {
			reached.Today = new(before.TopicInput(old))
		}
		topics = append(topics, reached)
	}
	kept := cluster.SparedByCut(limit, link.Input(slices.Concat(before.Settings, baseline.Input.Settings)), topics)
	for _, t := range topics {
		if value, isSpared := kept[t.Name]; isSpared {
			spared = append(spared, core.Pair{Key: names.WithTopic(t.Name, limit.Key), Value: value})
		}
	}
	return spared
}
