package inventory

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// Parts is a set of the kinds of content in an inventory.
type Parts uint

// The parts of an inventory.
const (
	BrokerSettings Parts = 1 << iota // those that [Inventory.Apply] sets, and the Kafka version
	Topics
	BrokerCounts // [Pool.Brokers]
	Volumes      // [Pool.Volumes]
	Sizes        // [Inventory.Sizes] and [Inventory.LogDirs]
	Loads
	Rates
	TrafficSeries
	RackCounts
	ServiceOptions
	Segments // see [File.Segments]
)

// Use describes what a caller used of an inventory.
type Use struct {
	Parts Parts
	// BrokerKeys are the broker keys that the caller used in addition to those that [Inventory.Apply] sets, such as
	// log.dirs. A key that ends in a dot is a prefix.
	BrokerKeys []string
	// Topic is the topic that the user selected. It is nil if the caller uses all topics.
	Topic *Topic
	// Overrides are the user's settings that take precedence over the files, as "key" or "topic:key" with Kafka's keys.
	// They resolve the problems of those keys.
	Overrides conf.Edits
}

// Review returns the warnings that the caller must show and the problems that prevent an answer. The warnings name
// everything in the files that affects storage and that the caller did not use.
func (inv *Inventory) Review(use Use) (warnings []Notice, problems []Problem) {
	type valueAt struct {
		Place
		key string
	}
	reported, resolved := map[valueAt]bool{}, map[valueAt]bool{}
	supplied := map[valueAt]bool{} // their warnings would ask for them again
	for _, p := range inv.Problems {
		if use.Topic != nil && p.Topic != "" && p.Topic != use.Topic.Name {
			continue
		}
		if slices.ContainsFunc(use.Overrides, p.resolvedBy) {
			resolved[valueAt{p.Place, p.Key}] = true
			supplied[valueAt{p.Place, p.Key}] = p.Unresolved
			continue
		}
		// The instances of a Terraform resource share their lines.
		if !p.Unresolved || !reported[valueAt{p.Place, p.Key}] {
			problems = append(problems, p)
			reported[valueAt{p.Place, p.Key}] = true
		}
	}
	for _, w := range inv.Warnings {
		if resolved[valueAt{w.Place, w.Key}] {
			w.Effect = kafkaconf.Harmless
		}
		if at := (valueAt{w.Place, w.Key}); !reported[at] && !supplied[at] && !use.replacesColumn(w) && w.Kind != kafkaconf.EarlierUsage {
			warnings = append(warnings, w)
		}
	}
	return slices.Concat(warnings, inv.shadowed(use), inv.tieringDisabled(use), inv.unused(use)), problems
}

// replacesColumn reports whether the user has set everything that an unread column seems to have.
func (use Use) replacesColumn(n Notice) bool {
	return n.Kind == kafkaconf.UnusedSetting && !slices.ContainsFunc(strings.Split(n.Key, ","), func(key string) bool {
		return !slices.ContainsFunc(use.Overrides, func(p conf.Edit) bool { return strings.HasSuffix(":"+key, ":"+p.Target()) })
	})
}

// tieringDisabled warns of a tiered topic on a broker whose configuration does not enable tiered storage.
func (inv *Inventory) tieringDisabled(use Use) []Notice {
	const key = "remote.log.storage.system.enable"
	_, set := slices.BinarySearchFunc(inv.Broker, key, compareKey)
	if !inv.CompleteBroker || set || use.Overrides.Has(key) {
		return nil
	}
	at, tiered := Place{}, slices.ContainsFunc(use.Overrides, func(p conf.Edit) bool {
		return p.Sets(conf.RemoteStorageEnable) && strings.EqualFold(p.Value, "true")
	})
	for _, t := range inv.topicsOf(use) {
		if s, _ := t.Setting("remote.storage.enable"); !tiered && s.Value == "true" {
			at, tiered = s.Place, true
		}
	}
	if !tiered {
		return nil
	}
	return []Notice{{Place: at, Effect: kafkaconf.Harmless, Text: "the broker configuration does not set remote.log.storage.system.enable=true, so Kafka rejects tiered topics; " +
		"this result assumes that you enable it"}}
}

func (inv *Inventory) topicsOf(use Use) []Topic {
	if use.Topic != nil {
		return []Topic{*use.Topic}
	}
	return inv.Topics
}

// shadowed warns of overrides of broker settings that have no effect, because a topic lists a value that may be inherited.
func (inv *Inventory) shadowed(use Use) (all []Notice) {
	topics := inv.topicsOf(use)
	for _, override := range use.Overrides {
		row, synonym, _ := core.SettingOf(override.Target())
		if synonym == nil || use.Overrides.Has(row.Key) {
			continue
		}
		lacksIt := func(t Topic) bool {
			_, isListed := t.Setting(row.Key)
			return !isListed && slices.ContainsFunc(t.Settings, func(s Setting) bool { return s.Origin == kafkaconf.OriginUnclear })
		}
		if slices.ContainsFunc(topics, lacksIt) { // every topic would list a value of the brokers
			continue
		}
		for i := range topics {
			if s, ok := topics[i].Setting(row.Key); ok && s.Origin == kafkaconf.OriginUnclear {
				all = append(all, Notice{Place: s.Place, Effect: kafkaconf.Harmless, Text: fmt.Sprintf(
					"topic %s lists %s=%s, which overrides your %s; the listed value may be the broker's, so set %s to change it",
					textfmt.Clip(topics[i].Name, 80), s.Key, s.Value, override.Target(), s.Key)})
				break
			}
		}
	}
	return all
}

