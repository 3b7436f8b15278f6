package limit

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Ages is how long a running broker keeps a record after it was written, at any throughput.
type Ages struct {
	Key       string // retention.ms or local.retention.ms
	Retention units.Millis
	// Least is 0 if a size limit or an old timestamp can delete a record at any time.
	Least units.Millis
	// Most is the sum of Retention and the delays below.
	Most units.Millis

	Segment units.Millis // the longest time for which a segment receives records
	Check   units.Millis // until Kafka notices that the segment has expired
	Ahead   units.Millis // by which timestamps are in the future
	Upload  units.Millis // until an expired active segment has rolled and is in remote storage

	Local bool // the records then remain in remote storage
	// Merged reports that records can stay for longer than Most, because the log cleaner merges their segment with newer ones.
	// Least then holds only for the last record of a key.
	Merged bool
	// Idle reports that the active segment of an idle partition stays for longer than Most, because Kafka never rolls it.
	Idle bool
}

// AgesOf returns the ages for a configuration of a scenario's log, or false if no time limits it.
//
// A segment expires by its newest record, and rolls at the first write after segment.ms.
//
// Kafka: UnifiedLog.deleteRetentionMsBreachedSegments, LogSegment.shouldRoll.
func AgesOf(s core.Scenario, c sim.LogConfig) (Ages, bool) {
	a := Ages{Segment: c.MaxSegmentMs(), Check: CheckInterval(s, c), Ahead: s.MostAhead(), Local: c.TieredCopy(), Merged: c.Compact}
	var size units.Bytes
	a.Retention, size = c.LocalRetention()
	a.Key, _ = c.LocalRetentionKeys()
	if IsUnlimited(size) && s.MostBehind() == 0 {
		a.Least = a.Retention
	}
	if a.Local {
		a.Upload = intmath.Add(UploadWait(s, c), a.Check)
		a.Idle = s.Version() < rollsExpiredTieredSegments
	}
	for _, part := range [...]units.Millis{a.Retention, a.Segment, a.Check, a.Ahead, a.Upload} {
		a.Most = intmath.Add(a.Most, part)
	}
	return a, Expires(c)
}

// rollsExpiredTieredSegments is the first version that rolls the active segment of a tiered log once it has expired.
const rollsExpiredTieredSegments = units.V3_7

// CheckInterval returns the time between two runs of retention. The log cleaner applies it on a compacted topic.
func CheckInterval(s core.Scenario, c sim.LogConfig) units.Millis {
	if cleaner, _ := s.Compaction(); c.Compact {
		return cleaner.Backoff
	}
	return s.Broker().RetentionCheckInterval
}

// UploadWait returns the time from the roll of a segment to the end of its upload, if uploads keep up with the writes: the
// upload in progress, the pause of the copy task, and the segment's own upload. It is 0 for a log that is not tiered.
func UploadWait(s core.Scenario, c sim.LogConfig) units.Millis {
	remote, tiered := s.Remote()
	if !tiered || !c.TieredCopy() {
		return 0
	}
	upload := remote.UploadLatency
	if amount, per := remote.Upload.Ratio(); amount > 0 {
		upload += units.Millis(intmath.MulDivUp(int64(c.SegmentBytes), int64(per), amount))
	}
	return intmath.Add(remote.TaskInterval, intmath.Add(upload, upload))
}

// LongestAge returns an age that no record of a topic exceeds, whenever the retention checks run. It is false if the scenario has
// something that this does not cover, such as tiered storage or shifted timestamps.
//
// Kafka: UnifiedLog.deleteOldSegments.
func LongestAge(s core.Scenario) (units.Millis, bool) {
	log, in := s.Log(), s.Input()
	if !log.Delete || log.Compact || log.RemoteStorage || keyset.ShiftsAges.Any(in.IsSetByName) {
		return 0, false
	}
	active, kept := log.MaxSegmentMs(), units.Never
	if log.RetentionMs >= 0 {
		kept = log.RetentionMs
	}
	const span = 1000 * units.Day
	if IsEven(s) && s.MeanBytes(span) > 0 {
		timeFor := func(b units.Bytes) units.Millis {
			return units.Millis(intmath.MulDivUp(int64(span), int64(b), int64(s.MeanBytes(span))))
		}
		active = min(active, timeFor(log.SegmentBytes))
		if batch := s.Batch(); log.RetentionBytes >= 0 { // only a whole batch reaches the limit
			last := units.Bytes(intmath.MulDivUp(batch.MilliRecords+1000, batch.MilliBytesPerRecord, 1_000_000))
			kept = min(kept, timeFor(intmath.Add(log.RetentionBytes, last)))
		}
	}
	age := intmath.Add(intmath.Add(active, kept), CheckInterval(s, log))
	return age, age < Forever
}

// Throughout returns the configuration with the largest size limit that a log has during a scenario. It is false if the log has no
// limit for some time, or if a step keeps Kafka from deleting its segments.
func Throughout(s core.Scenario) (largest sim.LogConfig, limited bool) {
	largest = s.Log()
	most, limited := OnDisk(s, largest)
	for _, step := range s.Steps() {
		if do, ok := step.Do.(sim.Configure); ok && step.At <= s.Horizon() {
			size, hasLimit := OnDisk(s, do.Log)
			if size > most {
				largest, most = do.Log, size
			}
			limited = limited && hasLimit
		}
	}
	stalls, _ := Stalls(s)
	return largest, limited && !stalls
}

// Stalls reports whether a step keeps Kafka from deleting the segments of a log for some time, and whether it still does at the horizon.
func Stalls(s core.Scenario) (ever, atEnd bool) {
	tiered := new(s.Log()).TieredCopy()
	var watermark, stable, down bool
	for _, step := range s.Steps() {
		if step.At > s.Horizon() {
			break
		}
		switch do := step.Do.(type) {
		case sim.Configure:
			tiered = do.Log.TieredCopy()
		case sim.HighWatermark:
			watermark = do.Offset != -1
		case sim.LastStable:
			stable = do.Offset != -1
		case sim.RemoteStore:
			down = do.Down != 0
		}
		ever = ever || watermark || tiered && (stable || down)
	}
	staysDown := slices.ContainsFunc(s.Outages(), func(o sim.Outage) bool { return o.From <= s.Horizon() && o.To == units.Never })
	return ever, watermark || tiered && (stable || staysDown)
}

// IsEven reports whether all partitions of a topic have the same throughput at all times.
func IsEven(s core.Scenario) bool {
	from, period, steady := s.Steady()
	return steady && from == 0 && period < units.Hour && !s.Skewed() && !s.Input().IsSet(conf.BurstRate)
}
