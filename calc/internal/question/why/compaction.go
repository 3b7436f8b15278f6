package why

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// This file has the rows about compacted topics.

// cleanerDisabled finds a compacted topic on brokers without a log cleaner.
func (t *Topic) cleanerDisabled() *Finding {
	if cleaner, _ := t.scenario().Compaction(); !t.Log.Compact || cleaner.Enabled {
		return nil
	}
	fact := explain.CleanerDisabled{Key: t.CleanerKey(), Value: t.scenario().Input().Get(t.CleanerKey()), Delete: t.Log.Delete}
	if t.Growth == outcome.GrowthNoCleaner && t.hasRate() {
		fact.Daily = t.dailyGrowth()
	}
	return warning(fact).leadsIf(true, Size)
}

// retentionIgnored finds retention limits on a topic that is only compacted. It leads if they were meant for this topic.
func (t *Topic) retentionIgnored() *Finding {
	if !t.onlyCompacted() {
		return nil
	}
	keys, ofTopic := t.GivenRetention()
	if keys == nil {
		return nil
	}
	asked := t.Log.RetentionMs >= 0 && t.Log.RetentionMs <= limit.Forever && t.Typed(conf.RetentionMs) || t.Log.RetentionBytes >= 0 && t.Typed(conf.RetentionBytes)
	// A broker's retention is meant for its other topics, and matters only if this one keeps growing.
	return warningIf(ofTopic || t.Growth != outcome.GrowthEnds, explain.RetentionIgnored{Keys: keys}).leadsIf(asked, Size)
}

// AssumesKeys reports whether the figures rest on the assumption that every key is unique.
func (t *Topic) AssumesKeys() bool { return t.hasRate() && t.keysMissing() != nil }

func (t *Topic) keysMissing() *Finding {
	if _, _, cleaned := t.Cleaner(); !cleaned || !outcome.KeysAssumed(t.Simulated) {
		return nil
	}
	f := warning(explain.KeysMissing{}).withoutNote()
	f.Ask = "record.keys"
	return f
}

// longActive finds an active segment that stays active for long or is most of the log. The log cleaner never touches it.
func (t *Topic) longActive() *Finding {
	k, stats, cleaned := t.Cleaner()
	lag := t.Log.MaxCompactionLagMs
	neverRolls := t.Counts.Rolls == 0 && stats.LongestActive >= units.Day
	dominates := k.LiveBytes > 0 && stats.LargestActive/2 > k.LiveBytes &&
		(stats.LongestActive > 2*units.Hour || stats.LargestActive > outcome.LargeActive && outcome.CompactedPartsOf(t.Simulated).MostlyActive())
	overdue := stats.LongestActive-lag > max(lag/4, units.Hour)
	if !cleaned || !neverRolls && !dominates && !overdue {
		return nil
	}
	fact := explain.LongActive{Time: stats.LongestActive, Bytes: stats.LargestActive, RollKey: t.LongestRollKey(), NeverRolls: neverRolls}
	if dominates {
		fact.Live = k.LiveBytes
	}
	if due := t.Log.MaxSegmentMs(); stats.LongestActive-due > due/4 {
		fact.Idle = true
		fact.RollKey = "segment.ms"
	}
	return warningIf(overdue || stats.LongestActive >= units.Day, fact).about(activeSegment)
}

func (t *Topic) oldTombstones() *Finding {
	_, stats, cleaned := t.Cleaner()
	retention := t.Log.DeleteRetentionMs
	if !cleaned || stats.OldestTombstone-retention <= max(retention, units.Hour) {
		return nil
	}
	return warning(explain.OldTombstones{Age: stats.OldestTombstone, Retention: retention, MinLag: t.Log.MinCompactionLagMs, Pause: stats.LongestGap})
}

func (t *Topic) smallDedupeBuffer() *Finding {
	k, stats, cleaned := t.Cleaner()
	if !cleaned || stats.Partial == 0 || outcome.KeysAssumed(t.Simulated) {
		return nil
	}
	return warning(explain.SmallDedupeBuffer{Partial: stats.Partial, Cleanings: stats.Cleanings, Keys: k.MapKeys})
}

// roll returns when the active segment rolls. The log cleaner never compacts it.
//
// Kafka: LogCleanerManager.cleanableOffsets, LogConfig.maxSegmentMs.
func (t *Topic) roll() explain.Roll {
	log := &t.Log
	r := explain.Roll{Bytes: log.SegmentBytes, Time: log.MaxSegmentMs(), TimeKey: "segment.ms"}
	if r.Time < log.SegmentMs {
		r.TimeKey = "max.compaction.lag.ms"
	}
	return r
}

// lastValue answers for an age in a compacted topic, without a size.
func (t *Topic) lastValue() *Finding {
	if !t.onlyCompacted() || t.Age == 0 || t.size() != nil || t.hasRate() && t.hasDisk() {
		return nil
	}
	return headlineOnly(Age, explain.LastValue(t.Age))
}

// compactedSize answers for the measured size of a compacted topic.
func (t *Topic) compactedSize() *Finding {
	s := t.sizeAlone()
	if s == nil || !t.onlyCompacted() || t.hasRate() || t.cleanerDisabled() != nil {
		return nil
	}
	fact := explain.CompactedSize{Measured: t.measuredSize(), Average: s.Bytes / units.Bytes(t.scenario().Partitions()), Roll: t.roll()}
	fact.MinLag = t.Log.MinCompactionLagMs
	fact.KeysKnown = t.isSet(conf.RecordKeys)
	fact.Keys = t.keySizes()
	var active units.Bytes
	for _, size := range s.Sizes {
		active += min(size, fact.Roll.Bytes)
	}
	fact.Active = t.asMeasured(active)
	if active == s.Bytes {
		fact.Active = fact.Measured
	}
	return say(Size, fact)
}

// uncompacted answers for a compacted topic of which only the settings are known.
func (t *Topic) uncompacted() *Finding {
	log := &t.Log
	if !t.onlyCompacted() || t.hasRate() {
		return nil
	}
	fact := explain.Uncompacted{Roll: t.roll(), MinLag: log.MinCompactionLagMs, Tombstones: -1, KeysKnown: t.isSet(conf.RecordKeys)}
	if log.MaxCompactionLagMs > limit.Forever {
		fact.DirtyRatio = log.MinCleanableRatio
	}
	if t.Typed(conf.DeleteRetentionMs) {
		fact.Tombstones = log.DeleteRetentionMs
	}
	a := t.ofSettings(Age, fact)
	if cleaner, _ := t.scenario().Compaction(); cleaner.Enabled && t.size() == nil {
		a.Note = a.Headline.Fact
	}
	return a
}
