package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
)

// This file says what the input leaves open about the size of a topic's partitions.

// IsStatedEven reports whether the input says that all partitions of a topic receive the same throughput. Without a skew, that is only
// assumed.
func IsStatedEven(t *Topic) bool { return t.hasSkew && t.Skew.Kind == Even }

// LacksOwnRetention reports whether the files show a topic without its configs, and nobody has typed its retention time.
func LacksOwnRetention(d *Description, t *Topic) bool { return !t.declared && d.lacksRetention(t) }

// MayLackPartitions reports whether a listing of sizes omits some partitions of a topic, or is too incomplete to show their number.
func MayLackPartitions(d *Description, t *Topic) bool {
	omitsBrokers := len(d.realCluster.brokers) < 2 || t.lacksReplicas()
	return len(t.unmeasured) > 0 || t.isListed() && !t.declared && omitsBrokers
}

// MayHideRemote reports whether a topic may have remote segments although its simulated config has none. Listings show only local bytes.
func MayHideRemote(d *Description, t *Topic) bool {
	if t.observed != nil && t.observed.Unmodeled != "" {
		return true
	}
	in := d.TopicInput(t)
	if !t.isListed() || in.IsSet(conf.RemoteStorageEnable) {
		return false
	}
	isEnabled, _ := in.KafkaValue("remote.log.storage.system.enable")
	if isEnabled != "true" && !slices.ContainsFunc(d.Topics, func(other Topic) bool { return other.Name == core.MetadataTopicName }) {
		return false
	}
	if d.shown == nil {
		return true
	}
	_, hasAllConfigs := d.shown(t.Name)
	return !hasAllConfigs
}
