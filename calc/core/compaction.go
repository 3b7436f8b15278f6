package core

import (
	"fmt"
	"math"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// cleaner holds a scenario's resolved settings for the log cleaner and for the records' keys.
type cleaner struct {
	Compaction
	used   bool  // cleanup.policy includes compact at some time
	reach  int64 // records after which the dedupe buffer is full; MaxInt64 if all keys fit
	settle int64 // records after which nearly all keys have been written; MaxInt64 for unique keys
}

// Compaction describes the keys of a compacted topic, and the broker's log cleaner.
type Compaction struct {
	// Enabled is false if log.cleaner.enable is false or log.cleaner.threads is 0. Kafka then neither
	// compacts the log nor applies retention to it.
	Enabled bool

	Keys         int64               // record.keys; 0 if it is not set
	KeysAssumed  bool                // neither the keys nor that they are unique was specified
	Distribution sim.KeyDistribution // [UniqueKeys] if record.keys is not set
	ZipfExponent int64               // in billionths
	Tombstones   int64               // share of the records, in billionths
	LiveBytes    units.Bytes         // average size of a record times Keys; 0 for unique keys

	Backoff units.Millis // log.cleaner.backoff.ms
	MapKeys int64        // keys that fit in one thread's share of the dedupe buffer

	threads, loadFactor int64
}

// Compaction returns the settings that govern compaction. ok is false if the topic is never compacted.
func (s Scenario) Compaction() (c Compaction, ok bool) { return s.cleaner.Compaction, s.cleaner.used }

// DedupeBufferFor returns the smallest log.cleaner.dedupe.buffer.size that holds the given number
// of keys. Kafka uses at most 2 GiB per thread, so the result is capped there.
func (c Compaction) DedupeBufferFor(keys int64) units.Bytes {
	entries := intmath.MulDivUp(keys, sim.WholeRatio, max(c.loadFactor, 1))
	return min(bytesTimes(sim.DedupeEntry, entries), 2*units.GiB) * units.Bytes(max(c.threads, 1))
}

// cleaner resolves the settings of the log cleaner and of the keys. [resolver.compaction] completes the result.
func (r *resolver) cleaner() cleaner {
	_, text := r.usable(conf.RecordKeysDistribution)
	name, exponent, _ := parseKeyDistribution(text)
	// The exponent is parsed in hundredths, and the tombstones in hundredths of a percent. Both become billionths.
	c := Compaction{
		Keys: r.keys(), Distribution: sim.UniqueKeys, ZipfExponent: exponent * (sim.WholeRatio / 100),
		Tombstones: r.number(conf.RecordTombstones) * (sim.WholeRatio / 10_000),
		Backoff:    max(units.Millis(r.number(conf.LogCleanerBackoffMs)), 1),
		threads:    r.number(conf.LogCleanerThreads), loadFactor: r.number(conf.LogCleanerIOBufferLoadFactor),
	}
	// UniqueKeys is the last distribution. The others need a key count, so it stays in effect without one.
	for d := range sim.UniqueKeys {
		if d.String() == name && c.Keys > 0 {
			c.Distribution = d
		}
	}
	c.KeysAssumed = c.Keys == 0 && !isUnique(text)
	c.Enabled = r.flag(conf.LogCleanerEnable) && c.threads > 0
	// Kafka divides the dedupe buffer among the cleaner threads.
	c.MapKeys = sim.DedupeKeys(units.Bytes(r.number(conf.LogCleanerDedupeBufferSize)/max(c.threads, 1)), c.loadFactor)
	return cleaner{Compaction: c}
}

// compaction completes and checks the cleaner's settings, once the workload and the steps are known.
func (r *resolver) compaction(s *Scenario) {
	c := &s.cleaner
	c.used = s.log.Compact || slices.ContainsFunc(s.steps, func(step sim.Step) bool {
		change, ok := step.Do.(sim.Configure)
		return ok && change.Log.Compact
	})
	if !c.used {
		return // the topic is never compacted, initially or after a scheduled change
	}
	shape := s.work.batching.shape
	// Only an explicit null is an error. Null is also the default of record.key, so every compacted topic without a key size would
	// otherwise be rejected.
	if shape.Key == sim.Null && r.given(conf.RecordKey) {
		r.addTo(conf.RecordKey, bad("", "is null, and Kafka rejects records without a key on a compacted topic (InvalidRecordException)").
			WithHint("set the average key size, such as record.key=16"))
	}
	if shape.Value == sim.Null {
		c.Tombstones = sim.WholeRatio // a record with a null value is a tombstone
	}
	// A running cleaner needs room for at least one key. The error names the setting that prevents it.
	switch {
	case !c.Enabled || c.MapKeys > 0: // no cleaner runs, or it has room
	case c.loadFactor == 0:
		r.addTo(conf.LogCleanerIOBufferLoadFactor, badNearest("", "leaves no room for keys in the dedupe buffer", "0.9"))
	default:
		r.addTo(conf.LogCleanerDedupeBufferSize, bad("", "is too small to hold one key per cleaner thread").
			WithHint(fmt.Sprintf("use at least %s; the default is 128MiB", c.DedupeBufferFor(1).Text())))
	}
	if c.Distribution != sim.UniqueKeys { // unique keys have no fixed set of live records
		c.LiveBytes = units.Bytes(intmath.MulDiv(c.Keys, s.Batch().MilliBytesPerRecord, 1000))
	}
	c.reach, c.settle = s.keyModel().Milestones(max(c.MapKeys, 1)) // MapKeys can be 0 without a cleaner, or after the error above
}

func (s *Scenario) keyModel() *sim.KeyModel {
	c := &s.cleaner
	return &sim.KeyModel{
		Distribution: c.Distribution, Keys: c.Keys, ZipfExponent: c.ZipfExponent, Tombstones: c.Tombstones,
		Shape: s.work.batching.shape,
	}
}

// cleanerConfig returns the cleaner of the scenario's [Plan], or nil if none has anything to do.
func (s *Scenario) cleanerConfig() *sim.CleanerConfig {
	c := &s.cleaner
	if !c.used || !c.Enabled {
		return nil
	}
	return &sim.CleanerConfig{Backoff: c.Backoff, MapKeys: c.MapKeys, Keys: s.keyModel()}
}

// cleanerAssumptions returns what the simulation of a compacted topic assumes about its keys.
func (s *Scenario) cleanerAssumptions() []Assumption {
	c := &s.cleaner
	if !c.used || !c.Enabled {
		return nil
	}
	var all []Assumption
	// The caller drops the assumptions about settings that are specified.
	switch named := s.input.Text(conf.RecordKeysDistribution); {
	case c.Keys > 0:
		all = append(all, Assumption{"record.keys.distribution", named,
			"No key distribution was specified, so every key is assumed to be equally likely."})
	case c.KeysAssumed:
		all = append(all, Assumption{"record.keys", "",
			"No key count was specified, so every key is assumed to be unique and compaction removes no updates. " +
				"Set topic.keys to the number of distinct keys, or record.keys to the number per partition."})
	}
	if c.Keys > 0 && c.Distribution != sim.UniqueKeys {
		all = append(all,
			Assumption{"record.key", "0", "No key size was specified, so keys add no bytes to the compacted log."},
			Assumption{"record.value", s.input.Text(conf.RecordValue), "No record size was specified. The compacted log keeps one record per key."})
	}
	return all
}

func isUnique(distribution string) bool {
	name, _, _ := parseKeyDistribution(distribution)
	return name == sim.UniqueKeys.String()
}

// cleans reports whether the cleaner can ever compact a log with this configuration. The dirty ratio must exceed
// min.cleanable.dirty.ratio, which is impossible at 1. Only max.compaction.lag.ms can then start a cleaning.
func cleans(c *sim.LogConfig) bool {
	return c.Compact && (c.MinCleanableRatio < sim.WholeRatio || c.MaxCompactionLagMs != units.Never)
}

// dirtyFor is the dirty size at which a log with a clean part of the given size is cleaned. The ratio is dirty / (clean + dirty),
// so 1 GiB of clean data needs 1 GiB at 0.5, and 9 GiB at 0.9.
func dirtyFor(c *sim.LogConfig, clean units.Bytes) units.Bytes {
	if c.MinCleanableRatio >= sim.WholeRatio {
		return math.MaxInt64
	}
	return units.Bytes(intmath.MulDivUp(int64(clean), c.MinCleanableRatio, sim.WholeRatio-c.MinCleanableRatio))
}

// recordsBytes is the size of n average records as they are appended.
func (s *Scenario) recordsBytes(n int64) units.Bytes {
	return units.Bytes(intmath.MulDiv(n, s.Batch().MilliBytesPerRecord, 1000))
}

// compactionCycle estimates the time from the first record until a compacted log has been through
// its steady state twice, at a byte rate. It is Never if the log grows forever.
func (s *Scenario) compactionCycle(c *sim.LogConfig, rate units.Rate) units.Millis {
	k := &s.cleaner
	if !k.Enabled {
		return units.Never // without a cleaner, Kafka does not even apply retention to a compacted log
	}
	// The time until a segment rolls and the cleaner sees it.
	segment := intmath.Add(s.rollTime(c, rate), k.Backoff)
	times := func(t units.Millis, n int64) units.Millis { return units.Millis(intmath.MulDiv(int64(t), n, 1)) }

	// Compaction alone settles the log if the keys are finite, or if every record is a tombstone.
	cycle := units.Never
	allTombstones := k.Tombstones == sim.WholeRatio
	if cleans(c) && (k.settle != math.MaxInt64 || allTombstones) {
		var fill, dirty units.Millis // until nearly all keys are written, and until the dirty ratio is reached
		if allTombstones {           // they leave no live records, so the log does not fill with keys
			dirty = timeToWrite(dirtyFor(c, s.cleanTombstones(c, rate)), rate)
		} else {
			fill = timeToWrite(s.recordsBytes(k.settle), rate)
			dirty = timeToWrite(dirtyFor(c, s.liveBytes()), rate)
		}
		period := intmath.Add(min(dirty, c.MaxCompactionLagMs), segment) // between two cleanings
		if k.Tombstones > 0 {
			// Tombstones accumulate until a cleaning after delete.retention.ms removes the first ones.
			fill = max(fill, intmath.Add(c.DeleteRetentionMs, period))
		}
		lag := c.MinCompactionLagMs
		if lag > 0 { // it counts from the records' timestamps, but Kafka does not look at those without a lag
			lag = intmath.Add(lag, s.MostAhead())
		}
		// The log fills, its records become old enough to clean, and four cleanings follow.
		cycle = intmath.Add(intmath.Add(fill, lag), times(period, 4))
	}

	// With compact,delete, retention may settle it sooner.
	retained := units.Never
	if c.RetentionMs >= 0 { // negative means unlimited; future timestamps expire that much later
		retained = intmath.Add(c.RetentionMs, s.MostAhead())
	}
	if c.RetentionBytes >= 0 {
		retained = min(retained, timeToWrite(c.RetentionBytes, rate))
	}
	if c.Delete {
		// Cleanings merge new records into the oldest segment until it is full, or until they are
		// further apart than the retention time.
		merging := timeToWrite(c.SegmentBytes, rate)
		// The cleanings are that far apart once the log holds retained / ratio of writes: 2 d with a retention of 1 d and a dirty
		// ratio of 0.5. A maximum lag within the retention time keeps them closer together, so the merging does not end early.
		if c.MaxCompactionLagMs > retained {
			merging = min(merging, units.Millis(intmath.MulDiv(int64(retained), sim.WholeRatio, max(c.MinCleanableRatio, 1))))
		}
		// The retention passes, and then three such oldest segments are merged and deleted.
		cycle = min(cycle, intmath.Add(retained, times(intmath.Add(merging, segment), 3)))
	}
	return intmath.Add(cycle, c.FileDeleteDelayMs)
}

// cleanTombstones estimates the largest clean part of a log that has only tombstones. Each stays for delete.retention.ms after its
// first cleaning, and then until the next one.
func (s *Scenario) cleanTombstones(c *sim.LogConfig, rate units.Rate) units.Bytes {
	if rate.Zero() {
		return 0
	}
	clean := bytesTimes(units.Bytes(intmath.MulDiv(rate.Amount(), int64(c.DeleteRetentionMs), int64(rate.Per()))), 2)
	if c.MinCleanableRatio > sim.WholeRatio/2 { // each cleaning then leaves more than the last, until the dedupe buffer limits it
		clean = intmath.Add(clean, s.recordsBytes(s.cleaner.reach))
	}
	if s.cleaner.Distribution != sim.UniqueKeys {
		clean = min(clean, s.liveBytes())
	}
	return clean
}

// compactedSize estimates the largest size of a compacted log, and of its clean part. clean is 0 if the log is never cleaned.
func (s *Scenario) compactedSize(c *sim.LogConfig) (log, clean units.Bytes) {
	total, _ := s.work.total()
	log = units.Bytes(total)
	if !s.cleaner.Enabled || s.held() {
		return log, 0 // no cleaner runs, or a step holds the high watermark, above which nothing is cleaned or deleted
	}
	// With compact,delete, the cleaner applies retention at each pass, and the oldest segment stays whole. Records with one fixed
	// timestamp do not expire in the order of their writes, so retention.ms is not counted for them.
	if c.Delete && c.RetentionMs >= 0 && s.work.stamp.Kind != sim.FixedTimestamp {
		log = min(log, intmath.Add(s.mostAtPeak(intmath.Add(intmath.Add(c.RetentionMs, s.MostAhead()), s.cleaner.Backoff)), c.SegmentBytes))
	}
	if c.Delete && c.RetentionBytes >= 0 {
		log = min(log, intmath.Add(intmath.Add(c.RetentionBytes, s.mostAtPeak(s.cleaner.Backoff)), c.SegmentBytes))
	}
	if !cleans(c) {
		return log, 0 // only retention limits the log
	}
	clean = log // max.compaction.lag.ms can force a cleaning of the whole log
	if c.MaxCompactionLagMs == units.Never {
		// Otherwise a share of up to min.cleanable.dirty.ratio stays dirty.
		clean = units.Bytes(intmath.MulDiv(int64(log), sim.WholeRatio-c.MinCleanableRatio, sim.WholeRatio))
	}
	if s.cleaner.Distribution != sim.UniqueKeys {
		// Repeating keys limit the clean part to one record per key. The log adds the dirty part, the records that are too new to
		// clean, the last closed segment and the active one.
		clean = min(clean, s.liveBytes())
		waiting := s.mostAtPeak(intmath.Add(intmath.Add(c.MinCompactionLagMs, s.MostAhead()), s.cleaner.Backoff))
		log = min(log, intmath.Add(intmath.Add(clean, dirtyFor(c, clean)), intmath.Add(waiting, 2*c.SegmentBytes)))
	}
	return log, clean
}

// compactedLife estimates how long a segment of a compacted log stays on disk: the time in which the average traffic writes the
// size of the log, plus file.delete.delay.ms.
func (s *Scenario) compactedLife(c *sim.LogConfig) units.Millis {
	total, _ := s.work.total()
	log, _ := s.compactedSize(c)
	return min(s.horizon, intmath.Add(units.Millis(intmath.MulDiv(int64(s.horizon), int64(log), max(total, 1))), c.FileDeleteDelayMs))
}

// cleanerLoad estimates the events that the cleaner adds to a simulation. Every cleaning rewrites all clean segments, so the
// events are the number of cleanings times the segments of each.
func (s *Scenario) cleanerLoad(c *sim.LogConfig) []eventShare {
	if !c.Compact || !s.cleaner.Enabled {
		return nil
	}
	total, calls := s.work.total()
	if total == 0 {
		return nil
	}
	var load []eventShare
	backoff := int64(s.cleaner.Backoff)
	// With compact,delete, the cleaner applies retention in place of the retention check. emptied reports whether retention may
	// find all records expired each time. It returns false for any compacted log, so compact is removed from its config.
	plain := *c
	plain.Compact = false
	if s.emptied(&plain) { // every pass rolls the log and deletes it
		const perPass = 3                         // roll, deletion, removal
		n := min(calls, int64(s.horizon)/backoff) // a pass needs a new append to have something to delete
		load = append(load, eventShare{key: "log.cleaner.backoff.ms", events: intmath.MulDiv(n, perPass, 1), value: backoff, most: math.MaxInt64})
	}
	log, clean := s.compactedSize(c)
	if clean == 0 {
		return load // the log is never cleaned
	}

	// The bytes that are written between two cleanings.
	mean := func(span units.Millis) units.Bytes {
		return units.Bytes(intmath.MulDiv(total, int64(span), int64(s.horizon)))
	}
	call := units.Bytes(total / max(calls, 1)) // average size of an append
	// A segment is full at segment.bytes, or when its time index is. The index gets an entry about every index.interval.bytes plus
	// one append.
	full := max(call, min(c.SegmentBytes, bytesTimes(c.IndexIntervalBytes+call, int64(c.SegmentIndexBytes/sim.TimeIndexEntry))), 1)
	segment := min(full, mean(c.MaxSegmentMs())) // a quiet partition rolls by time before the segment is full
	// lag is the time from when a record may be cleaned until it must be. Late timestamps shorten it. At 0, a segment is overdue
	// as soon as it is cleanable, and is cleaned on its own.
	lag := max(0, c.MaxCompactionLagMs-c.MinCompactionLagMs)
	lag = max(0, lag-s.MostBehind())
	// The dirty ratio or the lag starts a cleaning, whichever is first. It also needs a new closed segment and a new pass.
	perCleaning := max(min(dirtyFor(c, clean), mean(lag)), segment, mean(s.cleaner.Backoff), call, 1)
	// The share names the setting that an error advises to raise if there are too many events.
	share := eventShare{key: "segment.bytes", value: int64(c.SegmentBytes), most: maxInt}
	if mapped := s.recordsBytes(s.cleaner.reach); mapped < perCleaning {
		// The dedupe buffer is full sooner, so it sets the number of cleanings.
		perCleaning = max(mapped, 1)
		share = eventShare{key: "log.cleaner.dedupe.buffer.size", value: int64(s.cleaner.DedupeBufferFor(s.cleaner.MapKeys)), most: maxInt}
	}

	// The bytes that each cleaning rewrites.
	leftDirty := min(log-clean, mean(min(c.MaxCompactionLagMs, s.horizon))) // overdue records are cleaned at any dirty ratio
	cleaned := total - int64(leftDirty)
	rewritten := clean
	if log == units.Bytes(total) {
		rewritten /= 2 // the log grows all the time, so on average it has half its final size
	}
	if s.cleaner.Distribution == sim.UniqueKeys {
		// Old segments with unique keys no longer change. Once there are sim.MinSettled (256) of them, the simulation skips them
		// as one block. Up to that size, plus the data that still changes, every cleaning handles the whole clean part.
		changing := intmath.Add(bytesTimes(full, sim.MinSettled), perCleaning)
		if s.cleaner.Tombstones > 0 { // a segment still changes until its tombstones are removed
			changing = intmath.Add(changing, mean(min(c.DeleteRetentionMs, s.horizon)))
		}
		if rewritten > changing {
			// The block exists. In place of its 256 segments, the estimate counts 2.
			const countedSegments = 2
			rewritten = changing - bytesTimes(full, sim.MinSettled-countedSegments)
		}
	}
	// A segment is merged while it fits, so clean segments are about two thirds full.
	share.events = intmath.MulDiv(cleaned/int64(perCleaning), cleaningEvents+intmath.MulDiv(int64(rewritten), 3, 2*int64(full)), 1)
	share.live = int64(log / full) // the segments of the second copy that a cleaning writes
	return append(load, share)
}

// cleaningEvents is how many other events take as long to simulate as a cleaning of one segment.
const cleaningEvents = 12
