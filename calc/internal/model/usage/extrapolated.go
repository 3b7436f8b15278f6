package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// This file continues the replicas of a topic after the simulated time, each at the pace at which it has grown.

// Outlook is what decides the size of a growing replica after the simulated time.
type Outlook struct {
	Growth    Growth
	Retention units.Millis // Never if no time limits it
	Limit     units.Bytes  // with the overhead
}

// FullIfContinued returns when the first log directory is full if the topic keeps growing, or Never if none is before a time. The
// other topics stay at their peaks.
func (r *Report) FullIfContinued(o Outlook, until units.Millis) units.Millis {
	for {
		axis := NewAxis(until, Intervals)
		at, err := r.continued(o, axis).FullAt()
		if err != nil || at == units.Never {
			return units.Never
		}
		end := at + axis.Span
		if end > until/2 || end <= r.Own.Horizon {
			return max(at, r.Own.Horizon)
		}
		until = end // a shorter axis has finer intervals
	}
}

// continued returns the evaluation on a longer axis. It has the peaks until the end of the simulation.
func (r *Report) continued(o Outlook, axis Axis) *Evaluation {
	e, own := r.Evaluation, r.Own
	w := &Workload{Axis: axis, Topics: slices.Clone(e.Topics)}
	for _, p := range e.Profiles {
		w.Profiles = append(w.Profiles, Profile{Peak: p.Peak})
	}
	// The pace counts from the first rise, so that neither the data at the start nor a late start of the producers distorts it.
	total := own.Total()
	from := min(FirstAt(total, total[0]+1, own.Span), own.Horizon)
	simulated := o.Growth.Written(own.Horizon)
	paced := max(simulated-o.Growth.Written(from), 1)
	later, retained := make([]int64, axis.Len()), make([]int64, axis.Len())
	for i := range later {
		end := max(units.Millis(i+1)*axis.Span, own.Horizon)
		written := o.Growth.Written(end)
		later[i] = written - simulated
		retained[i] = maxSum
		if o.Retention != units.Never && written < maxSum {
			retained[i] = written - o.Growth.Written(end-min(o.Retention, maxSum))
		}
	}
	for _, p := range own.Profiles {
		gain := int64(p.Peak - p.at(0))
		high := make([]units.Bytes, axis.Len())
		for i := range high {
			grown := intmath.Add(p.Peak, units.Bytes(intmath.MulDiv(gain, later[i], paced)))
			high[i] = max(p.Peak, min(grown, units.Bytes(intmath.MulDiv(gain, retained[i], paced)), o.Limit, maxSum))
		}
		w.Profiles = append(w.Profiles, NewProfile(high))
	}
	profiles := make([]int, len(e.Topics[r.own].Profiles))
	for i := range profiles {
		profiles[i] = len(e.Profiles) + own.Topics[0].Profiles[i]
	}
	w.Topics[r.own].Profiles = profiles
	return Evaluate(w, e.Placement)
}

// Written returns the time in which the initial throughput writes as much as the growing one has written at t. Before the start,
// the throughput is constant.
func (g Growth) Written(t units.Millis) (total int64) {
	if g == 0 || t <= 0 {
		return int64(t)
	}
	const one = 1 << 20
	for rate := int64(one); t > 0 && total < maxSum; t -= month {
		span, next := min(t, month), g.After(rate, min(t, month))
		total = intmath.Add(total, intmath.MulDiv(rate/2+next/2, int64(span), one))
		rate = next
	}
	return min(total, maxSum)
}

// BrokerAtSize returns the peak of the fullest broker of [Report.EvaluationAt], also after the failure that it must survive.
func (r *Report) BrokerAtSize(replicas ...units.Bytes) units.Bytes {
	worst, _ := r.EvaluationAt(replicas...).Worst(Broker, r.Survive) // the replicas have been placed
	return worst.Peak
}
