package answer

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/existing"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// Change is a change of configs to export.
type Change struct {
	// Before is the baseline. If it is nil, the settings of After are the change, and its files are the baseline.
	Before, After *Scenario
	// Restated are settings of After that are part of the change even if Before has them. The running cluster may not.
	Restated conf.Edits
	// FromDefaults makes Kafka's defaults the baseline of the selected topic.
	FromDefaults bool
	// Write, if not nil, writes the change of each topic, for example as an edit of the file that declares it.
	Write func(*TopicChange) export.Output
	// Running, if not nil, has the files of the running cluster that After is a topic of. They show who has not read a deleted record.
	Running *Scenario
}

// Export is [Change.Export] with the undo among the warnings.
func Export(ctx context.Context, c Change, format export.Format) (export.Output, error) {
	e, err := c.Export(ctx, format)
	return e.Flat(), err
}

// Export writes the change of __remote_log_metadata, if there is one, and then that of the selected topic. Every value in
// it was read or specified, except those that keep the records of an internal topic in a resource. The error is an [*Invalid].
//
// If a change with a baseline selects none of several topics, the commands are for all of them.
func (c Change) Export(ctx context.Context, format export.Format) (Exported, error) {
	c, isNewRow := c.fromPlannedToday(ctx)
	if c.Before != nil {
		c = c.besideDiskUsage()
	}
	if !slices.Contains([]export.Format{export.JSON, export.Properties, export.Strimzi, export.Terraform}, format) {
		format = export.KafkaConfigs
	}
	switch {
	case format == export.KafkaConfigs && c.isWhole(ctx):
		return c.exportWhole(ctx)
	case (isNewRow || c.onlyCreates()) && format != export.JSON && format != export.Properties:
		return c.exportNewTopics(ctx, format)
	}
	return (&selectedExport{Change: c, format: format}).export(ctx)
}

// onlyCreates reports whether the change adds topics, and selects none that exists.
func (c Change) onlyCreates() bool {
	added := c.After.in.Input.AddedTopics()
	return added != nil && (c.After.selectsDiskUsage() || c.Before != nil && slices.Contains(added, c.After.in.Input.Selected))
}

// exportNewTopics writes what creates the topics of the change.
func (c Change) exportNewTopics(ctx context.Context, format export.Format) (Exported, error) {
	o, err := ExportTopics(ctx, c.After, nil, format)
	if name := c.After.in.Input.Selected; name != "" {
		c.nameOtherTopics(&o, name, format)
	}
	return o, err
}

// canDelete reports whether the commands for a topic can delete records that it retains today. A size limit with a threshold does not.
func (t *TopicChange) canDelete(hasThreshold bool) bool {
	known := effect.SetIn(t.Before)
	maps.Copy(known, t.stated())
	var settings []advice.Setting
	for _, s := range t.Diff(t.Before).Settings {
		isAltered := s.Scope == export.TopicScope || s.Key == effect.MetadataRetention
		if isAltered && !(hasThreshold && s.Key == "retention.bytes") {
			settings = append(settings, advice.Setting{Key: s.Key, Before: known[s.Key], After: s.After, Remove: s.Remove})
		}
	}
	return advice.EffectOf(known, settings...).Loss == effect.Retained
}

// fromPlannedToday returns the change of a plan's selected topic from what the plan knows about today, because the plan's own change
// has not been made yet. isNew reports that today's cluster lacks the topic.
func (c Change) fromPlannedToday(ctx context.Context) (_ Change, isNew bool) {
	today, planned := c.After.in.PlannedChange()
	if today == nil || c.FromDefaults {
		return c, false
	}
	changed, err := c.After.edited(scenario.WithoutMetadataSettings).Topic(ctx)
	if err != nil { // the export reports it, or is for all topics
		return c, false
	} else if slices.Contains(planned.Input.AddedTopics(), changed.topic.Name) {
		return c, true
	}
	c.Before = c.After.derived(today).edited(func(in *scenario.Input) { in.Selected = changed.topic.Name })
	return c, false
}

// nameOtherTopics makes the export of one topic incomplete if the change has others too.
func (c Change) nameOtherTopics(e *Exported, topic string, format export.Format) {
	others, remedy := targetsOf(c.ofOtherTopics(topic)), "Export each topic separately."
	if format == export.KafkaConfigs && c.Before != nil {
		remedy = "Remove --topic to export the whole change."
	}
	if others != nil {
		e.fail(fmt.Sprintf("Not included, because this export is for %s: %s. %s", cmp.Or(topic, "one topic"), textfmt.And(textfmt.First(others, 3)), remedy))
	}
}

