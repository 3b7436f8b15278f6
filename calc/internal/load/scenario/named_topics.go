package scenario

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/inventory"
)

// This file creates topics from the names in settings such as orders:throughput=5MB/s.

// typedTopics are the topics that only the settings have.
type typedTopics struct {
	names []string // in the order of the settings
	// hasUnnamed reports that the settings without a name describe a topic too, as partitions=5 does beside new:partitions=1.
	hasUnnamed bool
	// inferredFrom is not nil if that topic has no quantity of its own. It exists because no named topic uses these settings.
	inferredFrom conf.Edits
	files        int // how many the input had; none of them lists topics
}

// all returns the names of the topics in a description.
func (t typedTopics) all() []string {
	if t.hasUnnamed {
		return append([]string{cluster.DefaultTopic}, t.names...)
	}
	return t.names
}

// createNamedTopics adds a topic for each name in the settings, unless other input lists the topics. An unknown name is then more
// likely a misspelling, and the merge reports it.
func (r *reader) createNamedTopics(settings conf.Edits) {
	isListed := r.in.Document != nil || r.in.stated != nil || r.in.Defaults != nil || int64(len(r.in.Topics)) > r.in.words.equalTopics
	if r.baseline != nil || isListed || r.in.filesMayHaveTopics() || settings.Has("topic.name") {
		return
	}
	topicNames := without(namesIn(settings), func(name string) bool {
		return slices.Contains(r.in.Topics, name) || cluster.ResemblesInternal(name)
	})
	existing := without(topicNames, func(name string) bool { // the merge creates the others after the log directory is added
		return settings.Has(cluster.AddDirKey) && settings.Of(name).Has("partitions")
	})
	if len(existing) == 0 {
		return
	}
	r.in.typedTopics = typedTopics{names: existing, files: len(r.in.Files)}
	if len(r.in.Topics) == 0 && !slices.Contains(topicNames, cluster.DefaultTopic) {
		r.in.typedTopics.addUnnamed(settings, topicNames, r.in.KafkaDefaults)
	}
	r.in.Topics = slices.Concat(r.in.Topics, r.in.typedTopics.all())
}

// filesMayHaveTopics is false if there are no files, or if they only configure the brokers.
func (in *Input) filesMayHaveTopics() bool {
	if in.filesListTopics() {
		return true
	}
	if len(in.Files) == 0 {
		return false
	}
	inv := in.Inventory
	hidesTopics := func(f inventory.File) bool { return f.Error != "" || f.Segments }
	return inv == nil || !inv.HasBroker && len(inv.Pools) == 0 || len(inv.LogDirs)+len(inv.Loads) > 0 || slices.ContainsFunc(inv.Files, hidesTopics)
}

// addUnnamed decides whether the settings without a name describe a topic of their own. They do if every named topic overrides one of
// them: "retention=90d audit:retention=7d" means 90 days, except for audit. But if only named topics have data, they are the whole
// cluster, and the default is unused. An exported change has only the topics that it names.
func (t *typedTopics) addUnnamed(settings conf.Edits, topicNames []string, isChange bool) {
	var hasData, namedHaveData, hasSizeLimit bool
	for _, p := range settings {
		isNamed := p.Topic != ""
		hasData = hasData || !isNamed && notation.IsLoad(p)
		namedHaveData = namedHaveData || isNamed && notation.IsLoad(p)
		hasSizeLimit = hasSizeLimit || p.SetsUnnamed(conf.RetentionBytes)
	}
	left := overriddenByAll(settings, topicNames)
	hasFigure := func(figure string) bool {
		return slices.ContainsFunc(left, func(p conf.Edit) bool { return figureOf(p.Key) == figure })
	}
	switch {
	case hasFigure("topic.produce"), hasFigure("topic.size"):
		t.hasUnnamed = true
	case left.Has("partitions") && (hasData || hasSizeLimit || !namedHaveData):
		t.hasUnnamed = true
	case left != nil && (hasData || !namedHaveData) && !isChange:
		t.hasUnnamed, t.inferredFrom = true, left
	}
}

// namesIn returns the valid topic names that some settings start with.
func namesIn(settings conf.Edits) (topicNames []string) {
	seen := map[string]bool{earlier: true}
	for _, p := range settings {
		if name := p.Topic; name != "" && !seen[name] && !resizesDir(p) && core.CheckTopicName(name) == nil {
			seen[name] = true
			topicNames = append(topicNames, name)
		}
	}
	return topicNames
}

// defaultsFirst moves the settings for one topic behind the others, so that they win wherever they were typed.
func defaultsFirst(settings conf.Edits) conf.Edits {
	isNamed := func(p conf.Edit) bool { return p.Topic != "" && p.Topic != earlier }
	return append(without(settings, isNamed), without(settings, func(p conf.Edit) bool { return !isNamed(p) })...)
}

// givenTo returns the settings with the name of each topic before those that isMeant selects. A topic's own value stays.
func givenTo(settings conf.Edits, isMeant func(conf.Edit) bool, topics ...string) (named conf.Edits) {
	for _, p := range settings {
		if !isMeant(p) {
			named = append(named, p)
			continue
		}
		for _, topic := range topics {
			if topic == "" || !settings.Of(topic).Has(p.Key) {
				named = append(named, p.For(topic))
			}
		}
	}
	return named
}

