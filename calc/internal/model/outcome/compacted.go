package outcome

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// CompactedParts is what a compacted log would contain without retention, by the setting that determines each part.
type CompactedParts struct {
	keys   units.Bytes // one record per key
	dirty  units.Bytes // written until a cleaning is due
	recent units.Bytes // too new to compact
	Active units.Bytes // the active segment

	dirtyKey, ActiveKey string
}

// CompactedPartsOf estimates the parts of a log that ends up compacted. keys is unlimited if every key is unique.
func CompactedPartsOf(a *core.Answer) (p CompactedParts) {
	s, c := a.Scenario, FinalConfig(a)
	k, _ := s.Compaction()
	stats, _ := a.Timeline.Cleaner()
	p.keys, p.dirty, p.dirtyKey = k.LiveBytes, MaxBytes, "min.cleanable.dirty.ratio"
	if k.Distribution == sim.UniqueKeys && k.Tombstones < sim.WholeRatio {
		p.keys = MaxBytes
	}
	if c.MinCleanableRatio < sim.WholeRatio {
		p.dirty = units.Bytes(intmath.MulDiv(int64(p.keys), c.MinCleanableRatio, sim.WholeRatio-c.MinCleanableRatio))
	}
	if lag := c.MaxCompactionLagMs; lag != units.Never && s.MostBytes(lag) < p.dirty {
		p.dirty, p.dirtyKey = s.MostBytes(lag), "max.compaction.lag.ms"
	}
	if c.MinCompactionLagMs > 0 {
		p.recent = s.MostBytes(intmath.Add(c.MinCompactionLagMs, s.MostAhead()))
	}
	p.Active, p.ActiveKey = stats.LargestActive, "segment.bytes"
	if reason, _ := TopReason(a.Timeline.Counts().RollsBy); KeyOf(reason) != "" && p.Active < c.SegmentBytes/10*9 {
		p.ActiveKey = RollKey(c, reason)
	}
	return p
}

// closed returns the size of the closed segments just before a cleaning.
func (p CompactedParts) closed() units.Bytes {
	return intmath.Add(intmath.Add(p.keys, p.dirty), p.recent)
}

// MostlyActive reports whether the active segment is larger than all other parts together.
func (p CompactedParts) MostlyActive() bool { return p.Active > p.closed() }

// Limit returns the setting that determines the largest part. Dirty data of up to the size of the keys counts towards
// the keys, because it grows with them.
func (p CompactedParts) Limit() string {
	withKeys := min(p.dirty, p.keys)
	sizes := []units.Bytes{intmath.Add(p.keys, withKeys), p.dirty - withKeys, p.recent, p.Active}
	keys := []string{"record.keys", p.dirtyKey, "min.compaction.lag.ms", p.ActiveKey}
	return keys[slices.Index(sizes, slices.Max(sizes))]
}

// LimitedByCompaction reports whether compaction keeps the log smaller than its retention would.
func LimitedByCompaction(a *core.Answer) bool {
	c, counts := FinalConfig(a), a.Timeline.Counts()
	if !c.Compact || counts.Cleanings == 0 {
		return false
	}
	retained, _ := RetainedBy(a, c)
	return !c.Delete || counts.Deletions == 0 || CompactedPartsOf(a).closed() < retained
}

// KeysAssumed reports whether the simulation treats every key as unique because no key count was specified.
func KeysAssumed(a *core.Answer) bool {
	c, compacts := a.Scenario.Compaction()
	return compacts && c.Enabled && c.KeysAssumed
}

// LargeActive is the size above which an active segment that dominates the log is worth a note, however soon it rolls.
const LargeActive = 64 * units.MiB

// Cleaner returns the log cleaner's settings and statistics. ok is false unless it runs on a topic that ends up compacted.
func (o *Outcome) Cleaner() (k core.Compaction, stats sim.CleanerStats, ok bool) {
	k, _ = o.Simulated.Scenario.Compaction()
	stats, ok = o.Simulated.Timeline.Cleaner()
	return k, stats, ok && o.Log.Compact && o.Peak.Log.Bytes > 0
}

// CleanerKey returns the setting that has disabled the log cleaner.
func (o *Outcome) CleanerKey() string {
	if o.Simulated.Scenario.Input().Value(conf.LogCleanerThreads) == 0 {
		return conf.LogCleanerThreads.String()
	}
	return conf.LogCleanerEnable.String()
}
