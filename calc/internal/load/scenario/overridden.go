package scenario

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// This file finds the settings without a name that reach no topic, because each has its own value.

// otherScopes maps the keys that state a figure for one partition to that of the whole topic.
var otherScopes = map[string]string{"produce": "topic.produce", "produce.series": "topic.produce", "partition.size": "topic.size", "record.keys": "topic.keys"}

// figureOf returns one key for all that set the same figure of a topic, or "" if it is no setting.
func figureOf(key string) string {
	row, _, _ := core.SettingOf(key)
	return cmp.Or(otherScopes[row.Key], row.Key)
}

func isRetention(figure string) bool { return figure == "retention.ms" || figure == "retention.bytes" }

// overriddenByAll returns the settings without a name that the settings of each of some topics override.
func overriddenByAll(settings conf.Edits, topics []string) (left conf.Edits) {
	own := map[target]conf.Edit{} // by topic and figure
	for _, p := range settings {
		if p.Topic != "" {
			own[target{p.Topic, figureOf(p.Key)}] = p.For("")
		}
	}
	if len(own) == 0 || len(topics) == 0 {
		return nil
	}
	for i, p := range settings {
		figure := figureOf(p.Key)
		if p.Topic != "" || figure == "" || cluster.IsBrokerKey(figure) || settings[i+1:].Has(p.Key) {
			continue
		}
		reaches := func(topic string) bool {
			if policy, has := own[target{topic, "cleanup.policy"}]; has && isRetention(figure) && !deletes(policy.Value) && deletes(valueOf(settings, "cleanup.policy")) {
				return false
			}
			other, has := own[target{topic, figure}]
			return !has || !replaces(other, p)
		}
		if !slices.ContainsFunc(topics, reaches) {
			left = append(left, p)
		}
	}
	return left
}

// deletes reports whether retention applies under a cleanup policy, which may be "" for the default.
func deletes(policy string) bool {
	return policy == "" || conf.PolicyIn(policy).Deletes()
}

// replaces reports whether a topic's own setting takes the place of a shared one for the same figure.
func replaces(own, shared conf.Edit) bool {
	figure := figureOf(shared.Key)
	if figure == "topic.produce" || figure == "topic.size" || shared.SetsUnnamed(conf.Partitions) && own.Key == shared.Key {
		return true // even an equal quantity is that of another topic
	}
	if otherScopes[own.Key] != otherScopes[shared.Key] {
		return true
	}
	row, _, _ := core.SettingOf(shared.Key)
	alone, _ := core.InputOf(conf.Edits{shared}).KafkaValue(row.Key)
	both, _ := core.InputOf(conf.Edits{shared, own}).KafkaValue(row.Key) // a broker's key does not override a topic config
	return alone != both
}

// Overridden returns the keys of the settings without a name that reach no topic of a question.
func (in *Input) Overridden(o Omissions) (keys []string) {
	var topics []string
	unreached := without(in.Settings, func(p conf.Edit) bool { // of the broker configs that topics inherit
		_, synonym, _ := unnamedRow(p)
		return synonym == nil
	})
	for _, t := range withCreated(o.Description) {
		if cluster.IsUserTopic(&t) {
			topics = append(topics, t.Name)
			unreached = without(unreached, func(p conf.Edit) bool {
				_, shadowed := shadowOf(cluster.InputOf(o.Description, &t), p.Key)
				return !shadowed
			})
		}
	}
	left := overriddenByAll(in.Settings, topics)
	if topics != nil {
		left = append(left, without(unreached, func(p conf.Edit) bool { return slices.Contains(left, p) })...)
	}
	if o.Selected >= 0 {
		left = append(left, without(overriddenByAll(in.Settings, []string{o.Description.Topics[o.Selected].Name}), func(p conf.Edit) bool { return !in.isOfSelected(p.Key) })...)
	}
	for _, p := range left {
		if !slices.Contains(in.arguments, p) { // the rows of a plan repeat it
			keys = append(keys, p.Key)
		}
	}
	return keys
}

