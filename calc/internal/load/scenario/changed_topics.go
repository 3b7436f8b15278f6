package scenario

import (
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/units"
)

// This file finds the topics that a change is about. One without a name is the new default, so a topic keeps the value that was typed for it.
// But if every topic has such a value, the change can only be meant to replace them. If a topic is selected, it is for that one.

// OwnValues returns the baseline's settings, as TOPIC:key, that keep a change without a name from reaching their topics. It returns nil
// for a setting that [Scenario.With] has not added, and for a default of the brokers, which Kafka never applies to such a topic.
func (in *Input) OwnValues(change conf.Edit) (own conf.Edits) {
	if _, synonym, _ := core.SettingOf(change.Key); synonym != nil || !in.isChangeForAll(change) {
		return nil
	}
	for _, p := range in.Settings {
		if p.Topic != "" && figureOf(p.Key) == figureOf(change.Key) && !in.isChanged(p) && !slices.Contains(in.spared, p) {
			own = append(own, p)
		}
	}
	return own
}

// ChangesAllTopics reports whether [Scenario.With] has added a setting of the topics without a name.
func (in *Input) ChangesAllTopics() bool {
	return slices.ContainsFunc(in.Settings, in.isChangeForAll)
}

func (c *Change) isChangeForAll(p conf.Edit) bool {
	figure := figureOf(p.Key)
	return p.Topic == "" && figure != "" && figure != "horizon" && !cluster.IsBrokerKey(figure) && c.isChanged(p)
}

// isChanged reports whether [Scenario.With] has given a setting its value.
func (c *Change) isChanged(setting conf.Edit) bool {
	return slices.ContainsFunc(c.changes, func(p conf.Edit) bool { return targetOf(withKafkaKey(p)) == targetOf(setting) })
}

// ReachingSomeTopic returns the scenario without the values of a baseline that keep a change from reaching any topic.
// A cut that ends still spares some; see [Scenario.SparingTopics].
func (s *Scenario) ReachingSomeTopic(baseline *Scenario) *Scenario {
	for _, change := range s.Input.Settings {
		if own := s.Input.OwnValues(change); own != nil && baseline.eachTopicHas(figureOf(change.Key)) {
			s = s.Edited(func(in *Input) {
				in.Settings = without(in.Settings, func(p conf.Edit) bool { return slices.Contains(own, p) })
				if in.restore.ends() && cluster.IsCutLimit(change.Key) {
					in.warn("%s replaces the value of each topic, but a cut raises none; use NAME:%[1]s to change one", change.Key)
				} else {
					in.warn("%s replaces the value of each topic; use NAME:%[1]s to change one", change.Key)
				}
			})
		}
	}
	return s.SparingTopics(baseline)
}

// eachTopicHas reports whether a figure was typed with the name of every topic.
func (s *Scenario) eachTopicHas(figure string) bool {
	return !slices.ContainsFunc(s.Description().Topics, func(t cluster.Topic) bool {
		return cluster.IsUserTopic(&t) && !slices.ContainsFunc(s.Input.Settings, func(p conf.Edit) bool {
			return p.Topic == t.Name && figureOf(p.Key) == figure
		})
	})
}

// OnlyForSelected returns the scenario in which the changes without a name apply to the topic that the user has selected, and the other
// topics keep the defaults of the baseline. Among typed topics, they would be the default of all, which no answer about one would show.
func (s *Scenario) OnlyForSelected(baseline *Scenario) *Scenario {
	s = s.withFactorOfSelected()
	isMeant := func(p conf.Edit) bool {
		return s.Input.isChangeForAll(p) && isForAllTopics(p) && !s.Input.isChanged(p.For(s.Input.Selected))
	}
	if s.Input.Selected == "" || s.Input.SharesSettings || len(s.Input.typedTopics.all()) < 2 || !slices.ContainsFunc(s.Input.Settings, isMeant) {
		return s
	}
	defaults := without(baseline.Input.Settings, func(old conf.Edit) bool {
		return !slices.ContainsFunc(s.Input.Settings, func(p conf.Edit) bool {
			return isMeant(p) && inAnyScope(p) == inAnyScope(old)
		})
	})
	return s.Edited(func(in *Input) {
		in.Settings = append(defaults, givenTo(in.Settings, isMeant, s.Input.Selected)...)
		in.changes = nil
	})
}

// withFactorOfSelected gives a change such as throughput=2x the name of the selected topic, and its duration too.
func (s *Scenario) withFactorOfSelected() *Scenario {
	factor, isForAll := s.Input.factors[""]
	if !isForAll || s.Input.Selected == "" || s.Input.SharesSettings || s.Input.loadIsOfEach || s.Input.factorIsTotal {
		return s
	}
	return s.Edited(func(in *Input) {
		in.factors = maps.Clone(in.factors)
		delete(in.factors, "")
		if _, hasOwn := in.factors[s.Input.Selected]; !hasOwn {
			in.factors[s.Input.Selected] = factor
			if lasts := in.DurationOf(s.Input.Selected); lasts > 0 {
				in.lasts = maps.Clone(in.lasts)
				delete(in.lasts, "")
				in.lasts[s.Input.Selected] = lasts
			}
		}
	})
}

// ForTopic returns the scenario in which the topic settings without a name are those of one topic, as in [Scenario.Topic].
func (s *Scenario) ForTopic(name string) *Scenario {
	return s.Edited(func(in *Input) {
		in.Settings = givenTo(in.Settings, func(p conf.Edit) bool { return p.Topic == "" && s.Input.isOfSelected(p.Key) }, name)
	})
}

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
	delta := cluster.DeltaOf(s.Description())
	if delta == nil { // the question reports the problems
		return n
	}
	isOther := func(p conf.Edit) bool { return !slices.Contains(keys, figureOf(p.Key)) }
	// A plan repeats its values for all topics in each row.
	forAll := without(s.Input.forAll, func(p conf.Edit) bool {
		return isOther(p) || effect.HasValue(s.Input.comparison.scenario.Input.forAll, p)
	})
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
				return t.Was == nil && !effect.HasValue(s.Input.comparison.scenario.Input.Settings, p) || t.Was != nil && changesValue(t, target)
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
	return time != oldTime || t.RetentionAssumed && t.Input().IsSet(conf.RetentionMs)
}
