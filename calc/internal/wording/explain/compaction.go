package explain

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file says why a compacted topic keeps its records.

// Roll is when the active segment of a compacted topic rolls.
type Roll struct {
	Bytes   units.Bytes
	Time    units.Millis
	TimeKey string // segment.ms or max.compaction.lag.ms
}

func (r Roll) rule(w brief.Words) brief.Phrase {
	if limit.IsForever(r.Time) {
		return w.Say("the active segment rolls only at %s (segment.bytes)", r.Bytes)
	}
	return w.Say("the active segment rolls at %s (segment.bytes), or at the first write after %s (%s)", r.Bytes, r.Time, r.TimeKey)
}

// addKeys asks for the key count, unless it is known.
func addKeys(known bool) []brief.Step {
	if known {
		return nil
	}
	return []brief.Step{{Type: "record.keys=N", For: TellsKeys}}
}

// Uncompacted is a compacted topic of which only the settings are known.
type Uncompacted struct {
	Roll       Roll
	DirtyRatio int64        // min.cleanable.dirty.ratio in billionths; 0 if max.compaction.lag.ms overrides it
	MinLag     units.Millis // min.compaction.lag.ms
	Tombstones units.Millis // delete.retention.ms if it was specified, and otherwise negative
	KeysKnown  bool         // record.keys is set
}

// Phrase returns why old values or tombstones are still there.
func (u Uncompacted) Phrase(w brief.Words) brief.Phrase {
	if u.Tombstones >= 0 {
		return w.Say("a tombstone stays until the active segment rolls, and then for two cleanings, %s apart", u.Tombstones)
	}
	if u.waitsForRatio() {
		return w.Say("old values stay in the active segment, and then until %s %% of the log is uncleaned (min.cleanable.dirty.ratio)", u.percent())
	}
	return w.Say("Kafka compacts old values only after the active segment rolls: at %s, or at the first write after %s", u.Roll.Bytes, u.Roll.Time)
}

// waitsForRatio reports whether segments roll so soon that the dirty ratio is the larger delay.
func (u Uncompacted) waitsForRatio() bool {
	return u.Tombstones < 0 && u.Roll.Time <= units.Hour && u.DirtyRatio >= sim.WholeRatio/10
}

func (u Uncompacted) percent() string { return textfmt.Decimal(u.DirtyRatio, 7) }

// Explain says what else delays a cleaning.
func (u Uncompacted) Explain(w brief.Words) Explanation {
	e := Explanation{Tells: "for the disk usage and a fix", Add: addKeys(u.KeysKnown)}
	if u.Tombstones >= 0 || u.waitsForRatio() { // otherwise the headline says both
		e.Causes = []brief.Part{w.Say("the active segment is never compacted"), u.Roll.rule(w)}
	}
	e.Causes = append(e.Causes, w.Say("an idle partition never rolls, whatever %s is", u.Roll.TimeKey))
	if u.DirtyRatio > 0 && !u.waitsForRatio() {
		e.Causes = append(e.Causes, w.Say("rolled segments are cleaned once they are %s %% of the log (min.cleanable.dirty.ratio)", u.percent()))
	}
	if u.MinLag > 0 {
		e.Causes = append(e.Causes, w.Say("no record is compacted before it is %s old (min.compaction.lag.ms)", u.MinLag))
	}
	return e
}

// LastValue is the age of the oldest record of a compacted topic.
type LastValue units.Millis

// Phrase returns words such as "a record of 30 d is expected: the last value of each key stays forever".
func (l LastValue) Phrase(w brief.Words) brief.Phrase {
	return w.Say("%s: compaction keeps the last value of each key forever", brief.NormalAge(l))
}

// CompactedSize is the measured size of a compacted topic.
type CompactedSize struct {
	Measured, Active units.Bytes // Active is the most that the active segments can hold of Measured
	Average          units.Bytes // of a partition
	Keys             *LiveKeys   // nil if they are unknown
	Roll             Roll
	MinLag           units.Millis // min.compaction.lag.ms
	KeysKnown        bool         // record.keys is set
}

// Phrase returns words such as "the 13 GB may all be in active segments, which Kafka never compacts".
func (c CompactedSize) Phrase(w brief.Words) brief.Phrase {
	if c.Active >= c.Measured {
		return w.Say("the %s may all be in active segments, which Kafka never compacts", c.Measured)
	}
	switch {
	case c.MinLag > 0:
		return w.Say("at least %s of the %s is live keys, or younger than min.compaction.lag.ms (%s)", c.Measured-c.Active, c.Measured, c.MinLag)
	case c.Keys != nil && c.Average > c.Keys.Peak:
		return w.Say("%s per partition is above the %s that its keys explain: the log cleaner may fall behind", c.Average, c.Keys.Peak)
	case c.Keys != nil:
		return w.Say("a size of %s is normal: a partition has up to %s of live keys, plus dirty and active segments", c.Measured, c.Keys.Live)
	}
	return w.Say("at least %s of the %s is in rolled segments: live keys, or old values that are not yet cleaned", c.Measured-c.Active, c.Measured)
}

