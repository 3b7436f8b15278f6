package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file has the existing topics of unknown size. They are somewhere within the other data of an [Account], so they store nothing of their
// own, and follow whatever a change does to that data. What it does to them alone is their [Exposure].

// lacksSize reports whether nothing says how much a topic stores today.
func (d *Description) lacksSize(t *Topic) bool {
	return IsUserTopic(t) && t.size == nil && t.Present == nil && (Unknown(d, t) || d.growsWithKeys(t))
}

// growsWithKeys reports whether only its unknown number of keys limits a topic with a constant throughput.
func (d *Description) growsWithKeys(t *Topic) bool {
	log := LogOf(d, t)
	_, hasSizeLimit := limit.OfReplica(log)
	if !LacksKeys(d, t) || limit.Expires(log) || hasSizeLimit || HasSetting(d, t, keyset.OwnRates...) || backlogOf(d, t) != 0 {
		return false
	}
	_, isOff := CleanerOff(d)
	return !isOff
}

// IsUnsized reports whether a topic is one of [Account.Unsized], and is not simulated. One with a throughput is simulated on top of the used
// space if a change may enlarge it.
func IsUnsized(d *Description, t *Topic) bool {
	if !t.inOtherData || !d.lacksSize(t) {
		return false
	}
	return Unknown(d, t) || !IsExposed(d, t)
}

// UnsizedTopics returns those for which [IsUnsized] holds.
func UnsizedTopics(d *Description) (topics []*Topic) {
	for i := range d.Topics {
		if t := &d.Topics[i]; IsUnsized(d, t) {
			topics = append(topics, t)
		}
	}
	return topics
}

// CountApart takes a topic out of the other data, for a question whose answer is its size limit.
func CountApart(t *Topic) { t.inOtherData = false }

// Exposure is what a change may do to the unsized topics, beyond what it does to the other data.
type Exposure struct {
	// Most has the most that some of them can gain: their new size limit, or else their added segments.
	Most map[string]usage.Extent
	// Bounded names the topics of Most, and Open those that may gain any amount. Shrunk may lose data.
	Bounded, Open, Shrunk []string
}

// Any reports whether some unsized topic may grow.
func (x Exposure) Any() bool { return x.Bounded != nil || x.Open != nil }

// ExposureOf returns that of a changed description. today is as in [ShrinksUsedSpace].
func ExposureOf(today, d *Description) (x Exposure) {
	unsized := UnsizedTopics(d)
	if unsized == nil {
		return x
	}
	today = baselineOr(today, d)
	before := TopicsByName(today)
	for _, t := range unsized {
		c := unsizedChange{today, d, before[t.Name], t}
		if c.was == nil || c.isNone() {
			continue
		}
		switch most, isBounded := c.most(); {
		case !isBounded:
			x.Open = append(x.Open, t.Name)
		case most > 0:
			if x.Most == nil {
				x.Most = map[string]usage.Extent{}
			}
			x.Most[t.Name], x.Bounded = usage.Flat(most), append(x.Bounded, t.Name)
		case c.shrinks():
			x.Shrunk = append(x.Shrunk, t.Name)
		}
	}
	return x
}

// IsExposed reports whether a comparison may enlarge a topic within the other data by more than that data grows.
func IsExposed(d *Description, t *Topic) bool {
	most, isBounded := d.exposureOf(t)
	return most > 0 || !isBounded
}

// exposureOf is [unsizedChange.most] for the new side of a comparison.
func (d *Description) exposureOf(t *Topic) (most units.Bytes, isBounded bool) {
	if d.change == nil || d.change.baseline.of(t) == nil {
		return 0, true
	}
	c := unsizedChange{d.change.baseline.d, d, d.change.baseline.of(t).Topic, t}
	if c.isNone() {
		return 0, true
	}
	return c.most()
}

// unsizedChange is an unsized topic on both sides of a change.
type unsizedChange struct {
	today, d *Description
	was, t   *Topic
}

// isNone is a quick test that most topics of a large change pass.
func (c unsizedChange) isNone() bool {
	return c.t.Replication == c.was.Replication && c.addedPartitions() == 0 && !c.writesMore() && len(c.d.Changes) == 0 &&
		slices.Equal(c.d.settingsOf(c.t), c.today.settingsOf(c.was))
}

