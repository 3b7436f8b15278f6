package problem

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file chooses the topics whose retention time, size limit or throughput is solved for. The others keep theirs.

// noRetention is the problem of a question about retention without a topic that it suits.
const noRetention = "retention does not apply to topics that are only compacted, or that Kafka Streams purges; solve for disk or brokers"

// chooseSolvedTopics selects the topics whose retention, size limit or throughput is solved for.
func (p *Problem) chooseSolvedTopics(topics topicStates) error {
	p.chooseNamed()
	switch {
	case p.Named != nil && p.Target.IsTopicLimit():
		return p.vary(slices.Clone(p.Named))
	case p.Question.Topic != "" && p.Target.IsTopicLimit():
		return p.chooseTopic()
	case p.Question.Topic != "" && p.Target == Throughput:
		return p.checkScaledTopic()
	case p.Target == Retention && !topics.idle: // [Problem.checkThroughput] reports idle topics
		return p.chooseVaried()
	case p.Target == SizeLimit:
		return p.chooseLimited()
	}
	return nil
}

// chooseNamed narrows a question without a topic to those of [Question.Named]. If the solved value suits none of them, it stays a
// question about all.
func (p *Problem) chooseNamed() {
	n := p.Question.Named
	if p.Question.Topic != "" {
		return
	}
	if p.Question.For == Retention && len(n.Set) == 1 && len(n.New) != 1 && !n.ForAll {
		p.Question.Topic = n.Set[0] // an error about that topic is better than a retention for the others
		return
	}
	candidates := [][]string{n.Set, n.New, n.Repeated}
	if len(n.New) == 1 {
		candidates = slices.Insert(candidates, 0, n.New)
	}
	for _, names := range candidates {
		leavesSome := false
		for i := range p.Topics.Topics {
			if t := &p.Topics.Topics[i]; p.mayVary(t) && slices.Contains(names, t.Name) {
				p.Named = append(p.Named, i)
			} else if p.Written(t) {
				leavesSome = true
			}
		}
		if p.Named == nil {
			continue
		}
		if p.Target == Throughput && !leavesSome { // the solution is the factor of all
			p.Named = nil
		}
		return
	}
}

// chooseTopic makes the topic of the question the only one whose retention is solved for.
func (p *Problem) chooseTopic() error {
	name := p.Question.Topic
	i, err := p.chosenIndex()
	if err != nil {
		return err
	}
	t := &p.Topics.Topics[i]
	key := p.SolvedKey(p.Topics.TopicInput(t))
	switch {
	// The key is empty for a topic that is only compacted. On a repartition topic, a limit would delete records that Kafka Streams has
	// not processed yet.
	case key == "" || estimate.IsRepartition(name):
		return scenario.InputError("topic", "topic %q is only compacted, or is purged by Kafka Streams; choose a topic with a retention", name)
	case p.Target == Retention && !p.Written(t): // without writes, any retention time fits; a size limit needs no throughput
		return scenario.InputError(name+":topic.produce", "topic %q has no write throughput; set one, or choose another topic", name)
	}
	// A setting for the solved key contradicts the question. It does not if a form always sends it (IgnoreSolved), or if it is today's
	// value, from which the throughput of a measured size is inferred.
	if p.hasTyped(t, key) && !p.Question.IgnoreSolved && !p.inferred() {
		return scenario.InputError(key, "%s:%s is specified and is also the value to solve for; remove it, or choose another topic", name, key)
	}
	return p.vary([]int{i})
}

func (p *Problem) chosenIndex() (int, error) {
	var names []string
	for i := range p.Topics.Topics {
		t := &p.Topics.Topics[i]
		if t.Name == p.Question.Topic {
			return i, nil
		}
		if !cluster.IsDiskUsage(t) {
			names = append(names, t.Name)
		}
	}
	if names == nil {
		return 0, scenario.InputError("topic", "unknown topic %q; the input names no topic, so remove --topic", p.Question.Topic)
	}
	return 0, scenario.InputError("topic", "unknown topic %q; the input has %s", p.Question.Topic, cluster.TopicList(names))
}

// checkScaledTopic requires a throughput that the search can start from.
func (p *Problem) checkScaledTopic() error {
	i, err := p.chosenIndex()
	if name := p.Question.Topic; err == nil && p.Topics.Topics[i].Produce.Zero() {
		return scenario.InputError(name+":topic.produce", "topic %q has no write throughput; set one, or choose another topic", name)
	}
	return err
}

