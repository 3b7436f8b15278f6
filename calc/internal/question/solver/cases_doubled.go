package solver

import (
	"errors"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/parallel"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/units"
)

// doubledCase simulates twice the throughput, starting in the steady state. It finds the new peak, and how long after the
// doubling the fullest disk exceeds its limit and is full.
func (cs cases) doubledCase(a *search.Attempt) (DiskCase, error) {
	if cluster.UnknownRatesOf(a.Topics).Any() {
		return caseOf(TrafficDoubled, "This case needs the throughput of every topic."), nil
	}
	if cs.onlyDeciding || cs.defersDoubling {
		return pendingCase(TrafficDoubled), nil
	}
	if cluster.HasUploadQuota(a.Topics) { // the simulation gives each partition the whole quota, and so would find a peak
		if b := cluster.UploadBacklog(cluster.WithFactor(a.Topics, 2, 1), a.Placement.Cluster, usage.NoFailure); b != nil && b.Shared && b.Lasting {
			return caseOf(TrafficDoubled, "Uploads to remote storage fall behind, so disk usage never stops growing."), nil
		}
	}
	d := flattened(a, a.Progress.Alive)
	at, horizon := cluster.DoublingTime(a.Workload.Settled())
	// If every log reaches the same peak with twice the throughput from the start, that is simulated instead (fromEmpty). It saves
	// simulating the time up to today's steady state.
	fromEmpty := !slices.ContainsFunc(a.Workload.Profiles, func(p cluster.Profile) bool { return !cluster.DoublesFromEmpty(p.Scenario) })
	// The topics are unsettled if they take the whole horizon to reach their steady state, or never do.
	switch unsettled := a.Workload.Settled() == a.Workload.Horizon; {
	case unsettled && (a.Topics.Horizon > 0 || a.Workload.Growing()):
		// A specified horizon ends before the steady state, or there is none. A later doubling would describe a later time than the other
		// cases do, so the throughput doubles at the start.
		at = 0
		horizon = a.Workload.Horizon
		fromEmpty = false
	case unsettled: // the horizon was not specified and the logs do settle, so the doubling can wait for that
		fromEmpty = false
	case fromEmpty:
		at, horizon = 0, 0 // the simulation chooses the horizon
	}
	d.Changes = append(d.Changes, cluster.Change{At: at, Do: cluster.Traffic{Num: 2, Den: 1}})
	d.Horizon = horizon
	e, err := evaluateDoubled(a, d)
	if e == nil { // err is nil unless the question was canceled
		return caseOf(TrafficDoubled, "Twice the throughput exceeds the limits of the simulation."), err
	}
	o, err := worst(e, TrafficDoubled)
	if err != nil {
		return DiskCase{}, err
	}
	c, _, err := cs.newCase(a, e, o)
	if err != nil || a.Disk == 0 {
		return c, err // without a disk size, there are no times to find
	}
	if fromEmpty && (c.Full || !c.WithinLimit) {
		// The times must count from today's steady state, not from an empty log. Within the limit, there is no time to find.
		e = usage.AfterDoubling(a.Evaluate(), e)
	}
	// after returns the time from the doubling until usage reaches a mark, or nil if it does not.
	after := func(mark units.Bytes) *units.Millis {
		if fromEmpty && o.Scaled < mark { // o has the new steady state, which stays below the mark
			return nil
		}
		if first, _ := e.FirstAt(mark); first != units.Never { // there is no error, because the replicas have been placed
			return new(max(0, first-at)) // 0 if usage was above the mark before the doubling
		}
		return nil
	}
	// If uploads fall behind, usage has no peak. It is then followed until a disk is full, as far as the simulation allows.
	behind := slices.ContainsFunc(a.Workload.Profiles, func(p cluster.Profile) bool { return search.UploadsFallBehind(p, 2) })
	for behind && after(cs.fullAt(a)) == nil && d.Horizon < search.LongestRetention {
		d.Horizon *= 4
		longer, err := evaluateDoubled(a, d)
		if err != nil {
			return DiskCase{}, err
		} else if longer == nil {
			break // a longer time exceeds the limits of the simulation
		}
		e = longer
	}
	if behind && !c.Full {
		// The first simulation ended before the disk was full, but it fills up sooner or later. Its peak would be a false all-clear.
		if o, err = worst(e, TrafficDoubled); err != nil {
			return c, err
		}
		if c, _, err = cs.newCase(a, e, o); err != nil {
			return c, err
		}
		c.Bytes = &a.Disk
		c.UsagePermille = 1000
		c.WithinLimit = false
		c.Full = true
	}
	c.LimitAfter = after(a.Limit() + 1) // the limit itself is still allowed
	c.FullAfter = after(cs.fullAt(a))
	switch {
	case c.FullAfter != nil:
		c.Note = fmt.Sprintf("full in %s", fit.Between(*c.FullAfter, *c.FullAfter))
		if *c.FullAfter == 0 { // the simulation shows only that it is within its first interval
			c.Note = fmt.Sprintf("full %s", cluster.DoubledFullText(0, e.Span))
		}
		c.Sentence = fmt.Sprintf("The first disk is full %s. That is the time left to react.", cluster.DoubledFullText(*c.FullAfter, e.Span))
	case behind: // the disk fills up only after the longest time that was simulated
		c.Sentence = fmt.Sprintf("No disk fills up within %s.", format.Duration(e.Horizon-at))
	case c.LimitAfter != nil:
		c.Sentence = "The fullest broker exceeds the maximum disk usage, but no disk fills up."
	default:
		c.Sentence = "The fullest broker stays below the maximum disk usage."
	}
	if behind {
		c.Sentence = "Uploads to remote storage fall behind, so disk usage never stops growing. " + c.Sentence
	}
	return c, nil
}

