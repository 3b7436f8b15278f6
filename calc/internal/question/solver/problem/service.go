package problem

import (
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file has what a managed service changes about a question.

// suitsServiceOfFiles reports whether a question is about the managed service that the files name. It is about other brokers if it
// has brokers or disks that the service does not sell.
func (po poser) suitsServiceOfFiles() bool {
	c, q, in := po.cluster, po.problem.question, po.problem.input
	if in.ServiceID != "" || in.NamesService { // a plan has its own setting for the service, which its files must not override
		return false
	}
	offer := c.Service.Offer
	// An AlwaysTiered service decides itself what stays on its disks, so only compacted topics could be sized for it.
	if offer == nil || !cluster.IsManaged(offer.ID) || offer.AlwaysTiered {
		return false
	}
	hasOneDisk := c.Service.Limits.Scope == provider.InstanceStorage
	describesBrokers := c.Typed.Has("brokers") || c.Typed.Has("disk") && !hasOneDisk
	if c.Service.PerBroker() { // the customer chooses the brokers and their disks, so every target applies
		return true
	}
	// The other services sell storage for a whole instance, or none, so only the size of that storage can be asked for, or what one disk holds.
	return !describesBrokers && (q.For == "" || q.For == Disk || hasOneDisk && (q.For == Retention || q.For == Throughput))
}

// takeService takes the service from the input. One that only the files name supplies its defaults and its zones, but no limits. The
// exception is a service whose disks fill up as Kafka's do (Fills) and whose options the files set, such as Strimzi's quotas.
func (po poser) takeService() {
	p, c := po.problem, po.cluster
	p.service = c.Service
	filesSetLimits := c.Service.Offer != nil && c.Service.Offer.Fills && len(c.Service.Options) > 0
	if p.input.ServiceID == "" && !filesSetLimits {
		p.service.Offer = nil
		p.service.Limits = provider.Limits{Zones: c.Service.Limits.Zones, EvenZones: c.Service.Limits.EvenZones}
	}
	p.adjustments.Assumed = c.Service.Assumptions()
	if p.tiersUnknownPart() { // the answer is how much it stores
		p.service.Limits.Scope = provider.NoStorage
	}
}

// tiersUnknownPart reports whether the service keeps an unknown part of some topic on the brokers.
func (p *Problem) tiersUnknownPart() bool {
	// An AlwaysTiered service keeps only compacted topics entirely on the brokers.
	isTiered := func(t cluster.Topic) bool {
		return !p.topics.TopicInput(&t).Value(conf.CleanupPolicy).Compacts()
	}
	return p.service.Offer != nil && p.service.Offer.AlwaysTiered && slices.ContainsFunc(p.topics.Topics, isTiered)
}

// assumeServiceBrokers supplies a broker count for services whose customers do not choose one.
func (po poser) assumeServiceBrokers() {
	p := po.problem
	if !p.service.PerBroker() && p.brokers == 0 && p.question.For != Brokers {
		p.brokers = max(3, p.Replication())
		if p.service.Limits.Scope == provider.InstanceStorage && p.racks <= 1 && p.survive == usage.NoFailure {
			p.brokers = max(1, p.Replication()) // each then stores every partition, so together they fill as evenly as one disk
		}
		po.assume("brokers", strconv.Itoa(p.brokers), "The service does not sell individual brokers.")
	}
}

// checkService rejects questions that have no meaning for a service that sells no disk per broker.
func (p *Problem) checkService() error {
	// The brokers of a new plan with disks only stand for a total, which the answer names.
	if in := p.scenario; p.question.For == Brokers && in.Offer().ChoosesBrokers() && (!in.Today().IsNew() || in.Input.HasTotalStorage()) {
		return cluster.InputError("for", "%s chooses the number of brokers; solve for disk to get the storage that the topics need", in.Offer().Service.Name)
	}
	if p.BrokersAreOpen() {
		if rule := p.scenario.Offer().KeptByLayout("brokers"); rule != nil {
			return cluster.InputError("for", "the number of brokers is fixed on %s. %s Solve for disk or retention instead", p.scenario.Offer().Service.Name, rule.Says)
		}
	}
	if p.service.PerBroker() {
		return nil
	}
	if p.scenario.Offer().OneRetention() != nil && p.target == Retention && p.sparesSomeTopic() {
		return cluster.InputError("for", "%s has one retention time for all topics on this plan; solve for that of all topics, or select another plan", p.service.Offer.Name)
	}
	name, scope := p.service.Offer.Name, p.service.Limits.Scope
	switch {
	case !p.DiskIsOpen() && p.tiersUnknownPart():
		return cluster.InputError("service", "%s decides how much data stays on local disk, so only compacted topics can be sized for its disks; "+
			"solve for disk to see how much it stores", name)
	case p.LimitsReservation(), p.LimitsByTime() && !p.service.Offer.Cleans:
		// retention.bytes can be solved for if it must fit reserved storage, or if it only has to keep the retention time. The latter
		// does not hold on a service that deletes data by disk usage (Cleans).
	case p.target == SizeLimit:
		return cluster.InputError("service", "retention.bytes does not decide the storage of %s; set topic.produce, and solve for disk", name)
	case p.BrokersAreOpen() || !p.DiskIsOpen() && scope != provider.InstanceStorage:
		// Only the storage can be solved for, except that the disk of a whole instance also limits the retention and the throughput.
		return cluster.InputError("service", "%s does not sell disks per broker; solve for disk to get the storage that the topics need", name)
	}
	return nil
}

// divideInstanceDisk shares the given disk among the brokers, if the service sells one for the whole instance.
func (po poser) divideInstanceDisk() {
	p := po.problem
	if p.service.Limits.Scope == provider.InstanceStorage && !p.DiskIsOpen() && !p.LimitsByTime() {
		p.disk /= units.Bytes(p.brokers)
		p.template = p.template.WithDisk(p.disk)
	}
}

// omitUnreserved completes the input that a reservation does not depend on, so that nobody is asked for it.
func (po poser) omitUnreserved() {
	p := po.problem
	p.topics = cluster.WithThroughput(p.topics, slices.Concat(p.unknownRates.Open, p.unknownRates.Small), 0)
	p.unknownRates = cluster.UnknownRatesOf(p.topics)
	// A compacted topic without a number of keys never settles, and the solver would ask for a horizon. Any horizon will do for the
	// reservation, and the service's rules ask for the keys if the data may not fit.
	keepsGrowing := func(t cluster.Topic) bool {
		return p.Written(&t) && !cluster.LogOf(p.topics, &t).Delete && !p.topics.TopicInput(&t).IsSet(conf.RecordKeys)
	}
	if p.topics.Horizon == 0 && slices.ContainsFunc(p.topics.Topics, keepsGrowing) {
		p.topics.Horizon = units.Day
		p.adjustments.InventedHorizon = true
	}
}

// OrdersVolumes reports whether the answer is a disk size for self-managed brokers.
func (p *Problem) OrdersVolumes() bool { return p.DiskIsOpen() && p.service.Offer == nil }

// OrdersReservation reports whether the answer is the storage of a service that reserves it by the size limits.
func (p *Problem) OrdersReservation() bool {
	return p.DiskIsOpen() && p.service.Limits.Scope == provider.ReservedStorage
}

// OrdersTotal reports whether the solved value leads to an order of a total storage.
func (p *Problem) OrdersTotal() bool {
	return p.service.Offer != nil && provider.SellsTotalStorage(p.service.Offer.ID) && p.target.IsHardware()
}

// OrdersNothing reports whether the question is how much a service stores that has no disk or storage to order.
func (p *Problem) OrdersNothing() bool {
	return p.DiskIsOpen() && p.service.Offer != nil && p.service.Limits.Scope == provider.NoStorage
}

// SolvesThroughLimits reports whether the question is of that kind.
func (p *Problem) SolvesThroughLimits() bool {
	return (p.target == Retention || p.target == Throughput) && p.service.Limits.Scope == provider.ReservedStorage
}

// LimitsReservation reports whether the size limit must fit a service's reserved storage, and not a disk.
func (p *Problem) LimitsReservation() bool {
	return p.LimitsBySpace() && p.service.Limits.Scope == provider.ReservedStorage || p.SolvesThroughLimits()
}

// LeavesRetentionOpen reports whether the input has the storage and a throughput, but no retention time. Only the service's defaults then
// decide the reservation.
func (p *Problem) LeavesRetentionOpen() bool {
	open := p.topicStates(false).open
	return open && p.service.Option("storage") != "" && !p.input.IsChange
}

// IsCutByDefault reports whether the service's default retention.bytes deletes records before the user's own retention time ends.
func (p *Problem) IsCutByDefault(d *cluster.Description, t *cluster.Topic) bool {
	if !p.service.IsDefault(t, "retention.bytes") || p.service.IsDefault(t, "retention.ms") {
		return false
	}
	return fit.IsCutBySize(cluster.InputOf(d, t), p.Written(t))
}
