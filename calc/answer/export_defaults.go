package answer

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/effect"
)

// This file follows the lines for server.properties to the other topics that inherit them.

// asBrokerDefaults returns some settings of a topic as the broker settings that all topics inherit.
func asBrokerDefaults(settings []calc.Pair) (defaults []calc.Pair) {
	for _, p := range settings {
		if row, _, _ := calc.SettingOf(names.WithoutTopic(p.Key)); len(row.Inherits) > 0 {
			defaults = append(defaults, calc.Pair{Key: row.Inherits[0].Key, Value: p.Value})
		}
	}
	return defaults
}

// cutByDefaults returns the topics beside the selected one that can lose records to new broker defaults. That is an error, unless the
// change names those broker settings itself.
func (c Change) cutByDefaults(defaults []calc.Pair) ([]string, error) {
	unasked := slices.DeleteFunc(slices.Clone(defaults), func(p calc.Pair) bool {
		inherited, _, _ := calc.SettingOf(p.Key)
		return slices.ContainsFunc(c.addedSettings(), func(typed calc.Pair) bool {
			row, synonym, _ := calc.SettingOf(typed.Key)
			return synonym != nil && row.Key == inherited.Key
		})
	})
	if topics := c.othersCutBy(unasked); topics != nil && c.After.link == nil {
		return nil, refusal(
			fmt.Sprintf("lines for server.properties apply to every topic without an override, and can delete records of %s", cluster.TopicList(topics)),
			fmt.Sprintf("use --format kafka-configs to change one topic; to change the brokers, use --topic %s and set %s", topics[0], unasked[0].Key))
	}
	return c.othersCutBy(defaults), nil
}

// othersCutBy returns the user's topics, apart from the selected one, that inherit a broker default which can delete their records.
func (c Change) othersCutBy(defaults []calc.Pair) (topics []string) {
	today := cmp.Or(c.Before, c.After).in
	if today.Selected == "" { // the input has no other topic
		return nil
	}
	d := today.Described(scenario.Plan{OneTopic: true})
	for i := range d.Topics {
		t := &d.Topics[i]
		own := d.TopicInput(t)
		var inherited []calc.Pair
		for _, p := range defaults {
			row, _, _ := calc.SettingOf(p.Key)
			if _, overrides := own.Given(row.Key); !overrides {
				inherited = append(inherited, calc.Pair{Key: row.Key, Value: p.Value})
			}
		}
		if t.Name != today.Selected && cluster.IsUserTopic(t) && effect.OfSettings(cluster.CurrentInput(d, t), inherited...).Loss == effect.Retained {
			topics = append(topics, t.Name)
		}
	}
	return topics
}
