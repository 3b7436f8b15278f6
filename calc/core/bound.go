package core

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Bound is the worst case of a scenario in closed form. No simulation exceeds it, whenever the
// retention checks run. It is a sum of terms, each with the settings that it comes from.
type Bound struct {
	OK    bool   // false if the log grows without limit, or the worst case is unknown
	Why   string // a clause that explains why OK is false
	Limit string // the lower limit: retention.ms or retention.bytes (also for local.retention.*), or record.keys

	Log    units.Bytes // record batches in live segments, as kafka-log-dirs reports them
	OnDisk units.Bytes // Log plus the batches in files pending deletion
	Terms  []Term
}

// Term is one part of a sum of bytes, with its formula and the settings that it depends on.
type Term struct {
	Bytes   units.Bytes
	Formula string   // such as "written within retention.ms = 7 d"
	Keys    []string // Kafka's keys
	Removed bool     // counts for OnDisk only
}

// BoundOf returns the worst case of a scenario. For compacted topics, see [CompactedOf].
//
// A simulation shows one timing of the retention check, but a real broker started at another time. The bound holds for
// any timing and can be verified by hand. It is the sum of the retained data, the oldest segment, the data written
// until the next check and, on disk, the data written during file.delete.delay.ms. Each amount is the maximum of any
// interval of that length ([Scenario.MostBytes]), so the bound also holds for patterns and bursts. A changed setting
// counts with its worst value, and a restart adds the initial task delay. Indexes are excluded.
//
// By time: a segment stays until its newest record is older than retention.ms, and then until the
// next check. So the log holds its oldest segment and what was appended after that segment's newest
// record. By size: after a check, the log holds less than retention.bytes plus its oldest segment,
// and grows until the next check. Deleted files stay for file.delete.delay.ms.
//
// Future timestamps lengthen the retention, and late ones shorten it. The oldest segment does not count if every check
// that deletes anything empties the log: with retention.bytes=0, if records are already expired when they are written,
// or if all have the same timestamp. That does not apply to tiered logs. Timestamps reduce nothing if they are absent
// or LogAppendTime replaces them.
//
// Kafka: UnifiedLog.deletableSegments.
func BoundOf(s Scenario) Bound {
	w := newWorstCaseConfig(s)
	if w.why != "" {
		return Bound{Why: w.why}
	}
	byTime, bySize := w.byTime(), w.bySize()
	switch {
	case byTime.OK && (!bySize.OK || byTime.Log <= bySize.Log):
		return byTime
	case bySize.OK:
		return bySize
	}
	return Bound{Why: "neither retention.ms nor retention.bytes limits the log, so it grows as long as records are written"}
}

// unlessExceeded returns the bound, or none if the simulated log exceeds it by more than 2 % because it starts with a measured size.
// The terms count only what is written from then on.
func (b Bound) unlessExceeded(s *Scenario, t *sim.Timeline) Bound {
	if peak := t.Peak().Log.Bytes; b.OK && s.work.history.bytes > 0 && peak-peak/50 > b.OnDisk {
		return Bound{Why: "the log starts with its measured size, and peaks above what the writes alone explain"}
	}
	return b
}

// sizes returns the formatter for the sizes in formulas, which has the units of the disk.
func (s *Scenario) sizes() format.Sizes { return format.SizesOf(s.disk, s.input.Given) }

// worstCaseConfig holds the least favourable value of each setting over all steps of a scenario.
type worstCaseConfig struct {
	s        Scenario
	segment  units.Bytes  // largest segment
	span     units.Millis // longest time from a segment's first to its last record; Never if unknown
	ms       units.Millis // retention time; negative: unlimited
	bytes    units.Bytes  // retention size; negative: unlimited
	delay    units.Millis // file.delete.delay.ms
	lead     units.Millis // maximum by which a timestamp is ahead of its append; negative if all are behind
	tiered   bool         // the log is tiered at some time, so segments stay until they are uploaded
	check    units.Millis // longest time between two checks of a running broker
	restarts int64        // number of scheduled restarts
	waits    units.Millis // longest time that a closed segment of a tiered log waits for its upload
	why      string       // why no bound is known, or empty

	msKey, bytesKey string // the settings that ms and bytes come from
}

