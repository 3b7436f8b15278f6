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

// prober simulates, places and judges the values that one search tries.
type prober struct {
	problem  *problem.Problem
	progress *progress.Meter
	limits   Limits
	unknown  unknown
	lagged   bool // as in [Attempt]
}

func newProber(p *problem.Problem, meter *progress.Meter, limits Limits) *prober {
	pr := &prober{problem: p, progress: meter, limits: limits}
	pr.unknown = unknownOf(pr)
	return pr
}

// simulateAny simulates topics, even if they never stop growing.
func (pr *prober) simulateAny(d *cluster.Description) (*Workload, error) {
	w, settled, sizes, err := cluster.SimulateVaried(d, pr.progress.Stage())
	if err != nil {
		return nil, err
	}
	if sizes.Overflows() {
		return nil, ErrTooLarge
	}
	simulated := &Workload{Workload: w, Sizes: sizes, Replicas: sizes.ReplicasByProfile()}
	if settled != nil && pr.limits.OnlySettled {
		simulated.Workload = settled
		simulated.Sizes = sizes.Settled()
	} else if settled != nil {
		simulated.afterToday = &Workload{Workload: settled, Sizes: sizes.Settled(), Replicas: simulated.Replicas, withToday: simulated}
	}
	return simulated, nil
}

// simulate simulates topics and rejects those whose disk usage has no upper limit. With a given horizon they are sized for that time.
func (pr *prober) simulate(d *cluster.Description) (*Workload, error) {
	w, err := pr.simulateAny(d)
	if err != nil || d.Horizon != 0 {
		return w, err
	}
	if unbounded := unboundedOf(w); unbounded != nil {
		return nil, unbounded
	}
	return w, nil
}

// simulateSettled extends the horizon of d to the steady state, and simulates d. With a horizon that ends before anything is deleted,
// every retention would fit. With a horizon of 0, the simulation runs until then by itself.
func (pr *prober) simulateSettled(d *cluster.Description) (*Workload, error) {
	w, err := pr.simulate(d)
	if err != nil || d.Horizon == 0 {
		return w, err
	}
	for _, p := range w.Profiles {
		if p.Settles != units.Never { // a topic without any limit never settles, and cannot extend the horizon
			d.Horizon = max(d.Horizon, p.Settles)
		}
	}
	if d.Horizon > w.Horizon {
		return pr.simulate(d)
	}
	return w, nil
}

// place returns the placement of a workload's topics on a number of brokers. It does not depend on sizes, so it serves
// every retention.
func (pr *prober) place(w *Workload, brokers int) *usage.Placement {
	return usage.NewPlacement(pr.problem.BrokersOf(brokers), w.Sizes.Topics)
}

// try finds the limiting case of topics on the problem's disk. With quick, it gives up at the first log directory that does not fit.
func (pr *prober) try(d *cluster.Description, w *Workload, placed *usage.Placement, quick bool) (*Attempt, error) {
	p := pr.problem
	a := &Attempt{
		Problem: p, Progress: pr.progress, unknown: pr.unknown,
		Topics: d, Workload: cmp.Or(w.withToday, w), Placement: placed, Brokers: len(placed.Brokers), Disk: p.Disk(),
	}
	err := pr.judgeFromToday(a)
	if err != nil {
		return a, err
	}
	e := a.Evaluate()
	if p.Service().PerBroker() { // Kafka's internal topics count only on disks that the user buys per broker
		if a.Internal, err = e.InternalBytes(); err != nil {
			return a, unplaceable(err)
		}
	}
	if quick {
		e.GiveUpAbove = a.Limit()
	}
	a.Future, err = e.WorstFuture(a.Trend(), p.Survive())
	a.Limiting, a.Growth = a.Future.Logs, max(a.Future.Peak().Scaled-a.Future.Logs.Scaled, 0)
	a.Needs = intmath.Add(e.WithMargin(a.Limiting.Fullest), a.Growth)
	a.Fits = a.Needs <= a.Limit()
	pr.checkSteps(a)
	return a, unplaceable(err)
}

// judgeFromToday gives an attempt the workload that a comparison is judged by. A disk to buy must also hold today's data.
func (pr *prober) judgeFromToday(a *Attempt) error {
	settled := a.Workload.afterToday
	if settled == nil {
		return nil
	}
	_, way, err := a.Evaluate().Transition(cluster.DeltaOf(a.Topics).Start, usage.Goals{Survive: pr.problem.Survive()})
	if err != nil {
		return unplaceable(err)
	}
	if way.IsJudged || pr.problem.DiskIsOpen() && way.Highest.Scaled > way.Settled.Scaled {
		a.Overshoots = way.Overshoots()
		a.Way = way
	} else {
		a.Workload, a.evaluation = settled, nil
	}
	return nil
}

// checkSteps lets an attempt that fits at the maximum size fail if autoscaling may not provide that in time.
func (pr *prober) checkSteps(a *Attempt) {
	if !a.Fits || a.Placement.Autoscaling == nil {
		return
	}
	if scaled := a.Future.Scaled(a.Autoscaling().WithMargin()); !scaled.Holds() {
		a.Fits, a.Lag, pr.lagged = false, &scaled, true
	}
}

// TryAsGiven judges the topics of a problem as they are, on the brokers of an attempt. Without a throughput, a partition counts at its size
// limit.
func (a *Attempt) TryAsGiven(p *problem.Problem) (*Attempt, error) {
	pr := newProber(p, a.Progress, Limits{})
	w, err := pr.simulateAny(p.Topics())
	if err != nil {
		return nil, err
	}
	return pr.try(p.Topics(), w, a.Placement, false)
}

// TryPlacedAs judges the topics and the number of brokers of an attempt with the racks and the placement of a variant of its problem.
func (a *Attempt) TryPlacedAs(p *problem.Problem) (*Attempt, error) {
	pr := newProber(p, a.Progress, Limits{})
	return pr.try(a.Topics, a.Workload, pr.place(a.Workload, a.Brokers), false)
}

// EvaluateWith returns the sums of the attempt's topics with other settings, even if they never stop growing.
func (a *Attempt) EvaluateWith(d *cluster.Description) (*usage.Evaluation, error) {
	w, err := newProber(a.Problem, a.Progress, Limits{}).simulateAny(d)
	if err != nil {
		return nil, err
	}
	e := usage.Evaluate(w.Sizes, a.Placement)
	e.Alive = a.Progress.Alive
	return e, nil
}
