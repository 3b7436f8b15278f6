package report

import (
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
)

// retentionLimits are the limits on the local log, with the keys that set them. Negative values are unlimited.
type retentionLimits struct {
	ms              calc.Millis
	bytes           calc.Bytes
	msKey, bytesKey string
}

// localRetention returns the limits that the broker applies to its own disk.
func localRetention(c calc.LogConfig) (l retentionLimits) {
	l.ms, l.bytes = c.LocalRetention()
	l.msKey, l.bytesKey = c.LocalRetentionKeys()
	return l
}

// uploads reports whether the log uploads closed segments to remote storage.
func uploads(c calc.LogConfig) bool { return c.TieredCopy() }

func isSizeReason(r calc.Reason) bool { return r == calc.BySize || r == calc.ByLocalSize }

// limitedBySize reports whether most segments are deleted by a size limit.
func limitedBySize(a *calc.Answer) bool { return isSizeReason(deletionReason(a)) }

// deletes reports whether retention applies to the local log.
//
// Kafka: UnifiedLog.deleteOldSegments.
func deletes(c calc.LogConfig) bool { return c.Delete || uploads(c) }

// retainedBy returns the record data that retention keeps on the local disk per replica, and the setting that limits it.
func retainedBy(a *calc.Answer, c calc.LogConfig) (bytes calc.Bytes, key string) {
	local := localRetention(c)
	bytes, key = maxBytes, local.msKey
	if local.ms >= 0 {
		bytes = a.Scenario.MostBytes(local.ms)
	}
	if local.bytes >= 0 && local.bytes < bytes {
		bytes, key = local.bytes, local.bytesKey
	}
	return bytes, key
}

// rootReason returns the cause of a deletion. Remote retention moves the log start offset, and Kafka reports only that
// offset when it deletes the local copies.
func rootReason(a *calc.Answer, c calc.LogConfig, r calc.Reason) calc.Reason {
	if r != calc.ByLogStart || !c.RemoteStorage {
		return r
	}
	if retained, key := retainedBy(a, c); retained < a.Scenario.MostBytes(a.Timeline.Until()) {
		return calc.Reason(key)
	}
	return r
}

// deletionReason returns why most segments are deleted, or "" if none is. It prefers the limits that still apply when
// the simulation ends to a deletion of records and to limits that a scheduled change has removed.
func deletionReason(a *calc.Answer) calc.Reason {
	c := finalConfig(a)
	local := localRetention(c)
	byTime, bySize := calc.ReasonCount{Reason: calc.Reason(local.msKey)}, calc.ReasonCount{Reason: calc.Reason(local.bytesKey)}
	all := a.Timeline.Counts().DeletionsBy
	for _, r := range all {
		switch reason := rootReason(a, c, r.Reason); {
		case isSizeReason(reason) && local.bytes >= 0:
			bySize.Count += r.Count
		case strings.HasSuffix(keyOf(reason), "retention.ms") && local.ms >= 0:
			byTime.Count += r.Count
		}
	}
	if byTime.Count+bySize.Count > 0 {
		all = calc.Tally{byTime, bySize}
	}
	if c != a.Scenario.Log() && byTime.Count > 0 && bySize.Count > 0 {
		_, key := retainedBy(a, c) // the counts include the time before the change
		return calc.Reason(key)
	}
	reason, _ := topReason(all)
	return reason
}

// finalConfig returns the log configuration at the end of the simulation.
func finalConfig(a *calc.Answer) calc.LogConfig { return configAt(a, later(a.Timeline.Until(), 1)) }

// growth is the reason why a log never stops growing.
type growth uint8

const (
	growthEnds growth = iota
	growthNoPolicy
	growthNoRetention
	growthNoCleaner
	growthNeverCleaned
	growthUniqueKeys
	growthOutage
	growthSlowUpload
	growthHighWatermark
	growthThroughput
)

