package search

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/units"
)

// throughput finds the factor by which the throughputs can grow. If no topic has one, it finds the throughput that each topic can have.
type throughput struct {
	problem *problem.Problem
	prober  *prober
}

// FactorOne is the factor 1 of [Attempt.Traffic].
const FactorOne = 1_000_000

func (throughput) value(a *Attempt) int64 { return a.Traffic }

func (u throughput) at(x int64) *Attempt { return &Attempt{Traffic: x, Topics: u.topicsWith(x)} }

// find finds the factor by which all throughputs can grow. If no topic has one, it finds the throughput that
// each topic can have.
func (u throughput) find() (*Attempt, error) {
	p := u.problem
	var placed *usage.Placement
	try := func(x int64, d *cluster.Description) (*Attempt, error) {
		w, err := u.prober.simulate(d)
		if err != nil {
			return nil, err
		}
		if placed == nil { // the placement does not depend on the sizes, so all attempts share it
			placed = u.prober.place(w, p.Brokers())
		}
		a, err := u.prober.try(d, w, placed, false)
		a.Traffic = x
		return a, err
	}

	guess, least, most := u.bounds()
	uploaded, hasQuota := u.highestUploaded(least, most)
	if hasQuota {
		guess = min(guess, uploaded)
		most = uploaded
	}
	// A log without a retention time reaches its size limit at any throughput. If those limits do not fit, nothing does. The test proves
	// nothing if some topic has a throughput (Others): it would count at its full size, which a lower factor shrinks.
	if limits := p.UnknownRates().AtAnyThroughput(); limits != nil && !p.UnknownRates().Others {
		if a, err := try(least, limits); err != nil || !a.Fits {
			return a, err
		}
	}

	// Search with shortened simulations, which reach nearly the same peak in less simulated time.
	probe := func(x int64) (*Attempt, error) { return try(x, cluster.Shortened(u.topicsWith(x))) }
	var x int64
	var bounded bool // the disks limit x, and not the end of the range or of the simulation
	if cluster.ExceedsLimits(cluster.Shortened(u.topicsWith(guess))) {
		// The disks may fill at a lower throughput, which can be simulated.
		if low, err := probe(guess / 1000); err == nil {
			x, bounded = u.highestFrom(low, guess, probe)
		}
	}
	if !bounded {
		first, err := probe(guess)
		if err != nil {
			return nil, err
		}
		x, bounded = u.highestFrom(first, most, probe)
		// No throughput was found to fit. The loop below would simulate the lowest to explain that. That can fail for a log with only a
		// size limit, and the user would get an error about the simulation. The first probe then explains the failure instead.
		if x == 0 && !first.Fits && first.OnlySizeLimited() {
			if _, err := probe(least); err != nil { // at that throughput, the logs take too long to reach their size limits
				return first, nil
			}
		}
	}
	if p.UnknownRates().Others && 0 < x && x < least {
		// A factor below a thousandth is still an answer if something is written: 200 MB/s × 0.0005 is 100 kB/s. Without Others, x is a
		// rate, and one below 1 B/s is no answer.
		if a, err := probe(x); err == nil && a.Workload.Sizes.Writes(a.Brokers) > 0 {
			least = 1
		}
	}

	// The probes were shortened. The answer is simulated in full, unless that exceeds the limits of the simulation.
	byQuota := hasQuota && x == most
	x = min(most, x+x/500) // the search is exact to 0.2 %, so the next value that the headline can show may fit too
	// Step down until it fits, by 0.1 % at first and then by twice as much each time, up to 50 %.
	byThrottling := false
	for step := int64(1); ; step *= 2 {
		x = max(least, u.round(x))
		a, err := try(x, u.topicsWith(x))
		if err != nil && u.prober.progress.Alive() { // not canceled, so the full simulation has failed; use the shortened one
			if a, err = probe(x); err == nil {
				a, err = u.unshortened(a, u.topicsWith(x))
			}
		}
		if err != nil {
			return nil, err
		}
		throttled := a.Fits && a.isThrottled()
		byThrottling = byThrottling || throttled
		a.ByThrottling = byThrottling
		a.CutShort = !bounded && !byQuota && !byThrottling
		a.ByQuota = byQuota && a.Fits && step == 1
		if a.Fits && !throttled || x == least {
			return a, nil
		}
		x -= intmath.MulDivUp(x, min(step, 500), 1000)
		// The busiest broker writes at least the average, which needs no simulation.
		for writes := int64(a.Load().Rate); p.Service().Throttles(units.ByteRate(intmath.MulDiv(writes, x, a.Traffic))); {
			x, byThrottling = x-intmath.MulDivUp(x, 1, 1000), true
		}
	}
}

// unshortened turns a probe into an answer for topics that cannot be simulated in full. Only their peaks are known.
func (u throughput) unshortened(probe *Attempt, d *cluster.Description) (*Attempt, error) {
	w := *probe.Workload
	w.Sizes = w.Sizes.AtPeaks()
	w.withToday = nil
	a, err := u.prober.try(d, &w, probe.Placement, false)
	a.Traffic = probe.Traffic
	return a, err
}

// OnlySizeLimited reports whether some log has no retention time, and so reaches its size limit at any throughput.
func (a *Attempt) OnlySizeLimited() bool {
	return a.Topics.Horizon == 0 && slices.ContainsFunc(a.Workload.Profiles, func(p cluster.Profile) bool {
		_, limited := limit.OfReplica(p.Scenario.Log())
		return limited && !limit.Expires(p.Scenario.Log())
	})
}

