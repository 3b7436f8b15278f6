package fit

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
)

// This file decides whether a lower retention.bytes is harmless: the largest partition, with its remote segments, must stay below it for
// today's whole retention time. No simulation shows that, because its horizon may be shorter. In any doubt, the limit counts as a loss.

// SizeLimit is what a lower retention.bytes does. The zero value rules out no loss.
type SizeLimit struct {
	IsHarmless bool
	brief.HarmlessLimit
}

// MayBeFillingUp reports whether the limit is harmless only if the topic has reached its steady state.
func (l SizeLimit) MayBeFillingUp() bool { return l.IsHarmless && !l.IsRateKnown }

// And returns what holds for all harmless limits among two.
func (l SizeLimit) And(other SizeLimit) SizeLimit {
	if !l.IsHarmless {
		return other
	}
	if other.IsHarmless {
		l.IsNeverReached = l.IsNeverReached && other.IsNeverReached
		l.IsRateKnown = l.IsRateKnown && other.IsRateKnown
	}
	return l
}

// addTo says under which condition the limit is harmless. Beside another loss, the headline has no such clause.
func (l SizeLimit) addTo(d *brief.Draft, losesOthers bool) {
	entry := brief.Entry{Rank: brief.Risk}
	if l.IsHarmless && !losesOthers {
		entry.Clause, entry.Says = l.HarmlessLimit, explain.LimitCutsLater
	}
	if l.MayBeFillingUp() {
		entry.Says = explain.LimitCutsIfYoung
	}
	if entry.Says != nil {
		d.Add(entry)
	}
}

// SizeLimitOf judges the size limit of a changed topic against the topic as it was.
func SizeLimitOf(goals scenario.Goals, baseline *cluster.Description, was *cluster.Topic, d *cluster.Description, t *cluster.Topic) SizeLimit {
	return judgeLimit(goals, cluster.CurrentInBaseline(baseline, was), sideOf(baseline, was), sideOf(d, t))
}

// ChangeWithoutBaseline returns what the config of a topic does to one that has another today. Only the planned traffic is known, so a
// measurement or a whole copy must stand for today's partitions, and nothing shows what remote storage has.
func ChangeWithoutBaseline(goals scenario.Goals, today calc.LogConfig, d *cluster.Description, t *cluster.Topic) Change {
	c := Change{Effect: effect.OfLogs(today, cluster.LogOf(d, t))}
	if !c.LosesBy("retention.bytes") || today.RemoteStorage || !today.Delete {
		return c
	}
	side := sideOf(d, t)
	side.countAssumed = side.size == nil || !side.size.IsListed
	current := cluster.CurrentInput(d, t)
	if today.RetentionMs != cluster.CurrentLog(d, t).RetentionMs { // it covers the oldest record
		_ = current.Set("retention.ms", today.RetentionMs.Text()) // it is from a valid config
	}
	c.Limit = judgeLimit(goals, current, side, side)
	if c.Limit.IsHarmless {
		c.Effect = c.Without("retention.bytes")
	}
	return c
}

// judgeLimit judges the size limit of the side after a change. today has the config of the running topic.
func judgeLimit(goals scenario.Goals, today calc.Input, before, after changedSide) (l SizeLimit) {
	size, sizeErr := calc.ParseBytes(after.input.Get("retention.bytes"))
	retention, timeErr := calc.ParseMillis(today.Get("retention.ms"))
	if sizeErr != nil || timeErr != nil {
		return l
	}
	stored := before.size
	isInferred := stored.Applies()
	if goals.Growth > 0 || isInferred && (stored.IsDiskUsage || !stored.IsListed && !stored.IsTotal) {
		return l // nobody knows which topic grows, or how large each partition is
	}
	if after.size.Applies() && !isInferred {
		return l // only today's config explains a size
	}
	// A steady size is that of the whole retention time, however long that is. Another throughput or retention needs that time.
	isSteadySize := isInferred && stored.Source == measured.FromSize
	isTimeUnknown := before.input.IsUnknown("retention.ms") || after.input.IsUnknown("retention.ms") || isInferred && stored.RetentionAssumed
	if isTimeUnknown && !(isSteadySize && after.size.Applies() && !after.input.IsSet("retention.ms")) {
		return l
	}
	old, isBounded := before.largestPartition(stored)
	if !isBounded || !old.staysBelow(size, retention) {
		return l
	}
	now, isBounded := after.largestPartition(stored)
	if !isBounded {
		return l
	}
	l.IsNeverReached = now.neverReaches(size)
	isTimeShown := today.IsSet("retention.ms") || stored != nil && !stored.RetentionAssumed
	l.IsHarmless = l.IsNeverReached || isTimeShown && now.staysBelow(size, retention)
	l.IsRateKnown = !isSteadySize || goals.SteadyToday
	return l
}

