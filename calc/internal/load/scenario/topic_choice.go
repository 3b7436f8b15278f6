package scenario

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/inventory"
)

// This file selects the topic that a question is about.

// choose returns the index of the selected topic, or -1 if the input has none.
func (t *Topic) choose(s *Scenario, d *cluster.Description) int {
	name := s.Input.Selected
	if name == "" && s.Input.InferredFrom() != nil { // the named topics are its exceptions
		name = cluster.DefaultTopic
	}
	for i := range d.Topics {
		if topic := &d.Topics[i]; topic.Name == name || cluster.HasMember(topic, name) {
			return i
		}
	}
	indexes := s.Input.candidates(d)
	if len(indexes) == 1 && (name == "" || cluster.Unnamed(&d.Topics[indexes[0]])) {
		return indexes[0]
	}
	var candidates inventory.Inventory
	for _, i := range indexes {
		candidates.Topics = append(candidates.Topics, inventory.Topic{Name: d.Topics[i].Name})
	}
	_, err := candidates.Topic(name)
	switch {
	case len(indexes) == 0 && (len(t.Arguments) > 0 || s.Input.Inventory.Err() != nil): // the topic may be in a file that was not read
	case err == nil:
		t.requireSettings(s, d)
	case name == "" && s.hasSettingsOf(d) && !s.Input.declares(&d.Topics[indexes[0]]) && s.Input.mayDescribeNewTopic(d.Topics): // a new topic among measured ones
	case len(indexes) == 0:
		t.askForTopic(s, name, nil, err)
	default:
		t.askForTopic(s, name, &d.Topics[indexes[len(indexes)-1]], err)
	}
	return -1
}

// candidates returns the indexes of the topics that can be selected without a name. Topics that files only measure are not
// candidates if others are declared.
func (in *Input) candidates(d *cluster.Description) []int {
	var declared, all []int
	for i := range d.Topics {
		all = append(all, i)
		if in.declares(&d.Topics[i]) {
			declared = append(declared, i)
		}
	}
	if declared == nil {
		return all
	}
	return declared
}

// declares reports whether the settings or the files describe a topic, and do not only measure it.
func (in *Input) declares(topic *cluster.Topic) bool {
	return topic.Place.Path != "" || cluster.Unnamed(topic) || slices.Contains(in.Topics, topic.Name) ||
		slices.ContainsFunc(in.Inventory.Topics, func(read inventory.Topic) bool { return read.Name == topic.Name })
}

// hasSettingsOf reports whether the files contain settings that apply to a topic that they do not name.
func (s *Scenario) hasSettingsOf(d *cluster.Description) bool {
	inv := s.Input.Inventory
	return inv.HasBroker || s.bareListing() != nil || inv.Version != nil || len(inv.Pools)+len(inv.Series) > 0 ||
		len(d.Settings)+len(d.Brokers) > 0 && s.Input.hasDescription()
}

// requireSettings rejects files that contain neither a topic nor settings for one.
func (t *Topic) requireSettings(s *Scenario, d *cluster.Description) {
	if len(s.Input.Inventory.Files) == 0 || s.hasSettingsOf(d) {
		return
	}
	file := s.Input.Inventory.Files[0].Name
	t.badArgument("--config", file, "contains no broker or topic settings", fmt.Sprintf(`add a file with settings; "partsize read %s" shows what this one contains`, observe.FileOf(file)))
}

// askForTopic reports that a name, which may be empty, selects no topic. last is the last candidate, or nil. err lists the candidates.
func (t *Topic) askForTopic(s *Scenario, name string, last *cluster.Topic, err error) {
	const selectOne = "select a topic with --topic NAME"
	switch {
	case s.Input.typedTopics.names != nil, len(s.Input.Files) == 0 && s.Input.words.equalTopics > 0:
		t.NoSelection = name == ""
		t.badArgument("--topic", name, fmt.Sprintf("the settings describe %s", cluster.TopicList(without(s.Input.Topics, s.Input.IsDiskUsage))), selectOne)
	case len(s.Input.Files) == 0 && s.Input.HasRows:
		t.NoSelection = name == ""
		t.badArgument("--topic", name, err.Error(), selectOne)
	case len(s.Input.Files) == 0:
		t.badArgument("--topic", name, "no file was specified", "specify a file that contains the topic")
	case last == nil:
		t.badArgument("--topic", name, "the files contain no topics", "add a file that contains the topic, or remove --topic")
	case name == "":
		t.NoSelection = true
		t.badArgument("--config", cmp.Or(last.Place.File, s.Input.Files[0].Name), err.Error(), selectOne)
	default:
		t.badArgument("--topic", name, err.Error(), selectOne)
	}
}
