package formats

import (
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// Helm merges only maps. A later string, list or null replaces the whole value of its key.
//
// Source: helm/helm, pkg/cli/values, Options.MergeValues.

// layer is the values of a chart in one file.
type layer struct {
	*file
	values *yaml.Node
}

// laterLayers returns the values at a path in the documents that Helm merges after root.
func (x *helmIndex) laterLayers(root *yaml.Node, path []string) (all []layer) {
	i := slices.Index(x.values, root)
	for k, other := range x.files {
		if n := child(x.values[k], path...); i >= 0 && k > i && n != nil {
			all = append(all, layer{other, n})
		}
	}
	return all
}

// hasDefaultsOf reports whether a file is the values.yaml beside other values. Helm starts from it, wherever it is listed.
func (f *file) hasDefaultsOf(other *file) bool {
	isDefault := func(f *file) bool { return baseName(f.Name) == "values.yaml" || baseName(f.Name) == "values.yml" }
	return isDefault(f) && !isDefault(other) && f.dir() == other.dir()
}

// replacedBy returns the last file that replaces the value of a key, and its own value. level is the chart's values or
// those of a node group. The layer's file is nil if the value stays.
func (c *chart) replacedBy(level *yaml.Node, key string) layer {
	old := child(level, key)
	for _, later := range slices.Backward(c.later) {
		values := later.values
		for _, name := range nodeGroups {
			if level == child(c.values, name) {
				values = child(later.values, name)
			}
		}
		for name, value := range pairs(values) {
			if name.Value == key && !(isMap(old) && isMap(value)) && c.isContinuedBy(later, key, value) {
				return layer{later.file, value}
			}
		}
		// Before version 32, a config replaces the server.properties to which extraConfig is added.
		for _, config := range []*yaml.Node{child(values, "config"), child(later.values, "config")} {
			if strings.HasPrefix(key, "extraConfig") && hasBrokerKey(text(config)) && c.isContinuedBy(later, "config", config) {
				return layer{later.file, config}
			}
		}
	}
	return layer{}
}

// isContinuedBy reports whether later values that have a key are for the same chart. Other charts have the same keys.
func (c *chart) isContinuedBy(later layer, key string, value *yaml.Node) bool {
	if slices.Contains(c.layers, later.values) {
		return true
	}
	isKafkas := slices.ContainsFunc(settingNames(value), kafkaconf.IsBrokerSetting) ||
		slices.ContainsFunc(later.variablesOf(value), func(v variable) bool { return strings.HasPrefix(v.name, "KAFKA_CFG_") })
	isBeside := later.dir() == c.dir() && (strings.HasPrefix(key, "extra") || !hasEntries(value))
	return (isKafkas || isBeside) && !isClient(later.values)
}

// warnOfReplaced warns in a later file of each storage setting that it replaces. now are the settings that it has instead.
func (c *chart) warnOfReplaced(by layer, key string, old, now []kafkaconf.Setting) {
	by.supportsOthers()
	changed := old
	if !c.hasDefaultsOf(by.file) { // the files may be alternatives, so a setting that only the later one has counts too
		changed = lastOfEach(slices.Concat(now, old))
	}
	for _, s := range changed {
		topicKey := topicKeyOf(s.Key)
		effect := kafkaconf.EffectOfOverride(topicKey, effectiveValue(now, topicKey), effectiveValue(old, topicKey))
		if effect != kafkaconf.Harmless {
			by.notice(kafkaconf.Notice{
				Line: int64(by.values.Line), Key: s.Key, Effect: effect, Kind: kafkaconf.Override,
				Text: fmt.Sprintf("Helm replaces the whole %s of %s, which changes %s", key, safe(c.Name), s.Key),
			})
		}
	}
}

// effectiveValue returns the value of a topic's key under some broker settings, in Kafka's notation, or "" if one is invalid.
func effectiveValue(settings []kafkaconf.Setting, key string) string {
	in := calc.Defaults()
	for _, s := range settings {
		if topicKeyOf(s.Key) == key && in.Set(s.Key, s.Value) != nil {
			return ""
		}
	}
	value, _ := in.KafkaValue(key)
	return value
}

// plainSettings returns the broker settings in a config or in a list of variables, without applying them or warning of them.
func (c *chart) plainSettings(key string, n *yaml.Node) (all []kafkaconf.Setting) {
	scratch := &file{set: newFileSet(c.set.options)}
	if !slices.Contains(variableKeys, key) {
		return scratch.settings("", key, n, kafkaSpelling)
	}
	for _, v := range scratch.variablesOf(n) {
		if name, _ := (imageRule{bitnami: true}).settingOf(v.name); name != "" {
			all = append(all, kafkaconf.Setting{Key: name, Value: v.value, Line: v.line})
		}
	}
	return all
}

// isReplaced reports whether a later file replaces the config or the variables under a key, and warns if so.
func (c *chart) isReplaced(level *yaml.Node, key string) bool {
	old := child(level, key)
	if old == nil {
		return false
	}
	by := c.replacedBy(level, key)
	if by.file == nil && isMap(old) {
		return false
	}
	was := c.plainSettings(key, old)
	name := fmt.Sprintf("%s of %s", key, safe(baseName(c.Name)))
	isFirst := !c.compared[old] && c.storageText(was) != "" // the node groups share the top level
	c.compared[old] = true
	if isFirst { // also if it stays, so that a comparison can tell a new replacement from a hidden change
		c.addAlternative(name, c.storageText(was), c.origin(old.Line))
	}
	if by.file == nil {
		return false
	}
	now := c.plainSettings(key, by.values)
	if isFirst {
		c.addAlternative(name, c.storageText(now), by.origin(by.values.Line))
	}
	c.use(old)
	c.replaced = true
	c.warnOfReplaced(by, key, was, now)
	return true
}
