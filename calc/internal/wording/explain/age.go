package explain

import (
	"cmp"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file says how long records stay.

// Stay is how long records stay at any throughput.
type Stay struct {
	limit.Ages
	Quiet measured.PerDay // the throughput of a partition below which a segment rolls by time
	Disk  PerRate
	Total units.Millis // retention.ms of a tiered topic; negative if it is unlimited
}

// Phrase returns words such as "records stay for at least 1 d, and for up to 8 d on a quiet partition".
func (s Stay) Phrase(w brief.Words) brief.Phrase {
	subject := w.Say("records stay")
	if s.Local {
		subject = w.Say("brokers keep records")
	}
	if s.Retention == 0 && !s.Local {
		return w.Say("records stay only until the next retention check, which runs every %s", s.Check)
	}
	if s.Merged {
		return w.Say("Kafka can delete even the last value of a key after %s, and does so when its partition is idle for that long", s.Retention)
	}
	if s.Retention < s.Check && s.Check <= s.Segment && s.Segment <= limit.Forever && !s.Local && s.Least > 0 {
		return w.Say("retention checks run only every %s, and records can stay for up to %s while writes continue", s.Check, about(s.Most))
	}
	if s.Least == 0 {
		return w.Say("%s %s", subject, s.longest(w))
	}
	return w.Say("%s for at least %s, and %s", subject, s.Least, s.longest(w))
}

func (s Stay) longest(w brief.Words) brief.Phrase {
	switch {
	case s.Segment > limit.Forever:
		return w.Say("on a quiet partition until their segment is full")
	case s.Idle:
		return w.Say("for %s or longer on a quiet partition", about(s.Most))
	case s.Check > s.Segment:
		return w.Say("for up to %s: retention checks run only every %s", s.most(w), s.Check)
	}
	return w.Say("for up to %s on a quiet partition", s.most(w))
}

// most returns the longest time, or how much it exceeds the shortest if rounding would hide that.
func (s Stay) most(w brief.Words) brief.Phrase {
	if s.Least > 0 && about(s.Most) <= s.Least {
		return w.Say("%s longer", about(s.Most-s.Least))
	}
	return w.Say("%s", about(s.Most))
}

// Explain says why, and how much disk the records need.
func (s Stay) Explain(w brief.Words) Explanation {
	e := Explanation{Figures: [][]string{{"Disk usage", s.Disk.perRate(w).String()}}, Tells: "for the disk usage", OrSize: true}
	if s.Disk.Cleaned {
		e.Figures[0][0] = "Log size"
		e.Figures = append(e.Figures, []string{"Disk usage", "up to as much again for each copy that the log cleaner makes"})
	}
	if s.Retention == 0 && !s.Local {
		return e
	}
	if s.Local {
		e.Causes = append(e.Causes, w.Say("Kafka uploads only rolled segments, and deletes the local copy %s after its newest record", s.Retention))
	} else {
		e.Causes = append(e.Causes, w.Say("Kafka deletes a segment %s after its newest record", s.Retention))
	}
	switch {
	case s.Check > s.Segment:
		e.Causes = append(e.Causes, w.Say("the next retention check then notices it (%s)", checkKey(s.Merged)))
	case s.Segment <= limit.Forever:
		e.Causes = append(e.Causes, w.Say("below %s per partition, a segment stays active for %s (segment.ms)", rate(s.Quiet), s.Segment))
	}
	if s.Merged {
		e.Causes = append(e.Causes, w.Say("each cleaning also merges old segments with newer ones, up to segment.bytes"))
	}
	if s.Idle {
		e.Causes = append(e.Causes, w.Say("before Kafka 3.7, an idle partition never rolls"))
	} else if !s.Local && !s.Merged {
		e.Causes = append(e.Causes, emptied(w, s.Retention))
	}
	if s.Local && s.Total >= 0 {
		e.Figures = append(e.Figures, []string{"Remote storage", w.Say("%s per 1 MB/s, for %s", limit.During(s.Total, 1), s.Total).String()})
	}
	return e
}

// emptied corrects the belief that the active segment is never deleted.
func emptied(w brief.Words, retention units.Millis) brief.Phrase {
	return w.Say("after %s without a write, the active segment is deleted too", retention)
}

func checkKey(compacted bool) string {
	if compacted {
		return "log.cleaner.backoff.ms"
	}
	return "log.retention.check.interval.ms"
}

// StayRemote is how long the records of a tiered topic stay readable.
type StayRemote units.Millis

// Phrase returns words such as "remote storage keeps records for up to 8 d".
func (s StayRemote) Phrase(w brief.Words) brief.Phrase {
	return w.Say("remote storage keeps records for up to %s on a quiet partition, because it too deletes whole segments", about(units.Millis(s)))
}

// StayEffect is the effect of a fix on the age of records.
type StayEffect units.Millis

// Phrase returns words such as "records stay for up to 1 d 2 h".
func (s StayEffect) Phrase(w brief.Words) brief.Phrase {
	return w.Say("records stay for up to %s", about(units.Millis(s)))
}

// CompactedStay is the highest age of a record in a compacted log after a fix, if every key is unique.
type CompactedStay struct {
	Age        units.Millis
	StillRises bool // as in [Outlives]
}

// Phrase returns words such as "records stay for up to 30 d if no key repeats".
func (s CompactedStay) Phrase(w brief.Words) brief.Phrase {
	if s.StillRises {
		return w.Say("records stay for at least %s if no key repeats", about(s.Age))
	}
	return w.Say("%s if no key repeats", StayEffect(s.Age))
}

// Delay is the largest part of the time by which a record outlives its retention time.
type Delay outcome.Cause

// Phrase returns words such as "a segment stays active for up to 7 d", or none for a cause that blocks deletion.
func (d Delay) Phrase(w brief.Words) brief.Phrase {
	switch d.Kind {
	case outcome.WholeSegments:
		return w.Say("a segment stays active for up to %s", about(d.Time))
	case outcome.RetentionCheck:
		return w.Say("retention checks run only every %s", d.Time)
	case outcome.FutureTimestamp:
		return w.Say("timestamps are %s in the future", d.Time)
	case outcome.MergedSegments:
		return w.Say("each cleaning merges old segments with newer ones")
	}
	return brief.Phrase{}
}

// explain names the rule and the settings behind a delay.
func (d Delay) explain(w brief.Words) []brief.Part {
	switch d.Kind {
	case outcome.WholeSegments:
		rolls := w.Say("a segment rolls at segment.bytes or segment.ms")
		if d.Key == "segment.index.bytes" {
			rolls = w.Say("a segment also rolls when one of its indexes is full")
		}
		return []brief.Part{w.Say("Kafka deletes only whole segments, and only once their newest record has expired"), rolls}
	case outcome.RetentionCheck:
		return []brief.Part{w.Say("an expired segment stays until the next check (%s)", cmp.Or(d.Key, outcome.CheckKey))}
	case outcome.MergedSegments:
		return []brief.Part{w.Say("a merged segment grows up to segment.bytes, and is deleted only once its newest record has expired")}
	}
	return nil
}

// OldRecord is an observed age above the retention time that the settings explain.
type OldRecord struct {
	Age, Most units.Millis // Most is 0 if there is no maximum
	Delay     Delay
	Retention units.Millis
	Written   bool // its throughput is known, so the partition is not idle
	Busy      bool // a pause in the writes can empty the partition, because Retention is short or the throughput is zero
	IfQuieter bool // Age is slightly above Most, so a segment must have filled more slowly than at the specified throughput

	Quiet measured.PerDay // the throughput of a partition below which Age is normal; 0 if the input has a throughput or a size
}

// Phrase returns words such as "6-day-old records are normal: these settings keep records for up to 8 d".
func (o OldRecord) Phrase(w brief.Words) brief.Phrase {
	if o.Busy {
		return w.Say("%s in the active segment only if writes never pause for %s", brief.NormalAge(o.Age), o.Retention)
	}
	if o.IfQuieter {
		return w.Say("%s at a slightly lower throughput; at this one, records stay for up to %s", brief.NormalAge(o.Age), about(o.Most))
	}
	normal := w.Say("%s", brief.NormalAge(o.Age))
	if o.Quiet > 0 {
		normal = w.Say("%s below %s per partition", normal, rate(o.Quiet))
	}
	if o.Most == 0 {
		return w.Join(": ", normal, o.Delay)
	}
	return w.Say("%s: these settings keep records for up to %s", normal, about(o.Most))
}

// sum returns the retention time and the delay, which add up to the age.
func (o OldRecord) sum(w brief.Words) brief.Phrase {
	if o.Delay.Kind == outcome.WholeSegments {
		return w.Say("a record spends up to %s in the active segment before the retention of %s begins", about(o.Delay.Time), o.Retention)
	}
	return w.Say("retention is %s, and %s", o.Retention, o.Delay)
}

// Explain names the rule and the highest age.
func (o OldRecord) Explain(w brief.Words) Explanation {
	e := Explanation{Causes: append([]brief.Part{o.sum(w)}, o.Delay.explain(w)...), Tells: "for the disk usage", OrSize: true}
	if o.Delay.Kind == outcome.WholeSegments && o.Most > 0 {
		rolls := w.Say("Kafka deletes only whole segments, which roll at segment.bytes or segment.ms")
		if o.Delay.Key == "segment.index.bytes" {
			rolls = w.Say("Kafka deletes only whole segments, and these roll when an index is full (segment.index.bytes)")
		}
		e.Causes = []brief.Part{o.sum(w), rolls}
		if !o.Written {
			e.Causes = append(e.Causes, emptied(w, o.Retention))
		}
	}
	if o.Most > 0 && o.Busy {
		e.Figures = [][]string{StayAtMost(o.Most)}
	}
	return e
}

// StayAtMost returns the row of a table for a bound of the record age, which it rounds up.
func StayAtMost(bound units.Millis) []string {
	unit := units.Minute
	if bound < 10*units.Minute {
		unit = units.Second
	}
	return []string{"Records stay", format.ExactDuration((bound + unit - 1) / unit * unit), "at most"}
}

// YoungRecord is the age of an oldest record that has not expired.
type YoungRecord struct {
	Age, Retention units.Millis
	Topic          string          // as a word of a shell command, or ""
	Limited        measured.PerDay // the throughput of a partition at which retention.bytes keeps only Age; 0 without a limit
}

// Phrase returns words such as "these settings delete nothing younger than 1 d".
func (y YoungRecord) Phrase(w brief.Words) brief.Phrase {
	if y.Limited > 0 {
		return w.Say("%s keeps only %s of records, not %s, at %s per partition", "retention.bytes", y.Age, y.Retention, rate(y.Limited))
	}
	return w.Say("these settings delete nothing younger than %s, so missing records have another cause", y.Retention)
}

// Explain lists what else deletes records early.
func (y YoungRecord) Explain(w brief.Words) Explanation {
	all := []Hypothesis{{Suspect: LowerRetention}, {Suspect: ExpiredEarly}, {Suspect: DeleteRecords}}
	if y.Limited > 0 {
		all[0].Suspect = SizeLimit
	}
	return Explanation{Hypotheses: items(w, all, y.Topic)}
}

// Overrides is the age of an oldest record that has not expired, although it is above a retention time of the brokers.
type Overrides struct {
	Age, Retention units.Millis
	Overridden     conf.Edit
}

// Phrase returns words such as "5-day-old records are normal: the retention of 7 d overrides log.retention.hours=24".
func (o Overrides) Phrase(w brief.Words) brief.Phrase {
	return w.Say("%s: the retention of %s overrides %s", brief.NormalAge(o.Age), o.Retention, o.Overridden.String())
}

// Explain names the order of precedence.
func (o Overrides) Explain(w brief.Words) Explanation {
	return Explanation{Tells: "for the disk usage", OrSize: true, Causes: []brief.Part{
		w.Say("Kafka uses the topic's retention.ms, or else the first of log.retention.ms, log.retention.minutes and log.retention.hours"),
		w.Say("these settings delete nothing younger than %s", o.Retention),
	}}
}

// Outlives is a simulated age that is far above the retention time.
type Outlives struct {
	Age, Retention   units.Millis
	Delay            Delay
	Local, Compacted bool // Local is for the brokers' copy of a tiered topic
	ByService        bool // the delay is the cleanup of a managed service, and no setting
	StillRises       bool // Age is only that at the end of the simulation
}

// AgeStillRises follows an age that is only a lower bound.
const AgeStillRises brief.Text = "The age may keep rising after the simulated time. Set a longer horizon to find its maximum."

// Phrase returns words such as "records stay for up to 7 d 1 h, not 1 h: a segment stays active for up to 7 d (segment.ms)".
func (o Outlives) Phrase(w brief.Words) brief.Phrase {
	stay := w.Say("records stay for up to %s, not %s", about(o.Age), o.Retention)
	if o.StillRises {
		stay = w.Say("records stay for at least %s, not %s", about(o.Age), o.Retention)
	}
	if o.Local {
		stay = w.Say("brokers keep records for up to %s, not the %s of local.retention.ms", about(o.Age), o.Retention)
	}
	if o.Delay.Key == "" {
		return stay
	}
	if o.ByService {
		return w.Say("%s: the service deletes segments only every %s", stay, o.Delay.Time)
	}
	return w.Say("%s: %s (%s)", stay, o.Delay, o.Delay.Key)
}

// Explain names the rule.
func (o Outlives) Explain(w brief.Words) Explanation {
	var e Explanation
	if o.StillRises {
		e.Causes = []brief.Part{AgeStillRises}
	}
	if !o.ByService { // the service has its own line
		e.Causes = append(e.Causes, o.Delay.explain(w)...)
	}
	return e
}

// Describe implements [Fault].
func (o Outlives) Describe(w brief.Words) Description {
	title := "Records stay much longer than retention.ms"
	rule := RuleByTime
	if o.Local {
		title = "Records stay on the local disk much longer than local.retention.ms"
	} else if o.Compacted {
		title = "Records of this compacted topic stay much longer than retention.ms"
		rule = RuleCleaned
	}
	if o.Delay.Key == "" {
		return describe(title, "", rule, MainCause{Kind: o.Delay.Kind})
	}
	if o.ByService { // it ignores that key
		return describe(title, "", rule, o.Explain(w).Causes...)
	}
	return describe(title, o.Delay.Key, rule, o.Explain(w).Causes...)
}

// DeletedEarly is a simulated age that a size limit keeps far below the retention time.
type DeletedEarly struct {
	From, To, Retention units.Millis // From is 0 if it is unknown
	Replica, Topic      units.Bytes  // what Retention needs
	Replicated          bool         // Topic counts several replicas of each partition
}

// Phrase returns words such as "records stay for only 11 min to 26 min, not 7 d: retention.bytes deletes them first".
func (d DeletedEarly) Phrase(w brief.Words) brief.Phrase {
	if about(d.To) >= about(d.Retention) && (d.From == 0 || about(d.From) == about(d.To)) {
		return w.Say("records stay for slightly less than %s: retention.bytes deletes them first", d.Retention)
	}
	if d.From == 0 || about(d.From) == about(d.To) {
		return w.Say("records stay for only about %s, not %s: retention.bytes deletes them first", about(d.To), d.Retention)
	}
	return w.Say("records stay for only %s to %s, not %s: retention.bytes deletes them first", about(d.From), about(d.To), d.Retention)
}

// Explain says what the whole retention time needs.
func (d DeletedEarly) Explain(w brief.Words) Explanation {
	needs := w.Say("to keep %s, raise retention.bytes above %s. The topic then needs at least %s", d.Retention, w.Units.Up(d.Replica), w.Units.Up(d.Topic))
	if d.Replicated {
		needs = w.Say("%s with all replicas", needs)
	}
	return Explanation{Causes: []brief.Part{needs}}
}

// Describe implements [Fault].
func (d DeletedEarly) Describe(w brief.Words) Description {
	return describe("Records are deleted before retention.ms", "retention.bytes", RuleDeletable, d.Explain(w).Causes...)
}

// NotForever is a size limit beside an unlimited retention time.
type NotForever struct {
	Limit    units.Bytes
	Kept     units.Millis // the shortest stay; 0 if it is unknown
	Longest  units.Millis // 0 unless it was simulated
	Finite   bool         // retention.ms is not -1, but longer than any cluster runs
	IsSolved bool         // the headline names the limit
}

// Phrase says which setting wins.
func (n NotForever) Phrase(w brief.Words) brief.Phrase {
	limit := w.Say("retention.bytes=%s", n.Limit.ShortText())
	if n.IsSolved {
		limit = w.Say("the size limit")
	}
	if n.Kept == 0 && n.Finite {
		return w.Say("records do not stay forever: %s deletes the oldest, however long retention.ms is", limit)
	}
	if n.Kept == 0 {
		return w.Say("records do not stay forever: %s deletes the oldest, despite retention.ms=-1", limit)
	}
	if about(n.Longest) > about(n.Kept) {
		return w.Say("records stay for %s to %s, not forever: %s deletes them", about(n.Kept), about(n.Longest), limit)
	}
	return w.Say("records stay for about %s, not forever: %s deletes them", about(n.Kept), limit)
}

// Describe implements [Fault].
func (NotForever) Describe(w brief.Words) Description {
	return describe("A size limit deletes records despite an unlimited retention time", "retention.bytes", RuleDeletable,
		w.Say("to keep every record, also set retention.bytes to -1, unless a managed service rejects that value"))
}

// KeysExpire is the retention time of a topic with cleanup.policy=compact,delete.
type KeysExpire struct {
	Retention units.Millis
	Rare      bool // keys are written less often than that; otherwise Retention is a default
}

// Phrase says what compaction does not keep.
func (k KeysExpire) Phrase(w brief.Words) brief.Phrase {
	if k.Rare {
		return w.Say("Kafka deletes even the last value of a key, because keys are written less often than retention.ms (%s)", k.Retention)
	}
	return w.Say("with compact,delete, Kafka can delete even the last value of a key after the default retention of %s", k.Retention)
}

// Describe implements [Fault].
func (KeysExpire) Describe(w brief.Words) Description {
	return describe("The keys of this compacted topic expire", "cleanup.policy", RuleByTime,
		w.Say("to keep every key, use cleanup.policy=compact"))
}

// OldTimestamps are timestamps in the past, which shorten the retention time.
type OldTimestamps struct {
	Behind, Retention units.Millis
	Fixed             bool // all records have the same timestamp
}

// Phrase returns words such as "records are already expired when they are written".
func (o OldTimestamps) Phrase(w brief.Words) brief.Phrase {
	switch {
	case o.Fixed:
		return w.Say("all records have one timestamp: once it is %s old, they are already expired when they are written", o.Retention)
	case o.Behind >= o.Retention:
		return w.Say("records are already expired when they are written: their timestamps are %s old, and retention.ms is %s", o.Behind, o.Retention)
	}
	return w.Say("old timestamps let Kafka delete records after %s, not %s", o.Retention-o.Behind, o.Retention)
}

// Explain names the rule.
func (o OldTimestamps) Explain(w brief.Words) Explanation {
	return Explanation{Causes: []brief.Part{
		w.Say("retention is measured from the producer's timestamp, and the next check deletes an expired segment"),
		w.Say("to reject such records instead, set message.timestamp.before.max.ms"),
	}}
}

// Describe implements [Fault].
func (o OldTimestamps) Describe(w brief.Words) Description {
	title := "Old timestamps shorten the retention time"
	if o.Fixed || o.Behind >= o.Retention {
		title = "Records are already expired when they are written"
	}
	return describe(title, "message.timestamp.before.max.ms", RuleByTime, o.Explain(w).Causes...)
}

// FutureTimestamps are timestamps in the future, which lengthen the retention time.
type FutureTimestamps struct {
	Ahead, Least, Retention units.Millis
	Limited                 bool // a size limit applies too
}

// Phrase returns words such as "future timestamps keep records for at least 402 d, not 7 d".
func (f FutureTimestamps) Phrase(w brief.Words) brief.Phrase {
	if f.Ahead <= f.Retention/4 {
		return w.Say("timestamps up to %s in the future keep records that much longer", f.Ahead)
	}
	if f.Limited {
		return w.Say("future timestamps keep records for %s, not %s, unless retention.bytes deletes them first", f.Least, f.Retention)
	}
	return w.Say("future timestamps keep records for at least %s, not %s", f.Least, f.Retention)
}

// Explain names the rule.
func (FutureTimestamps) Explain(w brief.Words) Explanation {
	return Explanation{Causes: []brief.Part{
		w.Say("retention is measured from the newest timestamp of a segment, and one such segment keeps all later ones"),
		w.Say("to reject such records, lower message.timestamp.after.max.ms"),
	}}
}

// Describe implements [Fault].
func (f FutureTimestamps) Describe(w brief.Words) Description {
	return describe("Future timestamps delay deletion", "message.timestamp.after.max.ms", RuleNewest, f.Explain(w).Causes...)
}

// NotTiered is a local retention setting of a topic without tiered storage.
type NotTiered string

// Phrase returns words such as "local.retention.ms does nothing without remote.storage.enable=true".
func (n NotTiered) Phrase(w brief.Words) brief.Phrase {
	return w.Say("%s does nothing without remote.storage.enable=true, so all retained records stay on the brokers", string(n))
}

// Describe implements [Fault].
func (n NotTiered) Describe(brief.Words) Description {
	return describe("The local retention is ignored", string(n), RuleDeletable)
}

// IfTiered is the size on the brokers of a topic without a throughput, once its local retention applies.
type IfTiered PerRate

// Phrase implements [brief.Part].
func (t IfTiered) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the brokers then need about %s for each 1 MB/s", t.Bytes)
}

