package solver

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/units"
)

// This file solves the retention or the throughput of one topic, while the others keep theirs.

// chooseTopic makes the topic of the question the only one whose retention is solved for.
func (s *solver) chooseTopic() error {
	name := s.question.Topic
	i, err := s.chosenIndex()
	if err != nil {
		return err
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
	if _, typed := typedValue(s.scenario.Input.Settings, name+":"+key); typed && !s.question.IgnoreSolved && !s.inferred() {
		return scenario.InputError(key, "%s:%s is specified and is also the value to solve for; remove it, or choose another topic", name, key)
	}
	return s.vary([]int{i})
}

// vary makes some topics the only ones whose retention time or size limit is solved for.
func (s *solver) vary(topics []int) error {
	s.varied = topics
	if s.limitsByTime() { // without a disk, the size limit follows from the retention time
		return s.chooseTimed()
	}
	if s.target == Retention { // for a size limit, [solver.withSizeLimits] does the same in each attempt
		for _, i := range topics {
			s.topics.Topics[i].Present = nil // the answer is for the steady state, not for today's data
		}
	}
	return nil
}

// solvesOneOfSeveral reports whether a chosen topic shares the disks with topics that keep their retention time.
func (s *solver) solvesOneOfSeveral() bool {
	return s.target == Retention && s.chosenName() != "" && len(s.topics.Topics) > 1
}

func (s *solver) chosenIndex() (int, error) {
	var names []string
	for i := range s.topics.Topics {
		t := &s.topics.Topics[i]
		if t.Name == s.question.Topic {
			return i, nil
		}
		if !cluster.IsDiskUsage(t) {
			names = append(names, t.Name)
		}
	}
	if names == nil {
		return 0, scenario.InputError("topic", "unknown topic %q; the input names no topic, so remove --topic", s.question.Topic)
	}
	return 0, scenario.InputError("topic", "unknown topic %q; the input has %s", s.question.Topic, cluster.TopicList(names))
}

// scalesSome reports whether only the throughput of the question's topic is solved for, or that of the topics which a change names.
func (s *solver) scalesSome() bool {
	return s.target == Throughput && (s.question.Topic != "" || s.named != nil)
}

// checkScaledTopic requires a throughput that the search can start from.
func (s *solver) checkScaledTopic() error {
	i, err := s.chosenIndex()
	if name := s.question.Topic; err == nil && s.topics.Topics[i].Produce.Zero() {
		return scenario.InputError(name+":topic.produce", "topic %q has no write throughput; set one, or choose another topic", name)
	}
	return err
}

// isScaled reports whether the throughput of a topic is solved for.
func (s *solver) isScaled(t *cluster.Topic) bool {
	isNamed := func(i int) bool { return s.topics.Topics[i].Name == t.Name }
	return s.target == Throughput && (!s.scalesSome() || t.Name == s.question.Topic || slices.ContainsFunc(s.named, isNamed))
}

// withFactor multiplies the throughputs that are solved for.
func (s *solver) withFactor(x int64) *cluster.Description {
	scaled := cluster.WithFactor(s.topics, x, factorOne)
	if !s.scalesSome() {
		return scaled
	}
	rates := slices.DeleteFunc(scaled.Settings, func(p core.Pair) bool { return !keyset.OwnRates.Has(p.Key) })
	some := *s.topics
	some.Topics = slices.Clone(some.Topics)
	for i, own := range scaled.Topics {
		if s.isScaled(&own) {
			own.Settings = slices.Concat(rates, own.Settings)
			some.Topics[i] = own
		}
	}
	return &some
}

// chosenRate returns the solved throughputs of those topics in words. Many topics, or a series, have only their factor.
func (s *solver) chosenRate(a *attempt) string {
	const mostRates = 3
	var rates []string
	for i := range a.topics.Topics {
		t := &a.topics.Topics[i]
		if !s.isScaled(t) {
			continue
		}
		if len(s.named) > mostRates || s.named != nil && t.Produce.Zero() {
			return fmt.Sprintf("%s times the requested throughput of %s", factorText(a.traffic), s.topicList(s.namesAt(s.named)))
		}
		rate := measured.Over(units.Bytes(t.Produce.Amount()), t.Produce.Per()).Down(s.units).Text(s.units)
		if t.Produce.Records() {
			rate = t.Produce.String()
		}
		rates = append(rates, fmt.Sprintf("%s for %s", withScaledRates(rate, a.topics.TopicInput(t)), s.topicList([]string{t.Name})))
	}
	return textfmt.And(rates)
}
