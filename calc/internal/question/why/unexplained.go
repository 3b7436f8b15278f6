package why

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/markup/quote"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// This file ranks the causes of an observation that the settings do not explain. An assumed input that would close the gap
// comes first, then an override, then a future timestamp. A cause is left out if it is too small or the input rules it out.

// unexplainedAge finds an age beyond its bound.
func (t *Topic) unexplainedAge() *Finding {
	if t.mostAge() == 0 {
		return nil
	}
	return t.unexplained(explain.Unexplained{Age: t.observedAge(), MostAge: t.mostAge(), Hypotheses: t.causesOfAge()})
}

// unexplainedSize finds a size beyond its bound.
func (t *Topic) unexplainedSize() *Finding {
	if t.mostSize() == 0 {
		return nil
	}
	most := t.mostSize()
	if l, limited := t.sizeLimits(); limited && t.size().Limit == most && t.size().Age == 0 { // as in the other answers, without sparse files
		most = min(most, outcome.Times(l.Replica, t.scenario().Partitions()))
	}
	f := t.unexplained(explain.Unexplained{Size: t.measuredSize(), MostSize: t.asMeasured(most), Hypotheses: t.causesOfSize()})
	if t.mostAge() > 0 { // the age says more about the cause
		return warning(f.Fault).withoutNote()
	}
	return f
}

func (t *Topic) unexplained(fact explain.Unexplained) *Finding {
	fact.Hypotheses = append(slices.DeleteFunc(fact.Hypotheses, t.rulesOut), explain.Hypothesis{Suspect: explain.Stalled})
	fact.Hypotheses = t.withLowered(fact)
	fact.Topic = t.shellName()
	f := warning(fact.Bound()).leadsIf(true, Doubt)
	f.Headline.Fact = fact
	return f
}

// mostSize is [Topic.mostAge] for the size of one copy of the topic.
func (t *Topic) mostSize() units.Bytes {
	return cmp.Or(outcome.ExpectedSize(t.size()), t.mostCompacted())
}

// smaller finds a size below what the throughput explains.
func (t *Topic) smaller() *Finding {
	s := t.placed().Measured
	if s == nil || s.Agreement != measured.Smaller {
		return nil
	}
	return note(explain.Smaller{Size: s.AllReplicas(), Least: outcome.Times(s.Expected, s.Replicas)})
}

func (t *Topic) shellName() string {
	if t.Name == "" {
		return ""
	}
	return quote.Shell(t.Name)
}

// TooOld reports whether an age without a size is beyond its bound.
func (t *Topic) TooOld() bool { return t.size() == nil && t.mostAge() > 0 }

// IsUnexplained reports whether the measured age or size is above what the settings explain.
func (t *Topic) IsUnexplained() bool { return t.mostAge() > 0 || t.mostSize() > 0 }

func (t *Topic) observedAge() units.Millis {
	if s := t.size(); s != nil {
		return s.Age
	}
	return t.Age
}

// mostAge returns the highest age that the settings explain, if the oldest record is older. Otherwise it returns 0.
func (t *Topic) mostAge() units.Millis {
	if s := t.size(); s != nil {
		return s.MaxAge
	}
	ages, expires := t.readable()
	if !expires || ages.Merged || t.hasSteps() || t.isSet(conf.MeasuredRetentionMs) || ages.Most == units.Never {
		return 0
	}
	most := intmath.Add(ages.Most-ages.Segment+t.activeFor(ages), t.scenario().MostBehind())
	if t.Age-t.Age/20 <= most {
		return 0
	}
	return most
}

func (t *Topic) causesOfAge() (all []explain.Hypothesis) {
	ages, _ := t.readable()
	age := t.observedAge()
	if active := age - (ages.Most - ages.Segment); active > 0 && active <= ages.Segment { // a slower partition explains it
		if s := t.size(); s != nil {
			all = t.assumedCounts(s.Bytes, units.Bytes(intmath.MulDiv(int64(t.Log.SegmentBytes), int64(age), int64(active))))
		}
		all = append(all, explain.Hypothesis{Suspect: explain.QuietOnce})
	}
	if t.Log.TieredCopy() {
		all = slices.Insert(all, 0, explain.Hypothesis{Suspect: explain.RemoteDeletionLags})
	}
	return append(all, suspects(explain.OverrideOrCompaction, explain.FutureRecord, explain.OldTimestamp)...)
}

