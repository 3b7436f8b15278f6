package solver

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file solves a change for the topics that it names, while the others keep their values.

// chooseNamed narrows a question without a topic to those of [Question.Named]. If the solved value suits none of them, it stays a
// question about all.
func (s *solver) chooseNamed() {
	n := s.question.Named
	if s.question.Topic != "" {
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
	switch others := slices.DeleteFunc(slices.Clone(names), s.scenario.Input.IsDiskUsage); len(others) {
	case len(names):
		return cluster.TopicList(names)
	case 0:
		return "the existing data"
	default:
		return fmt.Sprintf("the existing data and %s", cluster.TopicList(others))
	}
}

// explainSharing says which topics do not share the solved value.
func (s *solver) explainSharing(r *Solution) {
	if spared := s.question.spared; len(spared) > 0 {
		r.say(fmt.Sprintf("The requested retention stays for %s, because a shared value would keep fewer records.", s.topicList(spared)))
	}
	var held []string
	for _, h := range s.question.held {
		held = append(held, h.topic)
	}
	if held != nil {
		r.say(fmt.Sprintf("Today's retention stays for %s, because the requested one does not fit, and a shared value would delete records.", s.topicList(held)))
	}
}

// sparingRecords returns the solver without the named topics that would lose records only because they share the solved value. Those keep
// what the change requests, or else what they have today, as long as the rest then fits.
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
	var held []heldValue
	for k, i := range s.named {
		t := &s.topics.Topics[i]
		isRaised := floors[k] < s.solvedValueOf(cluster.LogOf(s.topics, t))
		if isRaised && slices.Contains(cut, t.Name) && !cluster.RetentionAssumed(t) { // an assumed value is never a setting
			held = append(held, s.heldAt(t, floors[k]))
		}
	}
	// The request comes first, unless it takes the room that the other topics need for today's records.
	rest := s.sparing(cut, nil)
	if held != nil && (rest == nil || rest.cutsSome()) {
		rest = cmp.Or(s.sparing(cut, held), rest)
	}
	if rest != nil {
		return rest
	}
	// If they do not all fit, one may. Each try is a search, so only a few are made.
	const mostTries = 5
	for i := 0; len(cut) > 1 && i < min(len(cut), mostTries); i++ {
		if rest := s.sparing(cut[i:i+1], nil); rest != nil {
			return rest
		}
	}
	return s
}

// sparing returns the solver for the other named topics, or nil if nothing fits. The spared ones have the requested value, unless it is held.
func (s *solver) sparing(spared []string, held []heldValue) *solver {
	q, in := s.question, s.scenario
	q.held = append(held[:len(held):len(held)], q.held...)
	q.spared = slices.DeleteFunc(slices.Concat(q.spared, spared), q.holds)
	q.Named = scenario.Named{ForAll: q.Named.ForAll}
	q.Named.Set = slices.DeleteFunc(s.namesAt(s.named), func(name string) bool { return slices.Contains(spared, name) })
	if held != nil {
		in = in.With(nil, q.heldSettings())
	}
	rest, err := newSolver(in, q, s.progress)
	if err != nil {
		return nil
	}
	if a, err := new(*rest).search(); err != nil || !a.fits {
		return nil
	}
	return rest.sparingRecords() // the rest gets less, which may cut another topic
}

// cutsSome reports whether the solved value deletes records.
func (s *solver) cutsSome() bool {
	trial := *s
	a, err := trial.search()
	return err != nil || trial.deletes(a)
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
func (s *solver) solvedValueOf(log sim.LogConfig) int64 {
	time, size := log.LocalRetention()
	value := int64(time)
	if s.target == SizeLimit {
		value = int64(size)
	}
	if value < 0 || !log.Delete {
		return int64(units.Never)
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
