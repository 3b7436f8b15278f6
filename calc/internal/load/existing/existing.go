// Package existing tells an export or a check what a running cluster already has, and what a change does to that. Nothing is simulated.
package existing

import (
	"cmp"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/provider"
)

// ChangesUndescribed reports whether a change alters the topics that only [scenario.UsedKey] stands for.
func ChangesUndescribed(s *scenario.Scenario) bool {
	return !maps.Equal(UndescribedConfigs(s))
}

// UndescribedConfigs returns the configs that are set for those topics on both sides of a change. Without either, they are nil.
func UndescribedConfigs(s *scenario.Scenario) (before, after effect.Config) {
	if !s.Today().HasOtherData() {
		return nil, nil
	}
	today := s.BeforeChange()
	if today == nil {
		return nil, nil
	}
	return configOfRemainder(today), configOfRemainder(s)
}

func configOfRemainder(s *scenario.Scenario) effect.Config {
	d := s.Description()
	t := cluster.DiskUsageOf(d)
	if t == nil {
		return nil
	}
	in := d.TopicInput(t)
	if cluster.IsDivisible(t) {
		in.Reset("partitions")
	}
	return effect.SetIn(in)
}

// Configs returns the look-up of [cluster.CurrentInBaseline] by topic name, without Kafka's defaults. The scenario is the
// baseline of a change. The result is nil for a topic that it lacks.
func Configs(s *scenario.Scenario) func(topic string) effect.Config {
	d, topics := s.Description(), map[string]*cluster.Topic{}
	for i := range d.Topics {
		topics[d.Topics[i].Name] = &d.Topics[i]
	}
	return func(name string) effect.Config {
		if topics[name] == nil {
			return nil
		}
		return effect.SetIn(cluster.CurrentInBaseline(d, topics[name]))
	}
}

// Inventory returns the inventory without the topic configs that a plan has replaced. c is its running cluster.
func Inventory(s *scenario.Scenario, c *estimate.Cluster) *inventory.Inventory {
	if len(s.Input.Inventory.Files) < 2 {
		return s.Input.Inventory
	}
	running := *s.Input.Inventory
	running.Topics = slices.Clone(running.Topics)
	for i, t := range running.Topics {
		today := s.Today().Topic(t.Name)
		if !today.Complete {
			continue
		}
		running.Topics[i].Settings = nil
		for _, setting := range t.Settings {
			if setting.Origin != kafkaconf.OriginInherited {
				setting.Value = cmp.Or(today.Overrides.Get(setting.Key), c.TopicDefaults[setting.Key])
			}
			if setting.Value != "" {
				running.Topics[i].Settings = append(running.Topics[i].Settings, setting)
			}
		}
	}
	return &running
}

// Operator returns Strimzi if its manifests declare the brokers' volumes, or else nil. Unless the files set its quotas, which make it the
// [scenario.Offer.Service], it has rules only for a change of today's volumes. A new pool, or one with other volumes, may have smaller ones.
func Operator(s, today *scenario.Scenario) *provider.Service {
	now := s.Input.Inventory
	isSame := func(a, b inventory.Pool) bool { return a.Name == b.Name && len(a.Volumes) == len(b.Volumes) }
	isNew := func(pool inventory.Pool) bool {
		return !slices.ContainsFunc(today.Input.Inventory.Pools, func(old inventory.Pool) bool { return isSame(old, pool) })
	}
	if _, hasVolumes := now.SmallestVolume(); !hasVolumes || !now.Strimzi.IsStrimzi() || slices.ContainsFunc(now.Pools, isNew) {
		return nil
	}
	offer, _ := provider.ServiceOf(string(inventory.ToolStrimzi)) // it exists
	return offer
}