// assumedCounts returns the numbers of partitions or replicas that nobody specified, and that bring a size down to the most for one.
func (t *Topic) assumedCounts(size, most units.Bytes) (all []explain.Hypothesis) {
	if !t.Typed(conf.TopicSize) {
		return nil
	}
	factor := intmath.MulDivUp(int64(size), 1, int64(max(most, 1))*t.scenario().Partitions())
	if !t.isSet(conf.Partitions) {
		all = append(all, explain.Hypothesis{Suspect: explain.MorePartitions, Count: factor})
	}
	if !t.isSet(conf.ReplicationFactor) && factor <= 3 {
		all = append(all, explain.Hypothesis{Suspect: explain.MoreReplicas, Count: 3})
	}
	return all
}

func (t *Topic) causesOfSize() (all []explain.Hypothesis) {
	s := t.size()
	most := t.mostSize()
	log := &t.Log
	partitions := t.scenario().Partitions()
	// fits reports whether the size would be normal if it were divided by n.
	fits := func(n int64) bool {
		part := s.Bytes / units.Bytes(n)
		return n > 1 && part <= most+most/10 && part >= min(s.Least, most)/10*9
	}
	replica, limited := limit.OfReplica(*log)
	byLimit := limited && (s.Limit > 0 || most >= outcome.Times(replica, partitions)/10*9)
	all = t.assumedCounts(s.Bytes, most/units.Bytes(partitions))
	if !byLimit && !log.Compact && !t.isSet(conf.Produce) { // more partitions share the same throughput
		all = slices.DeleteFunc(all, func(h explain.Hypothesis) bool { return h.Suspect == explain.MorePartitions })
	}
	if fits(s.Replicas) && t.Typed(conf.PartitionSize) {
		all = append(all, explain.Hypothesis{Suspect: explain.AllReplicas, Count: s.Replicas})
	}
	if fits(partitions) && t.Typed(conf.TopicProduce) && !t.onlyCompacted() { // the keys decide the size of a compacted log
		all = append(all, explain.Hypothesis{Suspect: explain.RatePerPartition})
	}
	switch {
	case log.Compact && (!t.hasRate() || s.Bytes/4 > most):
		return slices.Concat(suspects(explain.CleanerStopped), all, suspects(explain.OpenTransaction, explain.MoreKeys))
	case log.Compact:
		return append(all, suspects(explain.MoreKeys, explain.CleanerStopped, explain.OpenTransaction)...)
	case log.RemoteStorage:
		return append(all, suspects(explain.UploadsBehind, explain.IncludesRemote, explain.Override)...)
	case byLimit: // timestamps do not block a size limit
		all = append(all, explain.Hypothesis{Suspect: explain.OverrideOrCompaction})
		burst := measured.Over(s.Bytes-most, t.scenario().Broker().RetentionCheckInterval)
		if _, plausible := limit.Overrun((s.Bytes-most)/units.Bytes(partitions), t.scenario().Broker().RetentionCheckInterval); plausible {
			all = append(all, explain.Hypothesis{Suspect: explain.Burst, Rate: burst})
		}
		return all
	}
	higher := explain.Hypothesis{Suspect: explain.HigherRate, Rate: measured.PerDay(intmath.MulDiv(int64(t.topicRate()), int64(s.Bytes), int64(most)))}
	if s.Age > 0 { // the age is within its bound, so retention works
		return append(all, higher)
	}
	if s.Bytes/3 < most {
		return slices.Concat(all, []explain.Hypothesis{higher}, suspects(explain.OverrideOrCompaction, explain.FutureRecord))
	}
	return slices.Concat(all, suspects(explain.OverrideOrCompaction, explain.FutureRecord), []explain.Hypothesis{higher})
}

func suspects(kinds ...explain.Suspect) (all []explain.Hypothesis) {
	for _, kind := range kinds {
		all = append(all, explain.Hypothesis{Suspect: kind})
	}
	return all
}

// rulesOut reports whether the input contradicts a hypothesis.
func (t *Topic) rulesOut(h explain.Hypothesis) bool {
	log := &t.Log
	excess := max(t.observedAge()-t.mostAge(), 0)
	switch h.Suspect {
	case explain.Override, explain.OverrideOrCompaction:
		return t.Described
	case explain.FutureRecord:
		return log.LogAppendTime || t.isSet(conf.MessageTimestampAfterMaxMs) && log.TimestampAfterMax <= max(excess, log.RetentionMs/10)
	case explain.OldTimestamp:
		return log.LogAppendTime || log.TimestampBeforeMax < excess
	}
	return false
}
