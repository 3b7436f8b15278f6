package solver

import (
	"errors"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/cleanup"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
)

// This file decides what to solve for.

// noRetention is the problem of a question about retention without a topic that it suits.
const noRetention = "retention does not apply to topics that are only compacted, or that Kafka Streams purges; solve for disk or brokers"

// retentionKey returns the setting that limits how long a topic's data stays on a broker's disk. It
// is "" for a topic that is only compacted.
func retentionKey(in calc.Input) string {
	switch is := func(key string) bool { return strings.EqualFold(strings.TrimSpace(in.Get(key)), "true") }; {
	case !cleanup.Has(in.Get("cleanup.policy"), "delete"):
		return ""
	// A tiered topic stays on the broker for its local retention. If copying is disabled, Kafka applies retention.ms instead.
	case is("remote.storage.enable") && !is("remote.log.copy.disable"):
		return "local.retention.ms"
	}
	return "retention.ms"
}

// chooseTarget checks that exactly one of disk, brokers and retention is open, and makes it the target unless the question names
// one. A value from a file gives way to an explicit target.
func (s *solver) chooseTarget(typed []calc.Pair) error {
	s.assumeServiceBrokers()
	idle := !slices.ContainsFunc(s.topics.Topics, func(t cluster.Topic) bool { return s.written(&t) }) // no topic is written to
	open, limited, deleting := s.retentionStates(idle)
	_, diskTyped := typedValue(typed, string(Disk))
	_, brokersTyped := typedValue(typed, string(Brokers))
	// The files include a snapshot or listings of a running cluster.
	running := cluster.Observed(s.scenario.Inventory) != nil
	hasHardware := s.disk > 0 && s.brokers > 0
	noLoad := idle && s.unknownRates.Limited == nil // no throughput, and no size limit to count instead
	// Without a load, only a size limit can be solved for. That needs the hardware, and a topic that deletes.
	canSolveLimit := len(s.topics.Topics) > 0 && hasHardware && deleting
	onlyLimits := idle && limited && s.unknownRates.Any()
	switch {
	case s.target != "": // the question names the target
	case noLoad && !canSolveLimit && !running:
		// [solver.checkThroughput] asks for the load, and errors about the hardware would only distract from that. A running cluster
		// still gets a target below, which decides what that check asks for.
		return nil
	// The files of a running cluster can have all three values, so only typed ones are fixed. The disk is solved for unless it is typed,
	// and then the brokers are, unless a retention time is open. If the files show no retention setting at all (!limited), a solved disk
	// would rest on Kafka's default, so the later cases prefer to solve for the retention.
	case running && !diskTyped && limited:
		s.target = Disk
	case running && !open && !brokersTyped:
		s.target = Brokers
	case hasHardware && onlyLimits, hasHardware && !open && s.inferred():
		// All three values are given, but nobody has specified a throughput: it is unknown, or only inferred from a measured size.
		s.target = Throughput
	case hasHardware && open:
		s.target = Retention
	case hasHardware && s.checkThroughput() != nil:
		return nil // only the throughput is asked for: with it, the CLI checks whether the disks fit
	case hasHardware && !deleting:
		return scenario.InputError("for", "compacted topics have no retention to solve for; remove disk or brokers to solve for it")
	case hasHardware:
		return scenario.InputError("for", "disk, brokers and retention are all specified, so there is nothing to solve for; "+
			"remove one of them, or name the value to solve for. To check whether the disks fit, use \"partsize cluster\", or answer.Cluster in Go")
	// Only one of disk and brokers is given. The other is solved for if something can size the topics: a throughput, or a retention
	// setting such as retention.bytes.
	case s.brokers > 0 && (limited || !idle):
		s.target = Disk
	case s.disk > 0 && (limited || !idle):
		s.target = Brokers
	case !idle && s.disk == 0: // only the load is given, so size the disks of the smallest cluster
		s.target = Disk
		s.onlyLoad = true
		s.assumeBrokers()
	default:
		return scenario.InputError("brokers", "brokers and disk are both missing; set brokers to solve for the disk size, or disk to solve for the brokers")
	}
	if s.target == Retention && idle && s.unknownRates.Any() { // without a throughput, only a size can be solved for
		s.target = SizeLimit
	}
	if s.target == SizeLimit && s.brokers == 0 { // the limit for the fewest brokers is the cautious one, because more would each store less
		s.assumeBrokers()
	}
	solvesLimit := s.target == Retention || s.target == SizeLimit
	// Nothing but the default retention time then decides how much the topics store.
	s.defaultRetention = !limited && !s.inferred() && !solvesLimit

	var errs []error
	// check requires the disk or the brokers to be known if it is not the target, and not to be typed if it is.
	check := func(target Target, known bool, example string) {
		_, wasTyped := typedValue(typed, string(target))
		solvedFromFiles := s.target == target && known && !wasTyped
		switch key := string(target); {
		case s.target == target && wasTyped && !s.question.IgnoreSolved:
			errs = append(errs, scenario.InputError(key, "%s is specified and is also the value to solve for; remove %s, or solve for another value", key, key))
		case solvedFromFiles && !running && !s.question.IgnoreSolved: // a running cluster always has the value, so only other files need the warning
			s.warn("the value of %s in the files is not used, because it is solved for", key)
		case s.target != target && !known:
			errs = append(errs, scenario.InputError(key, "%s is missing; set it, such as %s", key, example))
		}
	}
	if s.solvesThroughLimits() {
		check("storage", s.service.Option("storage") != "", "storage=2TB")
	} else {
		check(Disk, s.disk > 0 || s.target == SizeLimit, "disk=4TB") // without a disk, a size limit follows from the retention time
	}
	check(Brokers, s.brokers > 0, "brokers=3")

	// Choose the topics whose retention or size limit is solved for.
	s.chooseNamed()
	if s.named != nil && solvesLimit {
		errs = append(errs, s.vary(slices.Clone(s.named)))
	} else if s.question.Topic != "" && solvesLimit {
		errs = append(errs, s.chooseTopic())
	} else if s.question.Topic != "" && s.target == Throughput {
		errs = append(errs, s.checkScaledTopic())
	} else if s.target == Retention && !idle { // [solver.checkThroughput] reports idle topics
		errs = append(errs, s.chooseVaried())
	} else if s.target == SizeLimit {
		errs = append(errs, s.chooseLimited())
	}
	return errors.Join(errs...)
}

