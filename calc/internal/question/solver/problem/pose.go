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
	"github.com/partsize/partsize/calc/units"
)

// maxBrokers is the largest cluster that is tried.
const maxBrokers = cluster.MaxDirs

// Pose validates a question, chooses what to solve for, and fills in the defaults. An error joins one [*cluster.Problem] per mistake. The
// problem is never nil, so that its warnings can be shown.
func Pose(in *scenario.Scenario, q Question, meter *progress.Meter) (*Problem, error) {
	po, err := read(in.Solving(), q)
	if err == nil && po.suitsServiceOfFiles() { // the question is asked as if the user had chosen that service
		po, err = read(onService(po.given, po.cluster.Service.Offer.ID), q)
	}
	if err == nil {
		err = po.pose(meter)
	}
	if errors.Is(err, errOnlyKeysKnown) { // the first try has changed the topics, so they are read again
		q.assumesWrites = true
		if po, err = read(po.given, q); err == nil {
			err = po.pose(meter)
		}
	}
	return po.problem, err
}

// poser completes a problem. It lives only within [Pose].
type poser struct {
	problem *Problem
	given   *scenario.Scenario // without the topic that [readCluster] may add
	cluster *scenario.Cluster
}

// read returns the poser of a problem that has only what the input says.
func read(in *scenario.Scenario, q Question) (poser, error) {
	s, c, err := readCluster(in, q.For)
	p := &Problem{
		scenario: s, question: q, topics: c.Description, usage: c.Usage, survive: c.OfDisks().Survive, adjustments: Adjustments{Warnings: c.Warnings},
	}
	if err = errors.Join(err, q.check()); err == nil {
		p.input = inputOf(s, c)
	}
	return poser{p, in, c}, err
}

// pose completes the problem. What comes after the choice of the target may depend on it, and nothing changes it again.
func (po poser) pose(meter *progress.Meter) error {
	p := po.problem
	po.takeService()
	po.takeBrokers()
	po.takeTopics()
	po.assumeServiceBrokers()

	topics := p.topicStates(!p.hasWrites())
	var targetErr error
	if p.target, targetErr = po.chooseTarget(topics); p.OrdersReservation() && len(p.topics.Topics) == 0 {
		return cluster.InputError("partitions", "no topic is specified; set partitions and retention.bytes, or pass a file with topics")
	}
	if p.target != "" {
		targetErr = po.applyTarget(topics)
	}
	switch lacksLoad := p.checkThroughput(); {
	case targetErr == nil && p.OrdersReservation():
		po.omitUnreserved() // a reservation needs no throughput
	case targetErr == nil && lacksLoad == nil:
	case p.BrokersAreOpen() && p.checkService() != nil:
		// If the service sells no disks per broker, no further input makes the brokers solvable, so none is asked for. For the other
		// targets, the service is checked at the end, once the input is complete.
		return p.checkService()
	case lacksLoad != nil && p.mayAssumeWrites():
		return errOnlyKeysKnown
	default: // both are reported together, so that the user can fix them at once
		return errors.Join(lacksLoad, targetErr)
	}

	po.autoscale()
	po.applyDefaults()
	po.simplifyTopics()
	po.weighKeys(meter)
	if err := errors.Join(p.checkCluster(), p.checkService()); err != nil {
		return err
	}
	po.divideInstanceDisk()
	return nil
}

// check returns the mistakes of a question that do not depend on its input.
func (q Question) check() error {
	var errs []error
	if q.For == "partitions" {
		errs = append(errs, cluster.InputError("for", `cannot solve for partitions; "partsize check --details" shows how many a service allows`))
	} else if !slices.Contains([]Target{"", Disk, Brokers, Retention, SizeLimit, Throughput}, q.For) {
		errs = append(errs, cluster.InputError("for", "cannot solve for %q; use disk, brokers, retention, retention.bytes or throughput", q.For))
	}
	if q.Seeds < 0 || q.Seeds > cluster.MaxDraws {
		errs = append(errs, cluster.InputError("seeds", "the number of seeds must be from 1 to %d", cluster.MaxDraws))
	}
	return errors.Join(errs...)
}

func (po poser) assume(key, value, why string) {
	p := po.problem
	p.adjustments.Assumed = append(p.adjustments.Assumed, core.Assumption{Key: key, Value: value, Why: why})
}

