package answer

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// askWithProjection asks a question about the time after its horizon too, and with the other readings of its input.
func (j *job) askWithProjection(q Question) (*job, *Answer, error) {
	extended, a, err := j.project(q)
	if err == nil {
		j.weighReadings(q, a)
	}
	return extended, a, err
}

// project keeps a verdict on the disks from being favourable only because the simulation has ended. A straight line
// overstates a log that is about to be cleaned, so a projected failure is simulated if the limits allow that.
func (j *job) project(q Question) (*job, *Answer, error) {
	a, err := j.askUnlessTopicsLack(q)
	service, _ := q.(Service)
	if err != nil || a.Status == Fails && service.ID != "all" || a.draft == nil {
		return j, a, err
	}
	disks := a.disks
	if disks == nil {
		disks = j.unfinishedCluster(q, a)
	}
	if disks == nil {
		return j, a, nil
	}
	fact, fails := disks.Projected()
	var needed calc.Millis
	if fails && cluster.ReachesHorizon(disks.Description()) {
		needed = cluster.PlannedTime
	} else if disks.Fails() && 0 < a.othersGrowUntil && a.othersGrowUntil < disks.Horizon() {
		needed = disks.Horizon() // only the placement shows when an unlimited topic fills its own disks
	}
	if needed > 0 && j.in.Rules().Like.Horizon == 0 {
		extend := func(r *cluster.Rules) { r.Like.Horizon = needed }
		if compare, ok := q.(Compare); ok {
			q = Compare{compare.With.withRules(extend)}
		}
		return (&job{j.ctx, j.withRules(extend)}).project(q)
	}
	if fails || j.observed(q) != nil {
		a.addProjection(q, fact, fails)
	}
	return j, a, nil
}

func (a *Answer) addProjection(q Question, fact brief.Part, fails bool) {
	entry := brief.Entry{Rank: brief.Risk, Says: fact}
	if service, _ := q.(Service); fails && service.ID == "all" { // each has its own disks
		entry.Rank = brief.Failure
		entry.Clause = brief.Words{}.Say("this check ends before the disks fill up")
	} else if fails {
		a.Status = Fails
		entry = brief.Entry{Rank: brief.Failure, Status: brief.Fails, Headline: brief.Finding{Fact: fact}}
	}
	draft := a.draft
	a.draft = func() brief.Draft {
		d := draft()
		d.Add(entry)
		return d
	}
}

// unfinishedCluster simulates the disks that a question has judged. It returns nil unless they can fill up after its horizon.
func (j *job) unfinishedCluster(q Question, a *Answer) *fit.Cluster {
	hasDisk := a.Fullest != nil && a.Fullest.Size > 0
	var s *Scenario
	switch q := q.(type) {
	case Partition:
		s = j.withAllTopics()
	case Compare:
		s = q.With.withAllTopics()
	case Service:
		if r := &a.Instance.Request; r.Service == nil {
			s, hasDisk = j.Scenario, true
		} else if r.Limits().Scope == provider.BrokerStorage && !r.Service.AlwaysTiered {
			s = j.edited(func(in *scenario.Input) { in.ServiceID = r.Service.ID })
		}
	}
	if s == nil || !hasDisk {
		return nil
	}
	c, err := s.in.Cluster()
	if err != nil {
		return nil
	}
	c.Autoscale(false)
	if _, early := cluster.EndsEarly(c.Description); !early && (c.Horizon > 0 || a.othersGrowUntil == 0) {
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

// withAllTopics returns the scenario of a question about one topic, for a question about all.
func (s *Scenario) withAllTopics() *Scenario {
	if s.in.Selected == "" {
		return s
	}
	return s.forTopic(s.in.Selected).edited(func(in *scenario.Input) { in.Selected = "" })
}
