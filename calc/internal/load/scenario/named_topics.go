package scenario

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/parse/notation"
)

// This file creates topics from the names in settings such as orders:throughput=5MB/s.

// typedTopics are the topics that only the settings have.
type typedTopics struct {
	names []string // in the order of the settings
	// hasUnnamed reports that the settings without a name describe a topic too, as partitions=5 does beside new:partitions=1.
	hasUnnamed bool
}

// all returns the names of the topics in a description.
func (t typedTopics) all() []string {
	if t.hasUnnamed {
		return append([]string{cluster.DefaultTopic}, t.names...)
	}
	return t.names
}

// quantities are the throughput, the size and the partition count of a topic, each with the keys that set it.
var quantities = [...][]string{{"topic.produce", "produce", "produce.series"}, {"topic.size", "partition.size"}, {"partitions"}}

// createNamedTopics adds a topic for each name in the settings, unless other input lists the topics. An unknown name is then more
// likely a misspelling, and the merge reports it.
func (in *Input) createNamedTopics(settings []calc.Pair) {
	hasFiles := len(in.Files) > 0 || in.filesListTopics()
	isListed := in.Document != nil || in.link != nil || in.Defaults != nil || int64(len(in.Topics)) > in.words.equalTopics
	if in.loaded || hasFiles || isListed || hasKey(settings, "topic.name") {
		return
	}
	names := without(namesIn(settings), func(name string) bool {
		return slices.Contains(in.Topics, name) || cluster.ResemblesInternal(name)
	})
	existing := without(names, func(name string) bool { // the merge creates the others after the log directory is added
		return hasKey(settings, cluster.AddDirKey) && hasKey(settings, name+":partitions")
	})
	if len(existing) == 0 {
		return
	}
	isDescribed := len(in.Topics) > 0 || slices.Contains(names, cluster.DefaultTopic)
	in.typedTopics = typedTopics{names: existing, hasUnnamed: !isDescribed && leavesQuantityUnused(settings, names)}
	in.Topics = slices.Concat(in.Topics, in.typedTopics.all())
}

// namesIn returns the valid topic names that some settings start with.
func namesIn(settings []calc.Pair) (names []string) {
	seen := map[string]bool{"was": true} // was:key=value is the state before a change
	for _, p := range settings {
		name, _, isNamed := strings.Cut(p.Key, ":")
		if isNamed && !seen[name] && !IsDirSize(p.Key) && calc.CheckTopicName(name) == nil {
			seen[name] = true
			names = append(names, name)
		}
	}
	return names
}

// leavesQuantityUnused reports whether every named topic overrides one of the quantities that the settings have without a name.
func leavesQuantityUnused(settings []calc.Pair, names []string) bool {
	isSet := map[string]bool{}
	for _, p := range settings {
		isSet[p.Key] = true
	}
	return slices.ContainsFunc(quantities[:], func(keys []string) bool {
		has := func(prefix string) bool {
			return slices.ContainsFunc(keys, func(key string) bool { return isSet[prefix+key] })
		}
		return has("") && !slices.ContainsFunc(names, func(name string) bool { return !has(name + ":") })
	})
}

// defaultsFirst moves the settings for one topic behind the others, so that they win wherever they were typed.
func defaultsFirst(settings []calc.Pair) []calc.Pair {
	isNamed := func(p calc.Pair) bool { return strings.Contains(strings.TrimPrefix(p.Key, "was:"), ":") }
	return append(without(settings, isNamed), without(settings, func(p calc.Pair) bool { return !isNamed(p) })...)
}

// forgetNamedTopics undoes [Input.createNamedTopics] for input that has got files since, as each side of a pull request does.
func (in *Input) forgetNamedTopics() {
	if len(in.Files) > 0 && in.typedTopics.names != nil {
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
// partitions to ask about: "partitions=5 log.dirs=/a,/b new:partitions=1" asks which log directory gets the new one.
func (s *Scenario) WithNewTopics() *Scenario {
	hasData := s.Series != nil || slices.ContainsFunc(s.Settings, func(p calc.Pair) bool {
		return notation.IsLoad(p) || strings.HasSuffix(p.Key, "retention.bytes")
	})
	if !s.typedTopics.hasUnnamed || hasData || s.AddDir != "" || s.Given("survive", "placement") != nil {
		return s
	}
	return s.Edited(func(in *Input) { in.createdLater = in.typedTopics.names })
}
