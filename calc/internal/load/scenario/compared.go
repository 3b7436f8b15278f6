package scenario

import (
	"maps"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
)

// This file gives both sides of a comparison the same assumptions, so that only the change makes a difference.

// Compared returns a baseline and a change of it with the same edition, horizon and partition counts. These are the ones that a sizing
// assumes, with or without a disk. oneTopic is for a question about the selected topic.
func Compared(before, after *Scenario, oneTopic bool) (_, _ *Scenario) {
	isChange := after.base == before
	if !oneTopic {
		after = after.ReachingSomeTopic(before)
	}
	before, after = withSameEdition(before, after)
	isStored := oneTopic && (after.link != nil || after.Document != nil) // it keeps the counts of its changed side
	// Earlier choices may be those for other brokers.
	if !isStored {
		undecided := func(r *cluster.Rules) { r.Like.Partitions = map[string]int{} }
		before, after = before.WithRules(undecided), after.WithRules(undecided)
	}
	old, now := before.mergeAll(oneTopic).Description, after.mergeAll(oneTopic).Description
	was, like := cluster.ChoicesOf(old), cluster.ChoicesOf(now)
	if was.Horizon != like.Horizon || !maps.Equal(was.Partitions, like.Partitions) {
		like.Horizon = max(like.Horizon, was.Horizon)
		if !isStored {
			like.Partitions = cluster.SharedCounts(old, now)
		}
		shared := func(r *cluster.Rules) { r.Like = like }
		before, after = before.WithRules(shared), after.WithRules(shared)
	}
	if isChange && after.base != before { // a measured size is explained with the shared assumptions too
		after.base = before
	}
	return before, after
}

// SharedEdition is assumed for both sides of a comparison if only one of them needs it.
var SharedEdition = calc.Assumption{
	Key: "edition", Value: "professional", Why: "Both sides use the Professional Edition, because the Standard Edition rejects one of them.",
}

// withSameEdition keeps a change of the retention from also changing the edition of ApsaraMQ, and with it the number of replicas.
func withSameEdition(before, after *Scenario) (_, _ *Scenario) {
	old, now := before.assumedEdition(), after.assumedEdition()
	if old == now || old == "" || now == "" {
		return before, after
	}
	assume := func(in *Input) {
		in.Settings = append(slices.Clip(in.Settings), calc.Pair{Key: SharedEdition.Key, Value: SharedEdition.Value})
		in.Assumed = append(slices.Clip(in.Assumed), SharedEdition)
	}
	return before.Edited(assume), after.Edited(assume)
}

// assumedEdition returns "" if the edition is specified, or if the service has none.
func (s *Scenario) assumedEdition() string {
	if offer := s.Offer(); offer == nil || !offer.Cleans {
		return ""
	}
	if s.Selected != "" {
		s = s.ForTopic(s.Selected)
	}
	c, _ := s.Cluster() // the question reports the problems
	for _, a := range c.Service.Assumptions() {
		if a.Key == SharedEdition.Key {
			return a.Value
		}
	}
	return ""
}

// HasTopic reports whether the files or the settings name a topic.
func (s *Scenario) HasTopic(name string) bool {
	isNamed := func(t cluster.Topic) bool { return t.Name == name || cluster.HasMember(&t, name) }
	return name != "" && len(s.Files)+len(s.TypedTopics()) > 0 && slices.ContainsFunc(s.mergeAll(false).Topics, isNamed)
}
