package scenario

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/inventory"
)

// Exportable is [Topic.Configured] without what is only assumed:
//   - The configs with which Kafka creates its own topics. The running topic may have others.
//   - Counts that only sizes suggest. Those may be of some brokers only, and a resource with too few partitions or replicas can
//     make its tool replace the topic.
func (t *Topic) Exportable() core.Input {
	in := t.Configured()
	for _, key := range t.assumedConfigs() {
		in.Reset(key)
	}
	if t.isDescribed() || !t.hasSizes() {
		return in
	}
	read := cmp.Or(t.Read, &inventory.Topic{})
	if read.Partitions == nil && !t.typed.Has("partitions") {
		in.Reset("partitions")
	}
	if read.Replication == nil && read.Replicas == nil && !t.typed.Has("replication.factor") {
		in.Reset("replication.factor")
	}
	return in
}

// AsResource is [Topic.Exportable] for a tool that removes the configs that a resource lacks. The broker defaults would delete
// the records of Kafka's own topics, so those get their cleanup policy, and no time limit.
func (t *Topic) AsResource() core.Input {
	in := t.Exportable()
	if !cluster.IsCreatedByKafka(t.Name) || t.Name == core.MetadataTopicName { // its change is always a command
		return in
	}
	configured := t.Configured()
	for key, value := range map[string]string{"cleanup.policy": configured.Text(conf.CleanupPolicy), "retention.ms": "-1"} {
		if _, createdWith := configured.Given(key); createdWith && slices.Contains(t.assumedConfigs(), key) {
			_ = in.Set(key, value) // a valid value
		}
	}
	return in
}

// assumedConfigs returns the topic configs that nobody has specified for an internal or measured topic.
func (t *Topic) assumedConfigs() (keys []string) {
	if t.Read != nil || t.isDescribed() || !t.hasSizes() && !cluster.IsCreatedByKafka(t.Name) {
		return nil
	}
	for _, row := range core.Settings() {
		if !row.Own && !row.Broker && !t.typed.Has(row.Key) {
			keys = append(keys, row.Key)
		}
	}
	return keys
}

func (t *Topic) isDescribed() bool {
	return t.merged.Description.Topics[t.merged.Selected].Place.Path != ""
}

func (t *Topic) hasSizes() bool {
	return slices.ContainsFunc(t.merged.Inventory.Sizes, func(s inventory.Size) bool { return s.Topic == t.Name })
}
