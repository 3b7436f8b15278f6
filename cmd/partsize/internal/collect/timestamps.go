package collect

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
)

const maxTimestampAttempts = 4

// readTimestamps reads the first and the largest timestamp of each partition, and then the offsets at selected times.
func (s *scan) readTimestamps(ctx context.Context) {
	s.eachBroker(ctx, "reading timestamps", maxBusyBrokers, func(ctx context.Context, b *broker) {
		s.readTiers(ctx, b)
		s.readMaxTimestamps(ctx, b)
		s.lookUp(ctx, b, func(*partition) []int64 { return []int64{0} })
	})
	now := s.now()
	history := s.historyAges(now)
	s.eachBroker(ctx, "reading the history", maxBusyBrokers, func(ctx context.Context, b *broker) {
		s.lookUp(ctx, b, func(p *partition) []int64 { return s.lookupTimes(b, p, history, now) })
	})
}

// lookupTimes returns the times to look up in a partition, after its first record.
func (s *scan) lookupTimes(b *broker, p *partition, history map[*topic][]int64, now int64) []int64 {
	times := s.checkTimes(b, p, now)
	for _, age := range slices.Concat(basicAges, history[p.topic]) {
		times = append(times, now-age)
	}
	first, _ := p.firstTimestamp()
	slices.Sort(times)
	return slices.DeleteFunc(slices.Compact(times), func(t int64) bool { return t <= first })
}

// readTiers reads the local start offset and the last uploaded offset of the partitions that may be tiered, and marks
// the others as local.
func (s *scan) readTiers(ctx context.Context, b *broker) {
	var open []*partition
	for _, p := range b.led {
		p.local = !s.isTiered(p.topic) && (p.topic.Config != nil || b.Config["remote.log.storage.system.enable"] == "false")
		if !p.local {
			open = append(open, p)
		}
	}
	var starts, uploads map[*partition]record
	if b.conn.supports(kmsg.ListOffsets, earliestLocalVersion) {
		starts = s.listOffsets(ctx, b, gapTimestamps, readUncommitted, queriesFor(open, earliestLocal))
	}
	if b.conn.supports(kmsg.ListOffsets, latestTieredVersion) {
		uploads = s.listOffsets(ctx, b, gapTimestamps, readUncommitted, queriesFor(open, latestTiered))
	}
	for _, p := range open {
		if offset := offsetIn(starts, p); offset != none {
			p.LocalStart = &offset
		}
		upload, answered := uploads[p]
		if answered && upload.offset != none {
			p.LastTiered = &upload.offset
		}
		// Without its config, a partition is local if nothing was uploaded and the whole log is on the broker.
		p.local = !s.isTiered(p.topic) && answered && p.LastTiered == nil &&
			p.LocalStart != nil && len(p.Readings) > 0 && *p.LocalStart <= p.Readings[len(p.Readings)-1].start
		if !p.local {
			s.gap(gapTimestamps, skipped, "looking up a time could read remote storage").topic(p.topic)
		}
	}
}

// readMaxTimestamps reads the largest timestamp of the local log. Kafka returns none while that record is above the
// high watermark, so the request is repeated.
func (s *scan) readMaxTimestamps(ctx context.Context, b *broker) {
	if !b.conn.supports(kmsg.ListOffsets, maxTimestampVersion) {
		s.gap(gapTimestamps, unsupported, "the broker does not report the largest timestamp; Kafka does so since 3.0").broker(b)
		return
	}
	open := slices.DeleteFunc(slices.Clone(b.led), (*partition).isEmpty)
	for range maxTimestampAttempts {
		answers := s.listOffsets(ctx, b, gapTimestamps, readUncommitted, queriesFor(open, maxTimestamp))
		open = slices.DeleteFunc(open, func(p *partition) bool {
			answer, ok := answers[p]
			if ok && answer.offset != none && answer.timestamp != none {
				p.Newest = &answer
			}
			return !ok || p.Newest != nil
		})
	}
}

// lookUp finds the first record at each of the ascending times of each partition. A request can name a partition only
// once, so there is one request for the first time of all partitions, one for the second, and so on.
func (s *scan) lookUp(ctx context.Context, b *broker, timesOf func(*partition) []int64) {
	var rounds [][]query
	for _, p := range b.led {
		if !p.local || p.isEmpty() {
			continue
		}
		for i, at := range timesOf(p) {
			if i == len(rounds) {
				rounds = append(rounds, nil)
			}
			rounds[i] = append(rounds[i], query{p, at})
		}
	}
	for _, queries := range rounds {
		answers := s.listOffsets(ctx, b, gapTimestamps, readUncommitted, queries)
		for _, q := range queries {
			if answer, ok := answers[q.partition]; ok {
				q.partition.Lookups = append(q.partition.Lookups, lookup{q.timestamp, answer})
			}
		}
	}
}

// checkTimes returns the times whose offsets explain an unusual partition. It returns none for most partitions.
func (s *scan) checkTimes(b *broker, p *partition, now int64) (times []int64) {
	first, hasFirst := p.firstTimestamp()
	// The records before this time have expired.
	retention, err := strconv.ParseInt(s.topicConfig(p.topic, "retention.ms"), 10, 64)
	if err == nil && retention >= 0 && strings.Contains(s.topicConfig(p.topic, "cleanup.policy"), "delete") {
		times = append(times, now-retention)
	}
	// The record at this time is the first one with a future timestamp.
	if p.Newest == nil || p.Newest.timestamp > now+minute {
		times = append(times, now+minute)
	}
	// These replace the largest timestamp. They show whether the topic is idle, and whether new records have old timestamps.
	if p.Newest == nil && hasFirst && first < now {
		times = append(times, first+(now-first)/2, p.Readings[0].at-max(minute, (now-first)/16))
	}
	// A transaction that began before this time should have been aborted.
	oldest, last := p.Readings[0], p.Readings[len(p.Readings)-1]
	if last.stable != none && last.stable == oldest.stable && last.stable < oldest.end {
		timeout, err := strconv.ParseInt(b.Config["transaction.max.timeout.ms"], 10, 32)
		if err != nil {
			timeout = 15 * minute
		}
		times = append(times, now-timeout)
	}
	return times
}

// isEmpty reports whether a partition has no record, or no reading.
func (p *partition) isEmpty() bool {
	return len(p.Readings) == 0 || p.Readings[len(p.Readings)-1].end <= max(p.Readings[len(p.Readings)-1].start, 0)
}

// firstTimestamp returns the timestamp of the first record, or 0.
func (p *partition) firstTimestamp() (timestamp int64, ok bool) {
	if len(p.Lookups) == 0 || p.Lookups[0].time != 0 || p.Lookups[0].timestamp == none {
		return 0, false
	}
	return p.Lookups[0].timestamp, true
}