func (po poser) warn(format string, args ...any) {
	p := po.problem
	p.adjustments.Warnings = append(p.adjustments.Warnings, fmt.Sprintf(format, args...))
}

// takeBrokers takes the brokers, their racks and their disks from the input.
func (po poser) takeBrokers() {
	p := po.problem
	d := p.topics
	p.template = cluster.BrokersOf(d)
	p.template.Seeds = p.question.Seeds
	if len(d.Brokers) == 0 { // the template needs at least one broker to copy
		p.template.Brokers = usage.DefaultSite().Brokers
	} else if !d.BrokersAssumed() { // an assumed count is left open
		p.brokers = len(d.Brokers)
	}
	if cluster.HasRacks(d) {
		p.racks = d.Racks()
	}
	p.disk = p.template.Disk()
	p.units = cluster.UnitChoice(d).For(p.disk, format.Decimal)
	if p.input.Typed.Has("disk") && !cluster.HasTypedSizes(d) { // sizes in log.dirs win over disk
		// The typed size was divided among the log directories, which drops a remainder, so it is restored.
		// p.Disk is 0 if the disk is solved for, and the typed size must then not come back.
		if size, ok := core.ParseAmount(conf.Disk, p.input.Typed.Get("disk")); ok && 0 < p.disk && p.disk < size {
			p.disk = size
		}
	} else if p.disk == 0 && p.service.Limits.DiskStep > 0 {
		p.units = format.UnitsOf(p.service.Limits.DiskStep, format.Decimal) // as the service sells it
	}
	if p.disk == 0 && p.service.Limits.DiskStep%units.GiB != 0 { // no size in GiB is on sale, whatever was typed
		p.units = format.Decimal
	}
	// The solver chooses the broker count, the partition counts and any missing racks itself, and lists its own assumptions. Those of the
	// input would repeat or contradict them.
	for _, a := range cluster.Assumed(d) {
		choosesItself := a.Key == "brokers" || cluster.IsCountAssumption(a)
		if !choosesItself && (a.Key != "racks" || p.racks > 0) {
			p.adjustments.Assumed = append(p.adjustments.Assumed, a)
		}
	}
}

// takeTopics finds the topics that may exist, and those without a throughput.
func (po poser) takeTopics() {
	p := po.problem
	for i := range p.topics.Topics {
		t := &p.topics.Topics[i]
		// A topic may exist if the input shows its replicas or records, or the config overrides that it has today.
		p.running = append(p.running, cluster.IsRunning(t) || len(po.given.Today().Topic(t.Name).Overrides) > 0)
	}
	p.unknownRates = cluster.UnknownRatesOf(p.topics)
	if p.question.assumesWrites {
		po.assumeWrites()
	}
}

// autoscale gives the disks the maximum size of autoscaling, unless their size is the question.
func (po poser) autoscale() {
	p := po.problem
	if p.DiskIsOpen() {
		return
	}
	po.cluster.Autoscale(false)
	if a := cluster.AutoscalingOf(po.cluster.Description); a != nil {
		p.template, p.disk = p.template.WithAutoscaling(*a), a.Most
	}
}

// applyDefaults fills in and lists the constraints that were not specified.
func (po poser) applyDefaults() {
	p := po.problem
	if p.usage.Share == 0 {
		p.usage.Share, p.reservesInternal = usage.DefaultMaxUsage, true
		po.assume("max.disk.usage", fmt.Sprintf("%d%%", p.MaxUsage().Share/100), "The rest of the disk is headroom, and holds the internal topics.")
	}
	if po.cluster.Survive == "" {
		po.assume("survive", "none", "The answer has no room for the replicas of a lost broker. Set survive=broker or survive=rack to include it.")
	}
	if p.racks == 0 && p.service.Limits.Zones > 0 { // the service spreads its brokers over availability zones
		brokers := p.brokers
		if p.BrokersAreOpen() {
			brokers = 0 // the count is not known yet
		}
		var assumed core.Assumption
		p.racks, assumed = p.service.Zones(brokers)
		p.adjustments.Assumed = append(p.adjustments.Assumed, assumed)
	}
	if p.racks == 0 {
		p.racks, p.adjustments.RacksAssumed = 1, true
		po.assume("racks", "1", "No rack count was specified. With racks, fewer brokers share the replicas of a lost one.")
	}
}

