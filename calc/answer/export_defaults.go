package answer

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file follows the lines for server.properties to the other topics that inherit them.

// asBrokerDefaults returns some settings of a topic as the broker settings that all topics inherit.
func asBrokerDefaults(settings conf.Edits) (defaults conf.Edits) {
	for _, p := range settings {
		if row, _, _ := core.SettingOf(p.Key); len(row.Inherits) > 0 {
			defaults = append(defaults, conf.Edit{Key: row.Inherits[0].Key, Value: p.Value})
		}
	}
	return defaults
}

// typedDefaults returns the topic configs whose broker setting the change names, such as retention.ms for log.retention.hours.
func (c Change) typedDefaults() (keys []string) {
	for _, p := range c.addedSettings() {
		if row, synonym, _ := core.SettingOf(p.Key); p.Topic == "" && synonym != nil && !row.Own {
			keys = append(keys, row.Key)
		}
	}
	return keys
}

// showDefaults takes the overrides that hide a changed broker setting out of a topic, because lines for the brokers must have it.
func (c Change) showDefaults(t *TopicChange) {
	t.isForBrokers = true
	for _, key := range c.typedDefaults() {
		if !t.Before.Differs(t.After, key) {
			t.Before.Reset(key)
			t.After.Reset(key)
			t.today.Overrides = t.today.Overrides.Without(key)
		}
	}
}

// cutByDefaults returns the topics that may lose records to new broker defaults, if the input has several. It is an error if another topic
// is known to lose some, unless the change names that broker setting itself.
func (c Change) cutByDefaults(defaults conf.Edits) (topics []string, err error) {
	today := cmp.Or(c.Before, c.After).in
	d, typed := today.Described(scenario.Plan{OneTopic: true}), c.typedDefaults()
	if today.Input.Selected == "" || len(d.Topics) < 2 {
		return nil, nil
	}
	var unasked []string
	for i := range d.Topics {
		t := &d.Topics[i]
		for _, p := range defaults {
			row, _, _ := core.SettingOf(p.Key)
			mayLose, loses := lossByDefault(today, d, t, conf.Edit{Key: row.Key, Value: p.Value})
			if mayLose {
				topics = append(topics, t.Name)
			}
			if loses && t.Name != today.Input.Selected && !slices.Contains(typed, row.Key) && !c.After.in.Input.SelectsItself {
				unasked = append(unasked, t.Name)
			}
		}
	}
	if unasked != nil {
		cut := cluster.TopicList(slices.Compact(unasked))
		return nil, refusal(fmt.Sprintf("lines for server.properties apply to every topic without an override, and can delete records of %s", cut),
			fmt.Sprintf("use --format kafka-configs to change one topic, or specify the brokers' setting, such as %s", defaults[0].Key))
	}
	return slices.Compact(topics), nil
}

// lossByDefault reports whether a topic may lose records if a config is inherited from the brokers, and whether the input shows that it does.
func lossByDefault(s *scenario.Scenario, d *cluster.Description, t *cluster.Topic, config conf.Edit) (mayLose, loses bool) {
	if !cluster.IsUserTopic(t) {
		return false, false
	}
	_, overrides := d.TopicInput(t).Given(config.Key)
	if overrides && !mayBeInherited(s.Input.Inventory, t.Name, config.Key) {
		return false, false
	}
	current := cluster.CurrentInput(d, t)
	mayLose = effect.Of(effect.SetIn(current), effect.Config{config.Key: config.Value}).Loss == effect.Retained
	return mayLose, mayLose && !overrides && effect.OfSettings(current, config).Loss == effect.Retained
}

// mayBeInherited reports whether a listed config of a topic may be the brokers' value, which kafka-topics.sh prints for every topic.
func mayBeInherited(inv *inventory.Inventory, topic, key string) (isUnclear bool) {
	for _, t := range inv.Topics {
		setting, isListed := t.Setting(key)
		if t.Partitions != nil && t.Live && !isListed {
			return false
		}
		isUnclear = isUnclear || t.Name == topic && setting.Origin == kafkaconf.OriginUnclear
	}
	return isUnclear
}
