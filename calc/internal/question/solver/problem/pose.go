package problem

import (
	"errors"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/solver/progress"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// maxBrokers is the largest cluster that is tried.
const maxBrokers = cluster.MaxDirs

// Pose validates a question, chooses what to solve for, and fills in the defaults. An error joins one [*cluster.Problem] per mistake. The
// problem is never nil, so that its warnings can be shown.
func Pose(in *scenario.Scenario, q Question, meter *progress.Meter) (*Problem, error) {
	in = in.Solving()
	read, c, err := readCluster(in, q.For)
	p := &Problem{
		Scenario: read, Question: q, Target: q.For, Topics: c.Description, BilledBy: c.Service.Offer, Prices: c.Prices,
		Usage: c.Usage, Survive: c.OfDisks().Survive, Typed: c.Typed, TotalStorage: in.StorageText(), Unused: c.Unused, Warnings: c.Warnings,
	}
	if err := errors.Join(err, q.check()); err != nil {
		return p, err
	}
	p.Input = inputOf(read)
	// If the user has chosen no service and the files name a managed one, the question is asked again for that service. A plan has its own
	// setting for the service, which its files must not override.
	if p.Input.ServiceID == "" && !p.Input.NamesService && suitsServiceOfFiles(c, q) {
		return Pose(onService(in, c.Service.Offer.ID), q, meter)
	}
	p.takeService(c)
	p.takeBrokers()
	p.takeTopics(in)
	if p.OrdersReservation() && len(p.Topics.Topics) == 0 {
		return p, scenario.InputError("partitions", "no topic is specified; set partitions and retention.bytes, or pass a file with topics")
	}
	targetErr := p.chooseTarget()
	p.countVariedApart()
	switch {
	case targetErr == nil && p.OrdersReservation():
		p.omitUnreserved() // a reservation needs no throughput
	case targetErr == nil && p.checkThroughput() == nil:
	case p.Target == Brokers && p.checkService() != nil:
		// If the service sells no disks per broker, no further input makes the brokers solvable, so none is asked for. For the other
		// targets, the service is checked at the end, once the input is complete.
		return p, p.checkService()
	case p.checkThroughput() != nil && p.mayAssumeWrites():
		q.assumesWrites = true
		return Pose(in, q, meter)
	default: // both are reported together, so that the user can fix them at once
		return p, errors.Join(p.checkThroughput(), targetErr)
	}
	p.autoscale(c)
	p.applyDefaults(c.Survive != "")
	p.simplifyTopics()
	p.weighKeys(meter)
	return p, errors.Join(p.checkCluster(), p.checkService())
}

// check returns the mistakes of a question that do not depend on its input.
func (q Question) check() error {
	var errs []error
	if q.For == "partitions" {
		errs = append(errs, scenario.InputError("for", `cannot solve for partitions; "partsize check --details" shows how many a service allows`))
	} else if !slices.Contains([]Target{"", Disk, Brokers, Retention, SizeLimit, Throughput}, q.For) {
		errs = append(errs, scenario.InputError("for", "cannot solve for %q; use disk, brokers, retention, retention.bytes or throughput", q.For))
	}
	if q.Seeds < 0 || q.Seeds > cluster.MaxDraws {
		errs = append(errs, scenario.InputError("seeds", "the number of seeds must be from 1 to %d", cluster.MaxDraws))
	}
	return errors.Join(errs...)
}

func (p *Problem) assume(key, value, why string) {
	p.Assumed = append(p.Assumed, core.Assumption{Key: key, Value: value, Why: why})
}

func (p *Problem) warn(format string, args ...any) {
	p.Warnings = append(p.Warnings, fmt.Sprintf(format, args...))
}

// takeBrokers takes the brokers, their racks and their disks from the input.
func (p *Problem) takeBrokers() {
	d := p.Topics
	p.Template = cluster.BrokersOf(d)
	if p.Target == SizeLimit { // every replica can reach it, whatever it holds today
		p.Template.Used = nil
	}
	p.Template.Seeds = p.Question.Seeds
	p.ChoosesPlacement = cluster.ChoosesPlacement(d)
	if len(d.Brokers) == 0 { // the template needs at least one broker to copy
		p.Template.Brokers = usage.DefaultSite().Brokers
	} else if !d.BrokersAssumed() { // an assumed count is left open
		p.Brokers = len(d.Brokers)
	}
	if cluster.HasRacks(d) {
		p.Racks = d.Racks()
	}
	p.Disk = p.Template.Disk()
	p.Units = cluster.UnitChoice(d).For(p.Disk, format.Decimal)
	if p.Typed.Has("disk") && !cluster.HasTypedSizes(d) { // sizes in log.dirs win over disk
		// The typed size was divided among the log directories, which drops a remainder, so it is restored.
		// p.Disk is 0 if the disk is solved for, and the typed size must then not come back.
		if size, ok := core.ParseAmount(conf.Disk, p.Typed.Get("disk")); ok && 0 < p.Disk && p.Disk < size {
			p.Disk = size
		}
	} else if p.Disk == 0 && p.Service.Limits.DiskStep > 0 {
		p.Units = format.UnitsOf(p.Service.Limits.DiskStep, format.Decimal) // as the service sells it
	}
	if p.Disk == 0 && p.Service.Limits.DiskStep%units.GiB != 0 { // no size in GiB is on sale, whatever was typed
		p.Units = format.Decimal
	}
	// The solver chooses the broker count, the partition counts and any missing racks itself, and lists its own assumptions. Those of the
	// input would repeat or contradict them.
	for _, a := range cluster.Assumed(d) {
		choosesItself := a.Key == "brokers" || cluster.IsCountAssumption(a)
		if !choosesItself && (a.Key != "racks" || p.Racks > 0) {
			p.Assumed = append(p.Assumed, a)
		}
	}
}

// takeTopics finds the topics that may exist, and those without a throughput.
func (p *Problem) takeTopics(in *scenario.Scenario) {
	for i := range p.Topics.Topics {
		t := &p.Topics.Topics[i]
		// A topic may exist if the input shows its replicas or records, or the config overrides that it has today.
		p.Running = append(p.Running, cluster.IsRunning(t) || len(in.Today(t.Name).Overrides) > 0)
	}
	p.UnknownRates = cluster.UnknownRatesOf(p.Topics)
	if p.Question.assumesWrites {
		p.assumeWrites()
	}
	if p.Target == "" && p.Disk == 0 && p.Service.Limits.Scope == provider.ReservedStorage {
		p.Target = Disk // such a service sells only storage, so that is the open value unless the input has a disk
	}
}

// autoscale gives the disks the maximum size of autoscaling, unless their size is the question.
func (p *Problem) autoscale(c *scenario.Cluster) {
	if p.Target == Disk {
		return
	}
	c.Autoscale(false)
	if a := cluster.AutoscalingOf(c.Description); a != nil {
		p.Template, p.Disk = p.Template.WithAutoscaling(*a), a.Most
	}
}

// applyDefaults fills in and lists the constraints that were not specified.
func (p *Problem) applyDefaults(hasSurvive bool) {
	if p.Usage.Share == 0 {
		p.Usage.Share, p.ReservesInternal = usage.DefaultMaxUsage, true
		p.assume("max.disk.usage", fmt.Sprintf("%d%%", p.MaxUsage().Share/100), "The rest of the disk is headroom, and holds the internal topics.")
	}
	if !hasSurvive {
		p.assume("survive", "none", "The answer has no room for the replicas of a lost broker. Set survive=broker or survive=rack to include it.")
	}
	if p.Racks == 0 && p.Service.Limits.Zones > 0 { // the service spreads its brokers over availability zones
		brokers := p.Brokers
		if p.Target == Brokers {
			brokers = 0 // the count is not known yet
		}
		var assumed core.Assumption
		p.Racks, assumed = p.Service.Zones(brokers)
		p.Assumed = append(p.Assumed, assumed)
	}
	if p.Racks == 0 {
		p.Racks, p.RacksAssumed = 1, true
		p.assume("racks", "1", "No rack count was specified. With racks, fewer brokers share the replicas of a lost one.")
	}
}

// simplifyTopics removes the steps that sizing cannot follow, and the replica assignment unless the question is about the
// brokers that have it.
func (p *Problem) simplifyTopics() {
	d := p.Topics
	p.SkipsSteps = cluster.MovesReplicas(d)
	for _, warning := range cluster.OnlyForCluster(d) {
		p.warn("%s", warning)
	}
	steps, skipsChanges := p.changesBesideSolved(cluster.TopicSteps(d))
	if p.dropSolvedSteps() || skipsChanges {
		p.warn("steps that change the retention are not used, because it is solved for")
	}

	// Today's assignment stays only if the question is about today's brokers. If the user types brokers=6 and only 3 of them have
	// replicas, the user wants the replicas spread over all 6. There are two exceptions: a change keeps its placed replicas when brokers
	// are added, and balancing starts from today's assignment.
	existing := cluster.Existing(d)
	if p.Input.IsChange {
		p.Existing = existing
	}
	used := map[int32]bool{} // the brokers that have replicas today
	for _, t := range existing {
		for _, id := range slices.Concat(t.Assignment...) {
			used[id] = true
		}
	}
	startsFromToday := p.Scenario.KeepsReplicas() || p.Input.IsChange || p.Template.Balanced
	asksToSpread := p.Typed.Has("brokers") && len(used) != p.Brokers && !startsFromToday
	sameBrokers := p.Target != Brokers && len(d.Brokers) == p.Brokers
	keep := sameBrokers && !asksToSpread
	dropped := false
	for i := range d.Topics {
		// existing lacks a topic whose assignment names brokers that the input does not have.
		if t := &d.Topics[i]; !keep || existing[t.Name].Assignment == nil {
			dropped = cluster.Unassign(t) || dropped
		}
	}
	if dropped && !(p.Input.IsChange && p.Template.Balanced) { // the headline of a change names the reassignment
		p.warn("the current replica assignment is not used; the replicas are placed as for new topics")
	}

	d.Brokers = nil
	d.Changes = steps
	// Topics with a measured size exist already, and Kafka does not move their replicas to a solved number of brokers by itself.
	p.Reassigns = dropped || (p.Target == Brokers && cluster.Sizes(d) != nil)
	if p.Target == SizeLimit || (p.Target == Throughput && !p.UnknownRates.Others) {
		// An assumed partition count spreads a topic over all disks only if the topic has a load. Here the load is the answer (no topic
		// has a throughput unless Others is set), so the topics are spread without one.
		cluster.AwaitLoad(d)
	}
	brokers := p.Brokers
	if p.Target == Brokers {
		brokers = p.FewestBrokers() // the search starts there
	}
	p.Topics = cluster.OnBrokers(d, p.Template.Resized(min(brokers, maxBrokers)))
}

// checkCluster checks that there are enough brokers and racks.
func (p *Problem) checkCluster() error {
	var errs []error
	brokers := conf.Brokers.To(int64(p.Brokers))
	switch rf := p.Replication(); {
	case rf > maxBrokers:
		errs = append(errs, scenario.InputError("replication.factor", "replication.factor=%d exceeds the limit of %d brokers", rf, maxBrokers))
	case p.Target == Brokers: // the search starts with enough brokers
	case p.Brokers < rf:
		errs = append(errs, scenario.Invalid(brokers, fmt.Sprintf("is less than replication.factor=%d", rf), fmt.Sprintf("use at least %d brokers, or lower the replication factor", rf)))
	case p.Brokers < p.Racks:
		errs = append(errs, scenario.Invalid(brokers, fmt.Sprintf("is less than racks=%d", p.Racks), "use more brokers or fewer racks"))
	case p.Brokers < p.FewestBrokers():
		errs = append(errs, scenario.Invalid(brokers, "leaves no broker after a failure", "use at least 2 brokers, or survive=none"))
	}
	if p.Survive == usage.RackLost && p.Racks < 2 {
		errs = append(errs, scenario.InputError("racks", "survive=rack needs at least 2 racks; set racks, such as racks=3"))
	}
	return errors.Join(errs...)
}
