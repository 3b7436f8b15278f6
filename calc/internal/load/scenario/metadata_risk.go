package scenario

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// MetadataRisk is what the check of __remote_log_metadata says about a scenario whose question is another one.
type MetadataRisk struct {
	// Orphans reports that the metadata can be deleted before the segments that it describes (KAFKA-15682).
	Orphans bool
	// SizeLimited reports that the metadata topic has a size limit. That is unsafe at a higher throughput, even without Orphans.
	SizeLimited bool
	// Compacted reports that the metadata topic is compacted, which implies Orphans.
	Compacted bool
	// HasTopics is false if a topic with the broker defaults stands in for the tiered topics.
	HasTopics bool

	Topics    []string     // those that are concerned, the longest retention first; a topic without a name is ""
	Kept      units.Millis // the longest retention of a tiered topic; negative if it is unlimited
	Retention units.Millis // of the metadata topic; negative if it is unlimited
	Advised   units.Millis // a safe retention for it; negative if only an unlimited one is safe
}

// TooShort reports whether the retention time of the metadata is a cause of the risk.
func (r *MetadataRisk) TooShort() bool { return r.Orphans && r.Advised != r.Retention }

// MetadataRisk checks the retention of the metadata topic as [Scenario.Metadata] does. It returns nil if the input shows no tiered
// topic, or nothing that limits the metadata. wanted may be nil; if it returns false, the result must be discarded.
func (s *Scenario) MetadataRisk(wanted func() bool) *MetadataRisk {
	if wanted == nil {
		wanted = func() bool { return true }
	}
	if !s.mayBeTiered() {
		return nil
	}
	s = s.withNamedSettings()
	c := s.TieredTopics()
	if len(c.Topics) == 0 || c.Hypothetical || c.AssumedTiering != nil || !c.limitsMetadata() {
		return nil
	}
	s.applyServiceDefaults(c.Topics)
	topics := slices.Clone(c.Topics)
	stable.Sort(topics, func(a, b core.TopicInput) int { return cmp.Compare(keptFor(b), keptFor(a)) })
	check, err := core.NewMetadataCheckWith(c.Topics, c.Own, wanted)
	if err != nil { // there are too many topics, or the check rejects a setting that the question accepts
		check, err = core.NewMetadataCheckWith([]core.TopicInput{retentionOnly(topics[0])}, c.Own, wanted)
	}
	if err != nil {
		return nil
	}
	c.Check = &check
	f, err := c.Run(func(int64) bool { return wanted() })
	if err != nil || !wanted() || f.Verdict == core.VerdictUnbounded {
		return nil
	}
	risk := riskOf(&f, topics)
	risk.HasTopics = !c.LacksTopics
	return risk
}

// riskOf summarizes a finding. The topic with the longest retention is the first.
func riskOf(f *core.MetadataFinding, topics []core.TopicInput) *MetadataRisk {
	tooShort := f.Retention >= 0 && (!f.Least.OK || f.Retention < f.Least.Time)
	r := &MetadataRisk{
		Orphans: tooShort || f.Verdict == core.VerdictAtRisk, SizeLimited: f.Config.Log.RetentionBytes >= 0,
		Kept: keptFor(topics[0]), Retention: f.Retention, Advised: f.Retention, Compacted: f.Config.Log.Compact,
	}
	if tooShort {
		r.Advised = f.Least.Advised
	}
	margin := units.Millis(0)
	if f.Least.OK {
		margin = f.Least.Time - r.Kept
	}
	for i, t := range topics {
		outlives := tooShort && keptFor(t) > f.Retention-margin
		orphaned := slices.ContainsFunc(f.Topics, func(risk core.TopicRisk) bool { return risk.Name == t.Name && risk.AtRisk() })
		if outlives || orphaned || i == 0 && tooShort {
			r.Topics = append(r.Topics, t.Name)
		}
	}
	if r.Kept == units.Never {
		r.Kept = units.Unlimited
	}
	return r
}

// keptFor returns the retention.ms of a topic, or [units.Never] if it has no limit.
func keptFor(t core.TopicInput) units.Millis {
	text, _ := t.Input.KafkaValue("retention.ms")
	kept, err := units.ParseMillis(text)
	if err != nil || kept < 0 {
		return units.Never
	}
	return kept
}

// retentionOnly returns one partition of a topic, with only the settings that decide how long metadata must be retained.
func retentionOnly(t core.TopicInput) core.TopicInput {
	var in core.Input
	for _, key := range []string{"kafka.version", "remote.storage.enable", "retention.ms", "message.timestamp.type", effect.MetadataRetention} {
		_ = in.Set(key, t.Input.Get(key)) // the check validates it
	}
	if value, given := t.Input.Given("log.retention.bytes"); given {
		_ = in.Set("log.retention.bytes", value)
	}
	return core.TopicInput{Name: t.Name, Input: in}
}

// mayBeTiered is false if the input certainly has no tiered topic. It spares most inputs a merge.
func (s *Scenario) mayBeTiered() bool {
	const key = "remote.storage.enable"
	turnsOn := func(setting inventory.Setting) bool {
		return setting.Key == key && strings.EqualFold(setting.Value, "true")
	}
	described := s.Input.checks.tieredTopics != "" || s.Input.Defaults != nil || s.Input.hasDescription()
	return described || s.Given(key) != nil || slices.ContainsFunc(s.Input.Inventory.Topics, func(t inventory.Topic) bool {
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
