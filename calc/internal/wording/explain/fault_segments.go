package explain

import (
	"cmp"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has the findings about size limits, segments and their files.

// SegmentAboveLimit is a segment that is larger than the size limit.
type SegmentAboveLimit struct {
	Log, Limit, Segment units.Bytes
	LimitKey, RollKey   string
}

// Phrase implements [brief.Part].
func (f SegmentAboveLimit) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the log reaches %s per partition, but %s is %s", f.Log, f.LimitKey, setting(f.Limit))
}

// Describe implements [Fault].
func (f SegmentAboveLimit) Describe(w brief.Words) Description {
	d := describe("Segments are larger than the retention size", f.RollKey, RuleBySize,
		w.Say("Kafka deletes only whole segments of up to %s (%s). It accepts this combination without a warning", f.Segment, f.RollKey))
	d.Issue = "KAFKA-4788"
	return d
}

// AboveLimit is a peak above the size limit that deletes.
type AboveLimit struct {
	Excess, Limit units.Bytes
	Key           string
	Far           bool
	Cause         MainCause
}

// Phrase implements [brief.Part].
func (f AboveLimit) Phrase(w brief.Words) brief.Phrase {
	if f.Far { // a first screen shows it, although nobody has specified a volume
		return w.Say("the peak is %s (%s) above %s", f.Excess, format.Share(f.Excess, f.Limit), f.Key)
	}
	return w.Say("the peak is %s (%s) above %s, so a volume of %s per partition would fill up", f.Excess, format.Share(f.Excess, f.Limit), f.Key, setting(f.Limit))
}

// Describe implements [Fault].
func (f AboveLimit) Describe(w brief.Words) Description {
	title := "The disk must be larger than the retention size"
	if f.Far {
		title = "Disk usage far exceeds the retention size"
	}
	return describe(title, cmp.Or(f.Cause.Key, f.Key), RuleDeletable, f.Cause)
}

// CheckVolume is a large share of a log that is written between two retention checks.
type CheckVolume struct {
	Between, Log units.Bytes
	Interval     units.Millis
}

// Phrase implements [brief.Part].
func (f CheckVolume) Phrase(w brief.Words) brief.Phrase {
	return w.Say("up to %s per partition is written between retention checks, which run every %s (%s)", f.Between, f.Interval, outcome.CheckKey)
}

// Describe implements [Fault].
func (f CheckVolume) Describe(w brief.Words) Description {
	return describe("High write volume between retention checks", outcome.CheckKey, RuleCheck,
		w.Say("that data is stored on top of the retention limit. The log peaks at %s", f.Log))
}

// Rejected is the number of requests that Kafka rejects.
type Rejected int64

// Phrase implements [brief.Part].
func (f Rejected) Phrase(w brief.Words) brief.Phrase {
	return w.Say("Kafka rejects %s", textfmt.Count(int64(f), "request", "requests"))
}

// Describe implements [Fault].
func (f Rejected) Describe(w brief.Words) Description {
	return describe("Kafka rejects writes", "max.message.bytes", RuleValidate,
		w.Say("rejected records use no disk space, and the clients receive errors. The list of events shows each reason"))
}

// IndexFull is segments that roll because an index is full.
type IndexFull struct {
	Early, Rolls int64
	Index, Limit units.Bytes // segment.index.bytes and segment.bytes
	Average      units.Bytes // the size of a segment, if all roll early; otherwise 0
}

// Phrase implements [brief.Part].
func (f IndexFull) Phrase(w brief.Words) brief.Phrase {
	if f.Average > 0 {
		return w.Say("a segment reaches only about %s, and segment.bytes is %s", f.Average, setting(f.Limit))
	}
	return w.Say("%s of %s rolled before reaching segment.bytes", textfmt.Number(f.Early), textfmt.Count(f.Rolls, "segment", "segments"))
}

// Describe implements [Fault].
func (f IndexFull) Describe(w brief.Words) Description {
	return describe("Segments roll early because an index is full", "segment.index.bytes", RuleRoll,
		w.Say("an index of %s (segment.index.bytes) has no room for more entries", setting(f.Index)))
}

// SegmentsEffect is the effect of a fix on the number of segments.
type SegmentsEffect struct{ Before, After int64 }

