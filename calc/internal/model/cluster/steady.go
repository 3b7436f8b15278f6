package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// HorizonAssumed reports whether the horizon is that of a scan, because nobody specified one.
func HorizonAssumed(d *Description) bool { return slices.ContainsFunc(d.assumed, isHorizon) }

func isHorizon(a calc.Assumption) bool { return a.Key == "horizon" }

// ReachSteadyState extends the assumed horizon of a snapshot until every topic with a steady state has reached it. A scan
// may stop after 30 d, but a disk is bought for longer. A future timestamp keeps the horizon, because no disk cures it.
func ReachSteadyState(d *Description) {
	if !HorizonAssumed(d) {
		return
	}
	topics := *d
	topics.Brokers = nil
	r := newRunner(&topics, nil)
	r.noBrokers = true
	if r.check() != nil {
		return // the simulation reports it
	}
	horizon := d.Horizon
	for i := range r.classes {
		c := &r.classes[i]
		if c.input.IsSet("timestamp.shift") {
			return
		}
		if c.settles > d.Horizon && c.settles <= usage.LongestFill && !c.unknown && !c.idle() {
			horizon = max(horizon, withMargin(c.settles))
		}
	}
	r.horizon = horizon
	if horizon == d.Horizon || !r.setHorizons() {
		return
	}
	d.Horizon = horizon
	d.assumed = slices.DeleteFunc(slices.Clone(d.assumed), isHorizon)
	d.assume("horizon", horizon.Text(), "The answer covers the time until the topics reach their steady state.")
}
