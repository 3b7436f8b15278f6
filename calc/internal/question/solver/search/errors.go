package search

import (
	"errors"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/upload"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file has the reasons why a problem cannot be searched. Package solver puts them into words, so nobody sees these texts.

var (
	// ErrTooLarge is for topics whose sum exceeds 2 EiB.
	ErrTooLarge = errors.New("too much data") //text:no
	// ErrReservesTheSame is for a throughput that does not change what a service reserves, because no topic has a retention time.
	ErrReservesTheSame = errors.New("the reservation is constant") //text:no
	// errTooManyBrokers rejects a fix.
	errTooManyBrokers = errors.New("too many brokers") //text:no
)

// Unplaceable is for replicas that the brokers cannot take.
type Unplaceable struct{ Cause error }

func (e *Unplaceable) Error() string { return e.Cause.Error() }

// unplaceable wraps the error of a placement, which may be nil.
func unplaceable(err error) error {
	if err == nil || err == usage.ErrStopped {
		return err
	}
	return &Unplaceable{err}
}

// RemoteLimitTooLow is for a tiered topic whose retention.bytes is below the local limit that would keep its local retention time.
type RemoteLimitTooLow struct {
	Topic      string
	Has, Needs units.Bytes
}

func (*RemoteLimitTooLow) Error() string { return "the limit is too low" } //text:no

// Unbounded is for topics that do not reach a steady state, in a problem without a horizon.
type Unbounded struct {
	Topics    []GrowingTopic // the first few
	Simulated units.Millis
}

func (*Unbounded) Error() string { return "no steady state" } //text:no

// GrowingTopic is one of those.
type GrowingTopic struct {
	Name   string
	Cause  GrowthCause
	PerDay units.Bytes // its writes, with all replicas
}

// GrowthCause is why a topic does not reach a steady state.
type GrowthCause uint8

// The causes.
const (
	UnknownKeys      GrowthCause = iota // it is compacted, and has no number of keys
	NothingCompacted                    // compaction removes nothing
	AwaitsPurge                         // only its Kafka Streams application deletes its records
	DistantSizeLimit                    // it takes over 100 years to reach retention.bytes
	NoRetention                         // it has neither a retention time nor a size limit
	UploadQuota                         // the quota of its broker holds back its uploads, and Kafka deletes only uploaded segments
	UploadRate                          // the speed of one partition's uploads does
	TooManySegments                     // it settles only after more events than can be simulated
)

// unboundedOf returns nil if all topics reach a steady state.
func unboundedOf(w *Workload) *Unbounded {
	const mostTopics, secondsPerDay = 10, 86_400
	var topics []GrowingTopic
	for _, t := range w.Topics {
		growing := slices.IndexFunc(t.Profiles, func(i int) bool { return w.Profiles[i].Growing || UploadsFallBehind(w.Profiles[i], 1) })
		if growing < 0 || len(topics) == mostTopics {
			continue
		}
		topic := GrowingTopic{Name: t.Name, Cause: causeOfGrowth(t.Name, w.Profiles[t.Profiles[growing]], w.Horizon)}
		for _, i := range t.Profiles {
			topic.PerDay += units.Bytes(intmath.MulDiv(int64(w.Profiles[i].Rate), int64(t.Replication)*secondsPerDay, 1))
		}
		topics = append(topics, topic)
	}
	if topics == nil {
		return nil
	}
	return &Unbounded{topics, w.Horizon}
}

// causeOfGrowth returns why a partition of a topic still grows at the end of the simulated time.
func causeOfGrowth(topic string, p cluster.Profile, simulated units.Millis) GrowthCause {
	isUnlimited := p.Settles == units.Never // the settings do not limit the log, or not within 100 years
	switch log := p.Scenario.Log(); {
	case isUnlimited && log.Compact && !p.Scenario.Input().IsSet(conf.RecordKeys):
		return UnknownKeys
	case isUnlimited && log.Compact:
		return NothingCompacted
	case isUnlimited && estimate.IsRepartition(topic):
		return AwaitsPurge
	case isUnlimited && log.Delete && log.RetentionBytes >= 0:
		return DistantSizeLimit
	case isUnlimited:
		return NoRetention
	case log.RemoteStorage && p.Settles <= simulated, UploadsFallBehind(p, 1): // retention should have limited the log by now
		return UploadBottleneck(p)
	}
	return TooManySegments
}

// UploadBottleneck returns [UploadQuota] or [UploadRate] for a partition whose uploads fall behind.
func UploadBottleneck(p cluster.Profile) GrowthCause {
	remote, _ := p.Scenario.Remote()
	rate := timesAverage(p, 1)
	if upload.Of(p.Scenario.Log(), remote.CopyQuota, rate+rate/9).FallsBehind() { // pauses between uploads can cost a tenth of the quota
		return UploadQuota
	}
	return UploadRate
}
