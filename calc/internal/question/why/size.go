package why

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/remedy"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// This file has the rows about how large a topic gets.

// sizeLimits returns what the topic's size limit allows, or false if it has none.
func (t *Topic) sizeLimits() (l explain.Limits, limited bool) {
	s, log := t.scenario(), t.Log
	l.Replica, limited = outcome.ReplicaAtLimit(s, log)
	if !limited {
		return l, false
	}
	_, l.Key = log.LocalRetentionKeys()
	_, l.Limit = log.LocalRetention()
	l.Segment = log.SegmentBytes
	l.Cleaned = log.Compact
	l.Topic = outcome.Times(l.Replica, t.replicas())
	l.Window = t.window()
	l.PerRate = limit.During(l.Window, s.ReplicationFactor())
	if _, given := s.Brokers(); given && t.placed().Evaluation != nil {
		if t.atLimits == nil {
			t.atLimits = new(t.placed().BrokerAtSize(t.onDisk(l.Replica)))
		}
		l.Broker = *t.atLimits
	}
	return l, true
}

// limits answers with the total of a size limit.
func (t *Topic) limits() *Finding {
	l, limited := t.sizeLimits()
	log := &t.Log
	if !limited || t.hasRate() || log.TieredCopy() && log.LocalRetentionBytes == -2 && log.LocalRetentionMs != -2 {
		return nil
	}
	return t.ofSettings(Size, l).about(sizeLimit)
}

// withinLimits answers for a measured size above retention.bytes that the limit explains.
func (t *Topic) withinLimits() *Finding {
	s := t.sizeAlone()
	l, limited := t.sizeLimits()
	if s == nil || !limited || s.Limit > 0 {
		return nil
	}
	if t.hasRate() && t.hasDisk() || t.tooFull() || t.deletedEarly().mayLead() {
		return nil
	}
	fact := explain.WithinLimits{Measured: t.measuredSize(), Limits: l, PerPartition: t.replicas() > 1 && !t.Typed(conf.PartitionSize)}
	largest := slices.Max(s.Sizes)
	atLimit := largest >= l.Limit-l.Limit/100
	if largest-largest/10 > l.Replica || !atLimit && !(fact.PerPartition && t.Typed(conf.TopicSize) && fact.Measured > l.Limit) {
		return nil
	}
	return headlineOnly(Size, fact).about(sizeLimit)
}

// unlimited answers for a topic from which nothing is deleted.
func (t *Topic) unlimited() *Finding {
	log := &t.Log
	if _, limited := limit.OfReplica(*log); limited || limit.Expires(*log) || log.Compact || t.hasRate() {
		return nil
	}
	fact := explain.Unlimited{PerRate: t.perRate(), NoPolicy: !log.Delete}
	dir := t.placed().Dir
	dir.Peak = 0
	if today, measured := t.Today(); measured {
		dir = today
		fact.Now = &brief.Usage{Disk: t.Fullest, Bytes: dir.Peak, Size: dir.Size, Basis: brief.Measured}
	}
	if dir.Peak < dir.Size && t.placed().OtherTopics == 0 && t.startsAsMeasured() {
		if t.fills == nil {
			t.fills = new(t.FullAtRate(units.RateOf(1e6, units.Second)))
		}
		fact.Fills = *t.fills
	}
	return t.ofSettings(Size, fact)
}

// startsAsMeasured reports whether a simulation starts with about the free space that the fullest disk has today. Without a skew,
// it gives all partitions the average size.
func (t *Topic) startsAsMeasured() bool {
	today, measured := t.Today()
	if !measured {
		return true
	}
	even := t.placed().AtSize(t.size().Bytes / units.Bytes(t.scenario().Partitions()))
	return t.scenario().Skewed() || !usage.Differ(today.Size-today.Peak, even.Size-even.Peak)
}

// Today returns the fullest disk with the topic at its measured size, or false without a size and a disk.
func (t *Topic) Today() (usage.Part, bool) {
	if t.size() == nil || !t.hasDisk() {
		return usage.Part{}, false
	}
	return outcome.Today(t.Simulated), true
}

// peakAsMeasured returns the peak of a simulation in the scope of the measured size.
func (t *Topic) peakAsMeasured(a *core.Answer) units.Bytes {
	if t.Typed(conf.PartitionSize) {
		return a.Timeline.Peak().Allocated.Bytes
	}
	return outcome.TopicPeak(a)
}

