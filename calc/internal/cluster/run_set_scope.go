package cluster

import "slices"

// StepApplies reports whether a step changes the settings of a topic.
func StepApplies(s Set, t *Topic) bool { return s.Topic == "" || isNameOf(s.Topic, t) }

// changesConfig reports whether some step changes the settings of a topic.
func (d *Description) changesConfig() bool {
	return slices.ContainsFunc(d.Changes, func(c Change) bool { _, sets := c.Do.(Set); return sets })
}
