package answer

import (
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file keeps the end of the simulated time from deciding a verdict.

// project keeps a verdict on the disks from being favourable only because the simulation has ended. A straight line
// overstates a log that is about to be cleaned, so a projected failure is simulated if the limits allow that.
// disks are those that the answer has judged, or nil. longer is nil unless the question must be forecast anew, for a longer time.
func (j *job) project(a *Answer, disks *fit.Cluster) (longer variation) {
	if disks == nil {
		return nil
	}
	fact, fails := disks.Projected()
	var needed units.Millis
	if fails && cluster.ReachesHorizon(disks.Description()) {
		needed = cluster.PlannedTime
	} else if until := a.othersGrowUntil(); disks.Fails() && 0 < until && until < disks.Horizon() {
		needed = disks.Horizon() // only the placement shows when an unlimited topic fills its own disks
	}
	if needed > 0 && j.scenario.in.Input.Rules().Like.Horizon == 0 {
		return func(s *Scenario) *Scenario { return s.withRules(func(r *cluster.Rules) { r.Like.Horizon = needed }) }
	}
	if fails || j.observed() != nil {
		a.addProjection(fact, fails)
	}
	return nil
}

// othersGrowUntil is that of [scenario.Topic] for an answer about one topic, and otherwise 0.
func (a *Answer) othersGrowUntil() units.Millis {
	if topic, isTopic := a.topic(); isTopic {
		return topic.othersGrowUntil
	}
	return 0
}

// forecasted is the [pass] that ends with the verdict.
func forecasted(j *job, q Question) (*Answer, error) {
	_, a, err := q.forecast(j)
	return a, err
}

func (a *Answer) addProjection(fact brief.Part, fails bool) {
	entry := brief.Entry{Rank: brief.Risk, Says: fact}
	if fails && a.isOfAllServices() { // each has its own disks
		entry.Rank = brief.Failure
		entry.Clause = brief.Words{}.Say("this check ends before the disks fill up")
	} else if fails {
		a.Status = Fails
		entry = brief.Entry{Rank: brief.Failure, Status: brief.Fails, Headline: brief.Finding{Fact: fact}}
	}
	a.amend(func(d *brief.Draft) { d.Add(entry) })
}

// unfinishedCluster simulates the disks of a scenario that an answer has judged. It returns nil unless they can fill up after its horizon.
func (j *job) unfinishedCluster(s *Scenario, a *Answer) *fit.Cluster {
	hasDisk := a.Fullest != nil && a.Fullest.Size > 0
	if !hasDisk && !a.isOfAllServices() {
		return nil
	}
	c, err := s.in.Cluster()
	if err != nil {
		return nil
	}
	c.Autoscale(false)
	if _, early := cluster.EndsEarly(c.Description); !early && (c.Description.Horizon > 0 || a.othersGrowUntil() == 0) {
		return nil
	}
	return j.simulateDisks(s.in, c)
}

func (j *job) simulateDisks(s *scenario.Scenario, c *scenario.Cluster) *fit.Cluster {
	r, err := cluster.RunWorst(c.Description, 0, j.step)
	if err != nil {
		return nil
	}
	return fit.OfCluster(s, c, r)
}
