// Package metadatarisk checks whether remote segments can outlive their metadata, for a scenario whose question is another one.
package metadatarisk

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/units"
)

// Risk is what the check of __remote_log_metadata says about a scenario.
type Risk struct {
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
func (r *Risk) TooShort() bool { return r.Orphans && r.Advised != r.Retention }

// Of checks the retention of the metadata topic as [scenario.Scenario.Metadata] does. It returns nil if the input shows no tiered
// topic, or nothing that limits the metadata. wanted may be nil; if it returns false, the result must be discarded.
func Of(s *scenario.Scenario, wanted func() bool) *Risk {
	if wanted == nil {
		wanted = func() bool { return true }
	}
	c := s.LimitedMetadata()
	if c == nil {
		return nil
	}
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
func riskOf(f *core.MetadataFinding, topics []core.TopicInput) *Risk {
	tooShort := f.Retention >= 0 && (!f.Least.OK || f.Retention < f.Least.Time)
	r := &Risk{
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
