package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/units"
)

// Shortened returns a description that reaches nearly the same peak on the brokers in less simulated time, for the probes of a
// search. It ends soon after the steady state. If the throughput grows, the producers start shortly before the horizon instead.
// Constant logs end early by themselves.
func Shortened(d *Description) *Description {
	if !Varies(d) || d.change != nil { // a comparison needs the whole way from today
		return d
	}
	short := *d
	short.Horizon = units.Second
	r := newRunner(&short, nil)
	if r.noBrokers = true; r.check() != nil {
		return d
	}
	var needed units.Millis
	grows, shrinks, scheduled, horizon := false, false, false, max(d.Horizon, minHorizon)
	for i := range r.classes {
		if c := &r.classes[i]; !c.idle() {
			needed, grows = max(needed, infer.ShortHorizon(c.scenario, c.settles)), grows || GrowthOf(c.input) > 0
			shrinks = shrinks || GrowthOf(c.input) < 0 // such a log peaks at the start
			scheduled = scheduled || c.stored.Bytes > 0 ||
				keyset.Events.Any(c.input.IsSetByName)
			if whole, settles := c.scenario.SteadyHorizon(); settles && d.Horizon == 0 {
				horizon = max(horizon, whole) // that of remote storage
			}
		}
	}
	switch {
	case needed == 0 || needed >= horizon || d.Horizon > 0 && needed >= d.Horizon || grows && (scheduled || shrinks || d.Horizon == 0):
		return d
	case grows:
		short.Horizon, short.Settings = d.Horizon, append(slices.Clip(d.Settings), conf.ProduceStart.To(d.Horizon-needed))
	default:
		short.Horizon = needed
	}
	return &short
}

// Varies reports whether a description has logs that do not end early by themselves: with scheduled changes, existing data or a
// throughput that does not repeat, and compacted ones with a pattern or with retention.
func Varies(d *Description) bool {
	return len(d.Changes) > 0 || slices.ContainsFunc(d.Topics, func(t Topic) bool {
		policy := conf.PolicyIn(valueOf(d.settingsOf(&t), "cleanup.policy"))
		if policy.Compacts() && (policy.Deletes() || HasSetting(d, &t, keyset.Curve...)) {
			return true
		}
		return t.Present != nil || HasSetting(d, &t, keyset.NotRepeating...)
	})
}

// Effort is what it takes to simulate a description.
type Effort struct {
	Costly bool // about a second or more
	// ExceedsLimits reports that it cannot be simulated, or not for long enough to reach a steady state that it has.
	ExceedsLimits bool
}

// EffortOf simulates nothing, but reads the traffic of every partition. It is canceled if alive returns false.
func EffortOf(d *Description, alive func() bool) Effort {
	r := newRunner(d, func(int, int) bool { return alive() })
	if r.noBrokers = true; r.check() != nil {
		return Effort{ExceedsLimits: true}
	}
	settlesLater := func(c class) bool {
		return c.running == 0 && !c.unknown && c.settles != units.Never && c.settles > c.scenario.Horizon()
	}
	return Effort{r.work() > infer.MostProbeEvents, d.Horizon == 0 && slices.ContainsFunc(r.classes, settlesLater)}
}

// Costly is [Effort.Costly].
func Costly(d *Description) bool { return EffortOf(d, func() bool { return true }).Costly }

// ExceedsLimits is [Effort.ExceedsLimits].
func ExceedsLimits(d *Description) bool {
	return EffortOf(d, func() bool { return true }).ExceedsLimits
}
