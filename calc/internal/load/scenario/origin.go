package scenario

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
)

// Origin says where the value of a topic's setting comes from.
type Origin int

// The origins.
const (
	Assumed   Origin = iota // nobody has specified it: it is a default
	Typed                   // by the user, also in a spreadsheet or a cluster description
	Read                    // the files show that the topic has it today, as an override or not
	Inherited               // from the brokers or the service
	Solved                  // by the answer of a plan
)

// StatedTopic is a topic with only the settings that somebody has specified, and their origins.
type StatedTopic struct {
	link.FurtherTopic
	Shared conf.Edits // the user's settings for the brokers and all topics
	Today  TopicToday
	Runs   bool // the scenario's files show it on a running cluster
}

// Origin returns the origin of one of the topic's settings.
func (t StatedTopic) Origin(key string) Origin {
	own := t.Settings.Only(key).Edits()
	switch {
	case t.lists(link.Inherited, key):
		return Inherited
	case len(own) == 0 && core.InputOf(slices.Concat(t.Today.Brokers, t.Shared, t.Settings.Edits())).IsSetByName(key):
		return Inherited
	case len(own) == 0:
		return Assumed
	case t.lists(link.Solved, key):
		return Solved
	case effect.HasValue(t.Today.reported, own[0]), t.Today.Complete && t.lists(link.MaybeInherited, key): // a link has only that list
		return Read
	}
	today := t.Today.Overrides.Only(key)
	old, _ := core.InputOf(today).KafkaValue(key)
	if now, valid := core.InputOf(own).KafkaValue(key); valid && len(today) > 0 && now == old {
		return Read
	}
	return Typed
}

// IsPastedDefault reports whether one of the shared settings is known to be the brokers' value already.
func (t StatedTopic) IsPastedDefault(p conf.Edit) bool {
	row, _, _ := unnamedRow(p)
	return effect.HasValue(t.Today.Brokers, p) || t.lists(link.Inherited, row.Key)
}

// asTyped takes a key off the lists of the settings that the user has not typed.
func asTyped(origins link.Pairs, key string) link.Pairs {
	for _, list := range origins.Only(link.Inherited, link.MaybeInherited, link.Solved) {
		others := without(strings.Split(list.Value, ","), func(listed string) bool { return listed == key })
		origins = origins.With(list.Key, strings.Join(others, ","))
	}
	return origins
}

func (t StatedTopic) lists(list, key string) bool {
	return slices.Contains(strings.Split(t.Origins.Get(list), ","), key)
}

// With returns the topic's own settings that have one of some origins.
func (t StatedTopic) With(origins ...Origin) conf.Edits {
	return without(t.Settings.Edits(), func(p conf.Edit) bool {
		return !isForAllTopics(p) || !slices.Contains(origins, t.Origin(p.Key))
	})
}

