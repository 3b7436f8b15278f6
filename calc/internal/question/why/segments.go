package why

import (
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// This file has the rows about segments, their files, and what they add to a size limit.

// segmentAboveLimit finds segments larger than the retention size, which Kafka once rejected (KAFKA-4788).
func (t *Topic) segmentAboveLimit() *Finding {
	local := outcome.LocalRetention(t.Log)
	size, key := t.LargestSegment()
	if !t.Log.Delete || local.Bytes <= 0 || size <= local.Bytes || t.Peak.Log.Bytes <= local.Bytes {
		return nil
	}
	peak := t.Peak.Log.Bytes
	if !t.hadFinalLimit(t.Peak.Log.At) {
		peak = min(peak, local.Bytes+size)
	}
	return warning(explain.SegmentAboveLimit{Log: peak, Limit: local.Bytes, Segment: size, LimitKey: local.BytesKey, RollKey: key}).about(sizeLimit)
}

// aboveLimit returns by how much the peak exceeds the retention size, if that is the limit that deletes.
func (t *Topic) aboveLimit() (fact explain.AboveLimit, found bool) {
	local, peak := outcome.LocalRetention(t.Log), t.Peak.Allocated
	if size, _ := t.LargestSegment(); local.Bytes <= 0 || size > local.Bytes || t.Log.Compact || !outcome.LimitedBySize(t.Simulated) {
		return fact, false
	}
	fact = explain.AboveLimit{Excess: peak.Bytes - local.Bytes, Limit: local.Bytes, Key: local.BytesKey, Cause: explain.MainCause(t.SizeCauses()[0])}
	fact.Far = fact.Excess > fact.Limit/5
	return fact, fact.Excess > 0 && t.hadFinalLimit(peak.At)
}

// hadFinalLimit reports whether the retention size that the steps end with has taken effect at some time.
func (t *Topic) hadFinalLimit(at units.Millis) bool {
	earlier := outcome.ConfigAt(t.Simulated, at-limit.Window(t.Log, t.scenario().Broker().RetentionCheckInterval))
	return outcome.LocalRetention(earlier).Bytes == outcome.LocalRetention(t.Log).Bytes
}

func (t *Topic) farAboveLimit() *Finding {
	if fact, found := t.aboveLimit(); found && fact.Far {
		return warning(fact)
	}
	return nil
}

// justAboveLimit is for somebody who may size a volume by the limit. A disk has its own findings.
func (t *Topic) justAboveLimit() *Finding {
	if fact, found := t.aboveLimit(); found && !fact.Far && t.Simulated.Disk == nil && t.hasRate() {
		return note(fact)
	}
	return nil
}

func (t *Topic) checkVolume() *Finding {
	interval := t.scenario().Broker().RetentionCheckInterval
	between := t.scenario().MostBytes(interval)
	if t.Counts.Deletions == 0 || t.Log.Compact || t.ServiceCleans || interval <= outcome.Negligible/3 || between < t.Peak.Log.Bytes/5 {
		return nil
	}
	return note(explain.CheckVolume{Between: between, Log: t.Peak.Log.Bytes, Interval: interval})
}

func (t *Topic) indexFull() *Finding {
	if t.IndexRolls() == 0 {
		return nil
	}
	fact := explain.IndexFull{Early: t.IndexRolls(), Rolls: t.Counts.Rolls, Limit: t.Log.SegmentBytes, Index: t.Log.SegmentIndexBytes}
	fact.Average = t.IndexedSegment()
	return warning(fact)
}

func (t *Topic) tooManyMaps() *Finding {
	if t.BrokerMaps() <= outcome.MapLimit {
		return nil
	}
	fault := explain.TooManyMaps{Replicas: t.Replicas, Maps: t.BrokerMaps(), RollKey: t.MainRollKey()}
	if outcome.KeepsGrowing(t.Simulated) {
		fault.GrowsAfter = t.Simulated.Timeline.Until()
	}
	return warning(fault).ranked(brief.Failure).about(openFiles)
}

func (t *Topic) manySegments() *Finding {
	if t.Counts.Segments < outcome.ManySegmentsFrom || t.BrokerMaps() > outcome.MapLimit {
		return nil
	}
	f := note(explain.ManySegments{Segments: t.Counts.Segments, Files: t.Counts.OpenFiles, RollKey: t.MainRollKey()}).about(openFiles)
	if size, _ := t.LargestSegment(); size > units.GiB/2 { // near Kafka's default, the count only says that the partition is large
		f.Rank = brief.Detail
	}
	return f
}

func (t *Topic) preallocated() *Finding {
	apparent, written := t.Peak.Apparent.Bytes, t.Peak.Allocated.Bytes
	if unused := apparent - written; unused < apparent/2 || unused < units.MiB {
		return nil
	}
	return note(explain.Preallocated{
		Apparent: apparent, Written: written, Segment: t.Log.SegmentBytes, Index: t.Log.SegmentIndexBytes,
		Key: t.PreallocationKey(), Replicas: t.Replicas, Sparse: t.scenario().SparseFiles(),
	})
}