// chooseVaried selects the topics whose retention is solved for: those without a retention time of
// their own, or all topics if each has one.
func (p *Problem) chooseVaried() error {
	var deleting, inherited []int // the topics that a retention time limits, and those of them without their own
	var typed string              // the key of a retention time that the user has entered
	for i := range p.Topics.Topics {
		t := &p.Topics.Topics[i]
		in := p.Topics.TopicInput(t)
		key := RetentionKey(in)
		if !p.mayVary(t) {
			continue
		}
		deleting = append(deleting, i)
		// A service's default is stored among the topic's settings, but is not the user's choice.
		if p.Service.IsDefault(t, key) || !t.Settings.Has(key) {
			inherited = append(inherited, i)
		}
		for _, e := range p.Input.Settings {
			if row, _, _ := core.SettingOf(e.Key); e.Topic == "" && row.Key == key {
				typed = e.Key
			}
		}
	}
	switch {
	case deleting == nil:
		return scenario.InputError("cleanup.policy", noRetention)
	case typed != "" && !p.Question.IgnoreSolved && !p.inferred():
		// A typed value contradicts the question. It does not if a form always sends it (IgnoreSolved), or if it is today's retention,
		// from which the throughput of a measured size is inferred.
		return scenario.InputError(typed, "%s is specified and is also the value to solve for; remove %s, or solve for another value", typed, typed)
	case inherited == nil:
		p.Varied = deleting
	default:
		p.Varied = inherited
	}
	replaced := false // whether the files have a retention time that the answer replaces
	for _, i := range p.Varied {
		t := &p.Topics.Topics[i]
		in := p.Topics.TopicInput(t)
		replaced = replaced || (in.IsSet(RetentionKey(in)) && !p.Service.IsDefault(t, RetentionKey(in)))
		t.Present = nil // the answer is for the steady state, not for today's data
	}
	// A form always sends the value, and an inferred throughput does use it, so neither gets the warning.
	if replaced && !p.Question.IgnoreSolved && !p.inferred() {
		p.warn("the retention time in the input is not used, because it is solved for")
	}
	if kept := len(deleting) - len(p.Varied); kept > 0 {
		p.warn("%s", textfmt.Count(kept, "topic keeps its own retention time", "topics keep their own retention time"))
	}
	return nil
}

// chooseLimited selects the topics that get the size limit. It leaves out those whose records Kafka or Kafka Streams needs, and
// those for which the user has entered their own.
func (p *Problem) chooseLimited() error {
	var typed string // the key of a size limit that the user has entered
	for i := range p.Topics.Topics {
		t := &p.Topics.Topics[i]
		key := SizeKey(p.Topics.TopicInput(t))
		entered := slices.ContainsFunc(p.Input.Settings, func(e conf.Edit) bool {
			row, _, _ := core.SettingOf(e.Key)
			return row.Key == key && (e.Topic == "" || e.Topic == t.Name)
		})
		switch {
		case key == "" || !p.MayCut(t): // a topic that is only compacted has no key
		case entered && !p.Question.IgnoreSolved: // with IgnoreSolved, a form sends the value although it is solved for
			typed = key
		default:
			p.Varied = append(p.Varied, i)
		}
	}
	switch {
	case p.Varied != nil && p.LimitsByTime(): // without a disk, the limit follows from the retention time
		return p.chooseTimed()
	case p.Varied != nil:
		return nil
	case typed != "" && p.Question.For != SizeLimit:
		// The user asked for a retention time, and the size limit became the target only for lack of a throughput.
		return scenario.InputError("topic.produce", "the retention time depends on the write throughput; set it, such as topic.produce=5MB/s")
	case typed != "":
		return scenario.InputError(typed, "%s is specified and is also the value to solve for; remove it, or set topic.produce and solve for retention", typed)
	}
	return scenario.InputError("cleanup.policy", noRetention)
}

// chooseTimed keeps the varied topics that have a throughput and a retention time.
func (p *Problem) chooseTimed() error {
	p.Varied = slices.DeleteFunc(p.Varied, func(i int) bool {
		t := &p.Topics.Topics[i]
		retention, _ := cluster.LogOf(p.Topics, t).LocalRetention()
		return retention < 0 || !p.Written(t)
	})
	if len(p.Varied) > 0 {
		return nil
	}
	key := "disk"
	if p.Service.Limits.Scope == provider.ReservedStorage {
		key = "storage"
	}
	return scenario.InputError(key, "%[1]s is missing; set it, such as %[1]s=2TB, or set topic.produce and retention.ms for the limit that keeps that time", key)
}

// vary makes some topics the only ones whose retention time or size limit is solved for.
func (p *Problem) vary(topics []int) error {
	p.Varied = topics
	if p.LimitsByTime() { // without a disk, the size limit follows from the retention time
		return p.chooseTimed()
	}
	if p.Target == Retention { // for a size limit, the search does the same in each attempt
		for _, i := range topics {
			p.Topics.Topics[i].Present = nil // the answer is for the steady state, not for today's data
		}
	}
	return nil
}

// countVariedApart counts the topics whose size limit is solved for at that limit, even if disk.used includes what they store today.
func (p *Problem) countVariedApart() {
	if p.Target != SizeLimit {
		return
	}
	for _, i := range p.Varied {
		cluster.CountApart(&p.Topics.Topics[i])
	}
	p.UnknownRates = cluster.UnknownRatesOf(p.Topics)
}