// fastestBroker is the throughput per broker above which only cheap simulations are tried.
const fastestBroker units.ByteRate = 1_000_000_000

// highestFrom returns the highest [Attempt.Traffic] up to most that fits, or 0. It starts from the attempt first. bounded is false if
// the search has ended at most or at the limits of the simulation, and not at the disks.
func (u throughput) highestFrom(first *Attempt, most int64, probe func(x int64) (*Attempt, error)) (x int64, bounded bool) {
	// fastest is the value at which each broker writes fastestBroker. The range up to it is searched first.
	fastest := intmath.MulDivUp(first.Traffic, int64(fastestBroker), int64(max(first.Load().Rate, 1)))
	fastest = min(max(fastest, first.Traffic), most)
	known := map[int64]units.Bytes{first.Traffic: u.searchedBytes(first)}
	needs := func(x int64) (units.Bytes, bool) {
		if x != first.Traffic && x < most { // the answer is rounded, so finer probes would tell nothing more
			x = max(1, u.round(x))
		}
		if size, isKnown := known[x]; isKnown {
			return size, true
		}
		if x > fastest && cluster.Costly(cluster.Shortened(u.topicsWith(x))) {
			return 0, false
		}
		a, err := probe(x)
		if err != nil {
			return 0, false
		}
		known[x] = u.searchedBytes(a)
		return known[x], true
	}
	limit := max(1, first.LimitAtAnyPace())
	x, bounded = infer.Highest(first.Traffic, fastest, limit, needs)
	if x == fastest && !bounded { // the disks hold even that, so continue for as long as the simulations are cheap
		return infer.Highest(fastest, most, limit, needs)
	}
	return x, bounded
}

// searchedBytes returns what an attempt needs, for a search that compares only that with [Attempt.LimitAtAnyPace]. One that fails by its
// pace counts as far too large.
func (u throughput) searchedBytes(a *Attempt) units.Bytes {
	if a.Lag != nil {
		return 2 * a.LimitAtAnyPace()
	}
	return a.Needs
}

// highestUploaded returns the highest [Attempt.Traffic] from least to most at which the uploads keep up. found is false if the quota
// is no limit in that range, or if it allows nothing in it.
func (u throughput) highestUploaded(least, most int64) (x int64, found bool) {
	p := u.problem
	if !cluster.HasUploadQuota(p.Topics()) {
		return 0, false
	}
	on := p.BrokersOf(p.Brokers())
	fallsBehind := func(x int64) bool { return p.Backlog(u.topicsWith(x), on) != nil }
	// The search goes upwards, because a throughput that is too high to be simulated shows no backlog.
	over := least
	for ; !fallsBehind(over); x, over = over, 2*over {
		if over >= most || !u.prober.progress.Alive() {
			return 0, false
		}
	}
	for x > 0 && over-x > 1+x/2000 {
		if middle := x + (over-x)/2; fallsBehind(middle) {
			over = middle
		} else {
			x = middle
		}
	}
	if x == 0 || x >= most {
		return 0, false
	}
	if !p.Backlog(u.topicsWith(over), on).Shared {
		// One partition has the whole quota, so the simulation decides. Its pauses between uploads can cost a tenth of the quota.
		x -= x / 10
	}
	return x, true
}

// bounds returns the values of [Attempt.Traffic] that are searched: a factor from a thousandth to a million, or else bytes per day.
func (u throughput) bounds() (guess, least, most int64) {
	if u.problem.UnknownRates().Others {
		return FactorOne, FactorOne / 1000, 1_000_000 * FactorOne
	}
	const bytePerSecond = 86_400
	return int64(infer.FirstGuess), bytePerSecond, int64(infer.Fastest)
}

// round rounds down to the digits that the headline shows.
func (u throughput) round(x int64) int64 {
	if !u.problem.UnknownRates().Others {
		return int64(measured.PerDay(x).Down(u.problem.Units()))
	}
	return int64(format.Decimal.Down(units.Bytes(x))) // x is a factor, which is rounded to as many digits as a size
}

// topicsWith returns the topics for a value of [Attempt.Traffic].
// If some topic has a throughput (UnknownRates.Others), x is a factor for all throughputs in millionths. Otherwise it is the throughput
// of each topic in bytes per day.
func (u throughput) topicsWith(x int64) *cluster.Description {
	p := u.problem
	if p.UnknownRates().Others {
		return u.withFactor(x)
	}
	return cluster.WithThroughput(p.Topics(), p.UnknownRates().Scalable(), measured.PerDay(x))
}

// withFactor multiplies the throughputs that are solved for.
func (u throughput) withFactor(x int64) *cluster.Description {
	scaled := cluster.WithFactor(u.problem.Topics(), x, FactorOne)
	if !u.problem.ScalesSome() {
		return scaled
	}
	rates := slices.DeleteFunc(scaled.Settings, func(p conf.Edit) bool { return !keyset.OwnRates.Has(p.Key) })
	some := *u.problem.Topics()
	some.Topics = slices.Clone(some.Topics)
	for i, own := range scaled.Topics {
		if u.problem.IsScaled(&own) {
			own.Settings = slices.Concat(rates, own.Settings)
			some.Topics[i] = own
		}
	}
	return &some
}