// largestPartition bounds the size of any partition of a topic.
type largestPartition struct {
	changedSide
	simulated calc.Scenario
	permille  int64 // of the bytes that the simulated partition receives
}

// largestPartition returns false unless the traffic is known, repeats, and explains the measured size. today is the size before the change,
// and may be nil.
func (t changedSide) largestPartition(today *measured.Size) (_ largestPartition, isBounded bool) {
	in := t.input
	in.Reset("horizon")
	if !in.HasThroughput() || in.IsSet("backlog") || in.IsSet("steps") || !explainsSize(t.size) {
		return largestPartition{}, false
	}
	s, err := calc.NewScenario(in)
	if err != nil {
		return largestPartition{}, false
	}
	p := largestPartition{changedSide: t, simulated: s, permille: 1000}
	switch wholeCopy := 1000 * s.Partitions(); {
	case t.countAssumed: // the real topic may have only one partition
		p.permille = wholeCopy
	case today == nil || s.Skewed(): // the busiest partition is simulated
	case today.IsTotal && today.Applies(): // one partition may have it all
		p.permille = wholeCopy
	case today.IsListed && len(today.Sizes) > 0: // a hot key keeps its share, also among more partitions
		p.permille = max(p.permille, intmath.MulDivUp(wholeCopy, int64(slices.Max(today.Sizes)), int64(max(today.Bytes, 1))))
	}
	if t.size.Applies() && t.size.Rate > 0 { // the highest throughput that gives the size
		p.permille = intmath.MulDivUp(p.permille, int64(t.size.High), int64(t.size.Rate))
	}
	from, period, repeats := s.Steady()
	return p, repeats && intmath.Add(from, period) <= s.Horizon()
}

// explainsSize reports whether a throughput and the config account for all measured data, if there is any.
func explainsSize(size *measured.Size) bool {
	return size == nil || (size.Specified || size.Known()) && size.Agreement != measured.Larger && size.MaxAge == 0 && size.Limit == 0
}

// neverReaches is [largestPartition.staysBelow] for the topic's own retention time.
func (p largestPartition) neverReaches(size calc.Bytes) bool {
	return p.staysBelow(size, p.simulated.Log().RetentionMs)
}

// staysBelow reports whether the records of some retention time stay below a size limit. The oldest segment does not count, because Kafka
// deletes it only if the others alone reach the limit.
func (p largestPartition) staysBelow(size calc.Bytes, retention calc.Millis) bool {
	s := p.simulated
	log := s.Log()
	log.RetentionMs = retention
	log.LocalRetentionMs, log.LocalRetentionBytes = -2, -2 // retention.bytes also counts the remote segments
	ages, expires := limit.AgesOf(s, log)
	if !expires || ages.Merged {
		return false
	}
	time, week := max(ages.Most-ages.Segment, p.age), min(7*calc.Day, s.Horizon())
	written := intmath.Add(outcome.Times(s.MostBytes(week), int64(time/week)), s.MostBytes(time%week))
	most := calc.Bytes(intmath.MulDivUp(int64(written), p.permille, 1000))
	if p.size != nil && len(p.size.Sizes) > 0 {
		most = max(most, slices.Max(p.size.Sizes))
	}
	return most < size
}
