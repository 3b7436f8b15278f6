package search

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/progress"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// Attempt is a complete cluster with one value of the unknown, and its limiting case.
type Attempt struct {
	Problem  *problem.Problem // that it was judged for
	Progress *progress.Meter  // of its question
	unknown  unknown

	Topics     *cluster.Description
	Workload   *Workload
	Placement  *usage.Placement
	evaluation *usage.Evaluation // nil until it is needed

	// The value that was tried is one of these.
	Brokers     int
	Disk        units.Bytes  // per broker
	Retention   units.Millis // of the varied topics
	SizeLimit   units.Bytes  // of the varied topics
	KeepsLimits bool         // each topic keeps today's size limit, and SizeLimit is NoSizeLimit
	// Traffic is the solved throughput per topic in bytes per day, or the factor for all throughputs in millionths.
	Traffic      int64
	NeededLimits map[int]units.Bytes // by the index of a topic; see [reserved]

	// How full the disks get.
	Fits     bool
	Limiting usage.Case    // its fullest log directory
	Future   usage.Future  // of that case
	Needs    units.Bytes   // the peak of the limiting case, plus the margin by which a simulation to the horizon may exceed it
	Growth   units.Bytes   // the part of Needs that is for disk.growth
	Internal units.Bytes   // of a broker's disk, the bound of the internal topics and the metadata log
	Lag      *usage.Scaled // not nil if it fails only because autoscaling may fall behind
	// Overshoots reports that today's records make the peak higher than the settled one.
	Overshoots bool
	Way        *usage.Transition // nil unless the workload starts with today's records

	// Why the search has ended here, if not only at the disks. Only its result has these.
	CutShort        bool // a higher throughput or more brokers may fit
	Costly          bool // the search takes seconds
	Lagged          bool // autoscaling has ruled out an attempt that fits at the maximum size
	ByThrottling    bool // the service's limit on writes decides the solved throughput
	ByQuota         bool // the upload quota decides the solved value
	BrokersForDisks int  // the brokers that would then be enough without the quota
}

// OfCluster returns a simulated cluster as an attempt. p is its [problem.OfCluster], and deciding the case of its verdict.
func OfCluster(p *problem.Problem, meter *progress.Meter, result *cluster.Result, deciding usage.Case) *Attempt {
	e := cluster.EvaluationOf(result)
	a := &Attempt{
		Problem: p, Progress: meter, Topics: p.Topics(), Workload: WorkloadOf(result),
		Placement: e.Placement, Brokers: len(e.Placement.Brokers), Disk: e.Placement.Disk(), Limiting: deciding,
	}
	if way := cluster.TransitionOf(result); way != nil {
		a.Overshoots = way.IsJudged && way.Overshoots()
	}
	a.Internal, _ = e.InternalBytes() // the replicas have been placed
	return a
}

// Value returns the value of the unknown, so that attempts can be compared. An unlimited one is the highest.
func (a *Attempt) Value() int64 { return a.unknown.value(a) }

// IsBetterThan reports whether an attempt fits, and improves on another by more than 10 %.
func (a *Attempt) IsBetterThan(other *Attempt) bool {
	if !a.Fits {
		return false
	}
	x, y := a.Value(), other.Value()
	improves := (x < y) == a.Problem.Target().IsHardware() // less hardware is better, and more of anything else
	return !other.Fits || (usage.Differ(x, y) && improves)
}

// Evaluate returns the sums of an attempt. The caller may change the limits of their searches.
func (a *Attempt) Evaluate() *usage.Evaluation {
	if a.evaluation == nil {
		a.evaluation = usage.Evaluate(a.Workload.Sizes, a.Placement)
		a.evaluation.Alive = a.Progress.Alive
	}
	return new(*a.evaluation)
}

// Trend returns disk.growth with the topics and the brokers of an attempt.
func (a *Attempt) Trend() usage.Trend { return a.Problem.Trend(a.Topics, a.Placement) }

// Limit returns the most bytes that a broker of an attempt may store.
func (a *Attempt) Limit() units.Bytes {
	if a.Lag != nil { // the disk is full before it reaches its maximum size
		return min(a.Lag.Early().Size, a.Needs) - 1
	}
	return a.LimitAtAnyPace()
}

// LimitAtAnyPace is [Attempt.Limit] if autoscaling keeps up. The headroom may grow to hold the internal topics, but to at most half of the
// disk, because a small cluster rarely has enough consumer groups to come near their bound.
func (a *Attempt) LimitAtAnyPace() units.Bytes {
	limit := a.Problem.UsageLimit(a.Disk)
	if !a.Problem.ReservesInternal() {
		return limit
	}
	return min(limit, a.Disk-min(a.Internal, a.Disk/2)-1)
}

// SmallestDisk returns the smallest disk per broker that holds a peak, and the internal topics of an attempt.
func (a *Attempt) SmallestDisk(peak units.Bytes) units.Bytes {
	return a.Problem.SmallestDisk(peak, a.Internal)
}