// forgetNamedTopics undoes [reader.createNamedTopics] for input that has got files since, as each side of a pull request does.
func (in *Input) forgetNamedTopics() {
	if len(in.Files) > in.typedTopics.files && in.typedTopics.names != nil {
		in.Topics = without(in.Topics, func(name string) bool { return slices.Contains(in.typedTopics.all(), name) })
		in.typedTopics = typedTopics{}
	}
}

// TypedTopics returns the names of the topics that only the settings have. The name of the default topic is none.
func (in *Input) TypedTopics() []string {
	if slices.Equal(in.typedTopics.names, []string{cluster.DefaultTopic}) {
		return nil
	}
	return in.typedTopics.names
}

// WithNewTopics returns the scenario in which the named topics are created after the unnamed one, if the input has nothing but their
// partitions to ask about: "partitions=5 log.dirs=/a,/b new:partitions=1" asks which log directory gets the new one. Without
// such a pair of topics, all are new if there is not even a size or a retention to ask about.
func (s *Scenario) WithNewTopics() *Scenario {
	if !s.Input.typedTopics.hasUnnamed && s.hasOnlyCounts() {
		names := s.Input.Topics
		if names == nil {
			names = []string{cluster.DefaultTopic}
		}
		return s.Edited(func(in *Input) { in.createdLater = names })
	}
	hasData := s.Input.Series != nil || slices.ContainsFunc(s.Input.Settings, func(p conf.Edit) bool {
		return notation.IsLoad(p) || strings.HasSuffix(p.Key, "retention.bytes")
	})
	if !s.Input.typedTopics.hasUnnamed || s.Input.typedTopics.inferredFrom != nil || hasData || s.Input.AddDir != "" || s.Given("survive", "placement") != nil {
		return s
	}
	return s.Edited(func(in *Input) { in.createdLater = in.typedTopics.names })
}

// hasOnlyCounts reports whether the whole input is partitions, replicas, brokers, and log directories without a size.
func (s *Scenario) hasOnlyCounts() bool {
	counts := append(keyset.Placement, "racks", "log.dirs", "volumes")
	isOther := func(p conf.Edit) bool { return !slices.Contains(counts, p.Key) }
	isTyped := len(s.Input.Files) == 0 && s.Input.Series == nil && !s.Input.hasFurtherValues && s.Input.AddDir == ""
	return isTyped && s.Given("partitions") != nil && !slices.ContainsFunc(s.Input.Settings, isOther) && s.Offer().PathsWithoutSizes() == nil
}

// InferredFrom returns the settings that no named topic uses, if a topic without a name exists only for them.
func (in *Input) InferredFrom() conf.Edits { return in.typedTopics.inferredFrom }

// WithoutInferredTopic returns the scenario without the topic of [Input.InferredFrom], which no export may create.
func (s *Scenario) WithoutInferredTopic() *Scenario {
	if s.Input.typedTopics.inferredFrom == nil {
		return s
	}
	return s.Edited(func(in *Input) {
		in.Topics = without(in.Topics, func(name string) bool { return name == cluster.DefaultTopic })
		in.typedTopics.hasUnnamed, in.typedTopics.inferredFrom = false, nil
		for _, p := range s.Input.typedTopics.inferredFrom {
			in.warn("%s applies to no exported topic, because each has its own value", p.Key)
		}
	})
}

// withTypedRetention returns the scenario with a topic for a retention that every named topic overrides. The next topic gets that
// default, and its remote segments are orphaned if the metadata is deleted sooner.
func (s *Scenario) withTypedRetention() *Scenario {
	typed := s.Input.typedTopics
	if typed.names == nil || typed.hasUnnamed || slices.Contains(s.Input.Topics, cluster.DefaultTopic) {
		return s
	}
	left := without(overriddenByAll(s.Input.Settings, s.Input.Topics), func(p conf.Edit) bool { return !isRetention(figureOf(p.Key)) })
	if len(left) == 0 {
		return s
	}
	return s.Edited(func(in *Input) {
		in.Topics = append([]string{cluster.DefaultTopic}, in.Topics...)
		in.typedTopics.hasUnnamed, in.typedTopics.inferredFrom = true, left
	})
}

// mayDescribeNewTopic reports whether the brokers' settings may be those of a new topic, beside some that files only measure. A setting with
// the name of one of those is about that topic, and a change is about all of them unless the new one has a load.
func (in *Input) mayDescribeNewTopic(measured []cluster.Topic) bool {
	namesOne := func(p conf.Edit) bool {
		return p.Topic != "" && slices.ContainsFunc(measured, func(t cluster.Topic) bool { return t.Name == p.Topic })
	}
	hasLoad := slices.ContainsFunc(in.Settings, func(p conf.Edit) bool { return p.Topic == "" && notation.IsLoad(p) })
	if hasLoad {
		return !slices.ContainsFunc(in.changes, namesOne)
	}
	return in.changes == nil && !slices.ContainsFunc(in.Settings, namesOne)
}
