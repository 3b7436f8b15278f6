package solver

import (
	"errors"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
)

// This file decides what to solve for.

// noRetention is the problem of a question about retention without a topic that it suits.
const noRetention = "retention does not apply to topics that are only compacted, or that Kafka Streams purges; solve for disk or brokers"

// retentionKey returns the setting that limits how long a topic's data stays on a broker's disk. It
// is "" for a topic that is only compacted.
func retentionKey(in core.Input) string {
	switch {
	case !in.Value(conf.CleanupPolicy).Deletes():
		return ""
	// A tiered topic stays on the broker for its local retention. If copying is disabled, Kafka applies retention.ms instead.
	case in.Value(conf.RemoteStorageEnable) && !in.Value(conf.RemoteLogCopyDisable):
		return "local.retention.ms"
	}
	return "retention.ms"
}

// topicStates is what the topics' settings tell about the value to solve for. Only topics with a throughput count, unless all are idle.
type topicStates struct {
	idle     bool // no topic is written to
	open     bool // some topic has no retention time of its own
	limited  bool // some topic has a retention setting, or needs none
	deleting bool // some topic deletes segments at all
}

func (s *solver) topicStates(idle bool) topicStates {
	states := topicStates{idle: idle}
	for i := range s.topics.Topics {
		t := &s.topics.Topics[i]
		if !idle && !s.written(t) {
			continue
		}
		in := s.topics.TopicInput(t)
		key := retentionKey(in)
		if key == "" { // it is only compacted
			states.limited = true
			continue
		}
		states.deleting = true
		states.open = states.open || (!in.IsSet(key) || s.service.IsDefault(t, key)) && !s.isSpared(t)
		states.limited = states.limited || slices.ContainsFunc([]string{key, "retention.ms", "retention.bytes", "local.retention.bytes"}, in.IsSet)
	}
	return states
}

// chooseTarget checks that exactly one of disk, brokers and retention is open, and makes it the target unless the question names
// one. A value from a file gives way to an explicit target. If only the throughput is missing, it leaves the target empty, and
// [solver.checkThroughput] asks for that.
func (s *solver) chooseTarget(typed []core.Pair) error {
	s.assumeServiceBrokers()
	idle := !slices.ContainsFunc(s.topics.Topics, func(t cluster.Topic) bool { return s.written(&t) })
	topics := s.topicStates(idle)
	if s.target == "" {
		var err error
		if s.target, err = s.openTarget(topics, typed); s.target == "" {
			return err
		}
	}
	if s.target == Retention && topics.idle && s.unknownRates.Any() { // without a throughput, only a size can be solved for
		s.target = SizeLimit
	}
	// A load alone is sized for the smallest cluster. The size limit for that is the cautious one, because more brokers each store less.
	// A total storage is the same for any number.
	if s.onlyLoad || s.brokers == 0 && (s.target == SizeLimit || s.target != Brokers && s.scenario.Input.HasTotalStorage()) {
		s.assumeBrokers()
	}
	// Nothing but the default retention time then decides how much the topics store.
	s.defaultRetention = !topics.limited && !s.inferred() && !s.solvesTopicConfig()
	return errors.Join(s.checkStorage(typed), s.checkHardware(typed, Brokers, s.brokers > 0), s.chooseSolvedTopics(topics))
}

// seesRunningCluster reports whether the files include a snapshot or listings of a running cluster.
func (s *solver) seesRunningCluster() bool {
	return cluster.Observed(s.scenario.Input.Inventory) != nil
}

// solvesTopicConfig reports whether the answer is a retention time or a size limit.
func (s *solver) solvesTopicConfig() bool { return s.target == Retention || s.target == SizeLimit }

// openTarget returns the value that the input leaves open, or "" if the throughput has to be asked for first.
func (s *solver) openTarget(topics topicStates, typed []core.Pair) (Target, error) {
	_, diskTyped := typedValue(typed, string(Disk))
	_, brokersTyped := typedValue(typed, string(Brokers))
	running := s.seesRunningCluster()
	hasHardware := s.disk > 0 && s.brokers > 0
	noLoad := topics.idle && s.unknownRates.Limited == nil // no throughput, and no size limit to count instead
	// Without a load, only a size limit can be solved for. That needs the hardware, and a topic that deletes.
	canSolveLimit := hasHardware && topics.deleting
	canBeSized := topics.limited || !topics.idle // by a throughput, or by a retention setting such as retention.bytes
	switch {
	case hasHardware && !running && s.hasOnlyCompactedSizes():
		return "", noRetentionToSolve()
	case noLoad && !canSolveLimit && !running:
		// Errors about the hardware would only distract from the missing load. A running cluster still gets a target below, which
		// decides what [solver.checkThroughput] asks for.
		return "", nil
	// The files of a running cluster can have all three values, so only typed ones are fixed. The disk is solved for unless it is typed,
	// and then the brokers are, unless a retention time is open. If the files show no retention setting at all, a solved disk
	// would rest on Kafka's default, so the later cases prefer to solve for the retention.
	case running && !diskTyped && topics.limited:
		return Disk, nil
	case running && !topics.open && !brokersTyped:
		return Brokers, nil
	case hasHardware:
		return s.targetForHardware(topics)
	case s.brokers > 0 && canBeSized:
		return Disk, nil
	case s.disk > 0 && canBeSized:
		return Brokers, nil
	case !topics.idle: // neither the disk nor the brokers are given
		s.onlyLoad = true
		return Disk, nil
	}
	return "", scenario.InputError("brokers", "brokers and disk are both missing; set brokers to solve for the disk size, or disk to solve for the brokers")
}

