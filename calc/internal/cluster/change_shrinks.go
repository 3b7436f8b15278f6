package cluster

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file finds the topics that a change shrinks. It goes by the settings, because a change may shrink data in one way and grow it in another.

// ShrinksUsedSpace reports whether a description counts on less of the data that only disk.used shows, or that no throughput explains.
// today is the description that it varies, unless it has a baseline.
func ShrinksUsedSpace(today, d *Description) bool {
	if d.restReading == RestFollows {
		return true
	}
	t := DiskUsageOf(d)
	if t == nil || t.size.Rest() > 0 { // the figures keep what its throughput does not explain
		return false
	}
	today = baselineOr(today, d)
	was := DiskUsageOf(today)
	isExplained := was != nil && was.size.Specified && was.size.Agreement == measured.Agrees // by a typed throughput
	return was != nil && !isExplained && shrinks(today, was, d, t)
}

// ShrunkTopics returns the named topics that a description shrinks. today is as in [ShrinksUsedSpace].
func ShrunkTopics(today, d *Description) (names []string) {
	today = baselineOr(today, d)
	before := TopicsByName(today)
	for i := range d.Topics {
		t := &d.Topics[i]
		if was := before[t.Name]; was != nil && IsUserTopic(t) && !IsDiskUsage(t) && shrinks(today, was, d, t) {
			names = append(names, t.Name)
		}
	}
	return names
}

// UsedSpaceToday returns the bytes of all replicas of the data that only disk.used shows. today is as in [ShrinksUsedSpace].
func UsedSpaceToday(today, d *Description) units.Bytes {
	today = baselineOr(today, d)
	was := DiskUsageOf(today)
	return units.Bytes(intmath.Mul(int64(total(today.onDisk(was, was.size.Sizes))), was.size.Replicas))
}

func baselineOr(today, d *Description) *Description {
	if d.change != nil {
		return d.change.baseline.d
	}
	return today
}

// shrinks reports whether a topic gets fewer replicas or writes, or a config that keeps less on the brokers.
func shrinks(today *Description, was *Topic, d *Description, t *Topic) bool {
	old, now, replicas := logOfStored(today, was), LogOf(d, t), int64(was.Replication)
	if was.size != nil {
		replicas = was.size.Replicas
	}
	writesLess := d.dailyBytes(t) < today.dailyBytes(was)-today.dailyBytes(was)/1000 // an inferred throughput is rounded
	if size, isLimited := limit.OfReplica(now); isLimited && was.Present != nil && intmath.Mul(int64(size), int64(t.Partitions)) >= int64(total(was.Present)) {
		now.RetentionBytes, now.LocalRetentionBytes = old.RetentionBytes, old.LocalRetentionBytes // all of the data fits within that limit
	}
	return int64(t.Replication) < replicas || writesLess || keepsLonger(now, old)
}

// logOfStored returns the config under which today's data of a topic was written.
func logOfStored(today *Description, t *Topic) sim.LogConfig {
	if t.size != nil && t.size.Config != nil {
		return *t.size.Config
	}
	return CurrentLog(today, t)
}
