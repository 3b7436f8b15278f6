package search

import (
	"cmp"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/progress"
	"github.com/partsize/partsize/calc/units"
)

// brokers finds the fewest brokers whose disks hold the topics. The search is [usage.BrokerSearch].
type brokers struct {
	problem *problem.Problem
	prober  *prober
}

// largeCluster is a number of brokers that few clusters exceed.
const largeCluster = 250

func (brokers) value(a *Attempt) int64 { return int64(a.Brokers) }

func (u brokers) find() (*Attempt, error) {
	w, err := u.prober.simulate(u.problem.Topics())
	if err != nil {
		return nil, err
	}
	return u.fewestThatUpload(w)
}

// fewestThatUpload returns the fewest brokers whose disks hold the topics, whose uploads keep up, and whose busiest is not throttled.
// If only an unreasonable number would do, something else must change, and the result is the number that the disks need.
func (u brokers) fewestThatUpload(w *Workload) (*Attempt, error) {
	a, err := u.fewestThatFit(w)
	if err != nil || !a.Fits {
		return a, err
	}
	fallsBehind := u.problem.Backlog(a.Topics, a.Placement.Cluster) != nil
	if !fallsBehind && !a.isThrottled() {
		return a, nil
	}
	search := u.unlimitedSearch(w)
	search.Least = a.Brokers + 1
	search.Most = usage.ReasonableBrokers(a.Brokers)
	best := a
	_, err = search.Fewest(func(brokers int) (bool, error) {
		more, err := u.try(w, brokers)
		if err != nil || !more.Fits || u.problem.Backlog(more.Topics, more.Placement.Cluster) != nil || more.isThrottled() {
			return false, err
		}
		more.ByQuota, more.BrokersForDisks = fallsBehind, a.Brokers
		best = more
		return true, nil
	})
	if err != nil {
		return a, nil // a canceled question is noticed by the caller
	}
	return best, nil
}

// fewestThatFit finds the smallest number of brokers. An assumed partition count follows it. If no count fits, it returns the
// last attempt.
func (u brokers) fewestThatFit(w *Workload) (*Attempt, error) {
	search, tries := u.unlimitedSearch(w), u
	// The search ends at four times the count at which perfectly even disks would fit. largeCluster caps that count for a fix, and is
	// its minimum for the user's own question, whose search therefore reaches at least 1,000 brokers.
	switch even := w.Sizes.EvenBrokers(search.Limit); {
	case u.prober.limits.OfFix: // a fix that needs a huge cluster is not worth offering
		search.Most = min(usage.ReasonableBrokers(max(search.Least, min(even, largeCluster))), cmp.Or(u.prober.limits.MostBrokers, usage.MaxDirs))
	case search.Hopeless():
		// One replica is larger than a log directory, so no count fits. The only attempt has a broker for every replica, and one
		// placement is enough to explain it.
		once := u.problem.WithOnePlacement()
		tries = brokers{once, newProber(once, u.prober.progress, u.prober.limits)}
	default: // the cost of a lost broker grows with the square of the count
		search.Most = usage.ReasonableBrokers(max(search.Least, even, largeCluster))
	}
	var best *Attempt
	_, err := search.Fewest(func(brokers int) (bool, error) {
		a, err := tries.try(w, brokers)
		if err != nil {
			return false, err
		}
		a.Problem = u.problem // whatever is solved next needs all seeds
		// Once a count fits, the search tries only lower ones, so the last that fits is the answer. Until then, the last miss is kept.
		if best == nil || a.Fits || !best.Fits {
			best = a
		}
		return a.Fits, nil
	})
	if best == nil && err == nil {
		err = errTooManyBrokers // the search had no count to try below its limit
	}
	if err == nil && !best.Fits {
		best.CutShort = search.MayFitAbove(best.Brokers)
	}
	return best, err
}