// resolvedBy reports whether an override replaces the problem's value. An unresolved broker value is also replaced by the
// topic-level key; a value that Kafka rejects is not, because the broker would not start.
func (p Problem) resolvedBy(override conf.Edit) bool {
	key := override.Key
	if override.Topic != "" && override.Topic != p.Topic {
		return false
	}
	if key == p.Key {
		return true
	}
	row, _, ok := core.SettingOf(p.Key)
	return p.Unresolved && ok && row.Key == key
}

// internalReplication has the replication factors of Kafka's own topics. Nearly every broker's file sets them, and nobody expects
// them to change the size of another topic.
var internalReplication = []string{
	"offsets.topic.replication.factor", "transaction.state.log.replication.factor", "share.coordinator.state.topic.replication.factor",
}

// unused returns one warning per file that lists what the caller did not use.
func (inv *Inventory) unused(use Use) []Notice {
	items := map[string][]string{}
	type entry struct{ file, item string }
	seen := map[entry]bool{}
	add := func(part Parts, file, item string) {
		if use.Parts&part == 0 && !seen[entry{file, item}] {
			seen[entry{file, item}] = true
			items[file] = append(items[file], item)
		}
	}
	for _, s := range inv.Broker {
		switch {
		case isIdentityKey(s.Key) || slices.Contains(internalReplication, s.Key) || use.usesBrokerKey(s.Key):
		case use.Overrides.Has(s.Key): // the user has replaced it
		case applicable(s.Key):
			add(BrokerSettings, s.File, s.Key)
		case s.Level == Static && s.Key != cordonedDirs && inv.isOutputOfTool(s.File): // --all lists every setting that a broker has
		default:
			add(0, s.File, s.Key)
		}
	}
	if v := inv.Version; v != nil {
		add(BrokerSettings, v.File, v.Key)
	}
	for _, t := range inv.Topics {
		add(Topics, t.File, "topics and their settings")
	}
	for _, p := range inv.Pools {
		if p.Brokers > 0 {
			add(BrokerCounts, p.File, "the number of brokers")
		}
		for _, v := range p.Volumes {
			add(Volumes, v.File, fmt.Sprintf("the volume size %s", v))
		}
	}
	if inv.Racks != nil {
		add(RackCounts, inv.Racks.File, "the number of racks")
	}
	for _, s := range inv.ServiceOptions {
		add(ServiceOptions, s.File, inv.Service+" "+s.Key+"="+s.Value)
	}
	for _, s := range inv.Sizes {
		add(Sizes, s.File, "partition sizes")
	}
	for _, d := range inv.LogDirs {
		add(Sizes, d.File, "log directories")
	}
	for _, l := range inv.Loads {
		add(Loads, l.File, "disk usage per broker")
	}
	for _, r := range inv.Rates {
		add(Rates, r.File, "measured throughput")
	}
	for _, s := range inv.Series {
		add(TrafficSeries, s.File, "the traffic series")
	}
	// The other parts are measurements or settings that the caller has no use for. These two could change its result.
	decisive := map[string]bool{}
	for _, s := range inv.Series {
		decisive[s.File] = use.Parts&TrafficSeries == 0
	}
	if i, found := slices.BinarySearchFunc(inv.Broker, cordonedDirs, compareKey); found && seen[entry{inv.Broker[i].File, cordonedDirs}] {
		decisive[inv.Broker[i].File] = true
	}
	var all []Notice
	for _, f := range inv.Files {
		if f.Segments {
			add(Segments, f.Name, "individual segments")
		}
		if list := items[f.Name]; list != nil && f.Format != snapshot.Format { // no question uses all of a snapshot
			n := Notice{Text: fmt.Sprintf("not used in this result: %s", textfmt.And(list)), File: f.Name, Kind: kafkaconf.Unused}
			if !decisive[f.Name] {
				n.Effect = kafkaconf.Harmless
			}
			all = append(all, n)
			delete(items, f.Name)
		}
	}
	return all
}

// isOutputOfTool reports whether kafka-configs.sh or kafka-topics.sh has printed a file.
func (inv *Inventory) isOutputOfTool(name string) bool {
	return slices.ContainsFunc(inv.Files, func(f File) bool {
		return f.Name == name && (f.Format == kafkaconf.FormatDescribe || f.Format == kafkaconf.FormatTopics)
	})
}

func (use Use) usesBrokerKey(key string) bool {
	return slices.ContainsFunc(use.BrokerKeys, func(used string) bool {
		return used == key || strings.HasSuffix(used, ".") && strings.HasPrefix(key, used)
	})
}
