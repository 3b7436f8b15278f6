package outcome

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file counts the remote segments that smaller segments lead to. A fix chooses their size for the local retention, but each is an
// object in remote storage, with its metadata, for the whole retention time.

// RemoteSegments is the number of remote segments of some topics, without and with a fix. The zero value has no topic.
type RemoteSegments struct {
	inTotal segmentCounts
	// Without a throughput, segment.ms gives the least number of a partition that is written to, and segment.bytes that per size.
	perPartition, perTiB segmentCounts
	isEndless            bool // a retention time is unlimited, so its segments are those of a year
}

type segmentCounts struct{ before, after int64 }

func (c segmentCounts) multiplies() bool { return c.before > 0 && c.after/2 >= c.before }

// Add counts a topic, some number of times. The keys of its fix have no topic names.
func (r *RemoteSegments) Add(topic core.Input, times int, fix conf.Edits) {
	if !slices.ContainsFunc(fix, func(p conf.Edit) bool { return p.SetsUnnamed(conf.SegmentMs) || p.SetsUnnamed(conf.SegmentBytes) }) {
		return
	}
	topic.Reset("skew") // the average partition stands for all
	s, err := core.NewScenario(topic)
	if err != nil { // the question reports it
		return
	}
	if daily := s.MeanBytes(units.Day); !topic.HasThroughput() {
		r.AddLogs(s.Log(), 0, 1, fix)
	} else if daily > 0 {
		r.AddLogs(s.Log(), daily, s.Partitions()*int64(times), fix)
	}
}

// AddLogs counts partitions that each receive some bytes per day, which are 0 if that is unknown.
func (r *RemoteSegments) AddLogs(before sim.LogConfig, daily units.Bytes, partitions int64, fix conf.Edits) {
	if !before.TieredCopy() {
		return
	}
	after := withLimits(before, fix)
	r.isEndless = r.isEndless || limit.IsForever(after.RetentionMs) && (daily == 0 || limit.IsUnlimited(after.RetentionBytes))
	switch {
	case daily > 0:
		r.inTotal.before = intmath.Add(r.inTotal.before, intmath.Mul(remoteSegments(before, daily), partitions))
		r.inTotal.after = intmath.Add(r.inTotal.after, intmath.Mul(remoteSegments(after, daily), partitions))
	case after.SegmentMs < before.SegmentMs:
		r.perPartition = segmentCounts{remoteSegments(before, 0), remoteSegments(after, 0)}
	default:
		r.perTiB = segmentCounts{int64(units.TiB / before.SegmentBytes), int64(units.TiB / after.SegmentBytes)}
	}
}

// withLimits returns a config with the segment and retention settings of a fix, whose values are valid.
func withLimits(log sim.LogConfig, fix conf.Edits) sim.LogConfig {
	for _, p := range fix {
		alone, _ := core.Alone(p.Key, p.Value)
		switch {
		case p.SetsUnnamed(conf.SegmentMs):
			log.SegmentMs = alone.Value(conf.SegmentMs)
		case p.SetsUnnamed(conf.SegmentBytes):
			log.SegmentBytes = alone.Value(conf.SegmentBytes)
		case p.SetsUnnamed(conf.RetentionMs):
			log.RetentionMs = alone.Value(conf.RetentionMs)
		case p.SetsUnnamed(conf.RetentionBytes):
			log.RetentionBytes = alone.Value(conf.RetentionBytes)
		}
	}
	return log
}

// remoteSegments returns those of a partition that receives some bytes per day. With 0, only the times count.
func remoteSegments(log sim.LogConfig, daily units.Bytes) int64 {
	kept, active := log.RetentionMs, log.SegmentMs
	if limit.IsForever(kept) {
		kept = units.Never
	}
	if daily > 0 {
		active = min(active, TimeFor(log.SegmentBytes, daily, units.Day))
	}
	if daily > 0 && !limit.IsUnlimited(log.RetentionBytes) {
		kept = min(kept, TimeFor(log.RetentionBytes, daily, units.Day))
	}
	if kept == units.Never {
		kept = format.Year
	}
	return max(int64(kept/max(active, 1)), 1)
}

// Clause returns words such as "2.5 million remote segments instead of 2900", or "" unless the fix multiplies them.
func (r RemoteSegments) Clause() string {
	for _, c := range [...]struct {
		segmentCounts
		message, ofYear string
	}{
		{r.inTotal, "%s remote segments instead of %s", "%s remote segments within a year instead of %s"},
		{r.perPartition, "at least %s remote segments per partition instead of %s", "at least %s remote segments per partition and year instead of %s"},
		{r.perTiB, "%s remote segments per TiB instead of %s", ""},
	} {
		if r.isEndless && c.ofYear != "" {
			c.message = c.ofYear
		}
		if c.multiplies() {
			return fmt.Sprintf(c.message, roughly(c.after), roughly(c.before))
		}
	}
	return ""
}

// roughly formats a count with two significant digits.
func roughly(n int64) string {
	step := int64(1)
	for n/step >= 100 {
		step *= 10
	}
	return format.Rounded(intmath.Add(n, step/2) / step * step)
}

// RemoteSegmentsWith is [RemoteSegments.Clause] for one topic.
func RemoteSegmentsWith(topic core.Input, fix conf.Edits) string {
	var r RemoteSegments
	r.Add(topic, 1, fix)
	return r.Clause()
}