// unlimitedSearch returns the search for a number of brokers, without an upper limit.
func (u brokers) unlimitedSearch(w *Workload) usage.BrokerSearch {
	p := u.problem
	search := usage.BrokerSearch{
		Workload: w.Sizes, Limit: p.UsageLimit(p.Disk()), Survive: p.Survive(), Racks: p.Racks(), Dirs: p.Template().FewestDirs(),
		Least: p.FewestBrokers(), WholeRacks: p.Service().Limits.Zones > 0 || p.Service().Limits.EvenZones, Spread: cluster.AssumedCounts(p.Topics()) > 0,
		Sold: p.Scenario().Offer().SoldBrokers(), Any: u.prober.limits.AnyBrokers,
	}
	if search.Spread { // the growth may need more brokers than the search would reach from the data alone
		forGrowth := p.Trend(p.Topics(), &usage.Placement{Cluster: p.Template()}).BrokersFor(p.Template().DirCount(), search.Limit, w.Horizon)
		search.Least = max(search.Least, min(forGrowth, largeCluster))
	}
	// Data that expires is no reason to add brokers, as long as today's hold it; see [prober.judgeFromToday].
	today := p.Scenario().Today().Brokers()
	if w.afterToday != nil && w.Sizes.EvenBrokers(p.Disk()) <= today && today < w.Sizes.EvenBrokers(search.Limit) {
		search.Limit = p.Disk()
		search.Least = max(search.Least, today)
	}
	if most := int(p.Service().Limits.MaxReplicasPerBroker); most > 0 {
		// With at most 1,000 replicas per broker, 2,500 replicas need 3 brokers, however small they are.
		search.Least = max(search.Least, (problem.ReplicasOf(p.Topics())-1)/most+1)
	}
	return search
}

// try places the simulated topics on a number of brokers. The attempt fits if the disks hold them, and the service allows the
// writes and the replicas of each broker.
func (u brokers) try(w *Workload, brokers int) (a *Attempt, err error) {
	p := u.problem
	d := p.Topics()
	if cluster.AssumedCounts(d) > 0 { // an assumed partition count follows the brokers, and changes the size of each partition
		d = cluster.OnBrokers(d, p.Template().Resized(brokers))
		if w, err = u.prober.simulate(d); err != nil {
			return nil, err
		}
	}
	a, err = u.prober.try(d, w, u.prober.place(w, brokers), true)
	if err == nil && a.Fits {
		a.Fits, err = u.fitsAfterRemoval(a)
	}
	// More brokers lower the writes per broker, but only until every replica has a broker of its own.
	if err == nil && p.Service().Throttles(a.Load().Rate) && brokers < problem.ReplicasOf(d) {
		a.Fits = false
	}
	if limit := p.Service().Limits.MaxReplicasPerBroker; err == nil && a.Fits && limit > 0 {
		var most int64
		most, err = a.Evaluate().MostReplicas(usage.Broker)
		a.Fits = most <= limit
	}
	return a, err
}

// fitsAfterRemoval reports whether an attempt with fewer brokers also fits in the placement that a comparison shows and exports.
// That one starts from today's replicas, so it can be less even than the attempt's own.
func (u brokers) fitsAfterRemoval(a *Attempt) (bool, error) {
	p := u.problem
	if len(p.Existing()) == 0 || a.Brokers >= len(p.Template().Brokers) {
		return true, nil
	}
	after, err := a.Worst(p.Template().AfterRemoval(a.Brokers, a.Workload.Sizes, p.Existing()))
	return intmath.Add(a.Needs, max(after.Scaled-a.Limiting.Scaled, 0)) <= a.Limit(), err
}

// FitsOnBrokers reports whether the topics of a problem about the brokers fit on some number of them.
func FitsOnBrokers(p *problem.Problem, meter *progress.Meter, count int) bool {
	u := brokers{p, newProber(p, meter, Limits{})}
	w, err := u.prober.simulate(p.Topics())
	if err != nil {
		return false
	}
	a, err := u.try(w, count)
	return err == nil && a.Fits
}

// FewestBrokersWith returns how many brokers with another disk hold the topics of an attempt. ok is false if no number does.
func (a *Attempt) FewestBrokersWith(disk units.Bytes) (count int, ok bool) {
	p := a.Problem.ForBrokersWith(disk)
	fewest, err := brokers{p, newProber(p, a.Progress, Limits{})}.fewestThatFit(a.Workload)
	if err != nil {
		return 0, false
	}
	return fewest.Brokers, fewest.Fits
}
