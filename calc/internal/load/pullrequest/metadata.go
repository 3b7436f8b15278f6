package pullrequest

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/load/metadatarisk"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/inventory"
)

// This file checks the retention of __remote_log_metadata on both sides of a change (KAFKA-15682).

const tieringKey = "remote.log.storage.system.enable"

// MetadataChange is the risk to remote segments before and after a change. Each is as in [metadatarisk.Of].
type MetadataChange struct {
	Before, After *metadatarisk.Risk
	// Gaps has one if the new files are safe only with a retention that the brokers do not apply to the existing topic.
	// After is then for the old retention.
	Gaps []gap.Gap
}

// Metadata runs the metadata check on both sides. wanted is as in [metadatarisk.Of].
//
// Source: TopicBasedRemoteLogMetadataManager, which reads the rlmm.config retention only to create the topic.
func (c *Change) Metadata(wanted func() bool) MetadataChange {
	m := MetadataChange{Before: metadatarisk.Of(c.before.scenario, wanted), After: metadatarisk.Of(c.after.scenario, wanted)}
	old := c.before.brokerValue(effect.MetadataRetention)
	now := c.after.brokerValue(effect.MetadataRetention)
	exists := m.Before != nil || isBool(c.before.brokerValue(tieringKey), true)
	if !exists || old == "" || old == now || m.After != nil && m.After.Orphans || c.after.scenario.Input.Settings.Has(effect.MetadataRetention) {
		return m
	}
	unchanged := metadatarisk.Of(c.after.scenario.With(nil, conf.Edits{conf.RlmmConfigRemoteLogMetadataTopicRetentionMs.ToText(old)}), wanted)
	if unchanged != nil && unchanged.Orphans {
		m.After = unchanged
		m.Gaps = []gap.Gap{{
			Missing: "a longer retention of the existing __remote_log_metadata, which rlmm.config does not alter",
			Next:    gap.Advise("its retention.ms, set with Kafka's tools"),
		}}
	}
	return m
}

// brokerValue returns the value that the side's files give a broker setting, or "".
func (s *side) brokerValue(key string) string {
	if i := slices.IndexFunc(s.scenario.Input.Inventory.Broker, func(b inventory.Setting) bool { return b.Key == key }); i >= 0 {
		return s.scenario.Input.Inventory.Broker[i].Value
	}
	return ""
}
