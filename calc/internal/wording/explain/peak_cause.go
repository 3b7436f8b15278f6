package explain

import (
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file names the largest part of a peak, and what scheduled changes free.

const uploadFirst brief.Text = "Kafka does not delete a segment before it is uploaded."

// MainCause is the largest part of what a log keeps on top of its retention.
type MainCause outcome.Cause

// Phrase implements [brief.Part].
func (p MainCause) Phrase(w brief.Words) brief.Phrase {
	switch p.Kind {
	case outcome.WholeSegments:
		return w.Say("the main cause is that Kafka deletes only whole segments of up to %s (%s)", p.Bytes, p.Key)
	case outcome.RetentionCheck:
		return w.Say("the main cause is that up to %s per partition is written between retention checks, which run every %s (%s)", p.Bytes, p.Time, p.Key)
	case outcome.DeleteDelay:
		return w.Say("the main cause is that about %s of deleted segments per partition stays on disk for %s (%s)", p.Bytes, p.Time, p.Key)
	case outcome.Overhead:
		return w.Say("the main cause is %s of indexes, snapshots and block rounding per partition. Every file uses at least one block of 4096 B", p.Bytes)
	case outcome.FutureTimestamp:
		if p.Time > 0 {
			return w.Say("the main cause is timestamps up to %s in the future. Retention is measured from them", about(p.Time))
		}
		return w.Say("the main cause is timestamps in the future. Retention is measured from them")
	case outcome.RemoteOutage:
		return w.Say("the main cause is the remote storage outage. %s", uploadFirst)
	case outcome.HeldWatermark:
		return w.Say("the main cause is the held high watermark. Kafka deletes nothing above it")
	case outcome.BrokerRestart:
		return w.Say("the main cause is the broker restart. A stopped broker deletes nothing")
	case outcome.SlowUpload:
		return w.Say("the main cause is the upload to remote storage. %s", uploadFirst)
	case outcome.EarlierConfig:
		return w.Say("the main cause is the configuration before the scheduled change")
	}
	return w.Say("the main cause is that the first retention check runs late (log.initial.task.delay.ms), or that timestamps do not advance")
}

// MostlyOthers is the share of other topics in a peak.
type MostlyOthers units.Bytes

// Phrase implements [brief.Part].
func (p MostlyOthers) Phrase(w brief.Words) brief.Phrase {
	return w.Say("most of the peak, %s, belongs to other topics", units.Bytes(p))
}

// MostlyPreallocated is the setting that preallocates most of a peak.
type MostlyPreallocated string

// Phrase implements [brief.Part].
func (p MostlyPreallocated) Phrase(w brief.Words) brief.Phrase {
	return w.Say("most of the peak is preallocated files (%s)", string(p))
}

// CompactedPeak is the parts of a compacted partition at its peak.
type CompactedPeak struct{ Clean, Dirty, Replaced units.Bytes }

// Phrase implements [brief.Part].
func (p CompactedPeak) Phrase(w brief.Words) brief.Phrase {
	switch max(p.Clean, p.Dirty, p.Replaced) {
	case p.Clean:
		return w.Say("the largest part is %s of compacted records per partition (record.keys)", p.Clean)
	case p.Dirty:
		return w.Say("the largest part is %s per partition that is not compacted yet", p.Dirty)
	}
	return w.Say("the largest part is %s of old segments per partition, which stay on disk for a while after a cleaning has copied them", p.Replaced)
}

// AfterCompaction is what a compacted partition keeps. Tombstones is the age of the oldest one.
type AfterCompaction struct {
	Live       units.Bytes
	Tombstones units.Millis
	Retention  units.Millis // delete.retention.ms
}

// Phrase implements [brief.Part].
func (a AfterCompaction) Phrase(w brief.Words) brief.Phrase {
	if a.Tombstones < a.Retention { // the simulation has written each deleted key again, or has ended first
		return w.Say("the live data is %s per partition, and a tombstone stays for at least %s, unless its key is written again", a.Live, a.Retention)
	}
	return w.Say("the live data is %s per partition, and tombstones stay for up to %s", a.Live, about(a.Tombstones))
}

// MostlyActive is the size of an active segment that is most of a compacted log.
type MostlyActive units.Bytes

// Phrase implements [brief.Part].
func (m MostlyActive) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the largest part is the active segment, with up to %s per partition", units.Bytes(m))
}

// Frees is the space that a scheduled change frees.
type Frees struct {
	outcome.Freed
	Skewed        bool
	Broker, Topic units.Bytes // at most one of them is not 0
}

// Phrase implements [brief.Part].
func (p Frees) Phrase(w brief.Words) brief.Phrase {
	change := w.Say([...]string{
		outcome.LessRetention:     "the retention change at %s",
		outcome.TieringEnabled:    "enabling tiered storage at %s",
		outcome.CompactionEnabled: "enabling compaction at %s",
		outcome.RecordsDeleted:    "deleting records at %s",
		outcome.WatermarkReleased: "releasing the high watermark at %s",
		outcome.TopicDeleted:      "deleting the topic at %s",
	}[p.By], p.At)
	var local brief.Phrase
	switch {
	case p.Bytes <= 0:
		local = w.Say("%s frees no disk space immediately", change)
	case p.Done == units.Never:
		local = w.Say("%s frees no disk space before the simulation ends", change)
	default:
		size := w.Join(" ", PartitionSize{p.Bytes, p.Skewed},
			when(p.Broker > 0, w.Say("(%s on the fullest broker)", p.Broker)), when(p.Topic > 0, w.Say("(%s for the topic)", p.Topic)))
		local = w.Say("%s frees %s after %s", change, size, about(p.Done-p.At))
	}
	if p.Remote > 0 {
		return w.Say("%s. In remote storage, it frees %s within %s", local, PartitionSize{p.Remote, p.Skewed}, p.RemoteWithin)
	}
	return local
}