// Explain names the setting to add.
func (t IfTiered) Explain(w brief.Words) Explanation {
	return Explanation{Add: []brief.Step{{Type: "remote.storage.enable=true", For: t.Phrase(w).String()}}}
}

// FirstLimit is a topic with a retention time and a size limit, and without a throughput.
type FirstLimit struct {
	Stay Stay
	Rate measured.PerDay // of a partition, which reaches the size limit within the retention time
}

// Phrase says which limit deletes first.
func (f FirstLimit) Phrase(w brief.Words) brief.Phrase {
	return w.Say("above %s per partition, the size limit deletes records before they are %s old. Otherwise, %s", rate(f.Rate), f.Stay.Retention, f.Stay)
}

// TieredInVain is tiered storage whose local retention is that of the whole log.
type TieredInVain struct {
	Retention units.Millis // negative if it is unlimited
	Limit     units.Bytes  // negative if there is none
	Set       bool         // local.retention.* is set, but no lower
	Disk      *PerRate     // nil if the throughput is known
}

// Phrase returns words such as "tiered storage frees no disk space: without local.retention.ms, the brokers keep all 30 d".
func (t TieredInVain) Phrase(w brief.Words) brief.Phrase {
	kept := w.Say("all records")
	if t.Limit >= 0 {
		kept = w.Say("all %s per partition", t.Limit)
	} else if t.Retention >= 0 {
		kept = w.Say("all %s", t.Retention)
	}
	if t.Set {
		return w.Say("tiered storage frees no disk space: the local retention is no shorter, so the brokers keep %s", kept)
	}
	return w.Say("tiered storage frees no disk space: without local.retention.ms, the brokers keep %s", kept)
}

// Explain names the setting to add.
func (t TieredInVain) Explain(w brief.Words) Explanation {
	e := Explanation{Add: []brief.Step{{Type: "local.retention.ms=TIME", For: "to keep less on the brokers"}}}
	if t.Disk != nil {
		e.Figures = [][]string{{"Disk usage", t.Disk.perRate(w).String()}}
	}
	return e
}

// Describe implements [Fault].
func (TieredInVain) Describe(brief.Words) Description {
	return describe("The brokers keep as much as remote storage", "local.retention.ms", RuleDeletable)
}
