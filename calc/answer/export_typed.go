package answer

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/effect"
)

// This file exports the change of a topic that nobody has read from a broker.

// addTyped adds the change of a topic whose config of today was only typed or declared. Its resource has more than the plan knows, so
// only the changed lines are written, and no undo command restores a value that nobody has read.
func (p *planExport) addTyped(t scenario.StatedTopic, own conf.Edits, today scenario.TypedToday) {
	var ofBrokers conf.Edits
	for _, s := range t.Shared {
		if row, _, _ := core.SettingOf(s.Key); !row.Own && !scenario.HasValue(today.Shared, s) && slices.Contains(p.resolved.source.in.Input.Settings, s) {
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
