package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/private"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// This file starts the new side of a comparison from the data of its baseline.

// continuation is a topic on both sides of a comparison.
type continuation struct {
	past *baselineTopic
	now  *Topic
	// isSame reports that the change leaves each of its replicas as it is. Their number may differ.
	isSame bool
	// hasOwnSize reports that now has its measured size already.
	hasOwnSize bool
}

// continuations returns the topics of a description that the baseline has too.
func (b *Baseline) continuations(d *Description) (all []continuation) {
	for i := range d.Topics {
		t := &d.Topics[i]
		past := b.of(t)
		if past == nil || t.isStray() || t.partial || t.Partitions < 1 {
			continue
		}
		isSame := t.Produce == past.Produce && t.Partitions == past.Partitions && SkewText(t.Skew) == SkewText(past.Skew) &&
			slices.Equal(d.settingsOf(t), b.d.settingsOf(past.Topic))
		isMeasuredAgain := t.size != nil && (past.size == nil || t.size.Settings != past.size.Settings)
		all = append(all, continuation{past, t, isSame, isMeasuredAgain || isSame && t.Present != nil})
	}
	return all
}

// HandOver gives the topics of a description the data that they have today.
func (b *Baseline) HandOver(d *Description) {
	d.change = &Delta{Start: b.start, goals: b.goals, baseline: b}
	topics := b.continuations(d)
	for _, c := range topics {
		if counted, _ := Specified(c.past.Topic); counted && c.now.Partitions > c.past.Partitions {
			c.now.added = c.now.Partitions - c.past.Partitions
		}
		if !c.hasOwnSize && c.past.stored != nil {
			b.continueTopic(c.past, d, c.now)
			c.now.isSteady = c.isSame
		}
	}
	b.diagnose(d, topics)
	d.change.AssumedToday = b.assumedToday(d, topics)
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
