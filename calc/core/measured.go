package core

import (
	"fmt"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file starts a simulation from a measured size. Package answer infers the throughput from it.

// history is the data that a log has at the start, because its size was measured. Unlike a backlog, it stands for the normal
// traffic of the past, so only the simulation sees it, and the totals and bounds of the workload do not.
type history struct {
	bytes units.Bytes
	age   units.Millis // of the oldest record; 0: the time in which the producers write that much
	rolls rolling      // of the config that has written it; zero if that is the scenario's own
}

// rolling is the part of a config that decides where a segment ends.
type rolling struct {
	bytes, indexBytes units.Bytes
	ms, jitter        units.Millis
}

func rollingOf(log sim.LogConfig) rolling {
	return rolling{log.SegmentBytes, log.SegmentIndexBytes, log.SegmentMs, log.SegmentJitterMs}
}

// writtenWith returns the config under which the history is written. A change does not cut the existing segments anew.
func (h history) writtenWith(log sim.LogConfig) sim.LogConfig {
	if r := h.rolls; r != (rolling{}) {
		log.SegmentBytes, log.SegmentIndexBytes, log.SegmentMs, log.SegmentJitterMs = r.bytes, r.indexBytes, r.ms, r.jitter
	}
	return log
}

// measuredSize validates topic.size, partition.size and oldest.record, and returns the history of the simulated partition.
func (r *resolver) measuredSize(s *Scenario) (h history) {
	topic, partition := r.given(conf.TopicSize), r.given(conf.PartitionSize)
	switch {
	case topic && partition:
		r.addTo(conf.PartitionSize, bad("", "cannot be combined with topic.size").
			WithHint("remove one of them: topic.size counts all replicas, and partition.size counts one"))
	case (topic || partition) && r.number(conf.Backlog) > 0:
		r.addTo(conf.Backlog, bad("", "cannot be combined with a measured size, which is the data at the start").WithHint("remove one of them"))
	case partition:
		h.bytes = units.Bytes(r.number(conf.PartitionSize))
	case topic:
		h.bytes = units.Bytes(r.number(conf.TopicSize) / (s.partitions * s.replicas))
	}
	// Both sizes describe the average partition, but with skew the hottest one is simulated.
	h.bytes = units.Bytes(intmath.MulDiv(int64(h.bytes), s.hottest.num, s.hottest.den))
	if r.given(conf.OldestRecord) {
		h.age = units.Millis(r.number(conf.OldestRecord))
	}
	return h
}

// startFrom makes a valid scenario start with a history, unless its steady state stands for it.
func (r *resolver) startFrom(s *Scenario, h history) {
	if local, _ := s.log.LocalRetention(); s.log.TieredCopy() && local >= 0 && h.age > local {
		h.age = 0 // the oldest record is only in remote storage, so the age of the local data is derived from the throughput
	}
	startsEmpty := s.startsEmpty
	if site := s.site(); site.Stored != nil && (site.Start == nil || !s.isForecast()) { // only a forecast knows whether retention is blocked
		// All of today's data is written, even if the figures leave it out.
		stored := s.largestStored()
		if !r.checkSegments(int64(stored.Bytes / max(stored.Segment, s.log.SegmentBytes, 1))) {
			return
		}
		kept := stored.Kept(s.log)
		h = history{bytes: kept.Bytes, age: kept.Age}
		if site.Start != nil {
			changesAtOnce := len(s.steps) > 0 && s.steps[0].At == 0 // such a step precedes the history
			if today := stored.WrittenWith(); today != nil && rollingOf(*today) != rollingOf(s.log) && !changesAtOnce {
				h.rolls = rollingOf(*today)
			}
			// The figures of a comparison leave out the transition. Only the disks show it; see [Scenario.fromStored]. But an idle log
			// has nothing else than today's data.
			retention, _ := s.log.LocalRetention()
			keepsData := s.isIdle() && (stored.WasIdle() || retention < 0)
			startsEmpty = func(history) bool { return !keepsData && s.settlingTime(s.localRetentionCycle) <= s.horizon }
		}
	}
	if h.bytes == 0 || startsEmpty(h) {
		return
	}
	s.work.history = h
	b := s.work.played().backlog // the history as b.calls appends, whose timestamps span b.age
	// The history rolls by size, by time or at a full time index, whichever makes the most segments. An append causes at most
	// one roll by time, and counts as at most one index entry.
	log := h.writtenWith(s.log)
	bySize := int64(h.bytes / max(log.SegmentBytes, 1))
	byTime := min(b.calls, int64(b.age/max(log.MaxSegmentMs(), 1)))
	byIndex := min(b.calls, int64(h.bytes/s.perEntry())) / max(int64(log.SegmentIndexBytes/sim.TimeIndexEntry), 1)
	r.checkSegments(max(bySize, byTime, byIndex))
}

// checkSegments reports whether the segments of a measured replica are few enough to simulate, and refuses its size if not.
func (r *resolver) checkSegments(segments int64) bool {
	if segments > MaxSegments {
		var key conf.ID = conf.PartitionSize
		if r.given(conf.TopicSize) {
			key = conf.TopicSize
		}
		r.addTo(key, bad("", fmt.Sprintf("is about %s segments per replica, above the simulation limit of %s", roundCount(segments), roundCount(MaxSegments))).
			WithHint("check the size and the partition count, or raise segment.bytes and segment.ms"))
	}
	return segments <= MaxSegments
}

// startsEmpty reports whether a history is left out, so that the figures are those of the steady state. That is so if the
// settings would delete much of it at once, and for a full tiered log, which would first have to upload it.
func (s *Scenario) startsEmpty(h history) bool {
	// The bound is the most that these settings keep on disk. OK is false if there is no such limit.
	bound := BoundOf(*s)
	if s.log.Compact {
		bound = CompactedOf(*s)
	}
	switch {
	case !bound.OK || !s.writesUntilSettled():
		return false // a bound is capped at what is written, so it then says nothing about the history
	case h.bytes-h.bytes/50 > bound.OnDisk: // by more than 2 %
		return !s.retains(h)
	}
	return s.log.TieredCopy() && h.bytes > bound.OnDisk/10*9 // at 90 % of its worst case, the local log counts as full
}

// writesUntilSettled reports whether both the simulation and the producers go on until the local log has reached its steady state.
func (s *Scenario) writesUntilSettled() bool {
	endless, work := *s, *s.work
	work.stop, endless.work = units.Never, &work
	return min(s.horizon, s.work.stop) >= endless.settlingTime(endless.localRetentionCycle)
}

// retains reports whether the settings keep a history that exceeds the bound. The bound follows from the coming throughput, so an
// idle log, or one whose traffic drops, can exceed it.
func (s *Scenario) retains(h history) bool {
	rate := s.work.pastRate()
	if rate.Zero() {
		return true
	}
	age := h.age - h.age/10 // with a tolerance of 10 %
	if age == 0 {
		age = intmath.Add(timeToWrite(h.bytes, s.work.batching.counting(rate, false)), s.MostBehind())
	}
	ms, bytes := s.log.LocalRetention()
	return !s.log.Compact && (ms < 0 || age <= ms) && (bytes < 0 || h.bytes <= bytes)
}

// pastRate returns the average throughput that has written the history.
func (w *workload) pastRate() units.Rate {
	w = w.withoutLoad()
	rate := w.mean()
	if len(w.series) > 0 {
		rate = w.rateBeforeSeries()
	}
	if w.burstsInPast() {
		return rate.Plus(w.burstAverage())
	}
	return rate
}

// rateBeforeSeries returns the throughput that is assumed before produce.series begins.
func (w *workload) rateBeforeSeries() units.Rate {
	return usage.RateBefore(func(yield func(units.Millis, units.Rate) bool) {
		for _, p := range w.series {
			if !yield(p.at, p.rate) {
				return
			}
		}
	})
}

// played returns the workload with its history as a backlog that is written at once.
func (w *workload) played() *workload {
	if w.history.bytes == 0 {
		return w
	}
	all, rate := *w, w.pastRate()
	// The calls are num/den = 1/calls ms apart, so all fall in the first millisecond.
	b := backlog{batch: w.batching.at(rate), age: w.history.age, num: 1, end: 1, stored: true}
	b.calls = intmath.MulDivUp(int64(w.history.bytes), 1, int64(b.bytes)*w.perCall)
	b.den = b.calls
	if b.age == 0 && !rate.Zero() {
		// No age was specified. The limit of 50 years keeps the timestamps after 1970.
		b.age = min(timeToWrite(w.history.bytes, w.batching.counting(rate, false)), units.Millis(century/2))
	}
	all.backlog = b
	all.runCache = nil // the cached runs do not include the history
	return &all
}