// Phrase returns words such as "565 segments per partition, not 13 896".
func (e SegmentsEffect) Phrase(w brief.Words) brief.Phrase {
	return w.Say("%s per partition, not %s", textfmt.Count(e.After, "segment", "segments"), textfmt.Number(e.Before))
}

func rolledBy(w brief.Words, key string) brief.Part {
	return when(key != "", w.Say("most segments are rolled by %s", key))
}

// TooManyMaps is a broker with more index files than Linux maps by default.
type TooManyMaps struct {
	Replicas, Maps int64
	RollKey        string       // may be ""
	GrowsAfter     units.Millis // the simulated time, if the log is still growing at its end; otherwise 0
}

// Phrase implements [brief.Part].
func (f TooManyMaps) Phrase(w brief.Words) brief.Phrase {
	if f.GrowsAfter > 0 {
		return w.Say("a broker with %s of this topic maps %s index files after %s, and more later", replicas(f.Replicas), textfmt.Number(f.Maps), brief.Horizon(f.GrowsAfter))
	}
	return w.Say("a broker with %s of this topic maps up to %s index files", replicas(f.Replicas), textfmt.Number(f.Maps))
}

// Describe implements [Fault].
func (f TooManyMaps) Describe(w brief.Words) Description {
	return describeOS("More memory maps than Linux allows by default", RulePreallocate,
		w.Say("the broker fails above vm.max_map_count, which is %s by default. Raise that limit on every broker", textfmt.Number(outcome.MapLimit)),
		rolledBy(w, f.RollKey))
}

// ManySegments is a partition with thousands of segments.
type ManySegments struct {
	Segments, Files int64
	RollKey         string // may be ""
}

// Phrase implements [brief.Part].
func (f ManySegments) Phrase(w brief.Words) brief.Phrase {
	return w.Say("a partition has up to %s segments and %s open files", textfmt.Number(f.Segments), textfmt.Number(f.Files))
}

// Describe implements [Fault].
func (f ManySegments) Describe(w brief.Words) Description {
	return describeOS("Many segments per partition", RuleOpen, w.Say("that slows down broker startup"), rolledBy(w, f.RollKey))
}

// Preallocated is a partition whose apparent size is mostly unwritten.
type Preallocated struct {
	Apparent, Written, Segment, Index units.Bytes
	Key                               string // preallocate or segment.index.bytes
	Replicas                          int64  // on one broker
	Sparse                            bool
}

// Phrase implements [brief.Part].
func (f Preallocated) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the apparent size is %s per partition, but only %s is written", f.Apparent, f.Written)
}

// Describe implements [Fault].
func (f Preallocated) Describe(w brief.Words) Description {
	cause := PreallocatedIndexes(f.Index).Phrase(w)
	if f.Key == "preallocate" {
		cause = w.Say("with preallocate, each new segment file starts at %s", setting(f.Segment))
	}
	return describe("Most of the apparent size is preallocated", f.Key, RulePreallocate, cause,
		when(f.Replicas > 1, w.Say("for %s on one broker, the apparent size is %s", replicas(f.Replicas), outcome.Times(f.Apparent, f.Replicas))),
		when(f.Sparse, w.Say("a file system without sparse files needs the full apparent size (disk.sparse.files)")))
}

// PreallocatedIndexes is the length of each index file of an active segment.
type PreallocatedIndexes units.Bytes

// Phrase implements [brief.Part].
func (p PreallocatedIndexes) Phrase(w brief.Words) brief.Phrase {
	return w.Say("each active segment has two preallocated index files of %s (segment.index.bytes)", setting(units.Bytes(p)))
}

// Expands is a compression.ratio above 1, as it was written.
type Expands string

// Phrase implements [brief.Part].
func (f Expands) Phrase(w brief.Words) brief.Phrase {
	return w.Say("%s is the compressed size divided by the original size, and %s is above 1", "compression.ratio", string(f))
}

// Describe implements [Fault].
func (f Expands) Describe(w brief.Words) Description {
	return describe("Compression makes records larger", "compression.type", RuleAppend,
		w.Say("that happens only with very small batches. If you meant that records shrink by a factor of 1.5, write 1.5:1"))
}