// retentionStates reports whether some topic has no retention time of its own (open), has a retention setting or needs none
// (limited), or deletes segments at all (deleting). Only topics with a throughput count, unless all are idle.
func (s *solver) retentionStates(idle bool) (open, limited, deleting bool) {
	for i := range s.topics.Topics {
		t := &s.topics.Topics[i]
		if !idle && !s.written(t) {
			continue
		}
		in := s.topics.TopicInput(t)
		key := retentionKey(in)
		if key == "" { // it is only compacted
			limited = true
			continue
		}
		deleting = true
		open = open || (!in.IsSet(key) || s.service.IsDefault(t, key)) && !s.isSpared(t)
		limited = limited || slices.ContainsFunc([]string{key, "retention.ms", "retention.bytes", "local.retention.bytes"}, in.IsSet)
	}
	return open, limited, deleting
}

// isSpared reports whether a topic keeps its retention while that of the others is solved for.
func (s *solver) isSpared(t *cluster.Topic) bool { return len(s.topics.Topics) > 1 && !s.mayCut(t) }

// assumeBrokers supplies the fewest brokers that the topics need.
func (s *solver) assumeBrokers() {
	var assumed calc.Assumption
	s.brokers, assumed = cluster.AssumedBrokers(s.replication(), s.racks, cluster.LeastBrokers(s.scenario.ServiceID))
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
		if s.service.IsDefault(t, key) || !slices.ContainsFunc(t.Settings, func(p calc.Pair) bool { return p.Key == key }) {
			inherited = append(inherited, i)
		}
		for _, p := range s.scenario.Settings {
			if row, _, _ := calc.SettingOf(p.Key); row.Key == key {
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