// shadowOf returns the setting that overrides a broker config, such as log.retention.ms for log.retention.hours.
func shadowOf(in core.Input, brokerKey string) (by conf.Edit, shadowed bool) {
	row, _, _ := core.SettingOf(brokerKey)
	keys := []string{row.Key}
	for _, s := range row.Inherits {
		keys = append(keys, s.Key)
	}
	for _, key := range keys[:slices.Index(keys, brokerKey)] {
		if value, given := in.Given(key); given && value != in.Get(brokerKey) {
			return conf.Edit{Key: key, Value: value}, true
		}
	}
	return by, false
}

// isOfSelected reports whether a setting without a name applies only to the selected topic in a question about one. Among named
// topics, it is the default of all.
func (in *Input) isOfSelected(key string) bool {
	return in.typedTopics.names == nil && !in.SharesSettings && link.IsTopicSetting(key)
}

// LeftOut returns the topics that a throughput without a name does not reach in a question about one, and that have no data.
func (in *Input) LeftOut(o Omissions) (topics []string) {
	if o.Selected < 0 || !in.Settings.Has("topic.produce", "produce") {
		return nil
	}
	for i := range o.Description.Topics {
		if t := &o.Description.Topics[i]; cluster.IsUserTopic(t) && !t.HasThroughput() && t.Present == nil {
			topics = append(topics, t.Name)
		}
	}
	return topics
}

// Override is a broker config of a change that reaches no topic, because a key of higher precedence is set.
type Override struct {
	Changed string // the broker config
	By      string // the key that wins
	// Instead is the topic config with the value of the change. It is empty unless the user has typed By, because a file shows an
	// override that somebody has chosen.
	Instead conf.Edit
	Deletes bool // Instead deletes records
}

// OverriddenChanges returns those of a change. isWhole reports that it changes nothing else.
func (s *Scenario) OverriddenChanges() (all []Override, isWhole bool) {
	today := s.BeforeChange()
	if today == nil {
		return nil, false
	}
	changes := s.SettingsSince(today)
	for _, p := range changes {
		if _, synonym, _ := core.SettingOf(p.Key); synonym == nil {
			continue
		}
		o, isOverridden := s.overrideOf(p)
		if isOverridden && !changes.Has(o.By) && !changes.Of(p.Topic).Has(o.By) { // otherwise that key makes the change
			all = append(all, o)
		}
	}
	return all, len(all) == len(changes) && s.Input.Factors() == nil && len(s.Input.Files) == len(today.Input.Files)
}

// overrideOf reports whether another key overrides a broker config for every topic that it is set for.
func (s *Scenario) overrideOf(p conf.Edit) (o Override, isOverridden bool) {
	topic, key := p.Topic, p.Key
	row, _, _ := core.SettingOf(key)
	value, _ := core.InputOf(conf.Edits{p.For("")}).KafkaValue(row.Key)
	if ms, err := units.ParseMillis(value); err == nil && row.Kind == core.KindDuration {
		value = ms.Text()
	}
	instead := conf.Edit{Topic: topic, Key: row.Key, Value: value}
	d, only := s.Described(Plan{}), cmp.Or(topic, s.Input.Selected)
	for _, t := range withCreated(d) {
		if !cluster.IsUserTopic(&t) || only != "" && t.Name != only {
			continue
		}
		in := cluster.InputOf(d, &t)
		by, shadowed := shadowOf(in, key)
		if !shadowed {
			return Override{}, false
		}
		o.Changed, o.By = p.Target(), cmp.Or(o.By, by.Key)
		o.Deletes = o.Deletes || effect.OfSettings(in, instead).Deletes()
	}
	if s.Given(o.By) != nil {
		o.Instead = instead
	}
	return o, o.By != ""
}
