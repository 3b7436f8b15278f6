package answer

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/solver"
	"github.com/partsize/partsize/calc/internal/wording/brief"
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
	needs          scenario.Reassignment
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
		r.source = &Scenario{in: r.source.in.OnCluster(filesOf(scan)), progress: s.progress}
		r.today, a = nil, nil
	}
	if r.needs.Planned && r.needs.Needed || s.isBalanced() && s.in.Offer().HasBrokerDisks() {
		return r, r.place(ctx, a)
	}
	return r, nil
}

// resolve adds the answer of the scenario's own question, if it has one.
func (r *resolvedPlan) resolve(ctx context.Context, s *Scenario, a *Answer) (err error) {
	s = &Scenario{s.in.WithoutInferredTopic(), s.link, s.progress}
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
	r.needs = r.source.forSelected().in.ReassignmentFrom(today)
	if today != nil && r.solution() != nil {
		solved := r.solved().in.ReassignmentFrom(today)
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
	if err != nil || s.link != nil || !c.Description.BrokersAssumed() || len(s.in.Input.Inventory.Sizes) > 0 || cluster.BrokersOf(c.Description).Disk() == 0 {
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
			if !s.in.Input.KeepsReplicas() || s.with(disks...).in.ReassignmentFrom(r.baseline()).GrowsDisks { // real disks that are large enough stay
				settings = append(settings, disks...)
			}
		}
	}
	if d := s.in.Input.Document; d != nil { // an omitted count would otherwise follow the real brokers
		for _, row := range d.Topics {
			if count := r.answered[row.Label()].Get("partitions"); count != "" && len(row.Today) == 0 {
				settings = append(settings, conf.Partitions.ToText(count).For(row.Label()))
			}
		}
	}
	return s.with(settings...)
}

// forSelected returns the scenario in which topic settings without a name apply only to the selected topic, in any question.
func (s *Scenario) forSelected() *Scenario {
	if s.in.Input.Selected == "" || s.link != nil || len(s.in.Input.Inventory.Topics) == 1 {
		return s
	}
	return s.forTopic(s.in.Input.Selected)
}

// fullDisk returns a warning if a disk of the scenario fills up. today is the cluster that it changes, or nil. fills is as in
// [Answer.changeFillsDisk].
func (s *Scenario) fullDisk(ctx context.Context, today *scenario.Scenario) (warnings []string, fills bool) {
	if c, err := s.in.Cluster(); err != nil || cluster.BrokersOf(c.Description).Disk() == 0 {
		return nil, false
	}
	a, err := s.disksAfter(ctx, today, 0)
	if err != nil {
		return nil, false // a change of one topic does not need a valid cluster
	}
	return withDeadline(a.deadline(), a.fullDisk()), a.changeFillsDisk()
}

// changeFillsDisk reports whether a disk of a [Cluster] answer fills up that otherwise would not, or would do so later.
func (a *Answer) changeFillsDisk() bool {
	return a.Status == Fails && (a.overQuota || !a.ofCluster().disks.FillsAnyway())
}

// fullDisk returns a warning if a disk of a [Cluster] answer fills up, or if a change takes it above the limit.
func (a *Answer) fullDisk() []string {
	if a.failsAtUpperEnd {
		return []string{"After this change, a disk may fill up: it does at the upper end of the measured throughput."}
	}
	r := a.ofCluster()
	first := r.disks.FullAt()
	if first == units.Never || r.disks.FillsAsObserved() {
		if warnings := a.fullBeyondSimulation(); warnings != nil || !r.disks.RisesAboveLimit() {
			return warnings
		}
		return []string{fmt.Sprintf("After this change, the fullest disk reaches %s, which is above the limit.", Percent(r.disks.Worst.Peak, r.disks.Worst.Size))}
	}
	sentence := "After this change, a disk is full %s."
	if r.hasAssumedPace() {
		return nonEmpty("After this change, a disk fills up.", a.uploadFirst(), a.sharedVolume)
	}
	if r.startsEmpty() {
		sentence = "After this change, a disk is full %s, or sooner if it has data already."
	}
	return nonEmpty(fmt.Sprintf(sentence, rollout.When(first)), a.uploadFirst(), a.sharedVolume)
}

// uploadFirst returns the order in which a change fits that turns on tiered storage and takes away room, or "".
func (a *Answer) uploadFirst() string {
	if !a.ofCluster().disks.NeedsUploadsFirst() {
		return ""
	}
	return rollout.UploadFirst
}

// hasAssumedPace reports whether the time of a full disk rests on an assumed age of today's records.
func (r *clusterResult) hasAssumedPace() bool {
	delta := cluster.DeltaOf(r.disks.Description())
	return delta != nil && slices.ContainsFunc(delta.Topics(), cluster.TopicChange.HasAssumedPace)
}

// startsEmpty reports whether that time counts from empty logs.
func (r *clusterResult) startsEmpty() bool {
	delta := cluster.DeltaOf(r.disks.Description())
	return cluster.Sizes(r.disks.Description()) == nil && (delta == nil || delta.Unknown != nil)
}

// disksAfter simulates the disks, from the data of today if that is a valid cluster. A plan with both sides does so by itself.
func (s *Scenario) disksAfter(ctx context.Context, today *scenario.Scenario, seeds int) (*Answer, error) {
	if today != nil && !s.in.Input.StatesToday && s.link == nil {
		before := &Scenario{in: today, progress: s.progress}
		c := change{ctx: ctx, before: before.forSelected().asToday(), after: s.asToday()}
		if a, err := c.verdict(seeds); err == nil {
			return a, nil
		}
	}
	return Ask(ctx, s, Cluster{Seeds: seeds, AnswerOnly: true})
}

// fullBeyondSimulation returns a warning if a disk of a [Cluster] answer fills up for a reason that the simulation of normal operation
// does not show: the upload quota, disk.growth, or a failure that it must survive.
func (a *Answer) fullBeyondSimulation() []string {
	if a.overQuota {
		return []string{"After this change, a broker leads more throughput than its upload quota allows, so the disks fill up."}
	}
	disks := a.ofCluster().disks
	if alarm := disks.GrowthAlarm(); alarm != nil {
		if disks.ShrinksUsedSpace() {
			return []string{textfmt.Sentences(inWords(brief.Finding{Fact: alarm, Premise: brief.IfAllFollows{}}), "A command changes only one topic.")}
		}
		return []string{inWords(alarm)}
	}
	worst := disks.Worst
	if worst.Failure == usage.NoFailure || worst.Size == 0 || worst.Peak < worst.Size {
		return nil
	}
	sentence := "After this change, the data does not fit if a broker is lost: the fullest disk would peak at %s."
	if worst.Failure == usage.RackLost {
		sentence = "After this change, the data does not fit if a rack is lost: the fullest disk would peak at %s."
	}
	return []string{fmt.Sprintf(sentence, Percent(worst.Peak, worst.Size))}
}
