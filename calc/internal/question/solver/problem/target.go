package problem

import (
	"errors"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/provider"
)

// This file decides what to solve for.

// topicStates is what the topics' settings tell about the value to solve for. Only topics with a throughput count, unless all are idle.
type topicStates struct {
	idle     bool // no topic is written to
	open     bool // some topic has no retention time of its own
	limited  bool // some topic has a retention setting, or needs none
	deleting bool // some topic deletes segments at all
}

func (p *Problem) topicStates(idle bool) topicStates {
	states := topicStates{idle: idle}
	for i := range p.topics.Topics {
		t := &p.topics.Topics[i]
		if !idle && !p.Written(t) {
			continue
		}
		in := p.topics.TopicInput(t)
		key := RetentionKey(in)
		if key == "" { // it is only compacted
			states.limited = true
			continue
		}
		states.deleting = true
		states.open = states.open || (!in.IsSetByName(key) || p.service.IsDefault(t, key)) && !p.IsSpared(t)
		states.limited = states.limited || slices.ContainsFunc([]string{key, "retention.ms", "retention.bytes", "local.retention.bytes"}, in.IsSetByName)
	}
	return states
}

// hasWrites reports whether anything is produced to some topic.
func (p *Problem) hasWrites() bool {
	return slices.ContainsFunc(p.topics.Topics, func(t cluster.Topic) bool { return p.Written(&t) })
}

// chooseTarget returns the value that the question names, or else the one that the input leaves open. If only the throughput is missing,
// it returns "", and [Problem.checkThroughput] asks for that.
func (po poser) chooseTarget(topics topicStates) (target Target, err error) {
	p := po.problem
	if target = p.question.For; target == "" {
		target, err = po.openTarget(topics)
	}
	// A time takes no space without a throughput, so "--for retention partitions=12 brokers=3 disk=2TB" gets a size limit.
	if target == Retention && topics.idle && p.unknownRates.Any() {
		return SizeLimit, nil
	}
	return target, err
}

// applyTarget checks that the input has the other values, and selects the topics that get the solved one. A value from a file gives way
// to the target.
func (po poser) applyTarget(topics topicStates) error {
	p := po.problem
	// A load alone is sized for the smallest cluster. The size limit for that is the cautious one, because more brokers each store less.
	// A total storage is the same for any number.
	if p.adjustments.OnlyLoad || p.brokers == 0 && (p.target == SizeLimit || !p.BrokersAreOpen() && p.input.HasTotalStorage) {
		po.assumeBrokers()
	}
	// Nothing but the default retention time then decides how much the topics store.
	p.adjustments.DefaultRetention = !topics.limited && !p.inferred() && !p.target.IsTopicLimit()
	err := errors.Join(po.checkStorage(), po.checkHardware("brokers", p.brokers > 0), po.chooseSolvedTopics(topics))
	po.countVariedApart()
	po.forgetTodaysSizes()
	return err
}

// openTarget returns the value that the input leaves open, or "" if the throughput has to be asked for first.
func (po poser) openTarget(topics topicStates) (Target, error) {
	p := po.problem
	running := p.input.IsObserved
	hasHardware := p.disk > 0 && p.brokers > 0
	noLoad := topics.idle && p.unknownRates.Limited == nil // no throughput, and no size limit to count instead
	// Without a load, only a size limit can be solved for. That needs the hardware, and a topic that deletes.
	canSolveLimit := hasHardware && topics.deleting
	canBeSized := topics.limited || !topics.idle // by a throughput, or by a retention setting such as retention.bytes
	switch {
	case p.disk == 0 && p.service.Limits.Scope == provider.ReservedStorage: // such a service sells only storage
		return Disk, nil
	case hasHardware && !running && p.hasOnlyCompactedSizes():
		return "", noRetentionToSolve()
	case noLoad && !canSolveLimit && !running:
		// Errors about the hardware would only distract from the missing load. A running cluster still gets a target below, which
		// decides what [Problem.checkThroughput] asks for.
		return "", nil
	// The files of a running cluster can have all three values, so only typed ones are fixed. The disk is solved for unless it is typed,
	// and then the brokers are, unless a retention time is open. If the files show no retention setting at all, a solved disk
	// would rest on Kafka's default, so the later cases prefer to solve for the retention.
	case running && !p.input.Typed.Has("disk") && topics.limited:
		return Disk, nil
	case running && !topics.open && !p.input.Typed.Has("brokers"):
		return Brokers, nil
	case hasHardware:
		return p.targetForHardware(topics)
	case p.brokers > 0 && canBeSized:
		return Disk, nil
	case p.disk > 0 && canBeSized:
		return Brokers, nil
	case !topics.idle: // neither the disk nor the brokers are given
		p.adjustments.OnlyLoad = true
		return Disk, nil
	}
	return "", cluster.InputError("brokers", "brokers and disk are both missing; set brokers to solve for the disk size, or disk to solve for the brokers")
}

