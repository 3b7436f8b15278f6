package fit

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file gives a fix its figure. A search may estimate, but what is printed is the answer to the same question with the fix.

// Again asks the same question, about the same files, with further settings as a user would type them. It returns nil if they are
// invalid, or if the question is canceled.
type Again func(settings conf.Edits) *Retry

// Retry is the disks in the answer of [Again].
type Retry struct {
	// Placed is not nil for a cluster whose replicas stay where they are created. Worst is then left to the caller, who may give up
	// early, and Growing reports whether some log still grows at the end.
	Placed  *usage.Evaluation
	Growing bool
	Worst   usage.Case
	// GrowsAfter is the simulated time if a log or its throughput still grows then, and otherwise 0.
	GrowsAfter units.Millis

	Description *cluster.Description // nil unless the question is about a cluster
	Assumed     []core.Assumption    // at least the partition counts
}

// Until returns the disks for fixes that hold only for some time. Their figures are for that time too, although the question
// would follow larger disks for longer. 0 changes nothing.
func (d Disks) Until(horizon units.Millis) Disks {
	if again := d.Again; again != nil && horizon > 0 {
		d.Again = func(settings conf.Edits) *Retry {
			return again(append(slices.Clip(settings), conf.Horizon.To(horizon)))
		}
	}
	return d
}

// estimating returns the disks for a step of a search, whose result is tested later.
func (d Disks) estimating() Disks {
	d.Again = nil
	return d
}

// with returns the disks after some settings, which are as in [Disks.typed]. The estimate is only for a simulation that has no
// question around it.
func (d Disks) with(estimate func() *usage.Evaluation, settings ...conf.Edit) *Retry {
	if d.Again == nil {
		return &Retry{Placed: estimate()}
	}
	return d.Again(d.typed("", settings))
}

// futureOf returns the fullest disk of a retry with placed replicas, in the worst case.
func (d Disks) futureOf(r *Retry) (usage.Future, error) {
	var trend usage.Trend
	if g := d.growth; g != nil {
		trend = cluster.TrendOf(cmp.Or(r.Description, g.description), r.Placed.Placement, g.observed)
	}
	return r.Placed.WorstFuture(trend, d.Goals.OfDisks().Survive)
}

// worstOf returns the level of a retry, which may be nil. found is false if it has no disks.
func (d Disks) worstOf(r *Retry) (worst usage.Case, found bool) {
	switch {
	case r == nil:
		return worst, false
	case r.Placed == nil:
		return r.Worst, r.Worst.Size > 0
	}
	r.Placed.Alive = d.Alive
	future, err := d.futureOf(r)
	if policy := r.Placed.Placement.Autoscaling; policy != nil && err == nil {
		return future.PeakInTime(cluster.Paced(policy, r.Description)), true
	}
	return future.Peak(), err == nil && r.Placed.Placement.Disk() > 0
}

// fits reports whether the disks of a retry, which may be nil, are within max.disk.usage. Only then is worst their worst case.
func (d Disks) fits(r *Retry) (worst usage.Case, ok bool) {
	if r != nil && r.Placed != nil {
		r.Placed.GiveUpAbove = d.limit().Of(r.Placed.Placement.Disk())
	}
	worst, found := d.worstOf(r)
	return worst, found && d.limit().Status(worst.Peak, worst.Size) == brief.OK
}

// PeakWith returns the effect of a service's fix on the disks of this question, or "" if it has none. isFull reports that a disk fills up.
func (d Disks) PeakWith(settings conf.Edits) (effect string, isFull bool) {
	if d.Again == nil {
		return "", false
	}
	worst, found := d.worstOf(d.Again(settings))
	if !found {
		return "", false
	}
	return d.peaksAt(worst), d.limit().Status(worst.Peak, worst.Size) == brief.Fails
}
