package solver

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/estimate"
)

// This file solves the retention of one topic, while the others keep theirs.

// chooseTopic makes the topic of the question the only one whose retention is solved for.
func (s *solver) chooseTopic() error {
	name := s.question.Topic
	i := slices.IndexFunc(s.topics.Topics, func(t cluster.Topic) bool { return t.Name == name })
	if i < 0 {
		var names []string
		for _, t := range s.topics.Topics {
			names = append(names, t.Name)
		}
		return scenario.InputError("topic", "unknown topic %q; the input has %s", name, cluster.TopicList(names))
	}
	t := &s.topics.Topics[i]
	key := retentionKey(s.topics.TopicInput(t))
	switch {
	// The key is empty for a topic that is only compacted. On a repartition topic, a limit would delete records that Kafka Streams has
	// not processed yet.
	case key == "" || estimate.IsRepartition(name):
		return scenario.InputError("topic", "topic %q is only compacted, or is purged by Kafka Streams; choose a topic with a retention", name)
	case s.target == Retention && !s.written(t): // without writes, any retention time fits; a size limit needs no throughput
		return scenario.InputError(name+":topic.produce", "topic %q has no write throughput; set one, or choose another topic", name)
	case s.target == SizeLimit:
		key = sizeKey(s.topics.TopicInput(t))
	}
	// A setting for the solved key contradicts the question. It does not if a form always sends it (IgnoreSolved), or if it is today's
	// value, from which the throughput of a measured size is inferred.
	if _, typed := typedValue(s.scenario.Settings, name+":"+key); typed && !s.question.IgnoreSolved && !s.inferred() {
		return scenario.InputError(key, "%s:%s is specified and is also the value to solve for; remove it, or choose another topic", name, key)
	}
	s.varied = []int{i}
	if s.limitsByTime() { // without a disk, the size limit follows from the retention time
		return s.chooseTimed()
	}
	if s.target == Retention { // for a size limit, [solver.withSizeLimits] does the same in each attempt
		t.Present = nil // the answer is for the steady state, not for today's data
	}
	return nil
}

// solvesOneOfSeveral reports whether a chosen topic shares the disks with topics that keep their retention time.
func (s *solver) solvesOneOfSeveral() bool {
	return s.target == Retention && s.question.Topic != "" && len(s.topics.Topics) > 1
}
