package core

import (
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// checkRefusals reports traffic that Kafka always rejects, from the start or after a scheduled change.
func (r *resolver) checkRefusals(s *Scenario) {
	if key, limitKey, e := r.refused(s, &s.log); e != nil {
		r.addEither(key, e, fmt.Sprintf("raise %s", limitKey))
		return
	}
	for _, step := range s.steps {
		if c, ok := step.Do.(sim.Configure); ok {
			if key, limitKey, e := r.refused(s, &c.Log); e != nil {
				e.Problem = fmt.Sprintf("the change at %s makes Kafka reject the records: %s %s", step.At.Text(), key, e.Problem)
				r.addEither("steps", e, fmt.Sprintf("raise %s", limitKey))
				return
			}
		}
	}
}

// refused returns why Kafka rejects the traffic under a configuration of the log, or a nil error. key is the setting that is
// to blame, and limitKey the limit that it exceeds.
//
// Kafka: UnifiedLog.analyzeAndValidateRecords, UnifiedLog.append, LogValidator.validateTimestamp.
func (r *resolver) refused(s *Scenario, c *sim.LogConfig) (key, limitKey string, e *units.FieldError) {
	w := s.work
	batch := s.LargestBatch()
	key = "batch.size"
	if w.batching.fixed > 0 || w.batching.size(1) == batch {
		// A lower batch.size would not help: the number of records is fixed, or a single record is already too large.
		key = w.batching.blamed(min(c.MaxMessageBytes, c.SegmentBytes)).String()
	}
	// smaller adds the fix to an error: the largest value of key with which batches fit a limit, if there is one.
	smaller := func(e *units.FieldError, limit units.Bytes) *units.FieldError {
		if e.Nearest = w.batching.fitting(key, limit); e.Nearest == "" {
			return e.WithHint("use smaller batches")
		}
		return e.WithHint("use " + e.Nearest + " or less")
	}
	segment := "segment.bytes"
	if r.given(conf.InternalSegmentBytes) { // it overrides segment.bytes
		segment = "internal.segment.bytes"
	}
	call := batch * units.Bytes(w.perCall) // a follower appends all batches of a fetch at once
	leader := !w.follower                  // a follower checks only segment.bytes
	// Only a leader checks the producer's timestamps, and only if they exist and LogAppendTime does not replace them.
	stamped := leader && !c.LogAppendTime && w.stamp.Kind != sim.AbsentTimestamp
	ahead, behind := w.stamp.Shift, -w.stamp.Shift
	if w.stamp.Kind == sim.FixedTimestamp {
		// A fixed timestamp is furthest ahead at the start, and furthest behind at the last write.
		ahead, behind = w.stamp.From, min(w.until, w.stop)-w.stamp.From
	}
	switch {
	case leader && batch > c.MaxMessageBytes:
		return key, "max.message.bytes", smaller(bad("", fmt.Sprintf("results in batches of %d bytes, above max.message.bytes=%d, which Kafka rejects (RecordTooLargeException)",
			batch, c.MaxMessageBytes)), c.MaxMessageBytes)
	case batch > c.SegmentBytes:
		return key, segment, smaller(bad("", fmt.Sprintf("results in batches of %d bytes, above %s=%d, which Kafka rejects (RecordBatchTooLargeException)",
			batch, segment, c.SegmentBytes)), c.SegmentBytes)
	case call > c.SegmentBytes: // each batch fits in a segment, but a whole fetch does not
		return "fetch.batches", segment, bad("", fmt.Sprintf("results in fetches of %d bytes, above %s=%d, which Kafka rejects (RecordBatchTooLargeException)",
			call, segment, c.SegmentBytes)).WithHint("fetch fewer batches at once").
			WithNearest(strconv.FormatInt(int64(c.SegmentBytes/batch), 10))
	case stamped && ahead > c.TimestampAfterMax:
		return "timestamp.shift", "message.timestamp.after.max.ms", bad("", fmt.Sprintf("is above message.timestamp.after.max.ms=%s, so Kafka rejects the records",
			c.TimestampAfterMax.Text())).WithHint("use a smaller offset").WithNearest(c.TimestampAfterMax.Text())
	case stamped && behind > c.TimestampBeforeMax:
		key, nearest := "timestamp.shift", "-"+c.TimestampBeforeMax.Text()
		if w.stamp.Kind == sim.FixedTimestamp {
			key, nearest = "timestamps", "create" // a fixed timestamp falls ever further behind, whatever its shift
		}
		return key, "message.timestamp.before.max.ms", bad("", fmt.Sprintf("makes records older than message.timestamp.before.max.ms=%s, so Kafka rejects them",
			c.TimestampBeforeMax.Text())).WithHint("use newer timestamps").WithNearest(nearest)
	case stamped && w.backlog.calls > 0 && !w.backlog.stored && w.backlog.age > c.TimestampBeforeMax: // its first record is that old
		return "backlog.age", "message.timestamp.before.max.ms", bad("", fmt.Sprintf("is above message.timestamp.before.max.ms=%s, so Kafka rejects the records",
			c.TimestampBeforeMax.Text())).WithHint("use a lower age").
			WithNearest(c.TimestampBeforeMax.Text())
	}
	return "", "", nil
}

// Limits of what is simulated.
const (
	MaxEvents   = 50_000_000 // events of a scenario
	MaxSegments = 1_000_000  // segments on disk at a time, those that wait for removal counted
)

// checkEvents estimates the events of a simulation, and the segments that it holds at a time. If either exceeds its limit,
// it reports the setting that causes most of them. It checks the initial configuration and that of each scheduled change, and
// returns the highest estimate of the events.
func (r *resolver) checkEvents(s *Scenario) int64 {
	most := int64(0)
	// refuse reports that there are n of something, too many for a limit. key is the share's own, or "steps".
	refuse := func(key string, share eventShare, what string, n, limit int64) {
		e := bad("", fmt.Sprintf("results in about %s %s within horizon=%s, above the simulation limit of %s", roundCount(n), what,
			s.horizon.Text(), roundCount(limit)))
		e.HorizonTooLong = true // lets callers retry with a shorter horizon or a lower example throughput
		// The count falls in proportion as the value grows. The suggested value aims at half of the limit, and satisfies
		// both limits, although the message names one. share.free and share.freeLive are explained at [eventShare].
		enough := intmath.MulDivUp(max(share.value, 1), max(n, share.free), limit/2)
		if live := max(share.live, share.freeLive); live > MaxSegments {
			enough = max(enough, intmath.MulDivUp(max(share.value, 1), live, MaxSegments/2))
		}
		if key != share.key { // the error is reported for steps, so it must name the setting
			e.Problem = "with " + share.key + " " + e.Problem
		}
		shorter := r.shorter(key, s.horizon, n, limit)
		// A value of 0 marks a setting whose increase does not help, and a value above half of MaxInt64 is as good as unlimited
		// already. A suggestion above the setting's maximum would be rejected.
		canRaise := share.value > 0 && share.value <= math.MaxInt64/2 && enough <= share.most
		if canRaise {
			nearest := settings[slotRow(share.key)].rounded(enough)
			if key == share.key { // a value for one setting cannot replace the text of steps
				e.Nearest = nearest
			}
			r.addEither(key, e.WithHint(fmt.Sprintf("use %s or more", nearest)), shorter)
		} else {
			r.addEither(key, e.WithHint(shorter), "lower the throughput per partition, such as with more partitions")
		}
	}
	// check reports whether a configuration is within both limits. step is true if a scheduled change sets it.
	check := func(c *sim.LogConfig, step bool) bool {
		load := s.eventLoad(c)
		total, live := int64(0), int64(0)
		var worst, longest eventShare // the shares with the most events, and with the most segments
		for _, l := range load {
			total, live = intmath.Add(total, l.events), intmath.Add(live, l.live)
			if l.events > worst.events {
				worst = l
			}
			if l.live > longest.live {
				longest = l
			}
		}
		most = max(most, total)
		key := func(l eventShare) string {
			if step {
				return "steps"
			}
			return l.key
		}
		switch {
		case total > MaxEvents:
			what := "events"                  //text:yes
			if worst.key == "fetch.batches" { // entryByEntry counts index entries, so the message names those
				what = "separately simulated index entries"
			}
			refuse(key(worst), worst, what, total, MaxEvents)
		case live > MaxSegments:
			refuse(key(longest), longest, "segments at a time", live, MaxSegments)
		default:
			return true
		}
		return false
	}
	if !check(&s.log, false) {
		return most
	}
	for _, step := range s.steps {
		if c, ok := step.Do.(sim.Configure); ok && !check(&c.Log, true) {
			break // the first configuration that exceeds a limit is the only one reported
		}
	}
	return most
}

// checkCopyPeriods reports a step copy-every whose uploads alone exceed the limit of events.
func (r *resolver) checkCopyPeriods(s *Scenario) {
	if s.remote != nil { // it is nil if such a step replaces the copy task
		return
	}
	for _, t := range r.stepTexts() {
		every, repeats := t.do.(sim.CopyEvery)
		if !repeats || every.Period == 0 {
			continue
		}
		if runs := int64((s.horizon - t.at) / every.Period); runs > MaxEvents {
			e := bad("", fmt.Sprintf("results in about %s uploads within horizon=%s, above the simulation limit of %s", roundCount(runs),
				s.horizon.Text(), roundCount(MaxEvents)))
			r.inStep(t, e.WithHint("use a longer period, such as 30s, or shorten the horizon"))
			return
		}
	}
}

// shorter returns the advice to shorten the horizon, because a setting causes n events or segments, more than limit. It
// names a horizon if it finds one that the scenario accepts.
func (r *resolver) shorter(key string, horizon units.Millis, n, limit int64) string {
	const advice = "shorten the horizon"
	if r.trial {
		return advice // a trial would otherwise start trials of its own
	}
	from, _ := r.source(key) // the key that has the error: the setting or its broker synonym
	// Start in proportion, with half of the limit as a margin. The count need not be proportional to the horizon, so each
	// candidate is tried, and quartered if it fails.
	const tries = 5
	enough := units.Millis(intmath.MulDiv(int64(horizon), limit/2, n))
	for range tries {
		// Round down to the largest unit: 50 h becomes 2d.
		unit := units.Second
		for _, u := range [...]units.Millis{units.Day, units.Hour, units.Minute} {
			if enough >= u {
				unit = u
				break
			}
		}
		text := (enough / unit * unit).Text()
		in := r.in
		if enough < unit || in.Set("horizon", text) != nil {
			break // less than a second is left, or the horizon is invalid
		}
		later := newResolver(in, every)
		later.trial = true
		later.scenario()
		// A problem that another setting had already does not count against the horizon, or no horizon would ever be suggested
		// beside it. The setting with too many events must have no problem left.
		known := func(p problem) bool {
			return p.err.Key != from && slices.ContainsFunc(r.problems, func(q problem) bool { return q.err.Key == p.err.Key })
		}
		if !slices.ContainsFunc(later.problems, func(p problem) bool { return !known(p) }) {
			return advice + " to " + text
		}
		enough /= 4
	}
	return advice
}

// rounded is a round number at least n, as one would write it.
func (s *Setting) rounded(n int64) string {
	switch s.Kind {
	case KindSize:
		return units.Bytes(ceilPow2(n)).Text()
	case KindDuration:
		for _, u := range [...]units.Millis{units.Day, units.Hour, units.Minute, units.Second} {
			if n > 2*int64(u) { // above two units, rounding up adds less than half
				return (units.Millis(intmath.MulDivUp(n, 1, int64(u))) * u).Text()
			}
		}
	}
	return s.text(n)
}

func ceilPow2(n int64) int64 {
	p := int64(1)
	for p < n && p < 1<<62 {
		p *= 2
	}
	return p
}

// roundCount is a number to three digits.
func roundCount(n int64) string {
	scale := int64(1)
	for n/scale >= 1000 {
		scale *= 10
	}
	n = n / scale * scale
	if n < 1_000_000 {
		return strconv.FormatInt(n, 10)
	}
	return textfmt.Decimal(n, 6) + " million"
}

// eventShare is a part of a simulation's events, and the setting that reduces them if it is raised.
type eventShare struct {
	key    string
	events int64
	live   int64 // segments of this origin that are on disk at a time
	value  int64 // of the setting; 0: making it larger does not help

	// free and freeLive are events and live without their cap of one segment per append. With one append an hour, raising
	// segment.ms from 1 s to 1 min leaves the capped counts as they are, so a suggested value is calculated from these. They
	// are 0 if there is no such cap.
	free, freeLive int64

	most int64 // maximum of the setting
}

// eventLoad returns upper estimates of the events and segments of a simulation, by their cause, if the log always has one
// configuration. An event is the unit of work: anything slower counts as several.
func (s *Scenario) eventLoad(c *sim.LogConfig) []eventShare {
	perSegment := int64(3) // roll, deletion, removal
	if s.remote != nil {
		perSegment = 14 // with the upload and the remote deletion: two events each, and every event takes twice as long
	}
	w := s.work
	perRun := 10 + w.batching.producers/2 // a run of appends takes as long as several events, and lists its producers
	horizon := int64(s.horizon)
	bytes, calls := w.total()
	call := max(1, bytes/max(calls, 1)) // average bytes of an append

	// A segment rolls after bySize appends, after byIndex appends, or after byTime milliseconds with the average jitter.
	bySize := max(1, int64(c.SegmentBytes)/call)
	byIndex := int64(1) // an index without room for an entry is full from the start
	if entries := min(int64(c.SegmentIndexBytes/sim.OffsetIndexEntry), int64(c.SegmentIndexBytes/sim.TimeIndexEntry)-1); entries > 0 {
		// The index with fewer entries fills first, and the time index reserves one for the roll. An entry is added once more than
		// index.interval.bytes have been appended.
		byIndex = intmath.MulDiv(entries, int64(c.IndexIntervalBytes)/call+1, 1)
	}
	byTime := int64(max(1, c.MaxSegmentMs()-min(c.SegmentJitterMs, c.SegmentMs)/2))

	largestSegment := min(c.SegmentBytes, units.Bytes(intmath.MulDiv(byIndex, call, 1)), max(units.Bytes(call), s.mostAtPeak(units.Millis(byTime))))
	onDisk := s.timeOnDisk(c, largestSegment)
	peak := int64(s.mostAtPeak(onDisk)) / call // appends that are on disk at a time
	timeKey := "segment.ms"
	if c.MaxSegmentMs() < c.SegmentMs {
		timeKey = "max.compaction.lag.ms" // on a compacted topic, a shorter lag also rolls the segments
	}
	// Until they are multiplied below, the events of these three are numbers of segments. Only an append rolls a segment by time,
	// so those rolls are capped at the number of appends.
	const usualShares = 10
	shares := append(make([]eventShare, 0, usualShares), []eventShare{
		{key: "segment.bytes", events: calls / bySize, live: min(calls, peak) / bySize, value: int64(c.SegmentBytes), most: maxInt},
		{key: timeKey, events: min(calls, horizon/byTime), live: min(calls, peak, int64(onDisk)/byTime), value: int64(c.MaxSegmentMs()), most: math.MaxInt64,
			free: intmath.MulDiv(horizon/byTime, perSegment, 1), freeLive: int64(onDisk) / byTime},
		{key: "segment.index.bytes", events: calls / byIndex, live: min(calls, peak) / byIndex, value: int64(c.SegmentIndexBytes), most: maxInt},
	}...)
	checkDeletes := c.Delete && !c.Compact && !c.TieredCopy() // without waiting for the cleaner or an upload
	// The estimate below needs segments to be deleted at the first check that finds them over the limit. In any other case, the
	// higher estimate by time stays. bytes is its divisor.
	limitedBySize := c.RetentionBytes >= 0 && bytes > 0 && checkDeletes
	if limitedBySize && !s.held() { // nothing above a held high watermark is deleted
		// retention.bytes may leave fewer segments: the limit in segments of their average size, and those that are
		// written until the next check and removal.
		until := intmath.Add(max(s.broker.RetentionCheckInterval, s.broker.InitialTaskDelay), c.FileDeleteDelayMs)
		soon := int64(s.mostAtPeak(until)) / call
		for i, more := range [...]int64{soon / bySize, min(soon, int64(until)/byTime), soon / byIndex} {
			shares[i].live = min(shares[i].live, intmath.Add(intmath.MulDivUp(int64(c.RetentionBytes), shares[i].events, bytes), more))
		}
	}
	for i := range shares {
		shares[i].events = intmath.MulDiv(shares[i].events, perSegment, 1)
	}

	// The other causes: changes of the throughput, rolls at 2^31 offsets, followers, uploads, cleanings and periodic tasks.
	runs, from := w.runs() // each change of the throughput starts a run of equal appends
	from.events = intmath.MulDiv(runs, perRun, 1)
	check, expiry := int64(s.broker.RetentionCheckInterval), int64(s.broker.ProducerExpirationCheck)
	byOffset := max(1, (sim.MaxRelativeOffset+1)/max(1, w.batching.records(w.peak())*w.perCall)) // appends per 2^31 offsets
	shares = append(shares,
		eventShare{key: "record.value", events: intmath.MulDiv(calls/byOffset, perSegment, 1), live: min(calls, peak) / byOffset},
		eventShare{key: "fetch.batches", events: s.entryByEntry(c, bytes, calls)})
	shares = append(shares, s.remoteLoad(c, calls/bySize)...)
	shares = append(shares, s.cleanerLoad(c)...)
	checks := eventShare{key: "log.retention.check.interval.ms", events: horizon / check, value: check, most: math.MaxInt64}
	if s.emptied(c) {
		// Each check that finds new records rolls a segment and deletes it.
		n := min(calls, checks.events)
		checks.events = max(checks.events, intmath.MulDiv(n, perSegment, 1))
		checks.live = min(n, intmath.Add(int64(c.FileDeleteDelayMs), check)/check) // each stays on disk for file.delete.delay.ms
	}
	return append(shares, checks,
		eventShare{key: "producer.id.expiration.check.interval.ms", events: horizon / expiry, value: expiry, most: maxInt},
		from)
}

// emptied reports whether every retention check may find all records expired. Each then rolls the log, and deletes what was
// written since the previous check.
func (s *Scenario) emptied(c *sim.LogConfig) bool {
	w := s.work
	ms, bytes := c.LocalRetention()
	// A backlog with an age has old timestamps. A slow one supplies check after check with expired records. An instant one is written
	// within 5 s, so counting a roll at every check of the horizon for it could reject scenarios that are quick to simulate.
	oldBacklog := w.backlog.age > 0 && !w.backlog.instant()
	old := w.stamp.Kind == sim.FixedTimestamp || w.stamp.Shift < 0 || oldBacklog // timestamps may be behind the clock
	for _, step := range s.steps {
		if a, ok := step.Do.(sim.Append); ok { // the step record-timestamp
			old = old || a.Timestamp.Kind == sim.FixedTimestamp || a.Timestamp.Shift < 0
		}
	}
	if !c.Delete || c.Compact {
		return false // the retention check skips this log
	}
	// All records also expire if the pause between two appends exceeds the retention time. w.interval is only the average
	// pause, so the estimate cautiously includes every log that retains few appends.
	const fewAppends = 100
	expiresSoon := ms >= 0 && (old || ms/fewAppends <= w.interval())
	return bytes == 0 || expiresSoon // retention.bytes=0 deletes every segment
}

// timeOnDisk returns the longest time that a closed segment of some size stays on disk, without regard to retention.bytes.
func (s *Scenario) timeOnDisk(c *sim.LogConfig, segment units.Bytes) units.Millis {
	ms, _ := c.LocalRetention()
	if c.Compact {
		return s.compactedLife(c)
	}
	fixedTimestamps := s.work.stamp.Kind == sim.FixedTimestamp && ms > 0
	if ms < 0 || !c.Delete || fixedTimestamps {
		return s.horizon // retention.ms does not apply, or a fixed timestamp keeps all segments until they expire together
	}
	stays := intmath.Add(ms, intmath.Add(c.FileDeleteDelayMs, s.broker.RetentionCheckInterval))
	stays = intmath.Add(stays, intmath.Add(s.broker.InitialTaskDelay, s.MostAhead()))
	if s.held() {
		return s.horizon
	}
	if c.TieredCopy() && s.remote != nil {
		if s.outpaced(segment) {
			return s.horizon
		}
		for _, o := range s.Outages() { // a segment stays until it is uploaded, so each outage can add its length
			stays = intmath.Add(stays, o.To-o.From)
		}
	}
	return min(stays, s.horizon)
}

// held reports whether a step holds the high watermark, above which nothing is deleted.
func (s *Scenario) held() bool {
	return slices.ContainsFunc(s.steps, func(step sim.Step) bool {
		hw, ok := step.Do.(sim.HighWatermark)
		return ok && hw.Offset != followOffset
	})
}

// outpaced reports whether more than one segment may be written while one is uploaded, so that ever more segments wait for
// their upload.
func (s *Scenario) outpaced(segment units.Bytes) bool {
	took := s.remote.UploadLatency
	if amount, per := s.remote.Upload.Ratio(); amount > 0 {
		took = intmath.Add(took, units.Millis(intmath.MulDivUp(int64(segment), int64(per), amount)))
	}
	return s.mostAtPeak(took) > segment || s.mostAtPeak(units.Second) > s.remote.CopyQuota
}

// entryByEntry estimates how many time index entries the simulation must examine one by one. That happens if a follower
// appends several batches per call, and index entries are sometimes less and sometimes more than a millisecond apart; see
// segment.timeGain in package sim.
func (s *Scenario) entryByEntry(c *sim.LogConfig, bytes, calls int64) int64 {
	w := s.work
	if w.perCall == 1 || calls == 0 || s.version.IndexesByCall() {
		return 0 // a call has one batch, nothing is written, or this Kafka version adds at most one index entry per call
	}
	gap := int64(c.IndexIntervalBytes)/max(1, bytes/calls/w.perCall) + 1 // batches between two entries
	least, most := gap/w.perCall, (gap+w.perCall-1)/w.perCall            // calls between two entries
	amount, per := w.peak().Ratio()
	took := w.callAmount(w.batching.at(w.peak())) // size of a call, in the unit of amount
	if least == 0 || least == most || amount == 0 {
		return 0 // a call can have several entries, the entries are evenly spaced, or the producers write nothing
	}
	if intmath.MulDiv(took*least, int64(per), amount) >= 1 {
		return 0 // even at the peak, entries are at least a millisecond apart
	}
	_, _, repeats := s.Steady()
	flat := w.burst.Zero() && !uneven(w.daily) && !uneven(w.weekly)
	if repeats && flat && intmath.MulDivUp(took*most, int64(per), amount) <= 1 {
		return 0 // they are always at most a millisecond apart
	}
	return intmath.MulDiv(calls, w.perCall, gap)
}
