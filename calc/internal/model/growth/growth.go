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

// Survey is [calc.Survey]. Each call may reuse the memory of the last timeline.
type Survey func(calc.Plan) *calc.Timeline

// Bound returns the size of a replica that first settles at some time. Its peak is never below that of the full simulation, and
// at most 0.5 % above it. The result is nil if that is not certain.
func (c *Shortcut) Bound(s calc.Scenario, settles calc.Millis, survey Survey) *Replica {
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
	var firstLow, firstHigh []calc.Bytes
	if in.IsSet("backlog") {
		if firstLow, firstHigh = c.withBacklog(in, settles, survey); firstHigh == nil {
			return nil
		}
	}
	r := &Replica{End: end, Timeline: survey(end.Plan())}
	peak := r.Timeline.AtPeak()
	batches := peak.Log + peak.AwaitingLog
	if r.Timeline.Err() != nil || worst.OnDisk-batches > batches/tolerance {
		return nil
	}
	r.Low, r.High = shape.series(written, worst.OnDisk-written+end.LargestAppend())
	for i, size := range r.High {
		r.High[i] = scale(size, peak.Allocated, batches) + size/margin
	}
	if firstHigh != nil {
		intervals := int(settles/c.Span) + 1
		copy(r.Low, firstLow[:intervals])
		copy(r.High, firstHigh[:intervals])
		if slices.Max(firstHigh) >= slices.Max(r.High) { // the peak is not at the end
			return nil
		}
	}
	return r
}

// withBacklog returns the size of a replica until its initial data has expired, or nil if that cannot be simulated.
func (c *Shortcut) withBacklog(in calc.Input, settles calc.Millis, survey Survey) (low, high []calc.Bytes) {
	start, err := changed(in, "horizon", (settles/c.Span+1)*c.Span)
	if err != nil {
		return nil, nil
	}
	return c.Series(survey(start.Plan()), true)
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