// flattened returns the topics with a constant throughput, which a traffic step can double. A topic
// whose throughput varies gets the average of its busiest retention period. Once alive returns false, the
// result means nothing.
func flattened(a *search.Attempt, alive func() bool) *cluster.Description {
	isCurve := func(p conf.Edit) bool { return cluster.IsAveraged(p.Key) }
	d := *a.Topics
	w := a.Workload
	next := 0 // index in w.Topics of the first topic that d.Topics[i] describes

	rates := make([]units.Bytes, len(w.Profiles)) // per hour
	d.Settings = slices.DeleteFunc(slices.Clone(d.Settings), isCurve)
	d.Topics = slices.Clone(d.Topics)
	d.Changes = slices.DeleteFunc(slices.Clone(d.Changes), func(c cluster.Change) bool {
		_, isTraffic := c.Do.(cluster.Traffic)
		return isTraffic
	})
	for i := range d.Topics {
		t := &d.Topics[i]
		// A curve or a traffic step that was removed above may have applied to any topic.
		mayVary := len(d.Settings) < len(a.Topics.Settings) || len(d.Changes) < len(a.Topics.Changes)
		if mayVary || slices.ContainsFunc(t.Settings, func(p conf.Edit) bool { return isCurve(p) && p.Key != usage.LoadKey }) { // a load alone still ends
			// Equal partitions share a profile, whose rate is calculated once.
			distinct := slices.Compact(slices.Sorted(slices.Values(w.Topics[next].Profiles)))
			parallel.For(len(distinct), alive, func(n int) {
				p := &w.Profiles[distinct[n]]
				amount, per := cluster.BusiestRate(p.Scenario, p.Settles).Ratio()
				rates[distinct[n]] = units.Bytes(intmath.MulDiv(amount, int64(units.Hour), int64(max(per, 1))))
			})
			var sum units.Bytes
			for _, k := range w.Topics[next].Profiles {
				sum += rates[k]
			}
			t.Produce = units.RateOf(sum, units.Hour)
			t.Settings = slices.DeleteFunc(slices.Clone(t.Settings), isCurve)
		}
		next += max(t.Count, 1)
	}
	return &d
}

// evaluateDoubled returns the sums of an attempt with more traffic. It returns nil if they exceed the limits of the simulation.
func evaluateDoubled(a *search.Attempt, d *cluster.Description) (*usage.Evaluation, error) {
	e, err := a.EvaluateWith(d)
	if errors.Is(err, cluster.ErrStopped) {
		return nil, err
	}
	return e, nil
}
