package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/parse/notation"
)

// mayDescribeNewTopic reports whether the brokers' settings may be those of a new topic, beside some that files only measure. A setting with
// the name of one of those is about that topic, and a change is about all of them unless the new one has a load.
func (s *Scenario) mayDescribeNewTopic(measured []cluster.Topic) bool {
	namesOne := func(p core.Pair) bool {
		return names.HasTopic(p.Key) && slices.ContainsFunc(measured, func(t cluster.Topic) bool { return t.Name == names.TopicOf(p.Key) })
	}
	hasLoad := slices.ContainsFunc(s.Input.Settings, func(p core.Pair) bool { return !names.HasTopic(p.Key) && notation.IsLoad(p) })
	if hasLoad {
		return !slices.ContainsFunc(s.Input.changes, namesOne)
	}
	return s.Input.changes == nil && !slices.ContainsFunc(s.Input.Settings, namesOne)
}