// targetForHardware is [solver.openTarget] if both the disk and the brokers are given.
func (s *solver) targetForHardware(topics topicStates) (Target, error) {
	switch onlyLimits := topics.idle && topics.limited && s.unknownRates.Any(); {
	case onlyLimits, !topics.open && s.inferred():
		// All three values are given, but nobody has specified a throughput: it is unknown, or only inferred from a measured size.
		return Throughput, nil
	case topics.open:
		return Retention, nil
	case s.checkThroughput() != nil:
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

// checkStorage is [solver.checkHardware] for the disk, or for the storage of a service that reserves it by the size limits.
func (s *solver) checkStorage(typed []core.Pair) error {
	if s.solvesThroughLimits() {
		return s.checkHardware(typed, "storage", s.service.Option("storage") != "")
	}
	return s.checkHardware(typed, Disk, s.disk > 0 || s.target == SizeLimit) // without a disk, a size limit follows from the retention time
}

// hardwareExamples has the setting that the error about a missing value suggests.
var hardwareExamples = map[Target]string{Disk: "disk=4TB", Brokers: "brokers=3", "storage": "storage=2TB"}

// checkHardware requires the disk or the brokers to be known if it is not the target, and not to be typed if it is.
func (s *solver) checkHardware(typed []core.Pair, value Target, known bool) error {
	key := string(value)
	_, wasTyped := typedValue(typed, key)
	switch {
	case s.target != value && !known:
		return scenario.InputError(key, "%s is missing; set it, such as %s", key, hardwareExamples[value])
	case s.target != value, s.question.IgnoreSolved:
		return nil
	case wasTyped:
		return scenario.InputError(key, "%s is specified and is also the value to solve for; remove %s, or solve for another value", key, key)
	case known && !s.seesRunningCluster(): // a running cluster always has the value, so only other files need the warning
		s.warn("the value of %s in the files is not used, because it is solved for", key)
	}
	return nil
}

// chooseSolvedTopics selects the topics whose retention, size limit or throughput is solved for.
func (s *solver) chooseSolvedTopics(topics topicStates) error {
	s.chooseNamed()
	switch {
	case s.named != nil && s.solvesTopicConfig():
		return s.vary(slices.Clone(s.named))
	case s.question.Topic != "" && s.solvesTopicConfig():
		return s.chooseTopic()
	case s.question.Topic != "" && s.target == Throughput:
		return s.checkScaledTopic()
	case s.target == Retention && !topics.idle: // [solver.checkThroughput] reports idle topics
		return s.chooseVaried()
	case s.target == SizeLimit:
		return s.chooseLimited()
	}
	return nil
}

// isSpared reports whether a topic keeps its retention while that of the others is solved for.
func (s *solver) isSpared(t *cluster.Topic) bool { return len(s.topics.Topics) > 1 && !s.mayCut(t) }

// assumeBrokers supplies the fewest brokers that the topics need.
func (s *solver) assumeBrokers() {
	var assumed core.Assumption
	s.brokers, assumed = cluster.AssumedBrokers(s.replication(), s.racks, cluster.LeastBrokers(s.scenario.Input.ServiceID))
	s.assumed = append(s.assumed, assumed)
}

// chooseVaried selects the topics whose retention is solved for: those without a retention time of
// their own, or all topics if each has one.
func (s *solver) chooseVaried() error {
	var deleting, inherited []int // the topics that a retention time limits, and those of them without their own
	var typed string              // the key of a retention time that the user has entered
	for i := range s.topics.Topics {
		t := &s.topics.Topics[i]
		in := s.topics.TopicInput(t)
		key := retentionKey(in)
		if !s.mayVary(t) {
			continue
		}
		deleting = append(deleting, i)
		// A service's default is stored among the topic's settings, but is not the user's choice.
		if s.service.IsDefault(t, key) || !slices.ContainsFunc(t.Settings, func(p core.Pair) bool { return p.Key == key }) {
			inherited = append(inherited, i)
		}
		for _, p := range s.scenario.Input.Settings {
			if row, _, _ := core.SettingOf(p.Key); row.Key == key {
				typed = p.Key
			}
		}
	}
	switch {
	case deleting == nil:
		return scenario.InputError("cleanup.policy", noRetention)
	case typed != "" && !s.question.IgnoreSolved && !s.inferred():
		// A typed value contradicts the question. It does not if a form always sends it (IgnoreSolved), or if it is today's retention,
		// from which the throughput of a measured size is inferred.
		return scenario.InputError(typed, "%s is specified and is also the value to solve for; remove %s, or solve for another value", typed, typed)
	case inherited == nil:
		s.varied = deleting
	default:
		s.varied = inherited
	}
	replaced := false // whether the files have a retention time that the answer replaces
	for _, i := range s.varied {
		t := &s.topics.Topics[i]
		in := s.topics.TopicInput(t)
		replaced = replaced || (in.IsSet(retentionKey(in)) && !s.service.IsDefault(t, retentionKey(in)))
		t.Present = nil // the answer is for the steady state, not for today's data
	}
	// A form always sends the value, and an inferred throughput does use it, so neither gets the warning.
	if replaced && !s.question.IgnoreSolved && !s.inferred() {
		s.warn("the retention time in the input is not used, because it is solved for")
	}
	if kept := len(deleting) - len(s.varied); kept > 0 {
		s.warn("%s", textfmt.Count(kept, "topic keeps its own retention time", "topics keep their own retention time"))
	}
	return nil
}