// Autoscaling returns the policy of an attempt, which must have one.
func (a *Attempt) Autoscaling() usage.Autoscaling {
	return cluster.Paced(a.Placement.Autoscaling, a.Topics)
}

// PaceDecides reports whether the solved value would be better if autoscaling always kept up.
func (a *Attempt) PaceDecides() bool { return a.Lagged && !a.ByThrottling && !a.ByQuota }

// BoughtDisk returns the disk of a broker before autoscaling.
func (a *Attempt) BoughtDisk() units.Bytes { return a.Placement.Autoscaling.BoughtSize(a.Disk) }

// GrowthOfInstance returns what disk.growth adds to the storage of a whole instance.
func (a *Attempt) GrowthOfInstance() units.Bytes {
	return units.Bytes(intmath.Mul(int64(a.Growth), int64(a.Brokers)))
}

// Load returns the writes of an average broker.
func (a *Attempt) Load() usage.Load { return a.Workload.Sizes.Load(a.Brokers) }

// UsedDirs returns the number of log directories that share the replicas. Balancing leaves none on a broker that is down.
func (a *Attempt) UsedDirs() int {
	p := a.Placement
	dirs := len(p.Dirs)
	// Balancing only between the log directories of each broker (WithinBrokers) moves nothing off a broker that is down.
	skipsDown := p.Balanced && p.Today != nil && !p.Today.WithinBrokers
	for _, b := range p.Brokers {
		if skipsDown && slices.Contains(p.Today.Down, b.ID) {
			dirs -= len(b.Dirs)
		}
	}
	return max(dirs, 1) // callers divide by it
}

// DirsOf returns the number of log directories that a broker has at the start.
func (a *Attempt) DirsOf(broker int32) units.Bytes {
	for _, b := range a.Placement.Brokers {
		if b.ID == broker {
			return units.Bytes(len(b.Dirs))
		}
	}
	return 1 // a step adds the broker
}

// LargestOf returns the highest peak of a partition of some topics.
func (a *Attempt) LargestOf(topics []*cluster.Topic) (most units.Bytes) {
	names, w := map[string]bool{}, a.Workload
	for _, t := range topics {
		names[t.Name] = true
	}
	next := 0 // index in w.Topics, where a described topic with a Count has that many entries
	for _, t := range a.Topics.Topics {
		if names[t.Name] {
			hottest := slices.MaxFunc(w.Topics[next].Profiles, func(x, y int) int { return cmp.Compare(w.Profiles[x].Peak, w.Profiles[y].Peak) })
			most = max(most, w.Profiles[hottest].Peak)
		}
		next += max(t.Count, 1)
	}
	return most
}

// UnknownRates returns the topics of an attempt that lack a throughput. Those that are held have one.
func (a *Attempt) UnknownRates() cluster.UnknownRates {
	u := cluster.UnknownRatesOf(a.Topics)
	u.Open = slices.DeleteFunc(u.Open, func(t *cluster.Topic) bool { return slices.Contains(a.Problem.Adjustments().AtTodaysSize, t.Name) })
	if len(u.Open) == 0 {
		u.Open = nil
	}
	return u
}

// Cluster returns an attempt as a cluster description, with the seed and failure of its limiting case.
func (a *Attempt) Cluster() *cluster.Description {
	d := *a.Topics
	cluster.SetBrokers(&d, a.Placement.Cluster)
	d.Internal = a.Placement.Internal
	if a.Problem.DiskIsOpen() {
		d.Brokers = a.Placement.WithDisk(a.Disk).Brokers
	}
	cluster.Pin(&d, a.Limiting.Seed)
	cluster.Balance(&d, a.Placement.Balanced)
	if a.Limiting.Returned() { // a broker that returns with empty disks is described by a seed, and not by a step
		if !a.Placement.Balanced {
			cluster.Pin(&d, usage.ReturnedSeed(a.Limiting.Seed))
		}
		return &d
	}
	lost := d.Brokers[a.Limiting.Lost]
	switch a.Limiting.Failure {
	case usage.BrokerLost:
		d.Changes = append(slices.Clip(d.Changes), cluster.Change{At: FailureTime(a.Workload), Do: placement.LoseBroker{Broker: lost.ID, Move: true}})
	case usage.RackLost:
		d.Changes = append(slices.Clip(d.Changes), cluster.Change{At: FailureTime(a.Workload), Do: placement.LoseRack{Rack: lost.Rack, Move: true}})
	}
	return &d
}

// Worst returns the worst of the cases that the cluster must survive, for some sums of an attempt.
func (a *Attempt) Worst(e *usage.Evaluation) (usage.Case, error) {
	worst, err := e.Worst(usage.LogDir, a.Problem.Survive())
	return worst, unplaceable(err)
}
