package outcome

import (
	"cmp"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// This file says what happens after the simulated time.

// maxExtension is the number of events up to which a simulation is extended.
const maxExtension = 2_000_000

// MaxHorizon is the longest horizon that can be simulated.
const MaxHorizon = 100 * 365 * calc.Day

// BeyondHorizon simulates past the horizon, if the answer may change there: to the steady state or, for a log that
// never stops growing, until the disk is full. It returns nil if that is unnecessary or too expensive.
func (o *Outcome) BeyondHorizon() *calc.Answer {
	if !o.extendedOnce {
		o.extendedOnce = true
		o.extended = o.extend()
	}
	return o.extended
}

func (o *Outcome) extend() *calc.Answer {
	a, until := o.Simulated, o.Simulated.Timeline.Until()
	if _, deleted := a.Scenario.TopicDeleted(); deleted || a.Timeline.Err() != nil {
		return nil
	}
	longer := func(in calc.Input) *calc.Answer {
		s, err := calc.NewScenario(in)
		if err != nil || s.Horizon() <= until || CostOf(s) > maxExtension {
			return nil
		}
		return o.Simulate(s)
	}
	in := a.Scenario.Input()
	if o.Endless() {
		u := a.Disk
		if u == nil || u.Full.At != calc.Never {
			return nil
		}
		// Usage that grows faster or slower than it has so far gets a second, longer try.
		for _, percent := range []calc.Millis{110, 400} {
			days := min(o.EstimateFull()*percent/100, MaxHorizon-calc.Day) / calc.Day
			_ = in.Set("horizon", ((days + 1) * calc.Day).Text())
			if extended := longer(in); extended == nil || extended.Disk.Full.At != calc.Never {
				return extended
			}
		}
		return nil
	}
	if !a.Scenario.HorizonGiven() || o.settled() {
		return nil
	}
	if _, measured := in.Given("produce.series"); measured && !StillGrowing(a) {
		return nil
	}
	in.Reset("horizon")
	return longer(in)
}

// settled reports whether the simulation covers the steady state, including remote storage and all scheduled changes.
func (o *Outcome) settled() bool {
	needed, settles := o.Simulated.Scenario.SteadyHorizon()
	_, steady := o.Simulated.Timeline.Band()
	return needed <= o.Simulated.Timeline.Until() || steady && (!o.Log.TieredCopy() || !settles)
}

// Endless reports whether the local log grows for longer than can be simulated.
func (o *Outcome) Endless() bool {
	_, settles := o.Simulated.Scenario.SteadyHorizon()
	return o.Growth != GrowthEnds || !settles && !o.Log.TieredCopy() && !o.Log.Compact && StillGrowing(o.Simulated)
}

// EventualSize estimates what retention will keep of a log from which nothing has been deleted yet. It is 0 for other logs.
func (o *Outcome) EventualSize() calc.Bytes {
	local := LocalRetention(o.Log)
	if o.Log.Compact || o.Counts.Deletions > 0 || !StillGrowing(o.Simulated) {
		return 0
	}
	size := MaxBytes
	if local.Ms >= 0 {
		size = o.Simulated.Scenario.MeanBytes(local.Ms)
	}
	if local.Bytes >= 0 {
		size = min(size, local.Bytes)
	}
	return size
}

// SlowGrowth returns what a log without retention adds to the fullest broker in ten years. slow is true if that is at
// most half of the space that other topics leave or, without a disk, 100 GiB. Such a topic is often meant to keep all its records.
func (o *Outcome) SlowGrowth() (size calc.Bytes, slow bool) {
	s, room := o.Simulated.Scenario, 100*calc.GiB
	size = Times(s.MeanBytes(usage.LongestFill), o.Replicas)
	if u := o.Simulated.Disk; u != nil {
		room = (u.Size - Placed(o.Simulated).Dir.Others) / 2
	}
	unlimited := o.Growth == GrowthNoRetention || o.Growth == GrowthNoPolicy || o.Growth == GrowthUniqueKeys
	return size, unlimited && size <= room && !ThroughputGrows(s)
}

// TimeFor estimates the time in which some bytes are written, if volume is written in span. It is at most [MaxHorizon].
func TimeFor(bytes, volume calc.Bytes, span calc.Millis) calc.Millis {
	return min(calc.Millis(intmath.MulDiv(int64(max(bytes, 0)), int64(span), int64(max(volume, 1)))), MaxHorizon)
}

// AtLargest returns the simulation that shows the log at its largest, or nil if none does, because it keeps growing.
func (o *Outcome) AtLargest() *calc.Answer {
	if o.Endless() || o.BeyondHorizon() == nil && StillGrowing(o.Simulated) {
		return nil
	}
	return cmp.Or(o.BeyondHorizon(), o.Simulated)
}

// EstimateFull extrapolates when a growing log fills its disk. The result is at most [MaxHorizon].
func (o *Outcome) EstimateFull() calc.Millis {
	a := o.Simulated
	others := Placed(a).Dir.Others
	size, room := a.Disk.Most.Bytes-others, a.Disk.Size-others
	at := a.Timeline.Until()
	if o.Growth != GrowthThroughput || o.Counts.Deletions == 0 {
		return TimeFor(room, size, at)
	}
	// Retention works, so the size follows the throughput.
	for growth := monthlyGrowth(a.Scenario); size < room && at < MaxHorizon; at += 30 * calc.Day {
		size = calc.Bytes(intmath.MulDiv(int64(max(size, 0)), calc.WholeRatio+growth, calc.WholeRatio))
	}
	return min(at, MaxHorizon)
}
