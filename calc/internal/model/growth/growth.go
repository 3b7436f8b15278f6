// Package growth bounds a log whose throughput grows for months, without simulating those months.
//
// Retention keeps only recent writes, so the peak is near the horizon. Only that end is simulated. The size at any time is the
// worst case of [calc.BoundOf], scaled by the writes of that time.
package growth

import (
	"slices"
	"sync"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

const (
	// shortestHorizon is the time below which a full simulation is fast enough.
	shortestHorizon = 120 * calc.Day
	// The bound may exceed the peak by one part in tolerance. With one part in margin for the indexes, that is below 0.5 %.
	tolerance, margin = 225, 5000
)

// irregularKeys are the settings with which the peak may be at another time, or far below the worst case.
var irregularKeys = []string{"steps", "produce.start", "produce.stop", "burst.rate", "topic.peak", "timestamp.shift", "timestamps", "segment.jitter.ms"}

// Regular reports whether the traffic of an input has only a pattern and growth.
func Regular(in calc.Input) bool { return !slices.ContainsFunc(irregularKeys, in.IsSet) }

// Replica is the size of a growing replica.
type Replica struct {
	Low, High []calc.Bytes // in each interval
	// End is the scenario whose producers start shortly before the horizon, and Timeline its simulation.
	End      calc.Scenario
	Timeline *calc.Timeline
}

// Shortcut bounds the replicas of one cluster. It is safe for concurrent use.
type Shortcut struct {
	usage.Axis
	// PeaksOnly accepts sizes before the peak that ignore how batches grow with a rate in records.
	PeaksOnly bool

	shapes sync.Map // of func() *shape, by shapeKey
}

// Bound returns the size of a replica that first settles at some time. Its peak is never below that of the full simulation, and
// at most 0.5 % above it. The result is nil if that is not certain. spent is as in [calc.Survey].
func (c *Shortcut) Bound(s calc.Scenario, settles calc.Millis, spent *calc.Timeline) *Replica {
	log, in := s.Log(), s.Input()
	regular := limit.Expires(log) && !log.Compact && !log.RemoteStorage && s.SparseFiles() && Regular(in)
	if !in.IsSet("produce.growth") || !regular || s.Rate().Zero() || s.Horizon() != c.Horizon || c.Horizon < shortestHorizon {
		return nil
	}
	window := log.RetentionMs + limit.Window(log, s.Broker().RetentionCheckInterval)
	shape := c.shapeOf(in, log.RetentionMs, window)
	if shape == nil || shape.nearPeak-c.Horizon/2 < settles {
		return nil
	}
	end, err := changed(withoutBacklog(in), "produce.start", shape.nearPeak-settles)
	if err != nil {
		return nil
	}
	worst := calc.BoundOf(end)
	written := end.MostBytes(window)
	if !worst.OK || log.RetentionBytes >= 0 && log.RetentionBytes < worst.Log || shape.slack(end, written, worst.OnDisk-written, c.Span) > written/tolerance {
		return nil
	}
	if s.Rate().Records() && !c.PeaksOnly && !shape.holdsAtStart(withoutBacklog(in), written) {
		return nil
	}
	r := &Replica{End: end, Timeline: calc.Survey(end.Plan(), spent)}
	peak := r.Timeline.AtPeak()
	batches := peak.Log + peak.AwaitingLog
	if r.Timeline.Err() != nil || worst.OnDisk-batches > batches/tolerance {
		return nil
	}
	r.Low, r.High = shape.series(written, worst.OnDisk-written+end.LargestAppend())
	for i, size := range r.High {
		r.High[i] = scale(size, peak.Allocated, batches) + size/margin
	}
	if in.IsSet("backlog") && !c.addBacklog(r, in, settles) {
		return nil
	}
	return r
}

// addBacklog simulates the time until the initial data has expired, and reports whether the peak is still at the end.
func (c *Shortcut) addBacklog(r *Replica, in calc.Input, settles calc.Millis) bool {
	intervals := int(settles/c.Span) + 1
	start, err := changed(in, "horizon", calc.Millis(intervals)*c.Span)
	if err != nil {
		return false
	}
	low, high := c.Series(calc.Survey(start.Plan(), nil), true)
	copy(r.Low, low[:intervals])
	copy(r.High, high[:intervals])
	return slices.Max(high) < slices.Max(r.High)
}

func withoutBacklog(in calc.Input) calc.Input {
	for _, key := range [...]string{"backlog", "backlog.rate", "backlog.age"} {
		in.Reset(key)
	}
	return in
}

// changed returns the scenario of an input with another time for a key.
func changed(in calc.Input, key string, t calc.Millis) (calc.Scenario, error) {
	_ = in.Set(key, t.Text()) // calc.NewScenario reports an invalid value
	return calc.NewScenario(in)
}

func scale(size, num, den calc.Bytes) calc.Bytes {
	return calc.Bytes(intmath.MulDivUp(int64(size), int64(num), int64(den)))
}
