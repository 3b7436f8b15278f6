package answer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/existing"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/infer"
)

// This file exports a comparison for all its topics. Those of the baseline exist, and its settings only describe them.

// isWhole reports whether the commands for a change need more than one topic, or the simulated placement.
func (c Change) isWhole(ctx context.Context) bool {
	today := c.today()
	if today == nil || c.FromDefaults || len(today.Input.Files) != len(c.After.in.Input.Files) { // an added file may be a new version of the topics
		return false
	}
	if c.After.MovesReplicas() {
		return true
	}
	if c.After.in.Input.Selected != "" || !c.changesMoreThanMetadata() && c.ofMetadata(export.KafkaConfigs) != nil {
		return false
	}
	_, err := c.After.edited(scenario.WithoutMetadataSettings).Topic(ctx)
	invalid, _ := errors.AsType[*Invalid](err)
	return invalid != nil && invalid.NeedsTopic || c.After.in.Input.AddedTopics() != nil
}

// today returns the cluster before the change, or nil if only files or an example stand for it. A plan may have both sides.
func (c Change) today() *scenario.Scenario {
	if c.After.in.Input.MayBeExample {
		return nil
	} else if before, _ := c.After.in.PlannedChange(); before != nil || c.Before == nil {
		return before
	}
	return c.Before.in
}

// resolve returns the change as a comparison reads it. moves asks for the placement even if only the baseline selects it.
func (c Change) resolve(ctx context.Context, moves bool) (*resolvedPlan, error) {
	s := c.After.asToday()
	r := &resolvedPlan{today: c.today(), change: &c}
	if planned, _ := s.in.PlannedChange(); planned == nil {
		r.today = r.today.AsToday()
		r.describesToday = true
		s.in = s.in.OnlyForSelected(r.today).ReachingSomeTopic(r.today)
	}
	if err := r.resolve(ctx, s, nil); err != nil {
		return nil, err
	}
	places := r.needs.Planned && (moves || r.needs.Needed || s.in.Input.AddedTopics() != nil)
	if places {
		if err := r.place(ctx, r.answer); err != nil {
			return nil, err
		}
	}
	switch {
	case r.answer != nil:
	case places:
		r.answered = answeredSettings(r.simulated)
	default:
		_, changed := compared(ctx, (&Scenario{in: r.today}).forSelected(), r.source.forSelected(), false)
		return r, r.addCounts(ctx, changed)
	}
	return r, nil
}

// exportWhole writes the commands for all topics of the change, or for the selected one.
func (c Change) exportWhole(ctx context.Context) (Exported, error) {
	if c.ofMetadata(export.KafkaConfigs) != nil {
		if _, err := Ask(ctx, c.After, Metadata{}); err != nil {
			return Exported{}, err
		}
	}
	r, err := c.resolve(ctx, false)
	if err != nil {
		return Exported{}, err
	}
	e, err := r.export(ctx, KafkaTopics)
	if name := c.After.in.Input.Selected; name != "" {
		c.nameOtherTopics(&e, name, export.KafkaConfigs)
	}
	return e, err
}

// comparedTopics is what the export of a comparison knows beyond its changed side.
type comparedTopics struct {
	before  map[string]scenario.StatedTopic
	named   map[conf.Edit]bool // the topics and Kafka's keys of the change, without their values
	unnamed []string           // the topics that a setting without their name can delete records of
	cutBy   conf.Edit          // such a setting
}

// names reports whether the change sets a key for a topic, or for all if the name is empty.
func (c comparedTopics) names(topic, key string) bool {
	return c.named[conf.Edit{Topic: topic, Key: key}]
}

// readBaseline notes the topics of today. The error is an [*Invalid].
func (p *planExport) readBaseline(ctx context.Context) error {
	topics, warnings, err := p.resolved.baseline().StatedTopics()
	if err != nil {
		return p.resolved.source.invalid(ctx, err, warnings)
	}
	c := comparedTopics{before: map[string]scenario.StatedTopic{}, named: map[conf.Edit]bool{}}
	for _, t := range topics {
		if p.resolved.guide == nil || p.resolved.guide.Created[t.Name] == nil { // the running cluster shows that a topic of a table is still missing
			c.before[t.Name] = t
		}
	}
	for _, s := range p.resolved.source.in.SettingsSince(p.resolved.today) {
		c.named[conf.Edit{Topic: s.Topic, Key: scenario.KafkaKey(s.Key)}] = true
	}
	p.compared = c
	return nil
}