// simplifyTopics removes the steps that sizing cannot follow, and the replica assignment unless the question is about the
// brokers that have it.
func (po poser) simplifyTopics() {
	p := po.problem
	d := p.topics
	p.adjustments.SkipsSteps = cluster.MovesReplicas(d)
	for _, warning := range cluster.OnlyForCluster(d) {
		po.warn("%s", warning)
	}
	steps, skipsChanges := p.changesBesideSolved(cluster.TopicSteps(d))
	if po.dropSolvedSteps() || skipsChanges {
		po.warn("steps that change the retention are not used, because it is solved for")
	}

	// Today's assignment stays only if the question is about today's brokers. If the user types brokers=6 and only 3 of them have
	// replicas, the user wants the replicas spread over all 6. There are two exceptions: a change keeps its placed replicas when brokers
	// are added, and balancing starts from today's assignment.
	existing := cluster.Existing(d)
	if p.input.IsChange {
		p.existing = existing
	}
	used := map[int32]bool{} // the brokers that have replicas today
	for _, t := range existing {
		for _, id := range slices.Concat(t.Assignment...) {
			used[id] = true
		}
	}
	startsFromToday := p.scenario.Input.KeepsReplicas() || p.input.IsChange || p.template.Balanced
	asksToSpread := p.input.Typed.Has("brokers") && len(used) != p.brokers && !startsFromToday
	sameBrokers := !p.BrokersAreOpen() && len(d.Brokers) == p.brokers
	keep := sameBrokers && !asksToSpread
	dropped := false
	for i := range d.Topics {
		// existing lacks a topic whose assignment names brokers that the input does not have.
		if t := &d.Topics[i]; !keep || existing[t.Name].Assignment == nil {
			dropped = cluster.Unassign(t) || dropped
		}
	}
	if dropped && !(p.input.IsChange && p.template.Balanced) { // the headline of a change names the reassignment
		po.warn("the current replica assignment is not used; the replicas are placed as for new topics")
	}

	d.Brokers = nil
	d.Changes = steps
	// Topics with a measured size exist already, and Kafka does not move their replicas to a solved number of brokers by itself.
	p.adjustments.Reassigns = dropped || (p.BrokersAreOpen() && cluster.Sizes(d) != nil)
	if p.CountsAtSolvedLimit() || p.solvesUnknownRates() {
		// An assumed partition count spreads a topic over all disks only if the topic has a load. Here the load is the answer, so the
		// topics are spread without one.
		cluster.AwaitLoad(d)
	}
	brokers := p.brokers
	if p.BrokersAreOpen() {
		brokers = p.FewestBrokers() // the search starts there
	}
	p.topics = cluster.OnBrokers(d, p.template.Resized(min(brokers, maxBrokers)))
}

// checkCluster checks that there are enough brokers and racks.
func (p *Problem) checkCluster() error {
	var errs []error
	brokers := conf.Brokers.To(int64(p.brokers))
	switch rf := p.Replication(); {
	case rf > maxBrokers:
		errs = append(errs, cluster.InputError("replication.factor", "replication.factor=%d exceeds the limit of %d brokers", rf, maxBrokers))
	case p.BrokersAreOpen(): // the search starts with enough brokers
	case p.brokers < rf:
		errs = append(errs, cluster.Invalid(brokers, fmt.Sprintf("is less than replication.factor=%d", rf), fmt.Sprintf("use at least %d brokers, or lower the replication factor", rf)))
	case p.brokers < p.racks:
		errs = append(errs, cluster.Invalid(brokers, fmt.Sprintf("is less than racks=%d", p.racks), "use more brokers or fewer racks"))
	case p.brokers < p.FewestBrokers():
		errs = append(errs, cluster.Invalid(brokers, "leaves no broker after a failure", "use at least 2 brokers, or survive=none"))
	}
	if p.survive == usage.RackLost && p.racks < 2 {
		errs = append(errs, cluster.InputError("racks", "survive=rack needs at least 2 racks; set racks, such as racks=3"))
	}
	return errors.Join(errs...)
}
