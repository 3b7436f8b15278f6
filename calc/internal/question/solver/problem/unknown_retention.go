package problem

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/units"
)

// This file has what applies only if the retention time is solved for.

// chooseVaried selects the topics whose retention is solved for: those without a retention time of
// their own, or all topics if each has one.
func (po poser) chooseVaried() error {
	p := po.problem
	var deleting, inherited []int // the topics that a retention time limits, and those of them without their own
	var typed string              // the key of a retention time that the user has entered
	for i := range p.topics.Topics {
		t := &p.topics.Topics[i]
		in := p.topics.TopicInput(t)
		key := RetentionKey(in)
		if !p.mayVary(t) {
			continue
		}
		deleting = append(deleting, i)
		// A service's default is stored among the topic's settings, but is not the user's choice.
		if p.service.IsDefault(t, key) || !t.Settings.Has(key) {
			inherited = append(inherited, i)
		}
		for _, e := range p.input.Settings {
			if row, _, _ := core.SettingOf(e.Key); e.Topic == "" && row.Key == key {
				typed = e.Key
			}
		}
	}
	switch {
	case deleting == nil:
		return cluster.InputError("cleanup.policy", noRetention)
	case typed != "" && !p.question.IgnoreSolved && !p.inferred():
		// A typed value contradicts the question. It does not if a form always sends it (IgnoreSolved), or if it is today's retention,
		// from which the throughput of a measured size is inferred.
		return cluster.InputError(typed, "%s is specified and is also the value to solve for; remove %s, or solve for another value", typed, typed)
	case inherited == nil:
		p.varied = deleting
	default:
		p.varied = inherited
	}
	replaced := false // whether the files have a retention time that the answer replaces
	for _, i := range p.varied {
		t := &p.topics.Topics[i]
		in := p.topics.TopicInput(t)
		replaced = replaced || (in.IsSetByName(RetentionKey(in)) && !p.service.IsDefault(t, RetentionKey(in)))
		t.Present = nil // the answer is for the steady state, not for today's data
	}
	// A form always sends the value, and an inferred throughput does use it, so neither gets the warning.
	if replaced && !p.question.IgnoreSolved && !p.inferred() {
		po.warn("the retention time in the input is not used, because it is solved for")
	}
	if kept := len(deleting) - len(p.varied); kept > 0 {
		po.warn("%s", textfmt.Count(kept, "topic keeps its own retention time", "topics keep their own retention time"))
	}
	return nil
}

// KeepingLoads returns the whole minutes for which the varied topics must keep their records, so that a one-time load is complete, or 0.
func (p *Problem) KeepingLoads() (least units.Millis) {
	for _, i := range p.varied {
		least = max(least, cluster.LoadedOnceIn(p.topics.TopicInput(&p.topics.Topics[i])))
	}
	return (least + units.Minute - 1) / units.Minute * units.Minute
}

// RemoteRetention returns the longest retention.ms if all varied topics are tiered and set one,
// because local retention cannot exceed it. Otherwise it returns Never.
func (p *Problem) RemoteRetention() (longest units.Millis) {
	for _, i := range p.varied {
		in := p.topics.TopicInput(&p.topics.Topics[i])
		total := in.Value(conf.RetentionMs)
		if RetentionKey(in) != "local.retention.ms" || !in.IsSet(conf.RetentionMs) || total < 0 {
			return units.Never
		}
		longest = max(longest, total)
	}
	return longest
}

// sparesSomeTopic reports whether a topic keeps its retention time, although it could be solved for too.
func (p *Problem) sparesSomeTopic() bool {
	for i := range p.topics.Topics {
		if p.varied != nil && p.mayVary(&p.topics.Topics[i]) && !slices.Contains(p.varied, i) {
			return true
		}
	}
	return false
}
