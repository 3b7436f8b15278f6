package link

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// A scenario is a main topic, which the settings describe, the further topics of [MoreList], the
// brokers, and optionally a service. All views show it.

// sharedKeys apply to all topics, although they are neither broker settings nor part of a group that is.
var sharedKeys = []string{
	"produce.daily", "produce.weekly", "produce.growth", "restart.all", "clock.skew",
	"remote.price", "remote.outage.tolerated", "remote.upload.rate", "remote.upload.latency", "remote.delete.latency",
}

// IsTopicSetting reports whether a setting describes only the main topic. Further topics inherit the others.
func IsTopicSetting(key string) bool {
	row, synonym, known := core.SettingOf(key)
	if key == "partitions" || key == "replication.factor" || key == "steps" {
		return true
	}
	return known && synonym == nil && !row.Broker && row.Group != core.Scenarios && row.Group != core.Brokers && !slices.Contains(sharedKeys, key)
}

// SplitSettings separates the main topic's settings from those that all topics share. It drops unknown keys.
func SplitSettings(settings Pairs) (topic, shared Pairs) {
	for _, p := range settings {
		if _, _, known := core.SettingOf(p.Key); IsTopicSetting(p.Key) {
			topic = append(topic, p)
		} else if known {
			shared = append(shared, p)
		}
	}
	return topic, shared
}

// MainTopicName returns the name of the main topic.
func MainTopicName(settings Pairs) string { return cmp.Or(settings.Get("topic.name"), "topic") }

// FurtherTopic is a row of [MoreList].
type FurtherTopic struct {
	Name     string
	Settings Pairs // its own, under Kafka's keys
	Origins  Pairs // the [PasteKeys] of a pasted topic
}

// FurtherTopics returns the scenario's topics after the main one.
func FurtherTopics(options Pairs) (topics []FurtherTopic) {
	for _, row := range MoreList.Parse(options.Get(MoreTopics)) {
		all := MoreList.Settings(row)
		t := FurtherTopic{Name: strings.TrimSpace(row[NameColumn]), Origins: all.Only(PasteKeys...)}
		for _, p := range all.Without(PasteKeys...) {
			t.Settings = append(t.Settings, core.Pair{Key: provider.KafkasName(p.Key), Value: strings.TrimSpace(p.Value)})
		}
		topics = append(topics, t)
	}
	return topics
}

// WithMainTopic returns the same scenario with a further topic as the main one. The previous main topic takes its row.
func (s State) WithMainTopic(row int) State {
	rows := MoreList.Parse(s.Options.Get(MoreTopics))
	if row < 0 || row >= len(rows) {
		return s
	}
	next := FurtherTopics(s.Options)[row]
	own, _ := SplitSettings(s.Entered())
	rows[row] = MoreList.NewTopic(MainTopicName(own), slices.Concat(own.Without("topic.name"), s.Options.Only(PasteKeys...)))
	return s.withMainTopic(next).With(MoreTopics, MoreList.Format(rows))
}

// WithTopicNamed returns the scenario with a main topic that a file's topic of that name can fill. That is the
// topic of that name, or a main topic that has no name, or else a new one.
func (s State) WithTopicNamed(name string) State {
	current, named := s.Settings.Given("topic.name")
	rows := MoreList.Parse(s.Options.Get(MoreTopics))
	switch row := rowNamed(rows, name); {
	case name == "" || name == current:
	case row >= 0:
		return s.WithMainTopic(row)
	case named:
		return s.With(MoreTopics, MoreList.Format(append(rows, Topic{NameColumn: name}))).WithMainTopic(len(rows))
	}
	return s
}

func rowNamed(rows []Topic, name string) int {
	return slices.IndexFunc(rows, func(row Topic) bool { return strings.TrimSpace(row[NameColumn]) == name })
}

// WithFurtherTopics adds the rows of a value of [MoreTopics]. A row replaces one with the same name, but keeps
// its throughput and skew unless it has its own, because files rarely show those.
func (s State) WithFurtherTopics(value string) State {
	rows := MoreList.Parse(s.Options.Get(MoreTopics))
	existing := len(rows)
	for _, row := range MoreList.Parse(value) {
		i := rowNamed(rows[:existing], row[NameColumn])
		if i < 0 {
			rows = append(rows, row)
			continue
		}
		for _, key := range []string{"topic.produce", "skew"} {
			row[key] = cmp.Or(row[key], rows[i][key])
		}
		rows[i] = row
	}
	return s.With(MoreTopics, MoreList.Format(rows))
}

// WithoutMainTopic removes the main topic. The first further topic, if there is one, takes its place.
func (s State) WithoutMainTopic() State {
	rows := MoreList.Parse(s.Options.Get(MoreTopics))
	if len(rows) == 0 {
		return s.withMainTopic(FurtherTopic{})
	}
	return s.withMainTopic(FurtherTopics(s.Options)[0]).With(MoreTopics, MoreList.Format(rows[1:]))
}

func (s State) withMainTopic(t FurtherTopic) State {
	own, _ := SplitSettings(s.Entered())
	for _, p := range own {
		s.Settings.Reset(p.Key)
	}
	for _, p := range t.Settings.With("topic.name", t.Name) {
		_ = s.Settings.Set(p.Key, p.Value) // the form reports invalid values
	}
	s.Options = slices.Concat(s.Options.Without(Record, Change, At).Without(PasteKeys...), t.Origins)
	return s
}

