package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/private"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// This file starts the new side of a comparison from the data of its baseline.

// Delta is how a description starts from its [Baseline].
type Delta struct {
	Start usage.Start
	// Unknown names the topics of the baseline whose data is not known, so that they start empty.
	Unknown []string
	// AtMost is what those topics can add to one log directory on the way. It is 0 if they only grow towards their new size.
	AtMost calc.Bytes
	// DependsOnToday reports that today's data can raise the peak: some topic keeps its records for longer, or the horizon ends before they expire.
	DependsOnToday bool
	// AssumesSteadyState reports that [SteadyToday] applies.
	AssumesSteadyState bool
	// Shrunk names the topics that get fewer partitions, which Kafka cannot do. ShrinksMeasured reports that one of them is known to exist.
	Shrunk          []string
	ShrinksMeasured bool
	// Surplus is what a log directory holds today, on average, beyond the steady state of the specified throughputs. The simulation lets it expire.
	Surplus calc.Bytes
	// Undated names the measured topics that get a new retention time, although no file shows today's.
	Undated []string

	goals    usage.Goals
	baseline *Baseline
}

// DeltaOf returns nil unless a description is the new side of a comparison.
func DeltaOf(d *Description) *Delta { return d.change }

// ChangesReplication reports whether a topic has another replication factor than when its size was measured.
func ChangesReplication(d *Description) bool {
	return slices.ContainsFunc(d.Topics, func(t Topic) bool { return t.size != nil && t.size.Replicas != int64(t.Replication) })
}

// SteadyToday is assumed for the topics of a baseline that have no measured size.
var SteadyToday = calc.Assumption{
	Key: "today", Value: "steady-state",
	Why: "The topics without a measured size have run long enough to fill their retention. Set topic.size and oldest.record for a younger one.",
}

// HandOver gives the topics of a description the data that they have today.
func (b *Baseline) HandOver(d *Description) {
	d.change = &Delta{Start: b.start, goals: b.goals, baseline: b}
	var unknown calc.Bytes
	var mayOvershoot, isAssumed bool
	for i := range d.Topics {
		t := &d.Topics[i]
		past := b.of(t)
		if past == nil || t.isStray() || t.partial || t.Partitions < 1 {
			continue
		}
		isSame := t.Produce == past.Produce && t.Partitions == past.Partitions && SkewText(t.Skew) == SkewText(past.Skew) &&
			slices.Equal(d.settingsOf(t), b.d.settingsOf(past.Topic))
		if !isSame && keepsLonger(LogOf(b.d, past.Topic), LogOf(d, t)) {
			d.change.DependsOnToday = true
			mayOvershoot = mayOvershoot || !b.onlyGrows(past.Topic, d, t)
		}
		if counted, _ := Specified(past.Topic); counted && t.Partitions > past.Partitions {
			t.added = t.Partitions - past.Partitions
		} else if counted && t.Partitions < past.Partitions {
			d.change.Shrunk = append(d.change.Shrunk, t.Name)
			d.change.ShrinksMeasured = d.change.ShrinksMeasured || past.Present != nil
		}
		if past.size != nil && past.size.Source == measured.NoSettings && !past.HasThroughput() && hasKey(d.settingsOf(t), "retention.ms") {
			d.change.Undated = append(d.change.Undated, t.Name)
		}
		if size := past.size; size != nil && size.Agreement == measured.Agrees && size.Most > 0 {
			surplus := intmath.MulDiv(int64(max(size.Bytes-size.Most, 0)), size.Replicas, int64(max(BrokersOf(d).DirCount(), 1)))
			d.change.Surplus = intmath.Add(d.change.Surplus, calc.Bytes(surplus))
		}
		switch isOwn := t.size != nil && (past.size == nil || t.size.Settings != past.size.Settings); {
		case isOwn || isSame && t.Present != nil: // it has its measured size already
		case past.stored != nil:
			b.continueTopic(past, d, t)
			t.isSteady = isSame
			isAssumed = isAssumed || past.Present == nil && slices.ContainsFunc(t.stored, func(s usage.Stored) bool { return s.Bytes > 0 })
		case !Unknown(b.d, past.Topic) && !b.isNegligible(past):
			d.change.Unknown = append(d.change.Unknown, t.Name)
			d.change.DependsOnToday = d.change.DependsOnToday || past.outlastsHorizon
			unknown = intmath.Add(unknown, past.mostInOneDir(BrokersOf(d)))
		}
	}
	if mayOvershoot {
		d.change.AtMost = unknown
	}
	if d.change.AssumesSteadyState = isAssumed; isAssumed {
		d.assumed = append(slices.Clip(d.assumed), SteadyToday)
	}
}

