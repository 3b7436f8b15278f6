package solver

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// tiersUnknownPart reports whether the service keeps an unknown part of some topic on the brokers.
func (s *solver) tiersUnknownPart() bool {
	// An AlwaysTiered service keeps only compacted topics entirely on the brokers.
	isTiered := func(t cluster.Topic) bool {
		return !s.topics.TopicInput(&t).Value(conf.CleanupPolicy).Compacts()
	}
	return s.service.Offer != nil && s.service.Offer.AlwaysTiered && slices.ContainsFunc(s.topics.Topics, isTiered)
}

// assumeServiceBrokers supplies a broker count for services whose customers do not choose one.
func (s *solver) assumeServiceBrokers() {
	if !s.service.PerBroker() && s.brokers == 0 && s.target != Brokers {
		s.brokers = max(3, s.replication())
		if s.service.Limits.Scope == provider.InstanceStorage && s.racks <= 1 && (s.survive == "" || s.survive == Normal) {
			s.brokers = max(1, s.replication()) // each then stores every partition, so together they fill as evenly as one disk
		}
		s.assume("brokers", strconv.Itoa(s.brokers), "The service does not sell individual brokers.")
	}
}

// checkService rejects questions that have no meaning for a service that sells no disk per broker. If the service sells one disk for the
// whole instance, it also divides the given disk among the brokers.
func (s *solver) checkService() error {
	// The brokers of a new plan with disks only stand for a total, which the answer names.
	if in := s.scenario; s.question.For == Brokers && in.ChoosesBrokers() && (!in.IsNew() || in.Input.HasTotalStorage()) {
		return scenario.InputError("for", "%s chooses the number of brokers; solve for disk to get the storage that the topics need", in.Offer().Name)
	}
	if s.target == Brokers {
		if rule := s.scenario.KeptByLayout("brokers"); rule != nil {
			return scenario.InputError("for", "the number of brokers is fixed on %s. %s Solve for disk or retention instead", s.scenario.Offer().Name, rule.Says)
		}
	}
	if s.service.PerBroker() {
		return nil
	}
	if s.scenario.OneRetention() != nil && s.target == Retention && s.sparesSomeTopic() {
		return scenario.InputError("for", "%s has one retention time for all topics on this plan; solve for that of all topics, or select another plan", s.service.Offer.Name)
	}
	name, scope := s.service.Offer.Name, s.service.Limits.Scope
	switch {
	case s.target != Disk && s.tiersUnknownPart():
		return scenario.InputError("service", "%s decides how much data stays on local disk, so only compacted topics can be sized for its disks; "+
			"solve for disk to see how much it stores", name)
	case s.limitsReservation(), s.limitsByTime() && !s.service.Offer.Cleans:
		// retention.bytes can be solved for if it must fit reserved storage, or if it only has to keep the retention time. The latter
		// does not hold on a service that deletes data by disk usage (Cleans).
	case s.target == SizeLimit:
		return scenario.InputError("service", "retention.bytes does not decide the storage of %s; set topic.produce, and solve for disk", name)
	case s.target == Brokers || s.target != Disk && scope != provider.InstanceStorage:
		// Only the storage can be solved for, except that the disk of a whole instance also limits the retention and the throughput.
		return scenario.InputError("service", "%s does not sell disks per broker; solve for disk to get the storage that the topics need", name)
	case s.target != Disk:
		s.disk /= units.Bytes(s.brokers) // the setting is for the whole instance
		s.template = s.template.WithDisk(s.disk)
	}
	return nil
}

// sparesSomeTopic reports whether a topic keeps its retention time, although it could be solved for too.
func (s *solver) sparesSomeTopic() bool {
	for i := range s.topics.Topics {
		if s.varied != nil && s.mayVary(&s.topics.Topics[i]) && !slices.Contains(s.varied, i) {
			return true
		}
	}
	return false
}

// ordersNothing reports whether the question is how much a service stores that has no disk or storage to order.
func (s *solver) ordersNothing() bool {
	return s.target == Disk && s.service.Offer != nil && s.service.Limits.Scope == provider.NoStorage
}

// stored returns the answer to that question.
func (s *solver) stored(r *Solution) brief.Stores {
	fact := brief.Stores{Service: s.service.Offer.Name}
	for _, t := range r.Topics {
		fact.Data += t.Bytes / units.Bytes(max(t.Replication, 1))
		fact.WithReplicas += t.Bytes
	}
	return fact
}

// limit returns the most bytes that a broker of an attempt may store.
func (s *solver) limit(a *attempt) units.Bytes {
	if a.lag != nil { // the disk is full before it reaches its maximum size
		return min(a.lag.Early().Size, a.needs) - 1
	}
	return s.limitAtAnyPace(a)
}

// limitAtAnyPace is [solver.limit] if autoscaling keeps up. The headroom grows to hold the internal topics, but to
// at most half of the disk, because a small cluster rarely has enough consumer groups to come near their bound. A
// max.disk.usage that the user sets is the headroom as it is.
func (s *solver) limitAtAnyPace(a *attempt) units.Bytes {
	if !s.usageAssumed || s.internalMayOverlap {
		return s.usageLimit(a.disk)
	}
	return min(s.usageLimit(a.disk), a.disk-min(a.internal, a.disk/2)-1)
}

// usageLimit returns the most bytes that max.disk.usage and the service allow on a broker's disk.
func (s *solver) usageLimit(disk units.Bytes) units.Bytes {
	// Usage must stay below the share, so 80 % of 1,000 bytes allows 799.
	below := func(share int64) units.Bytes {
		return units.Bytes(intmath.MulDivUp(int64(disk), share, scenario.Whole)) - 1
	}
	free, overhead := s.reservedByService()
	return min(below(s.maxUsage())-overhead, disk-free)
}

// reservedByService returns the space of a broker's disk that the service keeps free, and the space that it uses itself.
func (s *solver) reservedByService() (free, overhead units.Bytes) {
	dirs := units.Bytes(s.template.FewestDirs())
	return s.service.Limits.MinFree * dirs, s.service.Limits.Overhead * dirs
}

// threshold returns the share of a disk at which the service first acts.
func (s *solver) threshold() int64 { return cmp.Or(s.service.Limits.UsagePercent*100, scenario.Whole) }

// maxUsage returns the lower of max.disk.usage and the service's first threshold.
func (s *solver) maxUsage() int64 { return min(s.usage, s.threshold()) }

// smallestDisk returns the smallest disk per broker whose limit is at least peak, and that also holds the internal topics.
// Its log directories can share it equally.
func (s *solver) smallestDisk(a *attempt, peak units.Bytes) units.Bytes {
	// This inverts [solver.usageLimit]: 800 bytes at 80 % need 1,001. The cap keeps later sums within an int64.
	above := func(used units.Bytes, share int64) units.Bytes {
		return units.Bytes(min(intmath.MulDiv(int64(used), scenario.Whole, share), 1<<62)) + 1
	}
	free, overhead := s.reservedByService()
	disk := max(above(peak+overhead, s.maxUsage()), peak+free, peak+a.internal+1)
	dirs := units.Bytes(s.template.FewestDirs())
	return (disk + dirs - 1) / dirs * dirs
}