// growthOf returns the reason why the local log would grow forever under the scenario's final settings.
func growthOf(a *calc.Answer) growth {
	if !keepsProducing(a) {
		return growthEnds
	}
	c := finalConfig(a)
	local := localRetention(c)
	unlimited := !deletes(c) || (local.ms < 0 || local.ms == calc.Never) && (local.bytes < 0 || local.bytes == maxBytes)
	switch {
	case c.Compact:
		if g := compactedGrowth(a, unlimited); g != growthEnds {
			return g
		}
	case !deletes(c):
		return growthNoPolicy
	case unlimited:
		return growthNoRetention
	}
	switch {
	case uploads(c) && slices.ContainsFunc(a.Scenario.Outages(), func(o calc.Outage) bool { return o.To == calc.Never && o.From <= a.Timeline.Until() }):
		return growthOutage
	case uploads(c) && uploadLimit(a) != "" && stillGrowing(a):
		return growthSlowUpload
	case highWatermarkHeld(a):
		return growthHighWatermark
	case !c.Compact && local.bytes < 0 && throughputGrows(a.Scenario):
		return growthThroughput
	}
	return growthEnds
}

// keepsProducing reports whether records are written and the producers never stop.
func keepsProducing(a *calc.Answer) bool {
	s := a.Scenario
	if _, deleted := s.TopicDeleted(); deleted || a.Timeline.Peak().Log.Bytes == 0 {
		return false
	}
	if stop, err := calc.ParseMillis(s.Input().Get("produce.stop")); err == nil && stop != calc.Never {
		return false
	}
	// A backlog, a single burst or a measured series can end while the simulation goes on.
	_, given := s.Input().Given("produce.series")
	if rate, err := calc.ParseRate(s.Input().Get("produce")); given || err == nil && rate.Zero() {
		until := a.Timeline.Until()
		return end(a.Timeline.At(max(until/2, until-7*calc.Day))) < a.Timeline.LogEnd()
	}
	return true
}

// uploadLimit returns the setting that keeps uploads slower than the writes, or "".
func uploadLimit(a *calc.Answer) string {
	remote, ok := a.Scenario.Remote()
	switch rate := int64(a.Scenario.MeanRate()); {
	case !ok:
	case int64(remote.CopyQuota) < rate:
		return "remote.log.manager.copy.max.bytes.per.second"
	case !remote.Upload.Zero() && remote.Upload.PerSecond() < rate:
		return "remote.upload.rate"
	}
	return ""
}

// highWatermarkHeld reports whether the high watermark or the last stable offset is frozen when the simulation ends.
func highWatermarkHeld(a *calc.Answer) bool {
	var watermark, stable bool
	for _, step := range a.Scenario.Steps() {
		if step.At > a.Timeline.Until() {
			continue
		}
		switch do := step.Do.(type) {
		case calc.HighWatermark:
			watermark = do.Offset != -1
		case calc.LastStable:
			stable = do.Offset != -1
		}
	}
	_, settles := a.Scenario.SteadyHorizon() // true if a step after the horizon releases it
	return !settles && (watermark || stable && uploads(finalConfig(a)))
}

func throughputGrows(s calc.Scenario) bool {
	percent, err := strconv.ParseFloat(strings.TrimRight(strings.TrimSpace(s.Input().Get("produce.growth")), " %"), 64)
	return err == nil && percent > 0
}

// stillGrowing reports whether disk usage has not leveled off when the simulation ends.
func stillGrowing(a *calc.Answer) bool {
	t := a.Timeline
	// A tiered log can delete at regular intervals and still fall behind with its uploads.
	if _, steady := t.Band(); steady && uploadLimit(a) == "" || !keepsProducing(a) {
		return false
	}
	if t.Counts().Deletions+t.Counts().Cleanings == 0 {
		return true
	}
	if needed, ok := a.Scenario.SteadyHorizon(); ok && needed <= t.Until() && !uploads(finalConfig(a)) {
		return false
	}
	if finalConfig(a).Compact {
		// Cleanings of a growing log are far apart, and each one doubles the disk usage for a moment.
		return risesAfter(t, t.Until()/3*2, func(b *calc.Bucket) calc.Bytes { return b.Log.High })
	}
	return risesAfter(t, t.Until()/10*9, func(b *calc.Bucket) calc.Bytes { return b.Allocated.High })
}

// risesAfter reports whether a size exceeds its earlier maximum by more than 2 % after a time.
func risesAfter(t *calc.Timeline, at calc.Millis, size func(*calc.Bucket) calc.Bytes) bool {
	var before, after calc.Bytes
	for _, b := range t.Envelope() {
		if b.To <= at {
			before = max(before, size(&b))
		} else {
			after = max(after, size(&b))
		}
	}
	return after-before > before/50
}

// keepsGrowing reports whether disk usage would exceed the peak in a longer simulation, as far as this one shows.
func keepsGrowing(a *calc.Answer) bool { return growthOf(a) != growthEnds || stillGrowing(a) }
