package search

import (
	"maps"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/progress"
	"github.com/partsize/partsize/calc/units"
)

// Limits end a search early. The zero value is for the user's own question.
type Limits struct {
	OfFix       bool // a cluster that is too large to be offered as a fix is not tried
	MostBrokers int  // limits the brokers of such a fix further, unless it is 0
	AnyBrokers  bool // see [usage.BrokerSearch.Any]
	OnlySettled bool // the time until today's records have left the disks does not count
}

// unknown is the value that a problem leaves open.
type unknown interface {
	// find returns the best attempt that fits, or else the closest.
	find() (*Attempt, error)
	// value is [Attempt.Value].
	value(*Attempt) int64
}

// unknownOf returns the unknown of a prober's problem.
func unknownOf(pr *prober) unknown {
	switch p := pr.problem; {
	case p.DiskIsOpen():
		return disk{p, pr}
	case p.BrokersAreOpen():
		return brokers{p, pr}
	case p.LimitsByTime():
		return sizeLimitForTime{p, pr}
	case p.Target() == problem.SizeLimit:
		return sizeLimit{p, pr}
	case p.SolvesThroughLimits():
		return reserved{p, pr, scaleOf(pr)}
	}
	return scaleOf(pr)
}

// Solve returns the best attempt that fits, or else the closest. An error is [cluster.ErrStopped], one of errors.go, or a mistake in the
// settings of a topic.
//
// The attempt may be for a variant of p, and has that as its Problem. For example, an assumed partition count depends on the solved load,
// so a second search may be needed to find the value that fits once it is entered.
func Solve(p *problem.Problem, meter *progress.Meter, limits Limits) (*Attempt, error) {
	if p.LimitsBySpace() && p.Template().Used != nil {
		return lowerLimitOfBoth(p, meter, limits)
	}
	return solveWithCounts(p, meter, limits)
}

// solveWithCounts searches again if the solved value changes an assumed partition count.
func solveWithCounts(p *problem.Problem, meter *progress.Meter, limits Limits) (*Attempt, error) {
	a, err := solveOnce(p, meter, limits)
	// If the disk or the brokers are solved for, the load is given, so the assumed counts are final.
	if err != nil || !a.Fits || p.Target().IsHardware() {
		return a, err
	}
	counts := cluster.ChoicesOf(cluster.OnBrokers(a.Topics, a.Placement.Cluster)).Partitions
	if maps.Equal(counts, cluster.ChoicesOf(p.Topics()).Partitions) {
		return a, nil
	}
	again, err := solveOnce(a.Problem.WithTopics(cluster.WithCounts(p.Topics(), a.Placement.Cluster, counts)), meter, limits)
	if err != nil {
		return nil, err
	}
	again.Lagged = again.Lagged || a.Lagged
	return again, nil
}

func solveOnce(p *problem.Problem, meter *progress.Meter, limits Limits) (*Attempt, error) {
	pr := newProber(p, meter, limits)
	a, err := pr.unknown.find()
	if err != nil {
		return nil, err
	}
	a.Lagged = a.Lagged || pr.lagged
	return a, nil
}

// SolveFix solves the problem that a fix leads to. ok is false unless the answer is useful: it fits, the service accepts it, and a
// retention time is at least an hour.
func SolveFix(p *problem.Problem, meter *progress.Meter) (a *Attempt, ok bool) {
	limits := Limits{OfFix: true}
	if p.Target() == problem.Retention && !(retention{p, newProber(p, meter, limits)}).fits(units.Hour) { // one simulation saves the search
		return nil, false
	}
	a, err := Solve(p, meter, limits)
	return a, err == nil && a.Fits && a.IsAccepted()
}
