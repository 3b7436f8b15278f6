package report

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/units"
)

// jsonCompaction describes what the log cleaner did.
type jsonCompaction struct {
	Enabled         bool          `json:"enabled"`
	Keys            int64         `json:"keys"`
	Distribution    string        `json:"distribution"`
	Live            units.Bytes   `json:"live_bytes"`
	Cleanings       int64         `json:"cleanings"`
	Partial         int64         `json:"partial_cleanings"`
	First           *units.Millis `json:"first_ms,omitempty"`
	Last            *units.Millis `json:"last_ms,omitempty"`
	LongestGap      units.Millis  `json:"longest_gap_ms"`
	Read            units.Bytes   `json:"read_bytes"`
	Written         units.Bytes   `json:"written_bytes"`
	Clean           units.Bytes   `json:"peak_clean_bytes"`
	Dirty           units.Bytes   `json:"peak_dirty_bytes"`
	Unlinked        units.Bytes   `json:"peak_unlinked_bytes"`
	LongestActive   units.Millis  `json:"longest_active_ms"`
	OldestRecord    units.Millis  `json:"oldest_record_ms"`
	OldestTombstone units.Millis  `json:"oldest_tombstone_ms"`
}

// compactionOf returns nil for a topic that is never compacted.
func compactionOf(a *core.Answer) *jsonCompaction {
	k, ok := a.Scenario.Compaction()
	if !ok {
		return nil
	}
	stats, _ := a.Timeline.Cleaner()
	out := &jsonCompaction{
		Enabled: k.Enabled, Keys: k.Keys, Distribution: k.Distribution.String(), Live: k.LiveBytes,
		Cleanings: stats.Cleanings, Partial: stats.Partial, LongestGap: stats.LongestGap, Read: stats.Read, Written: stats.Written,
		Unlinked: stats.PeakUnlinked.Bytes, LongestActive: stats.LongestActive, OldestRecord: stats.OldestRecord, OldestTombstone: stats.OldestTombstone,
	}
	if stats.Cleanings > 0 {
		out.First, out.Last = &stats.First, &stats.Last
	}
	for _, b := range a.Timeline.Envelope() {
		out.Clean, out.Dirty = max(out.Clean, b.Clean.High), max(out.Dirty, b.Dirty.High)
	}
	return out
}

// writeCompaction writes what the log cleaner did.
func writeCompaction(l layout.Writer, a *core.Answer) {
	c := compactionOf(a)
	if c == nil || !c.Enabled {
		return
	}
	facts := layout.Facts("Compaction per partition")
	if c.Live > 0 {
		facts.Add("Keys", Number(c.Keys)+" ("+c.Distribution+"); one record each uses "+sizeText(a, c.Live))
	} else {
		facts.Add("Keys", "every key is unique")
	}
	if c.Cleanings == 0 {
		facts.Add("Cleanings", "none in "+format.Horizon(a.Timeline.Until()))
		l.Table(facts)
		return
	}
	facts.Add("Cleanings", Number(c.Cleanings)+"; the first after "+format.Duration(*c.First)+", up to about "+format.Duration(c.LongestGap)+" apart")
	facts.Add("Maximum sizes", sizeText(a, c.Clean)+" clean, "+sizeText(a, c.Dirty)+" dirty")
	facts.Add("Cleaner I/O", sizeText(a, c.Read)+" read, "+sizeText(a, c.Written)+" written in "+format.Horizon(a.Timeline.Until()))
	if c.OldestTombstone > 0 {
		age := format.Duration(c.OldestTombstone)
		if retention := a.Scenario.Log().DeleteRetentionMs; c.OldestTombstone < retention {
			age += "; at least " + format.Duration(retention) + " for a key that stays deleted"
		}
		facts.Add("Oldest tombstone", age)
	}
	if c.Unlinked > 0 {
		facts.Add("Open deleted files", "up to "+sizeText(a, c.Unlinked)+"; included in the peak and counted by df, but not by du or ls")
	}
	l.Table(facts)
}
