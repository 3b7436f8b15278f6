package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/units"
)

// This file finds the topics that a change is about, so that solving it leaves the others alone.

// Named are the topics of a change by what it says about one value, such as the retention.
type Named struct {
	Set      []string // they get a new value, or are new and have their own
	New      []string
	Repeated []string // the change names them, but that leaves the value as it is today
	// ForAll reports that the change also has the value without a topic's name.
	ForAll bool
}

// Any reports whether the change singles out some topic.
func (n Named) Any() bool { return len(n.Set)+len(n.New)+len(n.Repeated) > 0 }

// NamedFor returns the topics for which the new side of a comparison sets the value that a question solves for.
func (s *Scenario) NamedFor(target string) (n Named) {
	keys := solvedKeys[target]
	_, hasFactorOfAll := s.Input.factors[""]
	if !s.Input.IsCompared() || keys == nil || cluster.IsBrokerKey(target) || target == "throughput" && (hasFactorOfAll || s.Input.solvesFactor) {
		return n
	}
	delta := cluster.DeltaOf(s.mergeAll(false).Description)
	if delta == nil { // the question reports the problems
		return n
	}
	isOther := func(p conf.Edit) bool { return !slices.Contains(keys, figureOf(p.Key)) }
	// A plan repeats its values for all topics in each row.
	forAll := without(s.Input.forAll, func(p conf.Edit) bool { return isOther(p) || HasValue(s.Input.comparison.scenario.Input.forAll, p) })
	hasOwn := map[string]bool{}
	for _, p := range without(slices.Concat(s.Input.changes, s.SettingsSince(s.Input.comparison.scenario)), isOther) {
		if p.Topic == "" {
			forAll = append(forAll, p)
		} else if !slices.Contains(s.Input.forAll, p.For("")) {
			hasOwn[p.Topic] = true
		}
	}
	if len(hasOwn) > 0 { // beside a topic's own value, a repeated one for all topics names no further topic
		forAll = without(forAll, func(p conf.Edit) bool {
			return !slices.ContainsFunc(delta.Topics(), func(t cluster.TopicChange) bool {
				if hasOwn[t.Name] || !reachesTopic(p, t, target) {
					return false
				}
				return t.Was == nil && !HasValue(s.Input.comparison.scenario.Input.Settings, p) || t.Was != nil && changesValue(t, target)
			})
		})
	}
	n.ForAll = len(forAll) > 0
	for _, t := range delta.Topics() {
		reaches := func(p conf.Edit) bool { return reachesTopic(p, t, target) }
		switch {
		case t.Was == nil && hasOwn[t.Name], t.Was != nil && changesValue(t, target), slices.ContainsFunc(forAll, reaches):
			n.Set = append(n.Set, t.Name)
		case hasOwn[t.Name]:
			n.Repeated = append(n.Repeated, t.Name)
		}
		if t.Was == nil {
			n.New = append(n.New, t.Name)
		}
	}
	return n
}

// reachesTopic reports whether a setting without a name is the value of a topic that a question solves for.
func reachesTopic(p conf.Edit, t cluster.TopicChange, target string) bool {
	if rate, err := units.ParseRate(p.Value); target == "throughput" {
		return err == nil && t.Produce == rate
	}
	timeKey, sizeKey := t.Log.LocalRetentionKeys()
	return p.Is(timeKey, sizeKey) && t.Input().Get(p.Key) == p.Value
}

// changesValue reports whether a change gives an existing topic another value of those that a question solves for. Of a tiered topic,
// that is the local retention.
func changesValue(t cluster.TopicChange, target string) bool {
	oldTime, oldSize := t.Old.LocalRetention()
	time, size := t.Log.LocalRetention()
	switch target {
	case "throughput":
		return t.ChangesThroughput()
	case "retention.bytes":
		return size != oldSize
	}
	return time != oldTime || t.RetentionAssumed && t.Input().IsSet("retention.ms")
}
