package pullrequest

import (
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file starts a change from the values of the running cluster. The old files may have others, because somebody has changed the
// cluster by hand, or because a scan predates a merge. In both cases, the next apply sets what the new files say.

// Drift has the values of the old files that the running cluster does not show.
type Drift struct {
	Topics  map[string][]Declared // by name
	Brokers []Declared            // under the brokers' keys
}

// Declared is a value of the old files.
type Declared struct {
	conf.Edit
	IsIgnored bool // the tool never applies it to the running cluster
}

// isConfig reports whether a key is one of Kafka's configs that can change the size of an existing topic.
func isConfig(key string) bool {
	row, _, _ := core.SettingOf(key)
	return scenario.AffectsSize(key) && !row.Own
}

// takeRunningValues replaces the values of the side's own files by those of the running cluster, and returns the replaced ones.
// common has all files but the side's own.
func (s *side) takeRunningValues(common *scenario.Scenario) Drift {
	d := Drift{Topics: map[string][]Declared{}, Brokers: s.takeRunningDefaults(common.Input.Inventory.Broker)}
	running := topicsByName(common.Input.Inventory)
	for name, t := range topicsByName(s.scenario.Input.Inventory) {
		live := running[name]
		if live == nil || !live.Live || s.declared.Topics[name] == nil {
			continue
		}
		if replaced := append(s.takeRunningCounts(t, live), s.takeRunningConfigs(t, live, common.Today().Topic(name).Complete)...); replaced != nil {
			d.Topics[name] = replaced
		}
	}
	return d
}

// takeRunningDefaults is [side.takeRunningValues] for the brokers. A listing may omit any of their settings, so it must show another value.
func (s *side) takeRunningDefaults(common []inventory.Setting) (replaced []Declared) {
	inv := s.scenario.Input.Inventory
	var taken []inventory.Setting
	for _, v := range inv.Broker {
		shown := without(common, func(other inventory.Setting) bool {
			return !s.running[other.File] || subjectOf("", other.Key) != subjectOf("", v.Key)
		})
		same := slices.IndexFunc(shown, func(other inventory.Setting) bool { return other.Key == v.Key })
		if !s.own[v.File] || !isConfig(v.Key) || len(shown) == 0 || same >= 0 && shown[same].Value == v.Value {
			taken = append(taken, v)
			continue
		}
		replaced = append(replaced, Declared{Key: v.Key, Value: v.Value})
		if same >= 0 { // otherwise the brokers have it in another unit
			taken = append(taken, shown[same])
		}
	}
	inv.Broker = taken
	return replaced
}

// takeRunningCounts is [side.takeRunningValues] for the partitions and replicas of a topic.
func (s *side) takeRunningCounts(t, live *inventory.Topic) (replaced []Declared) {
	differs := func(declared, shown *inventory.Count) bool {
		return difference(declared, shown) != 0 && s.own[declared.File] && s.running[shown.File]
	}
	if differs(t.Partitions, live.Partitions) {
		replaced = append(replaced, Declared{Key: conf.Partitions.String(), Value: countText(t.Partitions)})
		t.Partitions, s.declared.Topics[t.Name].Partitions = live.Partitions, live.Partitions.N
	}
	if differs(t.Replication, live.Replication) && len(live.Reassigning) == 0 { // a partition has more replicas while it moves
		replaced = append(replaced, Declared{Key: conf.ReplicationFactor.String(), Value: countText(t.Replication)})
		t.Replication = live.Replication
	}
	return replaced
}

// takeRunningConfigs is [side.takeRunningValues] for the configs of a topic. isComplete reports that live has all its overrides.
func (s *side) takeRunningConfigs(t, live *inventory.Topic, isComplete bool) (replaced []Declared) {
	var taken []inventory.Setting
	for _, v := range t.Settings {
		shown, isShown := live.Setting(v.Key)
		differs := isShown && s.running[shown.File] && shown.Value != v.Value || !isShown && isComplete
		if !differs || !s.own[v.File] || !isConfig(v.Key) || v.Origin == kafkaconf.OriginInherited {
			taken = append(taken, v)
			continue
		}
		replaced = append(replaced, Declared{Key: v.Key, Value: v.Value})
		if isShown {
			taken = append(taken, shown)
		} else if !s.scenario.Input.Inventory.HasBroker { // the topic inherits a value that no file shows
			t.Unknown = slices.Concat(t.Unknown, without(live.Unknown, func(u inventory.Unknown) bool { return u.Key != v.Key }))
		}
	}
	t.Settings = taken
	return replaced
}

// keepRunningDefaults gives the new side the brokers' settings of the old one, if the tool ignores them and the change leaves them alone.
// declared are those of the old side before [side.takeRunningValues].
func (s *side) keepRunningDefaults(before *side, declared []inventory.Setting, resources []inventory.Resource) {
	inv := s.scenario.Input.Inventory
	ignoresThem := func(r inventory.Resource) bool { return r.Topic == "" && slices.Contains(r.Ignored, "config") }
	if sameSettings(declared, inv.Broker) && slices.ContainsFunc(resources, ignoresThem) {
		inv.Broker = before.scenario.Input.Inventory.Broker
	}
}

// keepRunningValues gives a topic on the new side each running value that the change leaves alone, and that its tool does not replace.
// Only Terraform acts on a count below the running one. It notes in drift which values the tool ignores.
func (c *topicChange) keepRunningValues(name string, drift []Declared) {
	i, exists := c.position[name]
	if !exists || c.after.declared.Topics[name] == nil {
		return
	}
	old, now, r := c.oldTopics[name], &c.after.scenario.Input.Inventory.Topics[i], c.now[name]
	for k, v := range drift {
		written, _ := now.Setting(v.Key)
		var added int64
		switch conf.IDOf(v.Key) {
		case conf.Partitions:
			written.Value, added = countText(now.Partitions), difference(old.Partitions, now.Partitions)
		case conf.ReplicationFactor:
			written.Value, added = countText(now.Replication), difference(old.Replication, now.Replication)
		}
		drift[k].IsIgnored = r != nil && (r.Unmanaged || slices.Contains(r.Ignored, v.Key) || isConfig(v.Key) && slices.Contains(r.Ignored, "config"))
		staysHigher := added < 0 && (r == nil || r.Tool != inventory.ToolTerraform)
		if written.Value == v.Value && (drift[k].IsIgnored || staysHigher) {
			c.ignore(old, now, []string{v.Key})
		}
	}
}

// countText returns "" for nil.
func countText(c *inventory.Count) string {
	if c == nil {
		return ""
	}
	return strconv.FormatInt(c.N, 10)
}

// without returns the drift without the values that some settings replace on both sides.
func (d Drift) without(settings conf.Edits) Drift {
	open := func(topic string, values []Declared) []Declared {
		return without(values, func(v Declared) bool { return subjectOf(topic, v.Key).overridingKey(settings) != "" })
	}
	rest := Drift{Topics: map[string][]Declared{}, Brokers: open("", d.Brokers)}
	for name, values := range d.Topics {
		rest.Topics[name] = open(name, values)
	}
	return rest
}
