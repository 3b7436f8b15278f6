package why

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// change answers with both values, or the ratio, of the figure that a change affects most. If the two sides have no figure in
// common, the later rows answer for the new settings.
func change(g Given) *Finding {
	before, after := g.Before, g.Topic
	switch {
	case before == nil || before.hasRate() != after.hasRate():
		return nil
	case after.hasRate():
		return simulatedChange(before, after, g.Freed)
	}
	if fact := boundChange(before, after); fact != nil && !after.hasDisk() {
		return headlineOnly(Size, fact).about(sizeLimit)
	}
	return nil
}

// Settles reports whether the simulation has reached a steady state.
func (t *Topic) Settles() bool {
	return t.growth() == explain.Settled && !outcome.ThroughputGrows(t.Simulated.Scenario)
}

// DiskChange returns the peaks of the fullest disk before and after a change, each in the worst case that it must survive.
func DiskChange(before, after Disks) explain.SizeChange {
	size := explain.SizeChange{Figure: explain.BrokerPeak, From: before.Worst.Peak, To: after.Worst.Peak, Lost: after.Worst.Failure}
	if before.Fullest == brief.FullestLogDir || after.Fullest == brief.FullestLogDir {
		size.Figure = explain.LogDirPeak
	}
	return size
}

// differ reports whether two figures differ by more than one part in some.
func differ[T ~int64](a, b T, parts T) bool { return max(a, b)-min(a, b) > max(a, b)/parts }

func simulatedChange(before, after *Topic, freed brief.FreesNow) *Finding {
	old, now := before.simulatedPeak(), after.simulatedPeak()
	growing := old.Growth != explain.Settled || now.Growth != explain.Settled
	emptied, isEmptied := after.emptiedBy()
	switch {
	case after.Worst.Size > 0:
		return after.verdict()
	case isEmptied && 0 < freed.Bytes && freed.Bytes < freed.Today:
		emptied.Size = 0
		return &Finding{Headline: brief.Finding{Fact: freed, Then: emptied}, Subject: Size}
	case isEmptied && freed.Bytes == 0:
		return headlineOnly(Size, emptied)
	case freed.Bytes > 0:
		return freesSpace(old, now, freed)
	case old.Growth == explain.Endless && now.Growth == explain.Settled && !before.AssumesKeys():
		return after.ifKeysUnique(headlineOnly(Size, explain.StopsGrowing{Peak: now}))
	case growing && (old.Until != now.Until || old.Growth == explain.Settled):
		return nil
	}
	size := explain.SizeChange{Figure: explain.TopicPeak, From: old.Topic, To: now.Topic}
	remote := explain.SizeChange{Figure: explain.RemotePeak, From: outcome.Remote(before.Simulated).Bytes, To: outcome.Remote(after.Simulated).Bytes}
	switch {
	case old.Broker > 0 && now.Broker > 0 && differ(before.Worst.Peak, after.Worst.Peak, 100):
		size = DiskChange(before.Disks, after.Disks)
	case !differ(old.Topic, now.Topic, 100) && differ(remote.From, remote.To, 100):
		size = remote
	case before.replicas() == 1 && after.replicas() == 1:
		size.Figure = explain.PartitionPeak
	}
	// Both sizes are peaks, so their difference is not what a measured topic gains or loses.
	size.AsPeaks = freed.Today > 0 && size.Figure == explain.TopicPeak && (size.To < size.From || isYoung(old, freed))
	a := headlineOnly(Size, size)
	if growing {
		a.Headline.Only = []brief.Part{explain.AfterTime(now.Until)}
	}
	if age := (explain.AgeChange{From: effect.Life(before.Simulated), To: effect.Life(after.Simulated)}); age.From > 0 && age.To > 0 && differ(age.From, age.To, 10) {
		if before.Log.RetentionMs == after.Log.RetentionMs && age.To > age.From { // otherwise it is no surprise, or the loss says it
			a.Headline.Also = []brief.Part{age}
		}
		if !differ(size.From, size.To, 20) {
			a.Headline.Fact = age
			a.Headline.Also = []brief.Part{size}
		}
	}
	return after.ifKeysUnique(a)
}

// freesSpace answers with what a change deletes of a measured size. The peaks of a topic that is still filling up follow.
func freesSpace(old, now explain.Peak, freed brief.FreesNow) *Finding {
	a := headlineOnly(Size, freed)
	switch {
	case now.Growth != explain.Settled:
	case old.Growth == explain.Endless:
		a.Headline.Then = explain.StopsGrowing{Peak: now}
	case old.Growth == explain.Settled && isYoung(old, freed):
		a.Headline.Then = explain.SizeChange{Figure: explain.TopicPeak, From: old.Topic, To: now.Topic, AsPeaks: true}
	}
	return a
}

// isYoung reports whether a topic would peak far above its measured size.
func isYoung(old explain.Peak, measured brief.FreesNow) bool {
	return old.Topic-old.Topic/4 > measured.Today
}

// Bounds returns the figures that need no throughput.
func (t *Topic) Bounds() (b explain.Bounds) {
	b.Compacted = t.Log.Compact
	if l, limited := t.sizeLimits(); limited {
		b.Limit = l.Topic
	}
	if per := t.perRate(); !per.Endless {
		b.PerRate = per.Bytes
		b.Segments = per.Segments
	}
	if ages, expires := t.readable(); expires && ages.Most < units.Never {
		b.Least = ages.Least
		b.Most = ages.Most
	}
	return b
}

// boundChange compares the bounds of two topics without a throughput. It returns nil if none that both have differs.
func boundChange(before, after *Topic) brief.Part {
	oldLimit, wasLimited := before.sizeLimits()
	newLimit, limited := after.sizeLimits()
	switch {
	case limited != wasLimited:
		return nil
	case limited && differ(oldLimit.Topic, newLimit.Topic, 100):
		return explain.SizeChange{Figure: explain.TopicLimit, From: oldLimit.Topic, To: newLimit.Topic}
	case limited && oldLimit.Broker > 0 && newLimit.Broker > 0 && differ(oldLimit.Broker, newLimit.Broker, 100):
		return explain.SizeChange{Figure: explain.BrokerLimit, From: oldLimit.Broker, To: newLimit.Broker}
	}
	old, now := before.Bounds(), after.Bounds()
	oldAges, _ := before.ages()
	newAges, _ := after.ages()
	switch {
	case old.PerRate == 0 || now.PerRate == 0 || oldAges.Merged || newAges.Merged || old.Most == 0 || now.Most == 0:
		return nil
	case differ(old.PerRate, now.PerRate, 50):
		// A quiet topic stores what it receives in the longest time that a record stays.
		stored := func(t *Topic, ages limit.Ages) int64 {
			return int64(t.onDisk(limit.During(ages.Most, t.scenario().ReplicationFactor())))
		}
		quiet := ratio(stored(before, oldAges), stored(after, newAges))
		return explain.RatioChange{Busy: ratio(int64(old.PerRate), int64(now.PerRate)), Quiet: quiet, Limited: limited}
	case differ(old.Most, now.Most, 50):
		return explain.AgeChange{From: old.Most, To: now.Most}
	case differ(oldAges.Most, newAges.Most, 50):
		return nil // only the brokers' copy of a tiered topic is affected
	case differ(old.Segments, now.Segments, 50):
		return explain.SizeChange{Figure: explain.WholeSegments, From: old.Segments, To: now.Segments}
	}
	return nil
}

func ratio(from, to int64) explain.Ratio {
	return explain.Ratio(format.Permille(units.Bytes(to), units.Bytes(from)))
}
