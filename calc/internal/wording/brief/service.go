package brief

import (
	"fmt"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// This file has the parts of a check against a managed service, and of the check of the remote log metadata.

// IfEnlarged is the verdict for disks that are too small, and that a service enlarges.
type IfEnlarged struct{ Service string }

// Phrase returns the verdict with its condition.
func (e IfEnlarged) Phrase(w Words) Phrase {
	return w.Say("the data fits only if %s enlarges the disks in time:", e.Service)
}

// Reserved is the storage that a service sets aside for the topics.
type Reserved Amount

// Phrase returns words such as "the topics reserve 40 % (800 GiB of 2 TiB)".
func (r Reserved) Phrase(w Words) Phrase { return w.Say("the topics reserve %s", Amount(r)) }

// Rule says what the deciding rule is about, where its own sentence is too long.
type Rule struct {
	Key    string // a setting or an option, or ""
	OfDisk bool
}

// Phrase returns a sentence such as "The cause is retention.ms".
func (r Rule) Phrase(w Words) Phrase {
	switch {
	case r.Key != "":
		return w.Say("The cause is %s", r.Key)
	case r.OfDisk:
		return w.Say("The disk is too small")
	}
	return w.Say("The topics exceed a limit")
}

// NoLimitExceeded is the fact for a service that has no figure to show. Service is "" if the verdict names it.
type NoLimitExceeded struct{ Service string }

// Phrase returns the fact.
func (n NoLimitExceeded) Phrase(w Words) Phrase {
	if n.Service == "" {
		return w.Say("no known limit is exceeded")
	}
	return w.Say("no known limit of %s is exceeded", n.Service)
}

// OnService is a fact about a service that no verdict names.
type OnService struct {
	Service string
	Fact    Part
}

// Phrase returns the fact after the name of the service.
func (o OnService) Phrase(w Words) Phrase { return w.Say("on %s, %s", o.Service, o.Fact) }

// Needs is the settings that the topics need at a service, and that nobody has specified.
type Needs struct {
	Settings []string // as key=value
}

// Phrase returns words such as "the topics need units=10".
func (n Needs) Phrase(w Words) Phrase { return w.Say("the topics need %s", textfmt.And(n.Settings)) }

// NeedsSizeLimit is the size limits that replace a service's default, so that the topics keep their retention time.
type NeedsSizeLimit struct {
	Settings   []string // as key=value, one per topic
	MayBeLower bool     // than the limit that the topics have
}

// Phrase returns words such as "the retention time needs retention.bytes=252GB".
func (n NeedsSizeLimit) Phrase(w Words) Phrase {
	if len(n.Settings) > 1 && n.MayBeLower {
		return w.Say("%d topics need their own retention.bytes", len(n.Settings))
	}
	if len(n.Settings) > 1 {
		return w.Say("%d topics need a higher retention.bytes", len(n.Settings))
	}
	return w.Say("the retention time needs %s", n.Settings[0])
}

// DecidesLocalData is the fact for a service that tiers every topic by its own rules.
type DecidesLocalData struct{ Service string }

// Phrase returns the fact.
func (d DecidesLocalData) Phrase(w Words) Phrase {
	return w.Say("%s decides how much data stays on local disk, so the retention does not determine the disk size", d.Service)
}

// NotKafka qualifies the simulation of a log on a service that stores records in another way.
type NotKafka struct{ Service string }

// Phrase returns the warning.
func (n NotKafka) Phrase(w Words) Phrase {
	return w.Say("%s does not run Apache Kafka, so it may delete records at other times than this simulation", n.Service)
}

// Plans counts the plans of all services by their verdict.
type Plans struct{ Accept, Reject, NeedInput int }

// Phrase returns words such as "8 of 32 service plans accept this input, 13 do not, and 11 need more input".
func (p Plans) Phrase(w Words) Phrase {
	return w.Say("%d of %d service plans accept this input, %s not, and %s more input", p.Accept, p.Accept+p.Reject+p.NeedInput,
		textfmt.Count(p.Reject, "does", "do"), textfmt.Count(p.NeedInput, "needs", "need"))
}

// The verdicts of the metadata check, besides [AtRisk].
//
//text:yes
const (
	NothingToCheck Verdict = "there is nothing to check:"
	Safe           Verdict = "remote data is safe:"
	SafeBut        Verdict = "remote data is safe, but"
	NotAlwaysSafe  Verdict = "remote data may become unreadable:"
)

// AtRiskFrom is [AtRisk] from some time on.
type AtRiskFrom units.Millis

// Phrase returns words such as "at risk: once the topic is 14 d old,".
func (t AtRiskFrom) Phrase(w Words) Phrase {
	return w.Say("at risk: once the topic is %s old,", units.Millis(t))
}

// NothingTiered is the fact for input without a tiered topic.
type NothingTiered struct{}

// Phrase returns the fact.
func (NothingTiered) Phrase(w Words) Phrase { return w.Say("no topic has remote.storage.enable=true") }

// CanOrphan is the risk that remote segments outlive their metadata.
type CanOrphan struct {
	Topic string // the first at risk; "" if there is only one
}

// Phrase returns the risk.
func (o CanOrphan) Phrase(w Words) Phrase {
	if o.Topic == "" {
		return w.Say("a restart or reassignment can make remote data unreadable")
	}
	return w.Say("a restart or reassignment can make remote data of %s unreadable", o.Topic)
}

// MetadataDeletedFirst is the cause of [CanOrphan].
type MetadataDeletedFirst struct{}

// Phrase returns the cause.
func (MetadataDeletedFirst) Phrase(w Words) Phrase {
	return w.Say("%s is deleted before the segments that it describes. No broker can read or delete such orphaned segments (KAFKA-15682)", core.MetadataTopicName)
}

// OrphanedByRestart is the remote segments that a restart of all brokers orphans.
type OrphanedByRestart struct {
	At       units.Millis
	Worst    bool // nobody chose the time
	Segments int64
	Bytes    units.Bytes
}

// Phrase returns the time and the loss.
func (o OrphanedByRestart) Phrase(w Words) Phrase {
	segments := textfmt.Count(o.Segments, "segment", "segments")
	if o.Worst {
		return w.Say("if all brokers restart at %s (the worst time simulated): %s orphaned, %s", o.At.String(), segments, o.Bytes)
	}
	return w.Say("if all brokers restart at %s: %s orphaned, %s", o.At.String(), segments, o.Bytes)
}

// MetadataNeeds is the minimum safe retention of the metadata.
type MetadataNeeds units.Millis

// Phrase says "more than", because the time is rounded. A table has the exact one.
func (least MetadataNeeds) Phrase(w Words) Phrase {
	return w.Say("%s needs more than %s of retention", core.MetadataTopicName, units.Millis(least))
}

// DefaultIsSafe follows [MetadataNeeds].
type DefaultIsSafe struct{}

// Phrase returns the fact.
func (DefaultIsSafe) Phrase(w Words) Phrase { return w.Say("Kafka's default, unlimited, is safe") }

// WithDefault is the condition of a fact about metadata with Kafka's default retention.
type WithDefault struct{}

// Phrase returns the condition.
func (WithDefault) Phrase(w Words) Phrase { return w.Say("with that default") }

// MetadataKeepsGrowing is [MetadataGrows] without a throughput.
type MetadataKeepsGrowing struct{}

// Phrase returns the fact.
func (MetadataKeepsGrowing) Phrase(w Words) Phrase {
	return w.Say("%s never stops growing", core.MetadataTopicName)
}

// MetadataGrows is the yearly growth of metadata that is never deleted.
type MetadataGrows units.Bytes

// Phrase returns the growth.
func (b MetadataGrows) Phrase(w Words) Phrase {
	return w.Say("%s grows by %s per year", core.MetadataTopicName, units.Bytes(b))
}

// MetadataOutlives is the fact for metadata that is kept long enough.
type MetadataOutlives struct{}

// Phrase returns the fact.
func (MetadataOutlives) Phrase(w Words) Phrase {
	return w.Say("every remote segment is deleted before its metadata")
}

// MetadataTooShort is the reason why metadata may be deleted too early.
type MetadataTooShort struct {
	SizeLimit string // the value of retention.bytes, or "" if the cause is retention.ms
}

// Phrase returns the reason.
func (m MetadataTooShort) Phrase(w Words) Phrase {
	if m.SizeLimit == "" {
		return w.Say("the retention of %s is below the safe minimum", core.MetadataTopicName)
	}
	return w.Say("%s is limited to %s per partition, so older events are deleted regardless of retention.ms", core.MetadataTopicName, m.SizeLimit)
}

// OfMetadata is the result of the metadata check in the answer to another question.
type OfMetadata struct{ Finding Finding }

// Phrase returns the result after its subject.
func (m OfMetadata) Phrase(w Words) Phrase { return w.Say("remote log metadata: %s", m.Finding) }

// CompactedMetadata is a __remote_log_metadata with cleanup.policy=compact.
type CompactedMetadata struct{}

// Phrase says what fails.
func (CompactedMetadata) Phrase(w Words) Phrase {
	return w.Say("%s is compacted, so uploads fail and the log cleaner deletes its events, which have no key", core.MetadataTopicName)
}

// SafeIfAsProperty is the verdict on a retention of the metadata that only a broker's property shows. A negative one is unlimited.
type SafeIfAsProperty units.Millis

// Phrase returns the sentence.
func (retention SafeIfAsProperty) Phrase(w Words) Phrase {
	if retention < 0 {
		return w.Say("remote data is safe only if %s has an unlimited retention", core.MetadataTopicName)
	}
	return w.Say("remote data is safe only if %s has a retention of %s", core.MetadataTopicName, units.Millis(retention))
}

// PropertyOnlyCreates is the reason for [SafeIfAsProperty].
type PropertyOnlyCreates struct{}

// Phrase returns the sentence.
func (PropertyOnlyCreates) Phrase(w Words) Phrase {
	return w.Say("that value is from the broker's rlmm.config property, which does not change an existing topic")
}

// FitsWith labels a value with which the disks fit. until is the time for which they do, or 0 for any.
func FitsWith(value string, until units.Millis) string {
	if until > 0 {
		return fmt.Sprintf("Fits for %s with %s", format.SpellOut(format.Horizon(until)), value)
	}
	return fmt.Sprintf("Fits with %s", value)
}

// SafeWith labels a value with which no remote data is at risk.
func SafeWith(value string) string { return fmt.Sprintf("Safe with %s", value) }
