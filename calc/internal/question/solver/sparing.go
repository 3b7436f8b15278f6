package solver

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file keeps a value that several topics of a change share from deleting the records of some of them.

// sparingRecords returns the problem without the named topics that would lose records only because they share the solved value. Those keep
// what the change requests, or else what they have today, as long as the rest then fits.
func (j job) sparingRecords(p *problem.Problem) *problem.Problem {
	if len(p.Named()) < 2 || p.Target() == Throughput || p.LimitsByTime() {
		return p
	}
	floors := floors(p)
	if p.Target() == Retention && slices.Min(floors) == slices.Max(floors) { // any value cuts all or none, which needs no search
		return p
	}
	a, err := search.Solve(p, j.progress, search.Limits{})
	if err != nil || !a.Fits {
		return p
	}
	cut := cutBelow(floors, a)
	if len(cut) == 0 || len(cut) == len(p.Named()) {
		return p
	}
	var held []problem.HeldValue
	for k, i := range p.Named() {
		t := &p.Topics().Topics[i]
		isRaised := floors[k] < solvedValueOf(p, cluster.LogOf(p.Topics(), t))
		if isRaised && slices.Contains(cut, t.Name) && !cluster.RetentionAssumed(t) { // an assumed value is never a setting
			held = append(held, problem.HeldValue{Topic: t.Name, Key: p.SolvedKey(p.Topics().TopicInput(t)), Value: floors[k]})
		}
	}
	// The request comes first, unless it takes the room that the other topics need for today's records.
	rest := j.sparing(p, cut, nil)
	if held != nil && (rest == nil || j.cutsSome(rest)) {
		rest = cmp.Or(j.sparing(p, cut, held), rest)
	}
	if rest != nil {
		return rest
	}
	// If they do not all fit, one may. Each try is a search, so only a few are made.
	const mostTries = 5
	for i := 0; len(cut) > 1 && i < min(len(cut), mostTries); i++ {
		if rest := j.sparing(p, cut[i:i+1], nil); rest != nil {
			return rest
		}
	}
	return p
}

// sparing returns [problem.Problem.Sparing], or nil if nothing fits then.
func (j job) sparing(p *problem.Problem, spared []string, held []problem.HeldValue) *problem.Problem {
	rest, err := p.Sparing(spared, held, j.progress)
	if err != nil {
		return nil
	}
	if a, err := search.Solve(rest, j.progress, search.Limits{}); err != nil || !a.Fits {
		return nil
	}
	return j.sparingRecords(rest) // the rest gets less, which may cut another topic
}

// cutsSome reports whether the solved value of a problem deletes records.
func (j job) cutsSome(p *problem.Problem) bool {
	a, err := search.Solve(p, j.progress, search.Limits{})
	return err != nil || lossesOf(a).deletes(a)
}

// floors returns the lower of today's and the requested value for each named topic. That of a new topic is 0, because it has no records.
func floors(p *problem.Problem) []int64 {
	floors := make([]int64, len(p.Named()))
	for k, i := range p.Named() {
		t := &p.Topics().Topics[i]
		if _, was := cluster.InBaseline(p.Topics(), t); was != nil {
			floors[k] = min(solvedValueOf(p, cluster.CurrentLog(p.Topics(), t)), solvedValueOf(p, cluster.LogOf(p.Topics(), t)))
		}
	}
	return floors
}

// solvedValueOf returns the retention time or the size limit on the brokers, whichever is solved for. Unlimited is the highest.
func solvedValueOf(p *problem.Problem, log sim.LogConfig) int64 {
	time, size := log.LocalRetention()
	value := int64(time)
	if p.Target() == SizeLimit {
		value = int64(size)
	}
	if value < 0 || !log.Delete {
		return int64(units.Never)
	}
	return value
}

// cutBelow returns the named topics that an attempt takes below their floors. A size limit counts only if a partition reaches it.
func cutBelow(floors []int64, a *search.Attempt) (names []string) {
	first := 0 // index in the workload, where a topic with a Count has that many entries
	for i := range a.Topics.Topics {
		t := &a.Topics.Topics[i]
		if k := slices.Index(a.Problem.Named(), i); k >= 0 && solvedValueOf(a.Problem, cluster.LogOf(a.Topics, t)) < floors[k] {
			if _, reached := a.KeptWithin(first); reached || a.Problem.Target() == Retention {
				names = append(names, t.Name)
			}
		}
		first += max(t.Count, 1)
	}
	return names
}

// explainSharing says which topics do not share the solved value.
func (de *describer) explainSharing(r *Solution) {
	if spared := de.problem.Spared(); len(spared) > 0 {
		r.say(fmt.Sprintf("The requested retention stays for %s, because a shared value would keep fewer records.", de.words.topicList(spared)))
	}
	var held []string
	for _, h := range de.problem.Held() {
		held = append(held, h.Topic)
	}
	if held != nil {
		r.say(fmt.Sprintf("Today's retention stays for %s, because the requested one does not fit, and a shared value would delete records.", de.words.topicList(held)))
	}
}

// withHeld adds the values that a problem holds at today's to the settings of its solution, which fits only so. plan may be nil.
func withHeld(plan *Plan, p *problem.Problem) *Plan {
	if plan != nil && plan.Solved != nil {
		plan.Solved = append(plan.Solved, p.HeldSettings()...)
	}
	return plan
}
