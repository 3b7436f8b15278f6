package report

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// compactedParts is what a compacted log would contain without retention, by the setting that determines each part.
type compactedParts struct {
	keys   calc.Bytes // one record per key
	dirty  calc.Bytes // written until a cleaning is due
	recent calc.Bytes // too new to compact
	active calc.Bytes // the active segment

	dirtyKey, activeKey string
}

// compactedPartsOf estimates the parts of a log that ends up compacted. keys is unlimited if every key is unique.
func compactedPartsOf(a *calc.Answer) (p compactedParts) {
	s, c := a.Scenario, finalConfig(a)
	k, _ := s.Compaction()
	stats, _ := a.Timeline.Cleaner()
	p.keys, p.dirty, p.dirtyKey = k.LiveBytes, maxBytes, "min.cleanable.dirty.ratio"
	if k.Distribution == calc.UniqueKeys && k.Tombstones < calc.WholeRatio {
		p.keys = maxBytes
	}
	if c.MinCleanableRatio < calc.WholeRatio {
		p.dirty = calc.Bytes(intmath.MulDiv(int64(p.keys), c.MinCleanableRatio, calc.WholeRatio-c.MinCleanableRatio))
	}
	if lag := c.MaxCompactionLagMs; lag != calc.Never && s.MostBytes(lag) < p.dirty {
		p.dirty, p.dirtyKey = s.MostBytes(lag), "max.compaction.lag.ms"
	}
	if c.MinCompactionLagMs > 0 {
		p.recent = s.MostBytes(later(c.MinCompactionLagMs, s.MostAhead()))
	}
	p.active, p.activeKey = stats.LargestActive, "segment.bytes"
	if reason, _ := topReason(a.Timeline.Counts().RollsBy); keyOf(reason) != "" && p.active < c.SegmentBytes/10*9 {
		p.activeKey = rollKey(c, reason)
	}
	return p
}

// closed returns the size of the closed segments just before a cleaning.
func (p compactedParts) closed() calc.Bytes {
	return intmath.Add(intmath.Add(p.keys, p.dirty), p.recent)
}

// mostlyActive reports whether the active segment is larger than all other parts together.
func (p compactedParts) mostlyActive() bool { return p.active > p.closed() }

// limit returns the setting that determines the largest part. Dirty data of up to the size of the keys counts towards
// the keys, because it grows with them.
func (p compactedParts) limit() string {
	withKeys := min(p.dirty, p.keys)
	return byAmount([]cause{
		{amount: int64(intmath.Add(p.keys, withKeys)), key: "record.keys"},
		{amount: int64(p.dirty - withKeys), key: p.dirtyKey},
		{amount: int64(p.recent), key: "min.compaction.lag.ms"},
		{amount: int64(p.active), key: p.activeKey},
	})[0].key
}

// limitedByCompaction reports whether compaction keeps the log smaller than its retention would.
func limitedByCompaction(a *calc.Answer) bool {
	c, counts := finalConfig(a), a.Timeline.Counts()
	if !c.Compact || counts.Cleanings == 0 {
		return false
	}
	retained, _ := retainedBy(a, c)
	return !c.Delete || counts.Deletions == 0 || compactedPartsOf(a).closed() < retained
}
