package scenario

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/link"
)

// Sizing is the question of a link's Sizing view.
type Sizing struct {
	Input
	For   string // disk, brokers, retention or throughput
	Topic string // the one whose retention is solved for, or ""
	// Example reports that a lone topic has an example throughput, because nothing else decides the question.
	Example bool
}

// SizingOfLink returns the question for a link with valid settings. Without [link.SolveFor], it asks for the disk size, or
// for the throughput if there is a disk size and no topic has a throughput or a measured size.
func SizingOfLink(settings, options link.Pairs) Sizing {
	target := "disk"
	hasVolume := func(t link.FurtherTopic) bool { return hasVolume(link.Input(t.Settings)) }
	if settings.Get("disk") != "" && !hasVolume(link.FurtherTopic{Settings: settings}) && !slices.ContainsFunc(link.FurtherTopics(options), hasVolume) {
		target = "throughput"
	}
	target = cmp.Or(options.Get(link.SolveFor), target)
	main, _ := calc.NewScenario(link.Input(settings))
	_, limited := limit.OfReplica(main.Log())
	q := sizingFor(target, !limited && (target == "disk" || target == "brokers"), settings, options)
	if options.Get("spread") != "disks" && !hasPlanDefaults(options) {
		q.rules = &cluster.Rules{Partitions: cluster.OnePerBroker}
	}
	return q
}

// hasVolume reports whether a topic has a throughput or a measured size.
func hasVolume(in calc.Input) bool {
	return in.HasThroughput() || in.IsSet("topic.size") || in.IsSet("partition.size")
}

// sizingFor returns the question for a target. example gives a lone topic the example throughput if it has neither a
// throughput nor a measured size.
func sizingFor(target string, example bool, settings, options link.Pairs) Sizing {
	in := InputOfLink(settings, options)
	main, _ := calc.NewScenario(in)
	q, assumed := Sizing{For: target, Example: example && !hasVolume(in) && options.Get(link.MoreTopics) == ""}, in.Assumed()
	q.Topic = options.Get(link.SolveTopic)
	// A topic with its own retention time would not be solved for, but a measured size needs today's to be explained.
	if target == "retention" && q.Topic == "" && !hasPlanDefaults(options) &&
		(in.HasThroughput() || !hasVolume(in) && options.Get(link.MoreTopics) != "" || in.IsSet(cluster.MeasuredRetention)) {
		settings = settings.Without(solvedRetentionKey(main))
	}
	if q.Example {
		settings = settings.With("produce", main.Input().Get("produce"))
		assumed = append(assumed, without(main.Assumed(), func(a calc.Assumption) bool { return a.Key != "produce" })...)
	}
	listed := slices.ContainsFunc(assumed, func(a calc.Assumption) bool { return a.Key == "retention.ms" })
	if target == "throughput" && options.Get(link.Service) == "" && main.Log().Delete && !listed && !in.IsSet("retention.ms") && !in.IsSet("local.retention.ms") {
		assumed = append(assumed, calc.Assumption{Key: "retention.ms", Value: in.Get("retention.ms"), Why: "No retention time was specified."})
	}

	q.Input = OfLink(settings, options)
	q.Settings, q.Assumed = link.Pairs(q.Settings).Without(q.Selected+":topic.name"), assumed
	if q.ServiceID != "" {
		q.Settings = append(q.Settings, q.link.serviceOptions()...)
	}
	if target != "brokers" && settings.Get("brokers") == "" {
		brokers := main.ReplicationFactor()
		for _, t := range q.link.topics {
			replicas, _ := strconv.ParseInt(t.Settings.Get("replication.factor"), 10, 16)
			brokers = max(brokers, replicas)
		}
		racks, _ := strconv.ParseInt(strings.TrimSpace(options.Get(link.Racks)), 10, 16)
		_, count := cluster.AssumedBrokers(int(brokers), int(racks), cluster.LeastBrokers(q.ServiceID))
		q.Settings, q.Assumed = append(q.Settings, calc.Pair{Key: count.Key, Value: count.Value}), append(q.Assumed, count)
	}
	return q
}

// solvedRetentionKey returns the setting that limits how long the main topic's data stays on the brokers.
func solvedRetentionKey(s calc.Scenario) string {
	if s.Log().RemoteStorage && s.Input().Get("remote.log.copy.disable") != "true" {
		return "local.retention.ms"
	}
	return "retention.ms"
}
