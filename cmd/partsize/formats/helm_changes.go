package formats

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file finds what each file of Helm values changes. A directory often has the values of several environments, and
// merging those would hide all but the last.

// storageKey is a setting of a topic, the brokers or the disk of a pool, or else a default of the brokers.
type storageKey struct{ topic, pool, key string }

func (k storageKey) String() string {
	switch {
	case k.topic != "":
		return fmt.Sprintf("%s of topic %s", k.key, safe(k.topic))
	case k.pool != "":
		return fmt.Sprintf("the setting %s of the pool %s", k.key, safe(k.pool))
	}
	return "the default " + k.key
}

// storage is what some values declare.
type storage struct {
	values     map[storageKey]string
	topics     map[string]bool
	hasBrokers bool
}

// storageOf returns the storage settings that were read. It leaves out the chart's default volume.
func storageOf(f *file) storage {
	s := storage{map[storageKey]string{}, map[string]bool{}, f.brokers != nil}
	broker := f.brokerSettings()
	for _, setting := range broker {
		if key := topicKeyOf(setting.Key); key != "" && f.affectsStorage(setting.Key) {
			s.values[storageKey{key: key}] = effectiveValue(broker, key)
		}
	}
	for _, t := range f.topics {
		s.topics[t.Name] = true
		for key, count := range map[string]*int64{"partitions": t.Partitions, "replication.factor": t.Replication} {
			if count != nil {
				s.values[storageKey{topic: t.Name, key: key}] = strconv.FormatInt(*count, 10)
			}
		}
		for _, setting := range t.Settings {
			if f.affectsStorage(setting.Key) {
				s.values[storageKey{topic: t.Name, key: setting.Key}] = setting.Value
			}
		}
	}
	for _, p := range f.doc.Pools {
		if p.Brokers > 0 {
			s.values[storageKey{pool: p.Name, key: "brokers"}] = strconv.FormatInt(p.Brokers, 10)
		}
		if len(p.Volumes) > 0 && p.Volumes[0].Bytes != defaultVolume {
			s.values[storageKey{pool: p.Name, key: "disk"}] = strconv.FormatInt(int64(p.Volumes[0].Bytes)*int64(len(p.Volumes)), 10)
		}
	}
	return s
}

// value returns the value that applies, or "" if it is not known.
func (s storage) value(k storageKey) string {
	if value, ok := s.values[k]; ok || k.topic != "" || k.pool != "" {
		return value
	}
	return effectiveValue(nil, k.key)
}

// effectiveValue returns the value of a topic's key under some broker settings, in Kafka's notation, or "" if one is invalid.
func effectiveValue(settings []kafkaconf.Setting, key string) string {
	in := core.Defaults()
	for _, s := range settings {
		if topicKeyOf(s.Key) == key && in.Set(s.Key, s.Value) != nil {
			return ""
		}
	}
	value, _ := in.KafkaValue(key)
	return value
}

// addAlternatives records the values that each setting has from layer to layer. stages have the reading of the merged values
// up to each layer.
func (r *release) addAlternatives(stages []*file) {
	history := map[string][]inventory.Setting{}
	var old storage
	for i, l := range r.layers {
		now := storageOf(stages[i])
		isIntended := len(r.basesOf(i)) == i
		for _, k := range keysOfBoth(old, now) {
			values := history[k.String()]
			if values != nil && values[len(values)-1].Value == now.value(k) {
				continue
			}
			if values != nil && isIntended {
				values[len(values)-1].Origin = kafkaconf.OriginInherited
			}
			history[k.String()] = append(values, inventory.Setting{Value: now.value(k), Place: l.file.origin(0)})
		}
		old = now
	}
	maps.Insert(history, maps.All(r.last().file.doc.Alternatives))
	r.last().file.doc.Alternatives = history
}

// basesOf returns the earlier layers that a layer is meant to override.
func (r *release) basesOf(i int) []layer {
	return slices.DeleteFunc(slices.Clone(r.layers[:i]), func(earlier layer) bool { return !earlier.file.isBaseOf(r.layers[i].file) })
}

// compareEnvironments reads each layer that may be an environment of its own with only its bases. It warns where that differs
// from the merged values of all layers.
func (r *release) compareEnvironments(merged storage) {
	for i, l := range r.layers {
		own := append(r.basesOf(i), l)
		isBase := slices.ContainsFunc(r.layers[i+1:], func(later layer) bool { return l.file.isBaseOf(later.file) })
		if isBase || len(own) == len(r.layers) {
			continue
		}
		r.warnOfChanges(l, own, merged, "if they are for other environments, leave them out")
	}
}

// compareOrders reads the values again if a values.yaml follows a shared file. It may be the chart's own, which Helm reads first.
func (r *release) compareOrders(merged storage) {
	for i, l := range r.layers {
		first := slices.IndexFunc(r.layers[:i], func(earlier layer) bool { return l.file.hasDefaultsOf(earlier.file) })
		if first >= 0 {
			other := slices.Concat(r.layers[:first], []layer{l}, r.layers[first:i], r.layers[i+1:])
			r.warnOfChanges(r.layers[first], other, merged, fmt.Sprintf("if Helm starts from %s, list that file first", safe(l.file.Name)))
		}
	}
}

// warnOfChanges warns in a layer's file where another reading of the layers differs from the merged values.
func (r *release) warnOfChanges(l layer, reading []layer, merged storage, advice string) {
	var values *yaml.Node
	for _, part := range reading {
		values = mergeValues(values, part.root, map[*yaml.Node]bool{})
	}
	other := storageOf(l.file.readAlone(values, r.chart()))
	for _, k := range keysOfBoth(other, merged) {
		l.file.warnOfChange(k, other, merged, advice)
	}
}

func keysOfBoth(a, b storage) []storageKey {
	all := slices.AppendSeq(slices.Collect(maps.Keys(a.values)), maps.Keys(b.values))
	slices.SortFunc(all, func(x, y storageKey) int {
		return cmp.Or(cmp.Compare(x.topic, y.topic), cmp.Compare(x.pool, y.pool), cmp.Compare(x.key, y.key))
	})
	return slices.Compact(all)
}

// warnOfChange warns if other files change a value that applies in the environment of this one.
func (f *file) warnOfChange(k storageKey, old, now storage, advice string) {
	used, unused := now.value(k), old.value(k)
	effect := kafkaconf.Harmless
	switch {
	case k.pool != "":
		was, err := strconv.ParseInt(unused, 10, 64)
		if is, _ := strconv.ParseInt(used, 10, 64); err == nil && is > was {
			effect = kafkaconf.Conflict
		}
	case old.topics[k.topic] && !now.topics[k.topic]:
		f.warn(kafkaconf.Incomplete, 0, "other files of values remove some of its topics; %s, and otherwise %s", advice, renderChart)
	case old.topics[k.topic], k.topic == "" && old.hasBrokers:
		effect = kafkaconf.EffectOfOverride(k.key, used, unused)
	}
	if effect != kafkaconf.Harmless {
		f.notice(kafkaconf.Notice{
			Key: k.key, Subject: k.topic, Effect: effect, Kind: kafkaconf.Override,
			Text: fmt.Sprintf("other files of values change %s; %s", k, advice),
		})
	}
}
