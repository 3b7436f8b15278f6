package answer

import (
	"context"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/existing"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/solver"
	"github.com/partsize/partsize/calc/internal/wording/rollout"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

// resolvedPlan is a valid scenario with everything that its answer has decided. Every export of several topics starts from it.
type resolvedPlan struct {
	source   *Scenario
	answer   *Answer               // nil if the scenario asks nothing
	answered map[string]conf.Edits // the counts and the solved retention of each topic

	today          *scenario.Scenario // the cluster that the scenario changes, or nil
	needs          existing.Reassignment
	change         *Change // nil unless a comparison is exported
	describesToday bool    // the settings of today are no part of that change

	// [resolvedPlan.writeTopics] sets these.
	newTopics []string
	extends   bool // a command adds partitions
	cutsFirst bool // a cut comes before the added disk space, and its restore after that
	order     exportOrder
	read      map[string]*inventory.Topic

	partial []*partialChange // see [resolvedPlan.partialChangeOf]

	// These are set if the simulation places replicas.
	simulated *Answer
	guide     *rollout.Guide
	shortfall string // says that the real cluster is smaller than planned, or ""
}

// resolvePlan resolves a scenario with its answer, which may be nil, and with further files of the real cluster.
func resolvePlan(ctx context.Context, s *Scenario, a *Answer, scan []inventory.Source) (*resolvedPlan, error) {
	r := &resolvedPlan{today: s.in.BeforeChange()}
	if err := r.resolve(ctx, s, a); err != nil {
		return nil, err
	}
	a = r.answer
	if a == nil {
		if err := r.addCounts(ctx, r.source.forSelected()); err != nil {
			return nil, err
		}
	}
	if len(scan) > 0 {
		r.source = s.derived(r.source.in.OnCluster(filesOf(scan)))
		r.today, a = nil, nil
	}
	if r.needs.Planned && r.needs.Needed || s.isBalanced() && s.in.Offer().HasBrokerDisks() {
		return r, r.place(ctx, a)
	}
	return r, nil
}

// resolve adds the answer of the scenario's own question, if it has one.
func (r *resolvedPlan) resolve(ctx context.Context, s *Scenario, a *Answer) (err error) {
	s = s.derived(s.in.WithoutInferredTopic())
	if r.today != nil {
		s.in = s.in.SparingTopics(r.today)
	}
	if s.in.Today().DiskUsed() != "" && s.in.BeforeChange() != nil {
		s = s.asToday()
	}
	if q := s.Question(); a == nil && q != nil {
		if a, err = Ask(ctx, s, q); err != nil {
			return err
		}
	}
	if a == nil && !r.describesToday {
		a = s.forSelected().solveBrokers(ctx)
	}
	r.source = s
	r.answer = a
	r.answered = answeredSettings(a)
	r.findNeeds()
	return nil
}

// findNeeds notes what the scenario does to the replicas that exist.
func (r *resolvedPlan) findNeeds() {
	today := r.baseline()
	r.needs = existing.ReassignmentOf(r.source.forSelected().in, today)
	if today != nil && r.solution() != nil {
		solved := existing.ReassignmentOf(r.solved().in, today)
		r.needs.AddsBrokers, r.needs.GrowsDisks = solved.AddsBrokers, solved.GrowsDisks
	}
}

// baseline returns today's cluster as [Scenario.forSelected] does, or nil.
func (r *resolvedPlan) baseline() *scenario.Scenario {
	if r.today == nil {
		return nil
	}
	return (&Scenario{in: r.today}).forSelected().in
}

// solveBrokers returns the answer of [Size] for a scenario with a disk size and no broker count, or nil if it has none.
func (s *Scenario) solveBrokers(ctx context.Context) *Answer {
	c, err := s.in.Cluster()
	if err != nil || !c.Description.BrokersAssumed() || len(s.in.Input.Inventory.Sizes) > 0 || cluster.BrokersOf(c.Description).Disk() == 0 {
		return nil
	}
	a, err := Ask(ctx, s, Size{For: sizing.Brokers, AnswerOnly: true})
	if err != nil || a.Status != OK {
		return nil // the assumed brokers apply
	}
	return a
}

// addCounts validates the scenario as every question does, and notes the counts of its topics.
func (r *resolvedPlan) addCounts(ctx context.Context, s *Scenario) error {
	c, err := s.in.Cluster()
	var counts map[string]cluster.Counts
	if err == nil {
		counts, err = cluster.ValidCounts(c.Description)
	}
	if err != nil {
		return r.source.invalid(ctx, err, c.Warnings)
	}
	for name, count := range counts {
		r.answered[name] = countSettings(strconv.Itoa(count.Partitions), strconv.Itoa(count.Replication))
		if count.Replication == 0 {
			r.answered[name] = r.answered[name].Only("partitions")
		}
	}
	return nil
}

func (s *Scenario) invalid(ctx context.Context, err error, warnings []string) error {
	return (&job{ctx, s}).invalidCluster(err, warnings, func() ([]byte, error) { return cluster.ProblemsJSON(err, warnings) })
}

// solution returns that of the plan's answer, or nil unless the plan asks a [Size].
func (r *resolvedPlan) solution() *solver.Solution {
	if r.answer == nil || !r.answer.isSize() {
		return nil
	}
	return r.answer.ofSize().solution
}

// solved returns the scenario with the values that its answer has chosen.
func (r *resolvedPlan) solved() *Scenario {
	s := r.source.forSelected()
	if r.answer == nil {
		return s
	}
	settings := solvedConfigs(r.answer)
	if solution := r.solution(); solution != nil && solution.Fits {
		if solution.SolvedFor == sizing.Brokers && solution.Brokers != nil {
			settings = append(settings, conf.Brokers.To(int64(*solution.Brokers)))
		} else if solution.SolvedFor == sizing.Disk && solution.DiskBytes != nil {
			disks := s.in.Offer().DiskSettings(*solution.DiskBytes, units.Bytes.ShortText)
			if !s.in.Input.KeepsReplicas() || existing.ReassignmentOf(s.with(disks...).in, r.baseline()).GrowsDisks { // real disks that are large enough stay
				settings = append(settings, disks...)
			}
		}
	}
	for _, name := range s.in.Input.Planned().NewRows { // an omitted count would otherwise follow the real brokers
		if count := r.answered[name].Get("partitions"); count != "" {
			settings = append(settings, conf.Partitions.ToText(count).For(name))
		}
	}
	return s.with(settings...)
}
