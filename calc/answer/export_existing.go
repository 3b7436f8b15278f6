package answer

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/effect"
)

// This file exports the changes of a plan's existing topics.

// addTyped adds the change of a topic whose config of today was only typed or declared. Its resource has more than the plan knows, so
// only the changed lines are written, and no undo command restores a value that nobody has read.
func (p *planExport) addTyped(t scenario.StatedTopic, own conf.Edits, today scenario.TypedToday) {
	var ofBrokers conf.Edits
	for _, s := range t.Shared {
		if row, _, _ := core.SettingOf(s.Key); !row.Own && !effect.HasValue(today.Shared, s) && slices.Contains(p.resolved.source.in.Input.Settings, s) {
			ofBrokers = append(ofBrokers, s)
		}
	}
	if ofBrokers != nil {
		p.leaveToBrokers(ofBrokers)
	}
	change := &TopicChange{Name: t.Name, Typed: own, Before: core.InputOf(today.Settings), After: core.InputOf(own), onlyChanged: true}
	switch {
	case change.settings() == nil && !change.changesCounts():
	case p.leavesToService(p.resolved.source, change):
	case p.format == export.Properties:
		p.warn("Changes to existing topics are not included. Export them as commands.")
		p.Incomplete = true
	default:
		change.startFrom(p.current(t.Name))
		p.noteLoss(change, effect.ConfigOf)
		p.existing = append(p.existing, t.Name)
		p.write(change)
		if read := p.resolved.read[t.Name]; read == nil || !read.Declared {
			p.warn("Today's configs were typed, and not read. Check them with kafka-configs.sh --describe before you change them.")
		} else if p.format == KafkaTopics {
			p.warn("The tool that applies your files can revert these commands. Make the same change in the files.")
		}
	}
}

// addExisting adds the difference between a running topic and the settings that the plan has chosen for it. A value that was only read
// is none of those, because a command would turn an inherited value into an override.
func (p *planExport) addExisting(t scenario.StatedTopic, own conf.Edits) {
	if t.Runs { // a count that only the sizes suggest is no change
		own = slices.DeleteFunc(own, func(s conf.Edit) bool {
			return slices.Contains(countKeys, s.Key) && t.Today.Overrides.Get(s.Key) == ""
		})
	}
	var ofBrokers conf.Edits
	for _, s := range t.Shared {
		row, synonym, _ := core.SettingOf(s.Key)
		isTyped := slices.Contains(p.resolved.source.in.Input.Settings, s) && !s.Sets(conf.RlmmConfigRemoteLogMetadataTopicRetentionMs)
		if t.Runs && isTyped && !row.Own && (row.Broker || synonym != nil) {
			ofBrokers = append(ofBrokers, s)
		}
	}
	if ofBrokers != nil {
		p.leaveToBrokers(ofBrokers)
	}
	change := changeFromToday(t, own)
	switch settings := change.settings(); {
	case t.Today.Complete:
		p.altered = append(p.altered, settings...)
		change.startFrom(p.current(t.Name))
		p.alterExisting(change)
	case settings != nil && !cluster.IsCreatedByKafka(t.Name):
		p.unread = append(p.unread, t.Name)
	}
}

// changeFromToday returns the change that gives an existing topic some settings.
func changeFromToday(t scenario.StatedTopic, own conf.Edits) *TopicChange {
	today := slices.Concat(t.Shared.Only("kafka.version"), t.Today.Brokers, t.Today.Overrides)
	return &TopicChange{
		Name: t.Name, Typed: slices.Concat(t.Today.Overrides, own), today: t.Today,
		Before: core.InputOf(today), After: core.InputOf(slices.Concat(today, own)),
	}
}

// noteLoss notes a topic that exists if its change deletes records. read is as in [TopicChange.effectOf].
func (p *planExport) noteLoss(t *TopicChange, read func(core.Input) effect.Config) {
	p.addFiles(t)
	if p.losses.name(t, t.effectOf(t.After, read)) {
		p.losing = append(p.losing, t.Name)
	}
}

// alterExisting adds the change of a topic that exists.
func (p *planExport) alterExisting(t *TopicChange) {
	p.noteLoss(t, effect.SetIn)
	if t.Diff(t.Before).Write(export.KafkaConfigs).Text != "" { // a resource is also written without a change
		p.existing = append(p.existing, t.Name)
	}
	p.alter(t)
}

func (p *planExport) alter(t *TopicChange) {
	if !p.leavesToService(p.resolved.source, t) {
		p.write(t)
		p.addUndo(t, p.format)
	}
}
