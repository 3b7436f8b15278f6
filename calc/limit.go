package calc

import (
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/sim"
)

// checkRefusals finds traffic that Kafka refuses again and again, from the start or after a step.
func (r *resolver) checkRefusals(s *Scenario) {
	if key, limitKey, e := r.refused(s, &s.log); e != nil {
		r.addEither(key, e, fmt.Sprintf("raise %s", limitKey))
		return
	}
	for _, step := range s.steps {
		if c, ok := step.Do.(Configure); ok {
			if key, limitKey, e := r.refused(s, &c.Log); e != nil {
				e.Problem = fmt.Sprintf("the change at %s makes Kafka reject the records: %s %s", step.At.Text(), key, e.Problem)
				r.addEither("steps", e, fmt.Sprintf("raise %s", limitKey))
				return
			}
		}
	}
}

// refused is why Kafka refuses the traffic with a configuration of the log, the setting that is to blame, and the limit
// that it exceeds.
func (r *resolver) refused(s *Scenario, c *LogConfig) (key, limitKey string, e *FieldError) {
	w := s.work
	batch := s.LargestBatch()
	key = "batch.size"
	if w.batching.fixed > 0 || w.batching.size(1) == batch {
		key = w.batching.blamed(min(c.MaxMessageBytes, c.SegmentBytes))
	}
	// smaller says which value makes batches of a limit, where one does.
	smaller := func(e *FieldError, limit Bytes) *FieldError {
		if e.Nearest = w.batching.fitting(key, limit); e.Nearest == "" {
			return e.WithHint("use smaller batches")
		}
		return e.WithHint("use " + e.Nearest + " or less")
	}
	segment := "segment.bytes"
	if r.given("internal.segment.bytes") {
		segment = "internal.segment.bytes"
	}
	call := batch * Bytes(w.perCall)
	leader := !w.follower
	stamped := leader && !c.LogAppendTime && w.stamp.Kind != AbsentTimestamp
	ahead, behind := w.stamp.Shift, -w.stamp.Shift
	if w.stamp.Kind == FixedTimestamp {
		ahead, behind = w.stamp.From, min(w.until, w.stop)-w.stamp.From
	}
	switch {
	case leader && batch > c.MaxMessageBytes:
		return key, "max.message.bytes", smaller(bad("", fmt.Sprintf("results in batches of %d bytes, above max.message.bytes=%d, which Kafka rejects (RecordTooLargeException)",
			batch, c.MaxMessageBytes)), c.MaxMessageBytes)
	case batch > c.SegmentBytes:
		return key, segment, smaller(bad("", fmt.Sprintf("results in batches of %d bytes, above %s=%d, which Kafka rejects (RecordBatchTooLargeException)",
			batch, segment, c.SegmentBytes)), c.SegmentBytes)
	case call > c.SegmentBytes:
		return "fetch.batches", segment, bad("", fmt.Sprintf("results in fetches of %d bytes, above %s=%d, which Kafka rejects (RecordBatchTooLargeException)",
			call, segment, c.SegmentBytes)).WithHint("fetch fewer batches at once").
			WithNearest(strconv.FormatInt(int64(c.SegmentBytes/batch), 10))
	case stamped && ahead > c.TimestampAfterMax:
		return "timestamp.shift", "message.timestamp.after.max.ms", bad("", fmt.Sprintf("is above message.timestamp.after.max.ms=%s, so Kafka rejects the records",
			c.TimestampAfterMax.Text())).WithHint("use a smaller offset").WithNearest(c.TimestampAfterMax.Text())
	case stamped && behind > c.TimestampBeforeMax:
		key, nearest := "timestamp.shift", "-"+c.TimestampBeforeMax.Text()
		if w.stamp.Kind == FixedTimestamp {
			key, nearest = "timestamps", "create"
		}
		return key, "message.timestamp.before.max.ms", bad("", fmt.Sprintf("makes records older than message.timestamp.before.max.ms=%s, so Kafka rejects them",
			c.TimestampBeforeMax.Text())).WithHint("use newer timestamps").WithNearest(nearest)
	case stamped && w.backlog.calls > 0 && w.backlog.age > c.TimestampBeforeMax:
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

// checkEvents estimates the number of events and of segments, and refuses too many.
func (r *resolver) checkEvents(s *Scenario) int64 {
	most := int64(0)
	refuse := func(key string, share eventShare, what string, n, limit int64) {
		e := bad("", fmt.Sprintf("results in about %s %s within horizon=%s, above the simulation limit of %s", roundCount(n), what,
			s.horizon.Text(), roundCount(limit)))
		e.HorizonTooLong = true
		// The suggested value satisfies both limits, although the message names one.
		enough := intmath.MulDivUp(max(share.value, 1), max(n, share.free), limit/2)
		if live := max(share.live, share.freeLive); live > MaxSegments {
			enough = max(enough, intmath.MulDivUp(max(share.value, 1), live, MaxSegments/2))
		}
		if key != share.key {
			e.Problem = "with " + share.key + " " + e.Problem
		}
		shorter := r.shorter(key, s.horizon, n, limit)
		if share.value > 0 && share.value <= math.MaxInt64/2 && enough <= share.most {
			nearest := settings[slotRow(share.key)].rounded(enough)
			if key == share.key {
				e.Nearest = nearest
			}
			r.addEither(key, e.WithHint(fmt.Sprintf("use %s or more", nearest)), shorter)
		} else {
			r.addEither(key, e.WithHint(shorter), "lower the throughput")
		}
	}
	check := func(c *LogConfig, step bool) bool {
		load := s.eventLoad(c)
		total, live := int64(0), int64(0)
		var worst, longest eventShare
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
			what := "events" //text:yes
			if worst.key == "fetch.batches" {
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
		if c, ok := step.Do.(Configure); ok && !check(&c.Log, true) {
			break
		}
	}
	return most
}

// shorter is the advice to shorten the horizon where a setting makes n of something, too many for a limit, with a horizon that
// does for all limits if one is found.
func (r *resolver) shorter(key string, horizon Millis, n, limit int64) string {
	const advice = "shorten the horizon"
	if r.trial {
		return advice
	}
	from, _ := r.source(key)
	enough := Millis(intmath.MulDiv(int64(horizon), limit/2, n))
	for range 5 {
		unit := Second
		for _, u := range [...]Millis{Day, Hour, Minute} {
			if enough >= u {
				unit = u
				break
			}
		}
		text, in := (enough / unit * unit).Text(), r.in
		if enough < unit || in.Set("horizon", text) != nil {
			break
		}
		later := newResolver(in, every)
		later.trial = true
		later.scenario()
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
		return Bytes(ceilPow2(n)).Text()
	case KindDuration:
		for _, u := range [...]Millis{Day, Hour, Minute, Second} {
			if n > 2*int64(u) {
				return (Millis(intmath.MulDivUp(n, 1, int64(u))) * u).Text()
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

// eventShare is a part of the events, and the setting that makes them fewer when it is larger.
type eventShare struct {
	key    string
	events int64
	live   int64 // segments of this origin that are on disk at a time
	value  int64 // of the setting; 0: making it larger does not help

	// As many as there were if a call came whenever one is waited for; these fall as the value grows. 0: those above do.
	free, freeLive int64

	most int64
}

// eventLoad estimates from above where events come from when the log has a configuration all the time.
func (s *Scenario) eventLoad(c *LogConfig) []eventShare {
	perSegment := int64(3) // roll, deletion, removal
	if s.remote != nil {
		perSegment = 14 // to the remote store and out of it, two events each, that take twice as long
	}
	w := s.work
	perRun := 10 + w.batching.producers/2 // a run of appends takes as long as several events, and lists its producers
	horizon := int64(s.horizon)
	bytes, calls := w.total()
	call := max(1, bytes/max(calls, 1))

	// calls that a segment takes at least when it rolls for its size, or for its indexes; time that it takes
	bySize := max(1, int64(c.SegmentBytes)/call)
	byIndex := int64(1) // an index without room for an entry is full from the start
	if entries := min(int64(c.SegmentIndexBytes/sim.OffsetIndexEntry), int64(c.SegmentIndexBytes/sim.TimeIndexEntry)-1); entries > 0 {
		byIndex = intmath.MulDiv(entries, int64(c.IndexIntervalBytes)/call+1, 1)
	}
	byTime := int64(max(1, c.MaxSegmentMs()-min(c.SegmentJitterMs, c.SegmentMs)/2))

	kept := s.kept(c, min(c.SegmentBytes, Bytes(intmath.MulDiv(byIndex, call, 1)), max(Bytes(call), s.mostAtPeak(Millis(byTime)))))
	peak := int64(s.mostAtPeak(kept)) / call
	timeKey := "segment.ms"
	if c.MaxSegmentMs() < c.SegmentMs {
		timeKey = "max.compaction.lag.ms"
	}
	shares := []eventShare{
		{key: "segment.bytes", events: calls / bySize, live: min(calls, peak) / bySize, value: int64(c.SegmentBytes), most: maxInt},
		{key: timeKey, events: min(calls, horizon/byTime), live: min(calls, peak, int64(kept)/byTime), value: int64(c.MaxSegmentMs()), most: math.MaxInt64,
			free: intmath.MulDiv(horizon/byTime, perSegment, 1), freeLive: int64(kept) / byTime},
		{key: "segment.index.bytes", events: calls / byIndex, live: min(calls, peak) / byIndex, value: int64(c.SegmentIndexBytes), most: maxInt},
	}
	if limit := c.RetentionBytes; limit >= 0 && bytes > 0 && c.Delete && !c.Compact && !c.TieredCopy() && !s.held() {
		// What retention.bytes leaves, in segments of their mean size, and what comes until the next check and removal.
		until := intmath.Add(max(s.broker.RetentionCheckInterval, s.broker.InitialTaskDelay), c.FileDeleteDelayMs)
		soon := int64(s.mostAtPeak(until)) / call
		for i, more := range [...]int64{soon / bySize, min(soon, int64(until)/byTime), soon / byIndex} {
			shares[i].live = min(shares[i].live, intmath.Add(intmath.MulDivUp(int64(limit), shares[i].events, bytes), more))
		}
	}
	for i := range shares {
		shares[i].events = intmath.MulDiv(shares[i].events, perSegment, 1)
	}
	runs, from := w.runs()
	from.events = intmath.MulDiv(runs, perRun, 1)
	check, expiry := int64(s.broker.RetentionCheckInterval), int64(s.broker.ProducerExpirationCheck)
	byOffset := max(1, (sim.MaxRelativeOffset+1)/max(1, w.batching.records(w.peak())*w.perCall))
	shares = append(shares,
		eventShare{key: "record.value", events: intmath.MulDiv(calls/byOffset, perSegment, 1), live: min(calls, peak) / byOffset},
		eventShare{key: "fetch.batches", events: s.entryByEntry(c, bytes, calls)})
	shares = append(shares, s.remoteLoad(c, calls/bySize)...)
	shares = append(shares, s.cleanerLoad(c)...)
	checks := eventShare{key: "log.retention.check.interval.ms", events: horizon / check, value: check, most: math.MaxInt64}
	if s.emptied(c) {
		n := min(calls, checks.events)
		checks.events = max(checks.events, intmath.MulDiv(n, perSegment, 1))
		checks.live = min(n, intmath.Add(int64(c.FileDeleteDelayMs), check)/check)
	}
	return append(shares, checks,
		eventShare{key: "producer.id.expiration.check.interval.ms", events: horizon / expiry, value: expiry, most: maxInt},
		from)
}

// emptied reports whether check after check may find everything expired, so that each rolls and deletes what came since the
// one before.
func (s *Scenario) emptied(c *LogConfig) bool {
	w := s.work
	ms, bytes := c.LocalRetention()
	old := w.stamp.Kind == FixedTimestamp || w.stamp.Shift < 0 || w.backlog.age > 0 && !w.backlog.instant()
	for _, step := range s.steps {
		if a, ok := step.Do.(Append); ok {
			old = old || a.Timestamp.Kind == FixedTimestamp || a.Timestamp.Shift < 0
		}
	}
	return c.Delete && !c.Compact && (bytes == 0 || ms >= 0 && (old || ms/100 <= w.interval()))
}

// kept is how long a segment of a size stays on disk at most after it is closed, were it not for retention.bytes.
func (s *Scenario) kept(c *LogConfig, segment Bytes) Millis {
	ms, _ := c.LocalRetention()
	if c.Compact {
		return s.compactedLife(c)
	}
	if ms < 0 || !c.Delete || s.work.stamp.Kind == FixedTimestamp && ms > 0 {
		return s.horizon
	}
	kept := intmath.Add(ms, intmath.Add(c.FileDeleteDelayMs, s.broker.RetentionCheckInterval))
	kept = intmath.Add(kept, intmath.Add(s.broker.InitialTaskDelay, s.MostAhead()))
	if s.held() {
		return s.horizon
	}
	if c.TieredCopy() && s.remote != nil {
		if s.outpaced(segment) {
			return s.horizon
		}
		for _, o := range s.Outages() {
			kept = intmath.Add(kept, o.To-o.From)
		}
	}
	return min(kept, s.horizon)
}

// held reports whether a step holds the high watermark, above which nothing is deleted.
func (s *Scenario) held() bool {
	return slices.ContainsFunc(s.steps, func(step Step) bool {
		hw, ok := step.Do.(HighWatermark)
		return ok && hw.Offset != -1
	})
}

// outpaced reports whether more than a segment may come in the time that the remote store takes for one, so that those that
// wait to be copied become more and more.
func (s *Scenario) outpaced(segment Bytes) bool {
	took := s.remote.UploadLatency
	if amount, per := s.remote.Upload.Ratio(); amount > 0 {
		took = intmath.Add(took, Millis(intmath.MulDivUp(int64(segment), int64(per), amount)))
	}
	return s.mostAtPeak(took) > segment || s.mostAtPeak(Second) > s.remote.CopyQuota
}

// entryByEntry is about how many index entries have to be looked at one by one: where a follower's calls with several
// batches come at less than a millisecond, and entries now within one, now beyond; see [segment.timeGain].
func (s *Scenario) entryByEntry(c *LogConfig, bytes, calls int64) int64 {
	w := s.work
	if w.perCall == 1 || calls == 0 || s.version.IndexesByCall() {
		return 0
	}
	gap := int64(c.IndexIntervalBytes)/max(1, bytes/calls/w.perCall) + 1
	least, most := gap/w.perCall, (gap+w.perCall-1)/w.perCall
	amount, per := w.peak().Ratio()
	took := w.callAmount(w.batching.at(w.peak()))
	if least == 0 || least == most || amount == 0 || intmath.MulDiv(took*least, int64(per), amount) >= 1 {
		return 0
	}
	if _, _, ok := s.Steady(); ok && w.burst.Zero() && !uneven(w.daily) && !uneven(w.weekly) && intmath.MulDivUp(took*most, int64(per), amount) <= 1 {
		return 0
	}
	return intmath.MulDiv(calls, w.perCall, gap)
}