// ShareTopics moves the topics of a list that only one view uses to the scenario.
func (s State) ShareTopics(list *TopicList) State {
	rows := MoreList.Parse(s.Options.Get(MoreTopics))
	own, _ := SplitSettings(s.Pairs())
	existing := len(rows)
	for _, t := range list.Parse(s.Options.Get(list.Key)) {
		name, settings := t[NameColumn], list.Settings(t)
		if list == TieredList && name != core.MetadataTopicName {
			settings = TieredSettings(own, settings)
		}
		if i := rowNamed(rows[:existing], name); i >= 0 {
			rows[i] = MoreList.NewTopic(name, Override(settings, MoreList.Settings(rows[i])))
		} else {
			rows = append(rows, MoreList.NewTopic(name, settings))
		}
	}
	s.Options = s.Options.Without(list.Key).With(MoreTopics, MoreList.Format(rows))
	return s
}

// TieredSettings returns the settings of a row of [TieredList], which inherits those of the main topic.
func TieredSettings(main, row Pairs) Pairs {
	return Override(main.Without("topic.name", "topic.id"), row).With("remote.storage.enable", "true")
}

// Override returns base with some settings replaced. A throughput replaces that of base in either scope.
func Override(base, overrides Pairs) Pairs {
	if len(overrides.Only("produce", "topic.produce")) > 0 {
		base = base.Without("produce", "topic.produce")
	}
	for _, p := range overrides {
		base = append(base.Without(p.Key), p)
	}
	return base
}

// HasSeparateCluster reports whether the Cluster view has its own topics, and not the scenario's or the example's.
func (s State) HasSeparateCluster() bool {
	return len(ClusterList.Parse(s.Options.Get(ClusterTopics))) > 0 && s.Options.Get(ClusterSource) != FromScenario
}

// AdoptCluster replaces the scenario's topics and brokers with those of a separate cluster.
func (s State) AdoptCluster() State {
	if s = s.ClusterState(); !s.HasSeparateCluster() {
		return s
	}
	// In a separate cluster, the main topic's settings are the defaults of all topics.
	defaults, _ := SplitSettings(s.Pairs().Without("topic.name", "topic.id").Without(ClusterList.Columns...))
	defaults = slices.DeleteFunc(defaults, func(p core.Pair) bool { return fleet.OwnKey(p.Key) })
	var rows []Topic
	for _, t := range ClusterList.Parse(s.Options.Get(ClusterTopics)) {
		rows = append(rows, MoreList.NewTopic(t[NameColumn], Override(defaults, ClusterList.Settings(t))))
	}
	dirs, disk := ClusterOption(s.Options, ClusterDirs), ClusterOption(s.Options, ClusterSize)
	count, _ := strconv.ParseInt(strings.TrimSpace(dirs), 10, 16)
	if size, err := units.ParseBytes(disk); err == nil && size >= 0 && count > 1 {
		disk = units.Bytes(intmath.Mul(int64(size), count)).ShortText()
	}
	_ = s.Settings.Set("disk", disk) // the form reports invalid values
	_ = s.Settings.Set("brokers", ClusterOption(s.Options, ClusterBrokers))
	s.Options = s.Options.Without(ClusterTopics, ClusterBrokers, ClusterSize, Racks).With(ClusterDirs, dirs).With(ClusterSource, FromScenario)
	return s.With(MoreTopics, MoreList.Format(rows)).WithoutMainTopic()
}

// hasTopicsOrBrokers reports whether the user has entered topics or brokers.
func (s State) hasTopicsOrBrokers() bool {
	entered := s.Entered().Only("produce", "topic.produce", "produce.series", "topic.size", "partition.size",
		"partitions", "replication.factor", "brokers", "disk")
	return len(entered)+len(s.Options.Only(MoreTopics, Racks)) > 0
}

// editsExample reports whether the Cluster view has values of its own.
func (s State) editsExample() bool {
	return len(s.Options.Only(ClusterBrokers, ClusterDirs, ClusterSize, ClusterTopics, ClusterSteps)) > 0
}

// WithView returns the state in another view. The Cluster view shows the scenario if the user has
// entered one, and the example otherwise. An edited example becomes the scenario if that replaces nothing.
func (s State) WithView(name string) State {
	replicaOfScenario := s.Options.Get(ClusterSource) == FromScenario && name != PartitionView && name != TieredView
	if name == ClusterView || name == SizingView || replicaOfScenario {
		s = s.ClusterState()
	}
	switch {
	case name == ClusterView:
		if s.hasTopicsOrBrokers() && !s.editsExample() {
			s = s.With(ClusterSource, FromScenario)
		}
	case s.Options.Get(View) == ClusterView && !s.hasTopicsOrBrokers() && s.adoptionKeepsResult():
		s = s.AdoptCluster()
	}
	return s.With(View, name)
}

// adoptionKeepsResult reports whether [State.AdoptCluster] leaves the simulated cluster as it is. A service
// would add its defaults, and a topic that is created later would lose the defaults of the separate cluster.
func (s State) adoptionKeepsResult() bool {
	creates := slices.ContainsFunc(ParseSteps(s.Options.Get(ClusterSteps)), func(step Step) bool { return step.Kind == "create" })
	defaults, _ := SplitSettings(s.Pairs())
	return s.Options.Get(Service) == "" && (!creates || len(defaults) == 0)
}
