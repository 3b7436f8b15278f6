package search

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// Workload is the simulated topics.
type Workload struct {
	*cluster.Workload
	Sizes    *usage.Workload
	Replicas []int64 // by profile
	// afterToday is the workload once new records have replaced today's. It is nil unless a comparison has such records.
	afterToday *Workload
	// withToday leads back from that one. An attempt that reuses it must still hold today's records.
	withToday *Workload
}

// WorkloadOf returns the topics of a simulated cluster.
func WorkloadOf(result *cluster.Result) *Workload {
	e := cluster.EvaluationOf(result)
	return &Workload{Workload: cluster.WorkloadOf(result), Sizes: e.Workload, Replicas: e.ReplicasByProfile()}
}

// Settled returns when the last topic with a steady state has reached it, within the horizon.
func (w *Workload) Settled() units.Millis {
	at := units.Minute
	for _, p := range w.Profiles {
		at = max(at, p.Settles)
	}
	return min(at, w.Horizon)
}

// BytesOf returns the sum of the peaks of a topic's replicas.
func (w *Workload) BytesOf(t *usage.Topic) (sum units.Bytes) {
	for partition, i := range t.Profiles {
		sum += w.Profiles[i].Peak * units.Bytes(t.Replicas(partition))
	}
	return sum
}

// Growing reports whether some topic has no steady state at the horizon.
func (w *Workload) Growing() bool {
	return slices.ContainsFunc(w.Profiles, func(p cluster.Profile) bool { return p.Growing })
}

// FailureTime returns when the chart and the description show the failure. The sizes do not depend on it: they are for a failure at the
// worst time. It is 1.5 times the time that the topics take to settle (the middle of a chart without growth), but within the first half
// of the horizon. It is rounded down to whole intervals of the series, and is at least one interval.
func FailureTime(w *Workload) units.Millis {
	return max(w.Span, min(w.Settled()*3/2, w.Horizon/2)) / w.Span * w.Span
}

// ManyProfiles is the number of distinct partitions above which their phases average out, and
// optional simulations take too long.
const ManyProfiles = 100

// UploadsFallBehind reports whether a multiple of a partition's average throughput is too much for remote storage.
func UploadsFallBehind(p cluster.Profile, factor int64) bool {
	if _, tiered := p.Scenario.Remote(); !tiered {
		return false
	}
	return p.Scenario.UploadsFallBehind(timesAverage(p, factor))
}

// timesAverage returns a multiple of a partition's average throughput.
func timesAverage(p cluster.Profile, factor int64) units.ByteRate {
	horizon := p.Scenario.Horizon()
	return units.ByteRate(intmath.MulDiv(int64(p.Scenario.MostBytes(horizon)), factor*int64(units.Second), int64(horizon)))
}

// KeptBy returns for how long a size limit keeps the records of a partition at its busiest time. It is Never if compaction keeps the log
// below the limit, whatever is written to it.
func KeptBy(size units.Bytes, p *cluster.Profile) units.Millis {
	if p.Scenario.Log().Compact && !p.Growing && p.Peak < size {
		return units.Never
	}
	rate := max(p.Rate, units.ByteRate(limit.FillingBytes(p.Scenario, units.Second))) // p.Rate is only the one at the start
	return limit.KeptAtPeak(p.Scenario, size, KeptAt(size, rate))
}

// KeptAt returns the time in which a throughput writes some bytes.
func KeptAt(size units.Bytes, rate units.ByteRate) units.Millis {
	return units.Millis(intmath.MulDiv(int64(size), int64(units.Second), int64(rate)))
}
