package explain

import (
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has the findings about a simulated log cleaner.

// KeysMissing is a compacted topic whose keys are assumed to be unique.
type KeysMissing struct{}

// Phrase implements [brief.Part].
func (f KeysMissing) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the size of a compacted log depends on its number of distinct keys")
}

// Describe implements [Fault].
func (f KeysMissing) Describe(w brief.Words) Description {
	return describe("The number of keys is not set", "cleanup.policy", RuleCleaned,
		w.Say("without record.keys, every key is assumed to be unique, so compaction removes no updates"),
		w.Say("set record.keys to the number of distinct keys per partition"))
}

// LongActive is an active segment that stays active for long, or is most of the log.
type LongActive struct {
	Time             units.Millis
	Bytes, Live      units.Bytes // Live is 0 unless it is much smaller
	RollKey          string
	NeverRolls, Idle bool
}

// Phrase implements [brief.Part].
func (f LongActive) Phrase(w brief.Words) brief.Phrase {
	if f.NeverRolls {
		return w.Say("the active segment does not roll in %s and reaches %s", about(f.Time), f.Bytes)
	}
	return w.Say("a segment stays active for up to %s and reaches %s", about(f.Time), f.Bytes)
}

// Describe implements [Fault].
func (f LongActive) Describe(w brief.Words) Description {
	roll := w.Say("the segment rolls by %s", f.RollKey)
	if f.Idle {
		roll = w.Say("Kafka rolls a segment only when a record is written. On an idle partition, neither segment.ms nor max.compaction.lag.ms has any effect")
	}
	return describe("The active segment is not compacted", f.RollKey, RuleCleanable, w.Say("the log cleaner never compacts the active segment"),
		when(f.Live > 0, w.Say("one record per key would use only %s", f.Live)), roll)
}

// OldTombstones is tombstones that outlive delete.retention.ms.
type OldTombstones struct{ Age, Retention, MinLag, Pause units.Millis }

// Phrase implements [brief.Part].
func (f OldTombstones) Phrase(w brief.Words) brief.Phrase {
	return w.Say("tombstones stay for up to %s, but delete.retention.ms is %s", about(f.Age), f.Retention)
}

// Describe implements [Fault].
func (f OldTombstones) Describe(w brief.Words) Description {
	wait := w.Say("the log goes without a cleaning for up to %s", about(f.Pause))
	if f.MinLag > f.Pause/2 {
		wait = w.Say("the first cleaning waits for at least %s (min.compaction.lag.ms)", f.MinLag)
	}
	return describe("Tombstones stay much longer than delete.retention.ms", "delete.retention.ms", RuleCleaned,
		w.Say("that time starts at a tombstone's first cleaning, and only a later cleaning removes it"), wait)
}

// SmallDedupeBuffer is cleanings that stop early.
type SmallDedupeBuffer struct{ Partial, Cleanings, Keys int64 }

// Phrase implements [brief.Part].
func (f SmallDedupeBuffer) Phrase(w brief.Words) brief.Phrase {
	return w.Say("%s of %s stopped early, because log.cleaner.dedupe.buffer.size has room for only %s per cleaner thread",
		textfmt.Number(f.Partial), textfmt.Count(f.Cleanings, "cleaning", "cleanings"), textfmt.Count(f.Keys, "key", "keys"))
}

// Describe implements [Fault].
func (f SmallDedupeBuffer) Describe(w brief.Words) Description {
	return describe("The dedupe buffer is too small for the keys", "log.cleaner.dedupe.buffer.size", RuleCleaner,
		w.Say("each extra cleaning rewrites the whole clean part of the log. A larger buffer needs as much more broker heap"))
}