// targetForHardware is [poser.openTarget] if both the disk and the brokers are given.
func (p *Problem) targetForHardware(topics topicStates) (Target, error) {
	switch onlyLimits := topics.idle && topics.limited && p.unknownRates.Any(); {
	case onlyLimits, !topics.open && p.inferred():
		// All three values are given, but nobody has specified a throughput: it is unknown, or only inferred from a measured size.
		return Throughput, nil
	case topics.open:
		return Retention, nil
	case p.checkThroughput() != nil:
		return "", nil // only the throughput is asked for: with it, the CLI checks whether the disks fit
	case !topics.deleting:
		return "", noRetentionToSolve()
	}
	return "", cluster.InputError("for", "disk, brokers and retention are all specified, so there is nothing to solve for; "+
		"remove one of them, or name the value to solve for. To check whether the disks fit, use \"partsize cluster\", or answer.Cluster in Go")
}

func noRetentionToSolve() error {
	return cluster.InputError("for", "compacted topics have no retention to solve for; remove disk or brokers to solve for it")
}

// checkStorage is [poser.checkHardware] for the disk, or for the storage of a service that reserves it by the size limits.
func (po poser) checkStorage() error {
	p := po.problem
	if p.SolvesThroughLimits() {
		return po.checkHardware("storage", p.service.Option("storage") != "")
	}
	return po.checkHardware("disk", p.disk > 0 || p.target == SizeLimit) // without a disk, a size limit follows from the retention time
}

// hardwareExamples has the setting that the error about a missing value suggests.
var hardwareExamples = map[string]string{"disk": "disk=4TB", "brokers": "brokers=3", "storage": "storage=2TB"}

// checkHardware requires the disk or the brokers to be known if it is not the target, and not to be typed if it is.
func (po poser) checkHardware(key string, known bool) error {
	p := po.problem
	isSolved := p.target == Target(key)
	switch {
	case !isSolved && !known:
		return cluster.InputError(key, "%s is missing; set it, such as %s", key, hardwareExamples[key])
	case !isSolved, p.question.IgnoreSolved:
		return nil
	case p.input.Typed.Has(key):
		return cluster.InputError(key, "%s is specified and is also the value to solve for; remove %s, or solve for another value", key, key)
	case known && !p.input.IsObserved: // a running cluster always has the value, so only other files need the warning
		po.warn("the value of %s in the files is not used, because it is solved for", key)
	}
	return nil
}

// assumeBrokers supplies the fewest brokers that the topics need.
func (po poser) assumeBrokers() {
	p := po.problem
	var assumed core.Assumption
	p.brokers, assumed = cluster.AssumedBrokers(p.Replication(), p.racks, cluster.LeastBrokers(p.input.ServiceID))
	p.adjustments.Assumed = append(p.adjustments.Assumed, assumed)
}

// inferred reports whether some throughput is inferred from a measured size.
func (p *Problem) inferred() bool {
	return slices.ContainsFunc(cluster.Sizes(p.topics), (*measured.Size).Applies)
}