// young answers for a size without an age. With a disk, [explain.IfSettled] is added to the verdict of every question.
func (t *Topic) young() *Finding {
	s := t.sizeAlone()
	ages, expires := t.ages()
	if !s.Applies() || s.Source != measured.FromSize || s.IsSettled || !expires || t.hasDisk() || t.isSet(conf.MeasuredRetentionMs) || t.growth() != explain.Settled {
		return nil
	}
	if slices.Max(s.Sizes) <= t.Log.SegmentBytes && t.isSet(conf.IDOf(ages.Key)) && ages.Retention < ages.Segment {
		return headlineOnly(Age, explain.InActive{Measured: t.measuredSize(), Retention: ages.Retention, Roll: t.roll()})
	}
	fact := explain.Young{Retention: ages.Retention, Steady: t.peakAsMeasured(t.Simulated), PerPartition: t.Typed(conf.PartitionSize), IsTiered: ages.Local}
	for _, age := range slices.Compact([]units.Millis{remedy.RoundTime(ages.Retention / 168), remedy.RoundTime(ages.Retention / 7), remedy.RoundTime(ages.Retention / 2)}) {
		scenario, ok := infer.At(t.scenario().Input(), measured.Over(s.Bytes, age))
		if !ok || age < units.Minute || infer.Events(scenario) > remedy.QuickEvents {
			continue
		}
		if simulated, ok := t.Run(scenario); ok && simulated.Timeline.Err() == nil {
			fact.Ages = append(fact.Ages, explain.AtAge{Age: age, Peak: t.peakAsMeasured(&simulated)})
		}
	}
	if !t.overstays().mayLead() {
		return headlineOnly(Doubt, fact)
	}
	return headlineOnly(Size, fact) // most of the size would be past retention, which is worth its cause and fix
}

// filling answers for a size whose age is below the retention time.
func (t *Topic) filling() *Finding {
	s := t.sizeAlone()
	ages, expires := t.ages()
	if !s.Applies() {
		return nil
	}
	isYoungerThanRetention := t.Age != 0 && s.Age != 0 && expires && t.Age < ages.Retention
	isBelowSteadySize := s.Bytes < s.Least-s.Least/50
	if !isYoungerThanRetention || !isBelowSteadySize || t.hasDisk() || t.growth() != explain.Settled {
		return nil
	}
	fact := explain.Filling{Measured: t.measuredSize(), Peak: t.peakAsMeasured(t.Simulated), PerPartition: t.Typed(conf.PartitionSize)}
	if fact.PerPartition && t.scenario().Skewed() { // the measured partition is the average one, and the simulated one is the hottest
		fact = explain.Filling{Measured: s.AllReplicas(), Peak: outcome.TopicPeak(t.Simulated)}
	}
	return headlineOnly(Size, fact)
}

// growth says whether the simulation has reached the peak.
func (t *Topic) growth() explain.Growth {
	_, steady := t.Simulated.Timeline.Band()
	_, limited := limit.OfReplica(t.Log)
	cleaner, _ := t.scenario().Compaction()
	switch {
	case t.endlessGrowth() != nil, t.Log.Compact && !cleaner.Enabled, t.AssumesKeys() && !limited && !limit.Expires(t.Log):
		return explain.Endless
	case (!steady || outcome.KeepsTodaysData(t.Simulated)) && t.shortHorizon() != nil:
		return explain.StillGrowing
	}
	return explain.Settled
}

// simulatedPeak returns the figures of the simulation.
func (t *Topic) simulatedPeak() explain.Peak {
	a := t.Simulated
	peak := a.Timeline.Peak()
	p := explain.Peak{Replica: outcome.ReplicaPeak(a), Topic: outcome.TopicPeak(a), Growth: t.growth(), Until: a.Timeline.Until(), Empty: peak.Log.Bytes == 0}
	if _, given := t.scenario().Brokers(); given {
		p.Broker = outcome.BrokerPeak(a)
	}
	return p
}

// peak answers with the simulated size, in the widest scope that was specified.
func (t *Topic) peak() *Finding {
	switch {
	case !t.hasRate():
		return nil
	case t.Worst.Failure != usage.NoFailure:
		return &Finding{Headline: t.Verdict, Subject: Disk}
	}
	return t.ifKeysUnique(headlineOnly(Size, t.simulatedPeak()))
}

// emptiedBy returns how retention empties a measured topic that receives no records, or false if it does not.
func (t *Topic) emptiedBy() (explain.Emptied, bool) {
	ages, expires := t.ages()
	if t.size() == nil || t.scenario().EmptiedAfter() == units.Never || !expires || ages.Idle {
		return explain.Emptied{}, false
	}
	fact := explain.Emptied{Size: t.measuredSize(), Within: intmath.Add(ages.Retention, t.delay()), IsTiered: ages.Local}
	fact.KeepsActive, fact.IsOneSegment = t.Log.KeepsActive, slices.Max(t.size().Sizes) <= t.Log.SegmentBytes
	return fact, true
}

// emptied answers for such a topic. Its peak is only the measured size.
func (t *Topic) emptied() *Finding {
	if fact, isEmptied := t.emptiedBy(); isEmptied {
		return headlineOnly(Size, fact)
	}
	return nil
}

// purged answers for a topic whose application deletes its records.
func (t *Topic) purged() *Finding {
	if !t.IsPurged() {
		return nil
	}
	var fact explain.Purged
	if t.hasRate() {
		fact.Peak = outcome.TopicPeak(t.Simulated)
	}
	return headlineOnly(Age, fact)
}

// ifKeysUnique adds its condition to a simulated size of a compacted topic whose number of keys is unknown.
func (t *Topic) ifKeysUnique(a *Finding) *Finding {
	if t.AssumesKeys() {
		a.Headline.Fact = brief.IfKeysUnique{Fact: a.Headline.Fact}
	}
	return a
}