// mayVary reports whether the solved value decides the size of a topic, and is safe to set on it.
func (p *Problem) mayVary(t *cluster.Topic) bool {
	if p.Target == Throughput {
		return p.Written(t)
	}
	deletes := RetentionKey(p.Topics.TopicInput(t)) != "" && !estimate.IsRepartition(t.Name)
	return deletes && !p.IsSpared(t) && (p.Written(t) || p.Target == SizeLimit)
}

// MayCut is [effect.MayCut] for one of the problem's topics.
func (p *Problem) MayCut(t *cluster.Topic) bool {
	in := p.Topics.TopicInput(t)
	cluster.SetStandIn(&in, cluster.StandIn(p.Topics, t))
	return effect.MayCut(t.Name, in)
}

// IsSpared reports whether a topic keeps its retention while that of the others is solved for.
func (p *Problem) IsSpared(t *cluster.Topic) bool { return len(p.Topics.Topics) > 1 && !p.MayCut(t) }

// ScalesSome reports whether only the throughput of the question's topic is solved for, or that of the topics which a change names.
func (p *Problem) ScalesSome() bool {
	return p.Target == Throughput && (p.Question.Topic != "" || p.Named != nil)
}

// IsScaled reports whether the throughput of a topic is solved for.
func (p *Problem) IsScaled(t *cluster.Topic) bool {
	isNamed := func(i int) bool { return p.Topics.Topics[i].Name == t.Name }
	return p.Target == Throughput && (!p.ScalesSome() || t.Name == p.Question.Topic || slices.ContainsFunc(p.Named, isNamed))
}

// ChosenName returns the only topic that the question is about, or "".
func (p *Problem) ChosenName() string {
	if len(p.Named) == 1 && !cluster.IsDiskUsage(&p.Topics.Topics[p.Named[0]]) {
		return p.Topics.Topics[p.Named[0]].Name
	}
	return p.Question.Topic
}

func (p *Problem) NamesAt(indexes []int) (names []string) {
	for _, i := range indexes {
		names = append(names, p.Topics.Topics[i].Name)
	}
	return names
}

// RetentionKey returns the setting that limits how long a topic's data stays on a broker's disk. It
// is "" for a topic that is only compacted.
func RetentionKey(in core.Input) string {
	switch {
	case !in.Value(conf.CleanupPolicy).Deletes():
		return ""
	// A tiered topic stays on the broker for its local retention. If copying is disabled, Kafka applies retention.ms instead.
	case in.Value(conf.RemoteStorageEnable) && !in.Value(conf.RemoteLogCopyDisable):
		return "local.retention.ms"
	}
	return "retention.ms"
}

// SizeKey is [RetentionKey] for the size limit.
func SizeKey(in core.Input) string { return strings.Replace(RetentionKey(in), ".ms", ".bytes", 1) }

// SolvedKey returns the setting of a topic that gets the solved retention time or size limit.
func (p *Problem) SolvedKey(in core.Input) string {
	if p.Target == SizeLimit {
		return SizeKey(in)
	}
	return RetentionKey(in)
}

// TimeOnDisk returns the value of [RetentionKey] for a topic that deletes, or Unlimited if that setting is no limit.
func TimeOnDisk(in core.Input) units.Millis {
	if RetentionKey(in) == "local.retention.ms" {
		return max(in.Value(conf.LocalRetentionMs), units.Unlimited) // -2 leaves the limit to retention.ms
	}
	return in.Value(conf.RetentionMs)
}

// LimitsByTime reports whether the size limit has no disk or storage to fit.
func (p *Problem) LimitsByTime() bool {
	hasSpace := p.Disk > 0 && p.Service.PerBroker() || p.Service.Option("storage") != ""
	return p.Target == SizeLimit && !hasSpace
}

// TodaysLimit returns the size limit that the topic at an index has today, which is -1 for none.
func (p *Problem) TodaysLimit(topic int) units.Bytes {
	_, size := cluster.CurrentLog(p.Topics, &p.Topics.Topics[topic]).LocalRetention()
	return size
}

// KeepingLoads returns the whole minutes for which the varied topics must keep their records, so that a one-time load is complete, or 0.
func (p *Problem) KeepingLoads() (least units.Millis) {
	for _, i := range p.Varied {
		least = max(least, cluster.LoadedOnceIn(p.Topics.TopicInput(&p.Topics.Topics[i])))
	}
	return (least + units.Minute - 1) / units.Minute * units.Minute
}

// RemoteRetention returns the longest retention.ms if all varied topics are tiered and set one,
// because local retention cannot exceed it. Otherwise it returns Never.
func (p *Problem) RemoteRetention() (longest units.Millis) {
	for _, i := range p.Varied {
		in := p.Topics.TopicInput(&p.Topics.Topics[i])
		total := in.Value(conf.RetentionMs)
		if RetentionKey(in) != "local.retention.ms" || !in.IsSet("retention.ms") || total < 0 {
			return units.Never
		}
		longest = max(longest, total)
	}
	return longest
}
