package solver

import (
	"errors"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/estimate"
)

// This file decides what to solve for.

// noRetention is the problem of a question about retention without a topic that it suits.
const noRetention = "retention does not apply to topics that are only compacted, or that Kafka Streams purges; solve for disk or brokers"

// retentionKey returns the setting that limits how long a topic's data stays on a broker's disk. It
// is "" for a topic that is only compacted.
func retentionKey(in calc.Input) string {
	switch is := func(key string) bool { return strings.EqualFold(strings.TrimSpace(in.Get(key)), "true") }; {
	case !strings.Contains(strings.ToLower(in.Get("cleanup.policy")), "delete"):
		return ""
	case is("remote.storage.enable") && !is("remote.log.copy.disable"):
		return "local.retention.ms"
	}
	return "retention.ms"
}

// chooseTarget checks that exactly one of disk, brokers and retention is open. A value from a file
// gives way to an explicit target.
func (s *solver) chooseTarget(typed []calc.Pair) error {
	s.assumeServiceBrokers()
	// Whether some topic has no retention time, has a retention setting, or deletes segments at all.
	var open, limited, deleting bool
	idle := !slices.ContainsFunc(s.topics.Topics, func(t cluster.Topic) bool { return s.written(&t) }) // reported separately
	for i := range s.topics.Topics {
		if t := &s.topics.Topics[i]; idle || s.written(t) {
			in := s.topics.TopicInput(t)
			key := retentionKey(in)
			deleting = deleting || key != ""
			open = open || key != "" && (!in.IsSet(key) || s.service.IsDefault(t, key))
			limited = limited || key == "" || in.IsSet(key) || in.IsSet("retention.ms") || in.IsSet("retention.bytes") || in.IsSet("local.retention.bytes")
		}
	}
	_, diskTyped := typedValue(typed, string(Disk))
	switch {
	case s.target != "":
	case idle && s.unknownRates.Limited == nil && (len(s.topics.Topics) == 0 || s.disk == 0 || s.brokers == 0 || !deleting) && cluster.Observed(s.scenario.Inventory) == nil:
		return nil // only the load is missing, which [solver.checkThroughput] asks for
	case cluster.Observed(s.scenario.Inventory) != nil && !diskTyped && limited: // a running cluster has all three
		s.target = Disk
	case cluster.Observed(s.scenario.Inventory) != nil && !open && !slices.ContainsFunc(typed, func(p calc.Pair) bool { return p.Key == string(Brokers) }):
		s.target = Brokers
	case s.disk > 0 && s.brokers > 0 && idle && limited && s.unknownRates.Any(), s.disk > 0 && s.brokers > 0 && !open && s.inferred():
		s.target = Throughput
	case s.disk > 0 && s.brokers > 0 && open:
		s.target = Retention
	case s.disk > 0 && s.brokers > 0 && !deleting:
		return scenario.InputError("for", "compacted topics have no retention to solve for; remove disk or brokers to solve for it")
	case s.disk > 0 && s.brokers > 0:
		return scenario.InputError("for", "disk, brokers and retention are all specified, so there is nothing to solve for; "+
			"remove one of them, or name the value to solve for. To check whether the disks fit, use \"partsize cluster\", or answer.Cluster in Go")
	case s.brokers > 0 && (limited || !idle):
		s.target = Disk
	case s.disk > 0 && (limited || !idle):
		s.target = Brokers
	case !idle && s.disk == 0:
		s.target = Disk
		s.onlyLoad = true
		s.assumeBrokers()
	default:
		return scenario.InputError("brokers", "brokers and disk are both missing; set brokers to solve for the disk size, or disk to solve for the brokers")
	}
	if s.target == Retention && idle && s.unknownRates.Any() { // without a throughput, only a size can be solved for
		s.target = SizeLimit
	}
	if s.target == SizeLimit && s.brokers == 0 { // more brokers would each store less
		s.assumeBrokers()
	}
	s.defaultRetention = !limited && !s.inferred() && s.target != Retention && s.target != SizeLimit
	var errs []error
	check := func(target Target, known bool, example string) {
		_, wasTyped := typedValue(typed, string(target))
		switch key := string(target); {
		case s.target == target && wasTyped && !s.question.IgnoreSolved:
			errs = append(errs, scenario.InputError(key, "%s is specified and is also the value to solve for; remove %s, or solve for another value", key, key))
		case s.target == target && known && !wasTyped && cluster.Observed(s.scenario.Inventory) == nil:
			s.warn("the value of %s in the files is not used, because it is solved for", key)
		case s.target != target && !known:
			errs = append(errs, scenario.InputError(key, "%s is missing; set it, such as %s", key, example))
		}
	}
	check(Disk, s.disk > 0 || s.target == SizeLimit, "disk=4TB")
	check(Brokers, s.brokers > 0, "brokers=3")
	if s.question.Topic != "" && (s.target == Retention || s.target == SizeLimit) {
		errs = append(errs, s.chooseTopic())
	} else if s.target == Retention && !idle {
		errs = append(errs, s.chooseVaried())
	} else if s.target == SizeLimit {
		errs = append(errs, s.chooseLimited())
	}
	return errors.Join(errs...)
}

// assumeBrokers supplies the fewest brokers that the topics need.
func (s *solver) assumeBrokers() {
	var assumed calc.Assumption
	s.brokers, assumed = cluster.AssumedBrokers(s.replication(), s.racks, cluster.LeastBrokers(s.scenario.ServiceID))
	s.assumed = append(s.assumed, assumed)
}

// chooseVaried selects the topics whose retention is solved for: those without a retention time of
// their own, or all topics if each has one.
func (s *solver) chooseVaried() error {
	var deleting, inherited []int
	var typed string
	for i := range s.topics.Topics {
		t := &s.topics.Topics[i]
		in := s.topics.TopicInput(t)
		key := retentionKey(in)
		isSpared := cluster.IsCreatedByKafka(t.Name) && len(s.topics.Topics) > 1 // only its name changes it
		if key == "" || !s.written(t) || estimate.IsRepartition(t.Name) || isSpared {
			continue
		}
		deleting = append(deleting, i)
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
	case typed != "" && !s.question.IgnoreSolved && !s.inferred(): // otherwise it explains the measured size
		return scenario.InputError(typed, "%s is specified and is also the value to solve for; remove %s, or solve for another value", typed, typed)
	case inherited == nil:
		s.varied = deleting
	default:
		s.varied = inherited
	}
	replaced := false
	for _, i := range s.varied {
		t := &s.topics.Topics[i]
		in := s.topics.TopicInput(t)
		replaced = replaced || in.IsSet(retentionKey(in)) && !s.service.IsDefault(t, retentionKey(in))
		t.Present = nil // the answer is for the steady state
	}
	if replaced && !s.question.IgnoreSolved && !s.inferred() {
		s.warn("the retention time in the input is not used, because it is solved for")
	}
	if kept := len(deleting) - len(s.varied); kept > 0 {
		s.warn("%s", textfmt.Count(kept, "topic keeps its own retention time", "topics keep their own retention time"))
	}
	return nil
}
