package solver

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/estimate"
)

// This file solves a change for the topics that it names, while the others keep their values.

// chooseNamed narrows a question without a topic to those of [Question.Named]. If the solved value suits none of them, it stays a
// question about all.
func (s *solver) chooseNamed() {
	n := s.question.Named
	if s.question.Topic != "" || !n.Any() {
		return
	}
	if s.question.For == Retention && len(n.Set) == 1 && len(n.New) != 1 && !n.ForAll {
		s.question.Topic = n.Set[0] // an error about that topic is better than a retention for the others
		return
	}
	candidates := [][]string{n.Set, n.New, n.Repeated}
	if len(n.New) == 1 {
		candidates = slices.Insert(candidates, 0, n.New)
	}
	for _, names := range candidates {
		leavesSome := false
		for i := range s.topics.Topics {
			if t := &s.topics.Topics[i]; s.mayVary(t) && slices.Contains(names, t.Name) {
				s.named = append(s.named, i)
			} else if s.written(t) {
				leavesSome = true
			}
		}
		if s.named == nil {
			continue
		}
		if s.target == Throughput && !leavesSome { // the solution is the factor of all
			s.named = nil
		}
		return
	}
}

// mayVary reports whether the solved value decides the size of a topic, and is safe to set on it.
func (s *solver) mayVary(t *cluster.Topic) bool {
	if s.target == Throughput {
		return s.written(t)
	}
	deletes := retentionKey(s.topics.TopicInput(t)) != "" && !estimate.IsRepartition(t.Name)
	return deletes && !s.isSpared(t) && (s.written(t) || s.target == SizeLimit)
}

// chosenName returns the only topic that the question is about, or "".
func (s *solver) chosenName() string {
	if len(s.named) == 1 && !cluster.IsDiskUsage(&s.topics.Topics[s.named[0]]) {
		return s.topics.Topics[s.named[0]].Name
	}
	return s.question.Topic
}

func (s *solver) namesAt(indexes []int) (names []string) {
	for _, i := range indexes {
		names = append(names, s.topics.Topics[i].Name)
	}
	return names
}

// topicList is [cluster.TopicList] for topics that may include the remainder of disk.used, which has no name.
func (s *solver) topicList(names []string) string {
	switch others := slices.DeleteFunc(slices.Clone(names), s.scenario.IsDiskUsage); len(others) {
	case len(names):
		return cluster.TopicList(names)
	case 0:
		return "the existing data"
	default:
		return fmt.Sprintf("the existing data and %s", cluster.TopicList(others))
	}
}

// explainSharing says which topics do not share the solved value, and what to try if a longer retention of one costs records.
func (s *solver) explainSharing(r *Solution, a *attempt) {
	if spared := s.question.spared; spared != nil {
		r.say(fmt.Sprintf("The requested retention stays for %s, because a shared value would keep fewer records.", s.topicList(spared)))
	}
	if s.question.raised != nil && s.deletes(a) {
		r.say(fmt.Sprintf("To lose fewer records, leave %s at today's retention, and solve again.", s.topicList(s.question.raised)))
	}
}

// sparingRecords returns the solver without the named topics that would lose records only because they share the solved value. Those keep
// what the change requests, as long as the rest then fits.
func (s *solver) sparingRecords() *solver {
	if len(s.named) < 2 || s.target == Throughput || s.limitsByTime() {
		return s
	}
	floors := s.floors()
	if s.target == Retention && slices.Min(floors) == slices.Max(floors) { // any value cuts all or none, which needs no search
		return s
	}
	a, err := new(*s).search()
	if err != nil || !a.fits {
		return s
	}
	cut := s.cutBelow(floors, a)
	if len(cut) == 0 || len(cut) == len(s.named) {
		return s
	}
	for k, i := range s.named {
		if t := &s.topics.Topics[i]; slices.Contains(cut, t.Name) && floors[k] < s.solvedValueOf(cluster.LogOf(s.topics, t)) && !slices.Contains(s.question.raised, t.Name) {
			s.question.raised = append(s.question.raised, t.Name)
		}
	}
	// If they do not all fit, one may. Each try is a search, so only a few are made.
	const mostTries = 5
	tries := [][]string{cut}
	if len(cut) > 1 {
		tries = slices.AppendSeq(tries, slices.Chunk(cut[:min(len(cut), mostTries)], 1))
	}
	for _, spared := range tries {
		q := s.question
		q.spared = slices.Concat(q.spared, spared)
		q.Named = scenario.Named{ForAll: q.Named.ForAll}
		q.Named.Set = slices.DeleteFunc(s.namesAt(s.named), func(name string) bool { return slices.Contains(spared, name) })
		rest, err := newSolver(s.scenario, q, s.progress)
		if err != nil {
			continue
		}
		if a, err := new(*rest).search(); err == nil && a.fits {
			return rest.sparingRecords() // the rest gets less, which may cut another topic
		}
	}
	return s
}

// floors returns the lower of today's and the requested value for each named topic. That of a new topic is 0, because it has no records.
func (s *solver) floors() []int64 {
	floors := make([]int64, len(s.named))
	for k, i := range s.named {
		t := &s.topics.Topics[i]
		if _, was := cluster.InBaseline(s.topics, t); was != nil {
			floors[k] = min(s.solvedValueOf(cluster.CurrentLog(s.topics, t)), s.solvedValueOf(cluster.LogOf(s.topics, t)))
		}
	}
	return floors
}

// solvedValueOf returns the retention time or the size limit on the brokers, whichever is solved for. Unlimited is the highest.
func (s *solver) solvedValueOf(log calc.LogConfig) int64 {
	time, size := log.LocalRetention()
	value := int64(time)
	if s.target == SizeLimit {
		value = int64(size)
	}
	if value < 0 || !log.Delete {
		return int64(calc.Never)
	}
	return value
}

// cutBelow returns the named topics that an attempt takes below their floors. A size limit counts only if a partition reaches it.
func (s *solver) cutBelow(floors []int64, a *attempt) (names []string) {
	first := 0 // index in the workload, where a topic with a Count has that many entries
	for i := range a.topics.Topics {
		t := &a.topics.Topics[i]
		if k := slices.Index(s.named, i); k >= 0 && s.solvedValueOf(cluster.LogOf(a.topics, t)) < floors[k] {
			if _, reached := a.keptWithin(first); reached || s.target == Retention {
				names = append(names, t.Name)
			}
		}
		first += max(t.Count, 1)
	}
	return names
}
