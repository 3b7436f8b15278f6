package problem

import (
	"errors"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/measured"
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
	for i := range p.Topics.Topics {
		t := &p.Topics.Topics[i]
		if !idle && !p.Written(t) {
			continue
		}
		in := p.Topics.TopicInput(t)
		key := RetentionKey(in)
		if key == "" { // it is only compacted
			states.limited = true
			continue
		}
		states.deleting = true
		states.open = states.open || (!in.IsSet(key) || p.Service.IsDefault(t, key)) && !p.IsSpared(t)
		states.limited = states.limited || slices.ContainsFunc([]string{key, "retention.ms", "retention.bytes", "local.retention.bytes"}, in.IsSet)
	}
	return states
}

// chooseTarget checks that exactly one of disk, brokers and retention is open, and makes it the target unless the question names
// one. A value from a file gives way to an explicit target. If only the throughput is missing, it leaves the target empty, and
// [Problem.checkThroughput] asks for that.
func (p *Problem) chooseTarget() error {
	p.assumeServiceBrokers()
	idle := !slices.ContainsFunc(p.Topics.Topics, func(t cluster.Topic) bool { return p.Written(&t) })
	topics := p.topicStates(idle)
	if p.Target == "" {
		var err error
		if p.Target, err = p.openTarget(topics); p.Target == "" {
			return err
		}
	}
	if p.Target == Retention && topics.idle && p.UnknownRates.Any() { // without a throughput, only a size can be solved for
		p.Target = SizeLimit
	}
	// A load alone is sized for the smallest cluster. The size limit for that is the cautious one, because more brokers each store less.
	// A total storage is the same for any number.
	if p.OnlyLoad || p.Brokers == 0 && (p.Target == SizeLimit || p.Target != Brokers && p.Input.HasTotalStorage) {
		p.assumeBrokers()
	}
	// Nothing but the default retention time then decides how much the topics store.
	p.DefaultRetention = !topics.limited && !p.inferred() && !p.Target.IsTopicLimit()
	return errors.Join(p.checkStorage(), p.checkHardware(Brokers, p.Brokers > 0), p.chooseSolvedTopics(topics))
}

// openTarget returns the value that the input leaves open, or "" if the throughput has to be asked for first.
func (p *Problem) openTarget(topics topicStates) (Target, error) {
	running := p.Input.IsObserved
	hasHardware := p.Disk > 0 && p.Brokers > 0
	noLoad := topics.idle && p.UnknownRates.Limited == nil // no throughput, and no size limit to count instead
	// Without a load, only a size limit can be solved for. That needs the hardware, and a topic that deletes.
	canSolveLimit := hasHardware && topics.deleting
	canBeSized := topics.limited || !topics.idle // by a throughput, or by a retention setting such as retention.bytes
	switch {
	case hasHardware && !running && p.hasOnlyCompactedSizes():
		return "", noRetentionToSolve()
	case noLoad && !canSolveLimit && !running:
		// Errors about the hardware would only distract from the missing load. A running cluster still gets a target below, which
		// decides what [Problem.checkThroughput] asks for.
		return "", nil
	// The files of a running cluster can have all three values, so only typed ones are fixed. The disk is solved for unless it is typed,
	// and then the brokers are, unless a retention time is open. If the files show no retention setting at all, a solved disk
	// would rest on Kafka's default, so the later cases prefer to solve for the retention.
	case running && !p.Typed.Has("disk") && topics.limited:
		return Disk, nil
	case running && !topics.open && !p.Typed.Has("brokers"):
		return Brokers, nil
	case hasHardware:
		return p.targetForHardware(topics)
	case p.Brokers > 0 && canBeSized:
		return Disk, nil
	case p.Disk > 0 && canBeSized:
		return Brokers, nil
	case !topics.idle: // neither the disk nor the brokers are given
		p.OnlyLoad = true
		return Disk, nil
	}
	return "", scenario.InputError("brokers", "brokers and disk are both missing; set brokers to solve for the disk size, or disk to solve for the brokers")
}

// targetForHardware is [Problem.openTarget] if both the disk and the brokers are given.
func (p *Problem) targetForHardware(topics topicStates) (Target, error) {
	switch onlyLimits := topics.idle && topics.limited && p.UnknownRates.Any(); {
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
	return "", scenario.InputError("for", "disk, brokers and retention are all specified, so there is nothing to solve for; "+
		"remove one of them, or name the value to solve for. To check whether the disks fit, use \"partsize cluster\", or answer.Cluster in Go")
}

func noRetentionToSolve() error {
	return scenario.InputError("for", "compacted topics have no retention to solve for; remove disk or brokers to solve for it")
}

// checkStorage is [Problem.checkHardware] for the disk, or for the storage of a service that reserves it by the size limits.
func (p *Problem) checkStorage() error {
	if p.SolvesThroughLimits() {
		return p.checkHardware("storage", p.Service.Option("storage") != "")
	}
	return p.checkHardware(Disk, p.Disk > 0 || p.Target == SizeLimit) // without a disk, a size limit follows from the retention time
}

// hardwareExamples has the setting that the error about a missing value suggests.
var hardwareExamples = map[Target]string{Disk: "disk=4TB", Brokers: "brokers=3", "storage": "storage=2TB"}

// checkHardware requires the disk or the brokers to be known if it is not the target, and not to be typed if it is.
func (p *Problem) checkHardware(value Target, known bool) error {
	key := string(value)
	switch {
	case p.Target != value && !known:
		return scenario.InputError(key, "%s is missing; set it, such as %s", key, hardwareExamples[value])
	case p.Target != value, p.Question.IgnoreSolved:
		return nil
	case p.Typed.Has(key):
		return scenario.InputError(key, "%s is specified and is also the value to solve for; remove %s, or solve for another value", key, key)
	case known && !p.Input.IsObserved: // a running cluster always has the value, so only other files need the warning
		p.warn("the value of %s in the files is not used, because it is solved for", key)
	}
	return nil
}

// assumeBrokers supplies the fewest brokers that the topics need.
func (p *Problem) assumeBrokers() {
	var assumed core.Assumption
	p.Brokers, assumed = cluster.AssumedBrokers(p.Replication(), p.Racks, cluster.LeastBrokers(p.Input.ServiceID))
	p.Assumed = append(p.Assumed, assumed)
}

// inferred reports whether some throughput is inferred from a measured size.
func (p *Problem) inferred() bool {
	return slices.ContainsFunc(cluster.Sizes(p.Topics), (*measured.Size).Applies)
}
