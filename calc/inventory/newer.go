package inventory

import (
	"cmp"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/parse/newer"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// This file lets a later output of one of Kafka's tools replace an earlier one, for the brokers and topics that both show.

// dropOlderSizes keeps the last listing of each log directory. A listing may omit topics, so it replaces only the replicas
// of those that it shows on some broker. An output is a JSON document, of which a file can have several.
func (m *merger) dropOlderSizes() {
	inv := &m.inv
	type dirID struct {
		broker int32
		path   string
	}
	type topicIn struct {
		Place
		topic string
	}
	order := map[string]int{}
	for i, f := range slices.Backward(inv.Files) { // the outputs of a paste may share its name
		order[f.Name] = i
	}
	compare := func(a, b Place) int {
		return cmp.Or(cmp.Compare(order[a.File], order[b.File]), cmp.Compare(a.Line, b.Line))
	}
	listings, shows := map[dirID][]Place{}, map[topicIn]bool{}
	for _, d := range inv.LogDirs {
		id := dirID{d.Broker, d.Path}
		listings[id] = append(listings[id], d.Place)
	}
	for _, s := range inv.Sizes {
		shows[topicIn{s.Place, s.Topic}] = true
	}
	replacedBy, kept := map[Place]Place{}, map[Place]bool{}
	earlier := map[Place]map[string]units.Bytes{} // by BROKER:PATH
	for _, s := range inv.Sizes {
		if s.Broker != nil && len(listings[dirID{*s.Broker, s.Dir}]) > 1 {
			if earlier[s.Place] == nil {
				earlier[s.Place] = map[string]units.Bytes{}
			}
			dir := newer.Dir(*s.Broker, s.Dir)
			earlier[s.Place][dir] = intmath.Add(earlier[s.Place][dir], s.Bytes)
		}
	}
	inv.Sizes = slices.DeleteFunc(inv.Sizes, func(s Size) bool {
		if s.Broker == nil {
			return false
		}
		for _, later := range slices.Backward(listings[dirID{*s.Broker, s.Dir}]) {
			if compare(later, s.Place) > 0 && shows[topicIn{later, s.Topic}] {
				replacedBy[s.Place] = later
				return true
			}
		}
		kept[s.Place] = true
		return false
	})
	for _, older := range stable.Sorted(slices.Collect(maps.Keys(replacedBy)), compare) {
		m.noteReplaced(older, replacedBy[older], "kafka-log-dirs.sh", kept[older])
		if !kept[older] {
			inv.Warnings = slices.DeleteFunc(inv.Warnings, func(n Notice) bool { return n.Place == older })
		}
		for _, dir := range slices.Sorted(maps.Keys(earlier[older])) {
			inv.Warnings = append(inv.Warnings, Notice{
				Text: newer.Showed(dir, earlier[older][dir]), Place: older, Effect: kafkaconf.Harmless,
				Kind: kafkaconf.EarlierUsage, Subject: dir, AtMost: earlier[older][dir],
			})
		}
	}
}

// findOlderTopics notes the descriptions of topics that a later document replaces. It precedes the merge.
func (m *merger) findOlderTopics(sources []Source, documents []*Document) {
	type description struct {
		*kafkaconf.Topic
		document int
	}
	later := map[string][]description{} // by topic
	for i, d := range slices.Backward(documents) {
		if d.Err != nil || d.Config == nil || d.Format != kafkaconf.FormatTopics && d.Format != kafkaconf.FormatDescribe {
			continue
		}
		topics, replaced, by := d.Config.Read.Topics, 0, 0
		for k := range topics {
			old := &topics[k]
			at := slices.IndexFunc(later[old.Name], func(next description) bool {
				// The output of both tools has the format of the first.
				isSameCommand := documents[next.document].Format == d.Format || next.Partitions != nil && showsInherited(next.Topic)
				return old.Name != "" && isSameCommand && describesAsMuch(next.Topic, old)
			})
			if at < 0 {
				for _, next := range later[old.Name] {
					if documents[next.document].Format == kafkaconf.FormatDescribe || next.Partitions != nil { // that line has the overrides
						m.compareOverrides(old, next.Topic, sources[i].Name, sources[next.document].Name)
					}
				}
				later[old.Name] = append(later[old.Name], description{old, i})
				continue
			}
			m.outdated[old] = true
			replaced, by = replaced+1, later[old.Name][at].document
		}
		if replaced > 0 {
			command := "kafka-configs.sh"
			if d.Format == kafkaconf.FormatTopics {
				command = "kafka-topics.sh"
			}
			m.noteReplaced(Place{sources[i].Name, topics[0].Line}, Place{File: sources[by].Name}, command, replaced < len(topics))
		}
	}
}

// compareOverrides notes the settings of a topic that a later output lacks, or shows as inherited.
func (m *merger) compareOverrides(old, next *kafkaconf.Topic, oldFile, file string) {
	if old.Name == "" {
		return
	}
	for _, s := range settingsOf(old.Config, oldFile, nil) {
		n := Notice{
			Place: Place{file, next.Line}, Key: s.Key, Subject: old.Name, Kind: kafkaconf.Override, Other: s.Place,
			Effect: kafkaconf.EffectOfOverride(s.Key, s.Value, ""),
		}
		now, both := next.Config[s.Key]
		isReset := s.Origin == kafkaconf.OriginSet && now.Origin() == kafkaconf.OriginInherited && now.String() != s.Value
		if (!both && !next.Filtered() || isReset) && n.Effect != kafkaconf.Harmless {
			m.notOverridden = append(m.notOverridden, notOverridden{s, n})
		}
	}
}

// notOverridden is a topic's setting that a later list of its overrides lacks, and the notice of that.
type notOverridden struct {
	Setting
	notice Notice
}

// compareNotOverridden warns of the settings that may have been removed. kafka-topics.sh also shows inherited values,
// so one of those is in doubt only if the brokers' own value keeps more data.
func (m *merger) compareNotOverridden() {
	for _, s := range m.notOverridden {
		inherited := valueAmong(m.inv.Broker, s.Key)
		keepsMore := keyset.Keeping.Has(s.Key) && inherited.isSet && effect.CompareKept(s.Key, inherited.value, s.Value) > 0
		if s.Origin == kafkaconf.OriginSet || s.Origin == kafkaconf.OriginUnclear && keepsMore {
			m.disagree(s.notice, "topic %s: %s=%s from %s is used, although this output lacks it; keep only the current output",
				textfmt.Clip(s.notice.Subject, 80), s.Key, textfmt.Clip(s.Value, 60), s.FileName())
		}
	}
}

// describesAsMuch reports whether a description shows everything about a topic that another does. A topic with another ID
// may be that of another cluster.
func describesAsMuch(next, old *kafkaconf.Topic) bool {
	isSameTopic := next.ID == old.ID || next.ID == "" || old.ID == ""
	hasCounts := next.Partitions != nil || old.Partitions == nil
	hasConfigs := !next.Filtered() && (showsInherited(next) || !showsInherited(old))
	return isSameTopic && hasCounts && hasConfigs && len(next.Replicas) >= len(old.Replicas)
}

// showsInherited reports whether a topic has a value that only kafka-configs.sh --all lists.
func showsInherited(t *kafkaconf.Topic) bool {
	for _, value := range t.Config {
		if value.Origin() == kafkaconf.OriginInherited {
			return true
		}
	}
	return false
}

// noteReplaced warns of a replaced output. The command is the Subject only if nothing of that output still counts.
func (m *merger) noteReplaced(older, next Place, command string, partly bool) {
	name := older.File
	if name == next.File {
		name = "the same file"
	}
	n := Notice{
		Text: newer.Replaces(command, name, partly),
		File: next.File, Other: older, Effect: kafkaconf.Harmless, Kind: kafkaconf.Replaced,
	}
	if !partly {
		n.Subject = command
	}
	m.inv.Warnings = append(m.inv.Warnings, n)
}