// addCompared adds the difference between the two sides of a topic. own are its settings after the change.
func (p *planExport) addCompared(was, t scenario.StatedTopic, own conf.Edits) {
	had := was.With(scenario.Typed, scenario.Read, scenario.Solved)
	changed := slices.DeleteFunc(own, func(s conf.Edit) bool { return effect.HasValue(had, s) })
	var shared conf.Edits
	for _, s := range t.Shared {
		if row, _, _ := core.SettingOf(s.Key); !row.Own && p.compared.names("", s.Key) && !s.Sets(conf.RlmmConfigRemoteLogMetadataTopicRetentionMs) && !slices.Contains(shared, s) {
			shared = append(shared, s)
		}
	}
	if shared != nil {
		p.leaveToBrokers(shared)
	} else if len(changed) == 0 {
		return
	}
	before := slices.Concat(t.Today.Brokers, was.Shared, t.Today.Overrides, had)
	change := &TopicChange{
		Name: t.Name, Read: p.resolved.read[t.Name], Typed: slices.Concat(had, changed), today: p.resolved.change.todayOf(t.Name, p.resolved.today.Input.Settings),
		Before: core.InputOf(before), After: core.InputOf(slices.Concat(before, changed)),
	}
	if t.Today.Complete && t.Today.Overrides.Get("remote.storage.enable") == "" {
		change.today.Add("remote.storage.enable", "false") // no default of the brokers turns it on
	}
	unnamed := slices.DeleteFunc(slices.Concat(shared, changed), func(s conf.Edit) bool { return p.compared.names(t.Name, s.Key) })
	change.startFrom(p.current(t.Name))
	if e := change.effectOf(core.InputOf(slices.Concat(before, unnamed)), effect.SetIn); e.Loss == effect.Retained {
		worst := e.Changes[0]
		p.compared.unnamed = append(p.compared.unnamed, t.Name)
		p.compared.cutBy = conf.Edit{Key: worst.Key, Value: cmp.Or(unnamed.Get(worst.Key), worst.After)}
	}
	p.noteLoss(change, effect.SetIn)
	if t.Name == cluster.DefaultTopic && !t.Runs && change.Read == nil {
		change.Name = ""
	}
	p.altered = append(p.altered, change.settings()...)
	written := len(p.Text)
	p.alter(change)
	if len(p.Text) > written {
		p.existing = append(p.existing, t.Name)
	}
}

// unnamedLoss returns an error if a setting for all topics can delete records of one of several.
func (p *planExport) unnamedLoss() error {
	c, topics := p.compared, len(p.created)
	for name := range c.before {
		if !cluster.IsCreatedByKafka(name) {
			topics++
		}
	}
	if c.unnamed == nil || topics < 2 || p.resolved.source.in.Input.Selected != "" {
		return nil
	}
	const mostNames = 20
	return refusal(
		fmt.Sprintf("a setting without a topic's name can delete records of %s", textfmt.And(textfmt.First(c.unnamed, mostNames))),
		fmt.Sprintf("name each topic that you mean, such as %s", c.cutBy.For(c.unnamed[0])))
}

const neverShorten = "Never shorten an internal or a repartition topic."

// undescribedChange returns the change of that data, with a placeholder for the name.
func (r *resolvedPlan) undescribedChange() *TopicChange {
	before, after := existing.UndescribedConfigs(r.source.in)
	change := &TopicChange{Name: advice.PlaceholderTopic}
	for _, key := range slices.Sorted(maps.Keys(after)) {
		if slices.Contains(countKeys, key) {
			continue
		}
		if old, isStated := before[key]; isStated {
			change.today.Add(key, old)
			_ = change.Before.Set(key, old) // both sides have been simulated
		}
		_ = change.After.Set(key, after[key])
	}
	return change
}

// eachUndescribed names the topics with that data. A listed topic has its own command, or must stay as it is.
func (r *resolvedPlan) eachUndescribed() string {
	in := &r.source.in.Input
	isListed := func(name string) bool { return !in.IsDiskUsage(name) && !slices.Contains(in.AddedTopics(), name) }
	if len(in.Inventory.Topics) > 0 || slices.ContainsFunc(in.Topics, isListed) {
		return "each topic that the plan does not list"
	}
	return "each topic"
}

// repeatedCut says that a script must be repeated for them, or is "" if it cuts only topics that the plan lists.
func (r *resolvedPlan) repeatedCut() string {
	var logs infer.Cache
	change := r.undescribedChange()
	if short, _ := cluster.LowerLimits(logs.Log(change.Before), logs.Log(change.After)); short == nil || !r.source.selectsDiskUsage() {
		return ""
	}
	return fmt.Sprintf("The figures are for a cut of all data in disk.used, so repeat the script for %s.", r.eachUndescribed())
}