// most returns what all replicas may gain. That is 0 unless the change may enlarge the topic.
func (c unsizedChange) most() (_ units.Bytes, isBounded bool) {
	old := LogOf(c.today, c.was)
	keepsMore := c.writesMore() || c.replication() > c.was.Replication || c.changesRecords()
	isLimited, rollsLater := true, false
	var atLimit, segment units.Bytes
	for _, phase := range PhasesOf(c.d, c.t) {
		now, followsOther := c.ownPart(phase)
		replacesAssumed := !followsOther && c.today.assumesRetention(c.was) && !c.d.assumesRetention(c.t) && limit.Expires(now) // any value may be longer
		keepsMore = keepsMore || keepsLonger(old, now) || replacesAssumed || old.Compact && compactsLess(old, now) ||
			now.FileDeleteDelayMs > old.FileDeleteDelayMs+units.Hour
		rollsLater = rollsLater || now.SegmentBytes > old.SegmentBytes || now.MaxSegmentMs() > old.MaxSegmentMs()
		size, hasLimit := limit.OfReplica(now)
		isLimited, atLimit, segment = isLimited && hasLimit, max(atLimit, size), max(segment, limit.WholeSegments(now, 1))
	}
	// Each replica keeps up to one segment that is neither deleted nor cleaned.
	each, partitions := segment, c.addedPartitions()
	if rollsLater {
		partitions = c.t.Partitions
	}
	if _, hadLimit := limit.OfReplica(old); keepsMore || c.addedPartitions() > 0 && (hadLimit || old.Compact) {
		if !isLimited {
			return 0, false
		}
		each, partitions = atLimit, c.t.Partitions
	}
	hasPartitions, hasReplication := Specified(c.t)
	replicas := intmath.Mul(int64(partitions), int64(c.t.Replication))
	return bytesTimes(c.d.overheadOf(c.t).On(each), replicas), partitions == 0 || hasPartitions && hasReplication && !c.t.countAssumed
}

// shrinks reports whether the topic gets fewer replicas or a config that keeps less, and the other data does not.
func (c unsizedChange) shrinks() bool {
	return c.replication() < c.was.Replication || slices.ContainsFunc(PhasesOf(c.d, c.t), func(phase Phase) bool {
		now, _ := c.ownPart(phase)
		return keepsLonger(now, LogOf(c.today, c.was))
	})
}

// addedPartitions counts all of them if today's number is not known, and the change has one.
func (c unsizedChange) addedPartitions() int {
	wasCounted, _ := Specified(c.was)
	switch isCounted, _ := Specified(c.t); {
	case !isCounted || c.t.countAssumed:
		return 0
	case !wasCounted || c.was.countAssumed:
		return c.t.Partitions
	}
	return max(c.t.Partitions-c.was.Partitions, 0)
}

// writesMore reports whether the throughput of the topic rises, other than by the factor of all topics.
func (c unsizedChange) writesMore() bool {
	if c.t.factor.Num != c.t.factor.Den {
		return c.t.factor.raises() && c.t.factor != c.d.factor
	}
	return c.d.dailyBytes(c.t) > c.today.dailyBytes(c.was)
}

// otherData returns the other data on both sides. Either both are nil, or none is.
func (c unsizedChange) otherData() (was, now *Topic) {
	if was, now = DiskUsageOf(c.today), DiskUsageOf(c.d); was == nil || now == nil {
		return nil, nil
	}
	return was, now
}

// replication returns the new replication factor, or today's if the other data gets the same one.
func (c unsizedChange) replication() int {
	if was, now := c.otherData(); was != nil && was.Replication == c.was.Replication && now.Replication == c.t.Replication {
		return c.was.Replication
	}
	return c.t.Replication
}

// ownPart returns the config of a phase, with today's retention time if the other data has the same one on both sides.
func (c unsizedChange) ownPart(phase Phase) (_ sim.LogConfig, followsOther bool) {
	old, now := LogOf(c.today, c.was), phase.Log
	was, other := c.otherData()
	keepsAsLong := func(a, b sim.LogConfig) bool {
		timeA, _ := a.LocalRetention()
		timeB, _ := b.LocalRetention()
		return a.Delete == b.Delete && timeA == timeB
	}
	if was == nil || !keepsAsLong(old, LogOf(c.today, was)) || !keepsAsLong(now, PhasesOf(c.d, other).At(phase.From)) {
		return now, false
	}
	now.RetentionMs, now.LocalRetentionMs = old.RetentionMs, old.LocalRetentionMs
	return now, c.today.assumesRetention(was) == c.today.assumesRetention(c.was) && c.d.assumesRetention(other) == c.d.assumesRetention(c.t)
}

// changesRecords reports whether the topic gets other traffic, records, timestamps or uploads, and the other data does not. No comparison
// of two such values shows which one stores more.
func (c unsizedChange) changesRecords() bool {
	old, now := c.today.settingsOf(c.was), c.d.settingsOf(c.t)
	was, other := c.otherData()
	return slices.ContainsFunc(slices.Concat(old, now), func(p conf.Edit) bool {
		from, to := valueOf(old, p.Key), valueOf(now, p.Key)
		if from == to || p.Key == usage.LoadKey { // that only ends a throughput
			return false
		}
		switch row, _, _ := core.SettingOf(p.Key); {
		case !row.Followed && row.Key != "compression.type": // no simulation has a codec, but the size depends on it
			return false
		case row.Group == core.Tiering:
			return row.Broker && LogOf(c.d, c.t).RemoteStorage
		case row.Group != core.Traffic && row.Group != core.Records && row.Group != core.Timestamps:
			return false
		}
		return was == nil || valueOf(c.today.settingsOf(was), p.Key) != from || valueOf(c.d.settingsOf(other), p.Key) != to
	})
}
