package explain

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has the findings about the disk, unlimited growth and the horizon.

// SizedDisk is the fullest disk as the subject of a sentence.
type SizedDisk struct {
	Disk brief.Fullest
	Size units.Bytes
}

// Phrase implements [brief.Part].
func (p SizedDisk) Phrase(w brief.Words) brief.Phrase {
	switch p.Disk {
	case brief.FullestLogDir:
		return w.Say("the fullest %s log directory", p.Size)
	case brief.FullestBroker:
		return w.Say("the fullest broker's %s disk", p.Size)
	}
	return w.Say("the %s disk", p.Size)
}

const offline brief.Text = "Kafka takes a full log directory offline, and a broker without another one shuts down."

// DiskFull is a disk that fills up within the simulation.
type DiskFull struct {
	Disk          SizedDisk
	At            units.Millis
	FirstDeletion units.Millis // 0 unless it comes too late
	Peak          units.Bytes  // 0 if the log keeps growing
	Replicas      int64
	Causes        []brief.Part
	KeysAssumed   bool
	Reserve       units.Bytes
}

// Phrase implements [brief.Part].
func (f DiskFull) Phrase(w brief.Words) brief.Phrase {
	return w.Say("%s is %s", f.Disk, brief.FullAt{At: f.At})
}

// Describe implements [Fault].
func (f DiskFull) Describe(w brief.Words) Description {
	return describeOS("The disk fills up", RuleOffline,
		when(f.FirstDeletion > 0, w.Say("retention deletes the first segment only after %s", about(f.FirstDeletion))),
		when(f.Peak > 0, w.Say("the peak is %s for %s", f.Peak, replicas(f.Replicas))),
		brief.Text(w.Sentences(f.Causes...)),
		when(f.KeysAssumed, w.Say("this assumes that every key is unique (record.keys)")),
		offline, w.Say("keep %s free, because a broker needs space to start again", f.Reserve))
}

// DiskTight is a disk above max.disk.usage.
type DiskTight struct {
	Disk    SizedDisk
	Peak    units.Bytes
	Limit   goal.Limit
	Lost    bool // after a failure
	Reserve units.Bytes
	Reached usage.Ceiling // the threshold of a service, if the peak reaches it
}

// Phrase implements [brief.Part].
func (f DiskTight) Phrase(w brief.Words) brief.Phrase {
	peaks := w.Say("%s peaks at %s (%s)", f.Disk, format.Share(f.Peak, f.Disk.Size), f.Peak)
	if f.Lost {
		return w.Say("%s once they are reassigned, which is above the maximum of %s", peaks, f.Limit)
	}
	return w.Say("%s, above the maximum of %s", peaks, f.Limit)
}

// Describe implements [Fault].
func (f DiskTight) Describe(w brief.Words) Description {
	if f.Lost {
		return describeOS("The disk is too small for the lost replicas", RuleOffline)
	}
	if c := f.Reached; c.IsThreshold() {
		return describeOS("The disk reaches the threshold of the service", RuleOffline, w.Say("%s acts before the disk is full", c.Service), brief.AtThreshold{Ceiling: c})
	}
	return describeOS("The disk is nearly full", RuleOffline,
		w.Say("keep %s free for broker restarts, partition reassignments and replicas that catch up", f.Reserve))
}

// DiskFullLater is a disk that fills up after the horizon.
type DiskFullLater struct {
	Disk      SizedDisk
	At, Until units.Millis // At is 0 if the time is not known
	Estimated bool
}

// Phrase implements [brief.Part].
func (f DiskFullLater) Phrase(w brief.Words) brief.Phrase {
	if f.At == 0 {
		return w.Say("%s is still filling up when the simulation ends after %s (horizon)", f.Disk, brief.Horizon(about(f.Until)))
	}
	at := w.Say("%s", format.Date(f.At))
	if f.Estimated {
		at = w.Say("about %s", about(f.At))
	}
	return w.Say("%s is full after %s, but the simulation ends after %s (horizon)", f.Disk, at, brief.Horizon(about(f.Until)))
}

// Describe implements [Fault].
func (f DiskFullLater) Describe(w brief.Words) Description {
	return describeOS("The disk fills up after the simulated time", RuleOffline, offline)
}

// LimitPerPartition corrects the belief that retention.bytes caps the disk.
type LimitPerPartition struct {
	outcome.SizeLimit
	Disk    brief.Fullest
	Formula string
	TooMany int64 // replicas at the limit that exceed the disk
}

// Phrase implements [brief.Part].
func (f LimitPerPartition) Phrase(w brief.Words) brief.Phrase {
	return w.Say("%s limits each partition, not the disk", f.Key)
}

// Describe implements [Fault].
func (f LimitPerPartition) Describe(w brief.Words) Description {
	one := w.Say("one replica can reach %s (%s)", f.Replica, f.Formula)
	if f.ExceedsDisk() {
		return describe("The size limits exceed the disk", f.Key, RuleBySize, one,
			w.Say("%s can reach %s with %s, but has only %s", f.Disk, f.Dir.Peak, replicas(f.Dir.Replicas), f.Dir.Size))
	}
	return describe("The size limit is per partition", f.Key, RuleBySize, one,
		w.Say("at that size, %s %s, whichever topics they belong to", textfmt.Count(f.TooMany, "replica exceeds", "replicas exceed"), SizedDisk{f.Disk, f.Dir.Size}))
}