// Explain names the settings.
func (c CompactedSize) Explain(w brief.Words) Explanation {
	e := Explanation{Tells: "for the peak and a fix", Add: addKeys(c.KeysKnown), Causes: []brief.Part{w.Say("a partition has %s on average", c.Average), c.Roll.rule(w)}}
	if c.Keys != nil {
		e.Figures = c.Keys.Explain(w).Figures
	} else if c.Active < c.Measured {
		e.Causes = append(e.Causes, w.Say("a cleaning waits for min.cleanable.dirty.ratio"))
		e.Causes = append(e.Causes, w.Say("if the topic has few keys, check in log-cleaner.log that the log cleaner is running"))
	}
	return e
}

// RetentionIgnored is a compacted topic with retention settings.
type RetentionIgnored struct{ Keys []string }

// Phrase returns words such as "retention does not apply: Kafka ignores retention.bytes unless cleanup.policy includes delete".
func (r RetentionIgnored) Phrase(w brief.Words) brief.Phrase {
	return w.Say("retention does not apply: Kafka ignores %s unless cleanup.policy includes delete", textfmt.And(r.Keys))
}

// Explain says what stays, and what the other policy would delete.
func (RetentionIgnored) Explain(w brief.Words) Explanation {
	return Explanation{Causes: []brief.Part{
		w.Say("the last record of each key stays forever, so only the number of keys bounds the size"),
		w.Say("with cleanup.policy=compact,delete, retention deletes those records too"),
	}}
}

// Describe implements [Fault].
func (r RetentionIgnored) Describe(w brief.Words) Description {
	return describe("Retention does not apply to this compacted topic", "cleanup.policy", RuleCleanable, r.Explain(w).Causes...)
}

// CleanerDisabled is a compacted topic on brokers without a log cleaner.
type CleanerDisabled struct {
	Key, Value string
	Daily      brief.Part // the growth, or nil
	Delete     bool       // cleanup.policy includes delete
}

// Phrase returns words such as "nothing is ever compacted: the log cleaner is disabled (log.cleaner.enable=false)".
func (c CleanerDisabled) Phrase(w brief.Words) brief.Phrase {
	if c.Delete {
		return w.Say("nothing is ever compacted, and retention does not apply either: the log cleaner is disabled (%s=%s)", c.Key, c.Value)
	}
	return w.Say("nothing is ever compacted: the log cleaner is disabled (%s=%s)", c.Key, c.Value)
}

// Describe implements [Fault].
func (c CleanerDisabled) Describe(w brief.Words) Description {
	return describe("The log cleaner is disabled", c.Key, RuleCleaner, c.Daily)
}

// TellsKeys is what the number of keys adds to an answer for unique keys.
const TellsKeys = "the distinct keys per partition, for the size after compaction"

// LiveKeys is what the keys of one partition need.
type LiveKeys struct {
	Keys, Replicas int64
	Live           units.Bytes     // one record per key
	Peak           units.Bytes     // the worst case up to Rate, with dirty segments and the log cleaner's copies
	Rate           measured.PerDay // of the partition
	SizeKnown      bool            // record.value is set
}

// Phrase returns words such as "a partition compacts to about 1 GiB, and needs at most 5.2 GiB up to 1 MB/s".
func (k LiveKeys) Phrase(w brief.Words) brief.Phrase {
	return w.Say("a partition compacts to about %s, and peaks at %s or less while writes stay below %s", k.Live, k.Peak, k.Rate.Text(format.Decimal))
}

// Explain shows the arithmetic.
func (k LiveKeys) Explain(w brief.Words) Explanation {
	e := Explanation{Tells: "for the peak", Figures: [][]string{
		{"Live keys", cell(w, k.Live), w.Say("%s of %s per partition", textfmt.Count(k.Keys, "record", "records"), k.Live/units.Bytes(k.Keys)).String()},
		{"Worst case", cell(w, k.Peak), "with dirty segments and the log cleaner's copies"},
	}}
	if k.Replicas > 1 {
		e.Figures = append(e.Figures, []string{"Whole topic", cell(w, outcome.Times(k.Peak, k.Replicas)), "in the worst case, with all replicas"})
	}
	if !k.SizeKnown {
		e.Add = []brief.Step{{Type: "record.value=SIZE", For: "the record size is assumed"}}
	}
	return e
}

// CopiesFill is a disk that holds the size limits of compacted topics, but not a second copy.
type CopiesFill struct {
	Disk         brief.Fullest
	brief.Amount // at the limits
}

// Phrase implements [brief.Part].
func (c CopiesFill) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the log cleaner's copies can fill %s, although the size limits add up to only %s", c.Disk, format.Share(c.Bytes, c.Size))
}

// Explain names the rule.
func (CopiesFill) Explain(w brief.Words) Explanation {
	return Explanation{Tells: "and record.keys=N, for a verdict", Causes: []brief.Part{
		w.Say("a cleaning copies the last record of each key, and the old segments stay for file.delete.delay.ms"),
	}}
}