// StatedTopics returns the topics in the order of their creation, also those that a step creates. The error is as in
// [Scenario.Cluster].
func (s *Scenario) StatedTopics() (topics []StatedTopic, warnings []string, err error) {
	if s.Input.stated != nil {
		added := without(s.Input.added, func(name string) bool { return s.Input.stated.changed == nil || slices.Contains(s.Input.Topics, name) })
		for _, name := range without(slices.Concat(s.Input.Topics, added), s.Input.IsDiskUsage) {
			topics = append(topics, s.LinkTopic(name))
		}
		return topics, s.Input.Warnings, nil
	}
	s = s.WithoutInferredTopic()
	if cluster.IsCreatedByKafka(s.Input.Selected) { // it is named, so the settings for all topics are meant for it
		s = s.Edited(func(in *Input) { in.Settings = givenTo(in.Settings, cluster.AltersTopic, in.Selected) })
	}
	c, err := s.cluster(false, nil, cluster.Options{})
	if err != nil {
		return nil, c.Warnings, err
	}
	c.Description.Topics = cluster.WithCreated(c.Description)
	runs, read := map[string]bool{}, map[string]inventory.Topic{}
	for _, t := range s.Input.Inventory.Topics {
		runs[t.Name], read[t.Name] = t.Live, t
	}
	for _, size := range s.Input.Inventory.Sizes {
		runs[size.Topic] = true
	}
	l := LinkOf(c.Description)
	l.addOrigins(s, "")
	_, shared := link.SplitSettings(l.Shared)
	// A baseline may have corrected the files. The value of the files is then a change.
	var corrected conf.Edits
	if s.base != nil {
		corrected = s.base.SettingsSince(s)
	}
	isUnchanged := func(today TopicToday, p conf.Edit) bool {
		return effect.HasValue(today.Brokers, p) && !corrected.Of(p.Topic).Has(p.Key)
	}
	forAll := without(shared.Edits(), func(p conf.Edit) bool { return isUnchanged(s.Today().Topic(""), p) })
	assumed := cluster.ChoicesOf(c.Description).Partitions
	for _, t := range l.Topics {
		if s.Input.IsDiskUsage(t.Name) {
			continue
		}
		if assumed[t.Name] > 0 {
			t.Settings = t.Settings.Without("partitions")
		}
		if runs[t.Name] {
			s.Input.restateCount(&t, "partitions", read[t.Name].Partitions)
			s.Input.restateCount(&t, "replication.factor", read[t.Name].Replication)
		}
		today := s.Today().Topic(t.Name)
		_, typed := link.SplitSettings(t.Settings) // the merge gives each topic the user's broker settings
		changed := without(typed.Edits(), func(p conf.Edit) bool { return isUnchanged(today, p) })
		topics = append(topics, StatedTopic{FurtherTopic: t, Shared: slices.Concat(forAll, changed), Today: today, Runs: runs[t.Name]})
	}
	return topics, c.Warnings, nil
}

// OnCluster returns a plan with the files of the cluster that it is to run on. They then say which of its topics exist.
func (s *Scenario) OnCluster(files []cluster.File) *Scenario {
	own := slices.Clip(s.Input.Topics)
	if s.Input.HasRows && len(s.Input.Files) > 0 {
		for _, t := range cluster.WithCreated(s.Description()) {
			if cluster.IsUserTopic(&t) && !slices.Contains(own, t.Name) {
				own = append(own, t.Name)
			}
		}
	}
	return s.Edited(func(in *Input) {
		in.Files, in.Inventory = slices.Concat(in.Files, files), nil
		in.dropStatedTopics()
		if len(own) == 1 || len(own) > 1 && s.Input.HasRows { // settings without a name must not reach the cluster's other topics
			in.Settings = givenTo(in.Settings, isForAllTopics, own...)
		}
	})
}

// restateCount gives a running topic the count of the files, unless a setting replaces it. A description keeps the replicas
// that exist, even if a plan has fewer.
func (in *Input) restateCount(t *link.FurtherTopic, key string, count *inventory.Count) {
	if count != nil && !in.Settings.Has(key) && !in.Settings.Of(t.Name).Has(key) {
		t.Settings = t.Settings.With(key, strconv.FormatInt(count.N, 10))
	}
}

// LinkTopic returns one of the [statedTopics], which the scenario must have.
func (s *Scenario) LinkTopic(name string) StatedTopic {
	rows := cmp.Or(s.Input.stated.changed, s.Input.stated)
	_, shared := link.SplitSettings(rows.settings)
	return StatedTopic{FurtherTopic: rows.topic(name), Shared: shared.Edits(), Today: s.Today().Topic(name)}
}

// MainTopic is the selected topic of an input that [AsEntered.SelectsItself].
type MainTopic struct {
	StatedTopic
	Entered   link.Pairs // its settings and those of the cluster, in the user's order
	Inherited []string   // the keys among them whose values are defaults of the brokers
}

// MainTopic returns that topic, which the scenario must have.
func (s *Scenario) MainTopic() MainTopic {
	return MainTopic{s.LinkTopic(s.Input.Selected), s.Input.stated.settings, s.Input.stated.inherited}
}
