package why

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file has the rows about a simulated disk that fills up, unlimited growth and the horizon.

func (t *Topic) sizedDisk(size units.Bytes) explain.SizedDisk {
	disk := explain.SizedDisk{Disk: brief.TheDisk, Size: size}
	if n, given := t.scenario().Brokers(); t.placed().DirsInUse > 1 {
		disk.Disk = brief.FullestLogDir
	} else if given && n > 1 {
		disk.Disk = brief.FullestBroker
	}
	return disk
}

func (t *Topic) perPartition(b units.Bytes) explain.PartitionSize {
	return explain.PartitionSize{Bytes: b, Skewed: t.scenario().Skewed()}
}

func (t *Topic) diskFull() *Finding {
	a, u := t.Simulated, t.Simulated.Disk
	if u == nil || u.Full.At == units.Never {
		return nil
	}
	fact := explain.DiskFull{Disk: t.sizedDisk(u.Size), At: u.Full.At, Replicas: u.Replicas, KeysAssumed: outcome.KeysAssumed(a), Reserve: outcome.ReserveOf(a)}
	if u.Before && t.Counts.FirstDeletion != units.Never && !t.Log.Compact {
		fact.FirstDeletion = t.Counts.FirstDeletion
	}
	if !outcome.KeepsGrowing(a) {
		fact.Peak = u.Most.Bytes
		fact.Causes = t.peakCause()
	}
	return warning(fact).withoutNote()
}

func (t *Topic) diskTight() *Finding {
	u, worst := t.Simulated.Disk, t.placed().Worst
	most := t.Limit
	if u == nil || u.Full.At != units.Never || most.Status(worst.Peak, worst.Size) == brief.OK {
		return nil
	}
	fact := explain.DiskTight{Disk: t.sizedDisk(worst.Size), Peak: worst.Peak, Limit: most, Lost: worst.Failure != usage.NoFailure}
	fact.Reserve = max(outcome.ReserveOf(t.Simulated), u.Size-most.Of(u.Size))
	if t.Ceiling.IsReached(worst.Peak, worst.Size) {
		fact.Reached = t.Ceiling
	}
	return warningIf(fact.Lost || fact.Reached.IsThreshold(), fact).withoutNote()
}

// FillsLater reports whether the disk fills up after the simulated time.
func (t *Topic) FillsLater() bool { return t.diskFullLater() != nil }

// EndsEarly reports whether a longer simulation would give another answer.
func (t *Topic) EndsEarly() bool { return t.hasRate() && (t.FillsLater() || t.shortHorizon() != nil) }

func (t *Topic) diskFullLater() *Finding {
	u := t.Simulated.Disk
	if u == nil || u.Full.At != units.Never {
		return nil
	}
	at, estimated := t.FullLater()
	if at == units.Never {
		return nil
	}
	fact := explain.DiskFullLater{Disk: t.sizedDisk(u.Size), Until: t.Simulated.Timeline.Until(), Estimated: estimated}
	othersAreKnown := t.OthersGrowUntil == 0 || at <= t.OthersGrowUntil
	if othersAreKnown && (!estimated || t.KeepsItsPace()) {
		fact.At = at
	}
	return warning(fact)
}

// limitPerPartition corrects the belief that retention.bytes caps the disk.
func (t *Topic) limitPerPartition() *Finding {
	if t.hasRate() {
		return nil
	}
	l, limited := outcome.SizeLimitOf(t.Simulated)
	if !limited || l.Dir.Size == 0 {
		return nil
	}
	fitting := int64(max(0, l.Dir.Size-l.Dir.Others-1) / t.onDisk(l.Replica))
	if !l.ExceedsDisk() && t.isSet(conf.Partitions) && fitting >= 2*l.Dir.Replicas {
		return nil
	}
	fact := explain.LimitPerPartition{SizeLimit: l, Disk: t.sizedDisk(0).Disk, Formula: limit.Formula(t.Log), TooMany: fitting + 1}
	f := warningIf(l.ExceedsDisk(), fact).about(sizeLimit)
	f.needsNoFix = !f.Warn
	return f
}

func (t *Topic) shortHorizon() *Finding {
	if t.Growth != outcome.GrowthEnds {
		return nil
	}
	fact := explain.ShortHorizon{Until: t.Simulated.Timeline.Until()}
	extended := t.BeyondHorizon()
	if extended == nil || t.Endless() {
		if !outcome.StillGrowing(t.Simulated) {
			return nil
		}
		if size := t.EventualSize(); size > t.Peak.Log.Bytes && size < outcome.MaxBytes {
			fact.Retained = t.perPartition(size)
		}
		return warning(fact)
	}
	higher := func(later, now sim.Moment) bool { return later.Bytes-now.Bytes > now.Bytes/50 }
	switch peak := extended.Timeline.Peak(); {
	case higher(peak.Allocated, t.Peak.Allocated):
		fact.Local = peak.Allocated.Bytes
	case t.placed().Transition != nil: // the disks of this change have settled, and its remote storage names its own time
		return nil
	case higher(peak.Remote, t.Peak.Remote) && extended.Timeline.Counts().RemoteDeletions > 0:
		fact.Remote = peak.Remote.Bytes
	default:
		return nil
	}
	return warning(fact)
}

func (t *Topic) dailyGrowth() explain.DailyGrowth {
	daily := explain.DailyGrowth{PerDay: t.perPartition(t.scenario().MeanBytes(units.Day))}
	if size, slow := t.SlowGrowth(); slow {
		daily.TenYears = size
	}
	return daily
}

// endlessGrowth finds a log that never stops growing. A disabled log cleaner and a missing key count have their own rows.
func (t *Topic) endlessGrowth() *Finding {
	a := t.Simulated
	if t.Growth == outcome.GrowthEnds || t.Growth == outcome.GrowthNoCleaner || t.Growth == outcome.GrowthUniqueKeys && outcome.KeysAssumed(a) {
		return nil
	}
	_, slow := t.SlowGrowth()
	return warningIf(!slow, explain.EndlessGrowth{
		Reason: t.Growth, Limits: outcome.LocalRetention(t.Log), UploadKey: outcome.UploadLimit(a), Daily: t.dailyGrowth(),
	})
}

func (t *Topic) remoteGrowth() *Finding {
	if !t.Log.TieredCopy() || !limit.IsForever(t.Log.RetentionMs) || !limit.IsUnlimited(t.Log.RetentionBytes) || t.Peak.Remote.Bytes == 0 || !outcome.KeepsProducing(t.Simulated) {
		return nil
	}
	return note(explain.RemoteGrowth(t.scenario().MeanBytes(units.Day)))
}