// addMoves adds what the commands for one topic leave to a reassignment.
func (r *resolvedPlan) addMoves(ctx context.Context, e *Exported, t *TopicChange) {
	before, after := t.factors()
	switch {
	case 0 < after && after < before:
		r.needs = existing.Reassignment{Needed: true, Lowered: []string{cmp.Or(t.Name, cluster.DefaultTopic)}}
	case 0 < before && before < after:
		r.needs.Needed = true
	case r.today == nil && e.Text != "": // the settings of the brokers may only describe them
		return
	}
	if r.needs.Needed && r.needs.Planned && r.place(ctx, nil) == nil {
		r.addPlacement(ctx, e, KafkaTopics)
	} else {
		r.addUnplanned(e)
	}
}

// addedSettings returns the user's settings that are part of the change.
func (c Change) addedSettings() conf.Edits {
	var before conf.Edits
	if c.Before != nil {
		before = c.Before.in.Input.Settings
	}
	return c.added("", before, c.After.in.Input.Settings)
}

// ofOtherTopics returns the changed configs and counts that name another topic than the exported one.
func (c Change) ofOtherTopics(topic string) (others conf.Edits) {
	changed := c.addedSettings()
	if c.Before != nil {
		changed = append(changed, c.After.in.DroppedSince(c.Before.in)...)
	}
	for _, p := range changed {
		row, _, known := core.SettingOf(p.Key)
		isOfNewTopic := slices.Contains(c.After.in.Input.AddedTopics(), p.Topic)
		isChange := p.Topic != "" && known && (!row.Own || isOfNewTopic || c.changesCount(p.Topic, row.Key, p.Value))
		if isChange && p.Topic != topic && p.Topic != core.MetadataTopicName && !c.After.in.Input.SelectsItself {
			others = append(others, p)
		}
	}
	return others
}

// changesCount reports whether a setting gives a topic other partitions or replicas than the files do. Otherwise it only describes it.
func (c Change) changesCount(topic, key, value string) bool {
	return slices.ContainsFunc(c.After.Inventory().Topics, func(t inventory.Topic) bool {
		count := map[string]*inventory.Count{"partitions": t.Partitions, "replication.factor": t.Replication}[key]
		return t.Name == topic && count != nil && strconv.FormatInt(count.N, 10) != value
	})
}

// applied returns the cluster after the export of a topic. changed are the exported configs, which may reach fewer or more topics
// than the settings that they were made from.
func (c Change) applied(topic string, changed conf.Edits) *Scenario {
	if c.Running != nil {
		return c.Running.with(changed...)
	} else if c.After.in.Input.SelectsItself || topic == "" || len(c.After.Inventory().Topics) < 2 {
		return c.After.forSelected()
	}
	replaced := slices.DeleteFunc(c.ofOtherTopics(topic), func(p conf.Edit) bool { // a new topic never runs without its configs
		return slices.Contains(c.After.in.Input.AddedTopics(), p.Topic)
	})
	for _, p := range c.addedSettings() {
		if row, synonym, _ := core.SettingOf(p.Key); p.Topic == "" && synonym != nil && !row.Own && !row.Broker { // a default of all topics
			replaced = append(replaced, p)
		}
	}
	return c.After.forSelected().edited(func(in *scenario.Input) {
		in.Settings = slices.Concat(in.Settings.Except(replaced), changed)
	})
}

// unnamedInternal returns an error if settings would alter one of Kafka's own topics only because the files have no other.
func (c Change) unnamedInternal(t *TopicChange) error {
	in := c.After.in
	isNamed := in.Input.Selected != "" || len(in.Input.Files) == 0 || in.Input.Settings.Get("topic.name") != ""
	if isNamed || !cluster.IsCreatedByKafka(t.Name) || !slices.ContainsFunc(in.Input.Settings, cluster.AltersTopic) {
		return nil
	}
	return refusal(fmt.Sprintf("the only topic in the files is %s, which is one of Kafka's own", t.Name), fmt.Sprintf("to alter it, add --topic %s", t.Name))
}

func twoTopicsInJSON() error {
	return refusal(fmt.Sprintf("--format json has one topic, but the settings also change %s", core.MetadataTopicName), "export them separately")
}

// refusal returns an [*Invalid] for settings that are valid, but cannot be exported.
func refusal(problem, hint string) error {
	return invalidTopics(&scenario.Review{Arguments: []*units.FieldError{{Problem: problem, Hint: hint}}}, core.Input{}, report.ProblemsJSON)
}

// targetsOf returns the key of each setting as users write it.
func targetsOf(settings conf.Edits) (targets []string) {
	for _, p := range settings {
		targets = append(targets, p.Target())
	}
	return targets
}
