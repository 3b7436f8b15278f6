package problem

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/estimate"
)

// This file chooses the topics whose retention time, size limit or throughput is solved for. The others keep theirs.

// noRetention is the problem of a question about retention without a topic that it suits.
const noRetention = "retention does not apply to topics that are only compacted, or that Kafka Streams purges; solve for disk or brokers"

// chooseSolvedTopics selects the topics whose retention, size limit or throughput is solved for.
func (po poser) chooseSolvedTopics(topics topicStates) error {
	p := po.problem
	po.chooseNamed()
	switch {
	case p.named != nil && p.target.IsTopicLimit():
		return po.vary(slices.Clone(p.named))
	case p.question.Topic != "" && p.target.IsTopicLimit():
		return po.chooseTopic()
	case p.question.Topic != "" && p.target == Throughput:
		return p.checkScaledTopic()
	case p.target == Retention && !topics.idle: // [Problem.checkThroughput] reports idle topics
		return po.chooseVaried()
	case p.target == SizeLimit:
		return po.chooseLimited()
	}
	return nil
}

// chooseNamed narrows a question without a topic to those of [Question.Named]. If the solved value suits none of them, it stays a
// question about all.
func (po poser) chooseNamed() {
	p := po.problem
	n := p.question.Named
	if p.question.Topic != "" {
		return
	}
	if p.question.For == Retention && len(n.Set) == 1 && len(n.New) != 1 && !n.ForAll {
		p.question.Topic = n.Set[0] // an error about that topic is better than a retention for the others
		return
	}
	candidates := [][]string{n.Set, n.New, n.Repeated}
	if len(n.New) == 1 {
		candidates = slices.Insert(candidates, 0, n.New)
	}
	for _, names := range candidates {
		leavesSome := false
		for i := range p.topics.Topics {
			if t := &p.topics.Topics[i]; p.mayVary(t) && slices.Contains(names, t.Name) {
				p.named = append(p.named, i)
			} else if p.Written(t) {
				leavesSome = true
			}
		}
		if p.named == nil {
			continue
		}
		if p.target == Throughput && !leavesSome { // the solution is the factor of all
			p.named = nil
		}
		return
	}
}

// chooseTopic makes the topic of the question the only one whose retention is solved for.
func (po poser) chooseTopic() error {
	p := po.problem
	name := p.question.Topic
	i, err := p.chosenIndex()
	if err != nil {
		return err
	}
	t := &p.topics.Topics[i]
	key := p.SolvedKey(p.topics.TopicInput(t))
	switch {
	// The key is empty for a topic that is only compacted. On a repartition topic, a limit would delete records that Kafka Streams has
	// not processed yet.
	case key == "" || estimate.IsRepartition(name):
		return cluster.InputError("topic", "topic %q is only compacted, or is purged by Kafka Streams; choose a topic with a retention", name)
	case p.target == Retention && !p.Written(t): // without writes, any retention time fits; a size limit needs no throughput
		return cluster.InputError(name+":topic.produce", "topic %q has no write throughput; set one, or choose another topic", name)
	}
	// A setting for the solved key contradicts the question. It does not if a form always sends it (IgnoreSolved), or if it is today's
	// value, from which the throughput of a measured size is inferred.
	if p.hasTyped(t, key) && !p.question.IgnoreSolved && !p.inferred() {
		return cluster.InputError(key, "%s:%s is specified and is also the value to solve for; remove it, or choose another topic", name, key)
	}
	return po.vary([]int{i})
}

func (p *Problem) chosenIndex() (int, error) {
	var names []string
	for i := range p.topics.Topics {
		t := &p.topics.Topics[i]
		if t.Name == p.question.Topic {
			return i, nil
		}
		if !cluster.IsDiskUsage(t) {
			names = append(names, t.Name)
		}
	}
	if names == nil {
		return 0, cluster.InputError("topic", "unknown topic %q; the input names no topic, so remove --topic", p.question.Topic)
	}
	return 0, cluster.InputError("topic", "unknown topic %q; the input has %s", p.question.Topic, cluster.TopicList(names))
}

// vary makes some topics the only ones whose retention time or size limit is solved for.
func (po poser) vary(topics []int) error {
	p := po.problem
	p.varied = topics
	if p.LimitsByTime() { // without a disk, the size limit follows from the retention time
		return po.chooseTimed()
	}
	if p.target == Retention { // for a size limit, the search does the same in each attempt
		for _, i := range topics {
			p.topics.Topics[i].Present = nil // the answer is for the steady state, not for today's data
		}
	}
	return nil
}

// mayVary reports whether the solved value decides the size of a topic, and is safe to set on it.
func (p *Problem) mayVary(t *cluster.Topic) bool {
	if p.target == Throughput {
		return p.Written(t)
	}
	deletes := RetentionKey(p.topics.TopicInput(t)) != "" && !estimate.IsRepartition(t.Name)
	return deletes && !p.IsSpared(t) && (p.Written(t) || p.CountsAtSolvedLimit())
}

// MayCut is [effect.MayCut] for one of the problem's topics.
func (p *Problem) MayCut(t *cluster.Topic) bool {
	in := p.topics.TopicInput(t)
	cluster.SetStandIn(&in, cluster.StandIn(p.topics, t))
	return effect.MayCut(t.Name, in)
}

// IsSpared reports whether a topic keeps its retention while that of the others is solved for.
func (p *Problem) IsSpared(t *cluster.Topic) bool { return len(p.topics.Topics) > 1 && !p.MayCut(t) }

// ChosenName returns the only topic that the question is about, or "".
func (p *Problem) ChosenName() string {
	if len(p.named) == 1 && !cluster.IsDiskUsage(&p.topics.Topics[p.named[0]]) {
		return p.topics.Topics[p.named[0]].Name
	}
	return p.question.Topic
}

func (p *Problem) NamesAt(indexes []int) (names []string) {
	for _, i := range indexes {
		names = append(names, p.topics.Topics[i].Name)
	}
	return names
}
