package scenario

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/link"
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
	for _, t := range cluster.WithCreated(o.Description) {
		if cluster.IsUserTopic(&t) {
			topics = append(topics, t.Name)
			unreached = without(unreached, func(p conf.Edit) bool {
				_, shadowed := effect.ShadowOf(cluster.InputOf(o.Description, &t), p.Key)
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
