package problem

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file writes settings so that they take effect if the user adds them to the input.

// hasOwn reports whether the user has entered a key with the name of a topic. That wins over the same key without a name, except in a plan.
func (p *Problem) hasOwn(t *cluster.Topic, key string) bool {
	return p.hasTyped(t, key) && !p.input.HasRows
}

// hasTyped reports whether the input has a key with the name of a topic.
func (p *Problem) hasTyped(t *cluster.Topic, key string) bool {
	return slices.ContainsFunc(p.input.Settings, func(e conf.Edit) bool { return e.Topic == t.Name && e.Key == key })
}

// ForTopic returns an edit so that it changes one topic. The only topic usually needs no name.
func (p *Problem) ForTopic(t *cluster.Topic, edit conf.Edit) conf.Edit {
	if len(p.topics.Topics) > 1 || p.hasOwn(t, edit.Key) {
		return edit.For(t.Name)
	}
	return edit
}

// ForAll returns the settings that give all topics, or all disks, one value.
func (p *Problem) ForAll(edit conf.Edit) (settings conf.Edits) {
	if edit.Sets(conf.Disk) {
		return p.scenario.Offer().AsOrdered(append(conf.Edits{edit}, p.scenario.Offer().PathsWithoutSizes()...))
	}
	for i := range p.topics.Topics {
		if t := &p.topics.Topics[i]; p.hasOwn(t, edit.Key) {
			settings = append(settings, edit.For(t.Name))
		}
	}
	if len(settings) < len(p.topics.Topics) {
		settings = slices.Insert(settings, 0, edit)
	}
	return settings
}

// DiskSetting returns the value of the setting disk that gives each broker some space, and what a broker then has.
func (p *Problem) DiskSetting(perBroker units.Bytes) (value string, total units.Bytes) {
	if p.service.Limits.Scope == provider.InstanceStorage { // the setting is for the whole instance
		value, total = p.scenario.Offer().DiskSetting(units.Bytes(intmath.Mul(int64(perBroker), int64(p.brokers))), p.units)
		return value, total / units.Bytes(p.brokers)
	}
	all := int64(p.template.FewestDirs())
	described := int64(p.scenario.WithoutAddedDir(p.template).FewestDirs())
	if described < all && p.scenario.Input.AddsDiskLikeOthers() {
		value, total = p.scenario.Offer().DiskSetting(units.Bytes(intmath.MulDivUp(int64(perBroker), described, all)), p.units)
		return value, units.Bytes(intmath.MulDiv(int64(total), all, described))
	}
	return p.scenario.Offer().DiskSetting(perBroker, p.units)
}

// SolvedSettings returns the retention time or the size limit that each varied topic has among some topics, whichever is solved for.
func (p *Problem) SolvedSettings(topics *cluster.Description) (settings conf.Edits) {
	for _, i := range p.varied {
		t := &topics.Topics[i]
		in := topics.TopicInput(t)
		key := p.SolvedKey(in)
		settings = append(settings, conf.Edit{Topic: p.NameInEdits(t), Key: key, Value: in.Get(key)})
	}
	return settings
}

// NameInEdits returns the name of a topic, or "" for the only one, which needs none.
func (p *Problem) NameInEdits(t *cluster.Topic) string {
	if len(p.topics.Topics) > 1 {
		return t.Name
	}
	return ""
}
