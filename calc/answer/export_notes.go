package answer

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/inventory"
)

// This file has what the input adds to the cautions of an export.

// statedLimits collects the retention limits whose old values were stated, as in a table, but not read from the cluster. Those may be
// outdated, so they withdraw no caution.
type statedLimits struct{ lowered, raised []string }

func (s *statedLimits) add(t *TopicChange, hasThreshold bool) {
	stated := effect.SetIn(t.Before)
	read := effect.SetIn(t.today.Input())
	after := effect.SetIn(t.After)
	maps.Copy(stated, t.keptBeyond(stated))
	for _, key := range []string{"retention.ms", "retention.bytes"} {
		isKnown := func(c effect.Config) bool { return cmp.Or(c[key], effect.Unknown) != effect.Unknown }
		if isKnown(read) || !isKnown(stated) || !isKnown(after) || after[key] == effect.SetIn(t.Before)[key] || after[key] == stated[key] {
			continue
		}
		if key == "retention.bytes" && hasThreshold { // that has the new value
			continue
		}
		list := &s.raised
		if effect.Of(effect.Config{key: stated[key]}, effect.Config{key: after[key]}).Loss == effect.Retained {
			list = &s.lowered
		}
		*list = append(*list, advice.ChangedValue(cluster.TopicList([]string{cmp.Or(t.Name, cluster.DefaultTopic)}), key, stated[key], after[key]))
	}
}

// warnings returns a sentence for each of the two lists, or "" for an empty one.
func (s statedLimits) warnings() (lowered, raised string) {
	const most = 3
	if s.lowered != nil {
		lowered = fmt.Sprintf("According to your input, this lowers %s. The records beyond a new limit are lost.", textfmt.And(textfmt.First(s.lowered, most)))
	}
	if s.raised != nil {
		raised = fmt.Sprintf("According to your input, this raises %s.", textfmt.And(textfmt.First(s.raised, most)))
	}
	return lowered, raised
}

// tieringWarning names what the brokers need if a topic starts tiering, unless the input shows that they have it. A service sets that itself.
func (s *Scenario) tieringWarning(t *TopicChange) string {
	const ofTopic, ofBrokers = "remote.storage.enable", "remote.log.storage.system.enable"
	if !isOn(t.After, ofTopic) || isOn(t.Before, ofTopic) || isOn(t.After, ofBrokers) || isOn(t.today.Input(), ofBrokers) || s.in.Offer() != nil {
		return ""
	}
	if slices.ContainsFunc(s.Inventory().Topics, func(t inventory.Topic) bool { return t.Live && t.Name == core.MetadataTopicName }) {
		return ""
	}
	return "Kafka rejects remote.storage.enable=true unless the brokers have remote.log.storage.system.enable=true and a remote storage plugin. Adding those needs a restart."
}

func isOn(in core.Input, key string) bool {
	value, _ := in.KafkaValue(key)
	return value == "true"
}
