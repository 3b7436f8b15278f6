// Package throttle knows how long the copies of a reassignment take under Kafka's throttles, and which value to suggest.
//
// Each broker has three quotas: for what it sends as a leader, for what its new replicas receive, and for the copies between its log
// directories. A leader never delays a follower that is in sync, but counts what that follower fetches from the moved partitions.
//
// Kafka: ReplicaManager.shouldLeaderThrottle, ReplicaFetcherThread.processPartitionData, and
// ReassignPartitionsCommand.calculateLeaderThrottles.
package throttle

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// Assumed is how fast a broker is assumed to copy without a throttle.
const Assumed = units.ByteRate(100 * units.MiB)

// Writes is the write throughput of a partition.
type Writes struct {
	Mean, Peak units.ByteRate
	Known      bool // otherwise the rates are a lower bound
}

// Inferred returns the writes that explain the size of a log at its retention. A young topic receives more.
func Inferred(rate units.ByteRate) Writes { return Writes{Mean: rate} }

// Copy is the new replicas of one partition.
type Copy struct {
	Bytes units.Bytes // of its local log. A new replica fetches nothing from remote storage.
	Writes
	Leaders   []int32 // the leader, or else each replica that may be the leader
	Followers int     // in sync
	Receivers []int32 // the brokers that get a replica from the leader
	Within    []int32 // the brokers that move theirs to another log directory
}

type direction int

const (
	sending direction = iota
	receiving
	within
)

type quota struct {
	direction
	broker int32
}

// demand is what a quota must let through: some bytes once, and the writes until then.
type demand struct {
	bytes      units.Bytes
	mean, peak units.ByteRate
}

// Load is the copies that run together. Its zero value has none.
type Load struct {
	UnknownWrites  bool // of some partition; they count as 0, unless they are inferred
	InferredWrites bool // some of those are [Inferred]
	UnknownLeader  bool // of some partition, so the figures are for the worst case

	demands map[quota]demand
}

// Add adds the copies of a partition.
func (l *Load) Add(c Copy) {
	if l.demands == nil {
		l.demands = map[quota]demand{}
	}
	add := func(way direction, brokers []int32, copies, fetchers int) {
		for _, id := range brokers {
			d := l.demands[quota{way, id}]
			l.demands[quota{way, id}] = demand{
				plus(d.bytes, c.Bytes, copies), plus(d.mean, c.Mean, fetchers), plus(d.peak, max(c.Peak, c.Mean), fetchers),
			}
		}
	}
	if n := len(c.Receivers); n > 0 {
		add(sending, c.Leaders, n, n+c.Followers)
		l.UnknownLeader = l.UnknownLeader || len(c.Leaders) > 1
	}
	add(receiving, c.Receivers, 1, 1)
	add(within, c.Within, 1, 1)
	l.UnknownWrites = l.UnknownWrites || !c.Known
	l.InferredWrites = l.InferredWrites || !c.Known && c.Mean > 0
}

// plus returns sum + term × times, without overflow.
func plus[T ~int64](sum, term T, times int) T {
	return intmath.Add(sum, T(intmath.Mul(int64(term), int64(times))))
}

// Takes returns the time until the slowest broker has finished, at the average of the writes, or [units.Never]. Both kinds of copy have
// the throttle. A leader needs size × new replicas ÷ (throttle − writes × (new replicas + in-sync followers)). A broker that receives
// replicas, or moves them between its log directories, needs size ÷ (throttle − writes).
func (l Load) Takes(throttle units.ByteRate) units.Millis { return l.takes(throttle, throttle) }

// TakesWith is [Load.Takes] for a throttle that limits only the copies between brokers.
func (l Load) TakesWith(throttle units.ByteRate) units.Millis {
	return l.takes(throttle, l.Unthrottled())
}

func (l Load) takes(betweenBrokers, withinBrokers units.ByteRate) (longest units.Millis) {
	for q, d := range l.demands {
		rate := betweenBrokers
		if q.direction == within {
			rate = withinBrokers
		}
		longest = max(longest, placement.CopyTime(d.bytes, rate-d.mean))
	}
	return longest
}

// Least returns the throttle below which the copies may never end, because the peak of the writes uses all of it.
func (l Load) Least() (least units.ByteRate) {
	for _, d := range l.demands {
		if d.bytes > 0 {
			least = max(least, d.peak)
		}
	}
	return roundUp(least)
}

// BetweenBrokers returns the part of the load that --throttle limits.
func (l Load) BetweenBrokers() Load {
	return l.changed(func(q quota, d demand) demand {
		if q.direction == within {
			return demand{}
		}
		return d
	})
}

// WithoutWrites returns the load while the producers are paused.
func (l Load) WithoutWrites() Load {
	return l.changed(func(_ quota, d demand) demand { return demand{bytes: d.bytes} })
}

func (l Load) changed(change func(quota, demand) demand) Load {
	all := make(map[quota]demand, len(l.demands))
	for q, d := range l.demands {
		all[q] = change(q, d)
	}
	l.demands = all
	return l
}

// Unthrottled returns the speed to assume without a throttle. Brokers whose writes need more than [Assumed] must be faster than that.
func (l Load) Unthrottled() units.ByteRate { return max(Assumed, l.lowest()) }

// roundUp rounds a rate up to two significant digits.
func roundUp(rate units.ByteRate) units.ByteRate {
	unit := int64(1)
	for int64(rate)/unit >= 100 {
		unit *= 10
	}
	return units.ByteRate(intmath.Mul(intmath.MulDivUp(int64(rate), 1, unit), unit))
}
