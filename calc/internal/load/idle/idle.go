// Package idle finds the settings that the user has typed in vain.
package idle

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/provider"
)

// Keys returns the keys of the user's settings that have no effect on any topic that they apply to. A setting that a rule of a
// service limits has one. offer may be nil.
func Keys(s *scenario.Scenario, o scenario.Omissions, offer *provider.Service) (keys []string) {
	if len(o.Description.Changes) > 0 || s.Given("steps") != nil {
		return nil // a step may give any setting an effect
	}
	resolved := map[int]*core.Scenario{} // nil for an invalid topic
	resolve := func(i int) *core.Scenario {
		if _, known := resolved[i]; !known {
			resolved[i] = nil
			if topic, err := core.NewScenario(simulatedInput(s, o, i)); err == nil {
				resolved[i] = &topic
			}
		}
		return resolved[i]
	}
	used := map[string]bool{}
	for _, p := range s.Input.Settings {
		key := p.Key
		if row, _, known := core.SettingOf(key); !known || isLimited(offer, row.Key) {
			continue
		}
		for i := 0; i < len(o.Description.Topics) && !used[key]; i++ {
			if !p.Reaches(o.Description.Topics[i].Name) || o.Selected >= 0 && i != o.Selected {
				continue
			}
			if topic := resolve(i); topic == nil || !isIdle(topic, offer, key) {
				used[key] = true
			} else if !slices.Contains(keys, key) {
				keys = append(keys, key)
			}
		}
	}
	return slices.DeleteFunc(keys, func(key string) bool { return used[key] })
}

// simulatedInput returns the settings of a topic. A cluster ignores the role of a replica, but a question about one topic does not.
func simulatedInput(s *scenario.Scenario, o scenario.Omissions, topic int) core.Input {
	t := &o.Description.Topics[topic]
	in := cluster.InputOf(o.Description, t)
	if topic != o.Selected {
		return in
	}
	for _, p := range slices.Concat(o.Description.Settings, t.Settings, s.Input.Settings) {
		if p.Sets(conf.Role) && p.Reaches(t.Name) {
			in.PutText(conf.Role, p.Value) // core.NewScenario reports an invalid one
		}
	}
	return in
}

// isLimited reports whether a rule of a service is about a setting.
func isLimited(offer *provider.Service, key string) bool {
	return offer != nil && slices.ContainsFunc(offer.Rules, func(rule provider.Rule) bool {
		return rule.Bound != nil && rule.Bound.Key == key || rule.Fixed != nil && rule.Fixed.Key == key
	})
}

// needs has the settings that only refine another.
var needs = map[string]string{
	"burst.every": "burst.rate", "burst.for": "burst.rate", "burst.start": "burst.rate",
	"backlog.rate": "backlog", "backlog.age": "backlog", "topic.peak.hours": "topic.peak", "topic.peak.included": "topic.peak",
}

// isIdle reports whether the other settings of a topic leave one without an effect.
func isIdle(s *core.Scenario, offer *provider.Service, key string) bool {
	in, log := s.Input(), s.Log()
	row, synonym, _ := core.SettingOf(key)
	is := func(key conf.ID, want string) bool {
		value, _ := in.KafkaValue(key.String())
		return value == want
	}
	if _, overridden := in.Given(row.Key); synonym != nil && overridden && !row.Own {
		return true
	}
	if !row.Followed || offer != nil && !log.Compact && offer.CleansInPlaceOf(row.Key) {
		return true
	}
	switch conf.IDOf(row.Key) {
	case conf.RemoteStorageEnable, conf.TopicName:
		return false
	case conf.RetentionMs, conf.RetentionBytes:
		return !log.Delete && !log.RemoteStorage
	case conf.Timestamps, conf.TimestampShift:
		return is(conf.MessageTimestampType, "LogAppendTime")
	case conf.FetchBatches:
		return is(conf.Role, "leader")
	case conf.BatchSize, conf.LingerMs, conf.ProducerArrivals:
		return !is(conf.BatchRecords, "0")
	case conf.Skew:
		return in.IsSet(conf.Partitions) && s.Partitions() == 1
	}
	switch {
	case needs[key] != "":
		return !in.IsSetByName(needs[key])
	case row.Group == core.Compacting:
		return !log.Compact
	case row.Group == core.Tiering:
		return !log.RemoteStorage
	}
	return slices.ContainsFunc(s.NotFollowed(), func(n core.NotFollowed) bool { return n.Key == key })
}
