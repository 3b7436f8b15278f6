package answer

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/inventory"
)

// This file has what the input adds to the cautions of an export.

// statedLimits collects the raised retention limits whose old values were stated, as in a table, but not read from the cluster.
// Those may be outdated, so the export names them.
type statedLimits struct{ raised []string }

func (s *statedLimits) add(t *TopicChange) {
	stated, after := t.stated(), effect.SetIn(t.After)
	for _, key := range []string{"retention.ms", "retention.bytes"} {
		old, isStated := stated[key]
		if !isStated || after[key] == "" {
			continue
		}
		if effect.Of(effect.Config{key: after[key]}, effect.Config{key: old}).LosesBy(key) {
			s.raised = append(s.raised, advice.ChangedValue(cluster.TopicList([]string{cmp.Or(t.Name, cluster.DefaultTopic)}), key, old, after[key]))
		}
	}
}

// warning returns the sentence about those limits, or "".
func (s statedLimits) warning() string {
	if s.raised == nil {
		return ""
	}
	return fmt.Sprintf("According to your input, this raises %s.", textfmt.And(textfmt.First(s.raised, 3)))
}

// tieringWarning names what the brokers need if a topic starts tiering, unless the input shows that they have it. A service sets that itself.
func (s *Scenario) tieringWarning(t *TopicChange) string {
	const ofTopic, ofBrokers = conf.RemoteStorageEnable, conf.RemoteLogStorageSystemEnable
	if !isOn(t.After, ofTopic) || isOn(t.Before, ofTopic) || isOn(t.After, ofBrokers) || isOn(t.today.Input(), ofBrokers) || s.in.Offer().Service != nil {
		return ""
	}
	if slices.ContainsFunc(s.Inventory().Topics, func(t inventory.Topic) bool { return t.Live && t.Name == core.MetadataTopicName }) {
		return ""
	}
	return "Kafka rejects remote.storage.enable=true unless the brokers have remote.log.storage.system.enable=true and a remote storage plugin. Adding those needs a restart."
}

func isOn(in core.Input, key conf.ID) bool {
	value, _ := in.KafkaValue(key.String())
	return value == "true"
}
