package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// NormalAt returns when no topic has the records of a load or the gap of a cut any more, or 0 without either.
func NormalAt(d *Description) (last units.Millis) {
	for i := range d.Topics {
		if t := &d.Topics[i]; t.cut.Ends() && !t.Load().Ends() {
			last = max(last, d.refilledAt(t))
		} else {
			last = max(last, d.normalAt(t))
		}
	}
	return last
}

// LastPeak returns the whole days after which neither a load nor the refill of a cut raises the usage, or 0 without either. A long retention
// may refill for years, of which only the first counts.
func LastPeak(d *Description) (last units.Millis) {
	for i := range d.Topics {
		t := &d.Topics[i]
		last = max(last, t.Load().To, min(d.refilledAt(t), t.cut.To+PlannedTime))
	}
	return (last + units.Day - 1) / units.Day * units.Day
}

// FreedLater returns what the cuts that wait for a load would delete if they were made today.
func (delta *Delta) FreedLater() (all units.Bytes) {
	for _, t := range delta.Topics() {
		if t.cut.From > 0 {
			t.Topic = DuringCut(t.Topic)
			_, freed := t.Freed()
			all = intmath.Add(all, freed)
		}
	}
	return all
}

// OnlyLowersLimits reports whether the topics of a comparison keep their configs, apart from retention limits that fall.
func (delta *Delta) OnlyLowersLimits() bool {
	return !slices.ContainsFunc(delta.Topics(), func(t TopicChange) bool {
		rest := t.Log
		rest.RetentionMs, rest.RetentionBytes = t.Old.RetentionMs, t.Old.RetentionBytes
		rest.LocalRetentionMs, rest.LocalRetentionBytes = t.Old.LocalRetentionMs, t.Old.LocalRetentionBytes
		return t.Was == nil || rest != t.Old || keepsLonger(t.Old, t.Log)
	})
}