// ShortHorizon is a simulation that ends before the steady state. A size that is unknown or does not rise is 0.
type ShortHorizon struct {
	Until         units.Millis
	Local, Remote units.Bytes   // the later peaks
	Retained      PartitionSize // an estimate, if no later peak is known
}

// Phrase implements [brief.Part].
func (f ShortHorizon) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the figures cover only the first %s (horizon)", brief.Horizon(about(f.Until)))
}

// Describe implements [Fault].
func (f ShortHorizon) Describe(w brief.Words) Description {
	return describe("The simulation ends before the steady state", "retention.ms", RuleByTime,
		when(f.Local > 0, w.Say("disk usage later reaches %s per partition", f.Local)),
		when(f.Remote > 0, w.Say("remote storage later reaches %s per partition", f.Remote)),
		when(f.Local+f.Remote == 0, w.Say("disk usage is still growing, so the real peak is higher")),
		when(f.Retained.Bytes > 0, w.Say("retention will keep about %s", f.Retained)))
}

// DailyGrowth is what a log adds from which nothing is deleted.
type DailyGrowth struct {
	PerDay   PartitionSize
	TenYears units.Bytes // on a broker, if that is little; otherwise 0
}

// Phrase implements [brief.Part].
func (p DailyGrowth) Phrase(w brief.Words) brief.Phrase {
	scope := w.Say("per partition")
	if p.PerDay.Skewed {
		scope = w.Say("for the hottest partition")
	}
	if p.TenYears > 0 {
		return w.Say("the log grows by only %s per day %s. In ten years, the topic adds %s to a broker", p.PerDay.Bytes, scope, p.TenYears)
	}
	return w.Say("the log grows by %s per day %s until the disk is full", p.PerDay.Bytes, scope)
}

// EndlessGrowth is a log that never stops growing.
type EndlessGrowth struct {
	Reason    outcome.Growth
	Limits    outcome.RetentionLimits
	UploadKey string
	Daily     DailyGrowth
}

// Phrase implements [brief.Part].
func (f EndlessGrowth) Phrase(w brief.Words) brief.Phrase {
	switch f.Reason {
	case outcome.GrowthNoPolicy:
		return w.Say("%s is empty, so Kafka neither deletes nor compacts", "cleanup.policy")
	case outcome.GrowthUniqueKeys:
		return w.Say("every key is unique, so compaction removes no updates, and no retention limit applies")
	case outcome.GrowthNeverCleaned:
		return w.Say("%s is 1, which the dirty ratio never exceeds, so the log is never compacted", "min.cleanable.dirty.ratio")
	case outcome.GrowthOutage:
		return w.Say("remote storage never recovers, and Kafka does not delete a segment before it is uploaded")
	case outcome.GrowthSlowUpload:
		return w.Say("uploads to remote storage are slower than the writes (%s)", f.UploadKey)
	case outcome.GrowthHighWatermark:
		return w.Say("the high watermark or the last stable offset never advances again, and Kafka deletes nothing above it")
	case outcome.GrowthThroughput:
		return w.Say("throughput grows every month (produce.growth), and no size limit is set")
	}
	return w.Say("%s and %s are both unlimited", f.Limits.MsKey, f.Limits.BytesKey)
}

// Describe implements [Fault].
func (f EndlessGrowth) Describe(w brief.Words) Description {
	const title = "The log never stops growing"
	switch f.Reason {
	case outcome.GrowthNoPolicy:
		return describe(title, "cleanup.policy", RuleDeletable, f.Daily)
	case outcome.GrowthUniqueKeys:
		return describe(title, "cleanup.policy", RuleCleaned, f.Daily)
	case outcome.GrowthNeverCleaned:
		return describe(title, "min.cleanable.dirty.ratio", RuleCleanable, f.Daily)
	case outcome.GrowthOutage:
		return describe(title, "remote.storage.enable", RuleDeletable, f.Daily)
	case outcome.GrowthSlowUpload:
		return describe(title, f.UploadKey, RuleDeletable, uploadFirst)
	case outcome.GrowthHighWatermark:
		return describe(title, "", RuleDeletable, f.Daily)
	case outcome.GrowthThroughput:
		return describe(title, f.Limits.BytesKey, RuleDeletable)
	}
	return describe(title, f.Limits.MsKey, RuleDeletable, f.Daily)
}

// RemoteGrowth is what remote storage adds per partition and day, without a limit.
type RemoteGrowth units.Bytes

// Phrase implements [brief.Part].
func (f RemoteGrowth) Phrase(w brief.Words) brief.Phrase {
	return w.Say("%s and retention.bytes are both unlimited", "retention.ms")
}

// Describe implements [Fault].
func (f RemoteGrowth) Describe(w brief.Words) Description {
	return describe("Remote storage never stops growing", "retention.ms", RuleDeletable, w.Say("remote storage grows by %s per partition per day", units.Bytes(f)))
}

// OnlyTheDefault qualifies a proposed retention time of 7 d.
const OnlyTheDefault brief.Text = "7d is only Kafka's default. Choose the time that the topic's consumers need."
