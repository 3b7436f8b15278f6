package brief

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// This file has the words for risks that every question reports.

// Orphans is [CanOrphan] in fewer words, which leave room for the answer to another question.
type Orphans struct{}

// Phrase implements [Part].
func (Orphans) Phrase(w Words) Phrase { return w.Say("a restart can make remote data unreadable") }

// ShortMetadata is the cause of [Orphans] if the retention time of the metadata is too short. A negative time is unlimited.
type ShortMetadata struct {
	Topics                   []string // a topic without a name is ""
	Kept, Retention, Advised units.Millis
}

// Phrase implements [Part].
func (m ShortMetadata) Phrase(w Words) Phrase {
	subject := "the topic"
	if len(m.Topics) > 1 {
		subject = w.Say("topic %s (and %d more)", textfmt.Shown(m.Topics[0]), len(m.Topics)-1).String()
	} else if len(m.Topics) == 1 && m.Topics[0] != "" {
		subject = w.Say("topic %s", textfmt.Shown(m.Topics[0])).String()
	}
	kept := w.Say("for %s", m.Kept)
	if m.Kept < 0 {
		kept = w.Say("without a time limit")
	}
	advised := "-1"
	if m.Advised >= 0 {
		advised = m.Advised.Text()
	}
	if m.Kept >= 0 && m.Retention >= m.Kept {
		return w.Say("%s is retained for %s, but %s can keep its segments longer than its retention of %s (KAFKA-15682). Set retention.ms=%s on %s",
			core.MetadataTopicName, m.Retention, subject, m.Kept, advised, core.MetadataTopicName)
	}
	return w.Say("%s is retained for only %s, but %s keeps its segments %s (KAFKA-15682). Set retention.ms=%s on %s",
		core.MetadataTopicName, m.Retention, subject, kept, advised, core.MetadataTopicName)
}

// LimitedMetadata says that the metadata topic has a size limit.
type LimitedMetadata struct{}

// Phrase implements [Part].
func (LimitedMetadata) Phrase(w Words) Phrase {
	return w.Say("%s has a size limit, which can orphan remote segments (KAFKA-15682). Set retention.bytes=-1 on it", core.MetadataTopicName)
}

// SafeMetadata says that the metadata has a retention time, and that it is long enough.
type SafeMetadata struct {
	Retention units.Millis
	HasTopics bool // otherwise it is long enough only for an assumed topic
}

// Phrase implements [Part].
func (m SafeMetadata) Phrase(w Words) Phrase {
	if !m.HasTopics {
		return w.Say("%s is retained for %s, which is unsafe if a tiered topic keeps its segments that long. The files show no topics",
			core.MetadataTopicName, m.Retention)
	}
	return w.Say("the remote log metadata is safe: its retention of %s outlasts every remote segment", m.Retention)
}

// CutShort says that a size limit deletes records before the retention time that was asked for.
type CutShort struct {
	Topic        string // such as "topic orders"
	Kept, Wanted units.Millis
	Limit        units.Bytes
	Default      bool // nobody has set the limit; it is the service's default
	ByTime       bool // a retention.ms of Kept is the cause, and not a size limit
}

// Phrase implements [Part].
func (c CutShort) Phrase(w Words) Phrase {
	topic := Phrase{text: c.Topic}
	switch {
	case c.ByTime:
		return w.Say("%s keeps only %s of data, not the %s of keep, because of retention.ms=%s", topic, c.Kept, c.Wanted, c.Kept.Text())
	case c.Default:
		return w.Say("%s keeps only about %s of data, not %s, because of the default retention.bytes=%s", topic, c.Kept, c.Wanted, c.Limit.ShortText())
	}
	return w.Say("%s keeps only about %s of data, not %s, because of retention.bytes=%s", topic, c.Kept, c.Wanted, c.Limit.ShortText())
}

// LossOn is a loss of records at one of several services.
type LossOn struct {
	Service string
	Loss    Part
}

// Phrase implements [Part].
func (c LossOn) Phrase(w Words) Phrase { return w.Say("on %s, %s", c.Service, c.Loss) }

// KeptOnly is [CutShort] for a headline.
type KeptOnly struct{ Kept, Wanted units.Millis }

// Phrase implements [Part].
func (k KeptOnly) Phrase(w Words) Phrase {
	return w.Say("records stay for %s, not %s", k.Kept, k.Wanted)
}

// MayCutShort is [CutShort] for a default size limit and an unknown throughput.
type MayCutShort struct {
	Topic  string
	Wanted units.Millis
	Limit  units.Bytes
	Rate   units.ByteRate // the highest per partition at which Wanted is kept
}

// Phrase implements [Part].
func (c MayCutShort) Phrase(w Words) Phrase {
	return w.Say("above %s per partition, %s keeps less than %s of data, because of the default retention.bytes=%s",
		c.Rate, c.Topic, c.Wanted, c.Limit.ShortText())
}

// OffsetsGrow continues a headline about disks whose brokers have no log cleaner.
type OffsetsGrow struct{}

// Phrase implements [Part].
func (OffsetsGrow) Phrase(w Words) Phrase {
	return w.Say("but %s grows without limit", "__consumer_offsets")
}

// CleanerOff is the setting that disables the log cleaner.
type CleanerOff conf.Edit

// Phrase returns the cause and the step.
func (c CleanerOff) Phrase(w Words) Phrase {
	return w.Say("the log cleaner is disabled (%s=%s), so %s is never compacted. Make sure that the disks have room for a cleaning, then enable it and restart the brokers",
		c.Key, c.Value, "__consumer_offsets")
}

// NoController is a controller that does not answer, with the brokers that do not answer either. Without a controller, nothing
// fences a dead broker, so the metadata still lists it.
type NoController Some

// Phrase says that the quorum may be lost.
func (n NoController) Phrase(w Words) Phrase {
	switch n.Count {
	case 0:
		return w.Say("the controller does not answer, so the quorum may be lost")
	case 1:
		return w.Say("the controller and broker %s do not answer, so the quorum may be lost", n.Names)
	}
	return w.Say("the controller and brokers %s do not answer, so the quorum may be lost", n.Names)
}

// IgnoredKey is a name that looks like a broker's setting, but that Kafka does not have.
type IgnoredKey struct {
	Typed, Real string
	Applied     bool // the figures use its value
}

// Phrase returns words such as "Kafka ignores log.retention.days: the real key is log.retention.hours".
func (k IgnoredKey) Phrase(w Words) Phrase {
	return w.Say("Kafka ignores %s: the real key is %s", k.Typed, k.Real)
}

// OfFigures qualifies an answer that has used the value. Otherwise it is empty.
func (k IgnoredKey) OfFigures(w Words) Phrase {
	if k.Applied {
		return w.Say("the figures hold only once you set %s", k.Real)
	}
	return Phrase{}
}

// OfLog says what the name means for a log that somebody has observed.
func (k IgnoredKey) OfLog(w Words) Phrase {
	return w.Say("a broker starts with this line, but keeps its default. That probably explains what you see. "+
		"Setting %s can delete the records that are stored today", k.Real)
}