// newWorstCaseConfig collects the worst values of the initial configuration and of all scheduled changes.
func newWorstCaseConfig(s Scenario) worstCaseConfig {
	c := s.Log()
	// The first retention check runs after the initial task delay, which may be longer than the check interval.
	w := worstCaseConfig{s: s, lead: s.lead(), check: max(s.Broker().RetentionCheckInterval, s.Broker().InitialTaskDelay)}
	w.ms, w.bytes = c.LocalRetention()
	w.msKey, w.bytesKey = c.LocalRetentionKeys()
	w.span = c.MaxSegmentMs()
	if !s.evenTimestamps() {
		w.span = units.Never // Kafka measures segment.ms by timestamps, so it may never roll a segment
	}
	w.include(&c, true)
	for _, step := range s.steps {
		switch do := step.Do.(type) {
		case sim.Configure:
			w.include(&do.Log, false)
		case sim.Restart:
			w.restarts++ // each restart postpones the next retention check by the initial task delay
		case sim.HighWatermark:
			if do.Offset != followOffset { // the step holds the high watermark, instead of letting it follow the log end
				w.why = "the high watermark is stalled, and nothing above it is deleted"
			}
		}
	}
	w.segment = max(w.segment, 1)
	return w
}

// include widens the worst case to cover one more configuration: it keeps the largest value of each setting, or sets why if
// no bound is known. first is true for the initial configuration.
func (w *worstCaseConfig) include(c *sim.LogConfig, first bool) {
	switch {
	case c.Compact:
		w.why = "cleanup.policy includes compact, so the log cleaner determines the size"
	case !c.Delete: // an empty cleanup.policy: retention does not apply
		w.why = "cleanup.policy does not include delete"
	case c.TieredCopy():
		// Segments are uploaded, and Kafka deletes a local segment only after its upload.
		w.tiered = true
		wait, ok := w.s.maxUploadWait()
		w.waits = max(w.waits, wait)
		if !ok {
			w.why = whyNoTieredBound
		}
	}
	w.segment = max(w.segment, c.SegmentBytes)
	w.delay = max(w.delay, c.FileDeleteDelayMs)
	if first {
		return // newWorstCaseConfig has taken the retention and the roll time from this configuration
	}
	// The formulas name the key of the largest value, which is local.retention.* while the log is tiered.
	ms, bytes := c.LocalRetention()
	msKey, bytesKey := c.LocalRetentionKeys()
	if ms > w.ms {
		w.msKey = msKey
	}
	if bytes > w.bytes {
		w.bytesKey = bytesKey
	}
	// A negative retention is unlimited, which exceeds every other value.
	if w.ms >= 0 {
		w.ms = max(w.ms, ms)
		if ms < 0 {
			w.ms = units.Unlimited
		}
	}
	if w.bytes >= 0 {
		w.bytes = max(w.bytes, bytes)
		if bytes < 0 {
			w.bytes = units.Unlimited
		}
	}
	w.span = max(w.span, c.MaxSegmentMs())
}

// evenTimestamps reports whether timestamps advance with the clock, so that segment.ms limits the
// time in which a segment is written. Without timestamps, a restart resets the active segment's
// age.
func (s Scenario) evenTimestamps() bool {
	if s.work.backlog.calls > 0 || s.work.stamp.Kind == sim.FixedTimestamp {
		return false // a backlog can have old timestamps, and a fixed one never advances
	}
	for _, step := range s.steps {
		switch do := step.Do.(type) {
		case sim.Append: // the step record-timestamp appends a record with any timestamp
			return false
		case sim.Restart:
			if s.work.stamp.Kind == sim.AbsentTimestamp {
				return false
			}
		case sim.Configure:
			if do.Log.LogAppendTime != s.log.LogAppendTime { // timestamps switch between the clocks of producer and broker
				return false
			}
		}
	}
	return true
}

// lead returns the maximum by which a timestamp is ahead of its append. It is negative if all are behind.
func (s *Scenario) lead() units.Millis {
	w := s.work
	lead := w.stamp.Shift + w.stamp.From // timestamp.shift is in From for a fixed timestamp, and otherwise in Shift
	for _, step := range s.steps {
		if a, ok := step.Do.(sim.Append); ok {
			lead = max(lead, a.Timestamp.Shift)
		}
	}
	switch {
	case lead >= 0 || w.stamp.Kind == sim.AbsentTimestamp || s.everAppendTime():
		// Late timestamps shorten the retention only if all records have them. Without timestamps or with LogAppendTime, the
		// append time counts. MostAhead is never negative.
		return s.MostAhead()
	case w.backlog.calls > 0 && Epoch+w.stamp.Shift < w.backlog.age:
		return 0 // a timestamp before 1970 counts as absent, so the append time applies
	case w.backlog.calls > 0:
		return min(0, lead+2) // backlog appends can be up to two milliseconds early
	}
	return lead
}

