package remedy

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file has the candidates for compacted topics.

func (s *Search) cleanerOn() conf.Edits {
	enable := conf.LogCleanerEnable.To(true)
	if key := s.CleanerKey(); key != enable.Key {
		return conf.Edits{{Key: key, Value: "1"}, enable}
	}
	return conf.Edits{enable}
}

// EnableCleaner starts the log cleaner, which deletes the older values of each key.
func EnableCleaner(s *Search) []Option {
	return []Option{{attempts: []conf.Edits{s.cleanerOn()}, needsSpace: true, loss: effect.Retained}}
}

// cleanSooner tries to fit a compacted replica into some room. The last record of each key stays.
func (s *Search) cleanSooner(room units.Bytes) (o Option) {
	var base conf.Edits
	if k, _ := s.Simulated.Scenario.Compaction(); !k.Enabled {
		base = s.cleanerOn()
		o = Option{attempts: []conf.Edits{base}, loss: effect.Retained}
	}
	if outcome.KeysAssumed(s.Simulated) {
		return o // cleaning sooner cannot be seen to help
	}
	settings := conf.Edits{s.smallerSegments(room / 16)}
	if s.Log.MinCleanableRatio > sim.WholeRatio/5 {
		settings = append(settings, conf.MinCleanableDirtyRatio.ToText("0.2"))
	}
	if segment, _ := s.LargestSegment(); s.Peak.Log.Bytes > 4*segment { // most of the log is in rolled segments
		slices.Reverse(settings)
	}
	settings = append(settings, shorterTime("file.delete.delay.ms", s.Log.FileDeleteDelayMs, 10*units.Second))
	o.attempts = append(o.attempts, cumulative(settings, base...)...)
	return o
}

// DeleteCompactedOnTime is [DeleteOnTime] for a log whose segments the log cleaner merges.
func DeleteCompactedOnTime(s *Search) []Option {
	limit := s.Log.RetentionMs
	roll := s.rollFor(limit)
	// Segments that fill within a fraction of the retention time leave no room for merging across it.
	var small conf.Edit
	if size := s.powerOfTwo(conf.SegmentBytes, s.Simulated.Scenario.MeanBytes(limit/10)); size < s.Log.SegmentBytes {
		small = conf.SegmentBytes.To(size)
	}
	o := Option{attempts: cumulative(s.lessDelay(s.Overstay())), needsSpace: true}
	// Segments that expire before they may be cleaned are never merged.
	o.attempts = append(o.attempts, conf.Edits{small}, conf.Edits{roll, conf.MinCompactionLagMs.To(limit)})
	return []Option{o}
}

// CompactSooner rolls the active segment sooner.
func CompactSooner(s *Search) []Option {
	k, stats, _ := s.Cleaner()
	want := min(outcome.TimeFor(k.LiveBytes, s.Simulated.Scenario.MeanBytes(units.Day), units.Day), stats.LongestActive/2, units.Day)
	var fixes conf.Edits
	for _, to := range []units.Millis{max(want, units.Hour), units.Hour, 10 * units.Minute} {
		fixes = append(fixes, shorterTime("segment.ms", s.Log.SegmentMs, to))
	}
	smaller := conf.SegmentBytes.To(s.powerOfTwo(conf.SegmentBytes, max(k.LiveBytes, outcome.LargeActive)))
	if s.LongestRollKey() == "segment.bytes" && stats.LongestActive <= 2*units.Hour {
		fixes = slices.Insert(fixes, 0, smaller)
	}
	return []Option{either(slices.Compact(fixes)...)}
}

// RemoveTombstones limits the time between two cleanings.
func RemoveTombstones(s *Search) []Option {
	const key = "max.compaction.lag.ms"
	tolerated := max(s.Log.DeleteRetentionMs, units.Hour)
	return []Option{either(shorterTime(key, s.Log.MaxCompactionLagMs, tolerated/3), shorterTime(key, s.Log.MaxCompactionLagMs, tolerated/8))}
}

// LargerDedupeBuffer makes room for half of the keys, or for all.
func LargerDedupeBuffer(s *Search) []Option {
	k, _, _ := s.Cleaner()
	// One cleaning maps at most all keys, and at most all dirty records.
	keys := intmath.MulDiv(int64(s.Peak.Log.Bytes), 1000, max(s.Simulated.Scenario.Batch().MilliBytesPerRecord, 1))
	if k.Distribution != sim.UniqueKeys {
		keys = min(keys, k.Keys)
	}
	var fixes conf.Edits
	for _, n := range []int64{keys / 2, keys + 1} {
		if n > k.MapKeys {
			fixes = append(fixes, conf.LogCleanerDedupeBufferSize.ToText(s.roundUp(k.DedupeBufferFor(n))))
		}
	}
	return []Option{either(slices.Compact(fixes)...)}
}
