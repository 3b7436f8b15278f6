package scenario

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/inventory"
)

// LimitedMetadata returns the tiered topics with the defaults of their service, for a question about something else. It returns nil if the
// input shows no such topic, or nothing that limits their metadata.
func (s *Scenario) LimitedMetadata() *MetadataCheck {
	if !s.Input.mayBeTiered() {
		return nil
	}
	s = s.withNamedSettings()
	c := s.TieredTopics()
	if len(c.Topics) == 0 || c.Hypothetical || c.AssumedTiering != nil || !c.limitsMetadata() {
		return nil
	}
	s.Input.applyServiceDefaults(c.Topics)
	return c
}

// mayBeTiered is false if the input certainly has no tiered topic. It spares most inputs a merge.
func (in *Input) mayBeTiered() bool {
	const key = "remote.storage.enable"
	turnsOn := func(setting inventory.Setting) bool {
		return setting.Key == key && strings.EqualFold(setting.Value, "true")
	}
	described := in.checks.tieredTopics != "" || in.Defaults != nil || in.hasDescription()
	_, isGiven := in.written(key)
	return described || isGiven || slices.ContainsFunc(in.Inventory.Topics, func(t inventory.Topic) bool {
		return slices.ContainsFunc(t.Settings, turnsOn)
	})
}

// withNamedSettings returns the scenario in which the settings for the selected topic have its name, because the check would
// apply them to all topics.
func (s *Scenario) withNamedSettings() *Scenario {
	if !slices.ContainsFunc(s.Input.Inventory.Topics, func(t inventory.Topic) bool { return t.Name == s.Input.Selected && t.Name != "" }) {
		return s
	}
	return s.ForTopic(s.Input.Selected)
}

// limitsMetadata reports whether any setting may limit the metadata topic. By default, none does.
func (c *MetadataCheck) limitsMetadata() bool {
	in := c.Topics[0].Input
	retention, own := c.ownOf(conf.RetentionMs)
	if !own {
		retention = in.Get(effect.MetadataRetention)
	}
	size, own := c.ownOf(conf.RetentionBytes)
	if !own {
		size, _ = in.Given("log.retention.bytes")
	}
	policy, _ := c.ownOf(conf.CleanupPolicy)
	return retention != "-1" || size != "" && size != "-1" || conf.PolicyIn(policy).Compacts()
}

// Unbounded returns the part of the finding that follows from the settings. ok is false if any metadata can be deleted. That is enough for a picture,
// which draws the segments at risk, but no size of the metadata topic.
func (c *MetadataCheck) Unbounded() (f core.MetadataFinding, ok bool) {
	f, err := c.Check.Run(func(int64) bool { return false }) // a canceled run has only that part
	isCompacted := slices.ContainsFunc(f.Traps, func(t core.Trap) bool { return t.Kind == core.TrapCompacted })
	if err != nil || f.Retention >= 0 || f.Config.Log.RetentionBytes >= 0 || isCompacted {
		return f, false
	}
	f.Verdict, f.Covered = core.VerdictUnbounded, true
	return f, true
}