// everAppendTime reports whether the log uses LogAppendTime at some time. A follower never does, because it keeps the timestamps
// that it fetches.
func (s *Scenario) everAppendTime() bool {
	return !s.work.follower && (s.log.LogAppendTime || slices.ContainsFunc(s.steps, func(step sim.Step) bool {
		c, ok := step.Do.(sim.Configure)
		return ok && c.Log.LogAppendTime
	}))
}

// oneTimestamp reports whether all records have the same timestamp. A step that appends a record gives it another.
func (s *Scenario) oneTimestamp() bool {
	return s.work.stamp.Kind == sim.FixedTimestamp && !s.everAppendTime() && !slices.ContainsFunc(s.steps, func(step sim.Step) bool {
		_, ok := step.Do.(sim.Append)
		return ok
	})
}

// oldest returns the term for the oldest segment, which stays whole as long as its newest record is
// retained. It is zero if a check deletes all segments together.
func (w *worstCaseConfig) oldest(together bool) Term {
	if together {
		return Term{Keys: []string{"segment.bytes"}, Formula: "for the oldest segment, because a retention check deletes all segments together"}
	}
	t := Term{Bytes: w.segment, Keys: []string{"segment.bytes"}}
	t.Formula = "the oldest segment, up to segment.bytes = " + w.s.sizes().Setting(w.segment)
	// On a quiet partition, segment.ms rolls a segment before it is full: 1 KiB/s for 7 d is 591 MiB, not 1 GiB. A span beyond
	// the horizon rolls nothing, so segment.ms must not be named as the limit then.
	if w.span < w.s.Horizon() {
		if n := w.s.MostBytes(w.span); n < t.Bytes {
			t = Term{Bytes: n, Keys: []string{"segment.ms"}}
			t.Formula = "the oldest segment, written within segment.ms = " + w.span.String()
		}
	}
	return t
}

// sinceCheck returns the most bytes appended within a span, plus the initial task delay of each
// restart.
func (w *worstCaseConfig) sinceCheck(span units.Millis) units.Bytes {
	n := w.s.MostBytes(span)
	for range w.restarts {
		n = intmath.Add(n, w.s.MostBytes(w.s.Broker().InitialTaskDelay))
	}
	return n
}

// sinceCheckBefore returns the most bytes appended within a span before a check, and while the
// deleted files wait. A restart can separate the two periods, and uneven traffic can peak in both.
// No restart falls within the wait, because a start removes the files.
func (w *worstCaseConfig) sinceCheckBefore(span units.Millis) units.Bytes {
	n := w.sinceCheck(intmath.Add(span, w.delay))
	if w.restarts == 0 {
		return n
	}
	// With a restart between the two periods, the second consists of the initial task delay and the wait. Each further restart
	// adds one more initial task delay.
	first := w.s.Broker().InitialTaskDelay
	parted := intmath.Add(w.s.MostBytes(span), w.s.MostBytes(intmath.Add(first, w.delay)))
	for range w.restarts - 1 {
		parted = intmath.Add(parted, w.s.MostBytes(first))
	}
	return max(n, parted)
}

