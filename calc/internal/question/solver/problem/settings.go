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

// TypedValue returns the value of one of the user's settings.
func TypedValue(typed conf.Edits, key string) (string, bool) {
	if i := slices.IndexFunc(typed, func(p conf.Edit) bool { return p.Target() == key }); i >= 0 {
		return typed[i].Value, true
	}
	return "", false
}

// hasOwn reports whether the user has entered a key with the name of a topic. That wins over the same key without a name, except in a plan.
func (p *Problem) hasOwn(t *cluster.Topic, key string) bool {
	_, typed := TypedValue(p.Input.Settings, t.Name+":"+key)
	return typed && !p.Input.IsPlan
}

// KeyOf returns the key that changes a setting of one topic. The only topic usually needs no name.
func (p *Problem) KeyOf(t *cluster.Topic, key string) string {
	if len(p.Topics.Topics) > 1 || p.hasOwn(t, key) {
		return t.Name + ":" + key
	}
	return key
}

// ForAll returns the settings that give all topics, or all disks, one value.
func (p *Problem) ForAll(key, value string) (settings conf.Edits) {
	if key == "disk" {
		return p.Scenario.AsOrdered(append(conf.Edits{{Key: key, Value: value}}, p.Scenario.PathsWithoutSizes()...))
	}
	for i := range p.Topics.Topics {
		if t := &p.Topics.Topics[i]; p.hasOwn(t, key) {
			settings = append(settings, conf.Edit{Topic: t.Name, Key: key, Value: value})
		}
	}
	if len(settings) < len(p.Topics.Topics) {
		settings = slices.Insert(settings, 0, conf.Edit{Key: key, Value: value})
	}
	return settings
}

// DiskSetting returns the value of the setting disk that gives each broker some space, and what a broker then has.
func (p *Problem) DiskSetting(perBroker units.Bytes) (value string, total units.Bytes) {
	if p.Service.Limits.Scope == provider.InstanceStorage { // the setting is for the whole instance
		value, total = p.Scenario.DiskSetting(units.Bytes(intmath.Mul(int64(perBroker), int64(p.Brokers))), p.Units)
		return value, total / units.Bytes(p.Brokers)
	}
	all := int64(p.Template.FewestDirs())
	described := int64(p.Scenario.WithoutAddedDir(p.Template).FewestDirs())
	if described < all && p.Scenario.AddsDiskLikeOthers() {
		value, total = p.Scenario.DiskSetting(units.Bytes(intmath.MulDivUp(int64(perBroker), described, all)), p.Units)
		return value, units.Bytes(intmath.MulDiv(int64(total), all, described))
	}
	return p.Scenario.DiskSetting(perBroker, p.Units)
}

// SolvedSettings returns the retention time or the size limit that each varied topic has among some topics, whichever is solved for.
func (p *Problem) SolvedSettings(topics *cluster.Description) (settings conf.Edits) {
	for _, i := range p.Varied {
		t := &topics.Topics[i]
		in := topics.TopicInput(t)
		key := p.SolvedKey(in)
		settings = append(settings, conf.ReadEdit(p.PrefixOf(t)+key, in.Get(key)))
	}
	return settings
}

// PrefixOf returns the start of the keys of a topic. The only topic needs no name.
func (p *Problem) PrefixOf(t *cluster.Topic) string {
	if len(p.Topics.Topics) > 1 {
		return t.Name + ":"
	}
	return ""
}
