package outcome

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file says how much space the scheduled changes free, and when.

// Release is a kind of scheduled change that frees space.
type Release uint8

// The kinds.
const (
	LessRetention Release = iota
	TieringEnabled
	CompactionEnabled
	RecordsDeleted
	WatermarkReleased
	TopicDeleted
)

// Freed is what one scheduled change frees per partition.
type Freed struct {
	By           Release
	At, Done     units.Millis // Done is Never if no file is deleted before the simulation ends
	Bytes        units.Bytes
	Remote       units.Bytes
	RemoteWithin units.Millis
}

// FreedBySteps returns the first three scheduled changes that can free space.
func FreedBySteps(a *core.Answer) (all []Freed) {
	config := a.Scenario.Log()
	for _, step := range a.Scenario.Steps() {
		if step.At > a.Timeline.Until() || len(all) == 3 {
			break
		}
		follow := func(by Release, frees func(sim.Event) bool) {
			bytes, done := freedAfter(a, step.At, frees)
			all = append(all, Freed{By: by, At: step.At, Done: done, Bytes: bytes})
		}
		switch do := step.Do.(type) {
		case sim.Configure:
			switch {
			case do.Log.TieredCopy() && !config.TieredCopy() && lowersLocalRetention(config, do.Log):
				bytes, done := freedGradually(a, step.At)
				all = append(all, Freed{By: TieringEnabled, At: step.At, Done: done, Bytes: bytes})
			case lowersLocalRetention(config, do.Log) || lowersRemoteRetention(config, do.Log):
				all = append(all, freedByRetention(a, step.At, config, do.Log))
			case do.Log.Compact && !config.Compact:
				follow(CompactionEnabled, func(e sim.Event) bool { return e.Kind == sim.Cleaned })
			}
			config = do.Log
		case sim.DeleteRecords:
			if bytesBelow(a.Timeline.At(step.At), do.Before) == 0 {
				all = append(all, Freed{By: RecordsDeleted, At: step.At, Done: units.Never})
			} else {
				follow(RecordsDeleted, isDeletion)
			}
		case sim.HighWatermark:
			if sim := a.Timeline.At(step.At); do.Offset == -1 && sim.CheckAt(step.At+1) > sim.Oldest() {
				follow(WatermarkReleased, isDeletion)
			}
		case sim.DeleteTopic:
			follow(TopicDeleted, func(e sim.Event) bool { return e.Kind == sim.DirGone })
			return all
		}
	}
	return all
}

func isDeletion(e sim.Event) bool { return e.Kind == sim.Delete }

// freedByRetention compares the log with one that keeps its former configuration.
func freedByRetention(a *core.Answer, at units.Millis, from, to sim.LogConfig) Freed {
	f := Freed{By: LessRetention, At: at}
	with := a.Timeline.At(at)
	without := with.Clone()
	without.Configure(at, from)
	before := with.Usage()
	_, f.Done = freedAfter(a, at, isDeletion)
	if f.Done != units.Never {
		then := a.Timeline.At(f.Done).Usage()
		if with.CheckAt(at+1) > without.CheckAt(at+1) || liveBytes(then) < liveBytes(before) { // otherwise the log only stops growing sooner
			f.Bytes = Gain(to, without.Played(f.Done).Usage(), then)
		}
	}
	if remote, tiered := a.Scenario.Remote(); tiered && lowersRemoteRetention(from, to) {
		f.RemoteWithin = min(intmath.Add(remote.TaskInterval, remote.TaskInterval), a.Timeline.Until()-at)
		f.Remote = before.Remote - a.Timeline.At(at+f.RemoteWithin).Usage().Remote
	}
	return f
}

// Gain returns the disk space that a new configuration has saved at some moment.
func Gain(c sim.LogConfig, without, with sim.Usage) units.Bytes {
	if c.Compact { // the second copy of a cleaning at that time would hide the difference
		return liveBytes(without) - liveBytes(with)
	}
	return without.Allocated - with.Allocated
}

// liveBytes returns the disk usage without the files that await their deletion.
func liveBytes(u sim.Usage) units.Bytes { return u.Allocated - u.AwaitingAllocated }

// bytesBelow returns the size of the closed segments that contain no record from an offset on.
func bytesBelow(sim *sim.Simulation, offset units.Offset) (sum units.Bytes) {
	var previous units.Bytes
	for _, l := range sim.Lives() {
		if !l.Deleted && l.Base <= offset {
			sum, previous = sum+previous, l.Bytes
		}
	}
	return sum
}

// lowerLimit reports whether a limit is lowered. Negative values are unlimited.
func lowerLimit[T ~int64](from, to T) bool { return to >= 0 && (from < 0 || to < from) }

// lowersLocalRetention reports whether a change lets the broker delete local segments sooner.
func lowersLocalRetention(from, to sim.LogConfig) bool {
	old, changed := LocalRetention(from), LocalRetention(to)
	return Deletes(to) && (!Deletes(from) || lowerLimit(old.Ms, changed.Ms) || lowerLimit(old.Bytes, changed.Bytes))
}

// lowersRemoteRetention reports whether a change lets the broker delete remote segments sooner.
func lowersRemoteRetention(from, to sim.LogConfig) bool {
	return from.RemoteStorage && (lowerLimit(from.RetentionMs, to.RetentionMs) || lowerLimit(from.RetentionBytes, to.RetentionBytes))
}

// freedGradually returns how far disk usage falls after a time, and when it has fallen by 95 % of that. The time is
// the end of an interval of the envelope.
func freedGradually(a *core.Answer, from units.Millis) (bytes units.Bytes, at units.Millis) {
	before, buckets := a.Timeline.At(from-1).Usage().Allocated, a.Timeline.Envelope()
	for _, b := range buckets {
		if b.From >= from {
			bytes = max(bytes, before-b.Allocated.Low)
		}
	}
	for _, b := range buckets {
		if freed := before - b.Allocated.Low; b.From >= from && freed >= bytes-bytes/20 {
			return freed, min(b.To, a.Timeline.Until())
		}
	}
	return 0, units.Never
}

// freedAfter finds the first event after a time for which frees is true. It returns the bytes that leave the log in
// that millisecond, and when their files are deleted, or Never.
func freedAfter(a *core.Answer, from units.Millis, frees func(sim.Event) bool) (bytes units.Bytes, at units.Millis) {
	simulation, until := a.Timeline.At(from), a.Timeline.Until()
	found := units.Never
	for {
		if next, ok := simulation.Next(); !ok || next > min(found, until) {
			break
		}
		before := simulation.Usage()
		for _, e := range simulation.StepBefore(until+1, true) {
			if !frees(e) {
				continue
			}
			if e.Kind == sim.DirGone {
				return before.Allocated, e.At
			}
			found, bytes = e.At, bytes+liveBytes(before)-liveBytes(simulation.Usage())
			break
		}
	}
	if at = intmath.Add(found, simulation.Config().FileDeleteDelayMs); at > until {
		return bytes, units.Never
	}
	return bytes, at
}