// isNegligible reports whether a topic levels off below 1 % of today's fullest disk. It then hardly matters that it starts empty.
func (b *Baseline) isNegligible(t *baselineTopic) bool {
	grows := slices.ContainsFunc(t.levels, func(l level) bool { return l.used == 0 })
	return !grows && !t.outlastsHorizon && t.mostInOneDir(BrokersOf(b.d)) < b.start.Used/100
}

// continueTopic gives a topic the data that it has in the baseline.
func (b *Baseline) continueTopic(past *baselineTopic, d *Description, t *Topic) {
	stored := past.stored
	if counted, _ := Specified(past.Topic); t.Partitions < len(stored) || !counted && t.countAssumed && t.Partitions != len(stored) {
		stored = respread(stored, t.Partitions)
	}
	// Retention may be blocked for a topic that keeps more than it explains, or that a scan's forecast follows.
	isBlocked := past.size != nil && isUnexplained(past.size) || ContinuerOf(d, t) != nil || hasKey(d.settingsOf(t), "timestamp.shift")
	if !isBlocked {
		log := StandIn(d, t).Apply(LogOf(d, t))
		stored = convert(stored, func(s usage.Stored) usage.Stored { return s.Kept(log) })
	}
	if past.Present != nil {
		t.Present = slices.Concat(convert(stored, func(s usage.Stored) calc.Bytes { return s.Bytes }), make([]calc.Bytes, t.Partitions-len(stored)))
		t.age = slices.MaxFunc(stored, func(a, b usage.Stored) int { return int(a.Age - b.Age) }).Age
	}
	if isDated := past.Present == nil || t.age > 0; isDated && !isBlocked && !Unknown(d, t) && backlogOf(d, t) == 0 {
		t.stored = stored
	}
}

// respread divides some data evenly among another number of partitions.
func respread(stored []usage.Stored, partitions int) []usage.Stored {
	var all usage.Stored
	for _, s := range stored {
		all = usage.Stored{Bytes: intmath.Add(all.Bytes, s.Bytes), Age: max(all.Age, s.Age), Segment: max(all.Segment, s.Segment)}
	}
	all.Bytes /= calc.Bytes(partitions)
	return slices.Repeat([]usage.Stored{all}, partitions)
}

// keepsLonger reports whether a change lifts a limit on the records in the brokers' disks.
func keepsLonger(old, now calc.LogConfig) bool {
	oldTime, oldSize := old.LocalRetention()
	newTime, newSize := now.LocalRetention()
	_, hadSizeLimit := limit.OfReplica(old)
	_, hasSizeLimit := limit.OfReplica(now)
	return limit.Expires(old) && (!limit.Expires(now) || newTime > oldTime) || hadSizeLimit && (!hasSizeLimit || newSize > oldSize) ||
		old.Compact && (!now.Compact || now.MinCompactionLagMs > old.MinCompactionLagMs)
}

// onlyGrows reports whether each partition of a topic receives at least today's writes, and treats them as before. It is then never larger
// than in its new steady state.
func (b *Baseline) onlyGrows(old *Topic, d *Description, t *Topic) bool {
	irregular := []string{"produce.series", "steps", "backlog"}
	return t.Partitions == old.Partitions && d.dailyBytes(t) >= b.d.dailyBytes(old) && LogOf(b.d, old).Compact == LogOf(d, t).Compact &&
		!hasKey(b.d.settingsOf(old), irregular...) && !hasKey(d.settingsOf(t), irregular...)
}

// SetStored makes the simulations of an input start as a topic of a description does, if a change has left its data as it was.
func SetStored(in *calc.Input, d *Description, t *Topic) {
	stored := t.stored
	if stored == nil && t.age > 0 && d.change == nil && !isUnexplained(t.size) {
		stored = d.presentAt(t, t.age)
	}
	if stored == nil && d.change == nil {
		return
	}
	site := usage.DefaultSite()
	if given := *private.Of(in); given != nil {
		*site = *given
	}
	if site.Stored = stored; d.change != nil {
		site.Start = &d.change.Start
	}
	*private.Of(in) = site
}