// byTime returns the bound that retention.ms sets. OK is false if that is unlimited.
func (w *worstCaseConfig) byTime() Bound {
	if w.ms < 0 {
		return Bound{}
	}
	age := max(0, intmath.Add(w.ms, w.lead)) // how long after its append a record expires
	if w.waits > age {
		return w.byCopy() // an expired segment stays until it is uploaded
	}
	// Each of these three amounts includes the one before, so the terms are their differences.
	kept := w.s.MostBytes(age)
	toCheck := w.sinceCheck(intmath.Add(age, w.check))
	toRemoval := w.sinceCheckBefore(intmath.Add(age, w.check))
	young := Term{Bytes: kept, Keys: []string{w.msKey}, Formula: "written within " + w.msKey + " = " + w.ms.String()}
	// With timestamps 2 d behind and retention.ms=1d, a record has expired when it is written. A tiered log keeps it anyway until
	// its segment is uploaded.
	late := w.lead < -w.ms && !w.tiered
	switch {
	case late:
		young.Bytes, kept = 0, 0
		young.Formula = "retained, because timestamps are " + (-w.lead).String() + " behind, more than " + w.msKey + " = " + w.ms.String()
	case w.lead > 0:
		young.Formula += " plus the " + w.lead.String() + " by which timestamps are ahead"
	case w.lead < 0:
		young.Formula += " minus the " + (-w.lead).String() + " by which timestamps are behind"
	}
	if w.lead != 0 {
		young.Keys = append(young.Keys, "timestamp.shift")
	}
	// If all records expire at once, a check empties the log, and no partly expired segment remains. A tiered log deletes its
	// segments only as they are uploaded.
	expireTogether := late || (w.s.oneTimestamp() && !w.tiered)
	oldest := w.oldest(expireTogether)
	return w.sum(conf.RetentionMs, oldest, young, toCheck-kept, toRemoval-toCheck)
}

// bySize returns the bound that retention.bytes sets. OK is false if that is unlimited.
func (w *worstCaseConfig) bySize() Bound {
	if w.bytes < 0 {
		return Bound{}
	}
	// With retention.bytes=0, a check deletes every segment, unless one waits for its upload.
	oldest := w.oldest(w.bytes == 0 && !w.tiered)
	toCheck := w.sinceCheck(w.check)
	toRemoval := w.sinceCheckBefore(w.check)
	kept := Term{Bytes: w.bytes, Keys: []string{w.bytesKey}, Formula: w.bytesKey + " = " + w.s.sizes().Setting(w.bytes)}
	// An untiered log has a wait of 0. MostBytes(0) is still at least one append, which must not count as waiting.
	if waiting := w.s.MostBytes(w.waits); w.waits > 0 && waiting > w.bytes {
		kept = w.waiting() // more than retention.bytes can wait for an upload, and Kafka deletes only uploaded segments
	}
	return w.sum(conf.RetentionBytes, oldest, kept, toCheck, toRemoval-toCheck)
}

// sum builds the bound. inCheck is the data written until the next retention check, and inDelay while deleted files wait.
func (w *worstCaseConfig) sum(limit conf.ID, oldest, kept Term, inCheck, inDelay units.Bytes) Bound {
	checkKey, delayKey := "log.retention.check.interval.ms", "file.delete.delay.ms"
	check := Term{
		Bytes: inCheck, Keys: []string{checkKey},
		Formula: "written until the next retention check, " + checkKey + " = " + w.s.Broker().RetentionCheckInterval.String(),
	}
	delay := Term{
		Bytes: inDelay, Keys: []string{delayKey}, Removed: true,
		Formula: "written while deleted files wait, " + delayKey + " = " + w.delay.String(),
	}
	w.withinAll(&kept, &oldest, &check, &delay)
	b := Bound{OK: true, Limit: limit.String(), Terms: []Term{kept, oldest, check, delay}}
	for _, t := range b.Terms {
		b.OnDisk = intmath.Add(b.OnDisk, t.Bytes)
		if !t.Removed {
			b.Log = intmath.Add(b.Log, t.Bytes)
		}
	}
	return b
}

// withinAll lowers the terms if their sum exceeds everything that is written within the horizon.
func (w *worstCaseConfig) withinAll(kept, oldest, check, delay *Term) {
	total := w.s.MostBytes(w.s.Horizon())
	within := "within horizon = " + w.s.Horizon().String()
	// The excess is taken from the oldest segment first, then from the retained data, and then from the check interval.
	over := intmath.Add(intmath.Add(kept.Bytes, oldest.Bytes), check.Bytes) - total
	if less := min(over, oldest.Bytes); less > 0 {
		oldest.Bytes -= less
		over -= less
		oldest.Formula = "for the oldest segment, because no more is written " + within
		oldest.Keys = append(oldest.Keys, "horizon")
	}
	if less := min(over, kept.Bytes); less > 0 {
		kept.Bytes -= less
		over -= less
		kept.Formula = "retained, because no more is written " + within
		kept.Keys = append(kept.Keys, "horizon")
	}
	check.Bytes -= max(over, 0)
	// Deleted files can hold only what the other three terms leave of the total.
	delay.Bytes = min(delay.Bytes, total-min(total, intmath.Add(intmath.Add(kept.Bytes, oldest.Bytes), check.Bytes)))
}
